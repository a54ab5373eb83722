//! Explains a broken law: by the first [pattern](super::patterns) that fits, or else by its faults and its damage.

use super::Explanation;
use super::facts::RunFacts;
use super::outline::Outline;
use super::patterns::PATTERNS;
use crate::engine::Timeline;
use crate::engine::why::causes::{Causes, Tie};
use crate::engine::why::{Account, Part};
use crate::faults::RunFault;
use crate::key_moments::{KeyKind, KeyMoment};
use crate::ledger::Law;
use crate::sorted;
use crate::words::{Lang, narrate};

/// The number of sentences up to which steps are told that the pattern does not need.
const ENOUGH: usize = 4;
/// The most faults that get a sentence. Further ones are only drawn.
const MOST_FAULTS: usize = 3;

/// A broken law, with what the replays of its [`Account`] have shown.
pub(super) struct Damage<'a> {
    pub(super) facts: &'a RunFacts<'a>,
    pub(super) account: &'a Account,
    /// The step that breaks the law.
    pub(super) step: usize,
    /// The steps that changed what the law checks. The last one is `step`.
    pub(super) decisive: Vec<usize>,
    /// The faults that are enough to break the law.
    pub(super) faults: Vec<RunFault>,
    causes: Causes,
}

impl Explanation {
    /// Words the causes that `account` has found.
    #[inline(never)]
    pub fn of_account(run: &Timeline, account: &Account, lang: Lang) -> Explanation {
        let facts = RunFacts::new(run, lang);
        let damage = Damage::new(&facts, account);
        // A replay that was not made confirms nothing.
        let patterns = if account.thorough { &PATTERNS[..] } else { &[] };
        for pattern in patterns {
            let mut outline = Outline::new(&facts);
            if let Some(headline) = pattern(&damage, &mut outline) {
                damage.complete(&mut outline);
                return outline.finish(&headline, true);
            }
        }
        let mut outline = Outline::new(&facts);
        for link in &account.links {
            outline.draw_step(link.step as usize);
        }
        damage.complete(&mut outline);
        outline.finish(&damage.bare_headline(), false)
    }
}

impl<'a> Damage<'a> {
    fn new(facts: &'a RunFacts<'a>, account: &'a Account) -> Damage<'a> {
        let step = account.step as usize;
        let decisive = account.links.iter().filter(|link| link.part == Part::Decisive);
        let is_linked = |fault: &RunFault| {
            let steps = fault.step + 1 - fault.links.len().max(1)..=fault.step;
            account.links.iter().any(|link| {
                steps.contains(&(link.step as usize)) && !account.spare.contains(&link.step)
            })
        };
        let faults = RunFault::up_to(facts.run, step);
        Damage {
            facts,
            account,
            step,
            decisive: decisive.map(|link| link.step as usize).collect(),
            faults: faults.filter(|fault| !fault.is_repair() && is_linked(fault)).collect(),
            causes: Causes::of(facts.run, step),
        }
    }

    /// Finds the step that sent the message, or set the timer, that made `step` happen.
    pub(super) fn trigger(&self, step: usize) -> Option<usize> {
        let mut causes = self.causes.direct(step as u32).iter();
        Some(causes.find(|(_, tie)| matches!(tie, Tie::Message | Tie::Timer))?.0 as usize)
    }

    /// Lists a step, its trigger, the trigger of that, and so on.
    pub(super) fn lineage(&self, step: usize) -> Vec<usize> {
        std::iter::successors(Some(step), |step| self.trigger(*step)).collect()
    }

    /// Adds what every explanation has: the faults, the damage, and the weightiest steps between them.
    fn complete(&self, outline: &mut Outline<'_>) {
        let facts = self.facts;
        for (nth, fault) in self.faults.iter().enumerate() {
            outline.draw_step(fault.step);
            if nth < MOST_FAULTS {
                outline.tell_fault(fault);
            }
        }
        if !facts.index.events_between(self.step, self.step).is_empty() {
            outline.tell(self.step);
        }
        outline.say(self.step, KeyKind::Damage, &self.result());
        let mut others = Vec::new();
        for link in &self.account.links {
            let step = link.step as usize;
            let kind = KeyMoment::at(facts.run, step).map(|moment| moment.kind);
            let is_inside = facts.index.node(step).is_some_and(|node| !facts.is_outside(node));
            let is_telling = kind.is_some() || link.part != Part::Passage;
            if is_inside && is_telling && RunFault::at(facts.run, step).is_none() {
                self.draw_with_votes(outline, step);
                others.push((kind.unwrap_or(KeyKind::Premise), step));
            }
        }
        sorted::sort(&mut others);
        for (kind, step) in others {
            if outline.len() < ENOUGH + usize::from(kind == KeyKind::Expiry) {
                outline.tell(step);
            }
        }
    }

    /// Draws a step with all the answers that it acted on, as the last vote decides only together with the others.
    pub(super) fn draw_with_votes(&self, outline: &mut Outline<'_>, step: usize) {
        let index = self.facts.index;
        outline.draw_step(step);
        for vote in index.causes(step) {
            if index.node(vote) == index.node(step) {
                outline.draw_step(vote);
            }
        }
    }

    fn result(&self) -> String {
        let RunFacts { run, lang, .. } = *self.facts;
        let law = self.account.law;
        let drift = || narrate::drift(lang, run.branch().world(self.step).books().drift());
        let drift = (law == Law::MONEY_IS_CONSERVED).then(drift).flatten();
        let breach = drift.as_deref().unwrap_or(run.as_it_stands(law).breach.say(lang));
        self.facts.say("The result: {}", "结果：{}", &[breach])
    }

    /// States the faults and the damage, and no cause.
    fn bare_headline(&self) -> String {
        let facts = self.facts;
        let faults: Vec<_> =
            RunFault::up_to(facts.run, self.step).filter(|fault| !fault.is_repair()).collect();
        let opening = match (&self.faults[..], &faults[..]) {
            (_, []) => facts.say("No machine or wire fails", "机器和链路都没有故障", &[]),
            ([fault], _) | (_, [fault]) => facts.fault(fault),
            _ => facts.say(
                "The run has {} faults",
                "这次运行有 {} 个故障",
                &[&faults.len().to_string()],
            ),
        };
        facts.say("{}. {}", "{}。{}", &[&opening, &self.result()])
    }
}
