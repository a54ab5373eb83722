//! The fault scenarios with which every protocol of an arena is tested.

use faultline_kernel::text::Text;

use crate::ledger::Law;

pub struct Trials {
    pub title: Text,
    pub gloss: Text,
    /// The script lines that all trials share: the settings and the customer's requests.
    pub script: &'static str,
    /// The laws that each trial is checked against.
    pub laws: &'static [Law],
    /// A switch whose safe value hides other mistakes, such as `fencing`. They are tried together with its mistake.
    pub hides: Option<&'static str>,
    pub all: &'static [Trial],
    pub costs: Option<Costs>,
}

/// A table of the protocols' costs in runs without faults.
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

/// A cost that is measured in a run without faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The cost of acquiring the lock, with or without contention.
    Lock { contended: bool },
    /// The number of messages between the transfer service, the banks and the protocol's other nodes.
    Messages,
    /// The number of message delays: the length of the chain of messages in which each causes the next.
    Delays,
    /// The number of times that a node waits for a disk sync.
    ForcedWrites,
    /// The time for which an account is locked.
    Locked,
    /// The time that a pool needs for a batch, if its first worker is slower by the factor `slower`.
    Batch { slower: u8 },
    /// The number of database reads when nine people view one balance. They view it all at once or, with `expired`,
    /// mostly just after the cached value has expired.
    Reads { expired: bool },
    /// The number of additional database reads for nine balances after a cache node has joined.
    Moves,
}

#[derive(Debug)]
pub struct Trial {
    pub name: &'static str,
    /// A title that is short enough for a column heading.
    pub title: Text,
    /// The faults, in script syntax. `{server}` is the protocol's first server, `{next}` its second server, and
    /// `{partner}` the node that a client talks to. A protocol that lacks such a node skips the trial. A rule with
    /// `{others}` is repeated for each node that it does not name.
    pub rules: &'static str,
}

impl PartialEq for Trial {
    fn eq(&self, other: &Trial) -> bool {
        self.name == other.name
    }
}
