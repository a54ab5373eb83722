//! Runs the worker's jobs in short slices, so that the page can show their progress and stop them.
//!
//! Several jobs can be pending at once. Each slice goes to the first that has work to do: the runs to compare with,
//! the map of weak spots, the sliders' tracks, the rush hour, a program's checks, the trials of fixes, and last the
//! [`Job`] that fills a sheet. A new job replaces only the one of its own kind.

mod tasks;
#[cfg(test)]
mod tests;

use faultline_engine::own_code::grid::with_rules_alone;
use faultline_engine::script::{Performance, Script};
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Timeline, catalog};

use super::ask::{Ask, Command, Goal};
use super::experiment;
use super::explore::{self, Search};
use super::filled::Filled;
use super::grid::Grid;
use super::history::History;
use super::message::{OUTDATED, ToWorker};
use super::sheet::{Sheet, StepRef, Tone};
use tasks::Task;

/// What the user is told if the page and the worker are of different versions.
pub const UPDATED: Text = Text::new(
    "The page has been updated. Please reload it; nothing is lost.",
    "页面已更新。请重新加载，不会丢失任何内容。",
);

/// A job that shows its progress and its result on a sheet.
pub trait Job {
    /// Does a little work. Returns whether the job is done.
    fn work(&mut self) -> bool {
        true
    }

    /// Updates the job after a field has changed. Returns whether the job has work to do again.
    fn fill(&mut self, _: &Filled) -> bool {
        false
    }

    fn stop(&mut self) {}

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet;

    fn visit(&self) -> Option<StepRef> {
        None
    }

    /// Returns the fewest faults that break the law, once the job has found them.
    fn par(&self) -> Option<u32> {
        None
    }
}

/// The state of the current job.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Working {
    /// The values entered in this sheet and all earlier sheets.
    pub filled: Filled,
    pub paused: bool,
    pub done: bool,
    /// Milliseconds of work so far.
    pub spent_ms: f64,
}

/// The worker's scheduler, which runs the jobs and answers the page.
pub struct Runner {
    /// The tasks, the most urgent first.
    tasks: Vec<Box<dyn Task>>,
}

impl Default for Runner {
    fn default() -> Runner {
        Runner { tasks: tasks::by_priority() }
    }
}

impl Runner {
    /// Handles a request. Returns the immediate answer, if any.
    pub fn ask(&mut self, text: &str) -> Option<String> {
        let Some(message) = ToWorker::read(text) else { return Some(OUTDATED.into()) };
        match message {
            ToWorker::RunText(ask) => Some(ask.text()),
            message => self.tasks.iter_mut().find_map(|task| task.receive(&message)),
        }
    }

    /// Returns whether any job has work to do now.
    pub fn is_busy(&self) -> bool {
        self.tasks.iter().any(|task| task.has_work())
    }

    /// Works for one slice. `clock` is in milliseconds. Returns an answer if a report is due.
    pub fn work(&mut self, clock: impl Fn() -> f64) -> Option<String> {
        self.tasks.iter_mut().find(|task| task.has_work())?.run_slice(&clock)
    }
}

fn job_for(ask: &Ask, filled: &Filled) -> Box<dyn Job> {
    let Some(asked) = ask.runs.first() else { return Box::new(Trouble::Unknown) };
    let Some(run) = replay(&asked.script) else { return Box::new(Trouble::Unreadable) };
    let arena = run.setup().entry.arena;
    match &ask.command {
        Command::History => Box::new(History::of(&run)),
        Command::Experiments => Box::new(experiment::Menu),
        Command::Experiment(name) => experiment::begin(name, arena),
        Command::Grid => or(Trouble::Unknown, Grid::of(run.setup().clone(), ask.runs.len())),
        Command::GridByRules => {
            or(Trouble::Unknown, Grid::of(with_rules_alone(run.setup().clone()), ask.runs.len()))
        }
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
        Command::Refresh | Command::Pause | Command::Stop | Command::Leave => {
            Box::new(Trouble::Unknown)
        }
    }
}

pub(crate) fn or(trouble: Trouble, job: Option<impl Job + 'static>) -> Box<dyn Job> {
    match job {
        Some(job) => Box::new(job),
        None => Box::new(trouble),
    }
}

/// Plays a script to its end. Returns `None` if it fails to parse or play.
pub fn replay(script: &str) -> Option<Timeline> {
    let Performance { timeline, error, .. } = Script::parse(script).ok()?.play();
    error.is_none().then_some(timeline)
}

pub(crate) enum Trouble {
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
            Trouble::Unknown => UPDATED,
        };
        Sheet::new(title.say(lang)).saying(Tone::Bad, what.say(lang))
    }
}
