//! `READ ONLY` transactions, and a session's own limit on its waits for locks.

use super::answer::Fault;
use super::run::{Attempt, Run, fail};
use super::{Server, Session};
use crate::tree::{Action, Engine, Expr, Select, Strength};

/// The `lock_timeout` that a transaction of PostgreSQL has set, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Timeouts {
    current: Option<u32>,
    pub after_commit: Option<u32>,
}

impl Server {
    /// Returns the milliseconds for which a session lets its statement wait, if it has set a limit.
    pub fn lock_timeout(&self, session: Session) -> Option<u32> {
        let open = &self.open[self.place(session)?];
        let is_get_lock = self.engine() == Engine::MySql
            && matches!(open.running.as_ref()?.sql.command.action, Action::Advisory(..));
        let connection = self.connections.iter().find(|known| known.session == session);
        let limit = open.work.timeouts.0.current.or(connection.map(|known| known.lock_timeout.0))?;
        (limit > 0 && !is_get_lock).then_some(limit)
    }
}

/// Tells whether a query or one inside it takes a lock of at least this strength.
fn locks(query: &Select, least: Strength) -> bool {
    let is_locking =
        &mut |part: &Expr| matches!(part, Expr::Query(_, inner) if locks(inner, least));
    query.from.is_some() && query.lock >= Some(least)
        || query.expressions().iter().any(|expr| expr.any(is_locking))
}

impl Run<'_> {
    /// Sets the limit. In PostgreSQL a rollback takes it back.
    pub(super) fn set_lock_timeout(&mut self, millis: u32, is_local: bool) {
        if self.is_postgres() {
            let timeouts = &mut self.own_mut().work.timeouts.0;
            timeouts.current = Some(millis);
            if !is_local {
                timeouts.after_commit = Some(millis);
            }
        } else {
            self.connection().lock_timeout.0 = millis;
        }
    }

    /// Fails a statement that `READ ONLY` forbids, even if it would match no row. MySQL allows `FOR SHARE`.
    pub(super) fn check_read_only(&self) -> Attempt<()> {
        let least = if self.is_postgres() { Strength::KeyShare } else { Strength::Update };
        match &self.sql.command.action {
            _ if !self.own().is_read_only.0 => Ok(()),
            Action::Select(query) if locks(query, least) => fail(Fault::ReadOnly, "SELECT FOR …"),
            _ if self.sql.writes() => fail(Fault::ReadOnly, self.sql.keyword()),
            _ => Ok(()),
        }
    }
}
