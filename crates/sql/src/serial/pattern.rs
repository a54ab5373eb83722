//! Rows in which each generated id may have another value, as long as all its copies have the same.
//!
//! So a child row under the wrong parent is a difference. All readings of the clock are equal, but an interval added
//! to one counts: a lost extension of a subscription is a difference too.

use std::mem::discriminant;

use super::Row;
use crate::tree::{Datum, MAX_CALLS};

/// The most pairs of rows that one comparison tries. Many rows that differ only in their ids can be paired in many ways.
const MAX_PAIRINGS: usize = 5_000;

/// The origin of a value.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Origin {
    Given,
    Uuid,
    /// The counter of this table.
    Counter(usize),
}

#[derive(Debug)]
struct MarkedRow {
    row: Row,
    origins: Vec<Origin>,
}

/// Generated values of the pattern, each with the value that it stands for.
type Renaming<'r> = Vec<((Origin, &'r Datum), &'r Datum)>;

#[derive(Debug)]
pub(super) struct Pattern(Vec<MarkedRow>);

impl Pattern {
    pub(super) fn of(rows: Vec<Row>) -> Pattern {
        let origin = |value: &Datum| match value {
            Datum::Uuid(session, _) if (*session as usize) < MAX_CALLS => Origin::Uuid,
            _ => Origin::Given,
        };
        let marked = |row: Row| MarkedRow { origins: row.1.iter().map(origin).collect(), row };
        Pattern(rows.into_iter().map(marked).collect())
    }

    /// Marks the values that differ when `table` draws other ids. If whole rows come or go, the ids matter and stay.
    pub(super) fn mark_ids(&mut self, table: usize, others: &[Row]) {
        if !self.0.iter().map(|own| own.row.0).eq(others.iter().map(|other| other.0)) {
            return;
        }
        for (own, (_, other)) in self.0.iter_mut().zip(others) {
            for (nth, origin) in own.origins.iter_mut().enumerate() {
                if own.row.1[nth] != other[nth] {
                    *origin = Origin::Counter(table);
                }
            }
        }
    }

    pub(super) fn matches(&self, rows: &[Row]) -> bool {
        let mut tries_left = MAX_PAIRINGS;
        self.unpaired(rows, false).iter().all(Vec::is_empty)
            && pair(&self.strictest_first(), &mut listed(rows), &mut Vec::new(), &mut tries_left)
    }

    /// Tells whether the rows match if the order of the changes that are not computed makes no difference.
    pub(super) fn may_match(&self, rows: &[Row]) -> bool {
        let loose =
            |(table, values): &Row| (*table, values.iter().map(Datum::in_any_order).collect());
        let own = self
            .0
            .iter()
            .map(|own| MarkedRow { row: loose(&own.row), origins: own.origins.clone() });
        Pattern(own.collect()).matches(&rows.iter().map(loose).collect::<Vec<Row>>())
    }

    /// Lists the rows that the pattern lacks, and those that only it has.
    pub(super) fn differences<'r>(&'r self, rows: &'r [Row]) -> [Vec<&'r Row>; 2] {
        let plain = self.unpaired(rows, false);
        let only_ids_differ = plain.iter().all(Vec::is_empty) && !self.matches(rows);
        if only_ids_differ { self.unpaired(rows, true) } else { plain }
    }

    /// Pairs each row of the pattern with the first that fits, and returns the rest of both sides.
    fn unpaired<'r>(&'r self, rows: &'r [Row], follows_ids: bool) -> [Vec<&'r Row>; 2] {
        let (mut extra, mut missing, mut renaming) = (listed(rows), Vec::new(), Vec::new());
        for own in self.strictest_first() {
            match extra.iter().position(|row| own.fits(row, &mut renaming)) {
                Some(place) => _ = extra.remove(place),
                None => missing.push(&own.row),
            }
            if !follows_ids {
                renaming.clear();
            }
        }
        [extra, missing]
    }

    /// Orders the rows so that one with a generated value does not take the partner of one without.
    fn strictest_first(&self) -> Vec<&MarkedRow> {
        let mut sorted: Vec<&MarkedRow> = Vec::new();
        for own in &self.0 {
            sorted
                .insert(sorted.partition_point(|other| other.generated() <= own.generated()), own);
        }
        sorted
    }
}

fn listed(rows: &[Row]) -> Vec<&Row> {
    rows.iter().collect()
}

/// Searches for a partner for each row, under one renaming. Without tries left, it takes the ids to be right.
fn pair<'r>(
    pattern: &[&'r MarkedRow],
    free: &mut Vec<&'r Row>,
    renaming: &mut Renaming<'r>,
    tries_left: &mut usize,
) -> bool {
    let [own, rest @ ..] = pattern else { return true };
    let known = renaming.len();
    for place in 0..free.len() {
        if own.fits(free[place], renaming) {
            let row = free.remove(place);
            *tries_left -= 1;
            if *tries_left == 0 || pair(rest, free, renaming, tries_left) {
                return true;
            }
            free.insert(place, row);
            renaming.truncate(known);
        }
    }
    false
}

impl MarkedRow {
    fn generated(&self) -> usize {
        self.origins.iter().filter(|origin| **origin != Origin::Given).count()
    }

    /// Tells whether a row is this one with other ids. If so, adds those to the renaming.
    fn fits<'r>(&'r self, (table, values): &'r Row, renaming: &mut Renaming<'r>) -> bool {
        let known = renaming.len();
        let is_same = |nth: usize| {
            let (origin, own, value) = (self.origins[nth], &self.row.1[nth], &values[nth]);
            if origin == Origin::Given {
                return own == value || own.is_reading() && own.aged() == value.aged();
            }
            if let Some((_, renamed)) = renaming.iter().find(|(id, _)| *id == (origin, own)) {
                return *renamed == value;
            }
            renaming.push(((origin, own), value));
            discriminant(own) == discriminant(value)
        };
        let fits = self.row.0 == *table && (0..values.len()).all(is_same);
        if !fits {
            renaming.truncate(known);
        }
        fits
    }
}
