//! Rows, and their places in indexes.

use std::sync::Arc;

use litemap::LiteMap;

use super::evaluate::in_case;
use crate::tree::{Datum, Schema, Time};

pub(super) type Row = Arc<[Datum]>;

/// Rows by their spot in the primary key. `None` is a deletion.
pub(super) type Rows = LiteMap<Spot, Option<Row>>;

/// An entry of an index. A secondary entry ends with the primary key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Spot {
    pub table: usize,
    pub index: usize,
    /// Empty for the place after the last entry.
    pub entry: Row,
}

impl Spot {
    pub(super) fn end(table: usize, index: usize) -> Spot {
        Spot { table, index, entry: Row::default() }
    }

    pub(super) fn is_end(&self) -> bool {
        self.entry.is_empty()
    }

    pub(super) fn shares_index(&self, other: &Spot) -> bool {
        (self.table, self.index) == (other.table, other.index)
    }
}

/// Adds to a set that is a sorted list. The order makes equal sets equal values.
pub(super) fn add<T: Ord>(set: &mut Vec<T>, member: T) {
    if let Err(place) = set.binary_search(&member) {
        set.insert(place, member);
    }
}

pub(super) fn row_at<'r>(rows: &'r Rows, key: &Spot) -> Option<&'r Row> {
    rows.get(key)?.as_ref()
}

/// Lists a table's rows in the order of their keys, with `writes` laid over `base`.
pub(super) fn overlaid(base: &Rows, writes: &Rows, table: usize) -> Vec<Row> {
    let mut merged = Rows::new();
    for (key, row) in base.iter().chain(writes.iter()).filter(|(key, _)| key.table == table) {
        merged.insert(key.clone(), row.clone());
    }
    merged.values().flatten().cloned().collect()
}

impl Schema {
    /// Returns the one form of all values that compare as equal.
    pub(super) fn collated(&self, value: &Datum) -> Datum {
        match (value, value.number()) {
            (_, Some(number)) => Datum::Number(number.trimmed(0)),
            (Datum::Text(text), _) => Datum::Text(self.collation.key(text)),
            (Datum::Now, _) => Time::NOW.key(),
            _ => value.clone(),
        }
    }

    /// Tells whether an index has a row. A write has made sure that its condition can be evaluated.
    pub(super) fn has_entry(&self, table: usize, index: usize, row: &[Datum]) -> bool {
        let filter = self.tables[table].indexes[index].filter.as_ref();
        filter.is_none_or(|filter| self.holds(filter, row).unwrap_or(false))
    }

    /// Picks the values that an index has of a row. A row without an entry has NULLs, which equal nothing.
    pub(super) fn indexed(&self, table: usize, index: usize, row: &[Datum]) -> Vec<Datum> {
        let (has_entry, index) =
            (self.has_entry(table, index, row), &self.tables[table].indexes[index]);
        let value = |&column: &usize| match (index.case_of(column), &row[column]) {
            _ if !has_entry => Datum::Null,
            (Some(case), Datum::Text(text)) => Datum::Text(in_case(case, text)),
            (_, value) => self.collated(value),
        };
        index.columns.iter().map(value).collect()
    }

    pub(super) fn spot(&self, table: usize, index: usize, row: &[Datum]) -> Spot {
        let mut entry = self.indexed(table, index, row);
        if index > 0 {
            entry.append(&mut self.indexed(table, 0, row));
        }
        Spot { table, index, entry: entry.into() }
    }

    pub(super) fn key(&self, table: usize, row: &[Datum]) -> Spot {
        self.spot(table, 0, row)
    }

    /// Returns the key of the row that an index entry points to.
    pub(super) fn key_at(&self, spot: &Spot) -> Spot {
        let from = spot.entry.len().saturating_sub(self.tables[spot.table].key().len());
        Spot { table: spot.table, index: 0, entry: spot.entry[from..].into() }
    }
}
