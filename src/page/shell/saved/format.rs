//! The text of a session: JSON Lines, one [`Record`] a line.
//!
//! Each line is parsed independently, so corruption loses only that line. The first line lists the others, so a missing
//! line is detected. A field that is added later must be an `Option` or have a default.

use faultline_lab::json;
use faultline_lessons::Bookmark;
use faultline_player::base::notice::{Part, Unreadable};
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::preferences::saved::SavedPreferences;
use faultline_player::player::saved_timeline::SavedTimeline;
use serde::{Deserialize, Serialize};

use super::released::version2;
use super::run::SavedRun;
use crate::class::lead::{QuestionPhase, SlidePosition};
use crate::class::results::{Cohort, Tally};
use crate::page::sections::code::saved::SavedEditors;
use crate::page::sections::learn::course::Score;
use crate::page::sections::learn::stops::Stops;
use crate::page::sections::lesson::countdown::Countdown;
use crate::page::sections::lesson::fix::attempts::AttemptsByLesson;
use crate::page::sections::playground::rush::saved::SavedRush;
use crate::page::sections::progress::saved::Coursework;
use crate::page::sections::teach::editor::saved::SavedSlideEditor;

const VERSION: u32 = 3;

/// A line of a session. The numbers are run indices, from 0.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Record {
    /// The finished lessons, and the link of the course that is followed.
    Progress {
        done: Vec<String>,
        plan: String,
        /// The link of the trainer's own course, and its minutes per lesson. If `None`, `plan` is
        /// also the trainer's course.
        planned: Option<(String, usize)>,
        #[serde(default, skip_serializing_if = "Stops::is_empty")]
        stops: Stops,
        #[serde(default, skip_serializing_if = "Coursework::is_empty")]
        coursework: Box<Coursework>,
    },
    Preferences(SavedPreferences),
    /// The text of the script editor. For each editor, records after the first are spare texts.
    Draft(String),
    Code(String),
    Sql(String),
    /// The text of a lesson that the user keeps.
    Lesson(String),
    Results(Vec<Tally>),
    Script(usize, String),
    Workspace(Box<Workspace>),
    Run(usize, Box<SavedRun>),
    OtherSide(usize, SavedTimeline),
}

impl Record {
    /// Sets the record's run index to `index`, if the record belongs to a run.
    pub(super) fn of_run(mut self, index: usize) -> Record {
        if let Record::Script(at, _) | Record::Run(at, _) | Record::OtherSide(at, _) = &mut self {
            *at = index;
        }
        self
    }

    /// Returns the text of an editor that this record holds.
    pub(super) fn text(&self) -> Option<(Editor, String)> {
        match self {
            Record::Draft(text) => Some((Editor::Script, text.clone())),
            Record::Code(text) => Some((Editor::Python, text.clone())),
            Record::Sql(text) => Some((Editor::Sql, text.clone())),
            _ => None,
        }
    }

    pub(super) fn part(&self) -> Part {
        match *self {
            Record::Progress { .. } => Part::Progress,
            Record::Preferences(_) => Part::Preferences,
            Record::Draft(_) => Part::Draft,
            Record::Code(_) => Part::Code,
            Record::Sql(_) => Part::Sql,
            Record::Lesson(_) => Part::Lesson,
            Record::Results(_) => Part::Results,
            Record::Script(at, _) => Part::Script(at),
            Record::Workspace(_) => Part::Workspace,
            Record::Run(at, _) => Part::Run(at),
            Record::OtherSide(at, _) => Part::OtherSide(at),
        }
    }
}

/// A section, and whether it shows a screen other than its run's.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedScreen {
    #[serde(rename = "place")]
    pub section: Section,
    pub is_home: bool,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedMap {
    pub query: String,
    pub unfolded: Vec<String>,
}

/// The run and node that are shown, and the tasks that runs belong to.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Workspace {
    pub shown: usize,
    pub node: Option<u8>,
    pub challenge: Option<SavedChallenge>,
    /// The open recipe. Only sessions of earlier releases have this field set.
    pub recipe: Option<SavedRecipe>,
    /// Whether the lesson has gone on from its part's text to the question.
    #[serde(default)]
    pub asks: bool,
    /// Whether voting on that question is closed.
    #[serde(default)]
    pub counted: bool,
    #[serde(default)]
    pub slides_turned: SlidesTurned,
    /// The class whose votes are counted.
    #[serde(default, skip_serializing_if = "Cohort::is_unknown")]
    pub cohort: Cohort,
    /// The link of the course that was presented last.
    pub presented: Option<String>,
    /// The address of the part that was presented last.
    pub left_at: Option<String>,
    /// The id of the unplanned exercise that is shown.
    #[serde(rename = "drill", skip_serializing_if = "Option::is_none")]
    pub exercise: Option<String>,
    #[serde(rename = "drill_round", skip_serializing_if = "Option::is_none")]
    pub exercise_round: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub countdown: Option<Countdown>,
    pub planner_chapter: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub new_slide: Option<[String; 2]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slide_editor: Option<SavedSlideEditor>,
    pub screen: Option<SavedScreen>,
    #[serde(default)]
    pub map: SavedMap,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub protocol_query: String,
    #[serde(default)]
    pub lesson_answers: Vec<(String, Bookmark)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lesson_scores: Vec<Score>,
    #[serde(default, skip_serializing_if = "AttemptsByLesson::is_empty")]
    pub fixes: AttemptsByLesson,
    /// The sections that were left.
    #[serde(default)]
    pub desks: Vec<SavedDesk>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub editors: Option<SavedEditors>,
    /// The runs that have been shown, the latest last.
    #[serde(default)]
    pub recent_runs: Vec<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rush_hour: Option<SavedRush>,
    /// The address of the table, homework or level that is shown in its section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub over_map: Option<String>,
}

/// A stored [`SlidePosition`]: the number of slides after the lesson, or the sentinel `TITLE` or `OPENING`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct SlidesTurned(u32);

impl SlidesTurned {
    const TITLE: SlidesTurned = SlidesTurned(u32::MAX);
    const OPENING: SlidesTurned = SlidesTurned(u32::MAX - 1);

    pub(super) fn of(position: SlidePosition) -> SlidesTurned {
        match position {
            SlidePosition::Title => SlidesTurned::TITLE,
            SlidePosition::Opening => SlidesTurned::OPENING,
            SlidePosition::Lesson | SlidePosition::After(_) => {
                SlidesTurned(position.turned() as u32)
            }
        }
    }

    pub(super) fn position(self) -> SlidePosition {
        match self {
            SlidesTurned::TITLE => SlidePosition::Title,
            SlidesTurned::OPENING => SlidePosition::Opening,
            SlidesTurned(slides) => SlidePosition::past(slides as usize),
        }
    }
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedDesk {
    pub screen: SavedScreen,
    pub run: Option<usize>,
    pub node: Option<u8>,
    pub fit: bool,
    pub stage: QuestionPhase,
    pub slides_turned: SlidesTurned,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedChallenge {
    pub lesson: String,
    pub run: usize,
    pub par: Option<u32>,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedRecipe {
    pub id: String,
    pub published: usize,
    pub cured: usize,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Contents {
    version: u32,
    parts: Vec<Part>,
}

/// The one field that the first line has in every version.
#[derive(Deserialize)]
struct Version {
    version: u32,
}

#[derive(Default)]
pub(super) struct Session {
    pub records: Vec<Record>,
    /// The parts that could not be read.
    pub lost: Vec<Part>,
}

impl Session {
    pub(super) fn write(&self) -> String {
        let parts = self.records.iter().map(Record::part).collect();
        let mut lines = vec![json::write(&Contents { version: VERSION, parts })];
        lines.extend(self.records.iter().map(json::write));
        lines.join("\n")
    }

    /// Parses every readable record, without replaying any run.
    pub(super) fn read(text: &str) -> Result<Session, Unreadable> {
        let first = text.lines().next().unwrap_or_default();
        match json::read(first).map(|Version { version }| version).or(version2::version(text)) {
            Some(2) => return version2::read(text),
            Some(VERSION) | None => {}
            Some(other) => return Err(Unreadable::Version(other)),
        }
        let records: Vec<Record> =
            text.lines().filter_map(json::read).map(Record::with_named_votes).collect();
        if records.is_empty() {
            return Err(Unreadable::Text(1));
        }
        let mut lost = json::read(first).map_or(vec![Part::Contents], |it: Contents| it.parts);
        let lessons =
            |parts: &mut dyn Iterator<Item = Part>| parts.filter(|it| *it == Part::Lesson).count();
        let lacks_lesson =
            lessons(&mut lost.iter().copied()) > lessons(&mut records.iter().map(Record::part));
        lost.retain(|part| {
            *part != Part::Lesson && records.iter().all(|record| record.part() != *part)
        });
        lost.extend(lacks_lesson.then_some(Part::Lesson));
        Ok(Session { records, lost })
    }

    /// Returns the user's script that a run was opened from.
    pub(super) fn own_script(&self, run: usize) -> Option<&String> {
        self.records.iter().find_map(|record| match record {
            Record::Script(at, source) if *at == run => Some(source),
            _ => None,
        })
    }

    /// Returns a run as text for the editor: the user's own script, if it has one.
    pub(super) fn text_of(&self, run: usize) -> Option<String> {
        let played = self.records.iter().find_map(|record| match record {
            Record::Run(at, saved) if *at == run => saved.script(),
            _ => None,
        });
        self.own_script(run).or(played).cloned()
    }

    pub(super) fn workspace(&self) -> Option<&Workspace> {
        self.records.iter().find_map(|record| match record {
            Record::Workspace(workspace) => Some(&**workspace),
            _ => None,
        })
    }
}
