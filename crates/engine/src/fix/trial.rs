//! Tests a fix with the lesson's run and then with the planned searches, until a law breaks.

use std::collections::VecDeque;

use faultline_checker::Why;
use faultline_kernel::Span;
use faultline_protocols::ledger::Law;
use faultline_protocols::program::Language;

use super::plan::{Case, Search};
use super::{Breach, Conclusion, Doubt, Ruling, faults, free_play, laws, same_run};
use crate::catalog::Setup;
use crate::explore::{Exploration, Found, Outcome, explore_with};
use crate::own_code::program::{cannot_begin, with_clock_for};
use crate::script::{Fix, FixIt};
use crate::{RunFault, Script, Timeline};

/// The test of one fix, which runs in short time slices.
pub struct Trial {
    case: Case,
    /// The lesson's run, replayed under the fix.
    run: Timeline,
    /// The searches that have not ended. The trial is over when there are none.
    searches: VecDeque<Search>,
    /// The state of the first search in `searches`, once it has begun.
    exploration: Option<Exploration>,
    /// The answer if no further search finds anything.
    ruling: Ruling,
}

impl Trial {
    /// Plays the lesson's run under `setup`, and plans the attack. `harder` allows one more fault, and all kinds of
    /// faults on all nodes.
    pub fn new(lesson: &Script, fix_it: &FixIt, setup: &Setup, harder: bool) -> Trial {
        Trial::unjudged(lesson, fix_it, setup, harder).with_run_judged()
    }

    /// Begins the trial of a fix outside a lesson. `harmed` is a finished run that breaks `goal` without the fix.
    pub fn in_free_play(harmed: &Timeline, goal: Law, setup: &Setup) -> Trial {
        let case = Case::new(&Script::of(harmed, ""), &free_play::exercise(goal), setup, false);
        Trial::of(Case { is_free: true, ..case }).with_run_judged()
    }

    fn with_run_judged(mut self) -> Trial {
        if let Some(conclusion) = self.judge_run() {
            self.conclude(conclusion);
        }
        self
    }

    /// Begins the trial of a fix that a lesson offers.
    pub fn of_offered(lesson: &Script, fix_it: &FixIt, fix: &Fix, harder: bool) -> Trial {
        let (lesson, fix_it) = fix.terms(lesson, fix_it);
        Trial::new(&lesson, &fix_it, &fix.setup(&lesson.setup), harder)
    }

    /// Plans the attack without first checking that the fix survives the lesson's run.
    pub fn unjudged(lesson: &Script, fix_it: &FixIt, setup: &Setup, harder: bool) -> Trial {
        Trial::of(Case::new(lesson, fix_it, setup, harder))
    }

    fn of(case: Case) -> Trial {
        let Case { lesson, fix_it, setup, .. } = &case;
        let run = same_run(lesson, setup);
        let ruling = Ruling {
            conclusion: Conclusion::Holds,
            goal: fix_it.goal.law,
            misses_a_fault: !RunFault::missing(&case.original, &run).is_empty(),
            names: case.from.world().names(),
            bounds: case.bounds.clone(),
            end_bounds: case.end_bounds(),
            workload: case.workload(case.from.setup()),
            assumptions: setup.assumptions(),
            opening: case.opening(),
            states: 0,
            cut_off: 0,
        };
        Trial { searches: case.searches().into(), case, run, exploration: None, ruling }
    }

    /// Runs the checks that need no search. Returns a conclusion if they decide the trial.
    fn judge_run(&mut self) -> Option<Conclusion> {
        let Trial { case, run, ruling, .. } = self;
        let unread = case
            .setup
            .settings
            .program_in(Language::Python)
            .and_then(|program| cannot_begin(program));
        let unread = unread.map(Doubt::Python);
        if let Some(doubt) = unread.or_else(|| laws::not_simulated(run)) {
            return Some(Conclusion::Undecided(doubt));
        }
        let outlasts_patience = |fault: &RunFault| {
            fault.lasts.is_some_and(|lasts| lasts >= free_play::patience(&case.setup))
        };
        let may_wait = case.is_free && RunFault::all(run).iter().any(outlasts_patience);
        let mut judged = case.laws.iter().filter(|law| !(may_wait && law.costs_only_time()));
        if let Some(breach) = judged.find_map(|law| Breach::in_run(run, *law)) {
            return Some(Conclusion::Fails(breach));
        }
        // Some faults, such as the loss of a majority, make every protocol retry for ever.
        let is_for_good = |fault: &RunFault| fault.whole().length() == Some(None);
        let may_go_on = case.is_free && RunFault::all(run).iter().any(is_for_good);
        if !run.is_quiet() && !may_go_on {
            return Some(Conclusion::NeverEnds);
        }
        // The lesson's payment may be one that ought to be declined.
        let pays = |run: &Timeline| laws::paid(run).contains(&true);
        if !pays(run)
            && !pays(&laws::one_by_one(case.from.setup()))
            && case.with_a_payment().is_none()
        {
            return Some(Conclusion::PaysNobody);
        }
        if laws::changes_the_test(&case.lesson.setup, &case.setup) {
            return Some(Conclusion::Undecided(Doubt::OtherTest));
        }
        for remains in case.fix_it.remains.iter().rev() {
            if let Some(breach) = Breach::in_run(run, laws::fitted(remains.law, &case.setup)) {
                ruling.conclusion = Conclusion::Remains { breach, lesson: remains.lesson.clone() };
            }
        }
        None
    }

    /// Continues the search for one time slice. Returns whether there is more to do.
    pub fn go_on(&mut self) -> bool {
        let Some(search) = self.searches.pop_front() else { return false };
        let begin = || {
            let mut exploration = explore_with(&search.from, &search.question, search.options);
            if self.case.is_free {
                exploration.limit_work(free_play::MOST_WORK);
            }
            if search.is_preview { exploration } else { exploration.raising_limits() }
        };
        let mut exploration = self.exploration.take().unwrap_or_else(begin);
        if exploration.go_on() {
            self.searches.push_front(search);
            self.exploration = Some(exploration);
        } else if let Some(conclusion) = self.judge_search(search, &exploration) {
            self.conclude(conclusion);
        }
        !self.searches.is_empty()
    }

    fn judge_search(&mut self, search: Search, exploration: &Exploration) -> Option<Conclusion> {
        let (answer, cut_off) = (exploration.answer(), exploration.cut_off());
        self.ruling.states += answer.progress.statistics.distinct;
        let Search { from, question, options, remains, is_preview } = search;
        let found = match answer.outcome {
            Outcome::Broken(found) => {
                Breach::found(&found, &from, options.deadline(&from, &question.bounds))
            }
            Outcome::Unfinished(why) => Err(Doubt::Unfinished(why)),
            Outcome::Holds if is_preview || cut_off.runs() == 0 => return None,
            // A run that was cut off as endless may never settle its payment.
            Outcome::Holds
                if cut_off.endless > 0
                    && question.laws[0] == self.ruling.goal
                    && question.laws[0].is_of_the_end =>
            {
                Err(Doubt::Unfinished(Why::Depth))
            }
            // The limits cut off the longest faults, and only those would outlast a longer time-out.
            Outcome::Holds => {
                self.ruling.cut_off += cut_off.runs();
                let run = faults::prolonged(
                    &same_run(&self.case.lesson, from.setup()),
                    &question.bounds,
                )?;
                let mut never = question.laws.iter().filter(|law| !law.is_of_the_end);
                let breach = never.find_map(|law| Breach::in_run(&run, *law))?;
                laws::not_simulated(&run).map_or(Ok(breach), Err)
            }
        };
        self.ruling.workload = self.case.workload(from.setup());
        Some(match (found, remains) {
            (Err(doubt), _) => Conclusion::Undecided(doubt),
            (Ok(breach), None) => Conclusion::Broken(breach),
            (Ok(breach), Some(lesson)) => Conclusion::Remains { breach, lesson },
        })
    }

    /// Ends the trial. If a Python program could not be judged only because it needs a clock, restarts the trial with
    /// one.
    fn conclude(&mut self, conclusion: Conclusion) {
        let Case { lesson, fix_it, setup, harder, is_free, .. } = &self.case;
        if let Conclusion::Undecided(Doubt::Python(gap)) = &conclusion
            && let Some(timed) = with_clock_for(gap, setup)
        {
            let case = Case { is_free: *is_free, ..Case::new(lesson, fix_it, &timed, *harder) };
            *self = Trial::of(case).with_run_judged();
        } else {
            self.ruling.conclusion = conclusion;
            self.searches.clear();
        }
    }

    /// Counts the states searched so far.
    pub fn states(&self) -> u64 {
        let running = self.exploration.as_ref().map(|search| search.progress().statistics.distinct);
        self.ruling.states + running.unwrap_or(0)
    }

    /// Returns the answer, which is undecided while there is more to do.
    pub fn ruling(mut self) -> Ruling {
        if !self.searches.is_empty() {
            self.conclude(Conclusion::Undecided(Doubt::Unfinished(Why::Stopped)));
        }
        Ruling { states: self.states(), ..self.ruling }
    }

    /// Searches to the end, and returns the answer.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(mut self) -> Ruling {
        while self.go_on() {}
        self.ruling()
    }
}

impl Breach {
    /// Returns the breach of `law` in `run`, if any, with the run cut off at that step.
    fn in_run(run: &Timeline, law: Law) -> Option<Breach> {
        laws::broken_at(run, law).map(|step| Breach::at(run.clone(), step, law))
    }

    fn at(mut run: Timeline, step: usize, law: Law) -> Breach {
        run.seek(step);
        let expires = laws::is_hidden_by_expiry(law, run.setup());
        Breach { law, faults: faults::count(&run), script: Script::of(&run, ""), expires }
    }

    /// Minimises the counterexample that a search found, and turns it into a breach.
    fn found(found: &Found, from: &Timeline, deadline: Option<Span>) -> Result<Breach, Doubt> {
        let law = found.laws[0];
        let script = found
            .small_script_within(from, law, "", deadline)
            .map_err(|_| Doubt::Unfinished(Why::OutsideBounds))?;
        let run = script.play().timeline;
        if let Some(doubt) = laws::not_simulated(&run) {
            return Err(doubt);
        }
        let step = laws::broken_at(&run, law).unwrap_or(run.len());
        Ok(Breach::at(run, step, law))
    }
}
