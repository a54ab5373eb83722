//! The sliders of Settings. The page replays the run as a slider moves, and the worker computes the
//! tracks' colours.

pub(crate) mod form;
pub(crate) mod numbers;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::explain::what_if::{Dial, Sweep};
use faultline_engine::replay::interference::Interference;
use faultline_engine::words::Lang;
use faultline_engine::{Instruction, RunFault, Timeline};
use faultline_kernel::Action;
use faultline_lab::tracks::{SweptRun, Track, TrackReport, TracksAsk};

use super::run::Run;
use crate::page::places::playground;
use crate::page::shell::scripts;
use crate::page::state::{Dialog, State};

/// The sliders, which exist while Settings is open.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Sliders {
    /// The sliders for the faults' lengths, followed by the sliders for the protocol's numeric settings.
    pub(crate) all: Vec<NumberSlider>,
    /// The latest request to the worker, which supersedes all earlier requests. `view::worker` sends it.
    pub(crate) request: Option<Rc<str>>,
    /// The number of the latest request. Reports with any other number are stale.
    number: u32,
    /// The language, setup and faults that the tracks were asked for.
    asked_for: Option<(Lang, (Setup, Vec<Interference>))>,
    slide: Option<Slide>,
}

/// The slider of a setting or of a fault's length. Times are in microseconds.
#[derive(Clone, PartialEq)]
pub(crate) struct NumberSlider {
    /// A name that stays the same when the run is replayed.
    id: String,
    dial: Dial,
    /// The run that every move replays. If one value prevents a fault, another value can therefore
    /// bring that fault back.
    base: Run,
    value: u64,
    least: u64,
    most: u64,
    /// The coloured track. While `awaited_sweep` is set, it still belongs to an earlier run.
    track: Option<Rc<Track>>,
    awaited_sweep: Option<usize>,
}

/// Consecutive moves of one slider, which one Undo takes back.
#[derive(Clone, PartialEq)]
struct Slide {
    slider: String,
    /// The run of the last move.
    run: Run,
    is_held: bool,
}

/// A new value for the slider with this id.
#[derive(Clone, PartialEq)]
pub(crate) struct SliderMove {
    slider: String,
    value: u64,
    /// Whether the thumb is still held. No track changes until it is let go.
    is_held: bool,
}

impl Sliders {
    pub(crate) fn receive(&mut self, report: TrackReport) {
        let awaits = |slider: &&mut NumberSlider| slider.awaited_sweep == Some(report.sweep);
        if report.number == self.number
            && let Some(slider) = self.all.iter_mut().find(awaits)
        {
            slider.most = report.track.reach;
            slider.track = Some(Rc::new(report.track));
            slider.awaited_sweep = None;
        }
    }

    /// Stops waiting for a worker that has failed. The sliders work without their tracks.
    pub(crate) fn fail(&mut self) {
        for slider in &mut self.all {
            if slider.awaited_sweep.take().is_some() {
                slider.track = None;
            }
        }
    }

    /// Sends the request of a slider outside Settings, and returns its number.
    pub(crate) fn ask(&mut self, write: impl FnOnce(u32) -> String) -> u32 {
        self.number += 1;
        self.request = Some(write(self.number).into());
        self.number
    }

    /// Cancels the request with `number`, unless a newer request has replaced it.
    pub(crate) fn cancel(&mut self, number: u32) {
        if number == self.number {
            self.ask(|_| TracksAsk::nothing());
        }
    }

    fn stop_worker(&mut self) {
        if self.asked_for.take().is_some() {
            self.number += 1;
            self.request = Some(TracksAsk::nothing().into());
        }
    }

    /// Rebuilds the sliders for a new run. The slider whose move produced the run keeps its index,
    /// base and track.
    fn renew(&mut self, SweptRun { run, sweeps }: SweptRun) {
        let base = Run::new(run);
        let old = std::mem::take(&mut self.all);
        for (index, sweep) in sweeps.iter().enumerate() {
            let id = slider_id(&sweeps[..index], sweep);
            let known = old.iter().find(|slider| slider.id == id);
            self.all.push(NumberSlider {
                id,
                dial: sweep.dial.clone(),
                base: base.clone(),
                value: sweep.now,
                least: sweep.least,
                most: known.map_or_else(|| sweep.reach(), |known| known.most),
                track: known.and_then(|known| known.track.clone()),
                awaited_sweep: Some(index),
            });
        }
        let Some(slide) = &self.slide else { return };
        let Some(place) = old.iter().position(|slider| slider.id == slide.slider) else { return };
        let mut moved = old[place].clone();
        let renewed = self.all.extract_if(.., |slider| slider.id == moved.id).next();
        if moved.awaited_sweep.is_some() || moved.value > moved.most {
            moved.awaited_sweep = renewed.and_then(|renewed| renewed.awaited_sweep);
        }
        self.all.insert(place.min(self.all.len()), moved);
    }
}

/// Builds a slider's id from its setting or its fault's target. Appends a number if `earlier`
/// sweeps have the same name.
fn slider_id(earlier: &[Sweep], sweep: &Sweep) -> String {
    let name = |sweep: &Sweep| match sweep.dial {
        Dial::Setting(quantity) => quantity.name.to_owned(),
        // The dial of a permanent fault holds its repair until the fault gets a length, so both
        // need the same id.
        Dial::Fault(
            _,
            Instruction::Do(
                Action::Crash { node, .. }
                | Action::CrashSending { node, .. }
                | Action::Restart(node)
                | Action::Pause(node)
                | Action::Resume(node),
            ),
        ) => format!("outage-{}", node.0),
        Dial::Fault(..) => "network-fault".to_owned(),
    };
    match earlier.iter().filter(|other| name(other) == name(sweep)).count() {
        0 => name(sweep),
        nth => format!("{}-{nth}", name(sweep)),
    }
}

impl State {
    /// Keeps the sliders in step with the run while Settings is open, and asks for their tracks.
    pub(crate) fn renew_sliders(&mut self) {
        if self.dialog == Some(Dialog::Settings) {
            return self.ask_for_tracks();
        }
        self.sliders.stop_worker();
        self.sliders.slide = None;
        self.sliders.all.clear();
    }

    #[inline(never)]
    fn ask_for_tracks(&mut self) {
        let run = self.run().clone();
        let sliders = &mut self.sliders;
        sliders.slide.take_if(|slide| !slide.run.is(&run));
        if sliders.slide.as_ref().is_some_and(|slide| slide.is_held) {
            return sliders.stop_worker();
        }
        let wanted = Some((self.lang, playground::course(&run.look())));
        if sliders.asked_for == wanted {
            return;
        }
        sliders.asked_for = wanted;
        sliders.number += 1;
        let script = run.survey(|timeline| scripts::whole(timeline));
        let Some(swept) = SweptRun::of(&script) else { return sliders.all.clear() };
        let language = swept.run.setup().entry.knobs.language();
        sliders.renew(swept);
        let sweeps = sliders.all.iter().filter_map(|slider| slider.awaited_sweep).collect();
        let request = TracksAsk::tracks(sliders.number, self.lang, script, language, sweeps);
        sliders.request = Some(request.into());
    }

    /// Shows the end of the run with a slider's new value.
    #[inline(never)]
    pub(crate) fn move_slider(&mut self, SliderMove { slider: id, value, is_held }: SliderMove) {
        let Some(slider) = self.sliders.all.iter_mut().find(|slider| slider.id == id) else {
            return;
        };
        let goes_on = self.sliders.slide.as_ref().is_some_and(|slide| slide.slider == id);
        if slider.value != value {
            slider.value = value;
            let turned = slider.dial.turn(&slider.base.look(), value);
            let removes_fault = value == 0 && matches!(slider.dial, Dial::Fault(..));
            let lacks_a_fault =
                !removes_fault && !RunFault::missing(&slider.base.look(), &turned).is_empty();
            self.show_turned(turned, goes_on);
            self.runs[self.at].lacks_a_fault = lacks_a_fault;
        } else if !goes_on {
            return;
        }
        self.sliders.slide = Some(Slide { slider: id, run: self.run().clone(), is_held });
    }

    /// Shows the run that a slider produced. If `goes_on` is true, the move continues a slide and
    /// adds no undo step.
    pub(crate) fn show_turned(&mut self, turned: Timeline, goes_on: bool) {
        let before = self.run().clone();
        let guide = self.guide();
        if goes_on {
            let mut run = Run::new(turned);
            run.earlier.clone_from(&before.earlier);
            run.draft.clone_from(&before.draft);
            self.put(run);
        } else {
            self.revise((turned, Vec::new()));
        }
        self.runs[self.at].guide = guide;
        if before.script_to_cure().is_some() {
            self.runs[self.at].origin = before.origin;
        }
        self.stepped = false;
        self.fit = true;
    }
}
