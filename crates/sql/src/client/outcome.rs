//! What a call hands to its caller, which the serial check compares besides the rows.

use crate::tree::{Contention, Datum};

/// The part of a call's result that is not in the database.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Outcome {
    /// The results of a call that only reads, each with its rows.
    pub(crate) results: Vec<Vec<Vec<Datum>>>,
    /// The [reports](crate::tree::Step::Report) that the call has passed, sorted and without repeats.
    pub(crate) reports: Vec<Option<String>>,
    /// The worst error of a race that a handler has caught.
    pub caught: Option<Contention>,
}

impl Outcome {
    pub fn has_results(&self) -> bool {
        !self.results.is_empty()
    }

    /// Tells whether the serial check needs this outcome.
    pub fn matters(&self) -> bool {
        self.has_results() || self.caught.is_some()
    }

    pub(super) fn report(&mut self, report: &Option<String>) {
        if report.is_none() {
            self.results.clear();
        }
        if let Err(place) = self.reports.binary_search(report) {
            self.reports.insert(place, report.clone());
        }
    }
}
