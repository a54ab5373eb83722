//! Checks that ids generated out of order are merely a renaming of a serial order's ids.
//!
//! They are not a renaming if the SQL picks a row by its id: `MAX(id)` then finds an earlier call's row, which cannot
//! happen in a serial order.

use super::Agreement;
use super::renumber::RunResult;
use super::replay::{SerialResult, replay};
use crate::server::Draw;
use crate::tree::{Likeness, Place};

/// The distance between the trial ids. Adding 1 to a multiple of it changes no common quotient, such as `id / 10`.
const SPACING: i128 = 30;

/// The index of a draw, a column whose value depends on the drawn id, and whether that value is known to change.
type Influence = (usize, Place, Likeness);

impl RunResult<'_> {
    /// Checks whether the same values depend on each id when an order runs with the `planned` ids and with the `rising`
    /// ids.
    pub(super) fn same_influence(
        &self,
        serial: &SerialResult,
        planned: &[Draw],
        rising: &[Draw],
    ) -> Option<Agreement> {
        let [planned, rising] = [self.spaced(planned)?, self.spaced(rising)?];
        if planned == rising {
            return Some(Agreement::Same);
        }
        let (ours, theirs) =
            (self.influences(serial, &planned)?, self.influences(serial, &rising)?);
        let agreement = |influence: &Influence| {
            let count = |all: &[Influence]| all.iter().filter(|other| *other == influence).count();
            match *influence {
                _ if count(&ours) == count(&theirs) => Agreement::Same,
                (_, _, Likeness::Different) => Agreement::Different,
                (_, place, _) => Agreement::Unknown(place),
            }
        };
        Some(ours.iter().chain(&theirs).map(agreement).min().unwrap_or(Agreement::Same))
    }

    /// Moves ids apart, and keeps their order.
    fn spaced(&self, draws: &[Draw]) -> Option<Vec<Draw>> {
        let spaced = |draw: &Draw| {
            let (_, before) = self.start.last_id(draw.table)?;
            let lower =
                draws.iter().filter(|other| other.table == draw.table && other.id <= draw.id);
            Some(Draw { id: (before / SPACING + lower.count() as i128) * SPACING, ..*draw })
        };
        draws.iter().map(spaced).collect()
    }

    /// Raises each id by one, and lists the values that change. `None` if the order fails with such ids.
    fn influences(&self, serial: &SerialResult, draws: &[Draw]) -> Option<Vec<Influence>> {
        let rows_with = |draws: &[Draw]| {
            let (end, _) = replay(
                self.recipe,
                self.start.with_ids(draws),
                &serial.order,
                &mut serial.picks.clone(),
            )?;
            self.counted.has_writers(end.writers()).then(|| end.committed_rows())
        };
        let (rows, mut all) = (rows_with(draws)?, Vec::new());
        for nth in 0..draws.len() {
            let mut raised = draws.to_vec();
            raised[nth].id += 1;
            for ((table, old), (_, new)) in rows.iter().zip(rows_with(&raised)?) {
                for (column, (old, new)) in old.iter().zip(&new).enumerate() {
                    let place = (*table, column);
                    let likeness = self.comparer.stored(place, [old, new], &mut |a, b, _| a == b);
                    all.extend((likeness != Likeness::Same).then_some((nth, place, likeness)));
                }
            }
        }
        Some(all)
    }
}
