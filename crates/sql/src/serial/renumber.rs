//! Decides about values that are computed from generated ids, by repeating a serial order with the ids of the run.
//!
//! `'INV-' || id` then comes out as in the run. A stale `MAX(id) + 1` does not, whichever call gets which id.

use super::outcomes::Counted;
use super::pattern::Fit;
use super::replay::SerialResult;
use super::{Agreement, Row};
use crate::Server;
use crate::server::Draw;
use crate::tree::{Comparer, Datum, MAX_ROWS, Recipe};

/// The most ids that are tried for the draws of one order.
const MAX_TRIES: usize = 2_000;

/// The end of a run, and the server from which the serial orders start.
pub(super) struct RunResult<'r> {
    pub recipe: &'r Recipe,
    pub comparer: Comparer<'r>,
    pub start: &'r Server,
    pub end: &'r Server,
    pub counted: Counted,
    pub rows: &'r [Row],
}

/// A draw of a serial order, with the ids that it may have had in the run.
struct OpenDraw {
    draw: Draw,
    /// Whether its row is still there at the end.
    has_row: bool,
    candidates: Vec<i128>,
}

impl RunResult<'_> {
    /// Returns the best agreement with any of the orders.
    pub(super) fn agreement(&self, orders: &[SerialResult]) -> Agreement {
        let mut best = Agreement::Different;
        for serial in orders.iter().filter(|serial| self.counted.admit(serial)) {
            best = best.max(self.agreement_with(serial));
            if best == Agreement::Same {
                break;
            }
        }
        best
    }

    fn agreement_with(&self, serial: &SerialResult) -> Agreement {
        let pattern = &serial.rows;
        if pattern.computed_from.is_empty() {
            return pattern.agreement(self.rows, self.comparer);
        } else if pattern.matches(self.rows, Fit::lenient(self.comparer)) == Some(false) {
            return Agreement::Different;
        }
        let draws = serial.draws.iter().filter(|draw| pattern.computed_from.contains(&draw.table));
        let open: Vec<OpenDraw> = draws.filter_map(|draw| self.open(serial, *draw)).collect();
        let mut tries_left = MAX_TRIES;
        self.renumber(serial, &open, &mut Vec::new(), &mut tries_left)
    }

    fn open(&self, serial: &SerialResult, draw: Draw) -> Option<OpenDraw> {
        let (column, before) = self.start.last_id(draw.table)?;
        let has_id = |row: &Row, id| row.0 == draw.table && row.1[column] == Datum::whole(id);
        let own = serial.rows.rows.iter().find(|own| has_id(&own.row, draw.id));
        let candidates = if let Some(own) = own {
            let fit = Fit::lenient(self.comparer);
            let alike = self.rows.iter().filter(|row| own.fits(row, fit, &mut Vec::new()));
            let ids = alike.filter_map(|(_, values)| Some(values[column].number()?.units));
            ids.filter(|id| *id > before).collect()
        } else {
            // The run has wasted such an id too, or has not drawn it at all.
            let (_, last) = self.end.last_id(draw.table)?;
            let wasted =
                (before + 1..=last).filter(|id| !self.rows.iter().any(|row| has_id(row, *id)));
            wasted.take(MAX_ROWS).chain([last + draw.id - before]).collect()
        };
        Some(OpenDraw { draw, has_row: own.is_some(), candidates })
    }

    /// Compares the run with a serial order that uses the `planned` ids instead of its `rising` ids.
    /// Returns `None` if the order cannot run with them.
    fn agreement_with_ids(
        &self,
        serial: &SerialResult,
        planned: &[Draw],
        rising: &[Draw],
    ) -> Option<Agreement> {
        let result = serial.with_ids(self.recipe, self.start, planned)?;
        let agreement = result.rows.agreement(self.rows, self.comparer);
        if agreement == Agreement::Different || result.writers != serial.writers {
            return Some(Agreement::Different);
        }
        Some(agreement.min(self.same_influence(serial, planned, rising)?))
    }

    /// Tries each way to give ids to the draws that come after the `planned` ones.
    fn renumber(
        &self,
        serial: &SerialResult,
        open: &[OpenDraw],
        planned: &mut Vec<Draw>,
        tries_left: &mut usize,
    ) -> Agreement {
        let Some(next) = open.get(planned.len()) else {
            let rising: Vec<Draw> = open.iter().map(|open| open.draw).collect();
            return self
                .agreement_with_ids(serial, planned, &rising)
                .unwrap_or_else(|| serial.rows.agreement(self.rows, self.comparer));
        };
        let mut best = Agreement::Different;
        for &id in &next.candidates {
            // A counter gives out each id once, and a call gets rising ones.
            let clashes = planned.iter().zip(open).any(|(earlier, of)| {
                let must_rise = earlier.session == next.draw.session && of.has_row && next.has_row;
                earlier.table == next.draw.table
                    && (earlier.id == id || must_rise && earlier.id > id)
            });
            if clashes {
                continue;
            } else if *tries_left == 0 {
                return best.max(serial.rows.too_many_ids());
            }
            *tries_left -= 1;
            planned.push(Draw { id, ..next.draw });
            best = best.max(self.renumber(serial, open, planned, tries_left));
            planned.pop();
            if best == Agreement::Same {
                break;
            }
        }
        best
    }
}
