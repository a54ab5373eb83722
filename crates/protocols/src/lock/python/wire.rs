//! The messages between a Python worker, Redis, the bank and the gateway.

use faultline_arenas::connection::Ticket;
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::lock::ledger::{Answer, Fence};
use faultline_arenas::lock::wire::Request;
use faultline_arenas::lock::{PRICE, labels};
use faultline_arenas::program::call::Channel;
use faultline_arenas::program::{Ending, NOT_PAID};
use faultline_arenas::wording::{
    MessageWords, Phrase, Timed, TimerWords, Worded, bank_timeout, reply_timeout,
};
use faultline_kernel::services::redis;
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, phrase};

/// The maximum number of characters of a Redis command in a label. A Lua script is longer.
const LONGEST: usize = 100;

/// Shortens the random identifiers in `text` to their first and last two characters: `a0…02`.
fn abridged(text: &str) -> String {
    let is_random = |word: &str| {
        word.len() >= 32 && word.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
    };
    let word = |word: &str| match word {
        long if is_random(long) => format!("{}…{}", &long[..2], &long[long.len() - 2..]),
        word => word.into(),
    };
    text.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

/// Formats a program's data in at most `most` characters.
pub(super) fn clipped(data: &dyn std::fmt::Display, most: usize) -> String {
    let text = abridged(&data.to_string());
    if text.chars().count() <= most {
        return text;
    }
    text.chars().take(most - 1).chain(['…']).collect()
}

/// The request that a reply belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tag {
    pub channel: Channel,
    pub ticket: Ticket,
}

/// A batch of commands from a worker to Redis.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Command {
    pub tag: Tag,
    pub db: u8,
    pub requests: Vec<redis::Request>,
    /// Whether this command needs the previous command's connection, which watches keys or is inside `MULTI`.
    pub continues: bool,
    /// The order that the command is for. Redis uses `order` and `line` only for reporting.
    pub order: PaymentId,
    pub line: u32,
}

/// A batch of replies from Redis to a worker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Replied {
    pub tag: Tag,
    /// The replies. An empty list is a connection reset: Redis has restarted since the connection was made.
    pub replies: Vec<redis::Reply>,
    /// Whether the next command [`Command::continues`].
    pub continues: bool,
    /// Whether a key that the command names will expire. Programs do not see it.
    pub expires: bool,
    /// The command's effect on the lock, for reporting. Programs do not see it.
    pub lock: Option<LockChange>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum LockChange {
    /// The worker has created the key.
    Taken,
    /// The worker has deleted the key that the given node held.
    Deleted(NodeId),
}

/// A request from a worker to the bank.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Asked {
    pub tag: Tag,
    pub ask: BankOperation,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum BankOperation {
    Read {
        order: PaymentId,
        fence: Option<Fence>,
    },
    /// A charge. `terms` is a hash of its parameters, and must be the same whenever the key is reused.
    Charge {
        order: PaymentId,
        key: ChargeKey,
        terms: Option<u64>,
        fence: Option<Fence>,
        /// The route of the charge, or `None` if its host is certainly the bank.
        route: Option<ChargeRoute>,
    },
}

/// A route by which a program charges. A program that uses the module `bank` has no reason to charge at another host
/// too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum ChargeRoute {
    Module,
    /// A host whose name does not say that it is the bank.
    OtherHost,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum ChargeKey {
    Given(String),
    /// A generated key for a request that has none. Like TCP, it keeps network duplicates from counting twice.
    OfRequest(String),
}

/// An answer from the bank to a worker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Answered {
    pub tag: Tag,
    /// The bank's answer, or `None` if the idempotency key was used for another payment.
    pub answer: Option<Answer>,
}

/// Bank to worker: charges have come on both [`ChargeRoute`]s, so one of them may only look like a charge.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Unclear;

/// Worker to gateway: `pay` did not get the order paid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Failed {
    pub ending: Ending,
    /// Whether one of the program's requests went unanswered. If none did, the program itself chose to wait.
    pub had_trouble: bool,
}

/// A request from the gateway to a worker to pay this order, or to report why it is still waiting.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Reminder(pub PaymentId);

/// A worker's notice to the gateway that the worker is still waiting.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Waiting {
    /// Whether the worker waits for a key to expire or a long back-off to end. Otherwise it may wait for a time of day.
    pub end_is_known: bool,
}

/// A notice that the run has reached something that is not simulated. It is sent to the gateway only for reporting.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Gap {
    pub line: u32,
    pub what: String,
}

impl Dated for Command {}
impl Dated for Replied {}
impl Dated for Asked {}
impl Dated for Answered {}
impl Dated for Unclear {}
impl Dated for Failed {}
impl Dated for Reminder {}
impl Dated for Waiting {}
impl Dated for Gap {}

fn joined(all: &[impl ToString]) -> String {
    all.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
}

impl Worded for Command {
    fn words(&self) -> MessageWords {
        let db = if self.db == 0 { String::new() } else { format!("[db {}] ", self.db) };
        clipped(&(db + &joined(&self.requests)), LONGEST).into()
    }

    fn short(&self) -> Phrase {
        let name = self.requests.first().and_then(|it| it.arguments().first());
        name.map_or_else(String::new, |name| clipped(name, 12)).into()
    }
}

impl Worded for Replied {
    fn words(&self) -> MessageWords {
        if self.replies.is_empty() {
            "RST".into()
        } else {
            clipped(&joined(&self.replies), LONGEST).into()
        }
    }

    fn short(&self) -> Phrase {
        match (&self.lock, self.replies.last()) {
            (Some(LockChange::Taken), _) => labels::OK.into(),
            (Some(LockChange::Deleted(_)), _) => labels::UNLOCKED.into(),
            (_, None) => labels::CLOSED.into(),
            (_, Some(redis::Reply::Integer(number))) => clipped(number, 12).into(),
            (_, Some(reply)) => clipped(reply, 12).into(),
        }
    }
}

impl Worded for Asked {
    fn words(&self) -> MessageWords {
        let (wire, means, order, fence) = match &self.ask {
            BankOperation::Read { order, fence } => (
                format!("GET /orders/{order}"),
                Text::new("asks {} whether order {} is paid", "向 {} 查询订单 {} 是否已付"),
                order,
                fence,
            ),
            BankOperation::Charge { order, key, fence, .. } => (
                match key {
                    ChargeKey::Given(key) => {
                        format!("POST /charges order={order} {PRICE} key={}", clipped(key, LONGEST))
                    }
                    ChargeKey::OfRequest(_) => format!("POST /charges order={order} {PRICE}"),
                },
                Text::new("asks {} to charge order {}", "请 {} 对订单 {} 扣款"),
                order,
                fence,
            ),
        };
        let fence = fence.map_or_else(String::new, |fence| format!(" fence={}", fence.0));
        MessageWords::new(wire + &fence, means.with([(*order).into()]))
    }

    fn short(&self) -> Phrase {
        match self.ask {
            BankOperation::Read { .. } => labels::IS_PAID.into(),
            BankOperation::Charge { fence, .. } => labels::charge(fence),
        }
    }
}

impl Worded for Answered {
    fn words(&self) -> MessageWords {
        let Some(answer) = self.answer else { return "4xx key used for another payment".into() };
        match answer {
            Answer::Paid(true) => "200 paid".into(),
            Answer::Paid(false) => "200 unpaid".into(),
            Answer::Charged => "201 charged".into(),
            Answer::Stale { newest } => format!("409 stale token, newest is {}", newest.0).into(),
            Answer::Declined => "402 declined".into(),
        }
    }

    fn short(&self) -> Phrase {
        self.answer.map_or(labels::NO.into(), labels::answer)
    }
}

impl Worded for Unclear {
    fn words(&self) -> MessageWords {
        "cannot tell a charge from a notice".into()
    }

    fn short(&self) -> Phrase {
        "?".to_owned().into()
    }
}

impl Worded for Failed {
    fn words(&self) -> MessageWords {
        match &self.ending {
            Ending::Raised { error, line } => MessageWords::new(
                format!("500 line {line}: {error}"),
                Text::new("tells {} that line {} raised “{}”", "告诉 {}：第 {} 行抛出了“{}”")
                    .with([(*line).into(), error.clone().into()]),
            ),
            _ => MessageWords::new(
                NOT_PAID,
                Text::new("tells {} that the order is not paid", "告诉 {}：订单没有付款"),
            ),
        }
    }

    fn short(&self) -> Phrase {
        phrase!("failed", "失败")
    }
}

impl Worded for Reminder {
    fn words(&self) -> MessageWords {
        Request::Pay(self.0).words()
    }

    fn short(&self) -> Phrase {
        Request::Pay(self.0).short()
    }
}

impl Worded for Waiting {
    fn words(&self) -> MessageWords {
        MessageWords::new(
            "202 waiting",
            Text::new("tells {} that it is still waiting", "告诉 {}：还在等待"),
        )
    }

    fn short(&self) -> Phrase {
        phrase!("waiting", "等待中")
    }
}

impl Worded for Gap {
    fn words(&self) -> MessageWords {
        let Gap { line, what } = self;
        let means =
            Text::new("tells {} that line {} is not simulated", "告诉 {}：第 {} 行无法模拟");
        MessageWords::new(format!("501 line {line}: {what}"), means.with([(*line).into()]))
    }

    fn short(&self) -> Phrase {
        phrase!("not simulated", "无法模拟")
    }
}

/// The timer of a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Timer(pub Alarm, pub Channel);

/// The event that occurs when a channel's timer fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Alarm {
    Sleep,
    RedisTimeout,
    BankTimeout,
    /// Something between the worker and its server gives up first, and resets the connection.
    Reset,
    /// The bank's proxy gives up first, and answers with this status.
    ServerError(u16),
    /// A request that does not reach the bank's books is answered with this status.
    Answer(u16),
    /// Redis has stopped, and its machine refuses the connection.
    Refused,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        let mut words = match self.0 {
            Alarm::Sleep => TimerWords::new(
                "sleep",
                Text::new("sleeps", "休眠"),
                Text::new("{it} has slept", "{it}休眠结束"),
            ),
            Alarm::RedisTimeout => reply_timeout(),
            Alarm::BankTimeout => bank_timeout(),
            Alarm::Reset => TimerWords::new(
                "reset",
                Text::new("connection reset", "连接被重置"),
                Text::new(
                    "{it} gets a connection reset instead of an answer",
                    "{it}没等到响应，连接被重置",
                ),
            ),
            Alarm::Refused => TimerWords::new(
                "refused",
                Text::new("connection refused", "连接被拒绝"),
                Text::new("{it} cannot connect to Redis", "{it}连不上 Redis"),
            ),
            Alarm::ServerError(_) => TimerWords::new(
                "server-error",
                Text::new("HTTP error", "HTTP 错误"),
                Text::new(
                    "{it} gets an HTTP error from the bank’s proxy",
                    "{it}收到银行代理返回的 HTTP 错误",
                ),
            ),
            Alarm::Answer(_) => TimerWords::new(
                "answer",
                Text::new("other request", "其他请求"),
                Text::new(
                    "{it} gets the answer to a request that moves no money",
                    "{it}收到一个不涉及资金的请求的响应",
                ),
            ),
        };
        if self.1 > 0 {
            words.name = format!("{}-{}", words.name, self.1 + 1);
        }
        words
    }
}
