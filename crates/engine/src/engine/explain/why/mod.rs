//! Explains why a law broke: the few steps that caused it, and how they follow from each other.
//!
//! Start from the steps that broke the law and take everything that happened before them
//! ([`causes`]). Replay the run without each cause to see which were needed (`counterfactual`). Then choose
//! what to tell (`tell`), and confirm it with all other faults in place (`removal`).
//! A law about the end breaks because something did not happen, so the
//! account also says where each worker stopped (`standstill`).

pub mod causes;
mod counterfactual;
mod decisive;
mod removal;
mod standstill;
mod tell;

use crate::engine::rerun::breach;
use crate::engine::timeline::Timeline;
use crate::kernel::Action;
use crate::ledger::Law;
use causes::Causes;
use counterfactual::{Counterfactuals, EFFORT};
use removal::Removals;
use tell::Teller;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub law: Law,
    pub step: u32,
    /// In order; the last one is `step`.
    pub links: Vec<Link>,
    /// Every earlier step that could have contributed.
    pub past: Vec<u32>,
    /// Earlier instructions without which the law breaks all the same.
    pub spare: Vec<u32>,
    /// Whether there was time to replay the run without each cause. If not, the account may contain
    /// steps that were not needed.
    pub thorough: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub step: u32,
    pub part: Part,
    /// The steps of this account that it follows from directly, earliest first.
    pub after: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    /// It changed a fact that the law is about.
    Decisive,
    /// An instruction without which the law does not break.
    Needed,
    /// Had this message arrived after that other step, the law would not have broken.
    Before(u32),
    /// The crash in that other step destroyed what it wrote.
    Lost(u32),
    /// The last thing that a worker did before it stopped with an order unfinished.
    Standstill,
    /// It connects the others, or is a cause without which the law breaks in another way.
    Passage,
}

/// `None`: the law is not broken at the current step.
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
    let teller = Teller { timeline, law, causes: &causes, past: &past, decisive, needed, still };
    let links = teller.tell(&mut counterfactuals);
    let thorough = counterfactuals.thorough;
    Some(Account { law, step: found.step, links, past, spare, thorough }.confirmed(timeline))
}

impl Account {
    /// Takes back each claim about a fault that its removal from the whole run refutes.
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
