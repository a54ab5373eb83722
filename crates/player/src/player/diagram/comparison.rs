//! Two runs on one timeline: how they differ, and how each ends.

use faultline_arenas::settings::Setting;
use faultline_arenas::weakness::Weakness;
use faultline_engine::catalog::Setup;
use faultline_engine::replay::interference;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lab::rivals::{DOES_NOT_FIT, RunOutcome};
use faultline_lessons::mistakes::weaknesses::safeguards_against;

use crate::player::run::Run;
use crate::player::settings::form::SEED;

#[derive(PartialEq)]
pub struct RunComparison {
    /// The upper run, at its end.
    pub rival: Run,
    pub(crate) kind: RivalKind,
    /// A copy of the lower run, at its last step.
    pub(crate) result: Run,
}

impl RunComparison {
    /// Names the upper run (`side` 0) or the lower run (1) by how it differs from the other.
    pub fn name(&self, side: usize, lang: Lang) -> String {
        let runs = [self.rival.look(), self.result.look()];
        let (run, own, other) = (&runs[side], runs[side].setup(), runs[1 - side].setup());
        let mut differences = Vec::new();
        if std::ptr::eq(own.entry, other.entry) {
            let settings =
                own.settings.iter().filter(|set| other.settings.get(set.name) != Some(set.value));
            differences.extend(settings.map(|setting| narrate::setting(lang, &setting)));
        } else {
            differences
                .push(narrate::protocol_title(lang, own.entry.arena, own.entry.id).to_owned());
            differences.extend(Some(safeguards(lang, own, other)).filter(|it| !it.is_empty()));
        }
        if own.seed != other.seed {
            differences.push(labelled(lang, SEED.say(lang), &own.seed.to_string()));
        }
        if own == other {
            let [own, others] =
                [run, &runs[1 - side]].map(|run| interference::list(run, run.len()));
            let further = own.iter().filter(|made| !made.is_routine() && !others.contains(made));
            differences.extend(
                further.take(MOST_FAULTS).map(|made| narrate::interference(lang, run, made)),
            );
        }
        differences.insert(0, self.kind.sides()[side].say(lang).to_owned());
        differences.join(" · ")
    }

    /// Returns the outcome of the upper run (`side` 0) or the lower run (1).
    pub fn outcome(&self, side: usize, lang: Lang) -> RunOutcome {
        let runs = [self.rival.look(), self.result.look()];
        let (run, other) = (&runs[side], &runs[1 - side]);
        let missing = match (self.kind, side) {
            // Under one setup, the runs' names already list the faults that differ.
            (RivalKind::Before, 1) if run.setup() != other.setup() => {
                narrate::missing_faults(lang, other, run)
            }
            (RivalKind::PartialVariant, 0) => {
                narrate::missing_faults(lang, other, run).or(Some(DOES_NOT_FIT.say(lang).into()))
            }
            _ => None,
        };
        RunOutcome::of(lang, run).with_caveat(missing)
    }
}

/// The relation of the upper run to the user's run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum RivalKind {
    Before,
    Unrelated,
    /// A run with the user's faults under another setup.
    Variant,
    /// A variant in which one of the user's faults has no counterpart.
    PartialVariant,
}

impl RivalKind {
    pub(crate) fn name_in_link(self) -> &'static str {
        match self {
            RivalKind::Before => "before",
            RivalKind::Unrelated => "other",
            RivalKind::Variant => "variant",
            RivalKind::PartialVariant => "partial",
        }
    }

    pub(crate) fn from_link(name: &str) -> RivalKind {
        let related = [RivalKind::Before, RivalKind::Variant, RivalKind::PartialVariant];
        related.into_iter().find(|kind| kind.name_in_link() == name).unwrap_or(RivalKind::Unrelated)
    }

    /// Returns the words for the upper run and the lower one.
    fn sides(self) -> [Text; 2] {
        let mine = Text::new("My run", "我的运行");
        match self {
            RivalKind::Before => [Text::new("Before", "之前"), Text::new("Now", "现在")],
            RivalKind::Unrelated => [Text::new("Other run", "另一次运行"), mine],
            RivalKind::Variant | RivalKind::PartialVariant => {
                [Text::new("Alternative", "对照方案"), mine]
            }
        }
    }
}

/// Names the safeguards against its classic failure that another protocol has, and `mine` lacks: `Fencing tokens: on`.
pub(crate) fn safeguards(lang: Lang, other: &Setup, mine: &Setup) -> String {
    let classic = Weakness::of(other.entry).next();
    let undone = classic.map(|classic| safeguards_against(classic, other)).unwrap_or_default();
    let is_safeguard = |setting: &Setting| undone.iter().any(|off| off.name == setting.name);
    let own = other.settings.iter().filter(|it| mine.settings.get(it.name) != Some(it.value));
    Vec::from_iter(own.filter(is_safeguard).map(|it| narrate::setting(lang, &it))).join(" · ")
}

/// The maximum number of faults listed in a run's name.
pub(crate) const MOST_FAULTS: usize = 2;
