//! Pairs the rows of a pattern with those of a run.

use super::pattern::{Fit, MarkedRow, Pattern, Renaming};
use super::{Agreement, Row};
use crate::tree::{Comparer, Place};

/// The most pairs of rows that one comparison tries. Many rows that differ only in their ids can be paired in many ways.
const MAX_PAIRINGS: usize = 5_000;

/// The rows that a pattern lacks, and those that only it has.
type Unpaired = [Vec<Row>; 2];

fn is_empty(unpaired: &Unpaired) -> bool {
    unpaired.iter().all(Vec::is_empty)
}

impl Pattern {
    pub(super) fn agreement(&self, rows: &[Row], comparer: Comparer) -> Agreement {
        if self.matches(rows, Fit::lenient(comparer)) == Some(false) {
            return Agreement::Different;
        }
        match self.matches(rows, Fit::strict(comparer)) {
            Some(true) => Agreement::Same,
            Some(false) => {
                // The column to blame is the last from which on leniency is enough.
                let places: Vec<Place> = comparer.schema.places().collect();
                let enough = places.partition_point(|&lenient_from| {
                    self.matches(rows, Fit { comparer, lenient_from }) != Some(false)
                });
                Agreement::Unknown(places[enough.saturating_sub(1)])
            }
            None => self.too_many_ids(),
        }
    }

    pub(super) fn too_many_ids(&self) -> Agreement {
        Agreement::TooManyIds(
            self.rows.iter().find_map(MarkedRow::generated_column).unwrap_or_default(),
        )
    }

    /// Tells whether all rows have partners under one renaming. `None` if there are too many ways to try.
    pub(super) fn matches(&self, rows: &[Row], fit: Fit) -> Option<bool> {
        if self.rows.len() != rows.len() || !is_empty(&self.unpaired(rows, fit)) {
            return Some(false);
        } else if is_empty(&self.unpaired_by_ids(rows, fit)) {
            return Some(true);
        }
        let mut search = PairSearch { fit, renaming: Vec::new(), tries_left: MAX_PAIRINGS };
        search.pair(self.rows.iter().collect(), rows.iter().collect())
    }

    /// Lists the rows that show a difference best: by their values, by their parents, or else with their ids as they are.
    pub(super) fn differences(&self, rows: &[Row], comparer: Comparer) -> Unpaired {
        let fit = Fit::lenient(comparer);
        let plain = self.unpaired(rows, fit);
        if !is_empty(&plain) {
            plain
        } else if self.matches(rows, fit) == Some(false) {
            self.unpaired_by_ids(rows, fit)
        } else if self.computed_from.is_empty() {
            plain
        } else {
            Pattern::of(self.rows.iter().map(|own| own.row.clone()).collect()).unpaired(rows, fit)
        }
    }

    /// Pairs as many rows as possible, each under a renaming of its own.
    fn unpaired(&self, rows: &[Row], fit: Fit) -> Unpaired {
        let fits = |own: usize, row: usize| self.rows[own].fits(&rows[row], fit, &mut Vec::new());
        let (mut partners, mut missing) = (vec![None; rows.len()], Vec::new());
        for (nth, own) in self.rows.iter().enumerate() {
            if !augment(nth, &fits, &mut partners, &mut Vec::new()) {
                missing.push(own.row.clone());
            }
        }
        let extra = rows.iter().zip(partners).filter(|(_, partner)| partner.is_none());
        [extra.map(|(row, _)| row.clone()).collect(), missing]
    }

    /// Pairs each row with the first that fits, all under one renaming.
    fn unpaired_by_ids(&self, rows: &[Row], fit: Fit) -> Unpaired {
        let (mut extra, mut missing, mut renaming) = (rows.to_vec(), Vec::new(), Vec::new());
        for own in &self.rows {
            match extra.iter().position(|row| own.fits(row, fit, &mut renaming)) {
                Some(place) => _ = extra.remove(place),
                None => missing.push(own.row.clone()),
            }
        }
        [extra, missing]
    }
}

/// Finds a partner for `own`, and new ones for the rows that it displaces (Kuhn's algorithm).
fn augment(
    own: usize,
    fits: &dyn Fn(usize, usize) -> bool,
    partners: &mut [Option<usize>],
    visited: &mut Vec<usize>,
) -> bool {
    visited.push(own);
    let free = (0..partners.len()).find(|&row| partners[row].is_none() && fits(own, row));
    let found = free.or_else(|| {
        (0..partners.len()).find(|&row| {
            partners[row].is_some_and(|other| {
                !visited.contains(&other)
                    && fits(own, row)
                    && augment(other, fits, partners, visited)
            })
        })
    });
    let Some(row) = found else { return false };
    partners[row] = Some(own);
    true
}

struct PairSearch<'r> {
    fit: Fit<'r>,
    renaming: Renaming,
    tries_left: usize,
}

impl PairSearch<'_> {
    /// Pairs the row with the fewest candidates first. `None` if no tries are left.
    fn pair(&mut self, mut pattern: Vec<&MarkedRow>, mut free: Vec<&Row>) -> Option<bool> {
        while let Some((nth, candidates)) = self.most_constrained(&pattern, &free) {
            let (own, known) = (pattern.remove(nth), self.renaming.len());
            let Some((&last, others)) = candidates.split_last() else { return Some(false) };
            for &place in others {
                self.tries_left = self.tries_left.checked_sub(1)?;
                let mut rest = free.clone();
                own.fits(rest.remove(place), self.fit, &mut self.renaming);
                if self.pair(pattern.clone(), rest)? {
                    return Some(true);
                }
                self.renaming.truncate(known);
            }
            own.fits(free.remove(last), self.fit, &mut self.renaming);
        }
        Some(true)
    }

    /// Finds the row with the fewest distinct candidates, and their places.
    fn most_constrained(
        &mut self,
        pattern: &[&MarkedRow],
        free: &[&Row],
    ) -> Option<(usize, Vec<usize>)> {
        let (known, mut best) = (self.renaming.len(), None::<(usize, Vec<usize>)>);
        for (nth, own) in pattern.iter().enumerate() {
            let mut candidates: Vec<usize> = Vec::new();
            for (place, row) in free.iter().enumerate() {
                if own.fits(row, self.fit, &mut self.renaming)
                    && candidates.iter().all(|&earlier| free[earlier] != *row)
                {
                    candidates.push(place);
                }
                self.renaming.truncate(known);
            }
            if candidates.len() <= 1 {
                return Some((nth, candidates));
            } else if best.as_ref().is_none_or(|(_, fewest)| candidates.len() < fewest.len()) {
                best = Some((nth, candidates));
            }
        }
        best
    }
}
