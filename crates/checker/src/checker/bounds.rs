//! Bounds of a search.

/// Where a search gives up. A verdict that a bound prevents is
/// [`Unfinished`](super::Verdict::Unfinished), never `Holds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Bounds {
    /// States this many actions away from the start are checked, but not expanded.
    pub depth: u32,
    /// The most distinct states.
    pub states: u32,
    /// The most memory.
    pub bytes: u64,
}

impl Bounds {
    /// States are numbered with 32 bits, and the last number stands for "none".
    pub const NONE: Bounds = Bounds { depth: u32::MAX, states: u32::MAX, bytes: u64::MAX };
}
