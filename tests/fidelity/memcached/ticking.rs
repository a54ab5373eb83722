//! A clock that ticks in the middle of a command.
//!
//! memcached's main thread advances `current_time` without a lock, and a command reads it several times. So
//! `mg a T3 t` may answer `t2`, and `get a a` may find the item only once.
//!
//! Not covered: the clock can skip a second. If it does so within an `mg`, `t` can wrap around below zero.

use std::cell::{Cell, RefCell, RefMut};

use faultline_kernel::services::memcached::{Calendar, Deadlines, Key};

/// A calendar that shows one of two seconds at each reading.
pub(crate) struct Ticking<'a> {
    calendar: RefCell<&'a mut Calendar>,
    seconds: [u64; 2],
    /// Bit `n` is set if reading `n` sees the later second. Any pattern is possible, because the model reads the
    /// clock in another order than memcached.
    late: u32,
    readings: Cell<u32>,
}

impl<'a> Ticking<'a> {
    pub(crate) fn new(calendar: &'a mut Calendar, seconds: [u64; 2], late: u32) -> Self {
        Self { calendar: RefCell::new(calendar), seconds, late, readings: Cell::new(0) }
    }

    /// Leaves the calendar at the later second, and returns how many readings could have seen either second.
    pub(crate) fn finish(self) -> u32 {
        let [before, after] = self.seconds;
        self.calendar.into_inner().set_now(after * 1_000);
        if before == after { 0 } else { self.readings.get() }
    }

    fn read(&self) -> RefMut<'_, &'a mut Calendar> {
        let nth = self.readings.replace(self.readings.get() + 1);
        let is_late = (self.late >> nth) & 1 == 1;
        let mut calendar = self.calendar.borrow_mut();
        calendar.set_now(self.seconds[usize::from(is_late)] * 1_000);
        calendar
    }
}

impl Deadlines for Ticking<'_> {
    fn remaining_ms(&self, key: &Key) -> Option<u64> {
        self.read().remaining_ms(key)
    }

    fn set(&mut self, key: &Key, ms: u64) {
        self.read().set(key, ms);
    }

    fn clear(&mut self, key: &Key) {
        self.calendar.get_mut().clear(key);
    }

    fn unix_ms(&self) -> Option<u64> {
        self.read().unix_ms()
    }
}
