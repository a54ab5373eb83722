//! The expiry times of keys. The caller keeps them, as the keyspace has no clock.

use std::collections::{BTreeMap, BTreeSet};

use faultline_resp::Key;

/// The remaining time to live of keys.
pub trait Deadlines {
    /// Returns the time to live of `key`: `None` if it has no deadline, and `Some(0)` if it has expired. The keyspace
    /// treats an expired key as missing.
    fn remaining_ms(&self, key: &Key) -> Option<u64>;

    /// Sets `key` to expire in `ms`, replacing any previous deadline.
    fn set(&mut self, key: &Key, ms: u64);

    /// Removes the deadline of `key`, if it has one.
    fn clear(&mut self, key: &Key);

    /// Returns the current Unix time in milliseconds, or `None` if there is no wall clock, as in a simulation. In that
    /// case the options `EXAT` and `PXAT` are rejected.
    fn unix_ms(&self) -> Option<u64>;
}

/// An arbitrary Unix time in milliseconds, for replaying effects without a wall clock. Any value works, as long as the
/// same one is used to write a timestamp and to read it.
pub(super) const SOME_DAY: u64 = 1_700_000_000_000;

/// A wrapper around `Deadlines` that reports `now_ms` as the current Unix time.
pub(super) struct WithUnixTime<'a> {
    pub(super) deadlines: &'a mut dyn Deadlines,
    pub(super) now_ms: u64,
}

impl Deadlines for WithUnixTime<'_> {
    fn remaining_ms(&self, key: &Key) -> Option<u64> {
        self.deadlines.remaining_ms(key)
    }

    fn set(&mut self, key: &Key, ms: u64) {
        self.deadlines.set(key, ms);
    }

    fn clear(&mut self, key: &Key) {
        self.deadlines.clear(key);
    }

    fn unix_ms(&self) -> Option<u64> {
        Some(self.now_ms)
    }
}

/// Deadlines stored as Unix times, with a clock that the caller sets. Real-time servers and tests use this.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Calendar {
    now_ms: u64,
    due_at: BTreeMap<Key, u64>,
    in_order: BTreeSet<(u64, Key)>,
}

impl Calendar {
    /// Creates an empty calendar whose clock shows `now_ms`, a Unix time in milliseconds.
    pub fn at(now_ms: u64) -> Self {
        Self { now_ms, ..Self::default() }
    }

    /// Sets the clock. Like a real system clock, it may go backwards.
    pub fn set_now(&mut self, now_ms: u64) {
        self.now_ms = now_ms;
    }

    pub fn len(&self) -> usize {
        self.due_at.len()
    }

    pub fn is_empty(&self) -> bool {
        self.due_at.is_empty()
    }

    /// Removes the earliest deadline if it has passed, and returns its key so that the caller can expire it.
    pub fn take_due(&mut self) -> Option<Key> {
        let (due_at, key) = self.in_order.first()?;
        if *due_at > self.now_ms {
            return None;
        }
        let key = key.clone();
        self.clear(&key);
        Some(key)
    }
}

impl Deadlines for Calendar {
    fn remaining_ms(&self, key: &Key) -> Option<u64> {
        self.due_at.get(key).map(|due_at| due_at.saturating_sub(self.now_ms))
    }

    fn set(&mut self, key: &Key, ms: u64) {
        self.clear(key);
        let due_at = self.now_ms.saturating_add(ms);
        self.due_at.insert(key.clone(), due_at);
        self.in_order.insert((due_at, key.clone()));
    }

    fn clear(&mut self, key: &Key) {
        if let Some(due_at) = self.due_at.remove(key) {
            self.in_order.remove(&(due_at, key.clone()));
        }
    }

    fn unix_ms(&self) -> Option<u64> {
        Some(self.now_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_fall_due_in_order() {
        let mut calendar = Calendar::at(1000);
        calendar.set(&"late".into(), 20);
        calendar.set(&"early".into(), 30);
        calendar.set(&"early".into(), 10);
        calendar.set(&"never".into(), 5);
        calendar.clear(&"never".into());
        assert_eq!(calendar.take_due(), None);
        calendar.set_now(1020);
        assert_eq!(calendar.remaining_ms(&"early".into()), Some(0));
        assert_eq!(calendar.take_due(), Some("early".into()));
        assert_eq!(calendar.take_due(), Some("late".into()));
        assert_eq!(calendar.take_due(), None);
        assert!(calendar.is_empty());
    }
}
