//! Optimistic concurrency control with a version number: nobody waits, and the second writer finds out.
//!
//! Source: H. T. Kung & J. T. Robinson, "On Optimistic Methods for Concurrency Control", 1981: a
//! transaction reads, works on copies, and is validated before it writes. Here it reads the order's
//! version, and one conditional `UPDATE` validates and writes. The new version goes with the charge, so
//! that the bank validates again.
//!
//! # Its mistake
//! `check: off` writes without checking that the version is still the one that was read. Two workers
//! read version 1, both write version 2, and the first write is lost. Both show the same version to the
//! bank, which cannot tell them apart.
//!
//! # What it does not promise
//! This is not a lock. A worker that sees another's claim backs off for one try, since two workers would otherwise
//! invalidate each other's versions for ever. Then it makes its own claim. So two workers may work on the same order,
//! and `at_most_one_holder` may break without harm. The version alone protects the money.
//!
//! # What is not modelled
//! There is one database without replicas. After two seconds without a reply a client gives up its try
//! and opens a new connection.

use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{Job, ORDER, Progress, REPLY_TIMEOUT, WORKLOAD};
use faultline_arenas::settings::{Quantity, Settings, Switch, choice, mistake};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, ran};
use faultline_sql::{Change, Condition, Database, Locking, Reply, Statement, Table, Value};

use super::{Ask, Client, Cx, Limits, Server, ask, lock_name, lock_row, tell};
use crate::lock::timers::Timer;

pub(crate) const QUANTITIES: [Quantity; 5] = WORKLOAD;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct OptimisticVersion {
    /// Whether a write checks the version.
    checks: bool,
}

impl OptimisticVersion {
    pub(crate) fn of(settings: &Settings) -> OptimisticVersion {
        OptimisticVersion { checks: settings.is_at(&CHECK, "on") }
    }
}

impl OptimisticVersion {
    pub(super) fn read(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let read = Statement::Select("orders", lock_row(job.order), Locking::No);
        ask(client, job, Ask::Look, read, REPLY_TIMEOUT, cx);
    }

    /// Writes the next version; with `check: on`, only if the version is still the one that was read. If
    /// the row has a claim that the client has not seen before, backs off until the next try instead.
    fn write(&self, client: &mut Client, job: Job, reply: &Reply, cx: &mut Cx) -> Progress {
        let Reply::Rows(rows) = reply else { return Progress::Busy };
        let Some([_, owner, Value::Integer(version)]) = rows.first().map(Vec::as_slice) else {
            return Progress::Busy;
        };
        let known = std::mem::replace(&mut client.version, *version) == *version;
        if *owner != Value::from("") && !known {
            return Progress::Busy;
        }
        let owner = Change::To("owner", Value::Text(job.id.to_string()));
        let next = Change::To("version", (*version + 1).into());
        let mut row = lock_row(job.order);
        if self.checks {
            row.push(Condition::Is("version", (*version).into()));
        }
        let write = Statement::Update("orders", vec![owner, next], row);
        ask(client, job, Ask::Take, write, REPLY_TIMEOUT, cx);
        Progress::Pending
    }

    /// Lets the worker continue if the write succeeded, with the new version as its fencing token.
    /// Otherwise another worker wrote first.
    fn on_write_reply(&self, client: &Client, reply: &Reply) -> Progress {
        if *reply == Reply::Done("UPDATE", Some(1)) {
            let fence = Some(Fence((client.version + 1).unsigned_abs()));
            Progress::Granted { fence, lease: None }
        } else {
            Progress::Busy
        }
    }

    /// Treats a closed connection like a time-out, since no reply can arrive.
    pub(super) fn on_closed(&self, client: &mut Client) -> Progress {
        self.on_reply_timeout(client)
    }

    /// Gives up a statement that the database has not answered. The client cannot know whether it was executed.
    pub(super) fn on_reply_timeout(&self, client: &mut Client) -> Progress {
        client.hang_up();
        Progress::Busy
    }

    /// Clears this worker's claim on the order, without waiting for a reply.
    pub(super) fn release(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.cancel_timer(Timer::ReplyTimeout);
        client.waits_for = None;
        let mut mine = lock_row(job.order);
        mine.push(Condition::Is("owner", Value::Text(job.id.to_string())));
        let free = vec![Change::To("owner", "".into())];
        tell(client, job, Ask::Release, Statement::Update("orders", free, mine), cx);
    }

    pub(super) fn on_reply(
        &self,
        client: &mut Client,
        job: Job,
        (asked, reply): (Ask, &Reply),
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match asked {
            Ask::Look => ran!(self.write(client, job, reply, cx)),
            _ => ran!(self.on_write_reply(client, reply)),
        }
    }
}

pub(super) fn server() -> Server {
    let orders = Table::new("orders", &["name", "owner", "version"], &["name"]).with(vec![
        lock_name(ORDER),
        "".into(),
        1.into(),
    ]);
    Server {
        tables: Database::new(vec![orders], &[]),
        limits: Limits::SHORT,
        holder,
        row_locks: None,
    }
}

/// Returns the worker with the latest claim on the order.
fn holder(database: &Database) -> Option<NodeId> {
    super::marked(database.tables().first()?.committed().next()?.get(1)?)
}

pub(crate) const SWITCHES: [Switch; 1] = [CHECK];

pub(super) const CHECK: Switch = Switch {
    name: "check",
    title: Text::new("Version check", "版本检查"),
    gloss: Text::new(
        "Whether a write checks the version that was read.",
        "写入时是否检查读到的版本号。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "UPDATE … WHERE version = v: the second writer gets UPDATE 0.",
                "UPDATE … WHERE version = v：后写的一方得到 UPDATE 0。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关"),
            Text::new(
                "The second write overwrites the first unnoticed: a lost update.",
                "后一次写入悄悄覆盖前一次：更新丢失。",
            ),
        ),
    ],
};
