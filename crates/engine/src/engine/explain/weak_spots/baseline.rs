//! The baseline: the run into which a weak-spot map injects its fault.

use std::ops::RangeInclusive;

use serde::Serialize;

use super::SpotFault;
use super::harm::{MOST_PLAYED, is_harmed};
use crate::catalog::Setup;
use crate::engine::interference::{self, Interference, Timing};
use crate::engine::replay::renumber::Renumbering;
use crate::engine::{Instruction, Timeline};
use crate::kernel::{Action, Protocol, Span};
use crate::protocols::playground::Playground;

/// The maximum number of steps that a weak-spot map covers.
pub const MOST_MAPPED: usize = 60;

/// The part of a run that was removed to make its baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reduction {
    Nothing,
    Faults,
    /// Everything except the run's first request.
    LaterRequests,
}

/// The finished run into which a weak-spot map injects its fault. If possible, it has no damage of its own.
#[derive(Clone)]
pub struct Baseline {
    pub run: Timeline,
    pub lacks: Reduction,
    /// The request that [`SpotFault::SecondRequest`] makes.
    pub(super) second_request: Option<Instruction>,
}

impl Baseline {
    /// Makes the baseline of `run`. Uses the run itself if it ends unharmed, otherwise the run without its faults. If
    /// that is harmed too, uses only the first request.
    pub fn of(run: &Timeline) -> Baseline {
        let mut whole = run.until(run.len());
        whole.play_out_within(MOST_PLAYED);
        if !is_harmed(&whole) {
            return Baseline { run: whole, lacks: Reduction::Nothing, second_request: None };
        }
        let requests = requests(run);
        let calm = played(run, &requests, run.setup().clone());
        if is_harmed(&calm) && requests.len() > 1 {
            return Baseline::of_first_request(run);
        }
        let lacks = if has_faults(run) { Reduction::Faults } else { Reduction::Nothing };
        Baseline { run: calm, lacks, second_request: None }
    }

    /// Makes the baseline for a kind of fault. To try a second request, the baseline must have only one.
    pub fn for_fault(run: &Timeline, fault: SpotFault) -> Baseline {
        match fault {
            SpotFault::SecondRequest if requests(run).len() > 1 => Baseline::of_first_request(run),
            SpotFault::SecondRequest => Baseline::of(run).with_second_request(),
            _ => Baseline::of(run),
        }
    }

    fn of_first_request(run: &Timeline) -> Baseline {
        let requests = requests(run);
        Baseline {
            run: played(run, &requests[..1], run.setup().clone()),
            lacks: Reduction::LaterRequests,
            second_request: Some(requests[1].instructions[0].clone()),
        }
    }

    /// Chooses the second request: the first one again if the protocol allows that, otherwise the workload's next one.
    fn with_second_request(mut self) -> Baseline {
        let first = requests(&self.run).first().and_then(Interference::action);
        if let Some(Action::Command(nth)) = first
            && self.run.world().world().protocol().may_repeat(nth)
        {
            return Baseline { second_request: first.map(Instruction::Do), ..self };
        }
        let mut setup = self.run.setup().clone();
        if let Some(own) = Playground::of(setup.entry.arena).and_then(|free| free.requests.first())
        {
            own.further.provide(&mut setup.settings, 1);
        }
        if setup != *self.run.setup() {
            self = self.under(setup);
        }
        let world = self.run.world();
        let next = world.commands().into_iter().find(|command| !command.given);
        Baseline {
            second_request: next.map(|command| Instruction::Do(Action::Command(command.nth))),
            ..self
        }
    }

    /// Plays the same requests and faults under another setup, where they may do harm.
    #[must_use]
    pub fn under(&self, setup: Setup) -> Baseline {
        let mut run = played(&self.run, &interference::list(&self.run, self.run.len()), setup);
        // The original run may have continued after its cluster became quiet. Play this run to the same time.
        while self.run.len() > MOST_MAPPED
            && run.now() < self.run.now()
            && run.len() < 2 * self.run.len()
            && run.step().is_ok()
        {}
        let numbers = Renumbering::between(self.run.world(), run.world());
        let second_request =
            self.second_request.as_ref().and_then(|request| numbers.instruction(request));
        Baseline { run, lacks: self.lacks, second_request }
    }

    pub fn has_faults(&self) -> bool {
        has_faults(&self.run)
    }

    pub fn is_harmed(&self) -> bool {
        is_harmed(&self.run)
    }

    /// Returns the last step at or before `time`.
    pub fn step_at(&self, time: Span) -> usize {
        self.run.index().first_after(time) - 1
    }

    /// Returns the range of steps that a map covers, centred on `step` where possible.
    pub fn steps_around(&self, step: usize) -> RangeInclusive<usize> {
        let last = step.saturating_add(MOST_MAPPED / 2).max(MOST_MAPPED).min(self.run.len());
        last.saturating_sub(MOST_MAPPED) + 1..=last
    }
}

fn is_request(made: &Interference) -> bool {
    matches!(made.action(), Some(Action::Command(_)))
}

fn requests(run: &Timeline) -> Vec<Interference> {
    interference::list(run, run.len()).into_iter().filter(is_request).collect()
}

fn has_faults(run: &Timeline) -> bool {
    interference::list(run, run.len()).iter().any(|made| !made.is_routine() && !is_request(made))
}

fn played(old: &Timeline, list: &[Interference], setup: Setup) -> Timeline {
    let (mut new, _) = interference::play(old, list, setup, Timing::ByCue);
    new.play_out_within(MOST_PLAYED);
    new
}
