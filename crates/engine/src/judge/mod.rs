//! Judges the user's Python program: runs the extra searches for programs, and derives the answer from them.
//!
//! A program that passes is searched again under other settings (see `other_settings`). A program that fails is
//! searched under each kind of fault alone, so that the answer can say which faults break it. A run does not count as a
//! breach if it depends on an `exaggeration`, or first reaches a gap (an operation that is not simulated).
//!
//! The answer is a test result, not a proof. A program's source cannot show what else may matter, so a pass names what
//! was not tried. No rule here is specific to one program.
//!
//! A `Judge` owns a `SearchPlan`, judges each of its findings, and plans further searches. So the search itself knows
//! nothing of Python.
//!
//! All of this is for a lock's `pay(order)`. A [`transfer`] has its own checks, and a `Judge` only reports its gaps.

mod advice;
mod answer;
mod diagnosis;
mod doubt;
mod exaggeration;
mod other_settings;
pub mod transfer;

use std::ptr;

use faultline_arenas::ledger::Law;
use faultline_arenas::program::settings::ORDERS;
use faultline_arenas::program::{Coverage, Language, Program};
use faultline_checker::Why;

use crate::explore::{
    Answer, Bounds, Faults, Finding, Found, Outcome, PlannedSearch, Purpose, Question, SearchPlan,
    Way, at_the_start,
};
use crate::own_code::program::{Raised, gap_before, with_clock_for};
use crate::{Script, Timeline};
use doubt::SuspectedFlaw;

pub use advice::WorkerFlaw;
pub use advice::{advice, cannot_tell, note_on_gap};
pub use answer::AMOUNTS;
pub use doubt::{SHORT_KEY, short_key};

/// A wrapper around a search plan that adds searches for a Python program. Any other plan runs unchanged.
pub struct Judge {
    pub survey: SearchPlan,
    /// The runs of the program that break a law, in the order of the survey's findings.
    cases: Vec<FailingRun>,
    /// The program's coverage over all runs, or `None` if the search begins after a script.
    coverage: Option<Coverage>,
    /// The reason why the searches give no verdict, although they have met no gap.
    doubt: Option<SuspectedFlaw>,
    has_planned_other_settings: bool,
}

/// A run of the program that breaks a law.
struct FailingRun {
    /// The position of its finding in the survey.
    finding: usize,
    script: Script,
    run: Timeline,
    law: Law,
    /// The first thing in the run that is not simulated, if it comes before the breach.
    gap: Option<Raised>,
    /// The reason why the run may not happen to the real program.
    doubt: Option<SuspectedFlaw>,
}

impl Judge {
    pub fn of(survey: SearchPlan) -> Judge {
        if let Some(program) = program_of(&survey.from) {
            program.forget_coverage();
        }
        Judge {
            survey,
            cases: Vec::new(),
            coverage: None,
            doubt: None,
            has_planned_other_settings: false,
        }
    }

    /// Continues the search for a short time. Returns whether there is more to do.
    pub fn go_on(&mut self) -> bool {
        if let Some(finding) = self.survey.search_on() {
            self.add(finding);
            self.start_again_with_a_clock();
            self.survey.begin_next();
        }
        self.survey.is_searching()
    }

    /// Ends the judging with what is known so far.
    pub fn stop(&mut self) {
        if let Some(finding) = self.survey.interrupt() {
            self.add(finding);
        }
    }

    /// Replaces the run whose errors the answer quotes, if `play` makes another one of its script.
    pub fn replace_shown_run(&mut self, play: impl FnOnce(&Script) -> Option<Timeline>) {
        let breach = self.survey.breaches().next().map(|(finding, _)| finding);
        let shown = breach.or(self.gap().map(|(finding, _)| finding));
        let shown = shown.and_then(|finding| Some(self.case_of(finding)?.finding));
        if let Some(case) = self.cases.iter_mut().find(|case| Some(case.finding) == shown)
            && let Some(run) = play(&case.script)
        {
            (case.gap, case.run) = (gap_before(&run, case.law), run);
        }
    }

    /// Combines the answers of the searches that decide the verdict. Returns `None` if no search has ended yet.
    pub fn answer(&self) -> Option<Answer> {
        let mut answer = self.survey.answer()?;
        if self.cannot_tell() {
            answer.outcome = Outcome::Unfinished(Why::OutsideBounds);
            answer.proved = None;
        }
        Some(answer)
    }

    /// Tells whether a gap or a doubt leaves the judge without a verdict.
    pub fn cannot_tell(&self) -> bool {
        self.gap().is_some() || self.doubt.is_some()
    }

    /// Tells whether a Python program is being judged, and every search has ended without finding a problem.
    pub fn passes_program(&self) -> bool {
        self.program().is_some()
            && self.answer().is_some_and(|answer| answer.outcome == Outcome::Holds)
    }

    /// Returns the gap that prevents a verdict. Returns `None` if a run breaks a law before any gap, as that is a
    /// verdict.
    pub fn gap(&self) -> Option<(&Finding, &Raised)> {
        if self.has_breach() { None } else { self.first_gap() }
    }

    fn first_gap(&self) -> Option<(&Finding, &Raised)> {
        let findings = &self.survey.findings;
        self.cases.iter().find_map(|case| Some((&findings[case.finding], case.gap.as_ref()?)))
    }

    fn has_breach(&self) -> bool {
        self.survey.breaches().next().is_some()
    }

    fn program(&self) -> Option<&Program> {
        program_of(&self.survey.from)
    }

    fn case_of(&self, finding: &Finding) -> Option<&FailingRun> {
        self.cases.iter().find(|case| ptr::eq(&self.survey.findings[case.finding], finding))
    }

    /// Judges a search that has ended, and plans those that follow from it.
    fn add(&mut self, mut finding: Finding) {
        if self.program().is_none() && !self.survey.from.setup().entry.knobs.run_transfers() {
            return self.survey.add(finding);
        }
        // A run that does not end may well leave its order open.
        let is_of_the_end = finding.part.question.laws.iter().any(|law| law.is_of_the_end);
        if is_of_the_end && finding.cut_off.endless > 0 && finding.answer.outcome == Outcome::Holds
        {
            finding.answer.outcome = Outcome::Unfinished(Why::Depth);
        }
        let case = self.judge(&finding);
        finding.is_artefact =
            case.as_ref().is_some_and(|case| case.gap.is_some() || case.doubt.is_some());
        let is_first_breach = case.is_some() && !finding.is_artefact && !self.has_breach();
        let further = if is_first_breach
            && self.program().is_some()
            && let Some(found) = finding.found()
        {
            Some((without_faults(&finding.part, found), each_fault_alone(&finding.part, found)))
        } else {
            None
        };
        self.survey.add(finding);
        self.cases.extend(case);
        self.survey.passes_gaps = self.first_gap().is_some();
        if let Some((faultless, alone)) = further {
            if let Some(part) = faultless {
                self.survey.planned.push_front(part);
            }
            self.survey.planned.extend(alone);
        }
        if !self.survey.chosen.start {
            self.coverage = self.program().map(Program::coverage);
        }
        self.plan_other_settings();
        self.doubt = self.find_doubt();
    }

    /// Plays the run that a search has found, to see whether the real program could do that.
    fn judge(&self, finding: &Finding) -> Option<FailingRun> {
        let (found, PlannedSearch { from, purpose, .. }) = (finding.found()?, &finding.part);
        let law = found.laws[0];
        let script = found.small_script_within(from, law, "", finding.deadline).ok()?;
        let run = script.play().timeline;
        let (gap, mut doubt) = (gap_before(&run, law), None);
        if found.laws == [Law::EVERY_ORDER_IS_SETTLED]
            && (finding.decides() || *purpose == Purpose::Rest)
        {
            let is_chosen = |name: &str| self.survey.chosen.has(self.survey.from.setup(), name);
            doubt = exaggeration::doubt(&script, is_chosen);
        }
        if doubt.is_none()
            && gap.is_none()
            && self.program().is_some_and(|program| program.coverage().repeats_draws)
        {
            doubt = exaggeration::doubt_draws(&script, law);
        }
        Some(FailingRun { finding: self.survey.findings.len(), script, run, law, gap, doubt })
    }

    /// Restarts the searches with a clock if the program tried to read the time of day in runs that had none.
    fn start_again_with_a_clock(&mut self) {
        let SearchPlan { from, question, chosen, .. } = &self.survey;
        let setup = self.gap().and_then(|(_, gap)| with_clock_for(gap, from.setup()));
        if let Some(setup) = setup
            && !chosen.start
        {
            let from = at_the_start(&setup, question.bounds.way);
            *self = Judge::of(SearchPlan::new(from, question.clone(), chosen));
        }
    }

    /// Plans the searches under other settings, once the program has passed all requested searches.
    fn plan_other_settings(&mut self) {
        let SearchPlan { from, question, findings, planned, chosen, .. } = &mut self.survey;
        let is_next = !self.has_planned_other_settings
            && matches!(question.bounds.way, Way::Timed { .. })
            && planned.iter().all(|part| part.purpose != Purpose::Asked)
            && findings.iter().all(|finding| finding.answer.outcome == Outcome::Holds);
        let (Some(coverage), true) = (&self.coverage, is_next) else { return };
        let asked = findings.iter().filter(|finding| finding.part.purpose == Purpose::Asked);
        let asked: Vec<Question> = asked.map(|finding| finding.part.question.clone()).collect();
        for part in other_settings::searches(from, &asked, coverage, chosen).into_iter().rev() {
            planned.push_front(part);
        }
        self.has_planned_other_settings = true;
    }

    fn find_doubt(&self) -> Option<SuspectedFlaw> {
        if let Some(doubt) = self.cases.iter().find_map(|case| case.doubt) {
            return (!self.has_breach()).then_some(doubt);
        }
        if !self.survey.planned.is_empty() || self.survey.answer()?.outcome != Outcome::Holds {
            return None;
        }
        doubt::find(self.program()?, self.coverage.as_ref()?)
    }
}

/// Returns the run's Python program, unless it is a transfer.
fn program_of(run: &Timeline) -> Option<&Program> {
    if run.setup().entry.knobs.run_transfers() {
        return None;
    }
    run.setup().settings.program_in(Language::Python).map(|program| &**program)
}

/// Plans a search without faults in which another order may arrive at any time. The fault that was found may have done
/// nothing but delay that order.
fn without_faults(broken: &PlannedSearch, found: &Found) -> Option<PlannedSearch> {
    let has_orders = broken.from.setup().settings.count_of(&ORDERS) > 1;
    let mut part = PlannedSearch { purpose: Purpose::Rest, ..broken.clone() };
    part.question.laws = found.laws.clone();
    part.question.bounds =
        Bounds { any_time: true, ..other_settings::faultless(&broken.question.bounds) };
    (has_orders && broken.purpose == Purpose::Asked && found.faults.total() > 0).then_some(part)
}

/// Plans a search for each other kind of fault, if one fault has broken a law.
fn each_fault_alone(broken: &PlannedSearch, found: &Found) -> Vec<PlannedSearch> {
    let Bounds { way, faults, .. } = broken.question.bounds;
    let is_wanted = found.faults.total() == 1 && matches!(way, Way::Timed { .. });
    let kinds = faults.kinds().filter(|kind| is_wanted && found.faults.of(*kind) == 0);
    let alone = |fault| {
        let mut part = PlannedSearch { purpose: Purpose::Alone(fault), ..broken.clone() };
        let Question { laws, bounds, .. } = &mut part.question;
        *laws = vec![found.laws[0]];
        bounds.way = Way::Timed { faults: 1 };
        bounds.faults = Faults::NONE.with(fault, 1);
        part.limit_to_cheap();
        part
    };
    kinds.map(alone).collect()
}
