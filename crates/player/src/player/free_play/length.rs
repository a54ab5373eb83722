//! The slider for the length of one fault in the list. The page replays the run as the slider
//! moves, and the worker computes the track's colours.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::replay::{self};
use faultline_engine::words::Lang;
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::Span;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::tracks::{LengthRange, Track, TracksAsk};

use super::moves::seek_result;
use crate::base::choices::Dialog;
use crate::base::jobs::{Job, WorkerNews};
use crate::player::cx::PageCx;
use crate::player::menu::lengths::Timers;
use crate::player::panel::Coverage;
use crate::player::run::Run;
use crate::player::{Player, scripts};

/// The minimum length. Slowing a wire by zero would count as a repair.
const SHORTEST: Span = Span::ms(1);
/// The minimum value of a slider's midpoint. It is less for a short fault, which the thumb would cover, and does not
/// apply to a cluster, whose elections take less than a second.
const LEAST_MIDDLE: Span = Span::s(30);
/// The maximum length of a run that gets a coloured track, which takes dozens of replays.
const MOST_STEPS: usize = 5_000;

#[derive(Clone, Copy, PartialEq)]
pub enum LengthMessage {
    /// Open the card of the fault with this index in the run's list.
    Open(usize),
    /// Set the open fault's length. `None` makes the fault permanent.
    Set { length: Option<Span>, is_held: bool },
    /// Set the length of the fault that takes effect in this step.
    OfFault { step: usize, length: Span },
}

/// The slider of the one fault whose card is open.
#[derive(Clone, PartialEq)]
pub struct LengthSlider {
    pub range: LengthRange,
    /// The fault's length, or `None` if the fault never ends.
    pub length: Option<Span>,
    /// The lengths and names of the protocol's time-outs.
    pub ticks: Rc<[(Span, String)]>,
    pub track: TrackState,
    lang: Lang,
    /// The setup and faults of the run that the slider belongs to.
    course: Rc<(Setup, Vec<Interference>)>,
    slide: Option<LengthSlide>,
}

#[derive(Clone, PartialEq)]
pub enum TrackState {
    Unasked,
    Awaited(Job),
    Painted(Rc<Track>),
    Failed,
}

/// Consecutive moves of the thumb, which one Undo takes back.
#[derive(Clone, PartialEq)]
struct LengthSlide {
    /// The run from before the slide, which every move replays. If one length prevents a later
    /// fault, another length can therefore bring that fault back.
    base: Run,
    /// The run of the last move.
    shown: Run,
    is_held: bool,
}

impl LengthSlider {
    /// Creates the slider for an entry of the run's list, or `None` if the entry has no length.
    /// Reuses the ticks of `old` if the setup and language are the same.
    fn of(run: &Timeline, entry: usize, lang: Lang, old: Option<&LengthSlider>) -> Option<Self> {
        let course = super::course(run);
        let made = course.1.get(entry)?;
        let length = made.length()?.or_else(|| happened(run, made)?.lasts);
        let ticks = match old {
            Some(old) if old.lang == lang && old.course.0 == course.0 => Rc::clone(&old.ticks),
            _ => {
                let nodes: Vec<_> = run.world().world().node_ids().collect();
                // Collect timers only before the fault. After it, retries back off to lengths that
                // are not time-outs of the protocol.
                let before = happened(run, made).map_or(0, |fault| fault.step - 1);
                Timers::of(&run.until(before), &nodes).ticks(lang).into()
            }
        };
        let middle = length.max(ticks.first().map(|(timer, _)| *timer)).unwrap_or_default();
        let least =
            length.map_or(LEAST_MIDDLE, |length| Span::us(5 * length.as_us()).min(LEAST_MIDDLE));
        let middle = if super::cluster::has_leaders(run) { middle } else { middle.max(least) };
        let most = Span::s(2 * middle.as_ms().div_ceil(1_000).max(1)).min(Span::LONGEST);
        Some(LengthSlider {
            range: LengthRange { entry, least: SHORTEST.as_us(), most: most.as_us() },
            length,
            ticks,
            track: TrackState::Unasked,
            lang,
            course: Rc::new(course),
            slide: None,
        })
    }
}

fn happened(run: &Timeline, made: &Interference) -> Option<RunFault> {
    RunFault::all(run).into_iter().find(|fault| fault.made == *made)
}

/// Replays a run to its result, with a new length for an entry of its list. The length replaces any
/// manual repair of that fault.
fn with_length(run: &Run, entry: usize, length: Option<Span>) -> Option<Timeline> {
    let run = &*run.look();
    let mut list = interference::list(run, run.len());
    let mut new = if let Some(fault) = happened(run, list.get(entry)?) {
        fault.lasting(run, length)
    } else {
        list[entry].set_length(length);
        replay::played_out(run, &list, run.setup().clone()).0
    };
    seek_result(&mut new);
    Some(new)
}

fn entries_with_length(list: &[Interference]) -> Vec<usize> {
    (0..list.len()).filter(|entry| list[*entry].length().is_some()).collect()
}

impl Player {
    #[inline(never)]
    pub(crate) fn update_length(&mut self, cx: &mut PageCx, message: LengthMessage) {
        match message {
            LengthMessage::Open(entry) => self.open_length_slider(cx, Some(entry)),
            LengthMessage::Set { length, is_held } => self.set_length(cx, length, is_held),
            LengthMessage::OfFault { step, length } => {
                let faults = RunFault::all(&self.run(cx).look());
                let fault = faults.iter().find(|fault| [fault.step, fault.strikes].contains(&step));
                self.open_length_slider(
                    cx,
                    fault.and_then(|fault| (0..).find(|entry| fault.has_entry(*entry))),
                );
                self.set_length(cx, Some(length), false);
            }
        }
    }

    pub fn holds_length_slider(&self) -> bool {
        let slide = self.length_slider.as_ref().and_then(|slider| slider.slide.as_ref());
        slide.is_some_and(|slide| slide.is_held)
    }

    fn open_length_slider(&mut self, cx: &mut PageCx, entry: Option<usize>) {
        self.stop_length_track(cx);
        let old = self.length_slider.take();
        self.length_slider = entry.and_then(|entry| {
            LengthSlider::of(&self.run(cx).look(), entry, cx.lang(), old.as_ref())
        });
    }

    fn set_length(&mut self, cx: &mut PageCx, length: Option<Span>, is_held: bool) {
        let Some(mut slider) = self.length_slider.take() else { return };
        let before = self.run(cx).clone();
        // Choosing "for good" is a separate undo step.
        slider.slide.take_if(|slide| !slide.shown.is(&before) || length.is_none());
        let base = slider.slide.as_ref().map_or(&before, |slide| &slide.base).clone();
        if slider.length != length
            && let Some(new) = with_length(&base, slider.range.entry, length)
        {
            let lacks_a_fault = !RunFault::missing(&base.look(), &new).is_empty();
            slider.length = length;
            slider.course = Rc::new(super::course(&new));
            self.show_turned(cx, new, slider.slide.is_some());
            let run = self.run_mut(cx);
            run.lacks_a_fault = lacks_a_fault;
            // Keep the run's script. Otherwise the side column would be replaced, which would end the drag.
            run.origin = before.origin;
            slider.slide =
                length.and(Some(LengthSlide { base: base.clone(), shown: run.clone(), is_held }));
        } else if let Some(slide) = &mut slider.slide {
            slide.is_held = is_held;
        }
        self.length_slider = Some(slider);
    }

    /// Synchronises the slider with the run. When a fault is added or removed, opens the last fault's card.
    pub(crate) fn renew_length_slider(&mut self, cx: &mut PageCx) {
        if !self.run(cx).is_free() {
            return self.open_length_slider(cx, None);
        }
        let course = super::course(&self.run(cx).look());
        let entries = entries_with_length(&course.1);
        match &self.length_slider {
            Some(old) if *old.course == course && old.lang == cx.lang() => {}
            Some(old) if entries_with_length(&old.course.1) == entries => {
                self.open_length_slider(cx, Some(old.range.entry));
            }
            _ => self.open_length_slider(cx, entries.last().copied()),
        }
        if self.length_slider.is_some() && self.wants_length_track(cx) {
            self.ask_for_length_track(cx);
        } else {
            self.stop_length_track(cx);
        }
    }

    /// Returns whether the slider is visible, and computing its track would delay neither a live
    /// cluster nor another job.
    fn wants_length_track(&self, cx: &PageCx) -> bool {
        let is_live = self.is_playing() && self.run(cx).is_endless();
        self.cover() != Coverage::Window
            && self.shows_own_run(cx)
            && !is_live
            && !self.is_story_covered()
            && cx.dialog() != Some(Dialog::Settings)
            && self.run(cx).look().len() <= MOST_STEPS
    }

    #[inline(never)]
    fn ask_for_length_track(&mut self, cx: &mut PageCx) {
        let shown = self.run(cx).clone();
        if let Some(slider) = &mut self.length_slider
            && slider.track == TrackState::Unasked
        {
            let run = slider.slide.as_ref().map_or(&shown, |slide| &slide.base).look();
            let script = scripts::whole(&run);
            let language = run.setup().entry.knobs.language();
            let (lang, range) = (cx.lang(), slider.range);
            let write = |number| TracksAsk::length(number, lang, script.clone(), language, range);
            slider.track = TrackState::Awaited(cx.jobs.start(Topic::Tracks, &write));
        }
    }

    pub(crate) fn stop_length_track(&mut self, cx: &mut PageCx) {
        if let Some(slider) = &mut self.length_slider
            && let TrackState::Awaited(job) = slider.track
        {
            cx.jobs.cancel(Some(job));
            slider.track = TrackState::Unasked;
        }
    }

    pub fn length_slider(&self) -> Option<&LengthSlider> {
        self.length_slider.as_ref()
    }

    pub fn awaits_length_track(&self) -> bool {
        matches!(self.length_slider, Some(LengthSlider { track: TrackState::Awaited(_), .. }))
    }

    pub(crate) fn receive_length_track(&mut self, news: WorkerNews) {
        let Some(LengthSlider { track, .. }) = &mut self.length_slider else { return };
        match (&*track, news) {
            (TrackState::Awaited(job), Some(FromWorker::Track(report)))
                if report.number == job.number =>
            {
                *track = TrackState::Painted(Rc::new(report.track.clone()))
            }
            (TrackState::Awaited(_), None) => *track = TrackState::Failed,
            _ => {}
        }
    }
}
