//! Plays a run to its end, at once or a few steps at a time.

use super::timeline::Timeline;

/// The factor by which the step limit is higher while waiting for faults to end, as heartbeats continue meanwhile.
const WAITING: usize = 4;

/// The progress of a run towards its end. An endless run ends at a step limit.
#[derive(Clone, Copy)]
pub struct PlayOut {
    /// The number of steps allowed after the last fault has ended. `None` once these steps have begun.
    steps_after_faults: Option<usize>,
    last_step: usize,
}

impl PlayOut {
    /// Seeks to the run's last step, and allows `steps` further steps after its last fault has ended.
    pub fn begin(run: &mut Timeline, steps: usize) -> PlayOut {
        run.seek(run.len());
        run.limit(usize::MAX);
        PlayOut { steps_after_faults: Some(steps), last_step: run.len() + WAITING * steps }
    }

    /// Advances the run by at most `steps`. Returns whether the run has ended.
    pub fn go_on(&mut self, run: &mut Timeline, steps: usize) -> bool {
        for _ in 0..steps {
            let has_arrived = match self.steps_after_faults {
                Some(_) => run.is_undisturbed_from_here(),
                None => run.is_quiet(),
            };
            if has_arrived || run.len() >= self.last_step || run.step().is_err() {
                let Some(steps) = self.steps_after_faults.take() else { return true };
                self.last_step = run.len() + steps;
            }
        }
        false
    }
}
