//! InnoDB's writes: index by index, with the checks for duplicates and for parents.

use super::Mode;
use crate::server::answer::Fault;
use crate::server::rows::{Row, Spot, add};
use crate::server::run::{Attempt, Run, Stop, fail};
use crate::tree::{Conflict, Datum, Event, Refusal};

/// A constraint that stopped a write halfway.
enum Obstacle {
    /// The index, and the key of the row that has the same value in it.
    Duplicate(usize, Spot),
    NoParent,
}

impl Run<'_> {
    pub(in crate::server) fn insert_innodb(
        &mut self,
        table: usize,
        row: &Row,
        conflict: Option<&Conflict>,
    ) -> Attempt<Vec<Row>> {
        let set = conflict.map_or(&[][..], |conflict| &conflict.set);
        let before = self
            .once(|run| Ok(conflict.map(|_| run.own().work.writes.clone()).unwrap_or_default()))?;
        let mode = if set.is_empty() { Mode::Shared } else { Mode::Exclusive };
        let twin = match self.write_indexes(table, None, Some(row), mode)? {
            None => return self.after(Event::Insert, None, Some(row)).map(|()| vec![row.clone()]),
            Some(Obstacle::Duplicate(_, key)) if !set.is_empty() => Some(key),
            Some(_) if conflict.is_some() && set.is_empty() => None,
            Some(obstacle) => return self.fail_at(table, &obstacle),
        };
        self.once(|run| {
            run.undo(before);
            Ok(())
        })?;
        let Some(key) = twin else { return Ok(Vec::new()) };
        self.once(|run| run.lock(&key, Mode::Exclusive, false))?;
        let Some(old) = self.once(|run| Ok(run.current(&key)))? else { return Ok(Vec::new()) };
        let set = &self.bind_set(set)?;
        // MySQL counts an upsert that updates as two rows.
        Ok(self.update(table, &old, set, row)?.map_or_else(Vec::new, |new| vec![new.clone(), new]))
    }

    pub(in crate::server) fn change_innodb(
        &mut self,
        table: usize,
        old: &Row,
        new: Option<&Row>,
    ) -> Attempt<()> {
        match self.write_indexes(table, Some(old), new, Mode::Shared)? {
            Some(obstacle) => self.fail_at(table, &obstacle),
            None => Ok(()),
        }
    }

    fn fail_at<T>(&self, table: usize, obstacle: &Obstacle) -> Attempt<T> {
        match obstacle {
            Obstacle::Duplicate(index, _) => {
                fail(Fault::Duplicate, &self.schema.tables[table].indexes[*index].name)
            }
            Obstacle::NoParent => fail(Fault::NoParent, ""),
        }
    }

    /// Moves a row's entries. A duplicate is locked in `mode`.
    fn write_indexes(
        &mut self,
        table: usize,
        old: Option<&Row>,
        new: Option<&Row>,
        mode: Mode,
    ) -> Attempt<Option<Obstacle>> {
        let schema = self.schema;
        for (nth, index) in schema.tables[table].indexes.iter().enumerate() {
            let [was, will] = [old, new].map(|row| row.map(|row| schema.spot(table, nth, row)));
            if let Some(spot) = was.as_ref().filter(|_| was != will) {
                self.once(|run| run.lock(spot, Mode::Exclusive, false))?;
            }
            if let Some((spot, new)) = will.as_ref().zip(new).filter(|_| was != will) {
                for foreign in &schema.tables[table].foreign_keys {
                    if foreign.column == index.columns[0]
                        && new[foreign.column] != Datum::Null
                        && !self.sql.command.is_restored
                    {
                        let parent = Spot {
                            table: foreign.parent,
                            index: foreign.index,
                            entry: spot.entry[..1].into(),
                        };
                        if !self.once(|run| run.lock_parent(&parent))? {
                            return Ok(Some(Obstacle::NoParent));
                        }
                    }
                }
                if let Some(entry) = self.once(|run| run.enter(spot, mode))? {
                    return Ok(Some(Obstacle::Duplicate(nth, Spot { table, index: 0, entry })));
                }
            }
            if let Some(key) = was.or(will).filter(|_| nth == 0) {
                self.once(|run| {
                    run.own_mut().work.writes.insert(key, new.cloned());
                    Ok(())
                })?;
            }
        }
        Ok(None)
    }

    /// Locks a parent's entry, or the gap where it is missing. Returns whether it exists. Through a secondary index the
    /// row itself stays unlocked.
    fn lock_parent(&mut self, key: &Spot) -> Attempt<bool> {
        let mut entries = self.server.innodb.entries(key).iter();
        let Some(entry) = entries.find(|spot| spot.entry.starts_with(&key.entry)).cloned() else {
            self.lock_gap(&self.server.innodb.after(key))?;
            return Ok(false);
        };
        self.lock(&entry, Mode::Shared, false)?;
        Ok(self.current(&self.schema.key_at(&entry)).is_some())
    }

    /// Makes an index entry, or returns the key of the row that has its unique value.
    fn enter(&mut self, spot: &Spot, mode: Mode) -> Attempt<Option<Row>> {
        let (schema, is_secondary) = (self.schema, spot.index > 0);
        let index = &schema.tables[spot.table].indexes[spot.index];
        let value = &spot.entry[..index.columns.len()];
        let mut twins = self.server.innodb.entries(spot).to_vec();
        twins.retain(|twin| {
            index.is_unique && twin.entry.starts_with(value) && !value.contains(&Datum::Null)
        });
        for twin in &twins {
            // A check for duplicates locks gaps at every level.
            self.lock(twin, mode, is_secondary)?;
            let key = schema.key_at(twin);
            let is_live = self
                .current(&key)
                .is_some_and(|row| schema.spot(spot.table, spot.index, &row) == *twin);
            if is_live && !(is_secondary && twin == spot) {
                return Ok(Some(key.entry));
            }
        }
        if let Some(last) = twins.last().filter(|_| is_secondary) {
            // An upsert also locks the entry that ends its search.
            let next = self.server.innodb.after(last);
            let is_upsert = mode == Mode::Exclusive && !next.is_end();
            self.lock(&next, if is_upsert { mode } else { Mode::Gap }, true)?;
        }
        if self.server.innodb.has(spot) {
            self.lock(spot, Mode::Exclusive, false)?;
            return Ok(None);
        }
        self.refuse_random_gap(spot)?;
        let next = self.server.innodb.after(spot);
        self.lock(&next, Mode::Insert, false)?;
        // The entry splits the gap, and whoever held it holds both halves.
        let locks = &mut self.server.innodb;
        for lock in locks.held.clone().iter().filter(|it| it.mode == Mode::Gap && it.spot == next) {
            locks.grant(lock.session, spot, Mode::Gap);
        }
        locks.grant(self.session, spot, Mode::New);
        add(&mut locks.spots, spot.clone());
        Ok(None)
    }

    /// Refuses an insert that waits or not, depending on where random keys fall.
    fn refuse_random_gap(&self, spot: &Spot) -> Attempt<()> {
        let locks = &self.server.innodb;
        let entries = locks.entries(spot);
        let is_random = |spot: &Spot| matches!(spot.entry[0], Datum::Uuid(..));
        // Beside an entry with the same first value, the place is certain.
        if !is_random(spot) || entries.iter().any(|other| other.entry[0] == spot.entry[0]) {
            return Ok(());
        }
        for other in self.server.open.iter().filter(|other| other.session != self.session) {
            let gaps =
                locks.held.iter().filter(|it| (it.session, it.mode) == (other.session, Mode::Gap));
            if (1..=entries.len()).contains(&gaps.filter(|gap| gap.spot.shares_index(spot)).count())
            {
                return Err(Stop::Refuse(Refusal::new(
                    "Whether this insert meets a gap lock depends on the value of UUID(). Use fixed keys.",
                    "这次插入是否碰到间隙锁取决于 UUID() 的值。请改用固定的键。",
                    &[],
                )));
            }
        }
        Ok(())
    }
}
