//! Explains a broken law: by the mistake that broke it, or else by its faults and its damage.

use faultline_arenas::card::Machine;
use faultline_arenas::commit::event::ACKNOWLEDGES;
use faultline_arenas::ledger::{Claimed, Law};
use faultline_arenas::lock::event::GRANTS;
use faultline_arenas::wallet;
use faultline_engine::explain::why::causes::{Causes, Tie};
use faultline_engine::explain::why::{Account, Part};
use faultline_engine::replay::played_within;
use faultline_engine::replay::rerun::patience;
use faultline_engine::words::{Lang, narrate};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::sorted;

use super::facts::RunFacts;
use super::outline::Outline;
use super::{Explanation, declared, own_python, own_sql};
use crate::faults::ShownFault;
use crate::key_moments::{KeyKind, KeyMoment};

/// The number of sentences up to which an explanation is filled with steps that its mistake does not need.
const ENOUGH: usize = 4;
/// The number of sentences below which a declared mistake is not told by its clues alone.
const TOO_FEW: usize = 3;
/// The most faults that get a sentence. Further ones are only drawn.
const MOST_FAULTS: usize = 3;
/// The most steps that are drawn only because they have a `Remark`, such as a check of the clock.
const MOST_REMARKS: usize = 3;

/// A broken law, with what the replays of its [`Account`] have shown.
pub(super) struct Damage<'a> {
    pub(super) facts: &'a RunFacts<'a>,
    pub(super) account: &'a Account,
    /// The step that breaks the law.
    pub(super) step: usize,
    /// The steps that changed what the law checks. The last bookings are added if these steps explain too little.
    pub(super) decisive: Vec<usize>,
    /// The faults that are enough to break the law.
    pub(super) faults: Vec<ShownFault>,
    causes: Causes,
}

impl Explanation {
    /// Builds the explanation from the causes in `account`.
    #[inline(never)]
    pub fn of_account(run: &Timeline, account: &Account, lang: Lang) -> Explanation {
        let facts = RunFacts::new(run, lang);
        let damage = Damage::new(&facts, account);
        let mut outline = Outline::new(&facts);
        let mut culprits = Vec::from_iter(own_python::transfer_line(&damage, &mut outline));
        if culprits.is_empty() {
            culprits = declared::mistakes(&damage, &mut outline);
        }
        let no_race = own_sql::no_race(&damage);
        if culprits.is_empty() {
            let anomaly = own_sql::anomaly(&damage, &mut outline, no_race.is_none());
            culprits.extend(anomaly.or_else(|| own_python::worker_line(&damage, &mut outline)));
        }
        let Some(first) = culprits.first() else {
            let bare = damage.without_blame();
            return Explanation { headline: no_race.unwrap_or(bare.headline), ..bare };
        };
        damage.tell_faults_and_damage(&mut outline);
        // A declaration tells its own story, unless it has very few clues.
        if first.declared().is_none() || outline.len() < TOO_FEW {
            damage.tell_key_steps(&mut outline);
        }
        let mut explanation = outline.finish(&first.sentence, true);
        if let Some(no_race) = no_race {
            explanation.headline = facts.say("{} {}", "{}{}", &[&no_race, &explanation.headline]);
        }
        Explanation { culprits, ..explanation }
    }
}

impl<'a> Damage<'a> {
    pub(super) fn new(facts: &'a RunFacts<'a>, account: &'a Account) -> Damage<'a> {
        let step = account.step as usize;
        let decisive = account.links.iter().filter(|link| link.part == Part::Decisive);
        let mut decisive: Vec<usize> = decisive.map(|link| link.step as usize).collect();
        // Some laws are judged only when the customer is answered, long after the bookings that break them.
        let bookings = facts.index.posting_changes()[1..]
            .iter()
            .map(|(booked, _)| *booked as usize)
            .filter(|booked| !facts.index.events_between(*booked, *booked).is_empty());
        if !account.law.is_of_the_end
            && !facts.machines.contains(&Machine::Replica)
            && (decisive.len() == 1 || !bookings.clone().any(|booked| booked == step))
        {
            decisive.extend(bookings.rev().filter(|booked| *booked < step).take(ENOUGH - 1));
            sorted::sort(&mut decisive);
            decisive.dedup();
        }
        let is_linked = |fault: &ShownFault| {
            let steps = fault.step + 1 - fault.links.len().max(1)..=fault.step;
            account.links.iter().any(|link| {
                steps.contains(&(link.step as usize)) && !account.spare.contains(&link.step)
            })
        };
        let faults = ShownFault::up_to(facts.run, step);
        Damage {
            facts,
            account,
            step,
            decisive,
            faults: faults.filter(|fault| !fault.is_repair() && is_linked(fault)).collect(),
            causes: Causes::of(facts.run, step),
        }
    }

    /// States the faults and the damage, and draws every step that the damage depends on.
    pub(super) fn without_blame(&self) -> Explanation {
        let mut outline = Outline::new(self.facts);
        let linked = self.account.links.iter().map(|link| link.step as usize);
        let triggers = self.decisive.iter().filter_map(|step| self.trigger(*step));
        for step in linked.chain(triggers).chain(self.lineage(self.step).into_iter().take(3)) {
            outline.draw_step(step);
        }
        own_sql::tell_picks(self, &mut outline);
        self.tell_faults_and_damage(&mut outline);
        self.tell_key_steps(&mut outline);
        outline.finish(&self.bare_headline(), false)
    }

    /// Finds the step that sent the message, or set the timer, that made `step` happen.
    fn trigger(&self, step: usize) -> Option<usize> {
        let mut causes = self.causes.direct(step as u32).iter();
        Some(causes.find(|(_, tie)| matches!(tie, Tie::Message | Tie::Timer))?.0 as usize)
    }

    /// Lists a step and its chain of triggers, the latest first.
    fn lineage(&self, step: usize) -> Vec<usize> {
        std::iter::successors(Some(step), |step| self.trigger(*step)).collect()
    }

    /// Plays the run to its end without one of its faults.
    fn without(&self, fault: &ShownFault) -> Option<Timeline> {
        let run = self.facts.run;
        let made = RunFault::all(run).into_iter().rfind(|made| made.strikes <= fault.step)?;
        let list = RunFault::list_without(run, &[made]);
        Some(played_within(run, &list, run.setup().clone(), patience(self.step)).0)
    }

    fn happens_without(&self, fault: &ShownFault) -> bool {
        self.without(fault).is_some_and(|calm| self.is_in(&calm))
    }

    /// Tells whether a replay breaks the same law.
    pub(super) fn is_in(&self, replay: &Timeline) -> bool {
        replay.broken().iter().any(|(law, _)| *law == self.account.law)
    }

    /// Finds the last step in which a second worker came to believe that it holds the lock.
    fn second_holder(&self) -> Option<usize> {
        let RunFacts { run, index, .. } = *self.facts;
        if run.world().dialect().unguarded.is_some() || self.account.law.is_of_the_end {
            return None;
        }
        let holders = |step| Claimed::Believed.among(index.claims(step)).count();
        (1..=self.step).rfind(|step| holders(step - 1) == 1 && holders(*step) == 2)
    }

    /// Finds the step in which the first of [two holders](Damage::second_holder) got its lock, and
    /// the step in which a server lost that lock.
    fn lock_won_and_lost(&self) -> Option<(usize, usize)> {
        let (index, second) = (self.facts.index, self.second_holder()?);
        let holder = Claimed::Believed.among(index.claims(second - 1)).next()?.lane;
        let has = |kind: Claimed, step| {
            kind.among(index.claims(step)).filter(|claim| claim.whose == holder).count()
        };
        let won = (1..second).rfind(|step| has(Claimed::Believed, step - 1) == 0)?;
        let lost = (self.trigger(won)?..second)
            .rfind(|step| has(Claimed::OnRecord, *step) < has(Claimed::OnRecord, step - 1))?;
        // A second grant may hide the first record without removing it.
        let is_only_a_grant =
            matches!(index.events_between(lost, lost), [(_, event)] if *event.verb == GRANTS);
        (!is_only_a_grant).then_some((won, lost))
    }

    /// Lists all faults before the damage, whether or not they caused it.
    fn all_faults(&self) -> Vec<ShownFault> {
        ShownFault::up_to(self.facts.run, self.step).filter(|fault| !fault.is_repair()).collect()
    }

    /// Adds what every explanation has: the faults and the damage.
    fn tell_faults_and_damage(&self, outline: &mut Outline<'_>) {
        let facts = self.facts;
        for (nth, fault) in self.faults.iter().enumerate() {
            outline.draw_step(fault.step);
            if nth < MOST_FAULTS {
                outline.tell_fault(fault);
            }
        }
        // The search for causes may drop a fault, yet keep a schedule that only this fault made possible.
        if let [_, .., last] = &self.all_faults()[..]
            && self.faults.len() < MOST_FAULTS
            && !self.faults.contains(last)
            && !self.happens_without(last)
        {
            outline.tell_fault(last);
        }
        if let ([], [fault]) = (&self.faults[..], &self.all_faults()[..]) {
            outline.tell_fault(fault);
            if self.happens_without(fault) {
                let text =
                    facts.say("It goes wrong without this, too", "没有这个故障也会出错", &[]);
                outline.say(fault.step, KeyKind::Fault, &text);
            }
        }
        if facts
            .index
            .events_between(self.step, self.step)
            .iter()
            .any(|(_, event)| *event.verb != ACKNOWLEDGES)
        {
            outline.tell(self.step);
        }
        outline.say(self.step, KeyKind::Damage, &self.result());
        for (step, _) in facts.index.remarks_between(1, self.step).iter().rev().take(MOST_REMARKS) {
            outline.draw_step(*step as usize);
        }
    }

    /// Adds the most important steps between the faults and the damage.
    fn tell_key_steps(&self, outline: &mut Outline<'_>) {
        let facts = self.facts;
        let is_inside = |step| facts.index.node(step).is_some_and(|node| !facts.is_outside(node));
        let mut others = Vec::new();
        let linked = self.account.links.iter().map(|link| link.step as usize);
        for step in linked.chain(self.decisive.iter().copied()) {
            let kind = KeyMoment::at(facts.run, step).map(|moment| moment.kind);
            let is_telling = kind.is_some() || self.decisive.contains(&step);
            if is_inside(step) && is_telling && ShownFault::at(facts.run, step).is_none() {
                self.draw_with_votes(outline, step);
                others.push((kind.unwrap_or(KeyKind::Premise), step));
            }
        }
        if let Some(second) = self.second_holder() {
            self.draw_with_votes(outline, second);
            others.push((KeyKind::Money, second));
        }
        if let Some((won, lost)) = self.lock_won_and_lost() {
            self.draw_with_votes(outline, won);
            outline.draw_step(lost);
            others.retain(|(kind, _)| *kind != KeyKind::Expiry);
            others.push((KeyKind::Expiry, lost));
        } else if facts.run.world().interleaves()
            && let Some(expiry) = (1..self.step)
                .rfind(|step| facts.event(*step, &[&wallet::event::EXPIRES]).is_some())
        {
            // A lock around SQL transactions records no claims, so its expiry is found by its event.
            outline.tell(expiry);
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

    /// Returns a headline that states the faults and the damage, but no cause.
    fn bare_headline(&self) -> String {
        let facts = self.facts;
        let faults = self.all_faults();
        let opening = match (&self.faults[..], &faults[..]) {
            (_, []) => facts.say("No fault comes before the damage", "出错之前没有任何故障", &[]),
            ([], [fault]) if self.happens_without(fault) => {
                facts.say("It goes wrong without the fault, too", "没有这个故障也会出错", &[])
            }
            ([fault], _) | (_, [fault]) => facts.fault(fault),
            _ => facts.say(
                "{} faults come before the damage",
                "出错之前有 {} 个故障",
                &[&faults.len().to_string()],
            ),
        };
        facts.say("{}. {}", "{}。{}", &[&opening, &self.result()])
    }
}
