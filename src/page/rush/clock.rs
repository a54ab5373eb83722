//! The clock of a rush hour. It is read against the browser's, so a frame needs no message.

use crate::kernel::Span;

/// Seconds of a rush hour in one of the viewer's.
const SPEED: f64 = 4.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) struct RushClock {
    /// The time when it was last set. `None`: the end of all runs.
    set_to: Option<Span>,
    plays: bool,
    /// The browser's time when it began to run.
    since_ms: Option<f64>,
}

impl RushClock {
    pub(super) const ENDED: RushClock = RushClock { set_to: None, plays: false, since_ms: None };

    pub(super) fn stopped(time: Span) -> RushClock {
        RushClock { set_to: Some(time), ..RushClock::ENDED }
    }

    /// Makes a clock that runs as soon as it is allowed to.
    pub(super) fn playing(time: Span) -> RushClock {
        RushClock { plays: true, ..RushClock::stopped(time) }
    }

    pub(super) fn plays(self) -> bool {
        self.plays
    }

    pub(super) fn is_running(self) -> bool {
        self.since_ms.is_some()
    }

    pub(super) fn read(self, now_ms: f64) -> Option<Span> {
        let passed = self.since_ms.map_or(0.0, |since| (now_ms - since) * SPEED);
        Some(self.set_to? + Span::ms(passed as u64))
    }

    pub(super) fn allow(&mut self, may_run: bool, now_ms: f64) {
        let runs = may_run && self.plays;
        if runs != self.is_running() {
            self.set_to = self.read(now_ms);
            self.since_ms = runs.then_some(now_ms);
        }
    }
}
