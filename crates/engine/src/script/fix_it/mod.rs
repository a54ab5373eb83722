//! Fix it: the fixes that a lesson offers, and the attack that judges them.
//!
//! The lines of Fix it do not affect the run, and adding a field to the public [`Script`] would be a breaking change.
//! So [`Script::parse`] only checks them, and a [`FixableScript`] holds them.

mod flaw;
mod read;
#[cfg(test)]
mod tests;

use faultline_arenas::ledger::Law;
use faultline_kernel::Span;
use faultline_kernel::text::Said;

use super::cure::changed;
use super::{Change, Cure, Script, ScriptErrors};
use crate::catalog::Setup;
use crate::explore::Fault;
use crate::run::instruction::{Move, Until};

pub(super) use flaw::BESIDE_SEQUELS;
pub(super) use read::Lines;

/// A script with its Fix it exercise, if it has one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixableScript {
    pub script: Script,
    pub fix_it: Option<FixIt>,
}

/// A lesson's candidate fixes, and the goal and attack by which all of them are judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixIt {
    pub goal: Goal,
    pub(crate) attack: Attack,
    pub remains: Vec<Remains>,
    /// The two to four candidate fixes, in the script's order.
    pub fixes: Vec<Fix>,
    /// Whether the script has the line `replay faults`.
    pub(crate) replays_faults: bool,
}

/// The law that a fix must keep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    pub law: Law,
    /// The goal in the author's words; may be empty.
    pub text: Said,
}

/// The search that each fix must survive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Attack {
    pub(crate) faults: AllowedFaults,
    /// The `attack set` lines.
    pub(crate) settings: Vec<Change>,
    /// Whether a crash may last for ever. A fix then fails if it blocks.
    pub(crate) blocking: bool,
    /// The number of steps of the lesson's run that are played before the search starts.
    pub(crate) after: Option<u32>,
}

/// The faults of a search: `1 pause crash of worker-a`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AllowedFaults {
    /// The maximum number of faults of all kinds together.
    pub(crate) most: u8,
    /// The kinds of faults that the line names. If it names none, all kinds except clock faults.
    pub(crate) kinds: Vec<Fault>,
    /// The nodes that may fail, or an empty list if all may. They are given by name, as a fix's protocol may number
    /// them differently or lack some.
    pub(crate) victims: Vec<String>,
}

/// A problem that a good fix may leave, as it is another lesson's subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remains {
    /// The id of the lesson about this problem. The engine cannot check that such a lesson exists.
    pub lesson: String,
    pub(crate) law: Law,
    /// The faults with which to search for the problem, or `None` to use those of the attack.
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
    /// The explanation of the fix's result and of its cost; may be empty.
    pub because: Said,
}

/// The result that the author expects for a fix. The learner is shown the search's actual result.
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

impl FixIt {
    /// Creates an exercise that has only a goal.
    pub(crate) fn of_law(law: Law) -> FixIt {
        FixIt {
            goal: Goal { law, text: Said::default() },
            attack: Attack::default(),
            remains: Vec::new(),
            fixes: Vec::new(),
            replays_faults: false,
        }
    }
}

impl Fix {
    pub fn new(name: &str, changes: Vec<Change>) -> Fix {
        Fix { name: name.into(), changes, ..Fix::default() }
    }

    /// Creates an untitled fix that changes `from` into `to`.
    pub fn between(from: &Setup, to: &Setup) -> Fix {
        let run =
            (from.entry.id != to.entry.id).then_some(Change::Run(to.entry.arena.id, to.entry.id));
        let inherited = from.under(to.entry).settings;
        let set = to.settings.iter().filter(|it| inherited.get(it.name) != Some(it.value));
        let set = set.map(|it| Change::Set { name: it.name.into(), value: it.value.to_string() });
        Fix { changes: run.into_iter().chain(set).collect(), ..Fix::default() }
    }

    pub fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// Names the settings that the fix sets.
    pub fn settings(&self) -> Vec<String> {
        let name = |change: &Change| match change {
            Change::Set { name, .. } => Some(name.clone()),
            _ => None,
        };
        self.changes.iter().filter_map(name).collect()
    }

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

    /// Returns the script and the exercise by which this fix is judged. If the fix restarts nodes, both are changed so
    /// that no crash lasts for ever.
    pub fn terms(&self, lesson: &Script, fix_it: &FixIt) -> (Script, FixIt) {
        let Some(after) = self.restart() else { return (lesson.clone(), fix_it.clone()) };
        let cure = Cure { changes: vec![Change::Restart(after)], moves: Vec::new() };
        let (rules, mut moves) = if fix_it.replays_faults {
            let run = lesson.replay(&cure);
            (run.rules().to_vec(), run.moves(run.len()))
        } else {
            (cure.rules(&lesson.setup, &lesson.rules), Vec::new())
        };
        moves.push(Move::Play(Until::Quiet));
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

    /// Returns the word that follows `answer` in a script.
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
pub const fn fault_names(fault: Fault) -> (&'static str, &'static str) {
    match fault {
        Fault::Jump => ("jump", "jumps"),
        Fault::Skew => ("skew", "skews"),
        _ => fault.words(),
    }
}
