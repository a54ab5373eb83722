//! Fix it: the fixes that a lesson offers, and the attack that judges them.
//!
//! These lines change nothing about the run, and the public [`Script`] cannot gain a field. So [`Script::parse`] only
//! checks them, and a [`FixableScript`] holds them.

mod flaw;
mod read;
#[cfg(test)]
mod tests;

pub(super) use flaw::BESIDE_SEQUELS;
pub(super) use read::Lines;

use super::cure::changed;
use super::{Change, Cure, Script, ScriptErrors};
use crate::catalog::Setup;
use crate::engine::explore::Fault;
use crate::engine::instruction::{Move, Until};
use crate::kernel::Span;
use crate::ledger::Law;
use crate::text::Said;

/// A script with its Fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixableScript {
    pub script: Script,
    pub fix_it: Option<FixIt>,
}

/// A lesson's candidate fixes, and the terms on which all of them are judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixIt {
    pub goal: Goal,
    pub(crate) attack: Attack,
    pub remains: Vec<Remains>,
    /// Two to four, as written.
    pub fixes: Vec<Fix>,
}

/// The law that a fix must keep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    pub law: Law,
    /// The goal in the author's words; may be empty.
    pub text: Said,
}

/// The search that each fix must stand.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Attack {
    pub(crate) faults: AllowedFaults,
    /// The `attack set` lines.
    pub(crate) settings: Vec<Change>,
    /// Whether a crash may last for ever, and blocking fails.
    pub(crate) blocking: bool,
    /// The steps of the lesson's run that come before the search.
    pub(crate) after: Option<u32>,
}

/// The faults of a search: `1 pause crash of worker-a`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AllowedFaults {
    /// The limit for all kinds together.
    pub(crate) most: u8,
    /// The kinds as written. If the line names none, all but those of clocks.
    pub(crate) kinds: Vec<Fault>,
    /// Nodes by name, as a fix's protocol may number them otherwise or lack some. Empty for all.
    pub(crate) victims: Vec<String>,
}

/// A problem that a good fix may leave, as it is another lesson's subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remains {
    /// That lesson's id. The engine knows no lessons, so it may name none.
    pub lesson: String,
    pub(crate) law: Law,
    /// `None` for the attack's own.
    pub(crate) faults: Option<AllowedFaults>,
}

/// A candidate fix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fix {
    /// The `key` of `fix[key]`, or else the fix's number, from 1.
    pub name: String,
    pub title: Said,
    /// One or more of [`Change::Set`], [`Change::Run`] and [`Change::Restart`].
    pub(crate) changes: Vec<Change>,
    pub expected: Option<Expected>,
    /// The reason for its answer, and its cost; may be empty.
    pub because: Said,
}

/// The answer that an author expects for a fix. A learner gets the search's instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    Fails,
    Broken,
    Remains,
    Holds,
}

impl FixableScript {
    pub fn parse(text: &str) -> Result<FixableScript, ScriptErrors> {
        super::parse::parse(text, None, &[]).map(|(first, _)| first)
    }
}

impl Fix {
    /// Applies the fix to a lesson's setup.
    pub fn setup(&self, setup: &Setup) -> Setup {
        changed(setup, &self.changes)
    }

    /// Returns the time after which the fix restarts a crashed machine.
    pub fn restart(&self) -> Option<Span> {
        self.changes.iter().find_map(|change| match change {
            Change::Restart(after) => Some(*after),
            _ => None,
        })
    }

    /// Returns the lesson and the terms on which the fix is judged. With a restart, no crash lasts for ever.
    pub fn terms(&self, lesson: &Script, fix_it: &FixIt) -> (Script, FixIt) {
        let Some(after) = self.restart() else { return (lesson.clone(), fix_it.clone()) };
        let cure = Cure { changes: vec![Change::Restart(after)], moves: Vec::new() };
        let (rules, moves) =
            (cure.rules(&lesson.setup, &lesson.rules), vec![Move::Play(Until::Quiet)]);
        let attack = Attack { blocking: false, ..fix_it.attack.clone() };
        (Script::new(lesson.setup.clone(), rules, moves), FixIt { attack, ..fix_it.clone() })
    }
}

impl Attack {
    /// Applies those of the attack's settings that the setup's protocol has.
    pub(crate) fn setup(&self, setup: &Setup) -> Setup {
        changed(setup, &self.settings)
    }
}

impl Expected {
    const ALL: [Expected; 4] =
        [Expected::Fails, Expected::Broken, Expected::Remains, Expected::Holds];

    /// Returns the word after `answer`.
    pub const fn name(self) -> &'static str {
        match self {
            Expected::Fails => "fails",
            Expected::Broken => "broken",
            Expected::Remains => "remains",
            Expected::Holds => "holds",
        }
    }
}

/// Names a kind of fault by the instruction that causes it, in singular and plural.
const fn fault_names(fault: Fault) -> (&'static str, &'static str) {
    match fault {
        Fault::Jump => ("jump", "jumps"),
        Fault::Skew => ("skew", "skews"),
        _ => fault.words(),
    }
}
