//! Who waits for whom, who is woken, and who gives up.

use super::{Database, Replies, Reply, Statement};
use crate::{Abort, Answer, Session};

/// Learns who waits, and counts the time.
pub trait Waits {
    /// A session starts to wait for a lock, or for the next one: `deadlock_timeout` starts, and so does
    /// the session's lock timeout, if it has one.
    fn begin(&mut self, session: Session, lock_timeout_ms: Option<u64>);

    fn end(&mut self, session: Session);
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Waiter {
    pub(super) session: Session,
    statement: Statement,
    holder: Option<Session>,
    /// The places of the table and the row that it queues for.
    pub(super) row: Option<(usize, usize)>,
}

impl Waiter {
    pub(super) fn new(session: Session, statement: Statement) -> Waiter {
        Waiter { session, statement, holder: None, row: None }
    }

    /// Sessions that wait for a key form no queue.
    pub(super) fn queues(&self) -> bool {
        !matches!(self.statement, Statement::Insert(..))
    }
}

impl Database {
    /// The session that another waits for: the first before it in the queue for the row, or the holder.
    pub fn waits_for(&self, session: Session) -> Option<Session> {
        let Waiter { row, holder, .. } = self.waiter(session)?;
        let mut ahead = self.queue.iter().take_while(|it| it.session != session);
        ahead.find(|it| row.is_some() && it.row == *row).map(|it| it.session).or(*holder)
    }

    /// Whether a session waits for itself, through the holders of rows and those before it in queues.
    pub fn is_deadlocked(&self, session: Session) -> bool {
        let (mut reached, mut next) = (Vec::new(), vec![session]);
        while let Some(waiter) = next.pop() {
            let holder = self.waiter(waiter).and_then(|it| it.holder);
            for blocker in self.waits_for(waiter).into_iter().chain(holder) {
                if !reached.contains(&blocker) {
                    reached.push(blocker);
                    next.push(blocker);
                }
            }
        }
        reached.contains(&session)
    }

    /// The session's lock timeout is over.
    pub fn lock_timeout(&mut self, waits: &mut dyn Waits, session: Session) -> Replies {
        self.give_up(waits, session, Abort::LockTimeout)
    }

    /// The session has waited for `deadlock_timeout`: it gives up if it is in a deadlock.
    pub fn deadlock_timeout(&mut self, waits: &mut dyn Waits, session: Session) -> Replies {
        if self.is_deadlocked(session) {
            self.give_up(waits, session, Abort::Deadlock)
        } else {
            Vec::new()
        }
    }

    pub(super) fn waiter(&self, session: Session) -> Option<&Waiter> {
        self.queue.iter().find(|it| it.session == session)
    }

    pub(super) fn leave_queue(
        &mut self,
        waits: &mut dyn Waits,
        session: Session,
    ) -> Option<Statement> {
        let at = self.queue.iter().position(|it| it.session == session)?;
        waits.end(session);
        Some(self.queue.remove(at).statement)
    }

    fn give_up(&mut self, waits: &mut dyn Waits, session: Session, why: Abort) -> Replies {
        let reply = self.end_wait(waits, session, |it| Some(it.server.abort(session, why)));
        self.wake(waits, reply)
    }

    /// Takes a session out of the queue, if `end` has an answer for it.
    fn end_wait(
        &mut self,
        waits: &mut dyn Waits,
        session: Session,
        end: impl FnOnce(&mut Database) -> Option<Answer>,
    ) -> Option<(Session, Reply)> {
        let in_transaction = self.server.in_transaction(session);
        let answer = end(self)?;
        let statement = self.leave_queue(waits, session)?;
        Some((session, self.reply(session, &statement, in_transaction, answer)))
    }

    /// Lets the waiters go on as far as they can, in the order in which they came. Their replies follow `first`.
    pub(super) fn wake(
        &mut self,
        waits: &mut dyn Waits,
        first: Option<(Session, Reply)>,
    ) -> Replies {
        let (mut replies, mut at) = (Vec::from_iter(first), 0);
        while let Some(&Waiter { session, .. }) = self.queue.get(at) {
            if let Some(reply) = self.end_wait(waits, session, |it| it.server.resume(session)) {
                replies.push(reply);
                at = 0;
                continue;
            }
            let holder = self.server.waits_for(session).first().copied();
            if std::mem::replace(&mut self.queue[at].holder, holder) != holder {
                let timeout = self.lock_timeouts_ms.get(&session).filter(|ms| **ms > 0);
                waits.begin(session, timeout.copied());
            }
            at += 1;
        }
        self.look();
        replies
    }
}
