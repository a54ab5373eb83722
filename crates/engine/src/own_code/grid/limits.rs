//! The limits of each search of a grid.

#[derive(Clone, Copy)]
pub struct Limits {
    pub states: usize,
    pub bytes: u64,
}

/// A limit that a search has reached.
#[derive(Clone, Copy)]
pub enum Limit {
    States(usize),
    Bytes(u64),
}

impl Limits {
    /// Enough states for four calls of ten statements, and the memory that browsers give a page without asking.
    pub const DEFAULT: Limits = Limits { states: 500_000, bytes: 512 << 20 };

    pub(super) fn reached(self, states: usize, bytes: u64) -> Option<Limit> {
        if states > self.states {
            Some(Limit::States(self.states))
        } else {
            (bytes > self.bytes).then_some(Limit::Bytes(self.bytes))
        }
    }
}
