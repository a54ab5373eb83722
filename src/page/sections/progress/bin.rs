//! The bin. Whatever is deleted stays in it for a month, and can be restored.

use std::rc::Rc;

use faultline_engine::catalog::Entry;
use faultline_lessons::own;
use faultline_lessons::plan::Plan;
use faultline_player::base::notice::{Deleted, Notice};
use serde::{Deserialize, Serialize};

use super::item::{Course, Item};
use crate::page::sections::SectionCx;

pub(super) const KEPT_DAYS: u64 = 30;
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Deletion {
    /// The time, which is also the deletion's id.
    #[serde(rename = "at")]
    pub(super) at: u64,
    #[serde(rename = "what")]
    pub(super) what: Deleted,
    /// The deleted items, and the earlier versions of those that referred to them.
    #[serde(rename = "items")]
    items: Vec<Item>,
}

impl SectionCx {
    /// Runs `delete`, keeps whatever it has removed or changed in the bin, and offers Undo.
    #[inline(never)]
    pub(crate) fn delete(&mut self, what: Deleted, delete: &mut dyn FnMut(&mut SectionCx)) {
        self.stamp();
        delete(self);
        let (items, now) = (self.progress.items(), self.now());
        let earlier = Rc::make_mut(&mut self.progress.history).stamp(items, now);
        if let Some(Deletion { at, what, .. }) = self.put_in_bin(what, earlier) {
            self.notify(Notice::Deleted(what, at));
        }
    }

    /// Keeps items in the bin that something newer replaces, each only once. Returns the new deletions.
    #[inline(never)]
    pub(crate) fn displace(&mut self, items: Vec<Item>) -> Vec<Deletion> {
        let mut groups: Vec<(Deleted, Vec<Item>)> = Vec::new();
        for item in items {
            let what = match &item {
                _ if self.progress.bin.iter().any(|old| old.items.contains(&item)) => continue,
                Item::Planned(course) => Deleted::PlannedCourse(course.title.clone()),
                Item::Followed(course) => Deleted::FollowedCourse(course.title.clone()),
                Item::Tasks(_) => Deleted::Homework,
                Item::Lesson(text) if let Ok(lesson) = own::adopt(text) => {
                    Deleted::Lesson(lesson.title(self.lang()).into())
                }
                _ => Deleted::Replaced,
            };
            match groups.iter_mut().find(|(known, _)| *known == what) {
                Some((_, group)) => group.push(item),
                None => groups.push((what, vec![item])),
            }
        }
        groups.into_iter().filter_map(|(what, items)| self.put_in_bin(what, items)).collect()
    }

    /// Adds a deletion to the bin and returns it, unless it is empty.
    fn put_in_bin(&mut self, what: Deleted, mut items: Vec<Item>) -> Option<Deletion> {
        let (now, bin) = (self.now(), &mut self.progress.bin);
        items.retain(|item| !matches!(item, Item::Deletion(_)));
        if items.is_empty() {
            return None;
        }
        let at = bin.iter().map(|old| old.at.saturating_add(1)).fold(now, u64::max);
        bin.push(Deletion { at, what, items });
        bin.last().cloned()
    }

    /// Restores the deletion that was made `at` this time.
    #[inline(never)]
    pub(crate) fn undelete(&mut self, at: u64) {
        let Some(deletion) = self.progress.bin.extract_if(.., |it| it.at == at).next() else {
            return;
        };
        self.stamp();
        let latest =
            self.progress.history.dated().map(|(changed, _)| changed.saturating_add(1)).max();
        let now = latest.unwrap_or(0).max(self.now());
        let lessons = Vec::from_iter(deletion.items.iter().filter_map(|item| match item {
            Item::Lesson(text) => Some(own::adopt(text).ok()?.id),
            _ => None,
        }));
        let restored = |item| match item {
            Item::Planned(old) => {
                Item::Planned(with_lessons(&self.progress.planned, old, &lessons))
            }
            Item::Followed(old) => {
                Item::Followed(with_lessons(&self.progress.followed, old, &lessons))
            }
            other => other,
        };
        let dated = deletion.items.into_iter().map(|item| (now, restored(item))).collect();
        self.add_items(dated);
        if deletion.what == Deleted::Results {
            self.return_to_class();
        }
    }

    /// Puts the progress of a draft that was deleted `at` this time back. What was found or fixed since stays.
    #[inline(never)]
    pub(crate) fn restore_draft(&mut self, entry: &'static Entry, at: u64) {
        if self.progress.bin.iter().any(|deletion| deletion.at == at) {
            self.progress.drafts.forget_undone_changes(entry);
            self.undelete(at);
            self.dismiss_if(|notice| matches!(notice, Notice::Deleted(..)));
        }
    }

    /// Merges items from a file or the bin, also those that were deleted. Returns the new and the changed ones.
    pub(super) fn add_items(&mut self, dated: Vec<(u64, Item)>) -> Vec<Item> {
        self.stamp();
        let now = self.now();
        let history = Rc::make_mut(&mut self.progress.history);
        let before = history.stamps.clone();
        let theirs = history.reviving(dated, now);
        let new = self.merge_progress(&theirs);
        Rc::make_mut(&mut self.progress.history).mark_unsaved_since(&before);
        new
    }

    pub(super) fn empty_old_bin(&mut self) {
        let now = self.now();
        self.progress.bin.retain(|deletion| now.saturating_sub(deletion.at) < KEPT_DAYS * DAY_MS);
    }
}

/// Returns the course to restore. If `old` has only lost the deleted `lessons`, they return to their places in the
/// `present` course, which keeps all that was changed since.
fn with_lessons(present: &Plan, old: Course, lessons: &[&str]) -> Course {
    if lessons.is_empty() || present.lessons.is_empty() {
        return old;
    }
    let (mut plan, had) = (present.clone(), old.plan().lessons);
    let is_same_course = had.iter().any(|id| present.lessons.contains(id));
    for (at, id) in had.into_iter().enumerate() {
        if is_same_course && lessons.contains(&id) && !plan.lessons.contains(&id) {
            plan.lessons.insert(at.min(plan.lessons.len()), id);
        }
    }
    Course::of(&plan).unwrap_or(old)
}
