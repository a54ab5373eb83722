//! A row in a database table: whoever inserts it holds the lock.
//!
//! Sources: the PostgreSQL 15 manual, `INSERT` and "Unique Constraints"; "Building Distributed Locks
//! with the DynamoDB Lock Client" (2017), on how to detect a dead owner without comparing clocks: its
//! version number does not change for a whole lease.
//!
//! # Its mistakes
//! - `unique-key: off`: the table has no primary key, so every `INSERT` succeeds.
//! - `take-over: off`: if the owner dies, its row stays for ever.
//! - `take-over: delete`: two workers find the row abandoned. The first deletes it and inserts its own;
//!   the second deletes that new row and inserts its own. The version starts again at 1, so not even
//!   fencing can tell the two apart.
//! - `release-by: timestamp` releases the row with the exact time at which the lock was taken. The
//!   worker's clock has microseconds, but the column keeps seconds, like MySQL's `DATETIME` by default.
//!   No row matches, so the lock stays.
//! - `fencing: off` trusts that a worker which got the lock still has it when it charges.
//!
//! # How to take over safely
//! `take-over: conditional-update` uses `UPDATE … WHERE version = v`, which locks, checks and changes
//! the row in one step. Of all workers that saw version v one gets `UPDATE 1`, the others `UPDATE 0`. A
//! release keeps the row and empties its owner, so versions only grow: the version is the fencing token.
//! `watchdog: on` raises it every third of the lease, and stops sixteen renewals after the work should
//! be done.
//!
//! # What is not modelled
//! There is no time of day. A timestamp is a text that names the attempt, and differs depending on
//! whether it has microseconds. There is one database without replicas. After two seconds without a reply
//! a client assumes that it has no lock and opens a new connection.

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{
    FENCING, IGNORED, Job, KEY, LEASE, ORDER, Progress, REPLY_TIMEOUT, WATCHDOG, event,
    longest_hold, third_of, with_workload,
};
use faultline_arenas::settings::{Quantity, Settings, Switch, choice, mistake};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, ran};
use faultline_sql::{Change, Condition, Database, Locking, Reply, Statement, Table, Value, Where};

use super::{Ask, Client, Cx, Limits, Server, ask, lock_name, lock_row, tell};
use crate::lock::timers::Timer;

/// What a worker does about a row whose owner may be dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum TakeOver {
    /// Updates the row, if it has not changed.
    ConditionalUpdate,
    /// Deletes the row, and inserts it again.
    Delete,
    Off,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct RowLock {
    unique_key: bool,
    take_over: TakeOver,
    /// Whether a release finds the row by the time at which the lock was taken, not by its owner.
    by_timestamp: bool,
    fencing: bool,
    watchdog: bool,
    lease: Span,
    /// How long a holder keeps renewing its lease.
    longest_hold: Span,
}

impl RowLock {
    pub(crate) fn of(settings: &Settings) -> RowLock {
        let lease = settings.time_of(&LEASE);
        RowLock {
            unique_key: settings.is_at(&UNIQUE_KEY, "on"),
            take_over: if settings.is_at(&TAKE_OVER, "conditional-update") {
                TakeOver::ConditionalUpdate
            } else if settings.is_at(&TAKE_OVER, "delete") {
                TakeOver::Delete
            } else {
                TakeOver::Off
            },
            by_timestamp: settings.is_at(&RELEASE_BY, "timestamp"),
            fencing: settings.is_at(&FENCING, "on"),
            watchdog: settings.is_at(&WATCHDOG, "on"),
            lease,
            longest_hold: longest_hold(settings, third_of(lease)),
        }
    }
}

impl RowLock {
    pub(super) fn insert(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let mut values = vec![lock_name(job.order), mark(job), 1.into()];
        values.extend(self.by_timestamp.then(|| second_of(job)));
        cx.set_timer(Timer::SinceAsked, self.lease);
        ask(client, job, Ask::Lock, Statement::Insert("locks", values), REPLY_TIMEOUT, cx);
    }

    /// Reports the lock as acquired if the insert succeeded. Otherwise reads the existing row.
    fn on_insert_reply(
        &self,
        client: &mut Client,
        job: Job,
        reply: &Reply,
        cx: &mut Cx,
    ) -> Progress {
        if matches!(reply, Reply::Done(..)) {
            return self.granted(client, 1, cx);
        }
        cx.cancel_timer(Timer::SinceAsked);
        let look = Statement::Select("locks", lock_row(job.order), Locking::No);
        ask(client, job, Ask::Look, look, REPLY_TIMEOUT, cx);
        Progress::Pending
    }

    /// Takes the row if it has no owner. A row that has not changed for a whole lease counts as
    /// abandoned, and is taken over if `take-over` allows that.
    fn on_look_reply(&self, client: &mut Client, job: Job, reply: &Reply, cx: &mut Cx) -> Progress {
        let Reply::Rows(rows) = reply else { return Progress::Busy };
        let Some([_, owner, Value::Integer(version), ..]) = rows.first().map(Vec::as_slice) else {
            return Progress::Busy;
        };
        let unchanged = client.version == *version;
        client.version = *version;
        // The client may already own the row, if an earlier try succeeded but its reply was lost.
        if *owner == Value::from("") || *owner == mark(job) {
            self.take(client, job, cx);
            return Progress::Pending;
        }
        if !unchanged {
            cx.set_timer(Timer::Watch, self.lease);
        }
        if self.take_over == TakeOver::Off || cx.is_set(Timer::Watch) {
            return Progress::Busy;
        }
        cx.happens(event::SUSPECTS.of([job.order.into()]));
        if self.take_over == TakeOver::Delete {
            let delete = Statement::Delete("locks", lock_row(job.order));
            ask(client, job, Ask::Clear, delete, REPLY_TIMEOUT, cx);
        } else {
            self.take(client, job, cx);
        }
        Progress::Pending
    }

    /// Takes the row over, if it has not changed since it was read.
    fn take(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.set_timer(Timer::SinceAsked, self.lease);
        let mut changes = vec![Change::To("owner", mark(job)), Change::Plus("version", 1)];
        changes.extend(self.by_timestamp.then(|| Change::To("taken_at", second_of(job))));
        let take = Statement::Update("locks", changes, seen(job.order, client.version));
        ask(client, job, Ask::Take, take, REPLY_TIMEOUT, cx);
    }

    fn on_take_reply(&self, client: &mut Client, reply: &Reply, cx: &mut Cx) -> Progress {
        if *reply == Reply::Done("UPDATE", Some(1)) {
            return self.granted(client, client.version + 1, cx);
        }
        cx.cancel_timer(Timer::SinceAsked);
        Progress::Busy
    }

    fn granted(&self, client: &mut Client, version: i64, cx: &mut Cx) -> Progress {
        client.version = version;
        cx.cancel_timer(Timer::Watch);
        let left = cx.take_timer(Timer::SinceAsked).unwrap_or_default();
        if self.watchdog {
            cx.set_timer(Timer::Watchdog, third_of(self.lease));
            cx.set_timer(Timer::LetGo, self.longest_hold);
        }
        let fence = self.fencing.then_some(Fence(version.unsigned_abs()));
        let lasts = !self.unique_key || self.take_over == TakeOver::Off;
        Progress::Granted { fence, lease: (!lasts).then_some(left) }
    }

    /// Increments the row's version after a third of the lease, to show that the owner is alive.
    pub(super) fn renew(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.set_timer(Timer::Watchdog, third_of(self.lease));
        // A connection runs one statement at a time, and the last renewal may still wait for its reply.
        if client.waits_for.is_some() {
            return;
        }
        cx.set_timer(Timer::SinceAsked, self.lease);
        // Match by owner, because the client does not know the version after an unanswered renewal.
        let mut mine = lock_row(job.order);
        mine.push(Condition::Is("owner", mark(job)));
        let renew = Statement::Update("locks", vec![Change::Plus("version", 1)], mine);
        ask(client, job, Ask::Renewal, renew, REPLY_TIMEOUT, cx);
    }

    fn on_renewal_reply(&self, client: &mut Client, reply: &Reply, cx: &mut Cx) -> Progress {
        if matches!(reply, Reply::Done(_, Some(1..))) {
            client.version += 1;
            return Progress::Renewed(cx.take_timer(Timer::SinceAsked).unwrap_or_default());
        }
        cx.cancel_timer(Timer::SinceAsked);
        stop_renewing(cx);
        Progress::Lost
    }

    /// Treats a closed connection like a time-out, since no reply can arrive.
    pub(super) fn on_closed(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        self.on_reply_timeout(client, cx)
    }

    /// Gives up a statement that the database has not answered. The client cannot know whether it was executed.
    pub(super) fn on_reply_timeout(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        cx.cancel_timer(Timer::SinceAsked);
        let asked = client.waits_for;
        client.hang_up();
        match asked {
            Some(Ask::Renewal | Ask::Release) | None => Progress::Pending,
            Some(_) => Progress::Busy,
        }
    }

    pub(super) fn server(&self) -> Server {
        let unique: &[_] = if self.unique_key { &["name"] } else { &[] };
        let columns: &[_] = if self.by_timestamp {
            &["name", "owner", "version", "taken_at"]
        } else {
            &["name", "owner", "version"]
        };
        let tables = Database::new(vec![Table::new("locks", columns, unique)], &[]);
        Server { tables, limits: Limits::SHORT, holder, row_locks: None }
    }

    /// Releases the lock, without waiting for a reply.
    pub(super) fn release(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.cancel_timer(Timer::ReplyTimeout);
        cx.cancel_timer(Timer::SinceAsked);
        stop_renewing(cx);
        client.waits_for = None;
        let mut mine = lock_row(job.order);
        mine.push(if self.by_timestamp {
            Condition::Is("taken_at", microsecond_of(job))
        } else {
            Condition::Is("owner", mark(job))
        });
        let free = vec![Change::To("owner", "".into()), Change::Plus("version", 1)];
        tell(client, job, Ask::Release, Statement::Update("locks", free, mine), cx);
    }

    pub(super) fn on_reply(
        &self,
        client: &mut Client,
        job: Job,
        (asked, reply): (Ask, &Reply),
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match asked {
            Ask::Lock => ran!(self.on_insert_reply(client, job, reply, cx)),
            Ask::Look => ran!(self.on_look_reply(client, job, reply, cx)),
            Ask::Take => ran!(self.on_take_reply(client, reply, cx)),
            Ask::Clear => ran!(self.insert(client, job, cx)),
            Ask::Renewal => ran!(self.on_renewal_reply(client, reply, cx)),
            Ask::Begin | Ask::Token | Ask::Release => IGNORED,
        }
    }
}

/// Stops the watchdog, because the lock is released or lost, or the work has taken too long.
pub(super) fn stop_renewing(cx: &mut Cx) {
    cx.cancel_timer(Timer::Watchdog);
    cx.cancel_timer(Timer::LetGo);
}

/// Returns the value that identifies `job` in the `owner` column.
fn mark(job: Job) -> Value {
    Value::Text(job.id.to_string())
}

/// Returns a placeholder for the time at which `job` took the lock, in the microseconds of the worker's clock.
fn microsecond_of(job: Job) -> Value {
    Value::Text(format!("microsecond of {}", job.id))
}

/// Returns a placeholder for the time at which `job` took the lock, in the whole seconds that the column stores.
fn second_of(job: Job) -> Value {
    Value::Text(format!("second of {}", job.id))
}

/// Builds the condition that matches the lock's row only if it still has `version`.
fn seen(order: PaymentId, version: i64) -> Where {
    let mut conditions = lock_row(order);
    conditions.push(Condition::Is("version", version.into()));
    conditions
}

/// Returns the owner in the last row with the lock's name.
fn holder(database: &Database) -> Option<NodeId> {
    let table = database.tables().first()?;
    let name = lock_name(ORDER);
    let row = table.committed().filter(|row| row.first() == Some(&name)).last()?;
    super::marked(row.get(1)?)
}

pub(crate) const SWITCHES: [Switch; 6] =
    [FENCING, KEY, UNIQUE_KEY, TAKE_OVER, RELEASE_BY, WATCHDOG];

const UNIQUE_KEY: Switch = Switch {
    name: "unique-key",
    title: Text::new("Primary key", "主键"),
    gloss: Text::new(
        "Whether the table allows only one row per name.",
        "表里同一个名字是否只允许有一行。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "有"),
            Text::new(
                "A second INSERT of the same name fails with 23505.",
                "再次插入同名的行会以 23505 失败。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "没有"),
            Text::new(
                "Every INSERT succeeds, so every worker thinks it has the lock.",
                "每次 INSERT 都成功，于是每个 worker 都以为拿到了锁。",
            ),
        ),
    ],
};

pub(super) const TAKE_OVER: Switch = Switch {
    name: "take-over",
    title: Text::new("Abandoned lock", "被遗弃的锁"),
    gloss: Text::new(
        "What a worker does about a row that has not changed for a whole lease.",
        "一行在整个租约时长内都没有变化时，worker 怎么办。",
    ),
    values: &[
        choice(
            "conditional-update",
            Text::new("updates it if unchanged", "未变则更新"),
            Text::new(
                "UPDATE … WHERE version = v: of all workers that saw version v, one succeeds.",
                "UPDATE … WHERE version = v：看到版本 v 的 worker 中只有一个成功。",
            ),
        ),
        mistake(
            "delete",
            Text::new("deletes it", "删除它"),
            Text::new(
                "DELETE by name, then INSERT: the second worker deletes the new row of the \
                 first.",
                "先按名字 DELETE，再 INSERT：后一个 worker 会删掉前一个刚插入的行。",
            ),
        ),
        choice(
            "off",
            Text::new("waits", "一直等"),
            Text::new(
                "Nobody ever takes over. If the owner dies, the row stays for ever.",
                "从不接管。持有者一旦崩溃，行就永远留在那里。",
            ),
        ),
    ],
};

const RELEASE_BY: Switch = Switch {
    name: "release-by",
    title: Text::new("Release by", "释放的依据"),
    gloss: Text::new("How a release finds the lock’s row.", "释放锁时，凭什么找到锁所在的那一行。"),
    values: &[
        choice(
            "owner",
            Text::new("its owner", "持有者"),
            Text::new(
                "The release finds the row as long as this worker owns it.",
                "只要行仍属于这个 worker，就能找到。",
            ),
        ),
        mistake(
            "timestamp",
            Text::new("the time it was taken", "加锁时间"),
            Text::new(
                "The column keeps seconds, the worker’s clock has microseconds: no row \
                 matches.",
                "列只精确到秒，worker 的时钟精确到微秒：一行也匹配不到。",
            ),
        ),
    ],
};

pub(crate) const QUANTITIES: [Quantity; 6] = with_workload([LEASE]);
