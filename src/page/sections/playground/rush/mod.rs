//! Rush hour, a screen of the Playground. `measure::rush`
//! simulates it in the worker.
//!
//! The dots are computed ahead, and the clock only reveals them. Injecting a fault recomputes the
//! dots whose runs have not finished by then.

mod clock;
mod dot_layout;
pub(crate) mod presets;
pub(crate) mod saved;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use std::rc::Rc;

use faultline_engine::Script;
use faultline_engine::catalog::Setup;
use faultline_engine::measure::rush::{
    Dot, DotKind, Fault, FaultEffect, RushDial, RushHour, RushRow,
};
use faultline_engine::script::Change;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, rush as words};
use faultline_kernel::Span;
use faultline_lab::Command;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::rush::RushAsk;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::jobs::{Job, Jobs, WorkerNews};
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::cx::{Effect, PageCx};
use faultline_player::player::run::Run;
use faultline_player::player::{free_play, scripts};
use faultline_player::questions::sheet::panel::{JobPanel, SheetMessage};

use super::{Playground, PlaygroundScreen};
use crate::page::sections::{Screens, SectionCx};
use clock::RushClock;

const CUSTOMER: Text = Text::new("Customer {}", "第 {} 位用户");
/// The time before a fault at which playback restarts, if the fault is added after the end.
const LEAD: Span = Span::s(4);

/// The rush hour that was opened last.
#[derive(Clone, PartialEq)]
pub(crate) struct Rush {
    plan: Rc<RushHour>,
    rows: Vec<PlayedRow>,
    clock: RushClock,
    job: Option<Job>,
    /// The row and the customer whose run was opened last.
    watched: Option<(usize, usize)>,
    /// The run that was last opened from the rush hour.
    run: Option<Run>,
    /// The lesson from which the rush hour was opened.
    lesson: Option<Route>,
}

/// A row, with the dots that the worker has computed so far.
#[derive(Clone, PartialEq)]
struct PlayedRow {
    row: Rc<RushRow>,
    dots: Rc<Vec<Dot>>,
}

#[derive(Clone, PartialEq)]
pub(crate) enum RushMessage {
    Turn(RushDial, u32),
    /// Make this fault now.
    Strike(Fault),
    /// End the fault with this index in the plan now.
    Mend(usize),
    ClearFaults,
    /// Turn off a cure that has prevented the harm, and show the fault again.
    DropCure(Change),
    Fix(Vec<Change>),
    TogglePlay,
    Skip,
    /// Open the run of a row's customer.
    Watch(usize, usize),
    /// Open the run of a row's next customer of a kind.
    WatchNext(usize, DotKind),
    /// Open the next run that has broken a law, in any row.
    WatchNextBad,
    /// Search for a run that breaks a row's protocol.
    Search(usize),
    /// Open the measured curves.
    Curves,
    OneOrder,
    /// Take a presentation's next step.
    Onward,
    /// Return to the lesson, or else stop presenting.
    Leave,
}

impl Rush {
    /// Creates a rush hour without dots. If `still` (reduced motion) is true, the clock starts at the end.
    fn new(plan: RushHour, still: bool) -> Rush {
        let unplayed = |row| PlayedRow { row: Rc::new(row), dots: Rc::default() };
        Rush {
            rows: plan.rows().into_iter().map(unplayed).collect(),
            plan: Rc::new(plan),
            clock: if still { RushClock::ENDED } else { RushClock::playing(Span::ZERO) },
            job: None,
            watched: None,
            run: None,
            lesson: None,
        }
    }

    /// Changes the plan, and asks the worker to recompute the dots that the change may affect.
    fn replan(&mut self, jobs: &mut Jobs, change: impl FnOnce(&mut RushHour)) {
        change(Rc::make_mut(&mut self.plan));
        let played = |(nth, row): (usize, RushRow)| {
            let kept = self.rows.get(nth).map(|old| &old.dots[..row.keeps(&old.row, &old.dots)]);
            PlayedRow { dots: Rc::new(kept.unwrap_or_default().to_vec()), row: Rc::new(row) }
        };
        self.rows = self.plan.rows().into_iter().enumerate().map(played).collect();
        let known = || self.rows.iter().map(|played| played.dots.len()).collect();
        self.job =
            Some(jobs.start(Topic::Rush, &|number| RushAsk::dots(number, &self.plan, known())));
    }

    pub(super) fn receive(&mut self, news: WorkerNews) {
        if let Some(FromWorker::Rush(report)) = news
            && self.job.is_some_and(|job| job.number == report.number)
        {
            for (played, dots) in self.rows.iter_mut().zip(&report.dots) {
                Rc::make_mut(&mut played.dots).extend(dots.iter().cloned());
            }
        }
    }

    fn is_computed(&self) -> bool {
        self.rows.iter().all(|played| played.dots.len() == self.plan.customers())
    }

    /// Returns the time that is shown. `None`: the end of all runs.
    fn now(&self, now_ms: f64) -> Option<Span> {
        self.clock.read(now_ms).filter(|now| *now < self.plan.length())
    }

    /// Counts the customers who have arrived.
    fn arrived(&self, now: Option<Span>) -> usize {
        now.map_or(self.plan.customers(), |now| self.plan.arrived_by(now))
    }

    /// Returns a row's dots for the customers who have arrived.
    fn dots(&self, row: usize, now: Option<Span>) -> &[Dot] {
        let dots = self.rows.get(row).map_or(&[][..], |played| &played.dots);
        &dots[..dots.len().min(self.arrived(now))]
    }

    /// Finds the row and index of the next dot that satisfies `is_wanted`, after the last watched
    /// dot. Wraps around.
    fn next(
        &self,
        now: Option<Span>,
        is_wanted: impl Fn(usize, DotKind) -> bool,
    ) -> Option<(usize, usize)> {
        let dots = (0..self.rows.len())
            .flat_map(|row| self.dots(row, now).iter().enumerate().map(move |dot| (row, dot)));
        let mut wanted = dots
            .filter(|(row, (_, dot))| is_wanted(*row, dot.kind(now)))
            .map(|(row, (nth, _))| (row, nth));
        let first = wanted.next()?;
        [first].into_iter().chain(wanted).find(|dot| Some(*dot) > self.watched).or(Some(first))
    }

    /// Finds the fault of the first row that has `node` paused or down at `now`. At the end, only a
    /// permanent fault counts.
    fn outage(&self, node: &str, now: Option<Span>) -> Option<&Fault> {
        let is_on = |fault: &Fault| now.map_or(fault.lasts.is_none(), |now| fault.covers(now));
        self.rows[0].row.faults.iter().find(|fault| fault.harm.nodes() == [node] && is_on(fault))
    }

    /// Returns the index of an outage among the plan's faults, or `None` for a random pause.
    fn planned(&self, outage: &Fault) -> Option<usize> {
        let begins =
            |fault: &Fault| fault.at == outage.at || fault.when.is_some() && fault.at < outage.at;
        self.plan.faults.iter().rposition(|fault| fault.harm == outage.harm && begins(fault))
    }

    /// Chooses an early time at which the target has no other fault, for a fault that is added after the end.
    fn free_moment(&self, harm: &FaultEffect) -> Span {
        let (length, faults) = (self.plan.length(), &self.rows[0].row.faults);
        let tenths = (2..10).map(|nth| Span::s(length.as_ms() / 1000 * nth / 10));
        let is_taken = |time| {
            faults.iter().any(|fault| fault.harm.nodes() == harm.nodes() && fault.covers(time))
        };
        tenths.into_iter().find(|time| !is_taken(*time)).unwrap_or_default()
    }
}

impl Playground {
    pub(crate) fn rush_shown(&self) -> Option<&Rush> {
        self.rush.as_ref().filter(|_| self.screen == PlaygroundScreen::RushHour)
    }

    /// Returns the route of the rush hour if it is the Playground's open screen, even while the user is elsewhere.
    pub(crate) fn rush_route(&self) -> Option<Route> {
        self.rush_shown().map(|rush| Route::rush(&rush.plan))
    }

    /// Returns the route back to the rush hour from a run that it opened or that its search found.
    pub(crate) fn back_to_rush(&self, cx: &PageCx) -> Option<Route> {
        let rush = self.rush.as_ref()?;
        let sheet = self.run_screen.player.panel::<JobPanel>().unwrap_or_default();
        let is_its_own = rush
            .run
            .as_ref()
            .is_some_and(|run| sheet.is_about(run) || run.is(self.run_screen.run(cx)));
        (is_its_own || sheet.has_curves()).then(|| Route::rush(&rush.plan))
    }

    /// Returns the route back to the rush hour from the measured curves, unless one of their runs was opened.
    pub(crate) fn rush_behind_curves(&self, cx: &PageCx) -> Option<Route> {
        let rush = self.rush.as_ref()?;
        let sheet = self.run_screen.player.panel::<JobPanel>()?;
        (sheet.has_curves() && sheet.is_about(self.run_screen.run(cx)))
            .then(|| Route::rush(&rush.plan))
    }

    /// Returns the route to the last rush hour if it has this setup, or else to a new rush hour.
    pub(crate) fn rush_of(&self, setup: &Setup) -> Option<Route> {
        let new = RushHour::of(setup)?;
        let last = self.rush.as_ref().filter(|rush| rush.plan.setup() == new.setup());
        Some(Route::rush(last.map_or(&new, |rush| &rush.plan)))
    }

    /// Gives a rush hour the own names of the Playground's run, if that has its protocol.
    fn with_own_names(&self, cx: &PageCx, mut plan: RushHour) -> RushHour {
        let run = self.run_screen.run(cx).look();
        if std::ptr::eq(run.setup().entry, plan.setup().entry) {
            plan.rename(run.setup().names.clone());
        }
        plan
    }

    /// Opens the rush hour that a link describes, or shows an error if the link is invalid. `from`
    /// is the previous route.
    pub(crate) fn open_rush(&mut self, cx: &mut SectionCx, text: &str, from: Route) {
        let plan = match RushHour::read(text) {
            Ok(plan) => self.with_own_names(cx, plan),
            Err(why) => {
                Screens::open(self, cx, &Route::Home(Section::Playground));
                let notice = Notice::Link(words::refusal(cx.lang(), &why));
                cx.notify(notice);
                return;
            }
        };
        self.run_screen.player.uncover(cx);
        self.screen = PlaygroundScreen::RushHour;
        // Ignore a lesson's cover: every first visit starts at a cover before it follows its address.
        let lesson =
            matches!(&from, Route::Lesson { part, .. } if !part.is_empty()).then_some(from);
        match &mut self.rush {
            Some(rush) if *rush.plan == plan && rush.plan.setup().names == plan.setup().names => {
                rush.lesson = lesson.or(rush.lesson.take());
            }
            last => *last = Some(Rush { lesson, ..Rush::new(plan, cx.window.reduces_motion) }),
        }
    }

    /// Requests the first dots of a rush hour in sight. Its clock runs only while it is, and once the worker has answered.
    pub(crate) fn follow_rush(&mut self, cx: &mut SectionCx) {
        let is_shown =
            self.screen == PlaygroundScreen::RushHour && cx.section() == Section::Playground;
        let Some(rush) = &mut self.rush else { return };
        if is_shown && rush.job.is_none() {
            rush.replan(&mut cx.page.jobs, |_| {});
        }
        let has_dots = rush.clock.is_running() || !rush.rows[0].dots.is_empty();
        rush.clock.allow(is_shown && has_dots && !cx.window.is_hidden, cx.window.now_ms);
    }

    #[inline(never)]
    pub(crate) fn update_rush(&mut self, cx: &mut SectionCx, message: RushMessage) {
        let Some(rush) = &mut self.rush else { return };
        let now = rush.now(cx.window.now_ms);
        let mut watched = None;
        match message {
            RushMessage::Turn(dial, value) => {
                rush.replan(&mut cx.page.jobs, |plan| plan.turn(dial, value))
            }
            RushMessage::Strike(fault) => {
                let at = now.map_or_else(|| rush.free_moment(&fault.harm), just_after);
                let (mut added, at) = (Ok(()), at.min(rush.plan.length()));
                rush.replan(&mut cx.page.jobs, |plan| added = plan.add(Fault { at, ..fault }));
                if added.is_ok() && (now.is_some() || !cx.window.reduces_motion) {
                    rush.clock = RushClock::playing(now.unwrap_or(at.minus(LEAD)));
                }
                let notice = added.err().map(|why| Notice::Link(words::refusal(cx.lang(), &why)));
                cx.set_notice(notice);
            }
            RushMessage::Mend(nth) => {
                let node = rush.plan.faults.get(nth).map(|fault| fault.harm.nodes()[0]);
                let Some(outage) = node.and_then(|node| rush.outage(node, now)).cloned() else {
                    return;
                };
                let lasts = just_after(now.unwrap_or(rush.plan.length())).minus(outage.at);
                rush.replan(&mut cx.page.jobs, |plan| {
                    plan.faults[nth] = Fault { lasts: Some(lasts), ..outage }
                });
            }
            RushMessage::ClearFaults => rush.replan(&mut cx.page.jobs, |plan| plan.faults.clear()),
            RushMessage::DropCure(change) => {
                rush.replan(&mut cx.page.jobs, |plan| plan.change(&[change]));
                if !cx.window.reduces_motion {
                    let fault = rush.plan.faults.last().map(|fault| fault.at);
                    rush.clock = RushClock::playing(fault.unwrap_or_default().minus(LEAD));
                }
            }
            RushMessage::Fix(changes) => rush.replan(&mut cx.page.jobs, |plan| plan.fix = changes),
            RushMessage::TogglePlay => {
                rush.clock = match now {
                    Some(now) if rush.clock.plays() => RushClock::stopped(now),
                    _ => RushClock::playing(now.unwrap_or_default()),
                };
                // Request the missing dots again, in case the worker has failed.
                if !rush.is_computed() {
                    rush.replan(&mut cx.page.jobs, |_| {});
                }
            }
            RushMessage::Skip => rush.clock = RushClock::ENDED,
            RushMessage::Watch(row, nth) => watched = Some((row, nth)),
            RushMessage::WatchNext(row, kind) => {
                watched = rush.next(now, |other_row, other| (other_row, other) == (row, kind));
            }
            RushMessage::WatchNextBad => {
                watched = rush.next(now, |_, kind| kind.is_harm());
            }
            RushMessage::Search(row) => self.ask_about_row(cx, row, Command::BreakAny),
            RushMessage::Curves => self.open_curves(cx),
            RushMessage::OneOrder => {
                let setup = rush.plan.setup().clone();
                self.show_one_order(cx, setup);
            }
            RushMessage::Onward => {
                let next = rush.next_step(now);
                self.update_rush(cx, next);
            }
            RushMessage::Leave => match rush.lesson.clone() {
                Some(lesson) => cx.go(&lesson),
                None => cx.window.mode = DisplayMode::Whole,
            },
        }
        if let Some(dot) = watched {
            self.watch_customer(cx, dot);
        }
    }

    /// Opens the measured curves. Keeps the user's run beside them if it uses the rush hour's protocol.
    fn open_curves(&mut self, cx: &mut SectionCx) {
        let entry = self.run_screen.run(cx).look().setup().entry;
        if self.run_screen.player.shows_own_run(cx)
            && self.rush.as_ref().is_some_and(|rush| std::ptr::eq(rush.plan.setup().entry, entry))
        {
            cx.queue(Effect::ShowPlayer);
            cx.queue(SheetMessage::Ask(Command::Experiments, None));
        } else {
            self.ask_about_row(cx, 0, Command::Experiments);
        }
    }

    /// Opens a single-order run with a row's setup, and starts the job `command` on it.
    fn ask_about_row(&mut self, cx: &mut SectionCx, row: usize, command: Command) {
        let Some(played) = self.rush.as_ref().and_then(|rush| rush.rows.get(row)) else { return };
        self.open_from_rush(
            cx,
            Run::new(free_play::under_way(played.row.setup.clone(), Vec::new())),
        );
        cx.queue(SheetMessage::Ask(command, None));
    }

    /// Opens a customer's run at its damage, or else at its end.
    fn watch_customer(&mut self, cx: &mut SectionCx, (row, nth): (usize, usize)) {
        let Some(rush) = &mut self.rush else { return };
        let Some(played) = rush.rows.get(row) else { return };
        let (timeline, _) = played.row.play(nth);
        let title = fill(CUSTOMER.say(cx.lang()), &[words::count(nth + 1)]);
        let script = Script::of(&timeline, &title).to_string();
        let Ok((run, _)) = scripts::open(cx.lang(), &script) else { return };
        rush.watched = Some((row, nth));
        self.open_from_rush(cx, run);
        let damage = timeline.first_damage(timeline.len()).filter(|(law, _)| !law.is_of_the_end);
        self.run_screen.player.seek(cx, damage.map_or(timeline.len(), |(_, step)| step));
    }

    /// Shows `run`, replacing the previous run opened from the rush hour unless the user has changed that run.
    fn open_from_rush(&mut self, cx: &mut SectionCx, run: Run) {
        let before = self.rush.as_mut().and_then(|rush| rush.run.replace(run.clone()));
        let before = before.and_then(|before| cx.runs.id_of(&before));
        let before = before.filter(|at| cx.runs[*at].earlier.is_empty());
        self.run_screen.player.open_over(cx, run, before);
        cx.queue(Effect::ShowPlayer);
        self.run_screen.player.show_whole_run(true);
    }

    /// Shows the open free-play run with `setup`, or starts a new run.
    fn show_one_order(&mut self, cx: &mut SectionCx, setup: Setup) {
        let is_it = |run: &Run| {
            let own = RushHour::of(run.look().setup());
            run.section == Section::Playground
                && run.script().is_none()
                && own.is_some_and(|own| *own.setup() == setup)
        };
        match cx.runs.find_latest(is_it) {
            Some(at) => self.run_screen.player.show_run(cx, at),
            None => {
                self.run_screen.player.open(cx, Run::new(free_play::under_way(setup, Vec::new())))
            }
        }
        cx.queue(Effect::ShowPlayer);
        cx.queue(Effect::BeginPlaying);
    }
}

/// Returns the next whole tenth of a second.
fn just_after(now: Span) -> Span {
    Span::ms((now.as_ms() / 100 + 1) * 100)
}
