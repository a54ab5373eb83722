//! Foreign keys that are `DEFERRABLE INITIALLY DEFERRED`: `COMMIT` looks for the parents, and may wait for them.

use std::hash::{Hash, Hasher};

use super::super::rows::{Row, Spot};
use super::super::run::{Attempt, Run};
use crate::tree::{Datum, ForeignKey};

/// The checks that are due at `COMMIT`, in order: a row, and the place of its foreign key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in super::super) struct Deferred(Vec<(Spot, usize)>);

/// Without checks, a state keeps the fingerprint that scripts expect.
impl Hash for Deferred {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|check| check.hash(state));
    }
}

impl Run<'_> {
    pub(super) fn is_deferred(&self, foreign: &ForeignKey) -> bool {
        foreign.is_deferred && self.own().is_explicit
    }

    /// Queues the checks of a row's next version, in place of those of its last. The keys of `checked` need none.
    pub(super) fn defer(&mut self, key: &Spot, checked: Option<&Row>, new: Option<&Row>) {
        self.own_mut().work.deferred.0.retain(|(row, _)| row != key);
        let Some(new) = new else { return };
        for (nth, foreign) in self.schema.tables[key.table].foreign_keys.iter().enumerate() {
            let value = &new[foreign.column];
            let is_new = checked.is_none_or(|old| old[foreign.column] != *value);
            if self.is_deferred(foreign) && is_new && *value != Datum::Null {
                self.own_mut().work.deferred.0.push((key.clone(), nth));
            }
        }
    }

    /// Runs the checks that are left. At read committed, each has a snapshot of its own.
    pub(in super::super) fn check_deferred(&mut self) -> Attempt<()> {
        for (key, nth) in self.own().work.deferred.0.clone() {
            let foreign = &self.schema.tables[key.table].foreign_keys[nth];
            self.renew_snapshot()?;
            let parent = self
                .current(&key)
                .map(|row| (self.schema.referenced(foreign), row[foreign.column].clone()));
            self.lock_parents(key.table, parent.as_slice())?;
        }
        Ok(())
    }
}
