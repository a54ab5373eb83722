//! The calls that a serial order must not leave out, although they commit no write.
//!
//! One kind only reads, and has returned something. Its results are compared as rows of further tables, so that their ids
//! are renamed with all others. The other kind has a handler that hid the error of a race: its caller takes it for done.

use super::replay::SerialResult;
use super::{Row, SerialOrders};
use crate::tree::{Contention, MAX_CALLS, Schema};
use crate::{Answer, Outcome, Server};

/// The ends of a run's calls, as far as the database does not show them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Endings {
    /// The calls that the server has aborted, each with the [step](crate::Call::aborted_at) before which its commits end.
    pub aborted: Vec<(usize, usize)>,
    /// The outcomes that [matter](Outcome::matters), each after its call.
    pub outcomes: Vec<(usize, Outcome)>,
}

/// The rows that a call returns only in a run, and only in the closest serial order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OtherResult {
    pub call: String,
    pub extra: Vec<String>,
    pub missing: Vec<String>,
}

/// The calls of a run that count, with a bit for each.
#[derive(Clone, Copy)]
pub(super) struct Counted {
    pub writers: u8,
    pub readers: u8,
    /// The calls that have answered as after a success, although a race had undone a statement.
    pub silent: u8,
}

impl Counted {
    pub(super) fn all(self) -> u8 {
        self.writers | self.readers | self.silent
    }

    /// Tells whether an order has the run's writers. A silent call may write there too, if the rows come out the same.
    pub(super) fn has_writers(self, writers: u8) -> bool {
        writers & (self.writers | !self.silent) == self.writers
    }

    pub(super) fn admit(self, serial: &SerialResult) -> bool {
        self.all() & !serial.calls() == 0 && self.has_writers(serial.writers)
    }
}

impl SerialOrders {
    pub(super) fn counted(&self, end: &Server, outcomes: &[(usize, Outcome)]) -> Counted {
        let mut counted = Counted { writers: end.writers(), readers: 0, silent: 0 };
        for (call, outcome) in outcomes {
            counted.readers |= u8::from(outcome.has_results()) << call;
            counted.silent |= u8::from(self.is_silent(*call, outcome)) << call;
        }
        counted
    }

    /// Tells whether a call has caught the error of a race, and has answered nothing, or as in a serial order in which it
    /// writes.
    fn is_silent(&self, call: usize, outcome: &Outcome) -> bool {
        if outcome.caught.is_none() {
            return false;
        }
        let orders = self.results().into_iter().flatten();
        let writing = orders.filter(|serial| serial.writers >> call & 1 == 1);
        let mut usual =
            writing.flat_map(|serial| &serial.outcomes).filter(|(own, _)| *own == call).peekable();
        match usual.peek() {
            Some(_) => usual.any(|(_, usual)| usual.reports == outcome.reports),
            None => outcome.reports.is_empty(),
        }
    }

    /// Finds the worst error of a race that a handler has caught, and has made known to its caller.
    pub fn reported_contention(&self, endings: &Endings) -> Option<Contention> {
        let told =
            endings.outcomes.iter().filter(|(call, outcome)| !self.is_silent(*call, outcome));
        told.filter_map(|(_, outcome)| outcome.caught).max()
    }

    /// Takes the calls' results out of the rows that differ.
    pub(super) fn other_results(&self, differences: &mut [Vec<Row>; 2]) -> Vec<OtherResult> {
        let (tables, mut results) = (self.recipe.schema.tables.len(), Vec::new());
        for call in 0..self.recipe.calls() {
            let is_own = |(table, _): &mut Row| {
                table.checked_sub(tables).is_some_and(|nth| nth % MAX_CALLS == call)
            };
            let show = |(_, values): Row| {
                Answer::Rows(Vec::from_iter((!values.is_empty()).then_some(values))).to_string()
            };
            let [extra, missing]: [Vec<String>; 2] =
                differences.each_mut().map(|rows| rows.extract_if(.., is_own).map(show).collect());
            if !extra.is_empty() || !missing.is_empty() {
                results.push(OtherResult { call: self.name_call(call), extra, missing });
            }
        }
        results
    }
}

/// Lists the committed rows, and then the calls' results. A result without rows is one row without values.
pub(super) fn all_rows(schema: &Schema, end: &Server, outcomes: &[(usize, Outcome)]) -> Vec<Row> {
    let mut rows = end.committed_rows();
    for (call, outcome) in outcomes {
        for (nth, result) in outcome.results.iter().enumerate() {
            let table = schema.tables.len() + nth * MAX_CALLS + call;
            rows.extend(result.iter().map(|row| (table, row.clone())));
            rows.extend(result.is_empty().then_some((table, Vec::new())));
        }
    }
    rows
}
