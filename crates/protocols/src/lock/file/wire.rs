//! The messages between clients and the file server.

use faultline_arenas::lock::{JobId, labels};
use faultline_arenas::wording::{MessageWords, Phrase, Worded};
use faultline_kernel::services::files::{Answer, Call, Done, Stat};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum FileRequest {
    Lock,
    /// A query for the lock file's age, and for whether it is released.
    Age,
    /// A request to delete a stale lock file.
    Unlink,
    /// A request for the next fencing token.
    Token,
    Renewal,
    Release,
}

/// The identifier that matches a reply to its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Handle {
    pub job: JobId,
    /// The connection's number within the attempt, from 0.
    pub connection: u8,
    pub ask: FileRequest,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Message {
    Request {
        handle: Handle,
        /// The system calls to execute in order, until one fails.
        calls: Vec<Call>,
    },
    Reply {
        handle: Handle,
        answers: Vec<Answer>,
    },
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::Request { handle, calls } => {
                let texts: Vec<String> = calls.iter().map(Call::to_string).collect();
                MessageWords::new(texts.join("; "), handle.ask.means(calls))
            }
            Message::Reply { answers, .. } => {
                answers.iter().map(answer_text).collect::<Vec<String>>().join("; ").into()
            }
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Message::Request { handle, .. } => match handle.ask {
                FileRequest::Lock => labels::LOCK,
                FileRequest::Age => Text::new("how old?", "锁多久了？"),
                FileRequest::Unlink => labels::DELETE,
                FileRequest::Token => labels::TOKEN,
                FileRequest::Renewal => labels::RENEW,
                FileRequest::Release => labels::UNLOCK,
            },
            Message::Reply { handle, answers } => match (handle.ask, &answers[..]) {
                (_, [.., Err(_)]) => labels::NO,
                (FileRequest::Token, [.., Ok(Done::Count(token)), _]) => {
                    return labels::token(token);
                }
                (FileRequest::Age, [Ok(Done::Stat(stat))] | [_, Ok(Done::Stat(stat)), _]) => {
                    match stat {
                        Stat::File { links: 1, age_ms, .. } => {
                            return phrase!("{} s old", "已有 {} 秒", age_ms / 1_000);
                        }
                        _ => labels::UNLOCKED,
                    }
                }
                (FileRequest::Release, _) => labels::UNLOCKED,
                _ => labels::OK,
            },
        })
    }
}

impl FileRequest {
    fn means(self, calls: &[Call]) -> Text {
        match (self, calls.first()) {
            (FileRequest::Token, _) => {
                Text::new("asks {} for the next fencing token", "向 {} 申请下一个栅栏令牌")
            }
            (FileRequest::Age, _) => {
                Text::new("asks {} how old the lock file is", "问 {} 锁文件是多久以前写的")
            }
            (_, Some(Call::Open(_, flags))) if flags.truncate => {
                Text::new("asks {} to open and empty the lock file", "请 {} 打开并清空锁文件")
            }
            (_, Some(Call::Unlink(_))) => Text::new(
                "tells {} to delete the lock file, whoever owns it now",
                "让 {} 删除锁文件，不管文件现在是谁的",
            ),
            (FileRequest::Release, _) => {
                Text::new("tells {} that its lock file is free", "告诉 {} 锁文件已释放")
            }
            (_, Some(Call::Touch(_))) => {
                Text::new("asks {} to renew the lock file’s time", "请 {} 更新锁文件的修改时间")
            }
            _ => Text::new("asks {} to create the lock file", "请 {} 创建锁文件"),
        }
    }
}

fn answer_text(answer: &Answer) -> String {
    answer.as_ref().map_or_else(|errno| format!("-1 {errno}"), Done::to_string)
}
