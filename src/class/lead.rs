//! The lead of a class, and the slide that the leading browser shows.

use serde::{Deserialize, Serialize};

use super::goal::GoalSlide;
use super::results::Cohort;
use super::screen::Phase;

/// The facts that another browser needs to join the class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Lead {
    /// A number that grows each time a browser takes the lead.
    #[serde(rename = "term")]
    pub(crate) term: u64,
    #[serde(rename = "cohort")]
    pub(crate) cohort: Cohort,
    #[serde(rename = "position")]
    pub(crate) position: Position,
}

/// A slide of a course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Position {
    /// The course's link, without its title and the texts of own lessons.
    #[serde(rename = "course")]
    pub(crate) course: String,
    #[serde(rename = "lesson")]
    pub(crate) lesson: String,
    #[serde(rename = "part")]
    pub(crate) part: String,
    #[serde(rename = "stage")]
    pub(crate) stage: QuestionPhase,
    #[serde(rename = "slide")]
    pub(crate) slide: SlidePosition,
    #[serde(rename = "fix")]
    pub(crate) fix: Option<FixSlide>,
    #[serde(rename = "goal")]
    pub(crate) goal: Option<GoalSlide>,
    /// The id of an exercise outside the course's plan.
    #[serde(rename = "exercise")]
    pub(crate) exercise: Option<String>,
}

/// The position of the shown slide, relative to the open lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SlidePosition {
    /// The course's title, before its first lesson.
    #[serde(rename = "title")]
    Title,
    /// The title slide of a course's lesson that has no cover. In other lessons, the title slide replaces the cover.
    #[serde(rename = "opening")]
    Opening,
    #[serde(rename = "lesson")]
    Lesson,
    /// The plan's slide with this index after the lesson's end.
    #[serde(rename = "after")]
    After(usize),
}

impl SlidePosition {
    /// Returns the position that is `slides` slides past the lesson's end.
    pub(crate) fn past(slides: usize) -> SlidePosition {
        slides.checked_sub(1).map_or(SlidePosition::Lesson, SlidePosition::After)
    }

    /// Returns how many slides past the lesson's end this position is.
    pub(crate) fn turned(self) -> usize {
        if let SlidePosition::After(nth) = self { nth + 1 } else { 0 }
    }
}

/// A slide of Fix it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum FixSlide {
    #[serde(rename = "list")]
    List(Phase),
    /// The fix of this name under the lesson's faults, and then under the search's.
    #[serde(rename = "fix")]
    Fix(String),
}

/// The progress within a lesson's part, which may answer one question and ask another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuestionPhase {
    #[default]
    #[serde(rename = "begun")]
    Begun,
    /// The part's own question is open.
    #[serde(rename = "asked")]
    Asked,
    /// Voting is closed.
    #[serde(rename = "counted")]
    Counted,
}
