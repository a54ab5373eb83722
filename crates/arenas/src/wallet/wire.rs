//! The messages between the application servers, the database and Redis. A message carries the number of its attempt,
//! which identifies the connection.

use faultline_kernel::services::redis::{Reply as RedisReply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeOf, phrase};
use faultline_sql::{Answer, Recipe, Sql};

use super::app::{Request as AppRequest, Running};
use crate::actor::{Message, System};
use crate::wording::{MessageWords, Phrase, Worded, says};

/// A statement, with the `BEGIN` or `SET` before it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Query {
    pub(super) attempt: u8,
    /// Whether this query opens the connection.
    pub(super) connects: bool,
    pub(super) statements: Vec<Sql>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Reply {
    Answer(u8, Answer),
    /// The database does not know this connection.
    Closed(u8),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Locking {
    Lock(u8, String, Request),
    Unlock(u8, String, Request),
    Reply(u8, RedisReply),
    /// A lock that the server waits for is free.
    Free,
}

impl Dated for Query {}
impl Dated for Reply {}
impl Dated for Locking {}

/// Labels a statement or a result row, using the recipe's names for its values.
pub(super) fn label(recipe: &Recipe, message: &Message, to: &NodeOf<System>) -> Option<Phrase> {
    if let Some(Query { statements, .. }) = message.get() {
        return recipe.gist(statements.last()?);
    }
    let Reply::Answer(attempt, Answer::Rows(rows)) = message.get()? else { return None };
    let running = to.life.process()?.memory.get::<Option<Running>>()?.as_ref()?;
    let is_awaited = to.disk.read().get::<AppRequest>()?.attempt == *attempt;
    if is_awaited && rows.len() == 1 { running.call.gist(recipe, &rows[0]) } else { None }
}

/// Names an error of PostgreSQL or MySQL, given its code.
pub(super) fn error_name(code: &str) -> Phrase {
    match code {
        "40P01" | "1213" | "3058" => phrase!("deadlock", "死锁"),
        "40001" => phrase!("conflict 40001", "冲突 40001"),
        "23505" | "1062" => phrase!("duplicate key", "唯一键冲突"),
        "23514" | "3819" => phrase!("CHECK failed", "违反 CHECK"),
        _ => phrase!("error {}", "错误 {}", code),
    }
}

impl Query {
    fn keyword(&self) -> &'static str {
        self.statements.last().map_or("", Sql::keyword)
    }
}

impl Worded for Query {
    fn words(&self) -> MessageWords {
        let texts: Vec<String> = self.statements.iter().map(Sql::to_string).collect();
        let means = match self.keyword() {
            _ if self.statements.last().is_some_and(Sql::goes_on) => {
                Text::new("lets {} go on after the trigger", "触发器结束，让 {} 继续")
            }
            "SELECT" => Text::new("sends {} a query", "向 {} 发出查询"),
            "COMMIT" => Text::new("tells {} to commit", "让 {} 提交事务"),
            "ROLLBACK" => Text::new("tells {} to roll back", "让 {} 回滚事务"),
            _ => Text::new("sends {} its next statement", "向 {} 发出下一条语句"),
        };
        MessageWords::new(texts.join("; "), means)
    }

    fn short(&self) -> Phrase {
        self.keyword().into()
    }
}

impl Worded for Reply {
    fn words(&self) -> MessageWords {
        let Reply::Answer(_, answer) = self else {
            return says!(
                "connection closed",
                "tells {} that its session is gone",
                "告诉 {} 会话已不存在"
            );
        };
        let means = match answer {
            Answer::Rows(_) => Text::new("gives {} the result", "把查询结果交给 {}"),
            Answer::Done(..) => Text::new("tells {} that it is done", "告诉 {} 已执行"),
            Answer::Failed(_) => Text::new("answers {} with an error", "向 {} 返回错误"),
            Answer::Fires(_) => Text::new("has {} run a trigger", "让 {} 执行触发器"),
            Answer::Refused(_) => {
                Text::new("tells {} that this is not simulated", "告诉 {} 这条语句无法模拟")
            }
        };
        MessageWords::of(answer, Some(means))
    }

    fn short(&self) -> Phrase {
        match self {
            Reply::Answer(_, Answer::Rows(rows)) => match &rows[..] {
                [] => phrase!("no row", "没有行"),
                [row] if row.len() == 1 => Phrase::from(&row[0]),
                [_] => phrase!("1 row", "1 行"),
                rows => phrase!("{} rows", "{} 行", rows.len()),
            },
            Reply::Answer(_, Answer::Done(_, Some(1))) => phrase!("1 row", "1 行"),
            Reply::Answer(_, Answer::Done(_, Some(rows))) => phrase!("{} rows", "{} 行", rows),
            Reply::Answer(_, Answer::Done(..)) => "OK".into(),
            Reply::Answer(_, Answer::Failed(why)) => error_name(why.code()),
            Reply::Answer(_, Answer::Refused(_)) => phrase!("not simulated", "无法模拟"),
            Reply::Answer(_, Answer::Fires(_)) => "TRIGGER".into(),
            Reply::Closed(_) => phrase!("closed", "已断开"),
        }
    }
}

impl Worded for Locking {
    fn words(&self) -> MessageWords {
        match self {
            Locking::Lock(.., request) => {
                MessageWords::of(request, Some(Text::new("asks {} for the lock", "向 {} 申请锁")))
            }
            Locking::Unlock(.., request) => MessageWords::of(
                request,
                Some(Text::new("releases the lock at {}", "在 {} 释放锁")),
            ),
            Locking::Reply(_, reply) => reply.to_string().into(),
            Locking::Free => {
                says!("message unlocked", "tells {} that the lock is free", "告诉 {} 锁已释放")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Locking::Lock(..) => phrase!("lock?", "申请锁"),
            Locking::Unlock(..) => phrase!("unlock", "解锁"),
            Locking::Reply(_, RedisReply::Bulk(None)) => phrase!("taken", "已被占用"),
            Locking::Reply(_, RedisReply::Integer(0)) => phrase!("not yours", "不是你的"),
            Locking::Reply(..) => "OK".into(),
            Locking::Free => phrase!("free", "已释放"),
        }
    }
}
