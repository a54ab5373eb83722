//! Removes one cause at a time and plays the run again. A cause is needed if the law then holds:
//! the but-for test (Lewis 1973, "Causation").

use std::ops::Range;

use faultline_arenas::ledger::Law;
use faultline_kernel::{Action, NodeId, Span};

use super::causes::rule_of;
use crate::explain::reduce::reduce;
use crate::replay::rerun::{Breach, Recipe, StepBudget, breach, patience, retried};
use crate::run::branch::By;
use crate::run::timeline::Timeline;

/// The step budget for all replays together. It takes about a second to use up.
pub(super) const EFFORT: StepBudget = StepBudget::steps(200_000);

/// The tolerance for the time of the breach. A step was not needed if the law breaks at most this much later without
/// it. The replay draws other random numbers, so messages may take a little longer.
const SLACK: Span = Span::ms(500);

#[derive(Clone, Copy)]
struct ExecutedInstruction {
    step: u32,
    rule: Option<usize>,
}

pub(super) struct Counterfactuals<'t> {
    timeline: &'t Timeline,
    law: Law,
    breach: Breach,
    effort: StepBudget,
    /// Whether the step budget was enough for every replay.
    pub(super) thorough: bool,
}

impl<'t> Counterfactuals<'t> {
    pub(super) fn new(timeline: &'t Timeline, law: Law, breach: Breach) -> Counterfactuals<'t> {
        Counterfactuals { timeline, law, breach, effort: EFFORT, thorough: true }
    }

    /// Returns the steps of the instructions that are needed to break the law, and the steps of those that are not.
    pub(super) fn instructions(&mut self) -> (Vec<u32>, Vec<u32>) {
        let given = self.given();
        let needed = reduce(given.clone(), |kept| {
            let is_kept =
                |one: &ExecutedInstruction| kept.iter().any(|other| other.step == one.step);
            let (mut instead, mut silent) = (Vec::new(), Vec::new());
            for one in given.iter().filter(|one| !is_kept(one)) {
                match one.rule {
                    Some(rule) => silent.push(rule),
                    None => instead.push((one.step, Action::Elapse)),
                }
            }
            self.breaks(&instead, &silent).is_some_and(|found| found.is_some())
        });
        let needed: Vec<u32> = needed.iter().map(|one| one.step).collect();
        let spare = given.iter().map(|one| one.step).filter(|step| !needed.contains(step));
        let spare = spare.collect();
        (needed, spare)
    }

    /// Lists the instructions that were executed up to the breach, except waits.
    fn given(&self) -> Vec<ExecutedInstruction> {
        let log = self.timeline.branch().log().iter().take(self.breach.step as usize);
        let misfires = self.timeline.index().misfires();
        let given = (1..).zip(log).filter_map(|(step, entry)| match entry.by {
            _ if entry.step.action == Action::Elapse => None,
            By::Hand { .. } => Some(ExecutedInstruction { step, rule: None }),
            By::Rule(_) => rule_of(self.timeline, step)
                .map(|rule| ExecutedInstruction { step, rule: Some(rule) }),
            By::Director => None,
        });
        given.filter(|one| misfires.iter().all(|misfire| misfire.step != one.step)).collect()
    }

    /// Returns whether the breach depends on the message that `step` delivered, by replaying with the message dropped.
    /// Returns `true` if the step is not a delivery.
    pub(super) fn needs(&mut self, step: u32) -> bool {
        let entry = self.timeline.branch().log().get(step as usize - 1);
        let Some(Action::Deliver(at)) = entry.map(|entry| entry.step.action) else { return true };
        !self.breaks_in_time(&[(step, Action::Drop(at))])
    }

    /// Replays with the message that `step` delivered arriving after step `other`. Returns that run if the law holds.
    pub(super) fn with_later_arrival(&mut self, step: u32, other: u32) -> Option<Timeline> {
        let entry = self.timeline.branch().log().get(step as usize - 1);
        let Some(Action::Deliver(at)) = entry.map(|entry| entry.step.action) else { return None };
        let time = |step: u32| self.timeline.index().time(step as usize);
        let by = time(other).minus(time(step));
        let waiting = self.turns_of(at.from, step + 1..other);
        // The replay draws other latencies, so the other step may come a little later, too.
        [Span::ms(1), Span::ms(50), SLACK].into_iter().find_map(|more| {
            let instead = [&[(step, Action::Delay(at, by + more))], &waiting[..]].concat();
            self.replay(&instead, &[]).filter(|run| breach(run, self.law).is_none())
        })
    }

    /// Returns no-op replacements for the steps of `node` within `steps`, if that range is scheduled manually.
    /// Otherwise the replay would use those steps to deliver the node's delayed message, which would then not be late.
    fn turns_of(&self, node: NodeId, steps: Range<u32>) -> Vec<(u32, Action)> {
        let entry = |step: u32| &self.timeline.branch().log()[step as usize - 1];
        let is_turn = |step| {
            matches!(
                (entry(step).by, entry(step).step.action),
                (By::Hand { .. }, Action::Fire { .. })
            )
        };
        if !steps.clone().any(is_turn) {
            return Vec::new();
        }
        let is_own = |step: &u32| match entry(*step).step.action {
            Action::Deliver(at) => at.from == node || at.to == node,
            Action::Fire { node: owner, .. } => owner == node,
            _ => false,
        };
        steps.filter(is_own).map(|step| (step, Action::Elapse)).collect()
    }

    /// Returns whether the replay still breaks the law, at most `SLACK` later. Also returns `true` if the step budget
    /// is used up.
    fn breaks_in_time(&mut self, instead: &[(u32, Action)]) -> bool {
        let latest = self.breach.time + SLACK;
        let in_time = |found: Option<Breach>| found.is_some_and(|found| found.time <= latest);
        self.breaks(instead, &[]).is_none_or(in_time)
    }

    /// Replays the run with the steps in `instead` replaced and the rules in `silent` disabled. Returns the breach,
    /// `Some(None)` if there is none, or `None` if the step budget is used up.
    fn breaks(&mut self, instead: &[(u32, Action)], silent: &[usize]) -> Option<Option<Breach>> {
        Some(breach(&self.replay(instead, silent)?, self.law))
    }

    fn replay(&mut self, instead: &[(u32, Action)], silent: &[usize]) -> Option<Timeline> {
        let steps = self.breach.step as usize;
        if self.effort.allow(patience(steps)) < patience(steps) {
            self.thorough = false;
            return None;
        }
        let recipe = Recipe::of(self.timeline, steps, instead, silent);
        Some(retried(&recipe, self.law, &mut self.effort))
    }
}
