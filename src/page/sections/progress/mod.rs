//! Progress: all that a learner or a trainer has done, and how it is merged between tabs and with a file.
//!
//! Progress is a set of [`Item`]s, and each has a [stamp](history) with the times of its last change and deletion. So
//! two copies merge item by item, in any order. An item goes only by a deletion that is later than its last change.

pub(crate) mod bin;
pub(crate) mod file;
pub(crate) mod history;
pub(crate) mod item;
pub(crate) mod storage_warning;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use std::rc::Rc;

use faultline_kernel::sorted;
use faultline_lessons::Bookmark;
use faultline_lessons::plan::Plan;

use super::SectionCx;
use super::learn::course::Score;
use super::learn::goal_work::GoalWork;
use super::learn::repair::work::Repairs;
use super::learn::stops::Stops;
use super::lesson::fix::attempts::AttemptsByLesson;
use super::playground::draft::progress::DraftProgress;
use super::teach::homework::Homework;
use super::teach::homework::marking::Marking;
use crate::class::results::Tally;
use bin::Deletion;
use file::{Added, FileError};
use history::History;
use item::Item;

#[derive(Clone, Default, PartialEq)]
pub struct Progress {
    /// The ids of the lessons that were followed to their end.
    pub finished_lessons: Vec<String>,
    pub(crate) stops: Stops,
    /// The answers given, by lesson id.
    pub(crate) answers: Vec<(String, Bookmark)>,
    pub(crate) goals: Vec<GoalWork>,
    pub(crate) scores: Vec<Score>,
    pub(crate) fixes: AttemptsByLesson,
    pub(crate) repairs: Repairs,
    pub(crate) drafts: DraftProgress,
    /// The course that Learn follows, opened from a link. An empty plan means all lessons.
    pub followed: Plan,
    pub(crate) homework: Homework,
    /// The trainer's own course.
    pub(crate) planned: Plan,
    /// The ids of the lessons that the user keeps.
    pub(crate) own_lessons: Vec<&'static str>,
    /// The answers of all classes.
    pub(crate) results: Vec<Tally>,
    pub(crate) marking: Marking,
    pub(crate) history: Rc<History>,
    /// The deletions, the latest last.
    pub(crate) bin: Vec<Deletion>,
    /// Whether the last attempt to save has failed.
    pub(crate) is_unsaved: bool,
    /// The result of opening a file, until its home is left.
    pub(crate) opened: Option<Result<Added, FileError>>,
}

impl Progress {
    /// Takes the present items as unchanged, as after a restore.
    pub(crate) fn begin_history(&mut self, stamps: history::Stamps) {
        self.history = Rc::new(History::new(stamps, self.items()));
    }
}

impl SectionCx {
    /// Dates the changes since the last call.
    #[inline(never)]
    pub(crate) fn stamp(&mut self) {
        self.empty_old_bin();
        let (items, now) = (self.progress.items(), self.now());
        Rc::make_mut(&mut self.progress.history).stamp(items, now);
    }

    /// Merges another copy of the progress into this one. Returns the items that are new or have changed.
    #[inline(never)]
    pub(crate) fn merge_progress(&mut self, theirs: &History) -> Vec<Item> {
        self.stamp();
        let mut merged = Rc::make_mut(&mut self.progress.history).merge(theirs);
        // A course needs its lessons.
        sorted::sort_by_key(&mut merged.new, |(changed, item)| {
            (!matches!(item, Item::Lesson(_))).then_some(*changed)
        });
        let mut new = Vec::from_iter(merged.new.into_iter().map(|(_, item)| item));
        self.replace_items(&merged.gone, &new);
        let items = self.progress.items();
        Rc::make_mut(&mut self.progress.history).know(items);
        let displaced = self.displace(merged.displaced);
        if !displaced.is_empty() {
            new.extend(displaced.into_iter().map(Item::Deletion));
            self.stamp();
        }
        new
    }
}
