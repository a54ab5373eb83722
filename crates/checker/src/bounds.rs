//! Bounds of a search.

/// The limits at which a search stops. If a limit prevents a verdict, the result is
/// [`Unfinished`](crate::Verdict::Unfinished), never `Holds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Bounds {
    /// The maximum depth. States this many actions away from the start are checked, but not expanded.
    pub depth: u32,
    /// The maximum number of distinct states.
    pub states: u32,
    /// The maximum memory use, as the search estimates it.
    pub bytes: u64,
}

impl Bounds {
    /// The widest possible bounds. States are numbered with 32 bits, and the last number is reserved for "no state".
    pub const NONE: Bounds = Bounds { depth: u32::MAX, states: u32::MAX, bytes: u64::MAX };
}
