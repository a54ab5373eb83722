//! The kinds of faults.

/// A fault that a search may use. Undoing one is free, at any later moment or never.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    Crash,
    Pause,
    /// Of a link, in one direction.
    Cut,
    Drop,
    Duplicate,
    Delay,
    /// The time of day jumps forward, to when a timer that waits for it is due, or to a date that it is compared with.
    Jump,
    /// A clock runs at twice or half its speed.
    Skew,
}

impl Fault {
    /// In the order in which they are tried.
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

    /// Tells whether it happens to a node, rather than to a link or a message.
    #[doc(hidden)]
    pub const fn is_of_a_node(self) -> bool {
        matches!(self, Fault::Crash | Fault::Pause | Fault::Jump | Fault::Skew)
    }

    /// Singular and plural.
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
