//! The kinds of faults.

/// A fault that a search may inject. Recovery does not count as a fault, and may happen at any later time or never.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// A node loses its memory, its timers and its unsynced writes.
    Crash,
    /// A node stops but keeps its memory, as in a long garbage collection.
    Pause,
    /// A link is cut in one direction.
    Cut,
    /// A message is lost.
    Drop,
    /// A message arrives twice. This cannot happen on a FIFO link.
    Duplicate,
    /// A message arrives late, or all messages on one wire do.
    Delay,
    /// A node's wall clock jumps forward, to the time when a wall-clock timer is due or to a date that the clock is
    /// compared with.
    Jump,
    /// A clock runs at twice or half its speed.
    Skew,
}

impl Fault {
    /// All faults, in the order in which a search tries them.
    pub const ALL: [Fault; 8] = [
        Fault::Crash,
        Fault::Pause,
        Fault::Cut,
        Fault::Drop,
        Fault::Duplicate,
        Fault::Delay,
        Fault::Jump,
        Fault::Skew,
    ];

    /// Tells whether the fault hits a node, rather than a link or a message.
    pub const fn is_of_a_node(self) -> bool {
        matches!(self, Fault::Crash | Fault::Pause | Fault::Jump | Fault::Skew)
    }

    /// Returns the fault's English name, in the singular and the plural.
    pub const fn words(self) -> (&'static str, &'static str) {
        match self {
            Fault::Crash => ("crash", "crashes"),
            Fault::Pause => ("pause", "pauses"),
            Fault::Cut => ("cut", "cuts"),
            Fault::Drop => ("drop", "drops"),
            Fault::Duplicate => ("duplicate", "duplicates"),
            Fault::Delay => ("delay", "delays"),
            Fault::Jump => ("clock jump", "clock jumps"),
            Fault::Skew => ("skewed clock", "skewed clocks"),
        }
    }
}
