//! Rows in which each generated id may have another value, as long as all its copies have the same.
//!
//! So a child row under the wrong parent is a difference. A value that is computed from an id is no copy of it: what it
//! would be with other ids is not known here.

use super::Row;
use crate::server::Draw;
use crate::tree::{Comparer, Datum, Likeness, MAX_CALLS, Place};

/// The origin of a value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Origin {
    Given,
    /// The counter of this table.
    Counter(usize),
    /// A computation with generated ids.
    Computed,
}

#[derive(Debug)]
pub(super) struct MarkedRow {
    pub row: Row,
    origins: Vec<Origin>,
}

/// Generated values of a pattern, each with its origin and the value that it stands for.
pub(super) type Renaming = Vec<(Origin, Datum, Datum)>;

/// The rule by which two rows fit.
#[derive(Clone, Copy)]
pub(super) struct Fit<'r> {
    pub comparer: Comparer<'r>,
    /// The first column from which on values fit unless they are known to differ.
    pub lenient_from: Place,
}

impl<'r> Fit<'r> {
    pub(super) fn strict(comparer: Comparer<'r>) -> Self {
        // A call's results, which come after the tables, count only as far as they are computed.
        Fit { comparer, lenient_from: (comparer.schema.tables.len(), 0) }
    }

    pub(super) fn lenient(comparer: Comparer<'r>) -> Self {
        Fit { comparer, lenient_from: (0, 0) }
    }
}

#[derive(Debug)]
pub(super) struct Pattern {
    pub rows: Vec<MarkedRow>,
    /// The tables from whose ids some value is computed.
    pub computed_from: Vec<usize>,
}

impl Pattern {
    pub(super) fn of(rows: Vec<Row>) -> Pattern {
        let marked = |row: Row| MarkedRow { origins: vec![Origin::Given; row.1.len()], row };
        Pattern { rows: rows.into_iter().map(marked).collect(), computed_from: Vec::new() }
    }

    /// Marks the values that differ in `others`, for which one table drew the `new` ids in place of the `old`.
    /// If whole rows come or go, the ids matter and stay.
    pub(super) fn mark_ids(&mut self, old: &[Draw], new: &[Draw], others: &[Row]) {
        if !self.rows.iter().map(|own| own.row.0).eq(others.iter().map(|other| other.0)) {
            return;
        }
        let table = old[0].table;
        for (own, (_, other)) in self.rows.iter_mut().zip(others) {
            for ((origin, value), other) in own.origins.iter_mut().zip(&own.row.1).zip(other) {
                if value == other {
                    continue;
                }
                let is_copy = old.iter().zip(new).any(|(old, new)| {
                    *value == Datum::whole(old.id) && *other == Datum::whole(new.id)
                });
                if is_copy && [Origin::Given, Origin::Counter(table)].contains(origin) {
                    *origin = Origin::Counter(table);
                    continue;
                }
                if let Origin::Counter(earlier) = std::mem::replace(origin, Origin::Computed) {
                    self.computed_from.push(earlier);
                }
                self.computed_from.push(table);
            }
        }
    }
}

impl MarkedRow {
    /// Finds the first column whose value comes from a counter or from chance.
    pub(super) fn generated_column(&self) -> Option<Place> {
        let mut cells = self.origins.iter().zip(&self.row.1);
        let column = cells.position(|(origin, value)| *origin != Origin::Given || is_new(value));
        Some((self.row.0, column?))
    }

    /// Tells whether a row is this one with other ids. If so, adds those to the renaming.
    pub(super) fn fits(&self, (table, values): &Row, fit: Fit, renaming: &mut Renaming) -> bool {
        let known = renaming.len();
        let has_fitting = |column: usize| {
            let (own, value, place) = (&self.row.1[column], &values[column], (*table, column));
            let is_lenient = place >= fit.lenient_from;
            let likeness = match self.origins[column] {
                origin @ Origin::Counter(_) => {
                    return value.number().is_some() && rename(renaming, origin, own, value);
                }
                Origin::Computed => Likeness::Unknown,
                Origin::Given => fit.comparer.stored(place, [own, value], &mut |a, b, is_kept| {
                    if !is_new(a) || !is_new(b) {
                        return a == b;
                    }
                    // A UUID that may have no effect must not rule out another pairing.
                    (is_kept || !is_lenient) && rename(renaming, Origin::Given, a, b)
                }),
            };
            likeness == Likeness::Same || is_lenient && likeness == Likeness::Unknown
        };
        let fits = self.row.0 == *table
            && self.row.1.len() == values.len()
            && (0..values.len()).all(has_fitting);
        if !fits {
            renaming.truncate(known);
        }
        fits
    }
}

/// Tells whether a value is a UUID that a call has drawn.
fn is_new(value: &Datum) -> bool {
    matches!(value, Datum::Uuid(session, _) if (*session as usize) < MAX_CALLS)
}

/// Lets `own` stand for `value`. Fails if either has another partner.
fn rename(renaming: &mut Renaming, origin: Origin, own: &Datum, value: &Datum) -> bool {
    let mut known = renaming.iter().filter(|(of, ..)| *of == origin);
    if let Some((_, from, to)) = known.find(|(_, from, to)| from == own || to == value) {
        return from == own && to == value;
    }
    renaming.push((origin, own.clone(), value.clone()));
    true
}
