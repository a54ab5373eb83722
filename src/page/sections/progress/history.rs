//! When each item of progress was changed or deleted, and the merge of two copies.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::item::Item;

/// The stamps by [key](Item::key). An item without one is older than all others.
pub(crate) type Stamps = BTreeMap<String, Stamp>;

/// The times of one item, in milliseconds since 1970. They grow even if the clock does not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Stamp {
    #[serde(rename = "changed")]
    changed: u64,
    #[serde(rename = "deleted", skip_serializing_if = "is_never")]
    deleted: u64,
    /// The last time that a file or the bin brought the item.
    #[serde(rename = "revived", skip_serializing_if = "is_never")]
    revived: u64,
    /// While the other tabs have not got this stamp: the time of the last change that they have.
    #[serde(rename = "unsaved_since", skip_serializing_if = "Option::is_none")]
    unsaved_since: Option<u64>,
}

fn is_never(time: &u64) -> bool {
    *time == 0
}

/// A copy of the progress: the items as they were last stamped, in their order, and the stamps.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct History {
    pub(crate) stamps: Stamps,
    items: Vec<(String, Item)>,
}

/// The changes that a merge makes to this copy.
#[derive(Default)]
pub(super) struct Merged {
    pub(super) gone: Vec<Item>,
    /// The new and the changed items, each with its time.
    pub(super) new: Vec<(u64, Item)>,
    /// Work that has lost against a concurrent change.
    pub(super) displaced: Vec<Item>,
}

impl Stamp {
    /// Returns the time for the next event, and marks the stamp as unsaved.
    fn advance(&mut self, now: u64) -> u64 {
        self.unsaved_since.get_or_insert(self.changed);
        now.max(self.changed.max(self.deleted).max(self.revived).saturating_add(1))
    }

    fn outlives(self, deleted: u64) -> bool {
        is_never(&deleted) || self.changed.max(self.revived) > deleted
    }

    fn times(self) -> [u64; 3] {
        [self.changed, self.deleted, self.revived]
    }
}

impl History {
    pub(super) fn new(stamps: Stamps, items: Vec<Item>) -> History {
        let mut history = History { stamps, items: Vec::new() };
        history.know(items);
        history
    }

    /// Makes the copy that a file or the bin adds to this one. Its items outlive every deletion, and count as changed
    /// concurrently with ours.
    pub(super) fn reviving(&mut self, dated: Vec<(u64, Item)>, now: u64) -> History {
        let mut theirs = History::default();
        for (changed, item) in dated {
            let key = item.key();
            let own = self.stamps.entry(key.clone()).or_default();
            own.unsaved_since = Some(u64::MAX);
            let revived = now.max(own.deleted.saturating_add(1));
            theirs.stamps.insert(key.clone(), Stamp { changed, revived, ..Stamp::default() });
            theirs.items.push((key, item));
        }
        theirs
    }

    /// Lists the items, each with the time of its last change.
    pub(super) fn dated(&self) -> impl Iterator<Item = (u64, &Item)> {
        self.items.iter().map(|(key, item)| (self.stamp_of(key).changed, item))
    }

    pub(super) fn know(&mut self, items: Vec<Item>) {
        self.items = items.into_iter().map(|item| (item.key(), item)).collect();
    }

    fn by_key(&self) -> BTreeMap<&str, &Item> {
        let mut items = BTreeMap::new();
        items.extend(self.items.iter().map(|(key, item)| (key.as_str(), item)));
        items
    }

    fn stamp_of(&self, key: &str) -> Stamp {
        self.stamps.get(key).copied().unwrap_or_default()
    }

    pub(crate) fn has_deleted(&self, item: &Item) -> bool {
        !is_never(&self.stamp_of(&item.key()).deleted)
    }

    pub(crate) fn has_unsaved(&self) -> bool {
        self.stamps.values().any(|stamp| stamp.unsaved_since.is_some())
    }

    pub(crate) fn mark_saved(&mut self) {
        self.stamps.values_mut().for_each(|stamp| stamp.unsaved_since = None);
    }

    /// Marks exactly those stamps as unsaved that were so `before`, or have changed since.
    pub(super) fn mark_unsaved_since(&mut self, before: &Stamps) {
        for (key, stamp) in &mut self.stamps {
            let old = before.get(key).copied().unwrap_or_default();
            let has_changed = old.times() != stamp.times();
            stamp.unsaved_since = old.unsaved_since.or(has_changed.then_some(old.changed));
        }
    }

    /// Dates what differs in `items`. Returns the earlier versions of the changed and the deleted items.
    pub(super) fn stamp(&mut self, items: Vec<Item>, now: u64) -> Vec<Item> {
        let before = History { stamps: Stamps::new(), items: std::mem::take(&mut self.items) };
        self.know(items);
        let mut left = before.by_key();
        for (key, item) in &self.items {
            if left.remove(key.as_str()) != Some(item) {
                let stamp = self.stamps.entry(key.clone()).or_default();
                stamp.changed = stamp.advance(now);
            }
        }
        for key in left.into_keys() {
            let stamp = self.stamps.entry(key.into()).or_default();
            stamp.deleted = stamp.advance(now);
        }
        let present = self.by_key();
        let earlier = before.items.iter().filter(|(key, old)| present.get(&**key) != Some(&old));
        earlier.map(|(_, old)| old.clone()).collect()
    }

    /// Takes the stamps of `theirs`, and returns what has to happen to our items. Whatever `theirs` lacks afterwards is
    /// marked as unsaved.
    pub(super) fn merge(&mut self, theirs: &History) -> Merged {
        let (own_items, their_items) = (self.by_key(), theirs.by_key());
        let (mut merged, mut stamps) = (Merged::default(), Stamps::new());
        let keys = theirs.items.iter().chain(&self.items).map(|(key, _)| key);
        for key in keys.chain(theirs.stamps.keys()).chain(self.stamps.keys()) {
            if !stamps.contains_key(key) {
                let own = (self.stamp_of(key), own_items.get(&**key).copied());
                let other = (theirs.stamp_of(key), their_items.get(&**key).copied());
                stamps.insert(key.clone(), merged.settle(own, other));
            }
        }
        stamps.retain(|_, stamp| *stamp != Stamp::default());
        self.stamps = stamps;
        merged
    }
}

type Version<'a> = (Stamp, Option<&'a Item>);

impl Merged {
    /// Merges the two versions of one item, and returns its stamp.
    fn settle(&mut self, (own, mine): Version<'_>, (other, theirs): Version<'_>) -> Stamp {
        let deleted = own.deleted.max(other.deleted);
        if let Some(dead) = mine.filter(|_| !own.outlives(deleted)) {
            self.gone.push(dead.clone());
            self.displaced.extend(own.unsaved_since.map(|_| dead.clone()));
        }
        let mut changed = own.changed.max(other.changed);
        let mine = mine.filter(|_| own.outlives(deleted));
        let theirs = theirs.filter(|_| other.outlives(deleted));
        let is_same_change = own.changed == other.changed && own.unsaved_since.is_none();
        match (mine, theirs) {
            (None, Some(theirs)) => self.new.push((changed, theirs.clone())),
            (Some(mine), Some(theirs)) if mine != theirs && (!is_same_change || changed == 0) => {
                let is_concurrent = own.changed == other.changed
                    || own.unsaved_since.is_some_and(|since| since != other.changed);
                let (later, earlier) =
                    if other.changed > own.changed { (theirs, mine) } else { (mine, theirs) };
                let mut joined = later.clone();
                if !joined.absorb(earlier, is_concurrent) {
                    self.displaced.push(earlier.clone());
                }
                if joined != *later || own.changed == other.changed {
                    changed = changed.saturating_add(1);
                }
                self.new.extend((joined != *mine).then_some((changed, joined)));
            }
            _ => {}
        }
        let stamp = Stamp {
            changed,
            deleted,
            revived: own.revived.max(other.revived),
            unsaved_since: None,
        };
        let is_ahead = stamp.times() != other.times() || mine.is_some() && theirs.is_none();
        Stamp { unsaved_since: is_ahead.then_some(other.changed), ..stamp }
    }
}
