//! Locks with a name: PostgreSQL's advisory locks, and MySQL's `GET_LOCK`. Waiters get them in turn.

use super::Server;
use super::answer::listed;
use super::rows::add;
use super::run::{Attempt, Run, Stop, Wait, Wanted};
use crate::Session;
use crate::tree::{Advisory, Datum, Expr, Refusal};

impl Server {
    /// Lists every advisory lock with its holder, as often as it was taken.
    pub(super) fn advisory_locks(&self) -> Vec<(&String, Session)> {
        let mut locks = Vec::new();
        for connection in &self.connections {
            locks.extend(connection.advisory.iter().map(|name| (name, connection.session)));
        }
        for open in &self.open {
            locks.extend(open.work.advisory.iter().map(|name| (name, open.session)));
        }
        locks
    }

    fn has_queued_for(&self, session: Session, name: &str) -> bool {
        let running = self.place(session).and_then(|place| self.open[place].running.as_ref());
        running.is_some_and(|running| running.wants.as_deref() == Some(name))
    }
}

impl Run<'_> {
    pub(super) fn advisory(&mut self, call: Advisory, parts: &[Expr]) -> Attempt<Datum> {
        let mut values = Vec::new();
        for part in parts {
            let value = self.constant(part)?;
            if matches!(value, Datum::Null | Datum::Now | Datum::UNDRAWN) {
                return Err(Refusal::unmodelled(&self.sql.to_string()).into());
            }
            values.push(match value {
                // MySQL's lock names ignore case but not accents, whatever the tables do.
                Datum::Text(name) if !self.is_postgres() => Datum::Text(name.to_lowercase()),
                _ => self.schema.collated(&value),
            });
        }
        let name = listed(&values);
        let holder =
            self.server.advisory_locks().iter().find(|lock| *lock.0 == name).map(|lock| lock.1);
        let is_postgres = self.is_postgres();
        let truth = |it: bool| if is_postgres { Datum::Bool(it) } else { Datum::whole(it.into()) };
        let Advisory::Lock { waits, ends_with_transaction } = call else {
            let held = &mut self.connection().advisory;
            let released = held.iter().position(|held| *held == name).map(|nth| held.remove(nth));
            return Ok(if is_postgres || holder.is_some() {
                truth(released.is_some())
            } else {
                Datum::Null
            });
        };
        let mut holders: Vec<Session> = holder.into_iter().collect();
        for &earlier in self.server.queue.iter().take_while(|&&other| other != self.session) {
            if self.server.has_queued_for(earlier, &name) {
                add(&mut holders, earlier);
            }
        }
        if !holders.is_empty() && holder != Some(self.session) {
            if !waits {
                return Ok(truth(false));
            }
            self.running().wants = Some(name.clone());
            return Err(Stop::Wait(Wait { wanted: Wanted::Advisory(name), holders }));
        }
        if ends_with_transaction {
            add(&mut self.own_mut().work.advisory, name);
        } else {
            let held = &mut self.connection().advisory;
            held.insert(held.partition_point(|other| *other < name), name);
        }
        // PostgreSQL's waiting functions return `void`, which clients get as empty text.
        Ok(if is_postgres && waits { Datum::Text(String::new()) } else { truth(true) })
    }
}
