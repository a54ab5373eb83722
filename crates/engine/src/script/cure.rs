//! `cure set fencing on`: the script's rules again, with one thing changed.

use faultline_kernel::{Action, Span};

use super::error::{ScriptError, Want};
use super::phrase::Phrase;
use super::vocabulary::Vocabulary;
use super::{Lined, Script, replay_line};
use crate::catalog::{Setup, find};
use crate::replay::renumber::Renumbering;
use crate::run::instruction::{Instruction, Move, Rule, Until};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cure {
    pub changes: Vec<Change>,
    /// The moves of the cured run.
    pub moves: Vec<Lined<Move>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Set {
        name: String,
        value: String,
    },
    /// Another protocol, by arena and name.
    Run(&'static str, &'static str),
    /// Restarts each crashed node after this time.
    Restart(Span),
    /// Adds rules to the run.
    Rules(Vec<Rule>),
    /// An alternative cure. It is applied separately, and its outcome is shown beside that of the first cure.
    Or(Box<Change>),
}

impl Script {
    /// Returns the cured run as a script without lesson texts or expectations, or `None` if there is no cure.
    ///
    /// If the script says `replay faults`, this plays both runs to find the moments of the faults.
    pub fn cured(&self) -> Option<Script> {
        if self.replays_faults() { self.cured_by_replay() } else { self.cured_by_rules() }
    }

    /// Returns the cured run with only the first run's rules. Plays nothing.
    pub(super) fn cured_by_rules(&self) -> Option<Script> {
        let cure = self.task.cure.as_ref()?;
        let (setup, rules) = (cure.setup(&self.setup), cure.rules(&self.setup, &self.rules));
        let cured = Script::new(setup, rules, Vec::new());
        Some(Script { title: self.title.clone(), moves: cure.moves.clone(), ..cured })
    }

    /// Returns a copy of this script for each `cure or` line, with that alternative as its only cure.
    pub fn with_other_cures(&self) -> impl Iterator<Item = Script> {
        let changes = self.task.cure.iter().flat_map(|cure| &cure.changes);
        changes.filter(|it| matches!(it, Change::Or(_))).map(|change| {
            let moves = vec![Lined { line: 0, what: Move::Play(Until::Quiet) }];
            let mut script = self.clone();
            let mut changes = vec![change.itself().clone()];
            changes.extend(self.replays_faults().then_some(replay_line::MARK));
            script.task.cure = Some(Cure { changes, moves });
            script
        })
    }
}

/// Applies changes to a setup. Ignores settings that the setup lacks, as the script may run under another protocol.
pub(crate) fn changed(setup: &Setup, changes: &[Change]) -> Setup {
    let mut setup = setup.clone();
    for change in changes {
        match change {
            Change::Set { name, value } => {
                let _ = setup.settings.set(name, value);
            }
            Change::Run(arena, id) => {
                setup = find(arena, id).map_or(setup.clone(), |entry| setup.under(entry));
            }
            Change::Restart(_) | Change::Rules(_) | Change::Or(_) => {}
        }
    }
    setup
}

impl Cure {
    pub(super) fn setup(&self, setup: &Setup) -> Setup {
        changed(setup, &self.changes)
    }

    pub(super) fn rules(&self, setup: &Setup, rules: &[Rule]) -> Vec<Rule> {
        let numbers = Renumbering::between(&setup.open(), &self.setup(setup).open());
        let mut rules: Vec<Rule> = rules.iter().filter_map(|rule| numbers.rule(rule)).collect();
        for change in &self.changes {
            match change {
                Change::Restart(after) => {
                    let crashes = |rule: &&mut Rule| {
                        matches!(
                            rule.instruction,
                            Instruction::Do(Action::Crash { .. } | Action::CrashSending { .. })
                        )
                    };
                    rules.iter_mut().filter(crashes).for_each(|rule| rule.lasts = Some(*after));
                }
                Change::Rules(more) => rules.extend_from_slice(more),
                Change::Set { .. } | Change::Run(..) | Change::Or(_) => {}
            }
        }
        rules
    }
}

impl Change {
    /// Returns the change without its `or`.
    pub fn itself(&self) -> &Change {
        if let Change::Or(change) = self { change } else { self }
    }

    pub(super) fn line(&self, words: &Vocabulary) -> String {
        match self {
            Change::Rules(rules) => format!("cure {}", words.rules(rules).concat()),
            Change::Set { name, value } => format!("cure set {name} {value}"),
            Change::Run(arena, id) => format!("cure run {arena}/{id}"),
            Change::Restart(after) => format!("cure restart {after}"),
            Change::Or(change) => change.line(words).replacen("cure", "cure or", 1),
        }
    }
}

/// Parses `cure set fencing on`, `cure run lock/redis`, `cure restart 12s` or `cure at 5s resume worker-a`. Each may
/// also begin with `cure or`.
pub(super) fn cure_line(mut phrase: Phrase<'_, '_>, setup: &Setup) -> Result<Change, ScriptError> {
    phrase.words.take();
    if phrase.words.peek_text() != "or" {
        return change(phrase, setup);
    }
    phrase.words.take();
    Ok(Change::Or(Box::new(change(phrase, setup)?)))
}

pub(super) fn change(mut phrase: Phrase<'_, '_>, setup: &Setup) -> Result<Change, ScriptError> {
    match phrase.words.peek_text() {
        "set" => {
            let mut set = setup.clone();
            let name = super::parse::setting_line(phrase.words, &mut set)?;
            let value = set.settings.iter().find(|it| it.name == name);
            let value = value.map(|it| it.value.to_string()).unwrap_or_default();
            Ok(Change::Set { name, value })
        }
        "run" => {
            let entry = super::parse::run_line(phrase.words, &[])?.entry;
            Ok(Change::Run(entry.arena.id, entry.id))
        }
        "restart" => {
            phrase.words.take();
            let after = phrase.span()?;
            phrase.words.end()?;
            Ok(Change::Restart(after))
        }
        "at" | "when" => {
            let rules = super::parse::rule_line(phrase)?;
            // Clear the line number: it counts when rules are compared, and may change when the script is printed.
            Ok(Change::Rules(rules.into_iter().map(|rule| Rule { line: 0, ..rule }).collect()))
        }
        _ => Err(phrase.words.expected(Want::Change)),
    }
}
