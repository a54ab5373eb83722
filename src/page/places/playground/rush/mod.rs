//! Rush hour, which replaces the list of protocols on the Playground's home. `measure::rush`
//! simulates it in the worker.
//!
//! The dots are computed ahead, and the clock only reveals them. Injecting a fault recomputes the
//! dots whose runs have not finished by then.

mod clock;
mod dot_layout;
mod presets;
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
use faultline_lab::rush::{RushAsk, RushReport};

use crate::page::places::playground;
use crate::page::player::run::Run;
use crate::page::shell::place::{Place, Screen};
use crate::page::shell::route::Route;
use crate::page::shell::scripts;
use crate::page::state::notice::Notice;
use crate::page::state::{Act, DisplayMode, LabAct, State};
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
    /// Whether the Playground's home shows the rush hour instead of the protocols.
    pub(crate) hides_protocols: bool,
    /// The latest request to the worker, which supersedes all earlier requests. `view::worker` sends it.
    pub(crate) request: Option<Rc<str>>,
    number: u32,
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
            hides_protocols: true,
            request: None,
            number: 0,
            watched: None,
            run: None,
            lesson: None,
        }
    }

    /// Changes the plan, and asks the worker to recompute the dots that the change may affect.
    fn replan(&mut self, change: impl FnOnce(&mut RushHour)) {
        change(Rc::make_mut(&mut self.plan));
        let played = |(nth, row): (usize, RushRow)| {
            let kept = self.rows.get(nth).map(|old| &old.dots[..row.keeps(&old.row, &old.dots)]);
            PlayedRow { dots: Rc::new(kept.unwrap_or_default().to_vec()), row: Rc::new(row) }
        };
        self.rows = self.plan.rows().into_iter().enumerate().map(played).collect();
        self.number += 1;
        let known = self.rows.iter().map(|played| played.dots.len()).collect();
        self.request = Some(RushAsk::dots(self.number, &self.plan, known).into());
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

impl State {
    pub(crate) fn rush_shown(&self) -> Option<&Rush> {
        let is_home = self.screen == Screen { place: Place::Playground, is_home: true };
        self.rush.as_ref().filter(|rush| is_home && rush.hides_protocols)
    }

    /// Returns the route of the rush hour on the Playground's home, even if another screen is shown.
    pub(crate) fn rush_route(&self) -> Option<Route> {
        self.rush.as_ref().filter(|rush| rush.hides_protocols).map(|rush| Route::rush(&rush.plan))
    }

    /// Returns the route back to the rush hour from a run that it opened or that its search found.
    pub(crate) fn back_to_rush(&self) -> Option<Route> {
        let rush = self.rush.as_ref()?;
        let is_its_own =
            rush.run.as_ref().is_some_and(|run| self.lab.is_about(run) || run.is(self.run()));
        (is_its_own || self.lab.has_curves()).then(|| Route::rush(&rush.plan))
    }

    /// Returns the route back to the rush hour from the measured curves, unless one of their runs was opened.
    pub(crate) fn rush_behind_curves(&self) -> Option<Route> {
        let rush = self.rush.as_ref()?;
        (self.lab.has_curves() && self.lab.is_about(self.run())).then(|| Route::rush(&rush.plan))
    }

    /// Returns the route to the last rush hour if it has this setup, or else to a new rush hour.
    pub(crate) fn rush_of(&self, setup: &Setup) -> Option<Route> {
        let new = RushHour::of(setup)?;
        let last = self.rush.as_ref().filter(|rush| rush.plan.setup() == new.setup());
        Some(Route::rush(last.map_or(&new, |rush| &rush.plan)))
    }

    /// Opens the rush hour that a link describes, or shows an error if the link is invalid. `from`
    /// is the previous route.
    pub(crate) fn open_rush(&mut self, text: &str, from: Route) {
        let plan = match RushHour::read(text) {
            Ok(plan) => plan,
            Err(why) => {
                self.go_home(Place::Playground);
                self.notice = Some(Notice::Link(words::refusal(self.lang, &why)));
                return;
            }
        };
        self.make_way();
        self.stop_playing();
        self.screen.is_home = true;
        self.tables.hides_home = false;
        // Ignore a lesson's cover: every first visit starts at a cover before it follows its address.
        let lesson =
            matches!(&from, Route::Lesson { part, .. } if !part.is_empty()).then_some(from);
        match &mut self.rush {
            Some(rush) if *rush.plan == plan => {
                rush.hides_protocols = true;
                rush.lesson = lesson.or(rush.lesson.take());
            }
            last => {
                let number = last.as_ref().map_or(0, |last| last.number);
                *last = Some(Rush { number, lesson, ..Rush::new(plan, self.still) });
            }
        }
    }

    /// Requests the first dots of a rush hour that has become visible.
    pub(crate) fn ask_for_dots(&mut self) {
        if self.rush_shown().is_some_and(|rush| rush.request.is_none())
            && let Some(rush) = &mut self.rush
        {
            rush.replan(|_| {});
        }
    }

    pub(crate) fn receive_rush_report(&mut self, report: RushReport) {
        let Some(rush) = self.rush.as_mut().filter(|rush| rush.number == report.number) else {
            return;
        };
        for (played, dots) in rush.rows.iter_mut().zip(report.dots) {
            Rc::make_mut(&mut played.dots).extend(dots);
        }
    }

    /// Lets the clock run only while the rush hour is in sight, and once the worker has answered.
    pub(crate) fn update_rush_clock(&mut self) {
        let has_dots = |rush: &Rush| rush.clock.is_running() || !rush.rows[0].dots.is_empty();
        let may_run = self.rush_shown().is_some_and(has_dots) && !self.playback.is_hidden;
        if let Some(rush) = &mut self.rush {
            rush.clock.allow(may_run, self.playback.now_ms);
        }
    }

    #[inline(never)]
    pub(crate) fn in_rush(&mut self, message: RushMessage) {
        let Some(rush) = &mut self.rush else { return };
        let now = rush.now(self.playback.now_ms);
        let mut watched = None;
        match message {
            RushMessage::Turn(dial, value) => rush.replan(|plan| plan.turn(dial, value)),
            RushMessage::Strike(fault) => {
                let at = now.map_or_else(|| rush.free_moment(&fault.harm), just_after);
                let (mut added, at) = (Ok(()), at.min(rush.plan.length()));
                rush.replan(|plan| added = plan.add(Fault { at, ..fault }));
                if added.is_ok() && (now.is_some() || !self.still) {
                    rush.clock = RushClock::playing(now.unwrap_or(at.minus(LEAD)));
                }
                self.notice = added.err().map(|why| Notice::Link(words::refusal(self.lang, &why)));
            }
            RushMessage::Mend(nth) => {
                let node = rush.plan.faults.get(nth).map(|fault| fault.harm.nodes()[0]);
                let Some(outage) = node.and_then(|node| rush.outage(node, now)).cloned() else {
                    return;
                };
                let lasts = just_after(now.unwrap_or(rush.plan.length())).minus(outage.at);
                rush.replan(|plan| plan.faults[nth] = Fault { lasts: Some(lasts), ..outage });
            }
            RushMessage::ClearFaults => rush.replan(|plan| plan.faults.clear()),
            RushMessage::DropCure(change) => {
                rush.replan(|plan| plan.change(&[change]));
                if !self.still {
                    let fault = rush.plan.faults.last().map(|fault| fault.at);
                    rush.clock = RushClock::playing(fault.unwrap_or_default().minus(LEAD));
                }
            }
            RushMessage::Fix(changes) => rush.replan(|plan| plan.fix = changes),
            RushMessage::TogglePlay => {
                rush.clock = match now {
                    Some(now) if rush.clock.plays() => RushClock::stopped(now),
                    _ => RushClock::playing(now.unwrap_or_default()),
                };
                // Request the missing dots again, in case the worker has failed.
                if !rush.is_computed() {
                    rush.replan(|_| {});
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
            RushMessage::Search(row) => self.ask_about_row(row, Command::BreakAny),
            RushMessage::Curves => self.open_curves(),
            RushMessage::OneOrder => {
                let setup = rush.plan.setup().clone();
                self.show_one_order(setup);
            }
            RushMessage::Onward => {
                let next = rush.next_step(now);
                self.in_rush(next);
            }
            RushMessage::Leave => match rush.lesson.clone() {
                Some(lesson) => self.go(&lesson),
                None => self.guise = DisplayMode::Whole,
            },
        }
        if let Some(dot) = watched {
            self.watch_customer(dot);
        }
    }

    /// Opens the measured curves. Keeps the user's run beside them if it uses the rush hour's protocol.
    fn open_curves(&mut self) {
        let entry = self.run().look().setup().entry;
        if self.shows_own_run()
            && self.rush.as_ref().is_some_and(|rush| std::ptr::eq(rush.plan.setup().entry, entry))
        {
            self.screen.is_home = false;
            self.ask(Command::Experiments, None);
        } else {
            self.ask_about_row(0, Command::Experiments);
        }
    }

    /// Opens a single-order run with a row's setup, and starts the job `command` on it.
    fn ask_about_row(&mut self, row: usize, command: Command) {
        let Some(played) = self.rush.as_ref().and_then(|rush| rush.rows.get(row)) else { return };
        self.open_from_rush(Run::new(playground::under_way(played.row.setup.clone(), Vec::new())));
        self.perform(Act::Lab(LabAct::Ask(command, None)));
    }

    /// Opens a customer's run at its damage, or else at its end.
    fn watch_customer(&mut self, (row, nth): (usize, usize)) {
        let Some(rush) = &mut self.rush else { return };
        let Some(played) = rush.rows.get(row) else { return };
        let (timeline, _) = played.row.play(nth);
        let title = fill(CUSTOMER.say(self.lang), &[words::count(nth + 1)]);
        let script = Script::of(&timeline, &title).to_string();
        let Ok((run, _)) = scripts::open(self.lang, &script) else { return };
        rush.watched = Some((row, nth));
        self.open_from_rush(run);
        let damage = timeline.first_damage(timeline.len()).filter(|(law, _)| !law.is_of_the_end);
        self.perform(Act::Seek(damage.map_or(timeline.len(), |(_, step)| step)));
    }

    /// Shows `run`, replacing the previous run opened from the rush hour unless the user has changed that run.
    fn open_from_rush(&mut self, run: Run) {
        let before = self.rush.as_mut().and_then(|rush| rush.run.replace(run.clone()));
        let before = before.and_then(|before| self.index_of(&before));
        match before.filter(|at| self.runs[*at].earlier.is_empty()) {
            Some(at) => {
                self.replace_run(at, run);
                self.show_run(at);
            }
            None => self.open(run),
        }
        self.screen.is_home = false;
        self.fit = true;
    }

    /// Shows the open free-play run with `setup`, or starts a new run.
    fn show_one_order(&mut self, setup: Setup) {
        let is_it = |run: &Run| {
            let own = RushHour::of(run.look().setup());
            run.place == Place::Playground
                && run.script().is_none()
                && own.is_some_and(|own| *own.setup() == setup)
        };
        match self.runs.iter().rposition(is_it) {
            Some(at) => self.show_run(at),
            None => self.open(Run::new(playground::under_way(setup, Vec::new()))),
        }
        self.screen.is_home = false;
        self.begin_playing();
    }
}

/// Returns the next whole tenth of a second.
fn just_after(now: Span) -> Span {
    Span::ms((now.as_ms() / 100 + 1) * 100)
}
