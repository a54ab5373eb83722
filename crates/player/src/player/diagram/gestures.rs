//! Handles mouse, touch and keyboard input on the timeline.
//!
//! A click on an arrow or a lane moves the playhead there and opens the menu. Dragging a message in
//! flight delays it, dragging the axis seeks, and dragging anywhere else pans. The wheel and a
//! pinch zoom.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_engine::Instruction;
use faultline_kernel::{Action, Span};
use faultline_pictures::scene::{Ahead, Scene, Zoom};
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::layout::TimelineLayout;
use super::target::TimelineTarget;
use crate::player::PlayerMessage;
use crate::player::menu::flight_of;
use crate::player::menu::popover::MenuAnchor;
use crate::player::selection::Selection;
use crate::widgets::context::send;

/// The distance that a pointer must move before a click becomes a drag.
const SLACK: f64 = 5.0;
/// The drag distance, in scene units, that gives the longest delay.
const LONGEST_PULL: f64 = 160.0;
/// The minimum width of a step, in scene units, after a click expands folded steps.
const OPENED_STEP: f64 = 24.0;

/// A message that is being dragged to the right.
#[derive(Clone, Copy)]
pub(super) struct DraggedMessage {
    pub(super) number: u32,
    pub(super) by: f64,
    /// The distance from the start of the drag to the drawing's right edge.
    room: f64,
}

impl DraggedMessage {
    pub(super) fn delay(self) -> Span {
        Ahead { start: 0.0, width: self.room.clamp(32.0, LONGEST_PULL) }.span(self.by)
    }
}

struct Finger {
    id: i32,
    from: f64,
    to: f64,
}

/// A drag in progress. It keeps its initial scene, because the shown scene changes during the drag.
struct Drag {
    scene: Rc<Scene>,
    target: Option<TimelineTarget>,
    fingers: Vec<Finger>,
}

pub(super) struct Gestures {
    pub(super) room: NodeRef,
    pub(super) drawing: NodeRef,
    pub(super) layout: RefCell<TimelineLayout>,
    pub(super) anchor: RefCell<Option<MenuAnchor>>,
    /// The number of the message whose arrow is under the pointer.
    pub(super) pointed: Cell<Option<u32>>,
    grab: RefCell<Option<Drag>>,
    /// Whether the last press became a drag, in which case the click that follows is ignored.
    has_moved: Cell<bool>,
    redraw: UseForceUpdateHandle,
}

impl PartialEq for Gestures {
    fn eq(&self, other: &Gestures) -> bool {
        std::ptr::eq(self, other)
    }
}

#[hook]
pub(super) fn use_gestures() -> Rc<Gestures> {
    let redraw = use_force_update();
    let gestures = use_memo((), |()| {
        let (room, drawing, layout, anchor, pointed, grab, has_moved) = Default::default();
        Gestures { room, drawing, layout, anchor, pointed, grab, has_moved, redraw }
    });
    use_effect_with(Rc::clone(&gestures), |gestures| {
        let (own, options) = (Rc::clone(gestures), EventListenerOptions::enable_prevent_default());
        let listen = |room: Element| {
            EventListener::new_with_options(&room, "wheel", options, move |event| {
                own.wheel(event.unchecked_ref())
            })
        };
        let listener = gestures.room.cast::<Element>().map(listen);
        move || drop(listener)
    });
    gestures
}

impl Gestures {
    /// Returns the scene and the pointer's position in scene coordinates.
    fn point(&self, event: &MouseEvent) -> Option<(Rc<Scene>, f64, f64)> {
        let (scene, place) = (
            self.layout.borrow().scene()?,
            self.drawing.cast::<Element>()?.get_bounding_client_rect(),
        );
        let scale = scene.frame.width / place.width();
        Some((
            scene,
            (f64::from(event.client_x()) - place.left()) * scale,
            (f64::from(event.client_y()) - place.top()) * scale,
        ))
    }

    /// Sets the zoom and redraws. Returns whether the zoom changed.
    pub(super) fn set_zoom(&self, zoom: Zoom) -> bool {
        let is_new = std::mem::replace(&mut self.layout.borrow_mut().zoom, zoom) != zoom;
        self.redraw.force_update();
        is_new
    }

    /// Zooms around the playhead, or around the centre if the playhead is not visible. `pan` is a
    /// fraction of the axis's length.
    pub(super) fn zoom_by(&self, factor: f64, pan: f64) {
        let (scene, run) = (self.layout.borrow().scene(), self.layout.borrow().run());
        let Some((scene, run)) = scene.zip(run) else { return };
        let (x, frame) = (scene.x(run.look().position()), &scene.frame);
        let x = if (frame.gutter..frame.width).contains(&x) { x } else { frame.width / 2.0 };
        self.set_zoom(scene.zoomed(factor, x, x - pan * frame.length()));
    }

    fn wheel(&self, event: &WheelEvent) {
        let Some((scene, x, _)) = self.point(event).filter(|(scene, ..)| !scene.frame.is_strip)
        else {
            return;
        };
        let scrolls = self
            .room
            .cast::<Element>()
            .is_some_and(|room| room.scroll_height() > room.client_height() + 1);
        let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { 32.0 };
        let (across, down) = (event.delta_x() * unit, event.delta_y() * unit);
        let zoom = if event.shift_key() || across.abs() > down.abs() {
            scene.zoomed(1.0, x, x - across - down)
        } else if scrolls && !event.ctrl_key() {
            return;
        } else {
            // Browsers report a touchpad pinch as small wheel deltas with Ctrl held.
            let turn = down / if event.ctrl_key() { 100.0 } else { 400.0 };
            scene.zoomed((-turn.clamp(-0.5, 0.5)).exp(), x, x)
        };
        if self.set_zoom(zoom) || event.ctrl_key() {
            event.prevent_default();
        }
    }

    pub(super) fn point_at(&self, event: &PointerEvent) {
        let pointed = match TimelineTarget::of(event) {
            Some(TimelineTarget::Arrow(number)) if event.type_() != "pointerleave" => Some(number),
            _ => None,
        };
        if self.pointed.replace(pointed) != pointed {
            self.redraw.force_update();
        }
    }

    pub(super) fn press(&self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let Some((scene, x, _)) = self.point(event) else { return };
        let others = match self.grab.take() {
            Some(grab) if !event.is_primary() => grab.fingers,
            _ => Vec::new(),
        };
        let mut fingers: Vec<_> =
            others.into_iter().map(|finger| Finger { from: finger.to, ..finger }).collect();
        let target = match TimelineTarget::of(event) {
            _ if !fingers.is_empty() => None,
            Some(TimelineTarget::Arrow(number)) if self.delay(number, Span::ZERO).is_some() => {
                Some(TimelineTarget::Grip(number))
            }
            target => target,
        };
        fingers.push(Finger { id: event.pointer_id(), from: x, to: x });
        self.has_moved.set(target == Some(TimelineTarget::Axis));
        self.grab.replace(Some(Drag { scene, target, fingers }));
        self.drag(event);
    }

    pub(super) fn drag(&self, event: &PointerEvent) {
        if event.buttons() == 0 {
            return;
        }
        let mut held = self.grab.borrow_mut();
        let Some(Drag { scene, target, fingers }) = held.as_mut() else { return };
        let finger = fingers.iter_mut().find(|finger| finger.id == event.pointer_id());
        let Some((finger, (_, x, _))) = finger.zip(self.point(event)) else { return };
        finger.to = x;
        if !self.has_moved.get() && (x - finger.from).abs() < SLACK {
            return;
        }
        self.has_moved.set(true);
        // Capturing fails only if the pointer is no longer active.
        let _ =
            self.room.cast::<Element>().map(|room| room.set_pointer_capture(event.pointer_id()));
        match (*target, &fingers[..]) {
            (Some(TimelineTarget::Axis), _) => {
                let step = (scene.step_at(x).round() as usize).min(scene.position);
                drop(held);
                send(PlayerMessage::Scrub(step));
            }
            (Some(TimelineTarget::Grip(_)), _) | (_, []) => self.redraw.force_update(),
            (_, [one]) => _ = self.set_zoom(scene.zoomed(1.0, one.from, one.to)),
            (_, [one, other, ..]) => {
                let [before, now] =
                    [one.from - other.from, one.to - other.to].map(|apart| apart.abs().max(24.0));
                self.set_zoom(scene.zoomed(
                    now / before,
                    one.from.midpoint(other.from),
                    one.to.midpoint(other.to),
                ));
            }
        }
    }

    pub(super) fn pulled(&self) -> Option<DraggedMessage> {
        let grab = self.grab.borrow();
        let Drag { scene, target: Some(TimelineTarget::Grip(number)), fingers } = grab.as_ref()?
        else {
            return None;
        };
        let Finger { from, to, .. } = fingers.first()?;
        (to - from >= SLACK).then(|| DraggedMessage {
            number: *number,
            by: to - from,
            room: scene.frame.width - from,
        })
    }

    /// Returns the message that delays a message, or `None` if the message is not in flight at the playhead.
    fn delay(&self, number: u32, by: Span) -> Option<PlayerMessage> {
        let flight = flight_of(&self.layout.borrow().run()?.look(), number)?;
        Some(PlayerMessage::Give(vec![Instruction::Do(Action::Delay(flight.at, by))], None))
    }

    pub(super) fn release(&self, event: &PointerEvent) {
        let delay = self.pulled().and_then(|pull| self.delay(pull.number, pull.delay()));
        self.cancel(event);
        delay.into_iter().for_each(send);
    }

    pub(super) fn cancel(&self, _: &PointerEvent) {
        self.grab.take();
        self.redraw.force_update();
    }

    pub(super) fn click(&self, event: &MouseEvent) {
        // A screen reader's click has no `pointerdown`, and its `detail` is 0.
        if self.has_moved.take() && event.detail() > 0 {
            return;
        }
        self.anchor.replace(MenuAnchor::of_click(event));
        if let Some(target) = TimelineTarget::of(event) {
            self.choose(target);
        } else if let Some((scene, x, y)) =
            self.point(event).filter(|(scene, x, _)| *x >= scene.frame.gutter)
        {
            let frame = &scene.frame;
            let lane = scene.lanes.iter().find(|lane| {
                frame.has(lane.node) && (lane.line - y).abs() <= (frame.lane / 2.0).min(28.0)
            });
            // A click between two steps goes to the earlier step.
            self.go(
                (scene.step_at(x + 3.0) as usize).min(scene.position),
                lane.map(|lane| Selection::Node(lane.node)),
            );
        }
    }

    pub(super) fn key(&self, event: &KeyboardEvent) {
        if let Some(target) = TimelineTarget::of(event)
            && matches!(event.key().as_str(), "Enter" | " ")
        {
            event.prevent_default();
            self.anchor.replace(MenuAnchor::of_key(event));
            self.choose(target);
        }
    }

    fn go(&self, step: usize, selection: Option<Selection>) {
        send(PlayerMessage::Seek(step));
        send(PlayerMessage::Select(selection));
    }

    fn choose(&self, target: TimelineTarget) -> Option<()> {
        let (scene, run) = (self.layout.borrow().scene()?, self.layout.borrow().run()?);
        let here = run.look().position();
        match target {
            TimelineTarget::Axis => {}
            TimelineTarget::Step(step) => self.go(step, Some(Selection::Step(step))),
            TimelineTarget::KeyMoment(step) => self.go(step, None),
            TimelineTarget::Name(node) => self.go(here, Some(Selection::Node(node))),
            TimelineTarget::Grip(number) => self.go(here, Some(Selection::Message(number))),
            TimelineTarget::Arrow(number) => {
                match scene.arrows.iter().find(|arrow| arrow.number == number) {
                    Some(arrow) => self.go(arrow.step, Some(Selection::Step(arrow.step))),
                    None => self.go(scene.position, Some(Selection::Message(number))),
                }
            }
            TimelineTarget::Timer(nth) => {
                let tick = scene.timers.get(nth)?;
                self.go(here, Some(Selection::Timer { node: tick.node, name: tick.timer.clone() }));
            }
            TimelineTarget::Hinge(node) => {
                let folded = &mut self.layout.borrow_mut().folded;
                folded.retain(|other| *other != node);
                folded.extend(scene.frame.has(node).then_some(node));
                self.redraw.force_update();
            }
            TimelineTarget::Folded(first, last) => {
                self.set_zoom(Zoom::Steps(
                    first as f64,
                    (last as f64).min(first as f64 + scene.frame.length() / OPENED_STEP),
                ));
            }
        }
        Some(())
    }
}
