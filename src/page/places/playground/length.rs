//! The slider for the length of one fault in the list. The page replays the run as the slider
//! moves, and the worker computes the track's colours.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::words::Lang;
use faultline_engine::{RunFault, Timeline, replay};
use faultline_kernel::Span;
use faultline_lab::tracks::{LengthRange, Track, TrackReport, TracksAsk};

use super::acts::seek_result;
use crate::page::player::menu::lengths::Timers;
use crate::page::player::run::Run;
use crate::page::shell::layer::Layer;
use crate::page::shell::place::Place;
use crate::page::shell::scripts;
use crate::page::state::{Dialog, State};

/// The minimum length. Slowing a wire by zero would count as a repair.
const SHORTEST: Span = Span::ms(1);
/// The minimum value of a slider's midpoint. It is less for a short fault, which the thumb would cover, and does not
/// apply to a cluster, whose elections take less than a second.
const LEAST_MIDDLE: Span = Span::s(30);
/// The maximum length of a run that gets a coloured track, which takes dozens of replays.
const MOST_STEPS: usize = 5_000;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum LengthMessage {
    /// Open the card of the fault with this index in the run's list.
    Open(usize),
    /// Set the open fault's length. `None` makes the fault permanent.
    Set { length: Option<Span>, is_held: bool },
    /// Set the length of the fault that takes effect in this step.
    OfFault { step: usize, length: Span },
}

/// The slider of the one fault whose card is open.
#[derive(Clone, PartialEq)]
pub(crate) struct LengthSlider {
    pub(super) range: LengthRange,
    /// The fault's length, or `None` if the fault never ends.
    pub(super) length: Option<Span>,
    /// The lengths and names of the protocol's time-outs.
    pub(super) ticks: Rc<[(Span, String)]>,
    pub(super) track: TrackState,
    lang: Lang,
    /// The setup and faults of the run that the slider belongs to.
    course: Rc<(Setup, Vec<Interference>)>,
    slide: Option<LengthSlide>,
}

#[derive(Clone, PartialEq)]
pub(super) enum TrackState {
    Unasked,
    /// The worker is processing the request with this number.
    Awaited(u32),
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

impl State {
    #[inline(never)]
    pub(crate) fn update_length(&mut self, message: LengthMessage) {
        match message {
            LengthMessage::Open(entry) => self.open_length_slider(Some(entry)),
            LengthMessage::Set { length, is_held } => self.set_length(length, is_held),
            LengthMessage::OfFault { step, length } => {
                let faults = RunFault::all(&self.run().look());
                let fault = faults.iter().find(|fault| [fault.step, fault.strikes].contains(&step));
                self.open_length_slider(
                    fault.and_then(|fault| (0..).find(|entry| fault.has_entry(*entry))),
                );
                self.set_length(Some(length), false);
            }
        }
    }

    pub(crate) fn holds_length_slider(&self) -> bool {
        let slide = self.length_slider.as_ref().and_then(|slider| slider.slide.as_ref());
        slide.is_some_and(|slide| slide.is_held)
    }

    fn open_length_slider(&mut self, entry: Option<usize>) {
        self.stop_length_track();
        let old = self.length_slider.take();
        self.length_slider = entry
            .and_then(|entry| LengthSlider::of(&self.run().look(), entry, self.lang, old.as_ref()));
    }

    fn set_length(&mut self, length: Option<Span>, is_held: bool) {
        let Some(mut slider) = self.length_slider.take() else { return };
        let before = self.run().clone();
        // Choosing "for good" is a separate undo step.
        slider.slide.take_if(|slide| !slide.shown.is(&before) || length.is_none());
        let base = slider.slide.as_ref().map_or(&before, |slide| &slide.base).clone();
        if slider.length != length
            && let Some(new) = with_length(&base, slider.range.entry, length)
        {
            let lacks_a_fault = !RunFault::missing(&base.look(), &new).is_empty();
            slider.length = length;
            slider.course = Rc::new(super::course(&new));
            self.show_turned(new, slider.slide.is_some());
            let run = &mut self.runs[self.at];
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
    pub(crate) fn renew_length_slider(&mut self) {
        if !self.is_free() {
            return self.open_length_slider(None);
        }
        let course = super::course(&self.run().look());
        let entries = entries_with_length(&course.1);
        match &self.length_slider {
            Some(old) if *old.course == course && old.lang == self.lang => {}
            Some(old) if entries_with_length(&old.course.1) == entries => {
                self.open_length_slider(Some(old.range.entry));
            }
            _ => self.open_length_slider(entries.last().copied()),
        }
        if self.length_slider.is_some() && self.wants_length_track() {
            self.ask_for_length_track();
        } else {
            self.stop_length_track();
        }
    }

    /// Returns whether the slider is visible, and computing its track would delay neither a live
    /// cluster nor another job.
    fn wants_length_track(&self) -> bool {
        let is_in_sight = match self.top_screen() {
            Layer::Home => matches!(self.screen.place, Place::Code(_)) && self.shows_own_run(),
            screen => screen == Layer::Player,
        };
        let is_live = self.playing && self.is_endless();
        is_in_sight
            && !is_live
            && !self.lab.is_open()
            && self.dialog != Some(Dialog::Settings)
            && self.run().look().len() <= MOST_STEPS
    }

    #[inline(never)]
    fn ask_for_length_track(&mut self) {
        let shown = self.run().clone();
        if let Some(slider) = &mut self.length_slider
            && slider.track == TrackState::Unasked
        {
            let run = slider.slide.as_ref().map_or(&shown, |slide| &slide.base).look();
            let script = scripts::whole(&run);
            let language = run.setup().entry.knobs.language();
            let write =
                |number| TracksAsk::length(number, self.lang, script, language, slider.range);
            slider.track = TrackState::Awaited(self.sliders.ask(write));
        }
    }

    fn stop_length_track(&mut self) {
        if let Some(slider) = &mut self.length_slider
            && let TrackState::Awaited(number) = slider.track
        {
            self.sliders.cancel(number);
            slider.track = TrackState::Unasked;
        }
    }

    /// Leaves the slider uncoloured because the worker has failed. Returns whether its track was awaited.
    pub(crate) fn give_up_length_track(&mut self) -> bool {
        let Some(LengthSlider { track: track @ TrackState::Awaited(_), .. }) =
            &mut self.length_slider
        else {
            return false;
        };
        *track = TrackState::Failed;
        true
    }

    /// Delivers a track to the slider that requested it, in the open fault's card or in Settings.
    pub(crate) fn receive_track(&mut self, report: TrackReport) {
        match &mut self.length_slider {
            Some(slider) if slider.track == TrackState::Awaited(report.number) => {
                slider.track = TrackState::Painted(Rc::new(report.track));
            }
            _ => self.sliders.receive(report),
        }
    }
}
