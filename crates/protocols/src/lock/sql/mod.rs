//! Three locks in a database, and what they share: the server, the connections to it, and the messages.
//!
//! - [`row`]: whoever inserts the lock's row has the lock.
//! - [`pessimistic`]: whoever has locked the order's row has the lock until its transaction ends.
//! - [`optimistic`]: nobody waits. A write succeeds only if the version is still the one that was read.
//!
//! # The connection
//! A worker has one connection, and its session has the number of the worker's node. After a crash or a
//! time-out the worker opens a new one and ignores replies over the old. The server ends the old session
//! when it learns of the new connection. It refuses requests over a connection that it has closed, or
//! that it had before a crash. When a worker crashes, its whole machine does, so nobody closes the
//! connection, and the server notices only by its idle time-out, if it has one.
//!
//! Committed data survives a crash of the server; sessions and their transactions do not.

mod client;
pub(crate) mod optimistic;
pub(crate) mod pessimistic;
pub(crate) mod row;
mod serving;
mod words;

use faultline_arenas::actor::{self, Member};
use faultline_arenas::card::{Item, Machine};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::lock::{
    self, ARENA, IGNORED, Job, JobId, Lock, Progress, labels, released, worker_of,
};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, ran};
use faultline_sql::{Condition, Locking, Reply, SqlError, Statement, Value, Where};

use super::timers::Timer;
use client::{Client, ask, tell};
use optimistic::OptimisticVersion;
use pessimistic::PessimisticLock;
use row::{RowLock, stop_renewing};
use serving::{Limits, Server};

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "row",
        gloss: words::ROW,
        knobs: Knobs { switches: &row::SWITCHES, quantities: &row::QUANTITIES },
        sources: &["sql/row.rs", "sql/serving.rs"],
        open: |settings| open(settings, DatabaseLock::Row(RowLock::of(settings))),
    },
    Entry {
        arena: &ARENA,
        id: "pessimistic",
        gloss: words::PESSIMISTIC,
        knobs: Knobs { switches: &pessimistic::SWITCHES, quantities: &pessimistic::QUANTITIES },
        sources: &["sql/pessimistic.rs", "sql/serving.rs"],
        open: |settings| open(settings, DatabaseLock::Pessimistic(PessimisticLock::of(settings))),
    },
    Entry {
        arena: &super::none::ARENA,
        id: "optimistic",
        gloss: words::OPTIMISTIC,
        knobs: Knobs { switches: &optimistic::SWITCHES, quantities: &optimistic::QUANTITIES },
        sources: &["sql/optimistic.rs", "sql/serving.rs"],
        open: |settings| open(settings, DatabaseLock::Optimistic(OptimisticVersion::of(settings))),
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "row",
        Guarantee::of(
            "With fencing tokens, no double charge, even if the database restarts.",
            "有栅栏令牌，即使数据库重启，也不会重复扣款。",
        ),
    )
    .weaknesses(&[
        weakness(SpotFault::Pause(Span::s(90)), Machine::Worker, "stale lock holder"),
        weakness(SpotFault::CrashForGood, Machine::Worker, "orphaned lock"),
    ])
    .workloads(&[shows("release-by timestamp", Law::EVERY_ORDER_IS_SETTLED)
        .with(&["take-over off"])
        .after(LOST_REQUEST)]),
    Descriptor::of(
        "pessimistic",
        Guarantee::of(
            "With fencing tokens, no double charge, even if the holder loses its connection.",
            "有栅栏令牌，即使持锁者的连接断开，也不会重复扣款。",
        ),
    )
    .weaknesses(&[
        weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "stale lock holder"),
        weakness(SpotFault::CrashForGood, Machine::Worker, "idle in transaction"),
    ])
    .workloads(&[
        shows("lock-order opposite", Law::EVERY_ORDER_IS_SETTLED)
            .with(&["detection off", "lock-timeout 600s", "ask-again 1s"])
            .after(CROSSING_LOCKS),
        shows("detection off", Law::EVERY_ORDER_IS_SETTLED)
            .with(&["lock-order opposite", "lock-timeout 600s", "ask-again 1s"])
            .after(CROSSING_LOCKS),
    ]),
    Descriptor::of(
        "optimistic",
        Guarantee::of(
            "No lock and no double charge, but slow workers can keep overtaking each other.",
            "不加锁也不会重复扣款；但任务较慢时可能反复冲突，谁也完不成。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::SecondRequest, Machine::Shop, "lost update")])
    .dialect(&super::none::DIALECT),
];

const LOST_REQUEST: &str = "at 0s submit order 42
when worker-a acquires drop worker-a -> bank
play until 1s";

const CROSSING_LOCKS: &str = "at 0s submit order 42
when database grants cut worker-a -> database 2s
play until 3s";

type Cx<'a, 'w> = lock::Cx<'a, 'w, DatabaseLock>;

#[derive(Clone, Debug)]
enum DatabaseLock {
    Row(RowLock),
    Pessimistic(PessimisticLock),
    Optimistic(OptimisticVersion),
}

fn open(settings: &Settings, lock: DatabaseLock) -> Simulation {
    let database = match &lock {
        DatabaseLock::Row(lock) => lock.server(),
        DatabaseLock::Pessimistic(lock) => lock.server(),
        DatabaseLock::Optimistic(_) => optimistic::server(),
    };
    lock::open(settings, lock, [Member::new("database", Role::Server, database)])
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Ask {
    Begin,
    Lock,
    /// Reads the lock's row.
    Look,
    /// Takes a lock that is free or abandoned. The pessimistic lock uses this for its second row, and the
    /// optimistic protocol for its write.
    Take,
    /// Deletes an abandoned lock. The pessimistic lock uses this to set `lock_timeout`.
    Clear,
    /// Asks for the next fencing token.
    Token,
    Renewal,
    Release,
}

impl Ask {
    const fn words(self) -> Text {
        match self {
            Ask::Begin => Text::new("a transaction", "事务的开始"),
            Ask::Lock => Text::new("the lock", "锁的申请"),
            Ask::Look => Text::new("the lock’s row", "锁所在的行"),
            Ask::Take => Text::new("taking the lock over", "锁的接管"),
            Ask::Clear => Text::new("removing a stale lock", "失效锁的删除"),
            Ask::Token => Text::new("a fencing token", "栅栏令牌的申请"),
            Ask::Renewal => Text::new("the renewal", "续期"),
            Ask::Release => Text::new("the release", "锁的释放"),
        }
    }
}

/// A connection's identifier, shared by the client and the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Connection {
    pub job: JobId,
    /// The connection's number within the attempt, from 0.
    pub number: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    /// Opens a new connection.
    Connect(Connection),
    Request {
        connection: Connection,
        job: JobId,
        ask: Ask,
        statement: Statement,
    },
    Reply {
        connection: Connection,
        job: JobId,
        ask: Ask,
        reply: Reply,
    },
    /// The server has closed the connection. The error is `None` if the server does not know the connection.
    Closed(Connection, Option<SqlError>),
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::Connect(_) => says!("connect", "connects to {}", "连接 {}"),
            Message::Request { statement, .. } => MessageWords::of(statement, means(statement)),
            Message::Reply { reply, .. } => reply.to_string().into(),
            Message::Closed(_, Some(error)) => {
                format!("FATAL {}: {error}", error.sqlstate()).into()
            }
            Message::Closed(_, None) => {
                says!("RST", "tells {} that its connection is gone", "告诉 {} 连接已断开")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Message::Connect(_) => labels::CONNECT.into(),
            Message::Request { ask, statement, .. } => short_request(*ask, statement),
            Message::Reply { ask, reply, .. } => short_reply(*ask, reply),
            Message::Closed(..) => labels::CLOSED.into(),
        }
    }
}

fn means(statement: &Statement) -> Option<Text> {
    Some(match statement {
        Statement::NextValue(_) => {
            Text::new("asks {} for the next fencing token", "向 {} 申请下一个栅栏令牌")
        }
        Statement::Insert(..) => Text::new("asks {} to insert the lock’s row", "请 {} 插入锁的行"),
        Statement::Select(.., Locking::No) => Text::new("asks {} for the row", "向 {} 查询这一行"),
        Statement::Select(..) => Text::new("asks {} to lock a row", "请 {} 锁住一行"),
        Statement::Update(..) => Text::new(
            "asks {} to update the row if the condition holds",
            "请 {} 在条件成立时更新这一行",
        ),
        Statement::Delete(..) => Text::new(
            "tells {} to delete the row, whoever owns it now",
            "让 {} 删除这一行，不管它现在是谁的",
        ),
        Statement::Commit => Text::new("tells {} to commit", "通知 {} 提交"),
        Statement::Begin(_) | Statement::Rollback | Statement::SetLockTimeout(_) => return None,
    })
}

fn short_request(ask: Ask, statement: &Statement) -> Phrase {
    Phrase::from(match (ask, statement) {
        (_, Statement::SetLockTimeout(_)) => Text::new("set time-out", "设置超时"),
        (_, Statement::Commit) => Text::new("COMMIT", "COMMIT"),
        (_, Statement::Rollback) => Text::new("ROLLBACK", "ROLLBACK"),
        (_, Statement::Select(_, row, Locking::ForUpdate)) if *row == lock_row(lock::ORDER) => {
            Text::new("lock order?", "锁订单行")
        }
        (_, Statement::Select(.., Locking::ForUpdate)) => Text::new("lock alice?", "锁 alice 行"),
        (Ask::Take, Statement::Update("orders", ..)) => Text::new("version + 1", "版本加一"),
        (Ask::Release, Statement::Update("orders", ..)) => Text::new("finished", "处理完毕"),
        (Ask::Begin, _) => Text::new("BEGIN", "BEGIN"),
        (Ask::Lock, _) => labels::LOCK,
        (Ask::Look, _) => Text::new("version?", "查询版本"),
        (Ask::Take, _) => Text::new("take it", "接管"),
        (Ask::Clear, _) => labels::DELETE,
        (Ask::Token, _) => labels::TOKEN,
        (Ask::Renewal, _) => labels::RENEW,
        (Ask::Release, _) => labels::UNLOCK,
    })
}

fn short_reply(ask: Ask, reply: &Reply) -> Phrase {
    Phrase::from(match reply {
        Reply::Error(SqlError::Deadlock) => Text::new("deadlock", "死锁"),
        Reply::Error(SqlError::LockTimeout) => Text::new("timed out", "等锁超时"),
        Reply::Error(_) => labels::NO,
        Reply::Done(_, Some(0)) => Text::new("no match", "没有匹配"),
        Reply::Done(verb, _) if ask == Ask::Release && *verb != "UPDATE" => labels::UNLOCKED,
        Reply::Done(..) => labels::OK,
        Reply::Rows(rows) => match (ask, rows.first().map(Vec::as_slice)) {
            (_, None) => Text::new("no row", "没有这一行"),
            (Ask::Token, Some([token])) => return labels::token(token),
            (Ask::Look, Some([_, _, version, ..])) => {
                return phrase!("version {}", "版本 {}", version);
            }
            _ => labels::OK,
        },
    })
}

fn lock_name(order: PaymentId) -> Value {
    Value::Text(format!("order-{order}"))
}

fn lock_row(order: PaymentId) -> Where {
    vec![Condition::Is("name", lock_name(order))]
}

fn marked(mark: &Value) -> Option<NodeId> {
    let Value::Text(mark) = mark else { return None };
    worker_of(mark.as_bytes())
}

impl Lock for DatabaseLock {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx) -> (Rule, Progress) {
        match self {
            DatabaseLock::Row(lock) => ran!(lock.insert(client, job, cx)),
            DatabaseLock::Pessimistic(lock) => ran!(lock.begin(client, job, cx)),
            DatabaseLock::Optimistic(lock) => ran!(lock.read(client, job, cx)),
        }
    }

    fn items(&self, client: &Client, _: &[NodeId]) -> Vec<Item> {
        let has_read = self.is_absent() && client.version > 0;
        Vec::from_iter(
            has_read.then(|| Item::fact(phrase!("version read", "读到的版本"), client.version)),
        )
    }

    fn is_absent(&self) -> bool {
        matches!(self, DatabaseLock::Optimistic(_))
    }

    fn release(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        match self {
            DatabaseLock::Row(lock) => lock.release(client, job, cx),
            DatabaseLock::Pessimistic(lock) => lock.release(client, job, cx),
            DatabaseLock::Optimistic(lock) => lock.release(client, job, cx),
        }
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        let Some(message) = message.get() else { return IGNORED };
        if client.is_closed(message, cx) {
            return match self {
                DatabaseLock::Row(lock) => ran!(lock.on_closed(client, cx)),
                DatabaseLock::Pessimistic(lock) => ran!(lock.on_closed(client, cx)),
                DatabaseLock::Optimistic(lock) => ran!(lock.on_closed(client)),
            };
        }
        match (message, job) {
            (Message::Reply { job, ask: Ask::Release, reply, .. }, _) => {
                let had_it = !matches!(reply, Reply::Done(_, Some(0)) | Reply::Error(_));
                released(job.number, had_it, cx)
            }
            (Message::Reply { ask, reply, .. }, Some(job)) if client.expects(message, job, cx) => {
                let answer = (*ask, reply);
                match self {
                    DatabaseLock::Row(lock) => lock.on_reply(client, job, answer, cx),
                    DatabaseLock::Pessimistic(lock) => lock.on_reply(client, job, answer, cx),
                    DatabaseLock::Optimistic(lock) => lock.on_reply(client, job, answer, cx),
                }
            }
            _ => IGNORED,
        }
    }

    fn on_timer(
        &self,
        client: &mut Client,
        job: Option<Job>,
        timer: Timer,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match (self, timer, job) {
            (DatabaseLock::Row(lock), Timer::ReplyTimeout, _) => {
                ran!(lock.on_reply_timeout(client, cx))
            }
            (DatabaseLock::Pessimistic(lock), Timer::ReplyTimeout, _) => {
                ran!(lock.on_reply_timeout(client, cx))
            }
            (DatabaseLock::Optimistic(lock), Timer::ReplyTimeout, _) => {
                ran!(lock.on_reply_timeout(client))
            }
            (DatabaseLock::Row(lock), Timer::Watchdog, Some(job)) => {
                ran!(lock.renew(client, job, cx))
            }
            (_, Timer::LetGo, _) => ran!(stop_renewing(cx)),
            _ => IGNORED,
        }
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.glance()
    }
}
