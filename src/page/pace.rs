//! Playback speed. Long waits take longer than short ones, but not in proportion: nobody wants to watch
//! a lease of thirty seconds for thirty seconds.

use super::run::last_wait;
use crate::engine::Timeline;
use crate::engine::news::is_fault;
use crate::kernel::Span;

/// Nobody could follow pictures that come faster.
pub(super) const SHORTEST_MS: u32 = 100;
/// One picture stands for at most so many repeats.
const MOST_HURRIED: usize = 64;

/// Returns the most steps that the next picture stands for: the longer a run has repeated itself, the more.
pub(super) fn stride(run: &Timeline) -> usize {
    (run.index().repeats(run.position()) / 2).clamp(1, MOST_HURRIED)
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Speed {
    Half,
    #[default]
    One,
    Two,
    Four,
    Eight,
}

impl Speed {
    pub const ALL: [Speed; 5] = [Speed::Half, Speed::One, Speed::Two, Speed::Four, Speed::Eight];

    pub const fn label(self) -> &'static str {
        match self {
            Speed::Half => "0.5×",
            Speed::One => "1×",
            Speed::Two => "2×",
            Speed::Four => "4×",
            Speed::Eight => "8×",
        }
    }

    pub fn labelled(label: &str) -> Option<Speed> {
        Speed::ALL.into_iter().find(|speed| speed.label() == label)
    }

    const fn eighths(self) -> u32 {
        match self {
            Speed::Half => 4,
            Speed::One => 8,
            Speed::Two => 16,
            Speed::Four => 32,
            Speed::Eight => 64,
        }
    }

    /// Milliseconds for watching a step that comes after `wait`.
    pub fn pause_ms(self, wait: Span) -> u32 {
        let decades = (wait.as_ms() + 1).ilog2().min(16);
        (660 + 50 * decades) * 8 / self.eighths()
    }

    /// Returns the milliseconds for watching a run's current step: long for a fault, short for routine.
    pub(super) fn watching_ms(self, run: &Timeline) -> u32 {
        let (step, pause) = (run.position(), self.pause_ms(last_wait(run)));
        let entry = run.branch().log()[..step].last();
        if run.index().repeats(step) > 0 {
            SHORTEST_MS.min(pause / 2)
        } else if entry.is_some_and(|entry| is_fault(entry.step.action)) {
            pause.max(self.pause_ms(Span::LONGEST))
        } else if run.is_at_news() {
            pause
        } else {
            pause / 2
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_longer_wait_is_watched_longer_but_never_long() {
        let pauses = [0, 10, 1_000, 40_000, 3_600_000].map(|ms| Speed::One.pause_ms(Span::ms(ms)));
        assert!(pauses.is_sorted());
        assert!(pauses[0] >= 200 && pauses[4] <= 1_500, "{pauses:?}");
    }

    #[test]
    fn a_faster_speed_is_faster() {
        let pauses = Speed::ALL.map(|speed| speed.pause_ms(Span::s(1)));
        assert!(pauses.is_sorted_by(|a, b| a > b), "{pauses:?}");
        assert_eq!(Speed::labelled("4×"), Some(Speed::Four));
    }
}
