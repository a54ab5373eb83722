//! Judges a lesson's fix in the worker, without replacing the job of the open sheet.
//!
//! The answer is text in both languages, so the page can store it and needs none of the judging code.

use faultline_engine::Script;
use faultline_engine::catalog::Setup;
use faultline_engine::fix::{Grade, Ruling, Trial};
use faultline_engine::script::FixableScript;
use faultline_engine::words::{Lang, fix as words};
use faultline_protocols::program::Language;
use serde::{Deserialize, Serialize};

use crate::json;
use crate::message::Topic;

/// A request to judge a fix, or to stop. It replaces the previous request.
#[derive(Default, Serialize, Deserialize)]
pub struct FixAsk {
    topic: Topic,
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether static/lab.js has to load the SQL parser first.
    needs_sql: bool,
    number: u32,
    /// The lesson's script; empty for Stop.
    lesson: String,
    /// A script with the fix's setup.
    fix: String,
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
            lesson: lesson.to_owned(),
            fix: Script::new(setup.clone(), Vec::new(), Vec::new()).to_string(),
            name: name.to_owned(),
            harder,
        })
    }

    /// Writes the request to stop. A trial that is still running answers that it is undecided.
    pub fn stop(number: u32) -> String {
        json::write(&FixAsk { topic: Topic::Fix, number, ..FixAsk::default() })
    }

    fn trial(&self) -> Option<Trial> {
        let FixableScript { script, fix_it } = FixableScript::parse(&self.lesson).ok()?;
        let fix_it = fix_it?;
        Some(match fix_it.fixes.iter().find(|fix| fix.name == self.name) {
            Some(fix) => Trial::of_offered(&script, &fix_it, fix, self.harder),
            None => {
                Trial::new(&script, &fix_it, &Script::parse(&self.fix).ok()?.setup, self.harder)
            }
        })
    }
}

/// The progress or the result of a trial.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixReport {
    topic: Topic,
    pub number: u32,
    pub states: u64,
    /// The result, or `None` while the search is running.
    pub answer: Option<FixAnswer>,
}

/// A ruling as the page shows and stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixAnswer {
    pub grade: Grade,
    /// The script of the run that breaks the fix, up to its damage.
    pub run: Option<String>,
    /// The lesson about the problem that the fix leaves unsolved.
    pub lesson: Option<String>,
    headline: Translations,
    sentence: Translations,
    bounds: Translations,
}

/// A text in each language, in the order of [`Lang::ALL`].
type Translations = [String; Lang::ALL.len()];

impl FixAnswer {
    pub(crate) fn of(ruling: &Ruling) -> FixAnswer {
        let say = |words: fn(Lang, &Ruling) -> String| Lang::ALL.map(|lang| words(lang, ruling));
        FixAnswer {
            grade: ruling.grade(),
            run: ruling.breach().map(|breach| breach.script.to_string()),
            lesson: ruling.lesson().map(str::to_owned),
            headline: say(words::headline),
            sentence: say(words::sentence),
            bounds: say(words::bounds),
        }
    }

    fn unreadable() -> FixAnswer {
        let [headline, sentence] = [words::UNDECIDED, words::UNREADABLE]
            .map(|text| Lang::ALL.map(|lang| text.say(lang).to_owned()));
        let bounds = Translations::default();
        FixAnswer { grade: Grade::Undecided, run: None, lesson: None, headline, sentence, bounds }
    }

    pub fn headline(&self, lang: Lang) -> &str {
        &self.headline[lang as usize]
    }

    pub fn sentence(&self, lang: Lang) -> &str {
        &self.sentence[lang as usize]
    }

    /// Returns the description of the search's bounds, which may be empty.
    pub fn bounds(&self, lang: Lang) -> &str {
        &self.bounds[lang as usize]
    }
}

/// The part of the worker that judges fixes, one trial at a time.
#[derive(Default)]
pub(super) struct Judge {
    number: u32,
    trial: Option<Trial>,
}

impl Judge {
    /// Handles a request. Returns a report if it stops a trial or cannot be read.
    pub(super) fn ask(&mut self, ask: &FixAsk) -> Option<String> {
        self.number = ask.number;
        if ask.lesson.is_empty() {
            return self.end();
        }
        self.trial = ask.trial();
        self.trial.is_none().then(|| self.report(0, Some(FixAnswer::unreadable())))
    }

    pub(super) fn is_busy(&self) -> bool {
        self.trial.is_some()
    }

    /// Continues the trial while `has_time` returns true, and returns a report.
    pub(super) fn work(&mut self, has_time: &dyn Fn() -> bool) -> Option<String> {
        let trial = self.trial.as_mut()?;
        while trial.go_on() {
            if !has_time() {
                let states = trial.states();
                return Some(self.report(states, None));
            }
        }
        self.end()
    }

    fn end(&mut self) -> Option<String> {
        let ruling = self.trial.take()?.ruling();
        Some(self.report(ruling.states, Some(FixAnswer::of(&ruling))))
    }

    fn report(&self, states: u64, answer: Option<FixAnswer>) -> String {
        json::write(&FixReport { topic: Topic::Fix, number: self.number, states, answer })
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;
    use crate::message::FromWorker;
    use crate::{Answer, Ask, Command, Runner, Shown};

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
        Some(read(report)?.answer?.grade)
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
        assert_eq!((grade(fix), Answer::read(fix)), (Some(Grade::Broken), None));
        assert_eq!((Answer::read(sheet).unwrap().number, read(sheet)), (1, None));
    }

    #[test]
    fn a_trial_tells_its_progress_and_is_undecided_if_stopped() {
        let (mut runner, now) = (Runner::default(), Cell::new(1_000.0));
        runner.ask(&ask_about("key", "per-order"));
        let progress = runner.work(|| now.replace(now.get() + 1_000.0)).unwrap();
        assert_eq!(read(&progress).unwrap().answer, None);
        assert_eq!(grade(&runner.ask(&FixAsk::stop(7)).unwrap()), Some(Grade::Undecided));
        assert!(!runner.is_busy());
    }
}
