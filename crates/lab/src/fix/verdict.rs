//! A verdict as the page shows and stores it: text in both languages, so that the page needs none of the judging code.

use faultline_engine::fix::Grade;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::{Lang, Text, fix as words};
use faultline_lessons::mistakes::MistakeId;
use serde::{Deserialize, Serialize};

const NOT_FOUND: Text =
    Text::new("a mistake that you have not found yet", "还有一个你没找到的问题");

/// How far a fix can be trusted, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FixStanding {
    /// No search broke it. Other mistakes may remain.
    Holds,
    /// It survives the attack of its mistake, but rests on a condition or brings a new harm.
    Conditional,
    /// A search has not ended.
    Undecided,
    Refuted,
}

/// The verdict on a fix. Sessions store it, so a new field needs a default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixVerdict {
    /// The result of the mistake's own attack.
    #[serde(rename = "grade")]
    pub grade: Grade,
    #[serde(rename = "is_conditional", default)]
    pub(super) is_conditional: bool,
    /// Whether a wider search gave up.
    #[serde(rename = "is_cut_short", default)]
    pub(super) is_cut_short: bool,
    /// Whether the fix's own mistake still does harm in the user's result.
    #[serde(rename = "leaves_mistake", default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) leaves_mistake: bool,
    /// The script of the run that breaks the fix, or else shows its condition or what remains, up to the damage.
    #[serde(rename = "run")]
    pub run: Option<String>,
    /// The names of the laws that a search broke under the fix. The first is that of `run`.
    #[serde(rename = "laws", default)]
    pub laws: Vec<String>,
    /// The lesson about the problem that the fix leaves unsolved.
    #[serde(rename = "lesson")]
    pub lesson: Option<String>,
    #[serde(rename = "states", default)]
    pub states: u64,
    #[serde(rename = "headline")]
    pub(super) headline: Translations,
    #[serde(rename = "sentence")]
    pub(super) sentence: Translations,
    #[serde(rename = "remarks", default)]
    pub(super) remarks: Translations,
    #[serde(rename = "remains", default, skip_serializing_if = "Option::is_none")]
    pub(super) remains: Option<RemainingHarm>,
    #[serde(rename = "bounds")]
    pub(super) bounds: Translations,
}

/// The easiest way to do a harm that does not count against the fix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RemainingHarm {
    #[serde(rename = "sentence")]
    pub(super) sentence: Translations,
    /// The mistakes or the limit to blame. Their ids change between releases, so a stored verdict's mean nothing.
    #[serde(rename = "guilty")]
    pub(super) guilty: Vec<MistakeId>,
    /// Whether the verdict's `run` and `lesson` are about this harm.
    #[serde(rename = "has_run")]
    pub(super) has_run: bool,
}

/// A text in each language, in the order of [`Lang::ALL`].
type Translations = [String; Lang::ALL.len()];

impl FixStanding {
    /// Returns the standing's name in JSON and in style sheets.
    pub fn name(self) -> &'static str {
        ["holds", "conditional", "undecided", "refuted"][self as usize]
    }

    pub fn works(self) -> bool {
        self <= FixStanding::Conditional
    }
}

impl FixVerdict {
    pub(super) fn unreadable() -> FixVerdict {
        let [headline, sentence] = [words::UNDECIDED, words::UNREADABLE]
            .map(|text| Lang::ALL.map(|lang| text.say(lang).to_owned()));
        FixVerdict {
            grade: Grade::Undecided,
            is_conditional: false,
            is_cut_short: false,
            leaves_mistake: false,
            run: None,
            laws: Vec::new(),
            lesson: None,
            states: 0,
            headline,
            sentence,
            remarks: Translations::default(),
            remains: None,
            bounds: Translations::default(),
        }
    }

    pub fn standing(&self) -> FixStanding {
        match self.grade {
            Grade::Fails | Grade::Broken => FixStanding::Refuted,
            Grade::Undecided => FixStanding::Undecided,
            _ if self.is_cut_short => FixStanding::Undecided,
            _ if self.is_conditional => FixStanding::Conditional,
            _ => FixStanding::Holds,
        }
    }

    pub fn is_conditional(&self) -> bool {
        self.standing() == FixStanding::Conditional
    }

    /// Tells whether the fix works, and its mistake does no more harm.
    pub fn ends_mistake(&self) -> bool {
        self.standing().works() && !self.leaves_mistake
    }

    /// Returns the mistake or the limit behind what remains.
    pub fn remaining_mistake(&self) -> Option<MistakeId> {
        self.remains.as_ref()?.guilty.first().copied()
    }

    /// Removes what would give away the mistakes of a draft that are still to be found.
    pub fn hide(&mut self, unfound: &[MistakeId]) {
        let is_secret =
            |harm: &&mut RemainingHarm| harm.guilty.iter().any(|id| unfound.contains(id));
        let Some(harm) = self.remains.as_mut().filter(is_secret) else { return };
        harm.sentence = Lang::ALL.map(|lang| words::remains(lang, NOT_FOUND.say(lang)));
        if harm.has_run {
            (self.run, self.lesson) = (None, None);
        }
        if self.grade == Grade::Remains {
            self.sentence = Translations::default();
        }
    }

    /// Puts a run's own names into the verdict's texts.
    #[must_use]
    pub fn renamed(mut self, renaming: &Renaming) -> FixVerdict {
        let remains = self.remains.iter_mut().map(|harm| &mut harm.sentence);
        let all = [&mut self.headline, &mut self.sentence, &mut self.remarks, &mut self.bounds];
        for text in all.into_iter().chain(remains).flatten() {
            *text = renaming.apply(std::mem::take(text));
        }
        self
    }

    /// Returns the verdict in one line, with its condition.
    pub fn headline(&self, lang: Lang) -> &str {
        &self.headline[lang as usize]
    }

    /// Returns the faults that break the fix, or those under which it holds.
    pub fn sentence(&self, lang: Lang) -> &str {
        &self.sentence[lang as usize]
    }

    /// Returns the harm that is still possible under a fix that works, and what the fix assumes. May be empty.
    pub fn remarks(&self, lang: Lang) -> String {
        let remains = self.remains.as_ref().map_or("", |harm| &harm.sentence[lang as usize]);
        let gap = Text::new(" ", "").say(lang);
        [&self.remarks[lang as usize], remains].join(gap).trim().into()
    }

    /// Returns the description of the search's bounds, which may be empty.
    pub fn bounds(&self, lang: Lang) -> &str {
        &self.bounds[lang as usize]
    }
}
