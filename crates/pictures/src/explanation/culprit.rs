//! A mistake as an explanation names it, and its line in the listings.

use faultline_arenas::settings::Setting;
use faultline_engine::Timeline;
use faultline_engine::words::say;
use faultline_kernel::text::{Lang, Text, labelled};
use faultline_lessons::listings::{LineId, Listings, Tracker};
use faultline_lessons::mistakes::{DeclaredMistake, GuiltyLine, MistakeId, MistakeKind};
use serde::{Deserialize, Serialize};

use super::Explanation;

/// A mistake, or a limit of the design, that did a run's damage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Culprit {
    /// The short name, such as `lost update`.
    pub name: String,
    pub sentence: String,
    /// The step at which the mistake did its harm.
    pub step: usize,
    pub(super) source: CulpritSource,
}

/// The origin of a [`Culprit`]: a protocol's declaration, or the user's own code.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum CulpritSource {
    Declared(MistakeId),
    /// The number of a line in the user's program.
    OwnLine(u32),
}

impl Culprit {
    /// Returns the protocol's declaration, or `None` for a mistake in the user's own code.
    pub fn declared(&self) -> Option<&'static DeclaredMistake> {
        match self.source {
            CulpritSource::Declared(id) => id.get(),
            CulpritSource::OwnLine(_) => None,
        }
    }

    /// Returns the number of the guilty line, if it is in the user's own code.
    pub fn own_line(&self) -> Option<u32> {
        match self.source {
            CulpritSource::Declared(_) => None,
            CulpritSource::OwnLine(number) => Some(number),
        }
    }

    /// Returns the setting that makes the mistake in `run`, if one does.
    pub fn setting(&self, run: &Timeline) -> Option<Setting> {
        self.declared()?.setting(run.setup())
    }

    pub fn kind(&self) -> MistakeKind {
        self.declared().map_or(MistakeKind::Mistake, |declared| declared.kind)
    }

    /// Names the mistake for a line of its own: `The mistake: lost update`.
    pub fn known_as(&self, lang: Lang) -> String {
        let label = match self.kind() {
            MistakeKind::Mistake => Text::new("The mistake", "问题"),
            MistakeKind::Limit => Text::new("A limit of this design", "这种设计的固有局限"),
            MistakeKind::NotModelled => {
                Text::new("Solved in practice, but not modelled", "真实系统已解决，这里没有建模")
            }
        };
        labelled(lang, label.say(lang), &self.name)
    }

    /// Finds the guilty line in the listings of `run`.
    #[inline(never)]
    pub fn line(&self, run: &Timeline) -> Option<GuiltyLine> {
        let listings = Listings::of(run.setup());
        let id = match (self.own_line(), self.declared()) {
            (Some(number), _) => listings.line_numbered(number),
            (_, Some(mistake)) if mistake.declares_a_line() => return mistake.line(&listings),
            _ => self.line_that_ran(run),
        };
        Some(GuiltyLine { id: id?, missing: None })
    }

    /// Finds the line at which the harmful step leaves its machine, or else the one that asked a server for that step.
    fn line_that_ran(&self, run: &Timeline) -> Option<LineId> {
        let mut tracker = Tracker::new(run);
        tracker.follow(run, self.step, usize::MAX);
        let badge = run.index().node(self.step).and_then(|node| {
            let line = tracker.position(node, self.step).line?;
            Some(LineId { role: tracker.listings().role_of(node)?, line })
        });
        badge.or_else(|| tracker.lines_behind(run, self.step).last())
    }
}

impl Explanation {
    /// Lists what the headline leaves out, as lines of plain text: each culprit's name and setting, and its line of code.
    pub fn culprit_lines(&self, run: &Timeline, lang: Lang) -> Vec<String> {
        let (listings, mut lines) = (Listings::of(run.setup()), Vec::new());
        for (nth, culprit) in self.culprits.iter().enumerate() {
            lines.extend((nth > 0).then(|| culprit.sentence.clone()));
            lines.push(match culprit.setting(run) {
                Some(setting) => say(
                    lang,
                    "{} (set {})",
                    "{}（set {}）",
                    &[&culprit.known_as(lang), &setting.to_string()],
                ),
                None => culprit.known_as(lang),
            });
            lines.extend(culprit.line(run).map(|line| line.printed(&listings, lang)));
        }
        lines
    }
}
