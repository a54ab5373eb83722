//! Faults that every protocol of an arena is put to.

use crate::ledger::Law;
use crate::text::Text;

pub struct Trials {
    pub title: Text,
    pub gloss: Text,
    /// What is set in all of them, and what the customer asks for, as a script has it.
    pub script: &'static str,
    /// What must not happen to the payment.
    pub laws: &'static [Law],
    /// A switch whose cure hides other mistakes.
    pub hides: Option<&'static str>,
    pub all: &'static [Trial],
    pub costs: Option<Costs>,
}

/// What the protocols cost when nothing goes wrong.
pub struct Costs {
    pub title: Text,
    pub gloss: Text,
    /// Switches whose values differ in what they cost.
    pub varies: &'static [&'static str],
    pub columns: &'static [Column],
}

pub struct Column {
    pub name: &'static str,
    pub title: Text,
    pub measure: Measure,
}

/// What is measured in a run without faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// Getting the lock, while others want it or not.
    Lock { contended: bool },
    /// Messages between the transfer service, the banks, and whoever helps them.
    Messages,
    /// How many of them follow from each other, one after the other.
    Delays,
    /// How often a node waits for its disk.
    ForcedWrites,
    /// For how long an account is locked.
    Locked,
    /// How long a pool takes for a batch, if its first worker is so many times slower.
    Batch { slower: u8 },
    /// How often the database is asked for a balance while nine people look at it: all at once, or when the cached one has
    /// expired.
    Reads { expired: bool },
    /// How often it is asked again for nine balances after a cache node has joined.
    Moves,
}

#[derive(Debug)]
pub struct Trial {
    pub name: &'static str,
    /// Short enough for the head of a column.
    pub title: Text,
    /// As a script has it. `{server}` is the protocol's first server, `{next}` its second, and `{partner}`
    /// whom a client talks to. A protocol without them is not put to it.
    pub rules: &'static str,
}

impl PartialEq for Trial {
    fn eq(&self, other: &Trial) -> bool {
        self.name == other.name
    }
}
