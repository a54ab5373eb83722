//! Finds the fault or the request that a run's outcome depends on, and takes it out of the run.

use std::rc::Rc;
use std::slice;

use faultline_kernel::Action;

use super::baseline::played;
use super::harm::is_harmed;
use super::{Baseline, Reduction, Spot, SpotFault, SpotOutcome, SpotTarget};
use crate::replay::fault::step_of;
use crate::replay::interference::{self, Interference};
use crate::{Instruction, Lapse, RunFault, Timeline};

/// The user's own fault, or second request, as a place on the map.
#[derive(Clone)]
pub struct MyFault {
    pub fault: SpotFault,
    pub spot: Spot,
    /// The finished run with this fault.
    pub run: Rc<Timeline>,
}

/// Returns a predicate for runs that have the worst harm of `whole`. It is always false if `whole` is unharmed.
fn has_harm_of(whole: &Timeline) -> impl Fn(&Timeline) -> bool + use<> {
    let harm = SpotOutcome::harm_of(whole);
    move |run| match harm {
        Some((_, Some(worst))) => run.broken().iter().any(|(law, _)| *law == worst),
        Some((_, None)) => SpotOutcome::harm_of(run) == harm,
        None => false,
    }
}

impl Baseline {
    /// Removes from the finished run `whole` the fault that completes its harm, or else the last fault. Later faults
    /// are kept, unless they do the same harm without the removed fault. Returns `None` if the run has no fault.
    pub(super) fn without_my_fault(whole: &Timeline) -> Option<Baseline> {
        let faults = RunFault::all(whole);
        let last = faults.len().checked_sub(1)?;
        let has_harm = has_harm_of(whole);
        let without = |faults: &[RunFault]| {
            played(whole, &RunFault::list_without(whole, faults), whole.setup().clone())
        };
        let nth = match is_harmed(whole) {
            true => Vec::from_iter(0..last)
                .partition_point(|nth| !has_harm(&without(&faults[nth + 1..]))),
            false => last,
        };
        let mine = &faults[nth];
        let mut run = without(slice::from_ref(mine));
        let mut struck = whole.clone();
        if nth < last && has_harm(&run) {
            run = without(&faults[nth..]);
            struck = without(&faults[nth + 1..]);
        }
        Some(Baseline::lacking(whole, mine, run, struck))
    }

    /// Takes exactly this fault out of the finished run `whole`.
    pub fn without(whole: &Timeline, mine: &RunFault) -> Baseline {
        let rest = RunFault::list_without(whole, slice::from_ref(mine));
        Baseline::lacking(whole, mine, played(whole, &rest, whole.setup().clone()), whole.clone())
    }

    /// Lists the user's other faults that no longer happen in `struck`, the run with a fault injected at step `placed`.
    pub fn lapses(&self, struck: &Timeline, placed: Option<usize>) -> Vec<Lapse> {
        let mut happened = Vec::new();
        for fault in RunFault::all(struck) {
            let is_placed = placed == Some(fault.step);
            happened.extend(fault.made.instructions.into_iter().skip(is_placed.into()));
        }
        let mut lapses = Vec::new();
        for fault in RunFault::all(self.mine.as_ref().map_or(&self.run, |mine| &mine.run)) {
            if self.taken_out == Some(fault.whole()) {
                continue;
            }
            let is_same = |other: &Instruction| {
                fault.made.instructions.contains(other) || other.is_met_by(fault.action)
            };
            match happened.iter().position(is_same) {
                Some(nth) => drop(happened.remove(nth)),
                None => lapses.push(interference::missing(fault.step)),
            }
        }
        lapses
    }

    /// Makes a baseline of `run`, which is `struck` without the fault `mine` of `whole`.
    fn lacking(whole: &Timeline, mine: &RunFault, run: Timeline, struck: Timeline) -> Baseline {
        let fault = mine.kind(whole);
        let lane = lane_spot(whole, mine.step, mine.victim.0);
        let spot = match (mine.action, mine.message(whole)) {
            (_, Some(number)) if fault.hits_messages() => {
                let sent = whole.index().messages()[number as usize].sent;
                Spot::new(sent as usize, lane.node, SpotTarget::Message(number))
            }
            // The baseline lacks the step that armed the crash.
            (Action::CrashSending { sends, .. }, _) => {
                Spot::new(mine.strikes - 2, lane.node, SpotTarget::Sending(sends))
            }
            _ => lane,
        };
        let baseline =
            Baseline { taken_out: Some(mine.whole()), ..Baseline::new(run, Reduction::Faults) };
        baseline.with_mine(MyFault { fault, spot, run: Rc::new(struck) })
    }

    /// Removes from the finished run `whole` the request that completes its harm, or else the last
    /// request. Later requests are dropped. Returns `None` unless the run has several requests.
    pub(super) fn without_my_request(whole: &Timeline) -> Option<Baseline> {
        let list = interference::list(whole, whole.len());
        let requests = Vec::from_iter((0..list.len()).filter(|entry| list[*entry].is_request()));
        let earlier = requests.get(1..)?.split_last()?.1.len();
        let first = |count: usize| {
            let is_kept = |(entry, made): &(usize, &Interference)| {
                made.is_fault() || made.is_repair() || requests[..count].contains(entry)
            };
            let kept: Vec<_> =
                list.iter().enumerate().filter(is_kept).map(|(_, made)| made.clone()).collect();
            played(whole, &kept, whole.setup().clone())
        };
        let has_harm = has_harm_of(whole);
        let nth = 1 + Vec::from_iter(1..=earlier).partition_point(|nth| !has_harm(&first(nth + 1)));
        let request = &list[requests[nth]];
        let baseline = Baseline {
            taken_out: Some(request.clone()),
            ..Baseline::new(first(nth), Reduction::LaterRequests)
        };
        let spot = step_of(whole, request)
            .and_then(|step| Some(lane_spot(whole, step, whole.index().node(step)?.0)));
        let Some(spot) = spot else { return Some(baseline) };
        let run = Rc::new(if nth > earlier { whole.clone() } else { first(nth + 1) });
        Some(baseline.with_mine(MyFault { fault: SpotFault::SecondRequest, spot, run }))
    }

    /// Records the user's fault, if its spot exists in the baseline.
    /// Extends the baseline if the fault came after the run had gone quiet.
    fn with_mine(mut self, mine: MyFault) -> Baseline {
        let spot = mine.spot;
        while self.run.len() < spot.after && self.run.step().is_ok() {}
        let exists = match spot.target {
            SpotTarget::Lane => spot.after <= self.run.len(),
            SpotTarget::Sending(_) => spot.after < self.run.len(),
            SpotTarget::Message(number) => {
                spot.after <= self.run.len()
                    && (number as usize) < self.run.index().messages().len()
            }
        };
        Baseline { mine: exists.then_some(mine), ..self }
    }
}

/// Returns the spot on a lane that corresponds to `step` of `run`.
fn lane_spot(run: &Timeline, step: usize, node: u8) -> Spot {
    let wait_us = run.branch().log()[step - 1].step.wait.as_us();
    Spot { wait_us, ..Spot::new(step - 1, node, SpotTarget::Lane) }
}
