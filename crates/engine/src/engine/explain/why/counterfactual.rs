//! Removes one cause at a time and plays the run again. A cause is needed if the law then holds:
//! the but-for test (Lewis 1973, "Causation").

use std::ops::Range;

use super::causes::rule_of;
use crate::engine::branch::By;
use crate::engine::explain::reduce::reduce;
use crate::engine::rerun::{Breach, Recipe, StepBudget, patience, retry};
use crate::engine::timeline::Timeline;
use crate::kernel::{Action, NodeId, Span};
use crate::ledger::Law;

/// In steps, over all replays: about a second.
pub(super) const EFFORT: StepBudget = StepBudget::steps(200_000);

/// If the law breaks no later than this without a step, the step was not needed. Later steps draw
/// other random numbers then, so messages may take a little longer.
const SLACK: Span = Span::ms(500);

#[derive(Clone, Copy)]
struct Given {
    step: u32,
    rule: Option<usize>,
}

pub(super) struct Counterfactuals<'t> {
    timeline: &'t Timeline,
    law: Law,
    breach: Breach,
    effort: StepBudget,
    /// Whether there was time for every replay.
    pub(super) thorough: bool,
}

impl<'t> Counterfactuals<'t> {
    pub(super) fn new(timeline: &'t Timeline, law: Law, breach: Breach) -> Counterfactuals<'t> {
        Counterfactuals { timeline, law, breach, effort: EFFORT, thorough: true }
    }

    /// The steps of the instructions that were needed, and of those that were not.
    pub(super) fn instructions(&mut self) -> (Vec<u32>, Vec<u32>) {
        let given = self.given();
        let needed = reduce(given.clone(), |kept| {
            let is_kept = |one: &Given| kept.iter().any(|other| other.step == one.step);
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

    /// Every instruction up to the breach.
    fn given(&self) -> Vec<Given> {
        let log = self.timeline.branch().log().iter().take(self.breach.step as usize);
        let misfires = self.timeline.index().misfires();
        let given = (1..).zip(log).filter_map(|(step, entry)| match entry.by {
            _ if entry.step.action == Action::Elapse => None,
            By::Hand { .. } => Some(Given { step, rule: None }),
            By::Rule(_) => {
                rule_of(self.timeline, step).map(|rule| Given { step, rule: Some(rule) })
            }
            By::Director => None,
        });
        given.filter(|one| misfires.iter().all(|misfire| misfire.step != one.step)).collect()
    }

    /// Whether the breach needed the message that this step handled. The replay loses it.
    pub(super) fn needs(&mut self, step: u32) -> bool {
        let entry = self.timeline.branch().log().get(step as usize - 1);
        let Some(Action::Deliver(at)) = entry.map(|entry| entry.step.action) else { return true };
        !self.breaks_in_time(&[(step, Action::Drop(at))])
    }

    /// Whether the law does not break, not even later, if this message arrives after the other step.
    pub(super) fn needs_before(&mut self, step: u32, other: u32) -> bool {
        let entry = self.timeline.branch().log().get(step as usize - 1);
        let Some(Action::Deliver(at)) = entry.map(|entry| entry.step.action) else { return false };
        let time = |step: u32| self.timeline.index().time(step as usize);
        let by = time(other).minus(time(step));
        let waiting = self.turns_of(at.from, step + 1..other);
        // The replay draws other latencies, so the other step may come a little later, too.
        [Span::ms(1), Span::ms(50), SLACK].into_iter().any(|more| {
            let instead = [&[(step, Action::Delay(at, by + more))], &waiting[..]].concat();
            self.breaks(&instead, &[]).is_some_and(|it| it.is_none())
        })
    }

    /// Empties a node's steps among `steps`, if turns are given by hand there. A replay would spend them on the
    /// node's delayed message, which then never comes late.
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

    /// Whether the law still breaks, and no later. Also `true` if there is no time left to replay.
    fn breaks_in_time(&mut self, instead: &[(u32, Action)]) -> bool {
        let latest = self.breach.time + SLACK;
        let in_time = |found: Option<Breach>| found.is_some_and(|found| found.time <= latest);
        self.breaks(instead, &[]).is_none_or(in_time)
    }

    /// Where the law breaks in the replay. The outer `None`: there was no time left.
    fn breaks(&mut self, instead: &[(u32, Action)], silent: &[usize]) -> Option<Option<Breach>> {
        let steps = self.breach.step as usize;
        if self.effort.allow(patience(steps)) < patience(steps) {
            self.thorough = false;
            return None;
        }
        let recipe = Recipe::of(self.timeline, steps, instead, silent);
        Some(retry(&recipe, self.law, &mut self.effort))
    }
}
