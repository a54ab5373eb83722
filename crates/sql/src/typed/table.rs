//! A table: its keys, and its rows as views read them.

use super::{Value, lower};
use crate::{Datum, RowView, Session};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Table {
    pub name: &'static str,
    pub columns: &'static [&'static str],
    /// Columns that are unique, each by itself. If the first column is one of them, it is the primary
    /// key.
    pub unique: &'static [&'static str],
    committed: Vec<Vec<Value>>,
    /// The first column of each row that is locked or changed, and by whom.
    held: Vec<(Value, Session)>,
}

impl Table {
    pub const fn new(
        name: &'static str,
        columns: &'static [&'static str],
        unique: &'static [&'static str],
    ) -> Table {
        Table { name, columns, unique, committed: Vec::new(), held: Vec::new() }
    }

    /// Adds a committed row.
    pub fn with(mut self, values: Vec<Value>) -> Table {
        self.committed.push(values);
        self
    }

    /// In the order of their insertion. For views.
    pub fn committed(&self) -> impl Iterator<Item = &[Value]> {
        self.committed.iter().map(Vec::as_slice)
    }

    /// The session with an open transaction that has locked or changed the row. For views.
    pub fn holder(&self, key: &Value) -> Option<Session> {
        self.held.iter().find(|it| it.0 == *key).map(|it| it.1)
    }

    pub(super) fn has_primary_key(&self) -> bool {
        self.columns.first().is_some_and(|first| self.unique.contains(first))
    }

    pub(super) fn show(&mut self, rows: &[RowView]) {
        let held = |row: &RowView| {
            let pending = row.pending.as_ref().and_then(|(_, version)| version.as_ref());
            let key = pending.or(row.committed.as_ref())?.first()?;
            Some((lower::value(key), row.holders.first()?.0))
        };
        let values = |row: &Vec<Datum>| row.iter().map(lower::value).collect();
        let mut committed: Vec<Vec<Value>> =
            rows.iter().filter_map(|row| row.committed.as_ref()).map(values).collect();
        // The server has them in the order of the primary key.
        for row in self.committed.iter().rev().filter(|_| self.has_primary_key()) {
            if let Some(at) = committed.iter().position(|it| it[0] == row[0]) {
                committed[..=at].rotate_right(1);
            }
        }
        self.committed = committed;
        self.held = rows.iter().filter_map(held).collect();
    }
}
