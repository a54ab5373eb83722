//! Checks that ids which do not rise are only other names for those of a serial order.
//!
//! They are not if the SQL picks a row by them: `MAX(id)` then finds an earlier call's row, which no serial order does.

use super::Agreement;
use super::renumber::RunResult;
use super::replay::replay;
use crate::server::Draw;
use crate::tree::{Likeness, Place};

/// The distance between the trial ids. A step of one from its multiples changes no usual quotient, such as `id / 10`.
const SPACING: i128 = 30;

/// A draw by its place, a column in which a value follows its id, and whether that value is known to change.
type Influence = (usize, Place, Likeness);

impl RunResult<'_> {
    /// Compares the values that follow each id, if `order` has the `planned` ids and if it has the `rising` ones.
    pub(super) fn same_influence(
        &self,
        order: &[usize],
        planned: &[Draw],
        rising: &[Draw],
    ) -> Option<Agreement> {
        let [planned, rising] = [self.spaced(planned)?, self.spaced(rising)?];
        if planned == rising {
            return Some(Agreement::Same);
        }
        let (ours, theirs) = (self.influences(order, &planned)?, self.influences(order, &rising)?);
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
    fn influences(&self, order: &[usize], draws: &[Draw]) -> Option<Vec<Influence>> {
        let rows_with = |draws: &[Draw]| {
            let end = replay(self.recipe, self.start.with_ids(draws), order)?;
            (end.writers() == self.end.writers()).then(|| end.committed_rows())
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
