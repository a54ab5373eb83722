//! Decides which part of a run the timeline shows, and caches the layout.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::{BranchId, Timeline};
use faultline_kernel::NodeId;
use faultline_pictures::key_moments::first_difference;
use faultline_pictures::scene::{Focus, Frame, Scene, Sight, Viewport, Zoom};
use yew::Html;

use super::comparison::RunComparison;
use super::playhead::heading;
use super::{ExplainedSteps, TimelineProps, spoken};
use crate::player::run::Run;

/// The maximum number of steps that a forecast adds to the run.
const FORESEEN: usize = 120;
/// The number of steps above which a run gets no forecast. During playback, such a run is laid out
/// again only after it has grown by 2 %.
const LONG_RUN: usize = 300;
/// The height of a compared run's heading in diagram.css, and the minimum height of its drawing.
const HEADING: i32 = 30;
const LEAST_COMPARED: i32 = 150;

#[derive(Clone)]
pub(super) struct LaidOut {
    pub(super) scene: Rc<Scene>,
    /// The scene of the other run in a comparison, and the x coordinate of the first difference.
    pub(super) earlier: Option<Rc<Scene>>,
    pub(super) parting: Option<f64>,
    pub(super) difference: Html,
    pub(super) headings: [Html; 2],
    /// The number of pixels per scene unit.
    pub(super) factor: f64,
    pub(super) is_whole: bool,
}

/// The key that identifies what the timeline shows, regardless of how far the run has been played.
#[derive(PartialEq)]
struct RunIdentity {
    setup: Setup,
    branch: BranchId,
    /// The numbers of the lesson's current part, shown run and tryout.
    part: Option<(usize, usize, Option<usize>)>,
    comparison: Option<Rc<RunComparison>>,
    explained: Option<ExplainedSteps>,
    fit: bool,
}

#[derive(Default)]
pub(super) struct TimelineLayout {
    pub(super) zoom: Zoom,
    pub(super) folded: Vec<NodeId>,
    shown: Option<(Run, RunIdentity)>,
    /// The playhead's step, and the furthest step that it has reached since `shown` changed.
    position: usize,
    furthest: usize,
    /// A copy of a free run, played ahead. The axis and the lanes are laid out for this copy, so
    /// they do not move as the run grows.
    forecast: Option<Timeline>,
    laid: Option<(Sight, LaidOut)>,
}

impl TimelineLayout {
    pub(super) fn run(&self) -> Option<Run> {
        self.shown.as_ref().map(|(run, _)| run.clone())
    }

    pub(super) fn scene(&self) -> Option<Rc<Scene>> {
        self.laid.as_ref().map(|(_, laid)| Rc::clone(&laid.scene))
    }

    /// Returns the layout for a size in pixels. Reuses the cached layout if only the playhead has moved.
    pub(super) fn follow(&mut self, props: &TimelineProps, (width, height): (i32, i32)) -> LaidOut {
        let run = props.run.look();
        let height = if props.comparison.is_some() && props.is_live {
            (height / 2 - HEADING).max(LEAST_COMPARED)
        } else {
            height
        };
        let (viewport, factor) = Viewport::enlarged((width.into(), height.into()), props.lang);
        self.note_course(props, viewport.width);
        if let Some(explained) = props.explained.as_ref().filter(|explained| !explained.shows_all) {
            let room = Viewport { width: width.into(), height: height.into(), ..viewport };
            return self.figure(&run, explained, room);
        }
        self.furthest = self.furthest.max(run.position());
        let last_drawn = if let Some(explained) = &props.explained {
            explained.last_step.min(run.len())
        } else if props.is_live {
            props.run.seen().max(self.furthest).min(run.len())
        } else {
            run.position()
        };
        self.keep_in_sight(run.position(), last_drawn);
        let mut sight = Sight {
            focus: focus(props),
            zoom: self.zoom,
            folded: self.folded.clone(),
            numbered: props.explained.as_ref().map(|explained| Rc::clone(&explained.explanation)),
            ..Sight::up_to(last_drawn, viewport)
        };
        if let Some((known, laid)) = &self.laid {
            let may_lag = props.is_playing && last_drawn > LONG_RUN && self.zoom == Zoom::Whole;
            let last_drawn = if may_lag && last_drawn.abs_diff(known.last_step) < last_drawn / 50 {
                known.last_step
            } else {
                last_drawn
            };
            if *known == (Sight { last_step: last_drawn, horizon: known.horizon, ..sight.clone() })
            {
                return LaidOut { factor, ..laid.clone() };
            }
        }
        let mut difference = Html::default();
        let (scene, earlier, parting) = match &props.comparison {
            Some(comparison) => {
                let earlier = comparison.rival.look();
                let scenes = Scene::compared(&earlier, &run, &sight);
                let steps = first_difference([(&earlier, earlier.len()), (&run, last_drawn)]);
                difference = spoken::difference(props.lang, [&earlier, &run], steps);
                let parting = scenes
                    .iter()
                    .zip(steps)
                    .filter_map(|(scene, step)| Some(scene.x(step?)))
                    .reduce(f64::min);
                let [earlier, scene] = scenes;
                (scene, Some(Rc::new(earlier)), parting)
            }
            None if props.is_live
                && props.explained.is_none()
                && props.run.lesson_state().is_none()
                && last_drawn <= LONG_RUN
                && viewport.height >= Frame::STRIP =>
            {
                let forecast = self.play_ahead(&run);
                sight.horizon = forecast.len();
                (Scene::in_sight(forecast, &sight), None, None)
            }
            None => (Scene::in_sight(&run, &sight), None, None),
        };
        let laid = LaidOut {
            headings: props
                .comparison
                .as_ref()
                .map(|comparison| {
                    [0, 1].map(|side| {
                        heading(
                            &comparison.name(side, props.lang),
                            &comparison.outcome(side, props.lang),
                        )
                    })
                })
                .unwrap_or_default(),
            scene: Rc::new(scene),
            earlier,
            parting,
            difference,
            factor,
            is_whole: self.zoom == Zoom::Whole,
        };
        self.laid = Some((sight, laid.clone()));
        laid
    }

    /// Lays out only the causes of an explanation, without zoom. `room` is in pixels.
    #[inline(never)]
    fn figure(&mut self, run: &Timeline, explained: &ExplainedSteps, room: Viewport) -> LaidOut {
        self.zoom = Zoom::Whole;
        if let Some((known, laid)) = &self.laid
            && known.viewport == room
        {
            return laid.clone();
        }
        let (scene, factor) =
            Scene::of_causes(run, &explained.explanation, (room.width, room.height), room.lang);
        let laid = LaidOut {
            scene: Rc::new(scene),
            earlier: None,
            parting: None,
            difference: Html::default(),
            headings: Default::default(),
            factor,
            is_whole: true,
        };
        self.laid = Some((Sight::up_to(explained.last_step, room), laid.clone()));
        laid
    }

    /// Resets the layout if the run or its `RunIdentity` has changed. Lanes stay folded if the
    /// machines are the same.
    fn note_course(&mut self, props: &TimelineProps, width: f64) {
        let run = props.run.look();
        let course = RunIdentity {
            setup: run.setup().clone(),
            branch: run.current(),
            part: props.run.lesson_state().map(|lesson_state| {
                (lesson_state.number(), lesson_state.shown_run(), lesson_state.tryout_number())
            }),
            comparison: props.comparison.clone(),
            explained: props.explained.clone(),
            fit: props.fit,
        };
        if self
            .shown
            .as_ref()
            .is_some_and(|(shown, known)| shown.is(&props.run) && *known == course)
        {
            return;
        }
        let is_same_system = self.shown.as_ref().is_some_and(|(_, known)| {
            std::ptr::eq(known.setup.entry, run.setup().entry)
                && known.setup.open().names() == run.world().names()
        });
        let folded = if is_same_system { std::mem::take(&mut self.folded) } else { Vec::new() };
        let zoom = if props.fit || props.explained.is_some() {
            Zoom::Whole
        } else {
            Zoom::up_to(run.position() + 4, width)
        };
        *self = TimelineLayout {
            zoom,
            folded,
            shown: Some((props.run.clone(), course)),
            position: run.position(),
            ..TimelineLayout::default()
        };
    }

    /// Keeps a zoomed view on the same steps while the run grows, and scrolls when the playhead
    /// leaves the view.
    fn keep_in_sight(&mut self, position: usize, last_drawn: usize) {
        let has_moved = std::mem::replace(&mut self.position, position) != position;
        if self.zoom == Zoom::Whole {
            return;
        }
        let Some(scene) = self.scene() else { return };
        let (first, last) = match self.zoom {
            Zoom::Steps(first, last) => (first, last),
            _ => (scene.step_at(scene.shift), scene.step_at(scene.shift + scene.frame.length())),
        };
        let (here, count) = (position as f64, (last - first).max(4.0));
        let is_in_sight = match position <= scene.position {
            true => (scene.frame.gutter..scene.frame.width).contains(&scene.x(position)),
            false => here <= last,
        };
        if has_moved && !is_in_sight {
            let first = (here - count * if here > first { 0.25 } else { 0.75 }).max(0.0);
            self.zoom = Zoom::Steps(first, first + count);
        } else if last_drawn != scene.position {
            self.zoom = Zoom::Steps(first, first + count);
        }
    }

    /// Returns a copy of the run, played ahead to where Play would stop. Reuses the previous copy
    /// while the run is a prefix of it.
    fn play_ahead(&mut self, run: &Timeline) -> &Timeline {
        self.forecast.take_if(|forecast| !forecast.branch().log().starts_with(run.branch().log()));
        self.forecast.get_or_insert_with(|| {
            let mut ahead = run.clone();
            ahead.seek(run.len());
            ahead.limit(run.len() + FORESEEN);
            let has_broken = |run: &Timeline| {
                run.index().breaks().last().is_some_and(|(_, step)| *step as usize == run.len())
            };
            while !has_broken(&ahead) && !ahead.is_quiet() && ahead.step().is_ok() {}
            ahead
        })
    }
}

/// Collects the steps that the lesson's current part and "Why?" talk about.
fn focus(props: &TimelineProps) -> Focus {
    if let Some(explained) = &props.explained {
        return Focus { part: None, named: explained.explanation.steps.clone() };
    }
    part_in_focus(&props.run)
}

pub(super) fn part_in_focus(run: &Run) -> Focus {
    // The prologue, Fix it and the last part show a whole run, and describe no particular steps.
    let lesson_state = run.lesson_state().filter(|lesson_state| {
        lesson_state.is_on_its_way()
            && lesson_state.number() > 0
            && !lesson_state.is_at_fix()
            && !lesson_state.ends()
            && lesson_state.review_task().is_none()
    });
    let part = lesson_state.map(|lesson_state| {
        lesson_state.target() + 1 - lesson_state.steps()..lesson_state.target() + 1
    });
    Focus { part, named: Vec::new() }
}
