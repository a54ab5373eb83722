//! When keys expire. The keyspace holds no times; the caller owns the clocks.

use std::collections::{BTreeMap, BTreeSet};

use super::bytes::Key;

/// The remaining time to live of keys.
pub trait Deadlines {
    /// `None` if the key has no deadline, `Some(0)` if it has expired. The keyspace treats an expired
    /// key as gone.
    fn remaining_ms(&self, key: &Key) -> Option<u64>;

    /// Replaces any earlier deadline.
    fn set(&mut self, key: &Key, ms: u64);

    /// The key may have no deadline.
    fn clear(&mut self, key: &Key);

    /// Milliseconds since 1970; `None` in a simulated world, which has no dates. There the options
    /// `EXAT` and `PXAT` are refused.
    fn unix_ms(&self) -> Option<u64>;
}

/// A date for worlds without dates. Effects contain dates, and any will do if both ends agree.
pub(super) const SOME_DAY: u64 = 1_700_000_000_000;

/// Deadlines with a fixed date.
pub(super) struct Dated<'a> {
    pub(super) deadlines: &'a mut dyn Deadlines,
    pub(super) now_ms: u64,
}

impl Deadlines for Dated<'_> {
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

/// Deadlines as dates, with a clock that the owner sets: for servers in real time and for tests.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Calendar {
    now_ms: u64,
    due_at: BTreeMap<Key, u64>,
    in_order: BTreeSet<(u64, Key)>,
}

impl Calendar {
    /// In milliseconds since 1970.
    pub fn at(now_ms: u64) -> Self {
        Self { now_ms, ..Self::default() }
    }

    /// The clock may go back, as a computer's can.
    pub fn set_now(&mut self, now_ms: u64) {
        self.now_ms = now_ms;
    }

    pub fn len(&self) -> usize {
        self.due_at.len()
    }

    pub fn is_empty(&self) -> bool {
        self.due_at.is_empty()
    }

    /// Removes the earliest entry that is due, so that the keyspace can expire the key.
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
