//! Progress as a session stores it.

mod titles;

use faultline_lessons::plan::Plan;
use faultline_lessons::{Bookmark, find, own};
use serde::{Deserialize, Serialize};

use super::Progress;
use super::bin::Deletion;
use super::history::{History, Stamps};
use crate::class::results::Tally;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::course::Score;
use crate::page::sections::learn::goal_work::GoalWork;
use crate::page::sections::learn::repair::work::Repairs;
use crate::page::sections::learn::stops::Stops;
use crate::page::sections::lesson::fix::attempts::AttemptsByLesson;
use crate::page::sections::playground::draft::progress::DraftProgress;
use crate::page::sections::teach::course::paced;
use crate::page::sections::teach::homework::Homework;
use crate::page::sections::teach::homework::marking::Marking;
use titles::Titles;

/// All progress. A session spreads it over several lines, whose fields say what each part is.
#[derive(Default)]
pub(crate) struct SavedProgress {
    pub done: Vec<String>,
    pub plan: String,
    pub planned: Option<(String, usize)>,
    pub stops: Stops,
    pub coursework: Box<Coursework>,
    pub lessons: Vec<String>,
    pub results: Vec<Tally>,
    pub answers: Vec<(String, Bookmark)>,
    pub scores: Vec<Score>,
    pub fixes: AttemptsByLesson,
}

/// A student's homework, levels, goals and drafts, a trainer's titles and hand-ins, and the bookkeeping of all progress.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Coursework {
    homework: Homework,
    #[serde(skip_serializing_if = "Repairs::is_empty")]
    pub repairs: Repairs,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    goals: Vec<GoalWork>,
    #[serde(skip_serializing_if = "DraftProgress::is_empty")]
    drafts: DraftProgress,
    titles: Titles,
    marking: Marking,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    bin: Vec<Deletion>,
    #[serde(skip_serializing_if = "Stamps::is_empty")]
    stamps: Stamps,
}

impl Coursework {
    pub(crate) fn is_empty(&self) -> bool {
        self.homework.is_empty()
            && self.repairs.is_empty()
            && self.goals.is_empty()
            && self.drafts.is_empty()
            && self.titles.is_empty()
            && self.marking.is_empty()
            && self.bin.is_empty()
            && self.stamps.is_empty()
    }

    /// Gives the restored courses their titles and minutes.
    pub(crate) fn name_courses(&self, cx: &mut SectionCx) {
        self.titles.apply(cx);
    }
}

impl SavedProgress {
    pub(crate) fn of(cx: &SectionCx) -> SavedProgress {
        let own = cx.progress.clone();
        let lessons = own.own_lessons.iter().filter_map(|id| Some(find(id)?.source.to_string()));
        SavedProgress {
            done: own.finished_lessons,
            plan: own.followed.link(),
            planned: Some((own.planned.link(), own.planned.minutes)),
            stops: own.stops,
            coursework: Box::new(Coursework {
                homework: own.homework,
                repairs: own.repairs.to_store(),
                goals: own.goals,
                drafts: own.drafts,
                titles: Titles::of(cx),
                marking: own.marking,
                bin: own.bin,
                stamps: own.history.stamps.clone(),
            }),
            lessons: lessons.collect(),
            results: own.results,
            answers: own.answers,
            scores: own.scores,
            fixes: own.fixes,
        }
    }

    /// Replaces all progress. Returns the texts of own lessons that do not parse.
    pub(crate) fn restore(self, cx: &mut SectionCx) -> Vec<String> {
        let Coursework { homework, repairs, goals, drafts, titles, marking, bin, stamps } =
            *self.coursework;
        cx.progress = Progress {
            finished_lessons: self.done,
            stops: self.stops,
            answers: self.answers,
            goals,
            scores: self.scores,
            fixes: self.fixes,
            repairs,
            drafts,
            homework,
            results: self.results,
            marking,
            bin,
            ..Progress::default()
        };
        // The user's lessons come first, because courses refer to them.
        let mut unread = self.lessons;
        unread.retain(|text| own::adopt(text).map(|it| cx.progress.keep_own_lesson(it)).is_err());
        cx.progress.followed = Plan::linked(&self.plan).unwrap_or_default();
        cx.progress.planned = match self.planned {
            Some((link, minutes)) => paced(Plan::linked(&link).unwrap_or_default(), minutes),
            None => cx.progress.followed.clone(),
        };
        titles.apply(cx);
        cx.progress.history = History::new(stamps, cx.progress.items()).into();
        unread
    }
}
