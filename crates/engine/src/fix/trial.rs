//! Tests a fix with the attack of its mistake, until a law breaks, and then with the wider searches.

use std::collections::VecDeque;

use faultline_arenas::descriptor::Workload;
use faultline_arenas::ledger::Law;
use faultline_arenas::program::Language;
use faultline_arenas::settings::{Setting, Value};
use faultline_checker::Why;

use super::plan::{Case, Search, SearchRole, differences};
use super::{
    Breach, Conclusion, Doubt, FlawedSetup, FurtherHarm, FurtherSearch, MistakeAttack, Ruling,
    faults, laws, same_run, wider,
};
use crate::catalog::Setup;
use crate::explore::{Exploration, Found, Outcome, explore};
use crate::own_code::program::{cannot_begin, with_clock_for};
use crate::script::{Fix, FixIt};
use crate::{RunFault, Script, Timeline};

/// The test of one fix, which runs in short time slices.
pub struct Trial {
    case: Case,
    /// The lesson's run, replayed under the fix.
    run: Timeline,
    /// The fixed setup as the user sees it. The ruling names the settings in which a search differs from it.
    shown: Setup,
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

    /// Begins the whole trial of a fix for a mistake: its attack, and then the wider searches.
    pub fn of_mistake(attack: &MistakeAttack, flawed: &FlawedSetup, fix: &Fix) -> Trial {
        let (attacked, shown) = (flawed.attacked(attack), fix.setup(&flawed.setup));
        let fixed = fix.settings();
        let mut trial = match attack {
            MistakeAttack::Lesson(lesson) => {
                let (lesson, fix_it) = fix.terms(&lesson.0, &lesson.1);
                let mut trial = Trial::new(&lesson, &fix_it, &fix.setup(&attacked), false);
                // Another lesson's problem remains only if the user's setup has it, which the wider searches see.
                if flawed.setup != lesson.setup {
                    trial.forget_other_lessons();
                }
                trial
            }
            MistakeAttack::Workload(workload) => {
                let is_switched =
                    flawed.mistake.is_some_and(|own| fixed.iter().any(|it| it == own.name));
                let role = if is_switched {
                    SearchRole::Further(FurtherSearch::Attack)
                } else {
                    SearchRole::Attack
                };
                let (setup, exercise) = (fix.setup(&attacked), FixIt::of_law(workload.law));
                // `attacked` has the workload's settings, and the fix may have changed one of them.
                let search = wider::listed_search(
                    &Workload { settings: &[], ..**workload },
                    &setup,
                    &[],
                    role,
                );
                let lesson = Script::new(attacked, Vec::new(), Vec::new());
                Trial::of(Case::new(&lesson, &exercise, &setup, false)).with_only(search)
            }
        };
        trial.ruling.note_workload(trial.case.from.setup(), &shown);
        if trial.ruling.grade().works() {
            let sound = fix.setup(&flawed.design());
            trial.widen(trial.case.wider_searches(&sound, &shown, &fixed));
        }
        trial.shown = shown;
        trial
    }

    /// Begins `attacks` and the wider searches on a setup, and changes no setting. Of a lesson, only the run is played.
    /// The ruling lists what they find under `further`.
    pub fn of_setup(setup: &Setup, attacks: &[MistakeAttack]) -> Trial {
        let exercise = FixIt::of_law(setup.open().laws()[0]);
        let lesson = Script::new(setup.clone(), Vec::new(), Vec::new());
        let mut trial = Trial::of(Case::new(&lesson, &exercise, setup, false));
        trial.searches.clear();
        let found_by = FurtherSearch::Attack;
        let fixed = Vec::from_iter(setup.settings.iter().map(|setting| setting.name.to_owned()));
        for attack in attacks {
            match attack {
                MistakeAttack::Lesson(lesson) => {
                    let breach = Breach::in_run(&same_run(&lesson.0, setup), attack.goal());
                    trial
                        .ruling
                        .further
                        .extend(breach.map(|breach| FurtherHarm { breach, found_by }));
                }
                MistakeAttack::Workload(workload) => {
                    let role = SearchRole::Further(found_by);
                    trial.searches.extend(wider::listed_search(workload, setup, &fixed, role));
                }
            }
        }
        trial.widen(trial.case.wider_searches(setup, setup, &fixed));
        trial
    }

    fn forget_other_lessons(&mut self) {
        self.searches.retain(|search| !matches!(search.role, SearchRole::Remains(_)));
        if matches!(self.ruling.conclusion, Conclusion::Remains { .. }) {
            self.ruling.conclusion = Conclusion::Holds;
        }
    }

    /// Replaces the planned searches with that of a workload, which is `None` if the fix leaves it no start.
    fn with_only(mut self, search: Option<Search>) -> Trial {
        let Some(search) = search else {
            self.conclude(Conclusion::Undecided(Doubt::Unfinished(Why::OutsideBounds)));
            return self;
        };
        let bounds = &search.question.bounds;
        self.ruling.end_bounds =
            Vec::from_iter(self.ruling.goal.is_of_the_end.then(|| bounds.clone()));
        self.ruling.bounds = bounds.clone();
        self.case.from = search.from.clone();
        self.searches = [search].into();
        self
    }

    /// Adds the wider searches, without the laws for which the attack covers them.
    fn widen(&mut self, mut searches: Vec<Search>) {
        for search in &mut searches {
            let covering = self.searches.iter().filter(|planned| planned.covers(search));
            let covered =
                Vec::from_iter(covering.flat_map(|planned| planned.question.laws.clone()));
            search.question.laws.retain(|law| !covered.contains(law));
        }
        self.searches.extend(searches.into_iter().filter(|it| !it.question.laws.is_empty()));
        self.ruling.is_widened = true;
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
            world: case.from.world().clone(),
            bounds: case.bounds.clone(),
            end_bounds: case.end_bounds(),
            workload: differences(case.from.setup(), setup),
            corrects_mistakes: false,
            assumptions: setup.assumptions(),
            opening: case.opening(),
            states: 0,
            cut_off: 0,
            further: Vec::new(),
            is_widened: false,
            is_cut_short: false,
            may_leave_more: false,
        };
        let (searches, shown) = (case.searches().into(), setup.clone());
        Trial { searches, shown, case, run, exploration: None, ruling }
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
        let mut certain = case.laws.iter().filter(|law| !run.gap_precedes(**law));
        let breach = certain.find_map(|law| Breach::in_run(run, *law));
        let law = breach.as_ref().map(|breach| breach.law);
        if let Some(doubt) = unread.or_else(|| laws::not_simulated(run, law)) {
            return Some(Conclusion::Undecided(doubt));
        }
        if let Some(breach) = breach {
            return Some(Conclusion::Fails(breach));
        }
        if !run.is_quiet() {
            return Some(Conclusion::NeverEnds);
        }
        // The lesson's payment may be one that ought to be declined.
        let pays = |run: &Timeline| laws::paid(run).contains(&true);
        if !pays(run) && !pays(&laws::one_by_one(case.from.setup())) {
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
            let mut exploration = explore(&search.from, &search.question);
            if let SearchRole::Further(kind) = search.role {
                exploration.limit_work(kind.most_work());
            }
            if search.role == SearchRole::Preview {
                exploration
            } else {
                exploration.raising_limits()
            }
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
        if let SearchRole::Further(found_by) = search.role {
            self.ruling.cut_off += cut_off.runs();
            self.note_further(search, &answer.outcome, found_by);
            return None;
        }
        let Search { from, question, role } = search;
        let found = match answer.outcome {
            Outcome::Broken(found) => Breach::found(&found, &from),
            Outcome::Unfinished(why) => Err(Doubt::Unfinished(why)),
            Outcome::Holds if role == SearchRole::Preview || cut_off.runs() == 0 => return None,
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
                laws::not_simulated(&run, Some(breach.law)).map_or(Ok(breach), Err)
            }
        };
        self.ruling.note_workload(from.setup(), &self.shown);
        Some(match (found, role) {
            (Err(doubt), _) => Conclusion::Undecided(doubt),
            (Ok(breach), SearchRole::Remains(lesson)) => Conclusion::Remains { breach, lesson },
            (Ok(breach), _) => Conclusion::Broken(breach),
        })
    }

    /// Records the outcome of a wider search. After a breach, the searches of its kind go on without its law.
    /// Those of another kind keep it, as they may break it with fewer faults, or by another mistake.
    fn note_further(&mut self, search: Search, outcome: &Outcome, found_by: FurtherSearch) {
        let found = match outcome {
            Outcome::Holds => return,
            Outcome::Broken(found) => Breach::found(found, &search.from).ok(),
            Outcome::Unfinished(_) => None,
        };
        let Some(breach) = found else {
            // What the other mistakes or the user's load do is not the fix's doing, and so leaves no doubt about it.
            match found_by {
                FurtherSearch::WithOtherMistakes => self.ruling.may_leave_more = true,
                FurtherSearch::Attack | FurtherSearch::Wider => self.ruling.is_cut_short = true,
            }
            return;
        };
        self.searches.push_front(search);
        self.searches.retain_mut(|search| {
            if search.role == SearchRole::Further(found_by) {
                search.question.laws.retain(|law| *law != breach.law);
            }
            !search.question.laws.is_empty()
        });
        if found_by == FurtherSearch::Attack {
            self.ruling.end_bounds.clear();
        }
        self.ruling.further.push(FurtherHarm { breach, found_by });
    }

    /// Ends the attack, and the whole trial unless the fix has survived. If a Python program could not be judged only because it needs a clock, restarts the trial with
    /// one.
    fn conclude(&mut self, conclusion: Conclusion) {
        let Case { lesson, fix_it, setup, harder, .. } = &self.case;
        if let Conclusion::Undecided(Doubt::Python(gap)) = &conclusion
            && let Some(timed) = with_clock_for(gap, setup)
        {
            *self = Trial::new(lesson, fix_it, &timed, *harder);
        } else {
            self.ruling.conclusion = conclusion;
            let goes_on = self.ruling.grade().works();
            self.searches.retain(|it| goes_on && matches!(it.role, SearchRole::Further(_)));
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

impl Ruling {
    /// Records how the `searched` setup differs from the `shown` one.
    fn note_workload(&mut self, searched: &Setup, shown: &Setup) {
        let is_correction = |setting: &Setting| matches!(shown.settings.get(setting.name), Some(Value::Choice(own)) if own.is_mistake);
        self.workload = differences(searched, shown);
        self.corrects_mistakes = self.workload.iter().any(is_correction);
        self.workload.retain(|setting| !is_correction(setting));
    }
}

impl Breach {
    /// Returns the breach of `law` in `run`, if any, with the run cut off at that step.
    fn in_run(run: &Timeline, law: Law) -> Option<Breach> {
        laws::broken_at(run, law).map(|step| Breach::at(run.clone(), step, law))
    }

    fn at(mut run: Timeline, step: usize, law: Law) -> Breach {
        run.seek(step);
        Breach { law, faults: faults::count(&run), script: Script::of(&run, "") }
    }

    /// Minimises the counterexample that a search found, and turns it into a breach.
    fn found(found: &Found, from: &Timeline) -> Result<Breach, Doubt> {
        let law = found.laws[0];
        let script = found
            .small_script_within(from, law, "", None)
            .map_err(|_| Doubt::Unfinished(Why::OutsideBounds))?;
        let run = script.play().timeline;
        if let Some(doubt) = laws::not_simulated(&run, Some(law)) {
            return Err(doubt);
        }
        let step = laws::broken_at(&run, law).unwrap_or(run.len());
        Ok(Breach::at(run, step, law))
    }
}
