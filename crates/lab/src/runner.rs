//! Runs one job at a time, in short slices, so that the page can show its progress, pause it and stop
//! it.

use super::ask::{Ask, Command, Goal, Report};
use super::compare::Compare;
use super::designs::Designs;
use super::experiment;
use super::explore::{self, Search};
use super::filled::Filled;
use super::fix::Judge;
use super::grid::Grid;
use super::history::History;
use super::mermaid;
use super::message::ToWorker;
use super::rush::Crowd;
use super::sheet::{Place, Sheet, Tone};
use super::table::Table;
use super::weak_spots::SpotPainter;
use super::what_if::WhatIf;
use super::why::Why;
use crate::catalog;
use crate::engine::Timeline;
use crate::engine::script::{Performance, Script};
use crate::words::{Lang, Text};

/// Milliseconds of work at a time: short enough to answer a pause at once.
const SLICE_MS: f64 = 30.0;
/// Milliseconds between two reports of progress.
const TOLD_EVERY_MS: f64 = 200.0;

pub trait Job {
    /// Does a little work. Returns whether the job is done.
    fn work(&mut self) -> bool {
        true
    }

    /// A field has changed. Returns whether there is work to do again.
    fn fill(&mut self, _: &Filled) -> bool {
        false
    }

    fn stop(&mut self) {}

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet;

    fn visit(&self) -> Option<Place> {
        None
    }

    /// The answer to `par`, once it is known.
    fn par(&self) -> Option<u32> {
        None
    }
}

/// The state of the current job.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Working {
    /// The fields of every sheet so far.
    pub filled: Filled,
    /// Whether it is paused.
    pub paused: bool,
    pub done: bool,
    /// Milliseconds of work so far.
    pub spent_ms: f64,
}

/// Does the current job and answers the page.
#[derive(Default)]
pub struct Runner {
    job: Option<Box<dyn Job>>,
    number: u32,
    lang: Lang,
    state: Working,
    /// `spent_ms` at the last report.
    told_ms: f64,
    /// The trial of a lesson's fix. It goes before the job, which then goes on.
    judge: Judge,
    /// The clock at the trial's last report.
    judge_told_ms: f64,
    /// The customers of a rush hour. They go before the job, too.
    crowd: Crowd,
    /// The map of weak spots. It is in sight, so it goes first.
    painter: Option<SpotPainter>,
}

impl Runner {
    /// Takes an ask. Returns an answer if there is one at once.
    pub fn ask(&mut self, text: &str) -> Option<String> {
        let ask = match ToWorker::read(text)? {
            ToWorker::Sheet(ask) => ask,
            ToWorker::Fix(ask) => return self.judge.ask(&ask),
            ToWorker::Spots(ask) => {
                self.painter = ask.painter();
                return self.painter.is_none().then(|| ask.refusal());
            }
            ToWorker::Rush(ask) => {
                self.crowd = Crowd::of(ask);
                return None;
            }
        };
        if ask.command == mermaid::command() {
            return Some(mermaid::answer(&ask).unwrap_or_default());
        }
        (self.number, self.lang) = (ask.number, ask.lang);
        self.state.filled.take(&ask.values);
        match ask.command {
            Command::Refresh => {
                let again = self.job.as_mut().is_some_and(|job| job.fill(&self.state.filled));
                self.state.done &= !again;
            }
            Command::Pause => self.state.paused = !self.state.paused,
            Command::Stop => {
                self.job.as_mut()?.stop();
                self.state.done = true;
            }
            Command::Leave => self.job = None,
            _ => self.begin(&ask),
        }
        self.answer()
    }

    fn begin(&mut self, ask: &Ask) {
        let filled = std::mem::take(&mut self.state.filled);
        self.job = Some(begin(ask, &filled));
        self.state = Working { filled, ..Working::default() };
        self.told_ms = 0.0;
    }

    /// Whether there is work to do now.
    pub fn is_busy(&self) -> bool {
        let has_job = self.job.is_some() && !self.state.done && !self.state.paused;
        has_job || self.judge.is_busy() || self.crowd.is_busy() || self.painter.is_some()
    }

    /// Works for one slice. `clock` is in milliseconds. Returns an answer if a report is due.
    pub fn work(&mut self, clock: impl Fn() -> f64) -> Option<String> {
        if let Some(painter) = &mut self.painter {
            let begun = clock();
            // Each report draws the map again.
            let report = painter.work(&|| clock() - begun < 3.0 * SLICE_MS);
            self.painter.take_if(|painter| painter.is_done());
            return Some(report);
        }
        if self.crowd.is_busy() {
            let begun = clock();
            return Some(self.crowd.work(&|| clock() - begun < SLICE_MS));
        }
        if self.judge.is_busy() {
            return self.work_on_fix(&clock);
        }
        let job = self.job.as_mut().filter(|_| !self.state.done && !self.state.paused)?;
        let begun = clock();
        while !self.state.done && clock() - begun < SLICE_MS {
            self.state.done = job.work();
        }
        self.state.spent_ms += clock() - begun;
        let due = self.state.done || self.state.spent_ms - self.told_ms >= TOLD_EVERY_MS;
        if due { self.answer() } else { None }
    }

    fn work_on_fix(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        let begun = clock();
        let report = self.judge.work(&|| clock() - begun < SLICE_MS);
        if self.judge.is_busy() && begun - self.judge_told_ms < TOLD_EVERY_MS {
            return None;
        }
        self.judge_told_ms = begun;
        report
    }

    fn answer(&mut self) -> Option<String> {
        let job = self.job.as_ref()?;
        self.told_ms = self.state.spent_ms;
        let answer = Report {
            number: self.number,
            visit: job.visit().filter(|_| self.state.done),
            par: job.par().filter(|_| self.state.done),
            sheet: job.sheet(self.lang, &self.state),
            is_done: self.state.done,
        };
        Some(answer.write())
    }
}

fn begin(ask: &Ask, filled: &Filled) -> Box<dyn Job> {
    if let Some(designs) = Designs::asked_by(&ask.command) {
        return Box::new(designs);
    }
    let Some(asked) = ask.runs.first() else { return Box::new(Trouble::Unknown) };
    let Some(run) = replay(&asked.script) else { return Box::new(Trouble::Unreadable) };
    let arena = run.setup().entry.arena;
    match &ask.command {
        Command::History => Box::new(History::of(&run)),
        Command::WhatIf => Box::new(WhatIf::of(run)),
        Command::Experiments => Box::new(experiment::Menu),
        Command::Experiment(name) => experiment::begin(name, arena),
        Command::Table => Box::new(Table::of(arena, ask.runs.len()).with_faults_of(run)),
        Command::Why(law) => or(
            Trouble::Unknown,
            run.world()
                .law(law)
                .or(catalog::law(law))
                .map(|law| Why::of(run, asked.step as usize, law)),
        ),
        Command::Grid => or(Trouble::Unknown, Grid::of(&run, ask.runs.len())),
        Command::Compare => or(Trouble::Unreadable, Compare::of(ask, filled)),
        Command::Form(goal) => Box::new(explore::Form::of(&run, *goal == Goal::Prove)),
        Command::BreakAny => or(Trouble::Unreadable, Search::any(run)),
        Command::Random(seed) => Box::new(explore::Random::of(&run, *seed)),
        Command::Search(Goal::Prove) if explore::asks_for_nothing(filled, &run) => {
            Box::new(Trouble::Clocks)
        }
        Command::Search(_) => or(Trouble::NotFromHere, Search::of(ask, filled, run)),
        Command::Par(law) => {
            or(Trouble::Unreadable, catalog::law(law).and_then(|law| Search::par(run, law)))
        }
        Command::Refresh | Command::Pause | Command::Stop | Command::Leave | Command::Unknown => {
            Box::new(Trouble::Unknown)
        }
    }
}

fn or(trouble: Trouble, job: Option<impl Job + 'static>) -> Box<dyn Job> {
    match job {
        Some(job) => Box::new(job),
        None => Box::new(trouble),
    }
}

/// The run of a script, at its end.
pub fn replay(script: &str) -> Option<Timeline> {
    let Performance { timeline, error, .. } = Script::parse(script).ok()?.play();
    error.is_none().then_some(timeline)
}

enum Trouble {
    Unreadable,
    /// With the shortest delays, the run does not reach the step to search from.
    NotFromHere,
    /// A law about time cannot be proved without clocks.
    Clocks,
    /// The page and this program are of different versions.
    Unknown,
}

impl Job for Trouble {
    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let title = Text::new("That did not work", "没有成功");
        let what = match self {
            Trouble::Unreadable => Text::new(
                "This run could not be replayed from its script. Open “Script” to check it, or try another \
                 run.",
                "无法按脚本重放这次运行。请打开“脚本”检查，或换一次运行再试。",
            ),
            Trouble::NotFromHere => Text::new(
                "A search uses the shortest delays, and with them this run never reaches the current step. \
                 Search from the start or from an earlier step.",
                "搜索时所有延迟都取最小值，这次运行因此到不了当前这一步。请从开头或更早的一步开始搜索。",
            ),
            Trouble::Clocks => Text::new(
                "This law depends on clocks, so it cannot be judged with events in any order. Choose “faults \
                 at the worst moment”.",
                "这条不变量依赖时钟，事件顺序任意时无法判断。请选择“在最坏的时刻出故障”。",
            ),
            Trouble::Unknown => Text::new(
                "The page has been updated. Please reload it; nothing is lost.",
                "页面已更新。请重新加载，不会丢失任何内容。",
            ),
        };
        Sheet::new(title.say(lang)).saying(Tone::Bad, what.say(lang))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Answer, Shown};
    use std::cell::Cell;

    fn ask(number: u32, lang: Lang, command: Command, script: &str) -> String {
        let run = Shown { script: script.to_owned(), ..Shown::default() };
        let runs = if !command.begins_job() { Vec::new() } else { vec![run] };
        Ask { number, lang, command, values: Vec::new(), runs }.write()
    }

    fn settle(runner: &mut Runner) -> Answer {
        let now = Cell::new(0.0);
        let clock = || {
            now.set(now.get() + 1.0);
            now.get()
        };
        let mut last = None;
        while runner.is_busy() {
            last = runner.work(clock).or(last);
        }
        last.and_then(|text| Answer::read(&text)).unwrap()
    }

    #[test]
    fn a_sheet_is_said_again_in_another_language() {
        let mut runner = Runner::default();
        let script = crate::scripts::find("the-lock-that-expired").unwrap().text;
        assert!(runner.ask(&ask(1, Lang::En, Command::History, script)).is_some());
        let english = settle(&mut runner);
        let again = runner.ask(&ask(2, Lang::Zh, Command::Refresh, "")).unwrap();
        let chinese = Answer::read(&again).unwrap();
        assert_eq!((english.number, chinese.number), (1, 2));
        assert_ne!(english.sheet.title, chinese.sheet.title);
        assert_eq!(english.sheet.blocks.len(), chinese.sheet.blocks.len());
    }

    #[test]
    fn what_cannot_be_played_or_is_not_known_is_said() {
        let mut runner = Runner::default();
        for (command, script) in [
            (Command::History, "run lock/paper"),
            (crate::json::read("\"Dance\"").unwrap(), "run lock/none\n"),
        ] {
            runner.ask(&ask(1, Lang::En, command, script)).unwrap();
            assert_eq!(settle(&mut runner).sheet.title, "That did not work");
        }
        assert_eq!(runner.ask("nonsense"), None);
        assert_eq!(runner.ask(&ask(3, Lang::En, Command::Leave, "")), None);
        assert!(!runner.is_busy());
    }
}
