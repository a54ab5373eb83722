//! A class that votes by phone, and the messages between its trainer's page and its server.
//!
//! Page and server share these types. `view::connection` carries them as JSON.

use faultline_engine::words::Lang;
use serde::{Deserialize, Serialize};

use super::exercise::SolutionCounts;
use super::goal::GoalSlide;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Class {
    /// The number of phones that have polled recently.
    pub phones: u32,
    /// The addresses at which students join, as `host:port` or a whole URL. Empty if the server has
    /// since begun another class.
    pub students: Vec<String>,
    /// Whether new phones are refused.
    pub closed: bool,
}

/// Returns the URL of the site at one of [`Class::students`], with a final slash.
pub(crate) fn site_at(address: &str) -> String {
    if address.ends_with('/') { address.into() } else { format!("http://{address}/") }
}

/// The progress within a lesson's part, which may answer one question and ask another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Stage {
    #[default]
    Begun,
    /// The part's own question is open.
    Asked,
    /// Voting is closed.
    Counted,
}

/// What the class sees.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Phase {
    /// There is no question.
    #[default]
    Reading,
    Open,
    /// Voting is closed, and the run has not answered yet.
    Counted,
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
    pub(crate) en: String,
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
#[serde(deny_unknown_fields)]
pub struct Shown {
    /// The question's id.
    pub(crate) question: String,
    pub(crate) phase: Phase,
    /// The fragment of an address that opens this part of the lesson.
    pub(crate) link: String,
    /// The fragment that opens the whole course; empty without a course.
    #[serde(default)]
    pub(crate) course: String,
    /// The id of the exercise or goal whose slide is shown, or empty.
    #[serde(rename = "drill", default)]
    pub(crate) exercise: String,
    /// The number that tells this class's exercises from those of an earlier class.
    #[serde(default)]
    pub(crate) round: u32,
    #[serde(default, skip_serializing_if = "GoalSlide::is_open")]
    pub(crate) goal_slide: GoalSlide,
    pub(crate) title: Bilingual,
    pub(crate) text: Bilingual,
    pub(crate) asks: Bilingual,
    pub(crate) choices: Vec<Bilingual>,
    /// The indices of the right choices, once the run has answered.
    pub(crate) truth: Vec<usize>,
    pub(crate) why: Bilingual,
    /// The number of raised hands that the trainer has counted for each choice.
    pub(crate) hands: Vec<u32>,
    /// Whether this slide closes the course. A server that starts after it begins a new class.
    #[serde(default)]
    pub(crate) ends: bool,
    /// Whether the trainer has closed the class to new phones.
    pub(crate) closed: bool,
}

/// The server's answer to the trainer's page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ClassReport {
    /// The id that distinguishes the server's current class from earlier classes.
    #[serde(default)]
    pub(crate) server: String,
    pub(crate) counted: VoteCounts,
    pub(crate) standing: Option<SolutionCounts>,
    /// The addresses at which students find the class.
    pub(crate) students: Vec<String>,
    /// The URL of a permanent copy of the site.
    pub(crate) take_home: Option<String>,
}

/// The number of connected phones, and their votes on the current question.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VoteCounts {
    pub(crate) phones: u32,
    pub(crate) question: String,
    /// The phones' votes for each choice. Raised hands are counted separately.
    pub(crate) counts: Vec<u32>,
    /// The trainer's last [`Shown::closed`], for a page that was reloaded.
    pub(crate) closed: bool,
}
