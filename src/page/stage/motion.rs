//! The move from one step to the next. It has two beats: time passes and an envelope arrives; then the node changes, and
//! its envelopes leave. A stage that stands still asks for no frames.
//!
//! The playhead is always a whole step. Only the stage moves in between: envelopes by their state, rings by simulated
//! time.

use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};
use yew::UseForceUpdateHandle;

use super::{StageProps, plan};
use crate::catalog::Setup;
use crate::kernel::Span;
use crate::page::run::Run;
use crate::stage::{Cast, Envelope, Layout, Moment, Point, Post, StageNeeds, Wall};

/// The shares of a move at which its first beat ends, and its second. Then the eye has a moment to read.
const TURN: f64 = 0.5;
const END: f64 = 0.85;
/// A shorter wait drains no ring visibly.
const NOTICED: Span = Span::ms(20);

/// A moment with its envelopes in place.
pub(super) struct Picture {
    pub(super) walls: Vec<Wall>,
    pub(super) moment: Moment,
    pub(super) envelopes: Vec<Envelope>,
}

pub(super) struct Motion {
    pub(super) survey: StageNeeds,
    pub(super) layout: Layout,
    pub(super) now: Rc<Picture>,
    /// The step that was drawn last: during the first beat, the one before.
    pub(super) shown: usize,
    /// What survey and layout were made for.
    pub(super) run: Run,
    setup: Setup,
    tryout: Option<usize>,
    planned: (Cast, (i32, i32)),
    under_way: Option<Move>,
    next_frame: Option<AnimationFrame>,
}

struct Move {
    from: Rc<Picture>,
    began_ms: f64,
    lasts_ms: f64,
}

/// The stage at one instant.
pub(super) struct Frame {
    pub(super) picture: Rc<Picture>,
    pub(super) passed: Span,
    pub(super) envelopes: Vec<Moving>,
    pub(super) is_moving: bool,
}

pub(super) struct Moving {
    pub(super) envelope: Envelope,
    pub(super) at: Point,
    pub(super) size: f64,
}

impl Picture {
    fn of(layout: &Layout, moment: Moment) -> Rc<Picture> {
        Rc::new(Picture {
            envelopes: Envelope::placed(layout, &moment),
            walls: moment.walls(layout),
            moment,
        })
    }

    pub(super) fn envelope(&self, number: u32) -> Option<&Envelope> {
        self.envelopes.iter().find(|it| it.number == number)
    }
}

/// Lays the stage out. Machines keep the places that they had `before`, unless the stage has a very different width.
fn lay_out(cast: &Cast, (width, height): (i32, i32), before: Option<&Motion>) -> Layout {
    let room = (width.into(), height.into());
    match before {
        Some(Motion { layout, planned: (_, size), .. })
            if 3 * size.0.min(width) > 2 * size.0.max(width) - 60 =>
        {
            layout.rearranged(cast, room)
        }
        _ => Layout::of(cast, room),
    }
}

impl Motion {
    pub(super) fn new(props: &StageProps) -> Motion {
        Motion::after(None, props)
    }

    fn after(before: Option<&Motion>, props: &StageProps) -> Motion {
        let run = props.run.look();
        let mut survey = plan::survey(&props.run, props.lang);
        // Cards that have grown stay so when a fault is changed or taken back.
        if let Some(before) = before
            && before.survey.names == survey.names
            && (before.run.can_undo() || props.run.can_undo())
        {
            survey.cast.include(&before.survey.cast);
        }
        let moment = Moment::of(&run, &mut survey);
        let layout = lay_out(&survey.cast, props.size, before);
        Motion {
            shown: moment.step,
            now: Picture::of(&layout, moment),
            run: props.run.clone(),
            setup: run.setup().clone(),
            tryout: props.run.tryout_number(),
            planned: (survey.cast.clone(), props.size),
            under_way: None,
            next_frame: None,
            survey,
            layout,
        }
    }

    /// Sets out for where the run stands now. Returns whether anything has changed.
    pub(super) fn follow(&mut self, props: &StageProps) -> bool {
        let run = props.run.look();
        let is_same = self.run.is(&props.run) && self.tryout == props.run.tryout_number();
        if !is_same || self.setup != *run.setup() || self.survey.lang != props.lang {
            *self = Motion::after(plan::continues(&self.run, &props.run).then_some(self), props);
            return true;
        }
        if self.run == props.run && self.planned.1 == props.size {
            return false;
        }
        self.run = props.run.clone();
        self.survey.follow(&run);
        let moment = Moment::of(&run, &mut self.survey);
        if self.planned.0 != self.survey.cast || self.planned.1 != props.size {
            self.layout = lay_out(&self.survey.cast, props.size, Some(self));
            self.planned = (self.survey.cast.clone(), props.size);
        }
        let from = std::mem::replace(&mut self.now, Picture::of(&self.layout, moment));
        let moves = props.motion_ms > 0 && from.moment.step < self.now.moment.step;
        self.under_way = moves.then(|| Move {
            from,
            began_ms: js_sys::Date::now(),
            lasts_ms: props.motion_ms.into(),
        });
        true
    }

    /// Works out what to draw now, and asks for the next frame while there is more to come.
    pub(super) fn frame(&mut self, redraw: UseForceUpdateHandle) -> Frame {
        let progress = self
            .under_way
            .as_ref()
            .map_or(END, |it| (js_sys::Date::now() - it.began_ms) / it.lasts_ms);
        self.under_way.take_if(|_| !(0.0..END).contains(&progress));
        self.next_frame = self
            .under_way
            .as_ref()
            .map(|_| request_animation_frame(move |_| redraw.force_update()));
        let (now, from) = (&self.now, self.under_way.as_ref().map_or(&self.now, |it| &it.from));
        let wait = now.moment.time.minus(from.moment.time);
        let goal = |it: &Envelope| {
            now.envelope(it.number).filter(|it| it.post != Post::Read).map_or(1.0, |it| it.share)
        };
        // A fault needs no first beat.
        let has_first_beat = !wait.is_zero()
            || from.envelopes.iter().any(|it| it.is_under_way() && goal(it) != it.share);
        let turn = if has_first_beat { TURN } else { 0.0 };
        let moving = |envelope: &Envelope, share: f64| {
            let at =
                self.layout.wire(envelope.at.from, envelope.at.to)?.at(envelope.at.from, share);
            // It comes out of a card, and goes into one.
            let size = (3.0 * (share / envelope.share).min((1.0 - share) / (1.0 - envelope.share)))
                .clamp(0.2, 1.0);
            Some(Moving { envelope: envelope.clone(), at, size })
        };
        let (picture, passed, envelopes) = if progress < turn {
            let part = eased(progress / turn);
            let coming = from.envelopes.iter().filter(|it| it.is_under_way());
            let passed = if wait < NOTICED {
                Span::ZERO
            } else {
                Span::us((wait.as_us() as f64 * part) as u64)
            };
            (
                from,
                passed,
                coming
                    .filter_map(|it| moving(it, it.share + (goal(it) - it.share) * part))
                    .collect(),
            )
        } else {
            let part = eased((progress - turn) / (END - turn));
            let is_new = |it: &Envelope| it.is_under_way() && from.envelope(it.number).is_none();
            let leaving = now
                .envelopes
                .iter()
                .filter_map(|it| moving(it, it.share * if is_new(it) { part } else { 1.0 }));
            (now, Span::ZERO, leaving.collect())
        };
        self.shown = picture.moment.step;
        Frame {
            picture: Rc::clone(picture),
            passed,
            envelopes,
            is_moving: self.under_way.is_some(),
        }
    }
}

fn eased(share: f64) -> f64 {
    let share = share.clamp(0.0, 1.0);
    share * share * (3.0 - 2.0 * share)
}
