//! Animates the stage between two steps.
//!
//! During playback the stage moves continuously ("glides") through a [`Leg`]. A single step is a
//! `Move` with two phases. First, time passes and an envelope arrives. Then the node changes, and
//! its envelopes leave. An idle stage requests no animation frames.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_kernel::Span;
use faultline_pictures::stage::{
    Cast, Delivery, Envelope, GridDrawing, Layout, MajorityDrawing, Point, StageNeeds, StageState,
    Wall,
};
use gloo::render::{AnimationFrame, request_animation_frame};
use yew::UseForceUpdateHandle;

use super::{StageViewProps, plan, veil};
use crate::player::flow::{Leg, NOTICED};
use crate::player::run::Run;

/// The fractions of a `Move` at which its first and second phase end. The rest is a pause for reading.
const TURN: f64 = 0.5;
pub(crate) const END: f64 = 0.85;
/// The fractions of a wire between which an envelope stays until it is due, clear of the machines.
const CLEAR: (f64, f64) = (0.2, 0.8);
const FLIGHT_MS: f64 = 450.0;

/// The stage at one step, with its envelopes positioned.
pub struct Picture {
    pub(super) walls: Vec<Wall>,
    pub moment: StageState,
    pub envelopes: Vec<Envelope>,
    pub(super) majorities: MajorityDrawing,
    pub(super) grid: Option<Rc<GridDrawing>>,
}

pub struct Motion {
    pub survey: StageNeeds,
    pub layout: Layout,
    pub now: Rc<Picture>,
    /// The step that was drawn last. During the first phase of a `Move`, this is the previous step.
    pub(super) shown: usize,
    /// The inputs from which `survey` and `layout` were computed.
    pub(super) run: Run,
    setup: Setup,
    tryout: Option<usize>,
    planned: (Cast, (i32, i32)),
    /// Whether the layout uses the size measured for this run. A new run is first drawn at the
    /// previous screen's size.
    is_measured: bool,
    under_way: Option<Move>,
    /// The leg that starts at `now`, and whether it is being played.
    leg: Option<Leg>,
    pub(super) glides: bool,
    /// Each envelope's message number and last drawn position, as a fraction of its wire.
    shares: Vec<(u32, f64)>,
    /// The value of `shares` when the current animation began, and the fraction of the leg completed by then.
    starts: (Vec<(u32, f64)>, f64),
    next_frame: Option<AnimationFrame>,
}

struct Move {
    /// The starting picture, or `None` after a glide, which replaces the first phase.
    from: Option<Rc<Picture>>,
    began_ms: f64,
    lasts_ms: f64,
}

/// The stage at one instant.
pub(super) struct Frame {
    pub(super) picture: Rc<Picture>,
    pub(super) passed: Span,
    pub(super) envelopes: Vec<MovingEnvelope>,
    pub(super) is_moving: bool,
}

pub struct MovingEnvelope {
    pub(super) envelope: Envelope,
    pub(super) at: Point,
    pub(super) size: f64,
    /// Whether the envelope is drawn as a dot, as heartbeats are in a ring layout during playback.
    pub(super) is_dot: bool,
}

impl Picture {
    fn of(survey: &StageNeeds, layout: &Layout, moment: StageState) -> Rc<Picture> {
        Rc::new(Picture {
            grid: GridDrawing::of(survey, layout, &moment).map(Rc::new),
            envelopes: Envelope::placed(layout, &moment),
            walls: moment.walls(layout),
            majorities: moment.majorities(layout),
            moment,
        })
    }

    pub fn envelope(&self, number: u32) -> Option<&Envelope> {
        self.envelopes.iter().find(|it| it.number == number)
    }
}

/// Lays the stage out. Machines keep the places that they had `before`, unless the stage has a very different width.
fn lay_out(cast: &Cast, props: &StageViewProps, before: Option<&Motion>) -> Layout {
    let room = |(width, height): (i32, i32)| (width.into(), height.into());
    let is_near = |width: i32| 3 * width.min(props.size.0) > 2 * width.max(props.size.0) - 60;
    match (before, props.usual_size) {
        (Some(Motion { layout, planned: (_, size), tryout, .. }), _) if is_near(size.0) => {
            // Restore the usual shapes of a lesson's cards when the stage grows again or a tryout ends.
            let has_grown = props.size.0 > size.0 || props.size.1 > size.1;
            let is_back = tryout.is_some() && props.run.tryout_number().is_none();
            match props.run.lesson_state() {
                Some(_) if has_grown || is_back => layout.reshaped(cast, room(props.size)),
                Some(lesson_state) if lesson_state.is_at_fix() && *size == props.size => {
                    layout.rearranged_briefly(cast, room(props.size))
                }
                _ => layout.rearranged(cast, room(props.size)),
            }
        }
        (_, Some(usual)) if is_near(usual.0) => {
            Layout::of(cast, room(usual)).rearranged(cast, room(props.size))
        }
        _ => Layout::of(cast, room(props.size)),
    }
}

impl Motion {
    pub fn new(props: &StageViewProps) -> Motion {
        Motion::after(None, props)
    }

    fn after(before: Option<&Motion>, props: &StageViewProps) -> Motion {
        let run = props.run.look();
        let mut survey = plan::survey(&props.run, props.lang);
        // Cards that have grown keep their size when a fault is changed or undone.
        if let Some(before) = before
            && before.survey.cast.names == survey.cast.names
            && (before.run.can_undo() || props.run.can_undo())
        {
            survey.cast.include(&before.survey.cast);
        }
        let moment = veil::moment(&props.run, &mut survey);
        let layout = lay_out(&survey.cast, props, before);
        Motion {
            shown: moment.step,
            now: Picture::of(&survey, &layout, moment),
            run: props.run.clone(),
            setup: run.setup().clone(),
            tryout: props.run.tryout_number(),
            planned: (survey.cast.clone(), props.size),
            is_measured: true,
            under_way: None,
            leg: props.leg.clone(),
            glides: props.is_playing && props.leg.is_some(),
            shares: Vec::new(),
            starts: (Vec::new(), 0.0),
            next_frame: None,
            survey,
            layout,
        }
    }

    /// Starts the animation towards the run's current step. Returns whether the picture has changed.
    pub fn follow(&mut self, props: &StageViewProps) -> bool {
        let run = props.run.look();
        let is_same = self.run.is(&props.run) && self.tryout == props.run.tryout_number();
        let is_glance = props.targets.is_some();
        if !is_same && !is_glance || self.setup != *run.setup() || self.survey.lang != props.lang {
            let continues = plan::continues(&self.run, &props.run);
            *self = Motion::after(continues.then_some(self), props);
            self.is_measured = continues;
            return true;
        }
        let (has_glided, is_new) = (self.glides, self.run != props.run);
        self.leg = props.leg.clone();
        self.glides = props.is_playing && props.leg.is_some();
        let (from, is_changed) = (Rc::clone(&self.now), is_new || self.planned.1 != props.size);
        if is_changed {
            self.is_measured |= is_new;
            self.run = props.run.clone();
            if is_glance {
                self.survey.glance_at(&run)
            } else {
                self.survey.follow(&run)
            }
            let moment = veil::moment(&props.run, &mut self.survey);
            if self.planned.0 != self.survey.cast || self.planned.1 != props.size {
                let before = std::mem::replace(&mut self.is_measured, true).then_some(&*self);
                self.layout = lay_out(&self.survey.cast, props, before);
                self.planned = (self.survey.cast.clone(), props.size);
            }
            self.now = Picture::of(&self.survey, &self.layout, moment);
        }
        if is_new || has_glided != self.glides {
            let is_timed = props.motion_ms > 0 || self.leg.is_some();
            let began_ms = if is_timed { js_sys::Date::now() } else { 0.0 };
            let done = self.leg.as_ref().map_or(0.0, |leg| leg.share(began_ms));
            self.starts = (self.shares.clone(), done);
            let goes_on = props.motion_ms > 0 && from.moment.step < self.now.moment.step;
            let from = (!has_glided).then_some(from);
            let lasts_ms = props.motion_ms.into();
            self.under_way = (goes_on && !self.glides).then_some(Move { from, began_ms, lasts_ms });
        }
        is_changed
    }

    /// Computes the frame to draw now, and requests another frame if the animation is still running.
    pub(super) fn frame(&mut self, held_at: Option<f64>, redraw: UseForceUpdateHandle) -> Frame {
        // Read the clock only during an animation: outside a browser there is no clock, and nothing animates.
        let is_timed = self.under_way.is_some() || self.leg.is_some();
        let now_ms = if is_timed { js_sys::Date::now() } else { 0.0 };
        let progress =
            self.under_way.as_ref().map_or(END, |it| (now_ms - it.began_ms) / it.lasts_ms);
        let progress = held_at.unwrap_or(progress);
        if !(0.0..END).contains(&progress) {
            self.under_way = None;
        }
        let (picture, mut passed, shares) = match &self.leg {
            Some(leg) if self.glides => {
                (&self.now, Span::ZERO, self.gliding(leg, leg.share(now_ms)))
            }
            _ => self.moving(progress),
        };
        if let Some(leg) = self.leg.as_ref().filter(|leg| leg.wait >= NOTICED) {
            passed = leg.passed(now_ms);
        }
        let moving = |&(envelope, share): &(&Envelope, f64)| {
            let at =
                self.layout.wire(envelope.at.from, envelope.at.to)?.at(envelope.at.from, share);
            // An envelope grows as it leaves a card, and shrinks as it enters another.
            let edge = if self.glides && envelope.delivery == Delivery::Travelling {
                0.5
            } else {
                envelope.share
            };
            let size = (3.0 * (share / edge).min((1.0 - share) / (1.0 - edge))).clamp(0.2, 1.0);
            let is_dot = self.glides && envelope.is_routine && !self.layout.ring.is_empty();
            let mut envelope = envelope.clone();
            envelope.remaining = envelope.remaining.minus(passed);
            // An envelope moves sideways off its wire as it nears its resting position.
            let is_flying = self.glides && envelope.delivery == Delivery::Travelling;
            let rests =
                if is_flying { 0.0 } else { (1.0 - 4.0 * (share - envelope.share).abs()).max(0.0) };
            envelope.aside = (envelope.aside.0 * rests, envelope.aside.1 * rests);
            let at = (at.0 + envelope.aside.0, at.1 + envelope.aside.1);
            Some(MovingEnvelope { envelope, at, size: if is_dot { 1.0 } else { size }, is_dot })
        };
        let frame = Frame {
            picture: Rc::clone(picture),
            passed,
            envelopes: shares.iter().filter_map(moving).collect(),
            is_moving: self.under_way.is_some() || self.glides,
        };
        self.shares =
            shares.into_iter().map(|(envelope, share)| (envelope.number, share)).collect();
        self.shown = frame.picture.moment.step;
        let runs = self.under_way.is_some() || self.leg.as_ref().is_some_and(|leg| leg.tempo > 0.0);
        self.next_frame = (runs && held_at.is_none())
            .then(|| request_animation_frame(move |_| redraw.force_update()));
        frame
    }

    /// Positions the envelopes when the fraction `done` of a leg has passed. Each envelope advances
    /// in proportion to the part of its remaining travel time that the leg covers.
    fn gliding(&self, leg: &Leg, done: f64) -> Vec<(&Envelope, f64)> {
        let (starts, began) = &self.starts;
        let part = ((done - began) / (1.0 - began).max(0.001)).clamp(0.0, 1.0);
        let share = |envelope: &Envelope| {
            let start = share_in(starts, envelope).unwrap_or(0.0);
            let goal = match envelope.delivery {
                Delivery::Lost(_) => return envelope.share,
                Delivery::Travelling
                    if leg.first == Some(envelope.at) || envelope.remaining <= leg.wait =>
                {
                    1.0
                }
                Delivery::Travelling => {
                    let due = leg.wait.as_s() / envelope.remaining.as_s();
                    (start + (1.0 - start) * due).clamp(CLEAR.0, CLEAR.1).max(start)
                }
                _ => envelope.share,
            };
            // An envelope that stops at a node or a partition gets there within `FLIGHT_MS`, even
            // during a long wait.
            let is_early =
                envelope.delivery != Delivery::Travelling && envelope.remaining < leg.wait;
            let haste = if is_early { (leg.ms / FLIGHT_MS).max(1.0) } else { 1.0 };
            start + (goal - start) * (part * haste).min(1.0)
        };
        let envelopes =
            self.now.envelopes.iter().filter(|envelope| envelope.delivery != Delivery::Read);
        envelopes.map(|envelope| (envelope, share(envelope))).collect()
    }

    /// Returns the picture at the fraction `progress` of a `Move`, the simulated time since that
    /// picture, and the envelopes' positions.
    fn moving(&self, progress: f64) -> (&Rc<Picture>, Span, Vec<(&Envelope, f64)>) {
        let (now, from) = (&self.now, self.under_way.as_ref().and_then(|it| it.from.as_ref()));
        let wait = from.map_or(Span::ZERO, |from| now.moment.time.minus(from.moment.time));
        let goal = |it: &Envelope| {
            now.envelope(it.number)
                .filter(|it| it.delivery != Delivery::Read)
                .map_or(1.0, |it| it.share)
        };
        // Skip the first phase if no time passes and no envelope moves, as for a fault.
        let first = from.filter(|from| {
            !wait.is_zero()
                || from.envelopes.iter().any(|it| it.is_under_way() && goal(it) != it.share)
        });
        if progress < TURN
            && let Some(from) = first
        {
            let part = eased(progress / TURN);
            let coming = from.envelopes.iter().filter(|it| it.is_under_way());
            let passed = if wait < NOTICED { 0.0 } else { wait.as_us() as f64 * part };
            let shares = coming.map(|it| (it, it.share + (goal(it) - it.share) * part));
            return (from, Span::us(passed as u64), shares.collect());
        }
        let turn = first.map_or(0.0, |_| TURN);
        let part =
            if self.under_way.is_some() { eased((progress - turn) / (END - turn)) } else { 1.0 };
        let share = |it: &Envelope| {
            let start = match share_in(&self.starts.0, it) {
                _ if !it.is_under_way() => it.share,
                Some(_) if first.is_some() => it.share,
                start => start.unwrap_or(0.0),
            };
            start + (it.share - start) * part
        };
        (now, Span::ZERO, now.envelopes.iter().map(|it| (it, share(it))).collect())
    }
}

fn share_in(shares: &[(u32, f64)], envelope: &Envelope) -> Option<f64> {
    shares.iter().find(|(number, _)| *number == envelope.number).map(|(_, share)| *share)
}

fn eased(share: f64) -> f64 {
    let share = share.clamp(0.0, 1.0);
    share * share * (3.0 - 2.0 * share)
}
