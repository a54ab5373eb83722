//! A row lock: `SELECT … FOR UPDATE` in a transaction that stays open while the worker works.
//!
//! Source: the PostgreSQL 15 manual, 13.3 "Explicit Locking" (row locks, deadlocks), 9.17 "Sequence
//! Manipulation Functions" (sequences are never rolled back; its Caution on crashes), and the settings
//! `lock_timeout`, `deadlock_timeout` and `idle_in_transaction_session_timeout`. The worker locks two
//! rows, the order's and the customer's, as any transfer of money does.
//!
//! # Its mistakes
//! - `idle: kept`, PostgreSQL's default: an idle session keeps its transaction open. If the owner's
//!   machine dies, nobody closes its connection, and the rows stay locked.
//! - `idle: closed` ends such a session, and its transaction and lock with it. But an owner that was
//!   only paused wakes up and charges: what it does outside the database is not rolled back.
//! - `token: row-version` raises a version in the locked row and shows it to the bank. If the session is
//!   ended, that change is rolled back, and the next owner gets the same number.
//! - `lock-order: opposite`: some workers lock the order first, others the customer, which is a
//!   deadlock. `detection: on` ends it after a second, `detection: off` leaves it to `lock-timeout`.
//!
//! # The cure
//! `token: sequence` draws the fencing token with `nextval`, which is never rolled back. A crash of the
//! server ends all transactions and their row locks while the owners work on. Then two workers may
//! believe that they hold the lock, but the bank knows the newer token.
//!
//! # What is not modelled
//! There is one database without replicas. When a worker crashes, its whole machine does, and no
//! connection is closed. A client whose reply is overdue opens a new connection. A server notices a dead
//! machine only by its idle time-out, not by TCP keep-alive, which takes two hours by default.
//!
//! A number from the sequence is durable at once. PostgreSQL promises that only at commit (9.17,
//! Caution), so a real client should draw it over a second connection.

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{Job, ORDER, Progress, REPLY_TIMEOUT, with_workload};
use faultline_arenas::settings::{Quantity, Range, Settings, Switch, choice, mistake};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, ran};
use faultline_sql::{
    Change, Condition, Database, Isolation, Locking, Reply, Statement, Table, Value,
};

use super::{Ask, Client, Cx, Limits, Server, ask, lock_name, lock_row, tell};
use crate::lock::timers::Timer;

const CUSTOMER: &str = "alice";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Token {
    Sequence,
    RowVersion,
    Off,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PessimisticLock {
    token: Token,
    /// How long the server keeps an idle transaction open, or `None` for no limit.
    idle: Option<Span>,
    same_order: bool,
    detection: bool,
    lock_timeout: Span,
}

impl PessimisticLock {
    pub(crate) fn of(settings: &Settings) -> PessimisticLock {
        PessimisticLock {
            token: if settings.is_at(&TOKEN, "sequence") {
                Token::Sequence
            } else if settings.is_at(&TOKEN, "row-version") {
                Token::RowVersion
            } else {
                Token::Off
            },
            idle: settings.is_at(&IDLE, "closed").then(|| settings.time_of(&IDLE_TIMEOUT)),
            same_order: settings.is_at(&LOCK_ORDER, "same"),
            detection: settings.is_at(&DETECTION, "on"),
            lock_timeout: settings.time_of(&LOCK_TIMEOUT),
        }
    }
}

impl PessimisticLock {
    /// Sets `lock_timeout`, and begins a transaction.
    pub(super) fn begin(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let set = Statement::SetLockTimeout(self.lock_timeout.as_ms());
        tell(client, job, Ask::Clear, set, cx);
        self.ask(client, job, Ask::Begin, Statement::Begin(Isolation::ReadCommitted), cx);
    }

    fn ask(&self, client: &mut Client, job: Job, wanted: Ask, statement: Statement, cx: &mut Cx) {
        if let Some(idle) = self.idle {
            cx.set_timer(Timer::SinceAsked, idle);
        }
        ask(client, job, wanted, statement, self.lock_timeout + REPLY_TIMEOUT, cx);
    }

    /// Locks a row: the order's and then the customer's, or the other way round.
    fn lock(&self, client: &mut Client, job: Job, wanted: Ask, cx: &mut Cx) {
        let row = vec![Condition::Is("name", self.row_name(job.id.worker, job.order, wanted))];
        let select = Statement::Select("orders", row, Locking::ForUpdate);
        self.ask(client, job, wanted, select, cx);
    }

    /// Returns the name of the row that `worker` locks first if `wanted` is `Ask::Lock`, and otherwise of the second.
    pub(super) fn row_name(&self, worker: NodeId, order: PaymentId, wanted: Ask) -> Value {
        let order_first = self.same_order || worker.0 % 2 == 1;
        if (wanted == Ask::Lock) == order_first { lock_name(order) } else { CUSTOMER.into() }
    }

    /// Handles the result of locking a row. Locks the second row next, and then requests the fencing
    /// token, if any. Rolls back after an error.
    fn on_row(
        &self,
        client: &mut Client,
        job: Job,
        (asked, reply): (Ask, &Reply),
        cx: &mut Cx,
    ) -> Progress {
        let Reply::Rows(rows) = reply else { return self.roll_back(client, job, cx) };
        if let Some([name, Value::Integer(version)]) = rows.first().map(Vec::as_slice)
            && *name == lock_name(job.order)
        {
            client.version = *version;
        }
        match (asked, self.token) {
            (Ask::Lock, _) => self.lock(client, job, Ask::Take, cx),
            (_, Token::Sequence) => {
                self.ask(client, job, Ask::Token, Statement::NextValue("fence"), cx);
            }
            (_, Token::RowVersion) => {
                let raise = vec![Change::Plus("version", 1)];
                let raise = Statement::Update("orders", raise, lock_row(job.order));
                self.ask(client, job, Ask::Token, raise, cx);
            }
            (_, Token::Off) => return granted(None, cx),
        }
        Progress::Pending
    }

    fn on_token_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx,
    ) -> Progress {
        let token = match reply {
            Reply::Rows(rows) => match rows.first().map(Vec::as_slice) {
                Some([Value::Integer(token)]) => *token,
                _ => return self.roll_back(client, job, cx),
            },
            Reply::Done(..) => client.version + 1,
            Reply::Error(_) => return self.roll_back(client, job, cx),
        };
        granted(Some(Fence(token.unsigned_abs())), cx)
    }

    /// Rolls the transaction back after a statement has failed.
    fn roll_back(&self, client: &mut Client, job: Job, cx: &mut Cx) -> Progress {
        cx.cancel_timer(Timer::SinceAsked);
        tell(client, job, Ask::Release, Statement::Rollback, cx);
        Progress::Busy
    }

    /// Handles a connection that the server has closed, which ended the transaction and released its locks.
    pub(super) fn on_closed(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        let asked = client.waits_for;
        cx.cancel_timer(Timer::SinceAsked);
        client.hang_up();
        if asked.is_some() { Progress::Busy } else { Progress::Lost }
    }

    /// Abandons the connection when a reply is overdue. Opening the next connection ends the old transaction.
    pub(super) fn on_reply_timeout(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        cx.cancel_timer(Timer::SinceAsked);
        client.hang_up();
        Progress::Busy
    }

    pub(super) fn server(&self) -> Server {
        let rows = Table::new("orders", &["name", "version"], &["name"])
            .with(vec![lock_name(ORDER), 0.into()])
            .with(vec![CUSTOMER.into(), 0.into()]);
        let limits = Limits { detection: self.detection, idle: self.idle };
        Server {
            tables: Database::new(vec![rows], &["fence"]),
            limits,
            holder,
            row_locks: Some(*self),
        }
    }

    /// Releases the lock, without waiting for a reply.
    pub(super) fn release(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.cancel_timer(Timer::ReplyTimeout);
        cx.cancel_timer(Timer::SinceAsked);
        client.waits_for = None;
        tell(client, job, Ask::Release, Statement::Commit, cx);
    }

    pub(super) fn on_reply(
        &self,
        client: &mut Client,
        job: Job,
        (asked, reply): (Ask, &Reply),
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match asked {
            Ask::Begin => ran!(self.lock(client, job, Ask::Lock, cx)),
            Ask::Token => ran!(self.on_token_reply(client, job, reply, cx)),
            _ => ran!(self.on_row(client, job, (asked, reply), cx)),
        }
    }
}

/// Tells the worker that it holds the lock. The rows stay locked until the transaction ends, or until the
/// server closes the idle session.
fn granted(fence: Option<Fence>, cx: &mut Cx) -> Progress {
    Progress::Granted { fence, lease: cx.take_timer(Timer::SinceAsked) }
}

/// Returns the worker whose transaction has locked the order's row.
fn holder(database: &Database) -> Option<NodeId> {
    let session = database.tables().first()?.holder(&lock_name(ORDER))?;
    u8::try_from(session.0).ok().map(NodeId)
}

pub(crate) const SWITCHES: [Switch; 4] = [TOKEN, IDLE, LOCK_ORDER, DETECTION];

pub(super) const TOKEN: Switch = Switch {
    name: "token",
    title: Text::new("Fencing token", "栅栏令牌的来源"),
    gloss: Text::new(
        "Where the number comes from that the bank compares.",
        "银行比较的编号从哪里来。",
    ),
    values: &[
        choice(
            "sequence",
            Text::new("a sequence", "序列"),
            Text::new(
                "nextval is never rolled back. Here the number is durable at once. PostgreSQL \
                 promises that only at commit, so draw it over a second connection.",
                "nextval 不会回滚。这里编号取出即落盘；PostgreSQL 要到提交才保证，所以应当用另\
                 一条连接取号并提交。",
            ),
        ),
        mistake(
            "row-version",
            Text::new("a column of the row", "行里的一列"),
            Text::new(
                "Rolled back with the transaction: the next owner gets the same number again.",
                "随事务一起回滚：下一个持有者会得到同样的编号。",
            ),
        ),
        choice(
            "off",
            Text::new("none", "没有"),
            Text::new("The bank trusts every request.", "银行来者不拒。"),
        ),
    ],
};

pub(super) const IDLE: Switch = Switch {
    name: "idle",
    title: Text::new("Idle transactions", "空闲事务"),
    gloss: Text::new(
        "What the server does about a session that is idle in an open transaction.",
        "会话开着事务却一直空闲时，服务器怎么办。",
    ),
    values: &[
        choice(
            "closed",
            Text::new("closed", "关闭"),
            Text::new(
                "The server ends the session after a time-out and releases its locks.",
                "超时后，服务器终止会话并释放它的锁。",
            ),
        ),
        mistake(
            "kept",
            Text::new("kept", "保留"),
            Text::new(
                "PostgreSQL’s default. A dead owner’s rows stay locked until TCP keep-alive \
                 notices, after about two hours. That is not modelled here.",
                "PostgreSQL 默认如此：持有者的机器崩溃后，行会一直锁到 TCP keepalive 发现为止，\
                 约两小时。这里没有模拟。",
            ),
        ),
    ],
};

const LOCK_ORDER: Switch = Switch {
    name: "lock-order",
    title: Text::new("Order of locking", "加锁顺序"),
    gloss: Text::new(
        "The order in which workers lock the order’s row and the customer’s row.",
        "worker 按什么顺序锁订单行和用户行。",
    ),
    values: &[
        choice(
            "same",
            Text::new("the same for all", "全都相同"),
            Text::new("No two workers wait for each other.", "不会出现互相等待。"),
        ),
        mistake(
            "opposite",
            Text::new("opposite", "相反"),
            Text::new(
                "Each worker holds what the other wants: a deadlock.",
                "两个 worker 各自持有对方想要的行：死锁。",
            ),
        ),
    ],
};

const DETECTION: Switch = Switch {
    name: "detection",
    title: Text::new("Deadlock detection", "死锁检测"),
    gloss: Text::new(
        "Whether the server looks for sessions that wait for each other in a cycle.",
        "服务器是否检测会话之间的循环等待。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "A session checks after waiting for a second. If it is part of a cycle, its \
                 transaction is aborted.",
                "会话等待一秒后开始检测，若处在循环中，它的事务就被中止。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关"),
            Text::new("Only lock time-outs end a deadlock.", "只有锁超时才能解除死锁。"),
        ),
    ],
};

pub(crate) const QUANTITIES: [Quantity; 7] = with_workload([IDLE_TIMEOUT, LOCK_TIMEOUT]);

const IDLE_TIMEOUT: Quantity = Quantity {
    name: "idle-timeout",
    title: Text::new("Idle time-out", "空闲超时"),
    gloss: Text::new(
        "How long a session may be idle in a transaction before the server ends it.",
        "会话在事务中空闲多久，就会被服务器终止。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(600) },
};

const LOCK_TIMEOUT: Quantity = Quantity {
    name: "lock-timeout",
    title: Text::new("Lock time-out", "锁超时"),
    gloss: Text::new(
        "How long a statement waits for a locked row before it fails.",
        "语句等待行锁多久就失败。",
    ),
    range: Range::Time { default: Span::s(10), least: Span::s(1), most: Span::s(600) },
};
