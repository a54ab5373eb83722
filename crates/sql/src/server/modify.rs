//! `INSERT`, `UPDATE` and `DELETE`: the new rows and their constraints. Each engine stores them.

use super::Counter;
use super::answer::{Answer, Fault};
use super::evaluate::check_case;
use super::plan::choose;
use super::rows::{Row, overlaid};
use super::run::{Attempt, Run, Stop, fail};
use super::select::{Purpose, Scan, seen_columns};
use crate::tree::{
    Assignments, Change, Collation, Conflict, Datum, Event, Expr, Insert, Kept, MAX_ROWS, Refusal,
    Source,
};

impl Run<'_> {
    pub(super) fn insert(&mut self, insert: &Insert) -> Attempt<Answer> {
        let table = insert.table;
        // A subquery in an upsert's SET runs at the conflict, but must not see the statement's other rows.
        let binds_late = !self.is_postgres()
            || matches!(&insert.source, Source::Values(rows) if rows.len() == 1);
        let conflict = match &insert.conflict {
            Some(Conflict { index, set, filter }) => Some(Conflict {
                index: *index,
                set: if binds_late { set.clone() } else { self.bind_set(set)? },
                filter: self.bind(filter, &[], None)?,
            }),
            None => None,
        };
        let ignores = !self.is_postgres() && conflict.as_ref().is_some_and(|it| it.set.is_empty());
        let (mut rows, mut done, mut first_id) = (Vec::new(), Vec::new(), None);
        for values in self.given(insert)? {
            let mut row = vec![None; self.schema.tables[table].columns.len()];
            for (&column, value) in insert.columns.iter().zip(values) {
                row[column] = value;
            }
            let numbered = self.numbered_column(table, &mut row);
            // MySQL reserves the numbers for all rows before it inserts the first.
            let is_early = !self.is_postgres() && !self.fires_before(Event::Insert);
            let early = is_early.then(|| self.once(|run| run.completed(table, row.clone())));
            rows.push((numbered, row, early.transpose()?));
        }
        for (mut numbered, mut given, early) in rows {
            self.once(|run| run.check_room(table))?;
            if !self.is_postgres() && early.is_none() {
                given = self.before_numbering(table, given, numbered)?;
                numbered = self.numbered_column(table, &mut given);
            }
            let mut row = early.map_or_else(|| self.once(|run| run.completed(table, given)), Ok)?;
            if self.is_postgres() && self.fires_before(Event::Insert) {
                let Some(kept) = self.before(table, Event::Insert, None, Some(&row))? else {
                    continue;
                };
                row = kept;
            }
            let row = match self.checked(table, &row) {
                Err(Stop::Fail(Fault::Check, _)) if ignores => continue,
                // MySQL would store the nearest value that fits.
                Err(Stop::Fail(_, column)) if ignores => {
                    return Err(Refusal::unmodelled(&format!("INSERT IGNORE … {column}")).into());
                }
                checked => self.draw_uuids(checked?)?,
            };
            let written = if self.is_postgres() {
                self.insert_postgres(table, &row, conflict.as_ref())?
            } else {
                self.insert_innodb(table, &row, conflict.as_ref())?
            };
            if let (Some(column), [_]) = (numbered, written.as_slice()) {
                first_id = first_id.or(row[column].number());
            }
            done.extend(written);
        }
        if let Some(id) = first_id.filter(|_| !self.is_postgres()) {
            self.connection().last_insert_id = id.units;
        }
        self.finish_rows(table)?;
        self.report(&insert.returning, &done, &done)
    }

    /// Runs MySQL's `BEFORE INSERT` triggers. They see 0 where the server has yet to number the row.
    fn before_numbering(
        &mut self,
        table: usize,
        mut given: Vec<Option<Datum>>,
        numbered: Option<usize>,
    ) -> Attempt<Vec<Option<Datum>>> {
        let (shown, width) = (self.schema.tables[table].shown(), given.len());
        for column in numbered.into_iter().chain(shown..width) {
            given[column] = Some(Datum::whole(0));
        }
        let row = self.once(|run| run.completed(table, given))?;
        let row = self.before(table, Event::Insert, None, Some(&row))?.unwrap_or(row);
        Ok((0..width).map(|column| row[..shown].get(column).cloned()).collect())
    }

    /// Computes the rows to insert; `None` stands for `DEFAULT`.
    fn given(&mut self, insert: &Insert) -> Attempt<Vec<Vec<Option<Datum>>>> {
        let mut given = Vec::new();
        match &insert.source {
            Source::Select(query) => {
                let kept = match self.sql.command.kept {
                    Kept::Nothing => Kept::All,
                    returned => returned,
                };
                let mut rows = self.select(query, &[], None, kept)?;
                if insert.conflict.is_some() && self.collide(insert, &rows) {
                    // Their order decides which of them stays.
                    rows = self.select(query, &[], None, Kept::Sequence)?;
                }
                for row in rows {
                    given.push(row.iter().cloned().map(Some).collect());
                }
            }
            Source::Values(rows) => {
                for row in rows {
                    let values = row
                        .iter()
                        .map(|expr| expr.as_ref().map(|it| self.constant(it)).transpose());
                    given.push(values.collect::<Attempt<_>>()?);
                }
            }
        }
        Ok(given)
    }

    /// Tells whether two rows of an insert have the same values for a unique key.
    fn collide(&self, insert: &Insert, rows: &[Row]) -> bool {
        let table = &self.schema.tables[insert.table];
        (0..table.indexes.len()).filter(|&index| table.indexes[index].is_unique).any(|index| {
            let mut keys = Vec::new();
            rows.iter().any(|values| {
                let mut row = vec![Datum::Null; table.columns.len()];
                insert
                    .columns
                    .iter()
                    .zip(values.iter())
                    .for_each(|(&to, value)| row[to] = value.clone());
                let key = self.schema.indexed(insert.table, index, &row);
                let is_taken = keys.contains(&key) && !key.contains(&Datum::Null);
                keys.push(key);
                is_taken
            })
        })
    }

    pub(super) fn change(&mut self, change: &Change) -> Attempt<Answer> {
        let Change { table, limit, .. } = *change;
        self.refuse_late_subquery(table, &change.filter, Purpose::Write(&change.set))?;
        let filter = &self.bind(&change.filter, &[], None)?;
        // A subquery in SET runs for the first row: in PostgreSQL before its lock, in InnoDB after.
        let binds_early = self.is_postgres() && self.has_match(table, filter)?;
        let early = binds_early.then(|| self.bind_set(&change.set)).transpose()?;
        if let Some(set) = &early {
            self.refuse_shifted_keys(table, filter, set)?;
        }
        let (purpose, mut set) =
            (Purpose::Write(early.as_ref().unwrap_or(&change.set)), early.clone());
        let order = &self.bind_order(&change.order, &[])?;
        let (mut done, mut matched) = (Vec::new(), Vec::new());
        let (kept, width) = (self.sql.command.kept, self.schema.tables[table].columns.len());
        let seen = &seen_columns(&change.returning, width, kept);
        let scan = Scan { table, filter, order, limit, purpose, seen };
        let ranks = self.scan(&scan, &mut |run, old| {
            let set = match &mut set {
                Some(bound) => bound,
                unbound => unbound.insert(run.bind_set(&change.set)?),
            };
            if !set.is_empty() {
                done.extend(run.update(table, &old, set, &[])?);
            } else if run.before(table, Event::Delete, Some(&old), None)?.is_some() {
                run.write(table, &old, None)?;
                run.after(Event::Delete, Some(&old), None)?;
                done.push(old.clone());
            }
            matched.push(old);
            Ok(())
        })?;
        self.finish_rows(table)?;
        let mut shown = if self.is_postgres() { done.clone() } else { matched };
        self.arrange(&mut shown, &ranks, kept, scan.taking(false))?;
        self.report(&change.returning, &done, &shown)
    }

    /// Refuses an update of several rows whose unique values collide in some orders only. PostgreSQL checks row by row.
    fn refuse_shifted_keys(
        &mut self,
        table: usize,
        filter: &Expr,
        set: &[(usize, Expr)],
    ) -> Attempt<()> {
        let (schema, own) = (self.schema, &self.schema.tables[table]);
        let is_set = |nth: &usize| {
            own.indexes[*nth].is_unique
                && set.iter().any(|(column, _)| own.indexes[*nth].depends_on(*column))
        };
        let indexes: Vec<usize> = (1..own.indexes.len()).filter(is_set).collect();
        if indexes.is_empty() || choose(own, filter).is_one_key() {
            return Ok(());
        }
        let is_shifted = self.once(|run| {
            let rows = run.visible(table);
            let rows = run.matching(rows, filter)?;
            // A row that fails for another reason does so in the scan.
            let changes: Vec<_> = rows
                .iter()
                .filter_map(|old| Some((old, run.assigned(table, old, set, &[]).ok()?)))
                .collect();
            Ok(indexes.iter().any(|&index| {
                let key = |row: &[Datum]| schema.indexed(table, index, row);
                let moves: Vec<_> = changes
                    .iter()
                    .map(|(old, new)| (key(old), key(new)))
                    .filter(|(old, new)| old != new)
                    .collect();
                moves.iter().any(|(_, new)| {
                    !new.contains(&Datum::Null) && moves.iter().any(|(old, _)| old == new)
                })
            }))
        })?;
        if !is_shifted {
            return Ok(());
        }
        Err(Stop::Refuse(Refusal::new(
            "This UPDATE changes a unique value in several rows, and their order decides whether it fails. Update one row at a time.",
            "这条 UPDATE 修改了多行的唯一键值，是否报错取决于各行的处理顺序。请每次只更新一行。",
            &[],
        )))
    }

    /// Answers with the number of rows that are `done`, or with what `returning` makes of those that are `shown`.
    fn report(&mut self, returning: &[Expr], done: &[Row], shown: &[Row]) -> Attempt<Answer> {
        let (changed, matched) = if self.is_postgres() {
            (done.len() - self.unchanged, done.len())
        } else {
            (done.len(), done.len() + self.unchanged)
        };
        if changed > 0 {
            self.note_writer();
            let step = self.sql.command.step;
            self.own_mut().work.steps.0.extend(step);
        }
        let count =
            if self.is_postgres() || self.server.counts_matched.0 { matched } else { changed };
        if returning.is_empty() {
            return Ok(Answer::Done(self.sql.keyword(), Some(count as u64)));
        } else if self.sql.command.is_counted && count != shown.len() {
            // The call counts the rows of the answer.
            return Err(Refusal::unmodelled("@name := … + ROW_COUNT()").into());
        }
        let items = self.bind_all(returning, &[])?;
        let mut rows = Vec::new();
        for row in shown {
            rows.push(self.project(&items, &[], row, &[])?.to_vec());
        }
        Ok(Answer::Rows(rows))
    }

    pub(super) fn bind_set(&mut self, set: &[(usize, Expr)]) -> Attempt<Assignments> {
        let mut bound = Vec::new();
        for (column, expr) in set {
            bound.push((*column, self.bind(expr, &[], None)?));
        }
        Ok(bound)
    }

    fn write(&mut self, table: usize, old: &Row, new: Option<&Row>) -> Attempt<()> {
        if self.is_postgres() {
            self.write_postgres(table, Some(old), new)
        } else {
            self.change_innodb(table, old, new)
        }
    }

    /// Updates a locked row. Returns `None` if MySQL finds that nothing changes: it does not write
    /// the row, and the snapshot's version stays visible. Also if a trigger skips the row.
    pub(super) fn update(
        &mut self,
        table: usize,
        old: &Row,
        set: &[(usize, Expr)],
        proposed: &[Datum],
    ) -> Attempt<Option<Row>> {
        let new = self.assigned(table, old, set, proposed)?;
        let Some(new) = self.before(table, Event::Update, Some(old), Some(&new))? else {
            return Ok(None);
        };
        let mut new = self.checked(table, &new)?;
        let keys = self.schema.tables.iter().flat_map(|child| &child.foreign_keys);
        for (parent, column) in keys.map(|key| self.schema.referenced(key)) {
            if parent == table && old[column] != new[column] {
                let name = self.schema.name_of((parent, column));
                return Err(Refusal::unmodelled(&format!("REFERENCES + UPDATE {name}")).into());
            }
        }
        // An upsert counts a changed row twice, so it tells the two apart for every client.
        let count_tells =
            !self.is_postgres() && (!self.server.counts_matched.0 || !proposed.is_empty());
        if self.sql.command.is_counted && count_tells {
            self.check_change(table, old, &new)?;
        }
        if new == old[..] {
            let reads_clock = |(column, expr): &(usize, Expr)| {
                new[*column].is_reading() && *expr != Expr::Column(*column)
            };
            let may_be_stamped = self.sql.command.is_counted
                && self.fires_before(Event::Update)
                && new.iter().any(Datum::is_reading);
            if !may_be_stamped && !set.iter().any(reads_clock) {
                self.unchanged += 1;
                self.note_same_values(table, set);
                if !self.is_postgres() {
                    return self.after(Event::Update, Some(old), Some(old)).map(|()| None);
                }
            } else if self.sql.command.is_counted && count_tells {
                return Err(Stop::Refuse(Refusal::new(
                    "Only NOW() can change this row, so MySQL's ROW_COUNT() depends on the clock. Add a version column.",
                    "这一行只有 NOW() 可能改变，所以 MySQL 的 ROW_COUNT() 取决于时钟。请增加版本号列。",
                    &[],
                )));
            }
        }
        for (nth, column) in self.schema.tables[table].columns.iter().enumerate() {
            if column.is_stamped && set.iter().all(|(assigned, _)| *assigned != nth) {
                new[nth] = Datum::Now;
            }
        }
        let new = self.draw_uuids(new)?;
        self.write(table, old, Some(&new))?;
        self.after(Event::Update, Some(old), Some(&new))?;
        Ok(Some(new))
    }

    /// Computes a row's next version. In MySQL an assignment sees the ones before it.
    pub(super) fn assigned(
        &self,
        table: usize,
        old: &[Datum],
        set: &[(usize, Expr)],
        proposed: &[Datum],
    ) -> Attempt<Vec<Datum>> {
        let before = [old, proposed].concat();
        let mut new = before.clone();
        for (nth, expr) in set {
            let column = &self.schema.tables[table].columns[*nth];
            let value =
                self.schema.value(expr, if self.is_postgres() { &before } else { &new }, &[])?;
            new[*nth] = self.schema.converted(&column.of_type, &value, &column.name)?;
        }
        new.truncate(old.len());
        Ok(new)
    }

    /// Returns the serial column if the server has to number the row, and clears its value.
    fn numbered_column(&self, table: usize, row: &mut [Option<Datum>]) -> Option<usize> {
        let serial = self.schema.tables[table].serial.as_ref()?;
        row[serial.column].take_if(|given| serial.follows && given.truth() != Some(true));
        row[serial.column].is_none().then_some(serial.column)
    }

    fn check_room(&self, number: usize) -> Attempt<()> {
        let table = &self.schema.tables[number];
        if self.server.is_bounded
            && overlaid(&self.server.rows, &self.own().work.writes, number).len() >= MAX_ROWS
        {
            return Err(Refusal::too_many_rows(&table.name).into());
        }
        Ok(())
    }

    /// Gives a new row its defaults and numbers.
    fn completed(&mut self, number: usize, given: Vec<Option<Datum>>) -> Attempt<Row> {
        let table = &self.schema.tables[number];
        let mut row = Vec::new();
        for (nth, value) in given.into_iter().enumerate() {
            let serial = table.serial.as_ref().filter(|serial| serial.column == nth);
            row.push(match value {
                Some(value) => {
                    let given = value.number().and_then(|given| given.rescaled(0));
                    if let Some(given) = given.filter(|_| serial.is_some_and(|it| it.follows)) {
                        let last = self.server.last_drawn(number, nth).max(given.units);
                        self.server.counters.insert(Counter::Serial(number, nth), last);
                    }
                    value
                }
                None if serial.is_some() || nth == table.shown() => {
                    Datum::whole(self.server.draw_id(number, nth, self.session))
                }
                None => self.schema.value(&table.columns[nth].default, &[], &[])?,
            });
        }
        Ok(row.into())
    }

    /// Gives each `UUID()` among the values a number of its own.
    pub(super) fn draw_uuids(&mut self, mut values: Vec<Datum>) -> Attempt<Row> {
        if !values.contains(&Datum::UNDRAWN) {
            return Ok(values.into());
        }
        self.once(|run| {
            let counter = Counter::Uuids(run.session);
            for value in values.iter_mut().filter(|value| **value == Datum::UNDRAWN) {
                let nth = run.server.counters.get(&counter).map_or(1, |last| last + 1);
                run.server.counters.insert(counter, nth);
                *value = Datum::Uuid(run.session.0, nth as u32);
            }
            Ok(values.into())
        })
    }

    /// Converts a row to its columns' types, and tests `NOT NULL` and `CHECK`.
    pub(super) fn checked(&self, number: usize, row: &[Datum]) -> Attempt<Vec<Datum>> {
        let table = &self.schema.tables[number];
        let mut checked = Vec::new();
        for (nth, (column, value)) in table.columns.iter().zip(row).enumerate() {
            let is_unique =
                || table.indexes.iter().any(|it| it.is_unique && it.columns.contains(&nth));
            if *value == Datum::Null && column.is_required {
                return fail(Fault::Null, &column.name);
            }
            let value = self.schema.converted(&column.of_type, value, &column.name)?;
            // MySQL's older collations ignore spaces at the end.
            let may_pad = is_unique() || self.schema.collation != Collation::default();
            if let Datum::Text(text) = &value
                && text.ends_with(' ')
                && !self.is_postgres()
                && may_pad
                && !column.is_unread
            {
                return Err(Refusal::trailing_space(text).into());
            }
            if matches!(value, Datum::Now | Datum::Time(_)) && is_unique() {
                self.check_key(number, nth, &value)?;
            }
            checked.push(value);
        }
        for (name, check) in &table.checks {
            if self.schema.value(check, &checked, &[])?.truth() == Some(false) {
                return fail(Fault::Check, name);
            }
        }
        for index in table.indexes.iter().filter(|index| !index.is_plain()) {
            index.filter.as_ref().map(|filter| self.schema.holds(filter, &checked)).transpose()?;
            for (column, case) in &index.cased {
                if let Datum::Text(text) = &checked[*column] {
                    check_case(case, text)?;
                }
            }
        }
        Ok(checked)
    }
}
