//! The mistakes and limits that each protocol declares, and the [diagnosis](diagnose) that finds them in a run.
//!
//! A `.mistakes` file stands beside its protocol; `docs/mistakes.md` has the format.
//!
//! # Why mistakes are declared
//! A run shows what happened, but not what the design lacks. So the protocol says what can be wrong, and by which
//! steps one knows it. A replay with the mistake corrected then says whether it was wrong in this run.

mod clues;
mod diagnosis;
mod fix_line;
#[cfg(test)]
mod fix_tests;
mod fixes;
mod line;
mod parse;
mod run_facts;
pub mod weaknesses;

use std::sync::OnceLock;

use faultline_arenas::descriptor::Workload;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::{Setting, Value};
use faultline_engine::catalog::Setup;
use faultline_kernel::text::Text;
use serde::{Deserialize, Serialize};

use crate::listings::{Listings, condition_holds};
pub use clues::{ClueStep, Evidence};
pub use diagnosis::{GuiltyMistake, diagnose, diagnose_verdict};
pub(crate) use fixes::changed;
pub use fixes::{FixLesson, MistakeFixes};
pub use line::{GuiltyLine, MissingLine};
pub use parse::read;
pub use run_facts::CueFacts;
pub use weaknesses::{spot_plan, spot_planner};

/// The `.mistakes` files, each after a form feed and its name. The page gets them with `lessons.txt` instead.
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/mistakes.txt"));

/// The declarations, and the texts that they were read from.
static LOADED: OnceLock<(Vec<DeclaredMistake>, &str)> = OnceLock::new();

/// A mistake, or a limit of the design or of its model.
#[derive(Debug, Default)]
pub struct DeclaredMistake {
    pub id: MistakeId,
    pub kind: MistakeKind,
    /// The file and line of the declaration, such as `lock/redis:12`.
    pub origin: String,
    arena: &'static str,
    /// The ids of the protocols that have the mistake, or `*` for the whole arena.
    protocols: &'static str,
    /// The switch and the values that make the mistake, such as `release=delete`. Empty if no switch makes it.
    made_by: &'static str,
    /// Further terms about the settings, all of which must hold.
    condition: &'static str,
    /// The values of the switch that correct the mistake. If empty, the first that is not marked as a mistake.
    cures: &'static str,
    name: Option<Text>,
    /// The ids of the lessons that teach the mistake.
    lessons: &'static str,
    /// The places of the guilty line. The first that the listing has counts.
    lines: Vec<line::LinePlace>,
    cases: Vec<MistakeCase>,
    /// The attacks on its fixes, each with the protocols that it is for. The first that fits counts.
    attacks: Vec<(Vec<&'static str>, Workload)>,
    fixes: Vec<fix_line::FixLine<'static>>,
}

/// The source of a [`DeclaredMistake`]: the code, the design or the model.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum MistakeKind {
    /// The code or a setting is wrong.
    #[default]
    Mistake,
    /// The design does this harm even if it is built correctly.
    Limit,
    /// Real systems have a cure that the model leaves out.
    NotModelled,
}

/// The place of a [`DeclaredMistake`] in [`all`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MistakeId(usize);

/// One way in which a mistake does harm.
#[derive(Debug, Default)]
struct MistakeCase {
    /// The headline. It may use the clues' variables.
    sentence: Option<Text>,
    /// The names of the laws that break this way, or `safety` or `liveness` for all of that kind.
    laws: &'static str,
    /// A clause for the verdict on a fix that lets this harm through, such as `Redis must keep its counter`.
    caveat: Option<Text>,
    /// The steps that show the harm, in the order in which they happen.
    clues: Vec<clues::Clue>,
}

/// Reads the `.mistakes` files among `texts`. Only the first call has an effect.
pub fn load(texts: &'static str) {
    LOADED.get_or_init(|| (read(texts).unwrap_or_default(), texts));
}

/// Joins the files that were loaded, so that the page can pass them to a worker.
pub fn loaded_files() -> String {
    let files = LOADED.get().into_iter().flat_map(|(_, texts)| texts.split('\x0c'));
    let own =
        files.filter(|file| file.lines().next().is_some_and(|name| name.ends_with(".mistakes")));
    own.flat_map(|file| ["\x0c", file]).collect()
}

/// Writes out the declared fixes that a script only names. Returns `None` if it has no such references that fit.
pub fn with_declared_fixes(script: &str) -> Option<String> {
    fix_line::with_declared_fixes(script, &|| {
        all();
        loaded_files()
    })
}

/// Lists the declarations of all protocols. In a browser there are none until [`load`] has run.
pub fn all() -> &'static [DeclaredMistake] {
    if !cfg!(all(target_arch = "wasm32", feature = "browser")) {
        load(BUILT_IN);
    }
    LOADED.get().map_or(&[], |(all, _)| all)
}

/// Lists the mistakes that a setup makes, and the limits that it has. Those of the whole arena come last.
pub fn of(setup: &Setup) -> impl Iterator<Item = &'static DeclaredMistake> {
    let made = move |is_general: bool| {
        all()
            .iter()
            .filter(move |mistake| mistake.is_general() == is_general && mistake.is_in(setup))
    };
    made(false).chain(made(true))
}

/// Finds the mistake that a lesson teaches, given that lesson's setup.
pub fn taught_by(lesson: &str, setup: &Setup) -> Option<&'static DeclaredMistake> {
    of(setup).find(|mistake| mistake.lessons().any(|id| id == lesson))
}

/// Finds the line that causes the damage of a lesson or a review, given its setup and the listings of that setup.
pub fn line_to_blame(lesson: &str, setup: &Setup, listings: &Listings) -> Option<GuiltyLine> {
    match listings.to_blame(lesson) {
        Some(id) => Some(GuiltyLine { id, missing: None }),
        None => taught_by(lesson, setup)?.line(listings),
    }
}

impl MistakeId {
    pub fn get(self) -> Option<&'static DeclaredMistake> {
        all().get(self.0)
    }
}

impl DeclaredMistake {
    /// Returns the short name: the field's own, where it has one.
    pub fn name(&self) -> Text {
        self.name.unwrap_or(Text::new("", ""))
    }

    /// Tells whether this is a limit, of the design or of its model, and so nobody's mistake.
    pub fn is_limit(&self) -> bool {
        self.kind != MistakeKind::Mistake
    }

    /// Tells whether a switch makes the mistake, so that a replay can correct it.
    pub fn has_switch(&self) -> bool {
        !self.made_by.is_empty()
    }

    /// Tells whether the mistake is declared for a whole arena.
    pub fn is_general(&self) -> bool {
        self.protocols == "*"
    }

    pub fn lessons(&self) -> impl Iterator<Item = &'static str> {
        self.lessons.split_whitespace()
    }

    /// Chooses the lesson to offer for a run under `setup`: one on the same protocol, or else the first.
    pub fn lesson_for(&self, setup: &Setup) -> Option<&'static str> {
        let protocol = format!("{}/{}", setup.entry.arena.id, setup.entry.id);
        let is_on_protocol =
            |id: &&str| crate::scripts::find(id).is_some_and(|script| script.protocol == protocol);
        self.lessons().find(is_on_protocol).or(self.lessons().next())
    }

    /// Lists the sentences, for tests: each with whether it is a headline, and with the cues whose variables it may use.
    pub fn sentences(&self) -> Vec<(Text, bool, String)> {
        let mut all = Vec::new();
        for case in &self.cases {
            let required = case.clues.iter().filter(|clue| clue.role.is_required());
            let cues: String = required.map(|clue| clue.cue).collect();
            all.extend(case.sentence.map(|headline| (headline, true, cues.clone())));
            let told = case.clues.iter().filter_map(|clue| Some((clue.sentence?, clue.cue)));
            all.extend(told.map(|(sentence, own)| (sentence, false, cues.clone() + own)));
        }
        all
    }

    /// Tells whether the mistake is declared for the protocol of `setup`, whatever its settings.
    pub fn is_about(&self, setup: &Setup) -> bool {
        self.arena == setup.entry.arena.id
            && (self.is_general() || self.protocols.split(' ').any(|id| id == setup.entry.id))
    }

    pub fn is_in(&self, setup: &Setup) -> bool {
        self.is_latent_in(setup) && holds(self.condition, setup)
    }

    /// Tells whether `setup` has the value that makes the mistake, though perhaps not its further conditions.
    pub(crate) fn is_latent_in(&self, setup: &Setup) -> bool {
        self.is_about(setup) && holds(self.made_by, setup)
    }

    /// Returns the setting that makes the mistake in `setup`, or `None` if no switch makes it.
    pub fn setting(&self, setup: &Setup) -> Option<Setting> {
        let (switch, _) = self.made_by.split_once('=')?;
        setup.settings.iter().find(|setting| setting.name == switch)
    }

    /// Lists the settings of which each corrects the mistake in `setup`.
    pub fn cures(&self, setup: &Setup) -> Vec<Setting> {
        let Some(made) = self.setting(setup) else { return Vec::new() };
        let switches = setup.entry.knobs.switches.iter();
        let values = switches
            .filter(|switch| switch.name == made.name)
            .flat_map(|switch| switch.values.iter().map(move |choice| (choice, switch.at(choice))));
        let others = values.filter(|(choice, _)| Value::Choice(choice) != made.value);
        if self.cures.is_empty() {
            others.filter(|(choice, _)| !choice.is_mistake).take(1).map(|(_, cure)| cure).collect()
        } else {
            let is_named = |name| self.cures.split(' ').any(|cure| cure == name);
            others.filter(|(choice, _)| is_named(choice.name)).map(|(_, cure)| cure).collect()
        }
    }
}

fn holds(terms: &str, setup: &Setup) -> bool {
    terms.is_empty() || condition_holds(terms, setup) == Some(true)
}

impl MistakeCase {
    fn breaks(&self, law: Law) -> bool {
        let kind = if law.is_of_the_end { "liveness" } else { "safety" };
        self.laws.split(' ').any(|name| name == law.name || name == kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_can_be_read_and_a_worker_reads_the_same() {
        let origins =
            |all: &[DeclaredMistake]| Vec::from_iter(all.iter().map(|it| it.origin.clone()));
        assert_eq!(origins(&read(BUILT_IN).unwrap()), origins(all()));
        assert_eq!(origins(&read(loaded_files().leak()).unwrap()), origins(all()));
    }

    #[test]
    fn a_wrong_declaration_is_named_with_its_line() {
        for (text, error) in [
            ("limit\nname a // 甲\nbreaks no_such_law", "lock/redis:3: cannot read"),
            ("limit fencing=off", "lock/redis:1: cannot read"),
            ("limit\nname only English", "lock/redis:2: cannot read"),
            (
                "\nmistake fencing=off\nname a // 甲\nbreaks safety\nharms boots",
                "lock/redis:2: needs",
            ),
        ] {
            let found = read(format!("\x0clock/redis.mistakes\n{text}").leak()).unwrap_err();
            assert!(found.starts_with(error), "{found}");
        }
    }
}
