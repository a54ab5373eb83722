//! The server as the stage shows it: rows, snapshots, and who holds and waits for which lock.

use super::Server;
use super::answer::listed;
use super::innodb::Mode;
use super::plan::choose;
use super::rows::{Row, Spot, add, overlaid, row_at};
use super::run::Wanted;
use super::select::join_filter;
use crate::tree::{Action, Datum, Expr, Level, Select, Source, Sql, Strength, TableMode};
use crate::{Lookup, Session};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableView {
    pub name: String,
    pub columns: Vec<String>,
    /// In the order of the primary key.
    pub rows: Vec<RowView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    pub committed: Option<Vec<Datum>>,
    /// An uncommitted version and its writer. `None` in place of the values is a deletion.
    pub pending: Option<(Session, Option<Vec<Datum>>)>,
    /// The holders of locks on the row, each with whether its lock is exclusive.
    pub holders: Vec<(Session, bool)>,
    pub waiters: Vec<Session>,
}

/// A gap lock, an advisory lock or a table lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OtherLock {
    /// An index and an interval, such as `payouts_request (7, +∞)`; an advisory lock's name; or `TABLE accounts`.
    pub what: String,
    pub is_gap: bool,
    pub holders: Vec<Session>,
    pub waiters: Vec<Session>,
}

fn waiters(waits: &[(Session, Wanted)], wanted: &Wanted) -> Vec<Session> {
    waits.iter().filter(|wait| wait.1 == *wanted).map(|wait| wait.0).collect()
}

impl Server {
    fn waits(&self) -> Vec<(Session, Wanted)> {
        self.queue
            .iter()
            .filter_map(|&session| Some((session, self.wait_of(session)?.wanted)))
            .collect()
    }

    pub fn tables(&self) -> Vec<TableView> {
        let waits = self.waits();
        let mut views = Vec::new();
        for table in &self.schema.tables {
            let columns = table.columns[..table.shown()].iter().map(|it| it.name.clone()).collect();
            views.push(TableView { name: table.name.clone(), columns, rows: Vec::new() });
        }
        let mut keys: Vec<Spot> = self.rows.keys().cloned().collect();
        for open in &self.open {
            open.work.writes.keys().for_each(|key| add(&mut keys, key.clone()));
        }
        for key in keys {
            let shown = |row: &Row| row[..self.schema.tables[key.table].shown()].to_vec();
            let mut row = RowView {
                committed: row_at(&self.rows, &key).map(shown),
                pending: None,
                holders: Vec::new(),
                waiters: waiters(&waits, &Wanted::Row(key.clone())),
            };
            for open in &self.open {
                if let Some(written) = open.work.writes.get(&key) {
                    row.pending = Some((open.session, written.as_ref().map(shown)));
                }
                let mut is_exclusive =
                    open.work.row_locks.get(&key).map(|&it| it >= Strength::NoKeyUpdate);
                for lock in self.innodb.held.iter().filter(|it| it.session == open.session) {
                    if lock.mode != Mode::Gap && self.schema.key_at(&lock.spot) == key {
                        is_exclusive = is_exclusive.max(Some(lock.mode != Mode::Shared));
                    }
                }
                row.holders.extend(is_exclusive.map(|is_exclusive| (open.session, is_exclusive)));
            }
            if row.committed.is_some() || matches!(row.pending, Some((_, Some(_)))) {
                views[key.table].rows.push(row);
            }
        }
        views
    }

    /// Lists, table by table, the rows that a plain `SELECT` of the session would find now.
    pub fn sees(&self, session: Session) -> Vec<(String, Vec<Vec<Datum>>)> {
        let own = self.place(session).map(|place| &self.open[place]);
        let snapshot = own
            .filter(|own| own.level != Level::ReadCommitted)
            .and_then(|own| own.snapshot.as_ref());
        let base = snapshot.unwrap_or(&self.rows);
        let mut seen = Vec::new();
        for (nth, table) in self.schema.tables.iter().enumerate() {
            let rows = overlaid(base, own.map_or(base, |own| &own.work.writes), nth);
            seen.push((
                table.name.clone(),
                rows.iter().map(|row| row[..table.shown()].to_vec()).collect(),
            ));
        }
        seen
    }

    /// Lists the tables as a session's snapshot has them, if it keeps one for its whole transaction.
    pub fn snapshot_tables(&self, session: Session) -> Option<Vec<TableView>> {
        let own = &self.open[self.place(session)?];
        let rows = own.snapshot.as_ref()?;
        (own.level != Level::ReadCommitted)
            .then(|| Server::new(&self.schema, rows.clone()).tables())
    }

    /// Runs a query on the committed rows, with the open writes of `writer` over them. `None` if it fails.
    pub fn look_up(&self, lookup: &Lookup, writer: Option<Session>) -> Option<Datum> {
        let mut copy = Server::new(&self.schema, self.rows.clone());
        let own = self.open.iter().filter(|open| Some(open.session) == writer);
        for (key, row) in own.flat_map(|open| open.work.writes.iter()) {
            match row {
                Some(_) => copy.rows.insert(key.clone(), row.clone()),
                None => copy.rows.remove(key),
            };
        }
        // `durable` builds the index entries which InnoDB's locking reads need.
        let rows = copy.durable().ask(&lookup.query).ok()?;
        Some(rows.first().map_or(Datum::Null, |row| row[lookup.column].clone()))
    }

    /// Lists the gap locks, the advisory locks, and the table locks that can make a statement wait.
    pub fn other_locks(&self) -> Vec<OtherLock> {
        let waits = self.waits();
        let mut locks: Vec<(Wanted, OtherLock)> = Vec::new();
        let mut hold = |wanted: Wanted, what: String, session| {
            if let Some((_, lock)) = locks.iter_mut().find(|it| it.0 == wanted) {
                return add(&mut lock.holders, session);
            }
            let (is_gap, waiters) = (matches!(wanted, Wanted::Gap(_)), waiters(&waits, &wanted));
            locks.push((wanted, OtherLock { what, is_gap, holders: vec![session], waiters }));
        };
        for lock in self.innodb.held.iter().filter(|lock| lock.mode == Mode::Gap) {
            hold(Wanted::Gap(lock.spot.clone()), self.gap_before(&lock.spot), lock.session);
        }
        for (name, session) in self.advisory_locks() {
            hold(Wanted::Advisory(name.clone()), name.clone(), session);
        }
        for ((table, mode), session) in self.table_locks() {
            let wanted = Wanted::Table(table);
            if mode > TableMode::RowExclusive || !waiters(&waits, &wanted).is_empty() {
                hold(wanted, format!("TABLE {}", self.schema.tables[table].name), session);
            }
        }
        locks.into_iter().map(|(_, lock)| lock).collect()
    }

    fn gap_before(&self, spot: &Spot) -> String {
        let index = &self.schema.tables[spot.table].indexes[spot.index];
        let bound = |spot: &Spot| listed(&spot.entry[..index.columns.len()]).replace(", ", "/");
        let mut entries = self.innodb.spots.iter().filter(|it| it.shares_index(spot));
        let low = entries.rfind(|it| spot.is_end() || *it < spot).map_or("-∞".to_owned(), bound);
        let high = if spot.is_end() { "+∞".to_owned() } else { bound(spot) };
        format!("{} ({low}, {high})", index.name)
    }

    /// Names the secondary indexes through which the model runs a statement. A real server that
    /// chooses another plan locks other rows and gaps.
    pub fn assumed_indexes(&self, sql: &Sql) -> Vec<String> {
        let mut names = Vec::new();
        match &sql.command.action {
            Action::Select(query) => self.assume_in_query(query, &mut names),
            Action::Change(change) => {
                self.assume(change.table, &change.filter, &mut names);
                self.assume_in(&change.filter, &mut names);
                change.set.iter().for_each(|(_, expr)| self.assume_in(expr, &mut names));
            }
            Action::Insert(insert) => match &insert.source {
                Source::Select(query) => self.assume_in_query(query, &mut names),
                Source::Values(rows) => {
                    rows.iter().flatten().flatten().for_each(|it| self.assume_in(it, &mut names))
                }
            },
            _ => {}
        }
        names
    }

    fn assume(&self, table: usize, filter: &Expr, names: &mut Vec<String>) {
        let table = &self.schema.tables[table];
        let index = choose(table, filter).index;
        if index > 0 {
            add(names, table.indexes[index].name.clone());
        }
    }

    fn assume_in(&self, expr: &Expr, names: &mut Vec<String>) {
        expr.any(&mut |part| {
            if let Expr::Query(_, query) = part {
                self.assume_in_query(query, names);
            }
            false
        });
    }

    fn assume_in_query(&self, query: &Select, names: &mut Vec<String>) {
        if let Some(table) = query.from {
            self.assume(table, &query.filter, names);
            let mut width = self.schema.tables[table].columns.len();
            for join in &query.joins {
                self.assume(join.table, &join_filter(&join.on, &vec![Datum::Null; width]), names);
                width += self.schema.tables[join.table].columns.len();
            }
        }
        query.expressions().into_iter().for_each(|expr| self.assume_in(expr, names));
    }
}
