//! Explains why a law broke: the few steps that caused it, and how they follow from each other.
//!
//! Start from the steps that broke the law and take everything that happened before them ([`causes`]). Replay the run
//! without each cause to see which were needed (`counterfactual`). Then choose the steps to show (`select_steps`), and
//! confirm them with all other faults in place (`removal`). A liveness law breaks because something did not happen, so
//! the explanation also says where each worker stopped (`standstill`).

pub mod causes;
mod counterfactual;
mod decisive;
mod removal;
mod select_steps;
mod standstill;

use faultline_arenas::ledger::Law;
use faultline_kernel::Action;

use crate::replay::rerun::breach;
use crate::run::timeline::Timeline;
use causes::Causes;
use counterfactual::{Counterfactuals, EFFORT};
use removal::Removals;
use select_steps::StepSelector;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub law: Law,
    pub step: u32,
    /// The steps of the explanation, in order. The last one is `step`.
    pub links: Vec<Link>,
    /// Every earlier step that could have contributed.
    pub past: Vec<u32>,
    /// The steps of earlier instructions without which the law still breaks.
    pub spare: Vec<u32>,
    /// Whether the step budget was enough to replay the run without each cause. If not, the explanation may contain
    /// steps that were not needed.
    pub thorough: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub step: u32,
    pub part: Part,
    /// The steps of the explanation that this step directly depends on, earliest first.
    pub after: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    /// The step changed a fact that the law checks.
    Decisive,
    /// An instruction without which the law does not break.
    Needed,
    /// The step won a race: the law would hold if its message had arrived after the given step.
    Before(u32),
    /// The crash in the given step destroyed what this step wrote.
    Lost(u32),
    /// The last thing that a worker did before it stopped with an order unfinished.
    Standstill,
    /// The step connects other steps of the explanation, or is a cause without which the law breaks in another way.
    Passage,
}

/// Explains why `law` broke. Returns `None` if it is not broken at the current step.
pub fn why(timeline: &Timeline, law: Law) -> Option<Account> {
    let found = breach(timeline, law).filter(|found| found.step > 0)?;
    let causes = Causes::of(timeline, found.step as usize);
    let decisive = decisive::decisive(timeline, law, found.step);
    let mut counterfactuals = Counterfactuals::new(timeline, law, found);
    let (mut needed, spare) = counterfactuals.instructions();
    for step in &mut needed {
        let strike = timeline.strikes_at(*step as usize).map(|strike| strike as u32);
        *step = strike.filter(|strike| *strike <= found.step).unwrap_or(*step);
    }
    let still = standstill::standstills(timeline, law, found.step);
    let past = causes.past(&[&decisive[..], &needed, &still].concat(), |_, _| true);
    let selector =
        StepSelector { timeline, law, causes: &causes, past: &past, decisive, needed, still };
    let links = selector.select(&mut counterfactuals);
    let thorough = counterfactuals.thorough;
    Some(Account { law, step: found.step, links, past, spare, thorough }.confirmed(timeline))
}

impl Account {
    /// Checks the faults that are marked as needed or spare by replaying the whole run without them. Removes the marks
    /// that turn out to be wrong.
    fn confirmed(mut self, run: &Timeline) -> Account {
        let mut removals = Removals::new(run, self.law, EFFORT);
        if !self.spare.is_empty() && removals.breaks_without_steps(&self.spare) != Some(true) {
            self.spare.clear();
        }
        for link in &mut self.links {
            let given = run.armed_at(link.step as usize).unwrap_or(link.step as usize);
            let action = run.branch().log()[given - 1].step.action;
            if link.part == Part::Needed
                && !matches!(action, Action::Command(_) | Action::Fire { .. })
            {
                match removals.breaks_without_entry(given as u32) {
                    Some(true) => link.part = Part::Passage,
                    Some(false) => {}
                    None => self.thorough = false,
                }
            }
        }
        self
    }
}
