//! The sliders of Settings. The page replays the run as a slider moves, and the worker computes the
//! tracks' colours.

pub mod form;
pub(crate) mod numbers;

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::explain::what_if::{Dial, Sweep};
use faultline_engine::replay::interference::Interference;
use faultline_engine::words::Lang;
use faultline_engine::{Instruction, RunFault, Timeline};
use faultline_kernel::Action;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::tracks::{SweptRun, Track, TracksAsk};

use super::cx::PageCx;
use super::run::Run;
use super::{Player, free_play, scripts};
use crate::base::choices::Dialog;
use crate::base::jobs::{Job, Jobs, WorkerNews};

/// The sliders, which exist while Settings is open.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Sliders {
    /// The sliders for the faults' lengths, followed by the sliders for the protocol's numeric settings.
    all: Vec<NumberSlider>,
    job: Option<Job>,
    /// The language, setup and faults that the tracks were asked for.
    asked_for: Option<(Lang, (Setup, Vec<Interference>))>,
    slide: Option<Slide>,
}

/// The slider of a setting or of a fault's length. Times are in microseconds.
#[derive(Clone, PartialEq)]
pub struct NumberSlider {
    /// A name that stays the same when the run is replayed.
    pub id: String,
    dial: Dial,
    /// The run that every move replays. If one value prevents a fault, another value can therefore
    /// bring that fault back.
    base: Run,
    value: u64,
    least: u64,
    most: u64,
    /// The coloured track. While `awaited_sweep` is set, it still belongs to an earlier run.
    pub track: Option<Rc<Track>>,
    pub awaited_sweep: Option<usize>,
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
pub struct SliderMove {
    pub slider: String,
    pub value: u64,
    /// Whether the thumb is still held. No track changes until it is let go.
    pub is_held: bool,
}

impl Sliders {
    pub(super) fn receive(&mut self, news: WorkerNews) {
        for slider in self.all.iter_mut().filter(|slider| slider.awaited_sweep.is_some()) {
            match news {
                Some(FromWorker::Track(report))
                    if self.job.is_some_and(|job| job.number == report.number)
                        && slider.awaited_sweep == Some(report.sweep) =>
                {
                    slider.most = report.track.reach;
                    (slider.track, slider.awaited_sweep) =
                        (Some(Rc::new(report.track.clone())), None);
                }
                // The sliders work without their tracks.
                None => (slider.track, slider.awaited_sweep) = (None, None),
                Some(_) => {}
            }
        }
    }

    fn stop_worker(&mut self, jobs: &mut Jobs) {
        self.asked_for = None;
        jobs.cancel(self.job.take());
    }

    pub(super) fn close(&mut self, jobs: &mut Jobs) {
        self.stop_worker(jobs);
        *self = Sliders::default();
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
        let Some(index) = old.iter().position(|slider| slider.id == slide.slider) else { return };
        let mut moved = old[index].clone();
        let renewed = self.all.extract_if(.., |slider| slider.id == moved.id).next();
        if moved.awaited_sweep.is_some() || moved.value > moved.most {
            moved.awaited_sweep = renewed.and_then(|renewed| renewed.awaited_sweep);
        }
        self.all.insert(index.min(self.all.len()), moved);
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

impl Player {
    /// Keeps the sliders in step with the run while Settings is open, and asks for their tracks.
    pub(crate) fn renew_sliders(&mut self, cx: &mut PageCx) {
        if cx.dialog() == Some(Dialog::Settings) {
            return self.ask_for_tracks(cx);
        }
        self.sliders.close(&mut cx.jobs);
    }

    pub fn sliders(&self) -> &[NumberSlider] {
        &self.sliders.all
    }

    #[inline(never)]
    fn ask_for_tracks(&mut self, cx: &mut PageCx) {
        let run = self.run(cx).clone();
        let sliders = &mut self.sliders;
        sliders.slide.take_if(|slide| !slide.run.is(&run));
        if sliders.slide.as_ref().is_some_and(|slide| slide.is_held) {
            return sliders.stop_worker(&mut cx.jobs);
        }
        let wanted = Some((cx.lang(), free_play::course(&run.look())));
        if sliders.asked_for == wanted {
            return;
        }
        sliders.asked_for = wanted;

        let script = run.survey(|timeline| scripts::whole(timeline));
        let Some(swept) = SweptRun::of(&script) else { return sliders.all.clear() };
        let language = swept.run.setup().entry.knobs.language();
        sliders.renew(swept);
        let sweeps = Vec::from_iter(sliders.all.iter().filter_map(|slider| slider.awaited_sweep));
        let lang = cx.lang();
        let write =
            |number| TracksAsk::tracks(number, lang, script.clone(), language, sweeps.clone());
        sliders.job = Some(cx.jobs.start(Topic::Tracks, &write));
    }

    /// Shows the end of the run with a slider's new value.
    #[inline(never)]
    pub(crate) fn move_slider(
        &mut self,
        cx: &mut PageCx,
        SliderMove { slider: id, value, is_held }: SliderMove,
    ) {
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
            self.show_turned(cx, turned, goes_on);
            self.run_mut(cx).lacks_a_fault = lacks_a_fault;
        } else if !goes_on {
            return;
        }
        self.sliders.slide = Some(Slide { slider: id, run: self.run(cx).clone(), is_held });
    }

    /// Shows the run that a slider produced. If `goes_on` is true, the move continues a slide and
    /// adds no undo step.
    pub(crate) fn show_turned(&mut self, cx: &mut PageCx, turned: Timeline, goes_on: bool) {
        let before = self.run(cx).clone();
        let guide = self.run(cx).inherited_guide();
        if goes_on {
            let mut run = Run::new(turned);
            run.earlier.clone_from(&before.earlier);
            run.draft.clone_from(&before.draft);
            self.put(cx, run);
        } else {
            self.revise(cx, (turned, Vec::new()));
        }
        self.run_mut(cx).guide = guide;
        if self.run(cx).look().setup() != before.look().setup() {
            self.run_mut(cx).draft = None;
        }
        if before.script_to_cure().is_some() {
            self.run_mut(cx).origin = before.origin;
        }
        self.end_animation();
        self.show_whole_run(true);
    }
}
