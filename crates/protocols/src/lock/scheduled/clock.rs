//! A machine's time of day. The run begins ten seconds before the tick, the job's scheduled time of 10:00.

use std::fmt;

use faultline_arenas::remark::Remark;
use faultline_kernel::{Countdown, Dated, Span, phrase};

pub(super) const TICK: Time = Time(Span::s(10 * 3600));
const START: Time = Time(Span::s(10 * 3600 - 10));
/// The time at which all clocks stop, so that the simulated state eventually stops changing.
const MIDNIGHT: Span = Span::s(24 * 3600);

/// The time since the day began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Time(Span);

impl Time {
    pub(super) fn plus(self, span: Span) -> Time {
        Time(self.0 + span)
    }

    /// Returns the duration until `later`, or zero if that time has passed.
    pub(super) fn until(self, later: Time) -> Span {
        later.0.minus(self.0)
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.0.as_ms() / 1000;
        write!(f, "{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
    }
}

/// A disk's data, together with a clock that keeps running while the machine is down.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Clocked<T> {
    until_midnight: Countdown,
    pub(super) data: T,
}

impl<T> Clocked<T> {
    pub(super) fn new(behind: Span, data: T) -> Clocked<T> {
        Clocked { until_midnight: Countdown::of(MIDNIGHT.minus(START.0) + behind), data }
    }

    /// Returns a remark with the time that this clock shows.
    pub(super) fn reading(&self) -> Remark {
        Remark::passing(phrase!("its clock", "本机时钟"), self.now().into())
    }

    pub(super) fn now(&self) -> Time {
        Time(MIDNIGHT.minus(self.until_midnight.local()))
    }
}

impl<T> Dated for Clocked<T> {
    fn is_dated(&self) -> bool {
        true
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        change(&mut self.until_midnight);
    }
}
