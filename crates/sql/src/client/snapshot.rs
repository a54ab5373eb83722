//! The moment between PostgreSQL's snapshot and a lock that does not wait.
//!
//! A transaction's first query takes the snapshot, and then its locks. If the holder commits in between, the lock is free
//! and the snapshot is old. A wait shows that order by itself. For `SKIP LOCKED`, `NOWAIT` and `pg_try_advisory_…`, the
//! snapshot is a step of its own: a query without a table, which does the same in a real session.

use std::hash::{Hash, Hasher};

use super::{Call, Phase};
use crate::tree::{
    Action, Advisory, Busy, Datum, Engine, Expr, Level, Recipe, Select, Source, Sql, Step,
};

/// The isolation of a call, as it follows from the statements that the call has sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Snapshots {
    /// Whether the call tries a lock in PostgreSQL, in a race. If not, the other fields stay false.
    are_followed: bool,
    /// Whether the server's default level keeps one snapshot for a whole transaction.
    server_keeps: bool,
    /// The same for the session's level.
    session_keeps: bool,
    /// Whether the next query takes such a snapshot.
    is_due: bool,
}

/// Scripts expect fingerprints, so only what differs from the start of the call adds to them.
impl Hash for Snapshots {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.session_keeps != self.server_keeps || self.is_due {
            (self.session_keeps, self.is_due).hash(hasher);
        }
    }
}

impl Snapshots {
    pub(super) fn after(mut self, sent: &[Sql]) -> Snapshots {
        for sql in if self.are_followed { sent } else { &[] } {
            match sql.command.action {
                Action::SetSession(level) => self.session_keeps = keeps_snapshot(level),
                Action::Begin { level, .. } => {
                    self.is_due = level.map_or(self.session_keeps, keeps_snapshot);
                }
                Action::SetTransaction { level, .. } => {
                    self.is_due = level.map_or(self.is_due, keeps_snapshot);
                }
                Action::SetLockTimeout { .. }
                | Action::LockTables { .. }
                | Action::Savepoint(_)
                | Action::Release(_)
                | Action::RollbackTo(_) => {}
                _ => self.is_due = false,
            }
        }
        self
    }
}

fn keeps_snapshot(level: Level) -> bool {
    matches!(level, Level::RepeatableRead | Level::Serializable)
}

impl Recipe {
    /// Starts a call that races with others, on a server whose default is `level`.
    pub fn racing_call(&self, call: usize, level: Level) -> Call {
        let mut call = self.call(call);
        let tries = |(_, step): &(u32, Step)| matches!(step, Step::Send(command, _) if tries_a_lock(&command.action));
        let are_followed = self.engine() == Engine::Postgres
            && call.program(self).is_some_and(|program| program.steps.iter().any(tries));
        let keeps = are_followed && keeps_snapshot(level);
        call.snapshots =
            Snapshots { are_followed, server_keeps: keeps, session_keeps: keeps, is_due: false };
        call
    }
}

impl Call {
    /// Tells whether the call stands between a snapshot and its statement.
    pub fn has_only_snapshot(&self) -> bool {
        self.phase == Phase::Snapshotted
    }

    /// Tells whether the last statement of `batch` still needs its snapshot as a step of its own.
    pub(super) fn snapshot_comes_first(&self, batch: &[Sql]) -> bool {
        let [earlier @ .., last] = batch else { return false };
        self.phase == Phase::Running
            && self.snapshots.after(earlier).is_due
            && tries_a_lock(&last.command.action)
    }
}

impl Sql {
    /// Makes the query that takes the snapshot for the statement in `line`.
    pub(super) fn snapshot(line: u32) -> Sql {
        let query = Select::of(vec![Expr::Value(Datum::whole(1))]);
        Sql::implied(Action::Select(query), "SELECT 1 AS snapshot", line)
    }

    /// Tells whether a statement of a call is that query.
    pub fn is_snapshot(&self) -> bool {
        self.command.step.is_none() && matches!(self.command.action, Action::Select(_))
    }
}

/// Tells whether a statement asks for a lock without waiting for it.
fn tries_a_lock(action: &Action) -> bool {
    fn in_query(query: &Select) -> bool {
        query.busy != Busy::Wait || query.expressions().into_iter().any(in_value)
    }
    fn in_value(value: &Expr) -> bool {
        value.any(&mut |part| matches!(part, Expr::Query(_, inner) if in_query(inner)))
    }
    match action {
        Action::Advisory(Advisory::Lock { waits, .. }, _) => !waits,
        Action::Select(query) => in_query(query),
        Action::Change(change) => {
            in_value(&change.filter) || change.set.iter().any(|(_, value)| in_value(value))
        }
        Action::Insert(insert) => match &insert.source {
            Source::Select(query) => in_query(query),
            Source::Values(rows) => rows.iter().flatten().flatten().any(in_value),
        },
        _ => false,
    }
}
