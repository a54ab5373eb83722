//! The part of a survey that only a Python program gets.
//!
//! One that survives is searched in [other worlds](worlds). One that does not is searched under each kind of fault alone,
//! so that the answer can say what it takes. A run that meets a gap is no breach, and no proof.

use std::rc::Rc;

use super::{Finding, Part, Purpose, Survey, limit_to_cheap};
use crate::checker::Why;
use crate::engine::explore::{Bounds, Faults, Found, Outcome, Question, Way, exaggeration, worlds};
use crate::engine::program::gap;
use crate::engine::timeline::Timeline;
use crate::ledger::Law;
use crate::protocols::program::settings::ORDERS;
use crate::protocols::program::{Doubt, Language, Program, endurance};

impl Survey {
    /// Adds to a finding its run, its gap and its doubt, and notes what the search has covered.
    pub(super) fn judge_program(&mut self, finding: &mut Finding) {
        let from = Rc::clone(&finding.part.from);
        let Some(program) = program_of(&from) else { return };
        // No script says what the environment is.
        let by_environment = finding.found().and_then(|_| program.doubt_environment());
        let found = finding.found().filter(|_| by_environment.is_none());
        let law = found.map(|it| it.laws[0]);
        let script = found.and_then(|it| it.small_script(&from, it.laws[0], "").ok());
        finding.run = script.as_ref().map(|script| script.play().timeline);
        finding.gap = finding.run.as_ref().and_then(gap);
        let stays_open = finding.found().is_some_and(|it| it.laws == [Law::EVERY_ORDER_IS_SETTLED]);
        let is_judged = stays_open && (finding.decides() || finding.part.purpose == Purpose::Rest);
        let law = law.filter(|_| finding.gap.is_none() && program.coverage().repeats_draws);
        finding.doubt = script.and_then(|script| {
            let is_chosen = |name: &str| self.chosen.has(self.from.setup(), name);
            let open = is_judged.then(|| exaggeration::doubt(&script, is_chosen)).flatten();
            open.or_else(|| exaggeration::doubt_draws(&script, law?))
        });
        // A run that does not end may well leave its order open.
        let is_of_the_end = finding.part.question.laws.iter().any(|law| law.is_of_the_end);
        if is_of_the_end && finding.cut_off.endless > 0 && finding.answer.outcome == Outcome::Holds
        {
            finding.answer.outcome = Outcome::Unfinished(Why::Depth);
        }
        let Part { purpose, question, .. } = &finding.part;
        program.end_search(*purpose == Purpose::Asked || worlds::has_faults(question));
        self.coverage = Some(program.coverage()).filter(|_| !self.chosen.start);
        finding.doubt = by_environment.or(finding.doubt.take());
    }

    /// Plans the searches that tell which faults are enough for the first real breach.
    pub(super) fn plan_what_it_takes(&mut self, finding: &Finding, found: &Found) {
        if finding.run.is_some() && finding.is_real() && self.breaches().next().is_none() {
            without_faults(&finding.part, found)
                .into_iter()
                .for_each(|it| self.planned.push_front(it));
            self.planned.extend(each_fault_alone(&finding.part, found));
        }
    }

    /// Finds a reason to withhold the verdict from a program that may only have been lucky, or unlucky.
    pub(super) fn find_doubt(&self) -> Option<Doubt> {
        if let Some(doubt) = self.findings.iter().find_map(|it| it.doubt.clone()) {
            return self.breaches().next().is_none().then_some(doubt);
        }
        let faults = match self.question.bounds.way {
            Way::Timed { faults } => faults,
            _ => self.question.bounds.faults.total(),
        };
        let holds = self.planned.is_empty() && self.answer()?.outcome == Outcome::Holds;
        let (met, program) = (self.coverage.as_ref().filter(|_| holds)?, program_of(&self.from)?);
        let untried = program.doubt_untried_environments().filter(|_| self.environments.is_none());
        let read = untried.or_else(|| met.doubt(program, faults));
        read.or_else(|| endurance::doubt(&self.from.setup().settings))
    }

    /// Plans the other environments of a program that has survived every question that was asked, and then the other worlds.
    pub(super) fn plan_other_worlds(&mut self) {
        let is_next = !self.has_worlds
            && self.planned.iter().all(|it| !matches!(it.purpose, Purpose::Asked | Purpose::World))
            && self.findings.iter().all(|it| it.answer.outcome == Outcome::Holds);
        let is_timed = matches!(self.question.bounds.way, Way::Timed { .. });
        let Some(met) = self.coverage.as_ref().filter(|_| is_next && is_timed) else { return };
        let asked = self.findings.iter().filter(|it| it.part.purpose == Purpose::Asked);
        let asked: Vec<Question> = asked.map(|it| it.part.question.clone()).collect();
        let mut searches = Vec::new();
        let environments = self.environments.get_or_insert_with(|| {
            let all: Vec<_> = worlds::environments(&self.from).into_iter().map(Rc::new).collect();
            for from in &all {
                searches.extend(asked.iter().map(|it| (Rc::clone(from), it.clone())));
            }
            all
        });
        self.has_worlds = searches.is_empty();
        for from in [&self.from].into_iter().chain(&*environments).filter(|_| self.has_worlds) {
            let others = worlds::others(from, &asked, met, &self.chosen);
            searches.extend(others.into_iter().map(|(from, question)| (from.into(), question)));
        }
        for (from, question) in searches.into_iter().rev() {
            self.planned.push_front(Part { purpose: Purpose::World, question, from });
        }
        // The starts of some worlds were played just now.
        program_of(&self.from).into_iter().for_each(|it| it.end_search(false));
    }
}

pub(super) fn program_of(run: &Timeline) -> Option<&Program> {
    run.setup().settings.program_in(Language::Python).map(|it| &**it)
}

/// Plans a search in which another order only comes later, which a fault may have done no more than to cause.
fn without_faults(broken: &Part, found: &Found) -> Option<Part> {
    let has_orders = broken.from.setup().settings.count_of(&ORDERS) > 1;
    let mut part = Part { purpose: Purpose::Rest, ..broken.clone() };
    part.question.laws = found.laws.clone();
    part.question.bounds = Bounds { any_time: true, ..worlds::faultless(&broken.question.bounds) };
    (has_orders && broken.purpose == Purpose::Asked && found.faults.total() > 0).then_some(part)
}

/// Plans a search for each other kind of fault, if one fault has broken a law.
fn each_fault_alone(broken: &Part, found: &Found) -> Vec<Part> {
    let Bounds { way, faults, .. } = broken.question.bounds;
    let is_wanted = found.faults.total() == 1 && matches!(way, Way::Timed { .. });
    let kinds = faults.kinds().filter(|kind| is_wanted && found.faults.of(*kind) == 0);
    let alone = |fault| {
        let mut part = Part { purpose: Purpose::Alone(fault), ..broken.clone() };
        let Question { laws, bounds, .. } = &mut part.question;
        (*laws, bounds.way, bounds.faults) =
            (vec![found.laws[0]], Way::Timed { faults: 1 }, Faults::NONE.with(fault, 1));
        limit_to_cheap(&mut part.question);
        part
    };
    kinds.map(alone).collect()
}
