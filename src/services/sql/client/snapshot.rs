//! The moment between PostgreSQL's snapshot and a lock that does not wait.
//!
//! A transaction's first query takes the snapshot, and then its locks. If the holder commits in between, the lock is free
//! and the snapshot is old. A wait shows that order by itself. For `SKIP LOCKED`, `NOWAIT` and `pg_try_advisory_…`, the
//! snapshot is a step of its own: a query without a table, which does the same in a real session.

use super::{Call, Phase};
use crate::services::sql::tree::{
    Action, Advisory, Busy, Datum, Engine, Expr, Level, Recipe, Select, Source, Sql, Step,
};

impl Recipe {
    /// Starts a call that races with others, on a server whose default is `level`.
    pub(crate) fn racing_call(&self, call: usize, level: Level) -> Call {
        let mut call = self.call(call);
        call.keeps_snapshots.0 = self.engine() == Engine::Postgres
            && (level != Level::ReadCommitted || self.sets_level());
        call
    }
}

impl Call {
    /// Tells whether the call stands between a snapshot and its statement.
    pub(crate) fn has_only_snapshot(&self) -> bool {
        self.phase == Phase::Snapshotted
    }

    /// Tells whether the snapshot for the last statement of `batch` is still to be taken apart.
    pub(super) fn snapshot_comes_first(&self, recipe: &Recipe, batch: &[Sql]) -> bool {
        self.keeps_snapshots.0
            && self.phase == Phase::Running
            && batch.last().is_some_and(|sql| tries_a_lock(&sql.command.action))
            && (batch.iter().any(|sql| sql.keyword() == "BEGIN") || self.follows_begin(recipe))
    }

    /// Tells whether only savepoints and settings stand between a `BEGIN` and the next step.
    fn follows_begin(&self, recipe: &Recipe) -> bool {
        let earlier = recipe.programs[self.program].steps[..self.at].iter().rev();
        let mut keywords = earlier.filter_map(|(_, step)| match step {
            Step::Send(command, _) => Some(Sql::new(command, &[]).keyword()),
            _ => None,
        });
        keywords.find(|keyword| !["SAVEPOINT", "SET"].contains(keyword)) == Some("BEGIN")
    }
}

impl Sql {
    /// Makes the query that takes the snapshot for the statement in `line`.
    pub(super) fn snapshot(line: u32) -> Sql {
        let query = Select::of(vec![Expr::Value(Datum::whole(1))]);
        Sql::implied(Action::Select(query), "SELECT 1 AS snapshot", line)
    }

    /// Tells whether a statement of a call is that query.
    pub(crate) fn is_snapshot(&self) -> bool {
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
