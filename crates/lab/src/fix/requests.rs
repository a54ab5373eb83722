//! The page's requests for verdicts, and the worker's queue of them.

use std::collections::VecDeque;

use faultline_arenas::program::Language;
use faultline_engine::Script;
use faultline_engine::catalog::Setup;
use faultline_engine::script::FixableScript;
use faultline_lessons::mistakes::{self, DeclaredMistake, FixLesson, MistakeFixes, MistakeId};
use serde::{Deserialize, Serialize};

use super::{FixJudge, FixVerdict};
use crate::json;
use crate::message::Topic;

/// The texts that a request brings along, because the worker's program does not carry them.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Declarations {
    /// The `.mistakes` files.
    mistakes: String,
    lessons: Vec<FixLesson>,
}

impl Declarations {
    /// Collects what the worker needs to judge the fixes of these setups.
    pub fn of(setups: &[&Setup]) -> Declarations {
        let mut lessons = Vec::from_iter(setups.iter().flat_map(|setup| FixLesson::all_for(setup)));
        lessons.dedup();
        Declarations { mistakes: mistakes::loaded_files(), lessons }
    }

    /// Makes the mistakes known, unless they are already.
    pub(crate) fn load(&self) {
        if mistakes::all().is_empty() && !self.mistakes.is_empty() {
            mistakes::load(self.mistakes.clone().leak());
        }
    }

    pub fn fixes(&self, mistake: &'static DeclaredMistake, setup: &Setup) -> Option<MistakeFixes> {
        mistake.fixes(setup, &self.lessons)
    }
}

/// A request to judge fixes, or to stop. It replaces the previous request of its topic.
#[derive(Default, Serialize, Deserialize)]
pub struct FixAsk {
    pub(crate) topic: Topic,
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether static/lab.js has to load the SQL parser first.
    needs_sql: bool,
    number: u32,
    declarations: Declarations,
    /// A script with a setup: for a lesson that of the fix, and for a mistake the one that has it. Empty for Stop.
    setup: String,
    /// The mistake whose listed fixes are all to be judged.
    mistake: Option<MistakeId>,
    /// The place of the only one among those fixes that is to be judged.
    only: Option<usize>,
    /// The limits whose attacks a finished draft has to face.
    limits: Vec<MistakeId>,
    /// The script of the lesson whose fix is to be judged.
    lesson: String,
    /// The fix's name, if the lesson offers it.
    name: String,
    harder: bool,
}

impl FixAsk {
    /// Writes the request to judge `setup` as a fix for the script `lesson`. Its reports carry `number`.
    pub fn judge(number: u32, lesson: &str, name: &str, setup: &Setup, harder: bool) -> String {
        let told = Script::parse(lesson).ok().map(|script| script.setup);
        let needs = |language| {
            told.iter().chain([setup]).any(|setup| setup.settings.program_in(language).is_some())
        };
        json::write(&FixAsk {
            topic: Topic::Fix,
            needs_python: needs(Language::Python),
            needs_sql: needs(Language::Sql),
            number,
            declarations: Declarations::of(&[]),
            setup: script_of(setup),
            mistake: None,
            only: None,
            limits: Vec::new(),
            lesson: lesson.to_owned(),
            name: name.to_owned(),
            harder,
        })
    }

    /// Writes the request to judge all the fixes of a mistake.
    pub fn judge_all(number: u32, listed: &MistakeFixes) -> String {
        json::write(&FixAsk::about(Topic::Fixes, number, listed))
    }

    /// Writes the request to judge the `nth` fix of a mistake, which a draft has taken.
    pub fn judge_in_draft(number: u32, listed: &MistakeFixes, nth: usize) -> String {
        json::write(&FixAsk { only: Some(nth), ..FixAsk::about(Topic::Draft, number, listed) })
    }

    fn about(topic: Topic, number: u32, listed: &MistakeFixes) -> FixAsk {
        FixAsk {
            topic,
            number,
            declarations: Declarations::of(&[&listed.flawed.setup]),
            setup: script_of(&listed.flawed.setup),
            mistake: Some(listed.mistake.id),
            ..FixAsk::default()
        }
    }

    /// Writes the request to attack a finished draft, which has these `limits`.
    pub fn attack_draft(number: u32, setup: &Setup, limits: Vec<MistakeId>) -> String {
        json::write(&FixAsk {
            topic: Topic::Draft,
            number,
            declarations: Declarations::of(&[setup]),
            setup: script_of(setup),
            limits,
            ..FixAsk::default()
        })
    }

    /// Writes the request to stop attacking a draft.
    pub fn stop_draft() -> String {
        json::write(&FixAsk { topic: Topic::Draft, ..FixAsk::default() })
    }

    /// Writes the request to stop judging a lesson's fix. A trial that is still running answers that it is undecided.
    pub fn stop(number: u32) -> String {
        json::write(&FixAsk { topic: Topic::Fix, number, ..FixAsk::default() })
    }

    /// Writes the request to stop judging the fixes of a mistake.
    pub fn stop_all() -> String {
        json::write(&FixAsk { topic: Topic::Fixes, ..FixAsk::default() })
    }

    pub(super) fn judges(&self) -> Option<Vec<FixJudge>> {
        self.declarations.load();
        let setup = Script::parse(&self.setup).ok()?.setup;
        if let Some(mistake) = self.mistake {
            let listed = self.declarations.fixes(mistake.get()?, &setup)?;
            let fixes =
                self.only.map_or(Some(&listed.fixes[..]), |nth| listed.fixes.get(nth..=nth))?;
            return Some(fixes.iter().map(|fix| FixJudge::of_mistake(&listed, fix)).collect());
        }
        if self.topic == Topic::Draft {
            let attack =
                |limit: &MistakeId| Some(self.declarations.fixes(limit.get()?, &setup)?.attack);
            let attacks = self.limits.iter().filter_map(attack);
            return Some(vec![FixJudge::of_draft(&setup, &Vec::from_iter(attacks))]);
        }
        let FixableScript { script, fix_it } = FixableScript::parse(&self.lesson).ok()?;
        let fix_it = fix_it?;
        Some(vec![match fix_it.fixes.iter().find(|fix| fix.name == self.name) {
            Some(fix) => FixJudge::in_lesson(&script, &fix_it, fix, self.harder),
            None => FixJudge::of_program(&script, &fix_it, &setup, self.harder),
        }])
    }
}

/// Writes a script that has only a setup.
pub fn script_of(setup: &Setup) -> String {
    // Verdicts and drafts outlast a run, so they are made and stored without its own names.
    let setup = Setup { names: Default::default(), ..setup.clone() };
    Script::new(setup, Vec::new(), Vec::new()).to_string()
}

/// The progress or the result of the work on one fix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixReport {
    topic: Topic,
    pub number: u32,
    /// The fix's place among those of a mistake.
    pub nth: usize,
    pub states: u64,
    /// The result, or `None` while the search is running.
    pub verdict: Option<FixVerdict>,
}

/// The fixes of one request that have no verdict yet. They take turns, so that a long search holds up no other.
pub(crate) struct FixQueue {
    topic: Topic,
    number: u32,
    waiting: VecDeque<(usize, FixJudge)>,
}

impl FixQueue {
    pub(crate) fn new(topic: Topic) -> FixQueue {
        FixQueue { topic, number: 0, waiting: VecDeque::new() }
    }

    /// Handles a request of the queue's topic. Returns a report if it stops a trial or cannot be read.
    pub(crate) fn ask(&mut self, ask: &FixAsk) -> Option<String> {
        if ask.topic != self.topic {
            return None;
        }
        self.number = ask.number;
        let stopped = std::mem::take(&mut self.waiting).pop_front();
        if ask.setup.is_empty() {
            let (nth, judge) = stopped.filter(|_| self.topic == Topic::Fix)?;
            return Some(self.report(nth, judge.states(), Some(judge.verdict())));
        }
        self.waiting = ask.judges().into_iter().flatten().enumerate().collect();
        self.waiting.is_empty().then(|| self.report(0, 0, Some(FixVerdict::unreadable())))
    }

    pub(crate) fn is_busy(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Continues the next trial while `has_time` returns true. Returns a report, and whether it has a verdict.
    pub(crate) fn work(&mut self, has_time: &dyn Fn() -> bool) -> Option<(String, bool)> {
        let (nth, mut judge) = self.waiting.pop_front()?;
        while judge.go_on() {
            if !has_time() {
                let report = self.report(nth, judge.states(), None);
                self.waiting.push_back((nth, judge));
                return Some((report, false));
            }
        }
        Some((self.report(nth, judge.states(), Some(judge.verdict())), true))
    }

    fn report(&self, nth: usize, states: u64, verdict: Option<FixVerdict>) -> String {
        json::write(&FixReport { topic: self.topic, number: self.number, nth, states, verdict })
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use faultline_engine::fix::Grade;
    use faultline_engine::words::Lang;

    use super::*;
    use crate::message::FromWorker;
    use crate::{Ask, Command, Report, Runner, Shown};

    fn lesson() -> &'static str {
        faultline_lessons::scripts::find("the-lock-that-expired").unwrap().text
    }

    fn ask_about(setting: &str, value: &str) -> String {
        let mut setup = Script::parse(lesson()).unwrap().setup;
        setup.settings.set(setting, value).unwrap();
        FixAsk::judge(7, lesson(), "", &setup, false)
    }

    fn read(text: &str) -> Option<FixReport> {
        if let FromWorker::Fix(report) = FromWorker::read(text)? { Some(report) } else { None }
    }

    fn grade(report: &str) -> Option<Grade> {
        Some(read(report)?.verdict?.grade)
    }

    #[test]
    fn a_fix_is_judged_beside_an_open_sheet() {
        let (mut runner, mut told) = (Runner::default(), Vec::new());
        let runs = vec![Shown { script: lesson().into(), ..Shown::default() }];
        runner.ask(
            &Ask { number: 1, lang: Lang::En, command: Command::History, values: Vec::new(), runs }
                .write(),
        );
        runner.ask(&ask_about("lease", "60s"));
        while runner.is_busy() {
            told.extend(runner.work(|| 0.0));
        }
        let [fix, sheet] = &told[..] else { panic!("{told:?}") };
        assert_eq!((grade(fix), Report::read(fix)), (Some(Grade::Broken), None));
        assert_eq!((Report::read(sheet).unwrap().number, read(sheet)), (1, None));
    }

    #[test]
    fn a_trial_tells_its_progress_and_is_undecided_if_stopped() {
        let (mut runner, now) = (Runner::default(), Cell::new(1_000.0));
        runner.ask(&ask_about("key", "per-order"));
        let progress = runner.work(|| now.replace(now.get() + 1_000.0)).unwrap();
        assert_eq!(read(&progress).unwrap().verdict, None);
        assert_eq!(grade(&runner.ask(&FixAsk::stop(7)).unwrap()), Some(Grade::Undecided));
        assert!(!runner.is_busy());
    }
}
