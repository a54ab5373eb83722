//! Row triggers. A statement stops for them and hands their rows to the call, which sends their statements one by one, so
//! that other sessions can act in between. Then the call sends the statement again, and it goes on from its journal.
//!
//! Sources: the PostgreSQL 15 manual, 39.1 "Overview of Trigger Behavior", and the MySQL 8.4 manual, 27.3.1 "Trigger Syntax".

use super::answer::Fired;
use super::postgres::Overtaken;
use super::rows::{Row, Rows};
use super::run::{Attempt, Memo, Run, Stop};
use super::transaction::Running;
use super::{Server, Session};
use crate::tree::{Datum, Event, Level, Moment, Place, Refusal};

/// A statement whose trigger is running.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Suspended {
    running: Running,
    /// The statement's own snapshot, at PostgreSQL's read committed. The trigger's statements take newer ones.
    pub view: Option<(Rows, Overtaken)>,
    last_insert_id: i128,
}

/// A change whose `AFTER` triggers PostgreSQL runs when the statement has written all rows.
pub(super) struct Queued {
    /// The number of foreign keys that the statement has to check up to this row.
    parents: usize,
    event: Event,
    old: Option<Row>,
    new: Option<Row>,
}

impl Server {
    /// Takes up the innermost suspended statement, with the row that its trigger has returned.
    pub(super) fn unsuspend(&mut self, place: usize, session: Session, row: Option<Row>) {
        let own = &mut self.open[place];
        let Some(Suspended { mut running, view, last_insert_id }) = own.suspended.0.pop() else {
            return;
        };
        running.journal.push(Memo::Found(row));
        own.running = Some(running);
        if let Some((snapshot, overtaken)) = view {
            (own.snapshot, own.overtaken) = (Some(snapshot), overtaken);
        }
        self.connection(session).last_insert_id = last_insert_id;
    }
}

impl Run<'_> {
    pub(super) fn suspend(&mut self) {
        let last_insert_id = self.connection().last_insert_id;
        let has_own_view = self.is_postgres() && self.own().level == Level::ReadCommitted;
        let own = self.own_mut();
        let view = own.snapshot.take_if(|_| has_own_view);
        let view = view.map(|snapshot| (snapshot, std::mem::take(&mut own.overtaken)));
        let running = own.running.take();
        own.suspended.0.extend(running.map(|running| Suspended { running, view, last_insert_id }));
    }

    /// Finds the statement's triggers for a moment. Outside a transaction no call is there to run them.
    fn triggers(&self, event: Event, moment: Moment) -> Option<usize> {
        let all = if self.own().is_explicit { &self.sql.command.triggers[..] } else { &[] };
        all.iter().position(|triggers| (triggers.event, triggers.moment) == (event, moment))
    }

    pub(super) fn fires_before(&self, event: Event) -> bool {
        self.triggers(event, Moment::Before).is_some()
    }

    fn fire(&mut self, nth: usize, old: Option<Row>, new: Option<Row>) -> Attempt<Option<Row>> {
        let names = self.sql.command.triggers[nth].names.clone();
        self.once(|_| Err(Stop::Fire(Box::new(Fired { names, nth, old, new }))))
    }

    /// Runs the `BEFORE` triggers of a row, which has no `new` version if it is deleted. Returns the row to go on with, or
    /// `None` if they skip it.
    pub(super) fn before(
        &mut self,
        table: usize,
        event: Event,
        old: Option<&Row>,
        new: Option<&[Datum]>,
    ) -> Attempt<Option<Row>> {
        let Some(nth) = self.triggers(event, Moment::Before) else {
            return Ok(new.map(Row::from).or(old.cloned()));
        };
        let (schema, columns) = (self.schema, &self.schema.tables[table].columns);
        let mut typed = Vec::new();
        for (column, value) in columns.iter().zip(new.unwrap_or_default()) {
            typed.push(schema.converted(&column.of_type, value, &column.name)?);
        }
        let typed = new.map(|_| self.draw_uuids(typed)).transpose()?;
        let Some(shown) = self.fire(nth, old.cloned(), typed.clone())? else { return Ok(None) };
        let row: Row = match typed {
            Some(typed) => [&shown[..], &typed[shown.len()..]].concat().into(),
            None => old.cloned().unwrap_or(shown),
        };
        if let Some(old) = old {
            let key = schema.key(table, old);
            if schema.key(table, &row) != key {
                return Err(Refusal::unmodelled("TRIGGER … NEW.id := …").into());
            } else if self.once(|run| Ok(run.current(&key)))?.as_ref() != Some(old) {
                // PostgreSQL fails with 27000.
                return Err(
                    Refusal::unmodelled("BEFORE TRIGGER … UPDATE … WHERE id = OLD.id").into()
                );
            }
        }
        Ok(Some(row))
    }

    /// Runs the `AFTER` triggers of a row in MySQL, and queues them in PostgreSQL.
    pub(super) fn after(
        &mut self,
        event: Event,
        old: Option<&Row>,
        new: Option<&Row>,
    ) -> Attempt<()> {
        let (old, new) = (old.cloned(), new.cloned());
        let change = Queued { parents: self.parents.len(), event, old, new };
        if !self.is_postgres() {
            return self.fire_after(&change, Moment::After);
        } else if self
            .triggers(event, Moment::BeforeKeys)
            .or(self.triggers(event, Moment::After))
            .is_some()
        {
            self.queued.push(change);
        }
        Ok(())
    }

    fn fire_after(&mut self, change: &Queued, moment: Moment) -> Attempt<()> {
        let Some(nth) = self.triggers(change.event, moment) else { return Ok(()) };
        self.fire(nth, change.old.clone(), change.new.clone()).map(drop)
    }

    /// Does what PostgreSQL leaves to a statement's end: for each row its triggers, with its foreign keys among them.
    pub(super) fn finish_rows(&mut self, table: usize) -> Attempt<()> {
        let (parents, mut checked) = (std::mem::take(&mut self.parents), 0);
        for change in std::mem::take(&mut self.queued) {
            self.fire_after(&change, Moment::BeforeKeys)?;
            self.check_parents(table, &parents[checked..change.parents])?;
            self.fire_after(&change, Moment::After)?;
            checked = change.parents;
        }
        self.check_parents(table, &parents[checked..])
    }

    /// Checks foreign keys. Others may have committed a parent while a trigger ran.
    fn check_parents(&mut self, table: usize, parents: &[(Place, Datum)]) -> Attempt<()> {
        if !parents.is_empty() && !self.sql.command.triggers.is_empty() {
            self.renew_snapshot()?;
        }
        self.lock_parents(table, parents)
    }
}
