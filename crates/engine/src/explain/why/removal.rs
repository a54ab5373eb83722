//! Confirms suspected causes: replays the run without those faults, and checks whether the law still breaks.
//!
//! The replays of `counterfactual` find one set of faults that is enough to break the law. But another fault, even a
//! later one, may have the same effect as a member of that set. The breach then does not depend on that member.

use faultline_arenas::ledger::Law;

use super::causes::rule_of;
use crate::replay::interference::{self, Interference, Source};
use crate::replay::played_out;
use crate::replay::rerun::StepBudget;
use crate::run::timeline::Timeline;

pub(super) struct Removals<'t> {
    run: &'t Timeline,
    law: Law,
    /// The single instructions, each with the index of its entry in the run's list of interferences.
    instructions: Vec<(usize, Interference)>,
    effort: StepBudget,
}

impl<'t> Removals<'t> {
    pub(super) fn new(run: &'t Timeline, law: Law, effort: StepBudget) -> Removals<'t> {
        let entries = interference::list(run, run.len()).into_iter().enumerate();
        let instructions =
            entries.flat_map(|(place, entry)| entry.split().map(move |one| (place, one)));
        Removals { run, law, instructions: instructions.collect(), effort }
    }

    /// Tells whether the law breaks without the entry that a step belongs to, such as a whole partition.
    pub(super) fn breaks_without_entry(&mut self, step: u32) -> Option<bool> {
        let entry = self.instructions[self.place(step)?].0;
        let places = (0..self.instructions.len()).filter(|at| self.instructions[*at].0 == entry);
        self.breaks_without(&places.collect::<Vec<_>>())
    }

    /// Tells whether the law breaks without all of these steps.
    pub(super) fn breaks_without_steps(&mut self, steps: &[u32]) -> Option<bool> {
        self.breaks_without(&steps.iter().filter_map(|step| self.place(*step)).collect::<Vec<_>>())
    }

    /// Returns the index in `instructions` of the instruction that `step` executed. Rules come first in that list.
    fn place(&self, step: u32) -> Option<usize> {
        let is_its = |(_, one): &(usize, Interference)| matches!(&one.source, Source::Hand(steps, _) if steps.start == step as usize);
        rule_of(self.run, step).or_else(|| self.instructions.iter().position(is_its))
    }

    /// Returns whether the law breaks without the instructions at these indices, or `None` if the step budget is used
    /// up.
    fn breaks_without(&mut self, places: &[usize]) -> Option<bool> {
        if self.effort.allow(self.run.len()) < self.run.len() {
            return None;
        }
        let kept = self.instructions.iter().enumerate().filter(|(at, _)| !places.contains(at));
        let kept: Vec<_> = kept.map(|(_, (_, one))| one.clone()).collect();
        let (again, _) = played_out(self.run, &kept, self.run.setup().clone());
        self.effort.spend(again.len());
        Some(again.broken().iter().any(|(law, _)| *law == self.law))
    }
}
