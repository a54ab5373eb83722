//! InnoDB: a plain read sees a snapshot. Everything else sees the newest rows, and locks index
//! entries and the gaps between them.
//!
//! Source: the MySQL 8.4 manual, 17.7.1 "InnoDB Locking" to 17.7.3 "Locks Set by Different SQL
//! Statements".

mod scan;
mod write;

pub(super) use scan::Taken;

use super::Server;
use super::rows::{Rows, Spot, add};
use super::run::{Attempt, Run, Stop, Wait, Wanted};
use crate::Session;
use crate::tree::Level;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Mode {
    Shared,
    Exclusive,
    /// The implicit exclusive lock on an entry that was just made.
    New,
    /// The gap before the entry. It stops only inserts.
    Gap,
    /// The intention to insert into the gap. It is asked for, but never held.
    Insert,
}

impl Mode {
    fn waits_for(self, held: Mode) -> bool {
        match self {
            Mode::Shared => matches!(held, Mode::Exclusive | Mode::New),
            Mode::Exclusive | Mode::New => {
                matches!(held, Mode::Shared | Mode::Exclusive | Mode::New)
            }
            Mode::Gap => false,
            Mode::Insert => held == Mode::Gap,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Lock {
    pub spot: Spot,
    pub session: Session,
    pub mode: Mode,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Request {
    lock: Lock,
    /// Whether it includes the gap: a next-key lock.
    with_gap: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Locks {
    /// All index entries, sorted, including those of old and uncommitted versions.
    pub spots: Vec<Spot>,
    /// Sorted.
    pub held: Vec<Lock>,
    /// The requests that wait, in order of arrival; at most one for a session.
    asked: Vec<Request>,
}

impl Locks {
    pub(super) fn withdraw(&mut self, session: Session) {
        self.asked.retain(|request| request.lock.session != session);
    }

    /// Lists the entries whose gaps are locked or asked for.
    pub(super) fn gaps(&self) -> impl Iterator<Item = &Spot> {
        let asked = self.asked.iter().filter(|asked| asked.with_gap).map(|asked| &asked.lock);
        self.held.iter().filter(|lock| lock.mode == Mode::Gap).chain(asked).map(|lock| &lock.spot)
    }

    fn has(&self, spot: &Spot) -> bool {
        self.spots.binary_search(spot).is_ok()
    }

    /// Lists the entries of the index that `index` is in.
    fn entries(&self, index: &Spot) -> &[Spot] {
        let place = |spot: &Spot| (spot.table, spot.index).cmp(&(index.table, index.index));
        let from = self.spots.partition_point(|spot| place(spot).is_lt());
        &self.spots[from..self.spots.partition_point(|spot| place(spot).is_le())]
    }

    /// Returns the next entry of the same index, or its end.
    fn after(&self, spot: &Spot) -> Spot {
        let next = self.entries(spot).iter().find(|entry| *entry > spot);
        next.cloned().unwrap_or_else(|| Spot::end(spot.table, spot.index))
    }

    fn holds(&self, session: Session, spot: &Spot, mode: Mode) -> bool {
        self.held.binary_search(&Lock { spot: spot.clone(), session, mode }).is_ok()
    }

    fn grant(&mut self, session: Session, spot: &Spot, mode: Mode) {
        add(&mut self.held, Lock { spot: spot.clone(), session, mode });
    }

    fn release(&mut self, session: Session, spot: &Spot, mode: Mode) {
        self.held.retain(|lock| (lock.session, lock.mode) != (session, mode) || lock.spot != *spot);
    }

    /// Lists who holds a conflicting lock, or asked for one earlier.
    fn blockers(&self, session: Session, spot: &Spot, mode: Mode) -> Vec<Session> {
        let has = |mode| self.holds(session, spot, mode);
        let mut found = Vec::new();
        if mode != Mode::Insert && (has(mode) || has(Mode::Exclusive) || has(Mode::New)) {
            return found;
        }
        for lock in &self.held {
            if mode.waits_for(lock.mode) && lock.session != session && lock.spot == *spot {
                add(&mut found, lock.session);
            }
        }
        for Request { lock, with_gap } in self.asked.iter().filter(|asked| asked.lock.spot == *spot)
        {
            if lock.session == session {
                break;
            }
            // MySQL 8.4 lets the holder of a shared lock pass those who wait for it.
            let passes = mode == Mode::Exclusive && lock.mode == mode && has(Mode::Shared);
            if !passes && (mode.waits_for(lock.mode) || mode == Mode::Insert && *with_gap) {
                add(&mut found, lock.session);
            }
        }
        found
    }
}

impl Server {
    /// Lists the index entries of all versions that are committed, written or in a snapshot.
    pub(super) fn needed_spots(&self) -> Vec<Spot> {
        let mut versions = vec![&self.rows];
        for open in &self.open {
            versions.push(&open.work.writes);
            versions.extend(&open.snapshot);
        }
        let mut spots = Vec::new();
        for (key, row) in versions.into_iter().flat_map(|rows| rows.iter()) {
            let Some(row) = row else { continue };
            add(&mut spots, key.clone());
            for index in 1..self.schema.tables[key.table].indexes.len() {
                add(&mut spots, self.schema.spot(key.table, index, row));
            }
        }
        spots
    }

    /// Removes entries that nobody needs; their locks pass to the gap. A real server does it later.
    fn purge(&mut self) {
        let mut needed = self.needed_spots();
        for lock in self.innodb.held.iter().filter(|lock| lock.mode == Mode::New) {
            add(&mut needed, lock.spot.clone());
        }
        self.innodb.spots.retain(|spot| needed.binary_search(spot).is_ok());
        let is_gone =
            |lock: &Lock| !lock.spot.is_end() && needed.binary_search(&lock.spot).is_err();
        let locks =
            self.innodb.held.iter().chain(self.innodb.asked.iter().map(|asked| &asked.lock));
        for lock in locks.filter(|lock| is_gone(lock)).cloned().collect::<Vec<_>>() {
            let Some(owner) = self.place(lock.session).map(|place| &self.open[place]) else {
                continue;
            };
            let inserts = owner.running.as_ref().is_some_and(|it| it.sql.keyword() == "INSERT");
            let inherits = owner.level != Level::ReadCommitted || lock.mode == Mode::Gap || inserts;
            if inherits && lock.mode != Mode::Insert {
                let heir = self.innodb.after(&lock.spot);
                self.innodb.grant(lock.session, &heir, Mode::Gap);
            }
        }
        self.innodb.held.retain(|lock| !is_gone(lock));
        self.innodb.asked.retain(|asked| !is_gone(&asked.lock));
    }

    pub(super) fn release_index_locks(&mut self, session: Session) {
        self.innodb.held.retain(|lock| lock.session != session);
        self.innodb.withdraw(session);
        self.purge();
    }

    /// Estimates how much a rollback would undo, as InnoDB does to choose a victim.
    pub(super) fn weight(&self, session: Session) -> usize {
        let writes = self.place(session).map_or(0, |place| self.open[place].work.writes.len());
        let locks = self
            .innodb
            .held
            .iter()
            .filter(|lock| lock.session == session && lock.mode != Mode::New);
        writes + locks.count()
    }
}

impl Run<'_> {
    fn locks_gaps(&self) -> bool {
        self.own().level != Level::ReadCommitted
    }

    /// Takes a lock, or queues for it.
    fn lock(&mut self, spot: &Spot, mode: Mode, with_gap: bool) -> Attempt<()> {
        let (locks, session) = (&mut self.server.innodb, self.session);
        let holders = locks.blockers(session, spot, mode);
        if !holders.is_empty() {
            let request = Request { lock: Lock { spot: spot.clone(), session, mode }, with_gap };
            if !locks.asked.contains(&request) {
                locks.withdraw(session);
                locks.asked.push(request);
            }
            let wanted = match mode {
                Mode::Insert => Wanted::Gap(spot.clone()),
                _ => Wanted::Row(self.schema.key_at(spot)),
            };
            return Err(Stop::Wait(Wait { wanted, holders }));
        }
        if mode != Mode::Insert {
            locks.grant(session, spot, mode);
        }
        if with_gap {
            locks.grant(session, spot, Mode::Gap);
        }
        Ok(())
    }

    /// Locks the gap before an entry, unless the level is read committed. It never waits.
    fn lock_gap(&mut self, spot: &Spot) -> Attempt<()> {
        if self.locks_gaps() { self.lock(spot, Mode::Gap, false) } else { Ok(()) }
    }

    /// Returns to earlier `writes`. The locks stay, except the implicit ones on new entries.
    pub(super) fn undo(&mut self, writes: Rows) {
        self.own_mut().work.writes = writes;
        let (needed, session) = (self.server.needed_spots(), self.session);
        for lock in self.server.innodb.held.clone() {
            if (lock.session, lock.mode) != (session, Mode::New)
                || needed.binary_search(&lock.spot).is_ok()
            {
                continue;
            }
            self.server.innodb.release(session, &lock.spot, Mode::New);
            // The lock becomes explicit, and the purge passes it to the gap.
            if self.locks_gaps() {
                self.server.innodb.grant(session, &lock.spot, Mode::Exclusive);
            }
        }
        self.server.purge();
    }
}
