//! Table locks: those of `LOCK TABLE`, and those that every statement takes on its tables.
//!
//! Sources: the PostgreSQL 15 manual, 13.3.1 "Table-Level Locks", and `src/backend/storage/lmgr/README`.

use crate::Session;
use crate::server::Server;
use crate::server::answer::Fault;
use crate::server::rows::add;
use crate::server::run::{Attempt, Run, Stop, Wait, Wanted, fail};
use crate::tree::{Action, Refusal, TableLock, TableMode};

fn conflict(a: TableLock, b: TableLock) -> bool {
    a.0 == b.0 && a.1.excludes(b.1)
}

impl Server {
    /// Lists every table lock with its holder.
    pub(in crate::server) fn table_locks(&self) -> impl Iterator<Item = (TableLock, Session)> {
        self.open.iter().flat_map(|open| open.work.tables.0.iter().map(|&it| (it, open.session)))
    }

    fn wanted_table(&self, session: Session) -> Option<TableLock> {
        self.open[self.place(session)?].running.as_ref()?.wants_table.0
    }

    fn holders_against(&self, session: Session, wanted: TableLock) -> Vec<Session> {
        let others = self.table_locks().filter(|it| it.1 != session && conflict(it.0, wanted));
        others.map(|(_, holder)| holder).collect()
    }

    /// Lists the earlier waiters whose requests exclude this one.
    fn queued_against(&self, session: Session, wanted: TableLock) -> Vec<Session> {
        let earlier = self.queue.iter().copied().take_while(|&other| other != session);
        earlier.filter(|&it| self.wanted_table(it).is_some_and(|it| conflict(it, wanted))).collect()
    }

    /// Tells whether `waiter` waits for `session`, perhaps through others. The server then lets `session` go first.
    fn is_held_up_by(&self, waiter: Session, session: Session) -> bool {
        let (mut seen, mut open) = (Vec::new(), vec![waiter]);
        while let Some(next) = open.pop() {
            if next == session {
                return true;
            } else if !seen.contains(&next) {
                seen.push(next);
                open.extend(match self.wanted_table(next) {
                    Some(it) => {
                        [self.holders_against(next, it), self.queued_against(next, it)].concat()
                    }
                    None => self.waits_for(next),
                });
            }
        }
        false
    }
}

impl Run<'_> {
    /// Runs `LOCK TABLE`, which takes no snapshot.
    pub(in crate::server) fn lock_tables(
        &mut self,
        locks: &[TableLock],
        waits: bool,
    ) -> Attempt<()> {
        if !self.own().is_explicit {
            return Err(Stop::Refuse(Refusal::new(
                "LOCK TABLE works only inside a transaction. Put BEGIN before it.",
                "LOCK TABLE 只能在事务里使用。请在它前面加上 BEGIN。",
                &[],
            )));
        }
        locks.iter().try_for_each(|&lock| self.lock_table(lock, waits))
    }

    /// Takes the locks that a query or a write needs on its tables.
    pub(in crate::server) fn open_tables(&mut self) -> Attempt<()> {
        if !self.schema.has_table_locks {
            return Ok(());
        }
        let action = &self.sql.command.action;
        let mut locks = match action {
            Action::Insert(insert) => vec![(insert.table, TableMode::RowExclusive)],
            Action::Change(change) => vec![(change.table, TableMode::RowExclusive)],
            _ => Vec::new(),
        };
        for query in action.queries() {
            let mode = query.lock.map_or(TableMode::AccessShare, |_| TableMode::RowShare);
            locks.extend(query.tables().map(|table| (table, mode)));
        }
        locks.into_iter().try_for_each(|lock| self.lock_table(lock, true))
    }

    pub(super) fn lock_table(&mut self, lock: TableLock, waits: bool) -> Attempt<()> {
        if !self.schema.has_table_locks || self.own().work.tables.0.contains(&lock) {
            return Ok(());
        }
        self.running().wants_table.0 = Some(lock);
        let (server, session) = (&*self.server, self.session);
        let mut queued = server.queued_against(session, lock);
        queued.retain(|&waiter| !waits || !server.is_held_up_by(waiter, session));
        let mut holders = Vec::new();
        for holder in [server.holders_against(session, lock), queued].concat() {
            add(&mut holders, holder);
        }
        if holders.is_empty() {
            self.running().wants_table.0 = None;
            add(&mut self.own_mut().work.tables.0, lock);
            Ok(())
        } else if waits {
            Err(Stop::Wait(Wait { wanted: Wanted::Table(lock.0), holders }))
        } else {
            fail(Fault::TableBusy, &self.schema.tables[lock.0].name)
        }
    }
}
