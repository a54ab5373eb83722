//! State that was added to a released protocol.

use std::hash::{Hash, Hasher};

/// A value that is hashed only if it differs from its default. Scripts that never set it keep their fingerprints.
///
/// Two adjacent fields must not have the same `Rare` type, because the hash would not show which of them is set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rare<T>(pub T);

impl<T: Copy> Rare<T> {
    /// Replaces the value with `given`, or keeps it if that is `None`.
    pub fn update(&mut self, given: Option<T>) {
        self.0 = given.unwrap_or(self.0);
    }
}

impl<T: Default + PartialEq + Hash> Hash for Rare<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 != T::default() {
            self.0.hash(state);
        }
    }
}
