//! Progress: all that a learner or a trainer has done, and how it is merged between tabs and with a file.
//!
//! Progress is a set of [`Item`]s, and each has a [stamp](history) with the times of its last change and deletion. So
//! two copies merge item by item, in any order. An item goes only by a deletion that is later than its last change.

pub(crate) mod bin;
pub(crate) mod file;
pub(crate) mod history;
pub(crate) mod item;
pub(crate) mod saved;
pub(crate) mod storage_warning;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use std::rc::Rc;

use faultline_engine::catalog::Entry;
use faultline_kernel::sorted;
use faultline_lessons::Bookmark;
use faultline_lessons::drafts::FirstDraft;
use faultline_lessons::plan::Plan;
use faultline_player::player::cx::FixEvent;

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

/// Only the sections see its fields. The shell stores it as a [`saved::SavedProgress`].
#[derive(Clone, Default, PartialEq)]
pub struct Progress {
    /// The ids of the lessons that were followed to their end.
    pub(super) finished_lessons: Vec<String>,
    pub(super) stops: Stops,
    /// The answers given, by lesson id.
    pub(super) answers: Vec<(String, Bookmark)>,
    pub(super) goals: Vec<GoalWork>,
    pub(super) scores: Vec<Score>,
    pub(super) fixes: AttemptsByLesson,
    pub(super) repairs: Repairs,
    pub(super) drafts: DraftProgress,
    /// The course that Learn follows, opened from a link. An empty plan means all lessons.
    pub(super) followed: Plan,
    pub(super) homework: Homework,
    /// The trainer's own course.
    pub(super) planned: Plan,
    /// The ids of the lessons that the user keeps.
    pub(super) own_lessons: Vec<&'static str>,
    /// The answers of all classes.
    pub(super) results: Vec<Tally>,
    pub(super) marking: Marking,
    pub(super) history: Rc<History>,
    /// The deletions, the latest last.
    bin: Vec<Deletion>,
    is_unsaved: bool,
    /// The result of opening a file, until its home is left.
    pub(super) opened: Option<Result<Added, FileError>>,
}

impl Progress {
    pub fn finished_lessons(&self) -> &[String] {
        &self.finished_lessons
    }

    pub fn followed(&self) -> &Plan {
        &self.followed
    }

    pub(crate) fn own_lessons(&self) -> &[&'static str] {
        &self.own_lessons
    }

    #[cfg(test)]
    pub(crate) fn results(&self) -> &[Tally] {
        &self.results
    }

    /// Returns whether the last attempt to save has failed.
    pub(crate) fn is_unsaved(&self) -> bool {
        self.is_unsaved
    }

    pub(crate) fn history(&self) -> &Rc<History> {
        &self.history
    }

    /// Marks all changes as saved, before the session is written.
    pub(crate) fn begin_saving(&mut self) {
        Rc::make_mut(&mut self.history).mark_saved();
        self.is_unsaved = false;
    }

    /// Takes back [`Progress::begin_saving`], given the history from before it.
    pub(crate) fn fail_to_save(&mut self, before: Rc<History>) {
        (self.history, self.is_unsaved) = (before, true);
    }

    /// Returns a copy that compares equal as long as there is nothing new to save.
    pub(crate) fn without_bookkeeping(&self) -> Progress {
        Progress { history: Rc::default(), is_unsaved: false, ..self.clone() }
    }

    pub(crate) fn forget_opened_file(&mut self) {
        self.opened = None;
    }

    pub(crate) fn note_fix(&mut self, entry: &'static Entry, event: &FixEvent, now: u64) {
        if let Some(draft) = FirstDraft::of(entry) {
            self.drafts.note_fix(&draft, event, now);
        }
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
