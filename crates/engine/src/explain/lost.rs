//! Finds the step that decided a bad outcome. From each step of a run that broke a law, the run is continued many
//! times, with other latencies and without further faults. At the deciding step, the share of bad endings jumps.

use faultline_kernel::Seed;
use faultline_protocols::ledger::{Law, Verdict};

use crate::run::timeline::Timeline;
use crate::script::judge;

/// The number of times that the run is continued from each step.
pub const WAYS: u32 = 20;
/// The approximate limit on the number of steps to continue from. A longer run is sampled at equal intervals.
const MOST_PLACES: usize = 100;
/// The step limit of a continuation. A longer one is assumed to loop for ever.
const MOST_STEPS: usize = 2_000;

#[derive(Clone, Debug)]
pub struct Lost {
    pub law: Law,
    /// The steps that are tried, and how many continuations of each end badly.
    pub bad: Vec<(usize, u32)>,
    tried: u32,
}

impl Lost {
    /// Prepares the analysis of `run`, which must be at its last step. Returns `None` if the run broke no law.
    pub fn of(run: &Timeline) -> Option<Lost> {
        let broken = judge(run).into_iter().find(|report| report.verdict == Verdict::Broken)?;
        let last = broken.broken_at.map_or(run.len(), |step| step as usize);
        let stride = last.div_ceil(MOST_PLACES).max(1);
        let bad = (0..last).step_by(stride).chain([last]).map(|step| (step, 0)).collect();
        Some(Lost { law: broken.law, bad, tried: 0 })
    }

    /// Continues the run once more from every sampled step. Returns `false` if the analysis was already complete.
    pub fn go_on(&mut self, run: &Timeline) -> bool {
        if self.is_done() {
            return false;
        }
        self.tried += 1;
        let breach = self.bad.last().map(|(step, _)| *step);
        for (step, bad) in &mut self.bad {
            let seed = Seed::Number(self.tried.into());
            if breach == Some(*step) || ends_badly(run, *step, seed, self.law) {
                *bad += 1;
            }
        }
        true
    }

    pub fn is_done(&self) -> bool {
        self.tried == WAYS
    }

    /// Returns the step at which the number of bad endings rises most, with that number before and after the step.
    /// Returns `None` unless it rises by more than half of the continuations.
    pub fn decisive(&self) -> Option<(usize, u32, u32)> {
        let pairs = self.bad.iter().zip(&self.bad[1..]);
        let jumps = pairs.map(|((_, before), (step, after))| (*step, *before, *after));
        let highest = jumps.rev().max_by_key(|(_, before, after)| after.saturating_sub(*before))?;
        Some(highest).filter(|(_, before, after)| *after > before + self.tried / 2)
    }
}

fn ends_badly(run: &Timeline, step: usize, seed: Seed, law: Law) -> bool {
    let mut way = run.without_new_faults(step, seed);
    way.play_out_within(MOST_STEPS);
    way.broken().iter().any(|(broken, _)| *broken == law)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    fn lost(script: &str) -> Option<Lost> {
        let run = Script::parse(script).unwrap().play().timeline;
        let mut lost = Lost::of(&run)?;
        while lost.go_on(&run) {}
        Some(lost)
    }

    /// The deciding step comes long before the second charge.
    #[test]
    #[ignore = "thorough"]
    fn the_pause_decides_that_alice_pays_twice() {
        let script = include_str!("../expired-lock.script");
        let lost = lost(script).unwrap();
        let (step, before, after) = lost.decisive().unwrap();
        assert_eq!((before, after), (0, WAYS));
        let run = Script::parse(script).unwrap().play().timeline;
        assert_eq!(
            run.record(step).unwrap().step.action,
            faultline_kernel::Action::Pause(faultline_kernel::NodeId(1))
        );
        assert!(lost.bad.iter().all(|(at, bad)| *bad == if *at < step { 0 } else { WAYS }));
    }

    #[test]
    fn nothing_is_lost_where_no_law_breaks() {
        assert!(lost("run lock/redis\nat 0s submit order 42\nplay until quiet\n").is_none());
    }
}
