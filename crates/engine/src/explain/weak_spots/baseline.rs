//! The baseline: the run into which a weak-spot map injects its fault.

use std::cell::OnceCell;
use std::ops::RangeInclusive;

use faultline_arenas::playground::Playground;
use faultline_kernel::{Action, Protocol, Span};
use serde::Serialize;

use super::harm::{MOST_PLAYED, has_own_harm, is_harmed};
use super::{MyFault, SpotFault};
use crate::catalog::Setup;
use crate::replay::interference::{self, Interference, Source, Timing};
use crate::replay::renumber::Renumbering;
use crate::{Instruction, Timeline, Trigger};

/// The maximum number of steps that a weak-spot map covers.
pub const MOST_MAPPED: usize = 60;

/// The part of a run that was removed to make its baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reduction {
    Nothing,
    /// The user's own fault.
    Faults,
    /// The request that a race needs, and all later requests.
    LaterRequests,
}

/// The finished run into which a weak-spot map injects its fault: the user's run without the user's own fault.
#[derive(Clone)]
pub struct Baseline {
    pub run: Timeline,
    pub lacks: Reduction,
    /// The place of the fault or request that was taken out.
    pub mine: Option<MyFault>,
    /// The request of [`SpotFault::SecondRequest`], or the fault of [`SpotFault::Mine`].
    pub taken_out: Option<Interference>,
}

impl Baseline {
    /// Makes a baseline of exactly this finished run.
    pub fn new(run: Timeline, lacks: Reduction) -> Baseline {
        Baseline { run, lacks, mine: None, taken_out: None }
    }

    /// Makes the baseline for `fault`, or for the run's own fault if `fault` is `None`. `whole` is the finished run.
    /// `faultless` is that run without its faults, given only if it is still harmed. `without_my_fault` keeps that
    /// baseline of `whole` between calls.
    pub(super) fn of(
        whole: &Timeline,
        faultless: Option<&Timeline>,
        without_my_fault: &OnceCell<Option<Baseline>>,
        fault: Option<SpotFault>,
    ) -> Baseline {
        let race = faultless
            .filter(|calm| fault == Some(SpotFault::SecondRequest) || !has_own_harm(whole, calm))
            .and_then(Baseline::without_my_request)
            .filter(|race| !race.is_harmed());
        if let Some(race) = race {
            return race;
        }
        // A harmless fault of another kind stays, so that the map shows the effect of an additional fault.
        let is_replaced = |baseline: &Baseline| {
            let own = baseline.mine.as_ref().map(|mine| mine.fault.kind());
            is_harmed(whole)
                || fault.is_none_or(|fault| fault == SpotFault::Mine || Some(fault.kind()) == own)
        };
        let baseline = without_my_fault
            .get_or_init(|| Baseline::without_my_fault(whole))
            .clone()
            .filter(is_replaced)
            .unwrap_or_else(|| Baseline::new(whole.clone(), Reduction::Nothing));
        match fault {
            Some(SpotFault::SecondRequest) => baseline.for_second_request(),
            _ => baseline,
        }
    }

    /// Removes the run's second request, or chooses a second request if the run has none.
    #[must_use]
    pub fn for_second_request(self) -> Baseline {
        Baseline::without_my_request(&self.run).unwrap_or_else(|| self.with_second_request())
    }

    /// Chooses the second request: the first one again if the protocol allows that, otherwise the workload's next one.
    fn with_second_request(mut self) -> Baseline {
        let first = requests(&self.run).into_iter().next();
        if let Some(Action::Command(nth)) = first.as_ref().and_then(Interference::action)
            && self.run.world().world().protocol().may_repeat(nth)
        {
            return Baseline { taken_out: first, ..self };
        }
        let mut setup = self.run.setup().clone();
        if let Some(own) = Playground::of(setup.entry.arena).and_then(|free| free.requests.first())
        {
            own.further.provide(&mut setup.settings, 1);
        }
        if setup != *self.run.setup() {
            self = self.under(setup);
        }
        let next = self.run.world().commands().into_iter().find(|command| !command.given);
        let taken_out = next.map(|command| Interference {
            source: Source::Rule(Trigger::At(Span::ZERO), 0),
            instructions: vec![Instruction::Do(Action::Command(command.nth))],
            lasts: None,
        });
        Baseline { taken_out, ..self }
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
        let mut numbers = Renumbering::between(self.run.world(), run.world());
        numbers.match_servers(self.run.world(), run.world());
        let taken_out = self.taken_out.as_ref().and_then(|made| {
            let instructions: Vec<_> =
                numbers.instructions(&made.instructions).into_iter().flatten().collect();
            (!instructions.is_empty()).then(|| Interference { instructions, ..made.clone() })
        });
        Baseline { taken_out, ..Baseline::new(run, self.lacks) }
    }

    /// Returns the user's own fault, if it is exactly `fault`.
    pub fn my(&self, fault: SpotFault) -> Option<&MyFault> {
        self.mine.as_ref().filter(|mine| mine.fault == fault)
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

fn requests(run: &Timeline) -> Vec<Interference> {
    interference::list(run, run.len()).into_iter().filter(Interference::is_request).collect()
}

fn has_faults(run: &Timeline) -> bool {
    interference::list(run, run.len()).iter().any(Interference::is_fault)
}

/// Plays the finished run `whole` without its faults. Returns that run if it is harmed.
pub(super) fn harmed_without_faults(whole: &Timeline) -> Option<Timeline> {
    let calm = if has_faults(whole) {
        played(whole, &requests(whole), whole.setup().clone())
    } else {
        whole.clone()
    };
    is_harmed(&calm).then_some(calm)
}

pub(super) fn played(old: &Timeline, list: &[Interference], setup: Setup) -> Timeline {
    let (mut new, _) = interference::play(old, list, setup, Timing::ByCue);
    new.play_out_within(MOST_PLAYED);
    new
}
