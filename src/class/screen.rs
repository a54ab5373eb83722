//! A class that votes by phone, and the messages between its trainer's page and its server.
//!
//! Page and server share these types. `view::connection` carries them as JSON.

use faultline_engine::words::Lang;
use serde::{Deserialize, Serialize};

use super::exercise::SolutionCounts;
use super::goal::GoalSlide;
use super::lead::Lead;
use super::results::Tally;

/// The header in which a trainer's page names the start of the server that it has greeted.
pub(crate) const START_HEADER: &str = "faultline-start";
/// The text with which a server refuses an old secret, if it will not take that page's backup either.
pub(crate) const ANOTHER_CLASS: &str = "another class";

/// Returns the URL of the site at one of the students' addresses, with a final slash.
pub(crate) fn site_at(address: &str) -> String {
    if address.ends_with('/') { address.into() } else { format!("http://{address}/") }
}

/// What the class sees.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Phase {
    /// There is no question.
    #[default]
    #[serde(rename = "reading")]
    Reading,
    #[serde(rename = "open")]
    Open,
    /// Voting is closed, and the run has not answered yet.
    #[serde(rename = "counted")]
    Counted,
    #[serde(rename = "answered")]
    Answered,
}

impl Phase {
    /// Returns the phase's name in messages to the phones.
    pub const fn name(self) -> &'static str {
        match self {
            Phase::Reading => "reading",
            Phase::Open => "open",
            Phase::Counted => "counted",
            Phase::Answered => "answered",
        }
    }
}

/// A text in every language; the phone picks its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Bilingual {
    #[serde(rename = "en")]
    pub(crate) en: String,
    #[serde(rename = "zh")]
    pub(crate) zh: String,
}

impl Bilingual {
    pub(crate) fn of(say: impl Fn(Lang) -> String) -> Bilingual {
        Bilingual { en: say(Lang::En), zh: say(Lang::Zh) }
    }

    pub(crate) fn say(&self, lang: Lang) -> &str {
        if lang == Lang::Zh { &self.zh } else { &self.en }
    }
}

/// The trainer's screen, as sent to the phones. Each message holds the complete state, so repeating it is harmless.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shown {
    /// The [`Tally::ballot_id`] of the question, or empty.
    #[serde(rename = "question")]
    pub(crate) question: String,
    /// The question's row in the results, without the phones' votes. Phones do not get it, as it has the answer.
    #[serde(rename = "tally")]
    pub(crate) tally: Option<Tally>,
    #[serde(rename = "lead")]
    pub(crate) lead: Option<Lead>,
    #[serde(rename = "phase")]
    pub(crate) phase: Phase,
    /// The fragment of an address that opens this part of the lesson.
    #[serde(rename = "link")]
    pub(crate) link: String,
    /// The fragment that opens the whole course; empty without a course.
    #[serde(rename = "course", default)]
    pub(crate) course: String,
    /// The id of the exercise or goal whose slide is shown, or empty.
    #[serde(rename = "drill", default)]
    pub(crate) exercise: String,
    /// The number that tells this class's votes and exercises from those of an earlier class.
    #[serde(rename = "round", default)]
    pub(crate) round: u32,
    #[serde(rename = "goal_slide", default, skip_serializing_if = "GoalSlide::is_open")]
    pub(crate) goal_slide: GoalSlide,
    #[serde(rename = "title")]
    pub(crate) title: Bilingual,
    #[serde(rename = "text")]
    pub(crate) text: Bilingual,
    #[serde(rename = "asks")]
    pub(crate) asks: Bilingual,
    #[serde(rename = "choices")]
    pub(crate) choices: Vec<Bilingual>,
    /// The indices of the right choices, once the run has answered.
    #[serde(rename = "truth")]
    pub(crate) truth: Vec<usize>,
    #[serde(rename = "why")]
    pub(crate) why: Bilingual,
    /// Whether this slide closes the course. A server that starts after it begins a new class.
    #[serde(rename = "ends", default)]
    pub(crate) ends: bool,
    /// Whether the trainer has closed the class to new phones.
    #[serde(rename = "closed")]
    pub(crate) closed: bool,
}

impl Shown {
    /// Ranks the screens of several browsers: a later class wins, and within a class the later lead.
    pub(crate) fn rank(&self) -> Option<(u32, u64)> {
        Some((self.round, self.lead.as_ref()?.term))
    }

    /// Tells whether the server still needs this screen once `later` is due. Scores come from the screens with an
    /// answer, and raised hands from the last screen of their question.
    pub(crate) fn is_needed_before(&self, later: &Shown) -> bool {
        self.phase == Phase::Answered || self.tally.is_some() && self.question != later.question
    }
}

/// The server's answer to the trainer's page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ClassReport {
    /// The id that distinguishes the server's current class from earlier classes.
    #[serde(default)]
    pub(crate) server: String,
    /// The last screen of the browser that leads.
    pub(crate) shown: Shown,
    pub(crate) counted: VoteCounts,
    /// The results of the class of [`Shown::round`], without their cohort.
    pub(crate) rows: Vec<Tally>,
    pub(crate) standing: Option<SolutionCounts>,
    /// The addresses at which students find the class.
    pub(crate) students: Vec<String>,
    /// The URL of a permanent copy of the site.
    pub(crate) take_home: Option<String>,
    /// While the server cannot save the class: the number of changes since its start.
    pub(crate) unsaved: Option<u64>,
}

/// The number of connected phones, and their votes on the current question.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VoteCounts {
    pub(crate) phones: u32,
    /// The phones' votes for each choice. Raised hands are counted separately.
    pub(crate) counts: Vec<u32>,
    /// Whether the class has voted and then seen the answer, so that no more votes count.
    pub(crate) is_answered: bool,
}
