//! PostgreSQL: row locks, the check after a wait, the first updater that wins, and unique keys.
//!
//! Source: the PostgreSQL 15 manual, 13.2 "Transaction Isolation" and 13.3.2 "Row-Level Locks".

mod deferred;
mod serializable;
mod table_locks;

pub(super) use deferred::Deferred;
use litemap::LiteMap;
pub(super) use serializable::Dependencies;
use serializable::Mark;

use super::Session;
use super::answer::Fault;
use super::choice::{Ranks, Taking};
use super::plan::Plan;
use super::rows::{Row, Spot, add, overlaid, row_at};
use super::run::{Attempt, Run, Stop, Wait, Wanted, fail};
use super::select::{Purpose, Scan, Visit};
use super::transaction::Work;
use crate::tree::{Busy, Conflict, Datum, Event, Expr, Level, Op, Place, Strength, TableMode};

/// Tells whether two row locks exclude each other (table 13.3).
fn conflict(a: Strength, b: Strength) -> bool {
    a as u8 + b as u8 >= 3
}

/// The rows that were committed after a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Overtaken {
    /// The strongest lock under which each was written.
    written: LiteMap<Spot, Strength>,
    deleted: Vec<Spot>,
    /// Those that were deleted in the version of the snapshot.
    vanished: Vec<Spot>,
}

impl Overtaken {
    pub(super) fn note(&mut self, committed: &Work) {
        for key in committed.writes.keys() {
            if committed.vanished.contains(key) && !self.written.contains_key(key) {
                add(&mut self.vanished, key.clone());
            }
            let is_strong = committed.keys_updated.contains(key)
                || self.written.get(key) == Some(&Strength::Update);
            self.written.insert(
                key.clone(),
                if is_strong { Strength::Update } else { Strength::NoKeyUpdate },
            );
            if committed.deleted.contains_key(key) {
                add(&mut self.deleted, key.clone());
            }
        }
    }
}

impl<'a> Run<'a> {
    pub(super) fn scan_postgres(&mut self, scan: &Scan, visit: Visit<'_, 'a>) -> Attempt<Ranks> {
        let (schema, table) = (self.schema, scan.table);
        let found = self.once(|run| run.read(table, scan.filter))?;
        let taking = match scan.purpose {
            Purpose::Read(query) if query.busy == Busy::SkipLocked => {
                Taking { skips: query.lock, ..scan.taking(true) }
            }
            Purpose::Read(query) => scan.taking(query.lock.is_some()),
            Purpose::Write(_) => scan.taking(true),
        };
        self.take_rows(schema.ordered(found, scan.order)?, taking, &mut |run, row| {
            let (strength, busy) = match scan.purpose {
                Purpose::Read(query) => (query.lock, query.busy),
                Purpose::Write([]) => (Some(Strength::Update), Busy::Wait),
                // A trigger gets the locked row. The lock goes by the columns that the statement names.
                Purpose::Write(set) if schema.tables[table].has_update_trigger => {
                    let is_set = |column: usize| set.iter().any(|(named, _)| *named == column);
                    (Some(run.strength_to_change(table, &is_set)), Busy::Wait)
                }
                // The constraints are tested on the snapshot's version, before any wait.
                Purpose::Write(set) => {
                    let new = run.checked(table, &run.assigned(table, &row, set, &[])?)?;
                    (Some(run.strength_to_update(table, &row, &new)), Busy::Wait)
                }
            };
            let (key, own) = (schema.key(table, &row), run.own());
            let has_vanished = own.overtaken.vanished.contains(&key) && run.is_foreign(&key, &row);
            // A locking read reports this as an update.
            if has_vanished
                && own.level != Level::ReadCommitted
                && matches!(scan.purpose, Purpose::Write(_))
            {
                return fail(Fault::ConcurrentDelete, "");
            }
            let row = match strength {
                Some(strength) => run.once(|run| run.lock_found(table, row, strength, busy))?,
                None => Some(row),
            };
            match row {
                Some(row) if schema.holds(scan.filter, &row)? => visit(run, row).map(|()| true),
                _ => Ok(false),
            }
        })
    }

    /// Tells whether `SKIP LOCKED` is sure to pass over a row of the snapshot.
    pub(super) fn is_skipped(&self, table: usize, row: &[Datum], strength: Strength) -> bool {
        let key = self.schema.key(table, row);
        !self.own().overtaken.written.contains_key(&key) && !self.holders(&key, strength).is_empty()
    }

    fn read(&mut self, table: usize, filter: &Expr) -> Attempt<Vec<Row>> {
        let mut rows = self.visible(table);
        for key in self.own().overtaken.deleted.iter().filter(|key| key.table == table) {
            let place = rows.partition_point(|row| self.schema.key(table, row) < *key);
            rows.splice(place..place, self.ghost(key).cloned());
        }
        if self.own().level == Level::Serializable {
            self.note_read(table, &Plan::new(self.schema, table, filter)?, &rows)?;
        }
        self.matching(rows, filter)
    }

    /// Returns a row that the snapshot still shows, though another transaction has deleted it and this
    /// one has used its key again.
    fn ghost(&self, key: &Spot) -> Option<&Row> {
        let own = self.own();
        let is_reused = own.overtaken.deleted.contains(key) && own.work.writes.contains_key(key);
        row_at(own.snapshot.as_ref()?, key).filter(|_| is_reused)
    }

    /// Tells whether a row that a scan has found is not this transaction's own version.
    fn is_foreign(&self, key: &Spot, row: &Row) -> bool {
        !self.own().work.writes.contains_key(key) || self.ghost(key) == Some(row)
    }

    fn moves_in(&self, table: usize, index: usize, old: &[Datum], new: &[Datum]) -> bool {
        let index = &self.schema.tables[table].indexes[index];
        (0..old.len()).any(|column| index.depends_on(column) && self.differ(column, old, new))
    }

    fn differ(&self, column: usize, old: &[Datum], new: &[Datum]) -> bool {
        self.schema.collated(&old[column]) != self.schema.collated(&new[column])
    }

    fn strength_to_update(&self, table: usize, old: &[Datum], new: &[Datum]) -> Strength {
        self.strength_to_change(table, &|column| self.differ(column, old, new))
    }

    /// Chooses an update's lock. A key is a unique index that a foreign key could refer to.
    fn strength_to_change(&self, table: usize, changes: &dyn Fn(usize) -> bool) -> Strength {
        let indexes = self.schema.tables[table].indexes.iter();
        let keys = indexes.filter(|index| index.is_unique && index.is_plain());
        let changes_key = keys.flat_map(|key| &key.columns).any(|&column| changes(column));
        if changes_key { Strength::Update } else { Strength::NoKeyUpdate }
    }

    /// Locks a row of the snapshot, and returns the version to go on with.
    fn lock_found(
        &mut self,
        table: usize,
        row: Row,
        strength: Strength,
        busy: Busy,
    ) -> Attempt<Option<Row>> {
        let (key, own) = (self.schema.key(table, &row), self.own());
        let is_foreign = self.is_foreign(&key, &row);
        let is_deleted = is_foreign && own.overtaken.deleted.contains(&key);
        let is_overtaken =
            is_foreign && own.overtaken.written.get(&key).is_some_and(|&by| conflict(by, strength));
        if (is_overtaken || is_deleted) && own.level != Level::ReadCommitted {
            return fail(Fault::ConcurrentUpdate, "");
        } else if is_deleted || busy == Busy::SkipLocked && self.must_skip(&key) {
            return Ok(None);
        }
        match (self.lock_row(&key, strength), busy) {
            (Ok(()), _) => Ok(if is_overtaken { self.current(&key) } else { Some(row) }),
            (Err(_), Busy::SkipLocked) => {
                self.note_skip(&key);
                Ok(None)
            }
            (Err(_), Busy::NoWait) => fail(Fault::Busy, &self.schema.tables[table].name),
            (Err(wait), Busy::Wait) => Err(wait),
        }
    }

    /// Lists the other sessions whose locks on a row exclude this one.
    fn holders(&self, key: &Spot, strength: Strength) -> Vec<Session> {
        let mut holders = Vec::new();
        for other in self.server.open.iter().filter(|other| other.session != self.session) {
            if other.work.row_locks.get(key).is_some_and(|&held| conflict(held, strength)) {
                holders.push(other.session);
            }
        }
        holders
    }

    fn lock_row(&mut self, key: &Spot, strength: Strength) -> Attempt<()> {
        let holders = self.holders(key, strength);
        if !holders.is_empty() {
            return Err(Stop::Wait(Wait { wanted: Wanted::Row(key.clone()), holders }));
        }
        let locks = &mut self.own_mut().work.row_locks;
        let strongest = locks.get(key).map_or(strength, |&held| held.max(strength));
        locks.insert(key.clone(), strongest);
        Ok(())
    }

    /// Finds the row that has the same unique key, after waiting for those who add or remove one.
    /// If `row` is already stored, it is no duplicate of itself.
    fn duplicate(
        &self,
        table: usize,
        index: usize,
        row: &[Datum],
        is_stored: bool,
    ) -> Attempt<Option<Row>> {
        let (schema, values) = (self.schema, self.schema.indexed(table, index, row));
        if !schema.tables[table].indexes[index].is_unique || values.contains(&Datum::Null) {
            return Ok(None);
        }
        let is_twin = |other: &Row| schema.indexed(table, index, other) == values;
        for other in self.server.open.iter().filter(|other| other.session != self.session) {
            let entering = other.running.as_ref().and_then(|running| running.entering.as_ref());
            for (key, new) in other.work.writes.iter().filter(|(key, _)| key.table == table) {
                let is_entered =
                    entering.is_none_or(|(row, lacking)| row != key || index < *lacking);
                let old = row_at(&self.server.rows, key).or(row_at(&other.work.deleted, key));
                if is_entered && new.as_ref().is_some_and(is_twin) || old.is_some_and(is_twin) {
                    let wanted = Wanted::Row(key.clone());
                    return Err(Stop::Wait(Wait { wanted, holders: vec![other.session] }));
                }
            }
        }
        let mut rows = overlaid(&self.server.rows, &self.own().work.writes, table).into_iter();
        Ok(rows.find(|other| is_twin(other) && (!is_stored || self.moves_in(table, 0, other, row))))
    }

    pub(super) fn insert_postgres(
        &mut self,
        table: usize,
        row: &Row,
        conflict: Option<&Conflict>,
    ) -> Attempt<Vec<Row>> {
        if let Some(conflict) = conflict
            && let Some(old) = self.once(|run| run.arbitrate(table, row, conflict))?
        {
            if conflict.set.is_empty()
                || !self.schema.holds(&conflict.filter, &[&old[..], row].concat())?
            {
                return Ok(Vec::new());
            }
            let set = self.bind_set(&conflict.set)?;
            return Ok(self.update(table, &old, &set, row)?.into_iter().collect());
        }
        self.write_postgres(table, None, Some(row))?;
        self.after(Event::Insert, None, Some(row))?;
        Ok(vec![row.clone()])
    }

    /// Finds the row that `ON CONFLICT` is about, and locks it for `DO UPDATE`.
    fn arbitrate(&mut self, table: usize, row: &Row, conflict: &Conflict) -> Attempt<Option<Row>> {
        for index in 0..self.schema.tables[table].indexes.len() {
            if conflict.index.is_some_and(|named| named != index) {
                continue;
            }
            let Some(old) = self.duplicate(table, index, row, false)? else { continue };
            let key = self.schema.key(table, &old);
            if !conflict.set.is_empty() {
                if self.running().written.contains(&key) {
                    return fail(Fault::UpsertedTwice, "");
                }
                // The columns that it sets decide, whatever their values: `ExecUpdateLockMode`.
                let is_set = |column| conflict.set.iter().any(|(set, _)| *set == column);
                self.lock_row(&key, self.strength_to_change(table, &is_set))?;
            }
            let own = self.own();
            let is_unseen =
                own.overtaken.written.contains_key(&key) && !own.work.writes.contains_key(&key);
            if is_unseen && own.level != Level::ReadCommitted {
                return fail(Fault::ConcurrentUpdate, "");
            }
            return Ok(Some(old));
        }
        Ok(None)
    }

    pub(super) fn write_postgres(
        &mut self,
        table: usize,
        old: Option<&Row>,
        new: Option<&Row>,
    ) -> Attempt<()> {
        let Some(row) = old.or(new) else { return Ok(()) };
        let (schema, key) = (self.schema, self.schema.key(table, row));
        let marks = [Mark::Table(table), Mark::Row(key.clone())];
        self.once(|run| run.note_write(&marks[..1 + usize::from(old.is_some())]))?;
        match (old, new) {
            (None, _) => self.once(|run| run.enter_index(table, 0, row, false))?,
            // The newest version may need a stronger lock than the one that the scan found.
            (Some(old), Some(new)) => {
                self.once(|run| run.lock_row(&key, run.strength_to_update(table, old, new)))?
            }
            (Some(_), None) => {}
        }
        // A second write of a row is checked even if its foreign keys stay: `RI_FKey_fk_upd_check_required`.
        let checked = match old.filter(|_| !schema.tables[table].foreign_keys.is_empty()) {
            Some(old) => self
                .once(|run| Ok((!run.own().work.writes.contains_key(&key)).then(|| old.clone())))?,
            None => None,
        };
        self.once(|run| {
            run.defer(&key, checked.as_ref(), new);
            run.store(&key, old, new);
            Ok(())
        })?;
        let Some(new) = new else { return Ok(()) };
        // A version that changes no indexed column gets no index entries: a heap-only tuple.
        let indexes = schema.tables[table].indexes.len();
        if old.is_none_or(|old| (0..indexes).any(|index| self.moves_in(table, index, old, new))) {
            for index in
                (usize::from(old.is_none())..indexes).filter(|&it| schema.has_entry(table, it, new))
            {
                self.once(|run| run.enter_index(table, index, new, true))?;
            }
        }
        for foreign in &schema.tables[table].foreign_keys {
            let value = &new[foreign.column];
            let is_due = !(self.is_deferred(foreign) || self.sql.command.is_restored);
            if is_due
                && *value != Datum::Null
                && checked.as_ref().is_none_or(|old| old[foreign.column] != *value)
            {
                self.parents.push((schema.referenced(foreign), value.clone()));
            }
        }
        Ok(())
    }

    /// Checks the foreign keys of the rows that the statement has written to `table`.
    pub(super) fn lock_parents(&mut self, table: usize, parents: &[(Place, Datum)]) -> Attempt<()> {
        for ((parent, column), key) in parents.iter().cloned() {
            self.lock_table((parent, TableMode::RowShare), true)?;
            let filter = Expr::Apply(Op::Eq, vec![Expr::Column(column), Expr::Value(key)]);
            let Some(row) = self.once(|run| run.read(parent, &filter))?.pop() else {
                return fail(Fault::NoParent, &self.schema.tables[table].name);
            };
            self.once(|run| run.lock_found(parent, row, Strength::KeyShare, Busy::Wait))?;
        }
        Ok(())
    }

    fn enter_index(
        &mut self,
        table: usize,
        index: usize,
        row: &Row,
        is_stored: bool,
    ) -> Attempt<()> {
        self.running().entering = is_stored.then(|| (self.schema.key(table, row), index));
        let twin = self.duplicate(table, index, row, is_stored)?;
        self.running().entering = None;
        self.note_write(&[Mark::Index(table, index)])?;
        match twin {
            Some(_) => fail(Fault::Duplicate, &self.schema.tables[table].indexes[index].name),
            None => Ok(()),
        }
    }

    fn store(&mut self, key: &Spot, old: Option<&Row>, new: Option<&Row>) {
        add(&mut self.running().written, key.clone());
        let work = &mut self.own_mut().work;
        if work.writes.insert(key.clone(), new.cloned()).is_none() && new.is_none() {
            add(&mut work.vanished, key.clone());
        }
        if old.is_none() {
            work.row_locks.insert(key.clone(), Strength::Update);
        }
        if work.row_locks.get(key) == Some(&Strength::Update) {
            add(&mut work.keys_updated, key.clone());
        }
        if new.is_none() {
            work.deleted.insert(key.clone(), old.cloned());
        }
        self.server.dependencies.note_versions(self.session, key.table, old, new);
    }
}
