//! What arenas and protocols say of themselves.

use super::event::Verb;
use super::settings::{Knobs, Settings};
use super::simulation::Simulation;
use super::trial::Trials;
use crate::ledger::{Law, Payment};
use crate::text::Text;

/// A workload that protocols are swapped in, and what its runs are judged by.
pub struct Arena {
    /// As scripts write it.
    pub id: &'static str,
    pub title: Text,
    /// Most serious first.
    pub laws: &'static [Law],
    pub verbs: &'static [&'static Verb],
    /// What is paid here: `Order {id}`.
    pub payment: Text,
    /// An account on the scoreboard: `{owner}`.
    pub account: Text,
    /// What the bars on the diagram's lanes show.
    pub bars: Text,
    /// What has become of a payment.
    pub outcome: fn(&Payment) -> Outcome,
    pub trials: &'static Trials,
    /// The files of the rules that its protocols share, in its folder.
    pub sources: &'static [&'static str],
    /// Its protocols by name, even those that this program does not have.
    pub names: &'static [Name],
    pub protocols: &'static [&'static [Entry]],
    pub notes: &'static [&'static Notes],
}

/// What there is to know about protocols besides.
#[derive(Clone, Copy, Debug)]
pub struct Notes {
    /// What is not modelled, a sentence each. Empty in the page's program, which loads them later.
    pub limits: &'static [Text],
    /// Terms, each with its explanation. Empty in the page's program, which loads the glossary later.
    pub glossary: &'static [(Text, Text)],
}

impl Notes {
    pub const NONE: Notes = Notes { limits: &[], glossary: &[] };
}

/// What has become of a payment: `charged {times} times`.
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
    /// The workload that it runs under.
    pub arena: &'static Arena,
    /// As scripts write it.
    pub id: &'static str,
    /// What it does, in a sentence or two.
    pub gloss: Text,
    /// The settings that scripts can change.
    pub knobs: Knobs,
    /// The files of its rules, in its arena's folder.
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

/// The list of an arena's protocols. A line names a module, and the protocols that it makes: as scripts
/// write them, in English, in Chinese. The module has their `ENTRIES` and `NOTES`. It is declared outside
/// of the list, because `cargo fmt` does not look into macros.
macro_rules! protocols {
    ($($module:ident = $(($id:literal, $en:literal, $zh:literal)),+;)+) => {
        const NAMES: &[$crate::protocols::Name] = &[$($($crate::protocols::Name {
            id: $id,
            title: $crate::text::Text::new($en, $zh),
        },)+)+];
        static PROTOCOLS: &[&[$crate::protocols::Entry]] = &[$($module::ENTRIES,)+];
        const NOTES: &[&$crate::protocols::Notes] = &[&words::NOTES, $(&$module::NOTES,)+];
    };
}
pub(super) use protocols;

/// Makes the [`Notes`] that the files in `glossary/` give to a module.
macro_rules! notes {
    ($module:literal) => {{
        #[allow(unused_imports, reason = "the page's lists are empty")]
        use $crate::text::Text;
        include!(concat!(env!("OUT_DIR"), "/terms/", $module, "/notes.rs"))
    }};
}
pub(super) use notes;
