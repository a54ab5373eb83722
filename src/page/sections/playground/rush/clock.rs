//! The clock of a rush hour. Its time is computed from the browser's clock, so drawing a frame
//! needs no message.

use faultline_kernel::Span;

/// The number of simulated seconds per real second.
const SPEED: f64 = 4.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) struct RushClock {
    /// The simulated time that the clock was last set to. `None` means the end of all runs.
    set_to: Option<Span>,
    plays: bool,
    /// The browser's time when the clock started running, or `None` while it is stopped.
    since_ms: Option<f64>,
}

impl RushClock {
    pub(super) const ENDED: RushClock = RushClock { set_to: None, plays: false, since_ms: None };

    pub(super) fn stopped(time: Span) -> RushClock {
        RushClock { set_to: Some(time), ..RushClock::ENDED }
    }

    /// Creates a clock that starts running as soon as `allow` permits.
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
