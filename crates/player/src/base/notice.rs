//! Notices for the user, independent of the language.

use faultline_arenas::settings::SettingError;
use faultline_engine::script::Unmet;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Lapse, PlayError};
use faultline_kernel::Refusal;
use serde::{Deserialize, Serialize};

use super::unread_file::UnreadFile;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    Refused(Refusal),
    Ended(PlayError),
    /// The run does not come to an end.
    Unending,
    /// The state no longer changes, but nodes keep sending requests.
    GoesRound,
    /// The selected node has no further steps.
    NothingFurther,
    SelectFirst,
    Setting(SettingError),
    /// Parts of the old run that the new one could not repeat.
    Lapsed(Vec<Lapse>),
    /// The laboratory cannot be started.
    NoLab,
    /// The laboratory is of a newer version than this tab.
    Updated,
    /// The Python interpreter could not be loaded.
    NoPython,
    /// The parser of SQL cannot be loaded.
    NoSql,
    /// The lessons' texts cannot be loaded.
    NoLessons,
    /// A suggested task is not possible in this run.
    NoChance,
    /// Something went into the bin, at this time.
    Deleted(Deleted, u64),
    /// The saved session could not be read.
    StorageCorrupt(Unreadable),
    /// Parts of the saved session could not be read. The script of the run `in_editor` has become the draft.
    Lost {
        parts: Vec<Part>,
        in_editor: Option<usize>,
    },
    /// A saved run was replayed only as far as its moves fit the corrected model. If there was no
    /// draft, the whole script became the draft, and `in_editor` is set.
    Corrected {
        run: usize,
        in_editor: bool,
    },
    /// A link could not be opened, and why.
    Link(String),
    /// The run of a link is open, but not quite as it was shared.
    Linked(String),
    /// The answer to the user's last action, such as why a text cannot be kept as a lesson.
    Plain(String),
    /// Something that the last action has done besides, and that is no trouble.
    Told(String),
    /// Files that gave no text; never empty.
    Unread(Vec<UnreadFile>),
    /// Expectations of a script that were not met; never empty.
    Unmet(Vec<Unmet>),
    /// No lesson comes after this one.
    LastSlide,
    /// The slide clicker has stopped at an unanswered question.
    Asking,
    Opened,
    /// The page failed to start with the run that was shown last.
    Breaks,
    /// The page failed to start, and saved runs were set aside without putting a script into the editor.
    RunsSetAside,
}

/// A part of a saved session that is read independently. The numbers are run indices, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The list of the other parts.
    #[serde(rename = "contents")]
    Contents,
    #[serde(rename = "progress")]
    Progress,
    #[serde(rename = "preferences")]
    Preferences,
    #[serde(rename = "draft")]
    Draft,
    /// The text in the editor for Python.
    #[serde(rename = "code")]
    Code,
    /// The text in the editor for SQL.
    #[serde(rename = "sql")]
    Sql,
    /// A lesson that the user keeps.
    #[serde(rename = "lesson")]
    Lesson,
    /// The results of a class.
    #[serde(rename = "results")]
    Results,
    /// The user's own script that a run was opened from.
    #[serde(rename = "script")]
    Script(usize),
    #[serde(rename = "workspace")]
    Workspace,
    #[serde(rename = "run")]
    Run(usize),
    /// A lesson's second run, which is not currently shown.
    #[serde(rename = "other_side")]
    OtherSide(usize),
    /// Everything after the first corrupt field of a version 2 session.
    #[serde(rename = "rest")]
    Rest,
}

impl Part {
    /// Returns the index of the run that this part belongs to.
    pub fn run(self) -> Option<usize> {
        match self {
            Part::Script(at) | Part::Run(at) | Part::OtherSide(at) => Some(at),
            _ => None,
        }
    }
}

/// Why a saved session could not be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unreadable {
    /// The text is invalid at this character, counted from 1.
    Text(usize),
    /// The session has this unsupported format version.
    Version(u32),
    /// The run with this number, counted from 1, cannot be replayed. Its script goes into the editor.
    Run(usize, String),
}

impl Notice {
    /// Returns whether the notice responds to the user's last action, so that the next action dismisses it.
    pub fn is_answer(&self) -> bool {
        let refused = matches!(self, Notice::Refused(_) | Notice::Ended(_) | Notice::Setting(_));
        refused
            || matches!(self, Notice::Asking | Notice::Deleted(..))
            || matches!(
                self,
                Notice::SelectFirst | Notice::NoChance | Notice::Plain(_) | Notice::Unread(_)
            )
            || self.is_news()
    }

    /// Returns whether the notice is about a run, so that showing another run dismisses it.
    pub fn is_of_a_run(&self) -> bool {
        matches!(self, Notice::Lapsed(_) | Notice::Unmet(_) | Notice::Linked(_) | Notice::NoLab)
            || self.is_answer()
    }

    /// Returns whether the notice disappears by itself.
    pub fn is_news(&self) -> bool {
        matches!(
            self,
            Notice::Opened
                | Notice::Told(_)
                | Notice::Ended(PlayError::StandsStill)
                | Notice::Unending
                | Notice::GoesRound
                | Notice::NothingFurther
                | Notice::LastSlide
        )
    }
}

/// The subject of a deletion. The texts are titles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Deleted {
    #[serde(rename = "results")]
    Results,
    #[serde(rename = "hand_ins")]
    HandIns,
    /// The hand-in of the student with this name.
    #[serde(rename = "hand_in")]
    HandIn(String),
    #[serde(rename = "planned_course")]
    PlannedCourse(String),
    #[serde(rename = "followed_course")]
    FollowedCourse(String),
    /// The answers, scores and stops of a course's lessons.
    #[serde(rename = "course_answers")]
    CourseAnswers(String),
    #[serde(rename = "lesson")]
    Lesson(String),
    #[serde(rename = "draft")]
    Draft(String),
    /// The tasks of a student's earlier homework.
    #[serde(rename = "homework")]
    Homework,
    /// Other work that has lost against a later version from a file, the bin or another tab.
    #[serde(rename = "replaced")]
    Replaced,
}

impl Deleted {
    pub fn say(&self, lang: Lang) -> String {
        let (kind, title) = match self {
            Deleted::Results => (Text::new("The results of all classes", "所有班次的结果"), ""),
            Deleted::HandIns => (Text::new("The table of hand-ins", "已交作业的表格"), ""),
            Deleted::HandIn(name) => (Text::new("A hand-in", "一份作业"), &**name),
            Deleted::PlannedCourse(title) => {
                (Text::new("Your own course", "你安排的课程"), &**title)
            }
            Deleted::FollowedCourse(title) => {
                (Text::new("The course that you followed", "你在学的课程"), &**title)
            }
            Deleted::CourseAnswers(title) => {
                (Text::new("Your answers in the course", "你在课程里的作答"), &**title)
            }
            Deleted::Lesson(title) => (Text::new("Your lesson", "你写的课"), &**title),
            Deleted::Draft(title) => (Text::new("Your work on a draft", "初稿的进度"), &**title),
            Deleted::Homework => (Text::new("Your earlier homework", "之前的作业"), ""),
            Deleted::Replaced => {
                (Text::new("Work that a later version has replaced", "被较新版本替换的内容"), "")
            }
        };
        if title.is_empty() { kind.say(lang).into() } else { labelled(lang, kind.say(lang), title) }
    }
}
