//! The rows that `SKIP LOCKED` has passed over, and those that were picked where SQL leaves their order open. A serial
//! order may do the same.

use std::hash::{Hash, Hasher};

use super::rows::Spot;
use super::run::Run;
use super::{Server, Session, Unhashed};

/// A session, the step of its call, and the key of a row.
type Skip = (Session, Option<usize>, Spot);

/// A sorted set. It is empty without the serial check, and then adds nothing to a fingerprint.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Skips(Vec<Skip>);

impl Hash for Skips {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|skip| skip.hash(state));
    }
}

impl Skips {
    pub(super) fn add(&mut self, others: &Skips) {
        others.0.iter().for_each(|skip| super::add(&mut self.0, skip.clone()));
    }
}

impl Server {
    /// Returns a copy that passes over the rows which the committed transactions of `other` did. `None` if there are none.
    pub(crate) fn skipping_like(&self, other: &Server) -> Option<Server> {
        let copy = || Server { forced_skips: Unhashed(other.skips.clone()), ..self.clone() };
        (!other.skips.0.is_empty()).then(copy)
    }

    /// Tells whether a committed transaction has picked a row.
    pub(crate) fn has_picked(&self) -> bool {
        self.skips.0.iter().any(|(.., spot)| spot.index == usize::MAX)
    }
}

impl Run<'_> {
    pub(super) fn note_skip(&mut self, spot: &Spot) {
        self.note_row(self.schema.key_at(spot));
    }

    pub(super) fn note_row(&mut self, key: Spot) {
        if self.server.writers.are_noted() {
            let skip = (self.session, self.sql.command.step, key);
            super::add(&mut self.own_mut().work.skips.0, skip);
        }
    }

    pub(super) fn must_skip(&self, spot: &Spot) -> bool {
        self.forced_pick(&[self.schema.key_at(spot)]).is_some()
    }

    /// Finds the first of some rows that this statement has skipped or picked in the run that a serial order follows.
    pub(super) fn forced_pick(&self, keys: &[Spot]) -> Option<usize> {
        let Unhashed(Skips(forced)) = &self.server.forced_skips;
        keys.iter()
            .position(|key| forced.contains(&(self.session, self.sql.command.step, key.clone())))
    }
}
