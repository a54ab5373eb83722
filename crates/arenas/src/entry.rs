//! The definitions of arenas and protocols.

use faultline_kernel::text::Text;

use crate::event::Verb;
use crate::ledger::{Law, Payment};
use crate::settings::{Knobs, Settings};
use crate::simulation::Simulation;
use crate::trial::Trials;

/// A workload and its laws, shared by protocols that solve the same problem.
pub struct Arena {
    /// The arena's name in scripts.
    pub id: &'static str,
    /// The arena's heading on the page.
    pub title: Text,
    /// The laws that runs are checked against, the most serious first.
    pub laws: &'static [Law],
    /// The kinds of events that scripts can name, as in `when worker-a acquires`.
    pub verbs: &'static [&'static Verb],
    /// The template for a payment's name, such as `Order {id}`.
    pub payment: Text,
    /// The template for an account's name on the scoreboard, such as `{owner}`.
    pub account: Text,
    /// The legend for the bars on the diagram's lanes.
    pub bars: Text,
    /// Describes a payment's current outcome.
    pub outcome: fn(&Payment) -> Outcome,
    /// The fault scenarios with which every protocol of the arena is tested.
    pub trials: &'static Trials,
    /// The source files of the rules that the protocols share, relative to the arena's folder.
    pub sources: &'static [&'static str],
}

/// A description of a payment's outcome, such as `charged {times} times`.
pub struct Outcome {
    pub text: Text,
    pub is_bad: bool,
}

#[derive(Debug)]
pub struct Name {
    pub id: &'static str,
    pub title: Text,
}

/// A protocol's definition: its name, its settings, and how to build its nodes.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// The arena whose workload the protocol runs.
    pub arena: &'static Arena,
    /// The protocol's name in scripts.
    pub id: &'static str,
    /// A description of the protocol, in a sentence or two.
    pub gloss: Text,
    /// The settings that scripts can change.
    pub knobs: Knobs,
    /// The source files of the protocol's rules, relative to its arena's folder.
    pub sources: &'static [&'static str],
    /// Builds the simulation, usually by the arena's `open`.
    pub open: fn(&Settings) -> Simulation,
}

impl PartialEq for Arena {
    fn eq(&self, other: &Arena) -> bool {
        self.id == other.id
    }
}

impl Eq for Arena {}

impl std::fmt::Debug for Arena {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.id)
    }
}
