//! The kinds of work that share the worker's time, and their priority.

use faultline_engine::words::Lang;

use super::{Job, Trouble, Working, job_for, or};
use crate::alike::AlikeTask;
use crate::ask::{Ask, Command, Report};
use crate::designs::Designs;
use crate::fix::FixQueue;
use crate::message::{ToWorker, Topic};
use crate::repair::RepairQueue;
use crate::rivals::RivalQueue;
use crate::rush::Crowd;
use crate::table::GlyphTable;
use crate::tracks::TrackPainter;
use crate::weak_spots::SpotPainter;

/// The length of a time slice, short enough for Pause to respond at once.
const SLICE_MS: f64 = 30.0;
/// Milliseconds between two reports of progress.
const REPORT_EVERY_MS: f64 = 200.0;

/// One kind of work. It has at most one job at a time.
pub(super) trait Task {
    /// Handles a message for this task, and ignores other messages. Returns the immediate answer, if any.
    fn receive(&mut self, message: &ToWorker) -> Option<String>;

    fn has_work(&self) -> bool;

    /// Works for one slice. `clock` is in milliseconds. Returns a report if one is due.
    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String>;
}

/// Creates all tasks, the most urgent first. The user watches the map fill, while a sheet's search may take minutes.
pub(super) fn by_priority() -> Vec<Box<dyn Task>> {
    vec![
        Box::new(AlikeTask::default()),
        Box::new(RivalQueue::default()),
        Box::new(SpotsTask::default()),
        Box::new(TracksTask::default()),
        Box::new(RushTask::default()),
        Box::new(RepairQueue::default()),
        Box::new(FixTask::new(Topic::Fixes)),
        Box::new(FixTask::new(Topic::Fix)),
        Box::new(FixTask::new(Topic::Draft)),
        Box::new(SheetTask::default()),
    ]
}

impl Task for AlikeTask {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        let ToWorker::Alike(ask) = message else { return None };
        self.ask(ask)
    }

    fn has_work(&self) -> bool {
        self.is_busy()
    }

    fn run_slice(&mut self, _: &dyn Fn() -> f64) -> Option<String> {
        self.work()
    }
}

impl Task for RivalQueue {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        if let ToWorker::Rivals(ask) = message {
            *self = RivalQueue::of(ask);
        }
        None
    }

    fn has_work(&self) -> bool {
        !self.is_empty()
    }

    fn run_slice(&mut self, _: &dyn Fn() -> f64) -> Option<String> {
        self.play_next()
    }
}

impl Task for RepairQueue {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        if let ToWorker::Repair(ask) = message {
            self.ask(ask);
        }
        None
    }

    fn has_work(&self) -> bool {
        !self.is_empty()
    }

    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        self.work(clock, SLICE_MS)
    }
}

/// The work on a map of weak spots.
#[derive(Default)]
struct SpotsTask {
    painter: Option<SpotPainter>,
}

impl Task for SpotsTask {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        let ToWorker::Spots(ask) = message else { return None };
        self.painter = ask.painter();
        self.painter.is_none().then(|| ask.refusal())
    }

    fn has_work(&self) -> bool {
        self.painter.is_some()
    }

    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        let begun = clock();
        // The slice is longer, because the page draws the map again for each report.
        let report = self.painter.as_mut()?.work(&|| clock() - begun < 3.0 * SLICE_MS);
        self.painter.take_if(|painter| painter.is_done());
        report
    }
}

/// The work on the tracks of the sliders in Settings.
#[derive(Default)]
struct TracksTask {
    painter: Option<TrackPainter>,
}

impl Task for TracksTask {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        if let ToWorker::Tracks(ask) = message {
            self.painter = ask.painter();
        }
        None
    }

    fn has_work(&self) -> bool {
        self.painter.as_ref().is_some_and(TrackPainter::is_busy)
    }

    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        let begun = clock();
        self.painter.as_mut()?.work(&|| clock() - begun < SLICE_MS)
    }
}

/// The work on the customers of a rush hour.
#[derive(Default)]
struct RushTask {
    crowd: Crowd,
}

impl Task for RushTask {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        if let ToWorker::Rush(ask) = message {
            self.crowd = Crowd::of(ask);
        }
        None
    }

    fn has_work(&self) -> bool {
        self.crowd.is_busy()
    }

    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        let begun = clock();
        Some(self.crowd.work(&|| clock() - begun < SLICE_MS))
    }
}

/// The trials of a lesson's fix, of a mistake's fixes, or of a finished draft.
struct FixTask {
    queue: FixQueue,
    /// The clock at the last report.
    reported_ms: f64,
}

impl FixTask {
    fn new(topic: Topic) -> FixTask {
        FixTask { queue: FixQueue::new(topic), reported_ms: 0.0 }
    }
}

impl Task for FixTask {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        let ToWorker::Fix(ask) = message else { return None };
        self.queue.ask(ask)
    }

    fn has_work(&self) -> bool {
        self.queue.is_busy()
    }

    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        let begun = clock();
        let (report, is_final) = self.queue.work(&|| clock() - begun < SLICE_MS)?;
        if !is_final && begun - self.reported_ms < REPORT_EVERY_MS {
            return None;
        }
        self.reported_ms = begun;
        Some(report)
    }
}

/// The work on a sheet, which may be a chapter's table.
#[derive(Default)]
struct SheetTask {
    job: Option<Box<dyn Job>>,
    /// The number of the last request.
    number: u32,
    lang: Lang,
    state: Working,
    /// `state.spent_ms` at the last report.
    reported_ms: f64,
}

impl Task for SheetTask {
    fn receive(&mut self, message: &ToWorker) -> Option<String> {
        match message {
            ToWorker::Sheet(ask) => self.ask(ask),
            ToWorker::Designs(ask) => {
                self.number = ask.number;
                self.lang = ask.lang;
                self.begin(match Designs::of(&ask.subject) {
                    Some(designs) => Box::new(designs),
                    None => or(Trouble::Unknown, GlyphTable::of(&ask.subject)),
                });
                self.report()
            }
            _ => None,
        }
    }

    fn has_work(&self) -> bool {
        self.job.is_some() && !self.state.done && !self.state.paused
    }

    fn run_slice(&mut self, clock: &dyn Fn() -> f64) -> Option<String> {
        let job = self.job.as_mut()?;
        let begun = clock();
        while !self.state.done && clock() - begun < SLICE_MS {
            self.state.done = job.work();
        }
        self.state.spent_ms += clock() - begun;
        let due = self.state.done || self.state.spent_ms - self.reported_ms >= REPORT_EVERY_MS;
        if due { self.report() } else { None }
    }
}

impl SheetTask {
    fn ask(&mut self, ask: &Ask) -> Option<String> {
        self.number = ask.number;
        self.lang = ask.lang;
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
            _ => self.begin(job_for(ask, &self.state.filled)),
        }
        self.report()
    }

    /// Replaces the job, and keeps the values of the fields.
    fn begin(&mut self, job: Box<dyn Job>) {
        let filled = std::mem::take(&mut self.state.filled);
        self.job = Some(job);
        self.state = Working { filled, ..Working::default() };
        self.reported_ms = 0.0;
    }

    fn report(&mut self) -> Option<String> {
        let job = self.job.as_ref()?;
        self.reported_ms = self.state.spent_ms;
        let is_done = self.state.done;
        let report = Report {
            number: self.number,
            visit: if is_done { job.visit() } else { None },
            par: if is_done { job.par() } else { None },
            sheet: job.sheet(self.lang, &self.state),
            is_done,
        };
        Some(report.write())
    }
}
