//! Handles mouse, touch and keyboard input on the stage. A touch slows or stops playback, so that
//! the user need not catch a moving envelope twice.
//!
//! A tap opens a menu. Dragging an envelope along its wire delays it, onto its receiver delivers
//! it, and anywhere else loses it. A stroke cuts the wires that it crosses, or partitions the
//! machines on its two sides.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_engine::run::partition::Partition;
use faultline_kernel::NodeId;
use faultline_pictures::stage::Point;
use web_sys::Element;
use yew::prelude::*;

use super::menu;
use super::motion::{Frame, Motion};
use crate::player::PlayerMessage;
use crate::player::flow::Hold;
use crate::player::free_play::moves::FreePlayMessage;
use crate::player::menu::popover::MenuAnchor;
use crate::widgets::context::send;

/// The distance that a pointer must move before a tap becomes a drag.
const SLACK: f64 = 12.0;
/// The distance between the mouse and an envelope within which playback slows down.
const NEAR: f64 = 56.0;
/// The length above which a stroke between machines of one kind is a partition, even if it misses some wires.
const WALL: f64 = 110.0;

/// An element of the stage that can be clicked or tapped.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Target {
    Node(NodeId),
    Message(u32),
    /// An index into the layout's wires.
    Wire(usize),
    /// An index into the picture's walls (partitions).
    Wall(usize),
    /// The button that lets a node run its next statement.
    Turn(NodeId),
}

impl Target {
    pub(super) fn code(self) -> String {
        match self {
            Target::Node(node) => format!("n{}", node.0),
            Target::Message(number) => format!("m{number}"),
            Target::Wire(nth) => format!("w{nth}"),
            Target::Wall(nth) => format!("p{nth}"),
            Target::Turn(node) => format!("t{}", node.0),
        }
    }

    fn of(event: &Event) -> Option<Target> {
        let code = event
            .target_dyn_into::<Element>()?
            .closest("[data-target]")
            .ok()??
            .get_attribute("data-target")?;
        match code.split_at_checked(1)? {
            ("n", node) => node.parse().ok().map(NodeId).map(Target::Node),
            ("t", node) => node.parse().ok().map(NodeId).map(Target::Turn),
            ("m", number) => number.parse().ok().map(Target::Message),
            ("p", nth) => nth.parse().ok().map(Target::Wall),
            (_, nth) => nth.parse().ok().map(Target::Wire),
        }
    }

    /// Wraps the target's drawing in a button. One listener on the stage handles all buttons.
    /// `is_next` marks the target that a task asks for.
    pub(super) fn button(self, class: String, label: String, drawn: Html, is_next: bool) -> Html {
        html! {
            <g {class} data-target={self.code()} role="button" tabindex="0" aria-haspopup={(!matches!(self, Target::Turn(_))).then_some("true")}
                data-next={is_next.then_some("")}>
                <title>{ label }</title>
                { drawn }
            </g>
        }
    }
}

#[derive(Clone, Copy)]
struct PointerPress {
    target: Option<Target>,
    from: Point,
    /// The pointer's position, once it has moved further than `SLACK`.
    to: Option<Point>,
}

pub struct Touch {
    pub(super) drawing: NodeRef,
    /// The target whose menu is open.
    pub(super) open: Cell<Option<Target>>,
    pub(super) anchor: RefCell<Option<MenuAnchor>>,
    press: Cell<Option<PointerPress>>,
    /// The last press, for the click that follows it.
    released: Cell<Option<PointerPress>>,
    /// The mouse's position on the stage. `None` for touch input.
    mouse: Cell<Option<Point>>,
    /// The step at which time was stopped.
    step: Cell<usize>,
    motion: Rc<RefCell<Motion>>,
    redraw: UseForceUpdateHandle,
}

impl Touch {
    pub(super) fn new(motion: Rc<RefCell<Motion>>, redraw: UseForceUpdateHandle) -> Touch {
        let (drawing, open, anchor, press, released, mouse, step) = Default::default();
        Touch { drawing, open, anchor, press, released, mouse, step, motion, redraw }
    }

    /// Closes the menu if the run has moved to another step. During playback, the menu stays open
    /// while the run continues slowly.
    pub(super) fn forget_unless_at(&self, step: usize, is_playing: bool) {
        if self.step.replace(step) != step && !is_playing {
            self.open.set(None);
        }
    }

    /// Returns how playback is slowed or stopped by an open menu, a gesture in progress, or a mouse
    /// near an envelope.
    pub(super) fn hold(&self, frame: &Frame) -> Option<Hold> {
        let touched = self.press.get().filter(|press| press.target.is_some() || press.to.is_some());
        match self.open.get().map(Some).or(touched.map(|press| press.target)) {
            Some(Some(Target::Message(_))) => Some(Hold::Stop),
            Some(_) => Some(Hold::Slow),
            None => {
                let (x, y) = self.mouse.get()?;
                let mut quick = frame
                    .envelopes
                    .iter()
                    .filter(|moving| !moving.is_dot && moving.envelope.is_quick());
                quick
                    .any(|moving| (moving.at.0 - x).hypot(moving.at.1 - y) < NEAR)
                    .then_some(Hold::Near)
            }
        }
    }

    pub(super) fn leave(&self, _: &PointerEvent) {
        self.mouse.set(None);
    }

    /// Returns the position to which an envelope is being dragged.
    pub(super) fn pulled(&self, number: u32) -> Option<Point> {
        self.press.get().filter(|it| it.target == Some(Target::Message(number)))?.to
    }

    /// Returns the ends of the stroke that is being drawn.
    pub(super) fn stroke(&self) -> Option<[Point; 2]> {
        let press =
            self.press.get().filter(|it| matches!(it.target, None | Some(Target::Wire(_))))?;
        Some([press.from, press.to?])
    }

    fn point(&self, event: &MouseEvent) -> Point {
        let Some(drawing) = self.drawing.cast::<Element>() else { return (0.0, 0.0) };
        let place = drawing.get_bounding_client_rect();
        let scale = self.motion.borrow().layout.size.0 / place.width();
        (
            (f64::from(event.client_x()) - place.left()) * scale,
            (f64::from(event.client_y()) - place.top()) * scale,
        )
    }

    /// Records the step at which the user touched the stage. If a touched envelope has already
    /// arrived, rewinds to when it was in flight, so that the run branches there.
    fn stop_time(&self, target: Option<Target>) {
        let motion = self.motion.borrow();
        let has_arrived = |number| !motion.now.envelope(number).is_some_and(|it| it.is_under_way());
        let is_caught = matches!(target, Some(Target::Message(number)) if has_arrived(number));
        let (now, shown) = (motion.now.moment.step, motion.shown);
        self.step.set(if is_caught { shown.min(now.saturating_sub(1)) } else { now });
        drop(motion);
        if is_caught || shown != now {
            send(PlayerMessage::Seek(self.step.get()));
        }
        self.redraw.force_update();
    }

    pub(super) fn press(&self, event: &PointerEvent) {
        let (target, from) = (Target::of(event), self.point(event));
        self.press.set((event.is_primary() && event.button() == 0).then_some(PointerPress {
            target,
            from,
            to: None,
        }));
        if target.is_some() {
            self.stop_time(target);
        }
    }

    pub(super) fn drag(&self, event: &PointerEvent) {
        self.mouse.set((event.pointer_type() != "touch").then(|| self.point(event)));
        if event.buttons() == 0 {
            return;
        }
        let Some(press) = self.press.get() else { return };
        let to = self.point(event);
        if press.to.is_some() || (to.0 - press.from.0).hypot(to.1 - press.from.1) > SLACK {
            // Capturing fails only if the pointer is no longer active.
            let _ =
                self.drawing.cast::<Element>().map(|it| it.set_pointer_capture(event.pointer_id()));
            self.press.set(Some(PointerPress { to: Some(to), ..press }));
            self.show(None);
        }
    }

    pub(super) fn release(&self, _: &PointerEvent) {
        let gesture = self.gesture();
        self.released.set(self.press.take());
        gesture.into_iter().for_each(send);
        self.redraw.force_update();
    }

    pub(super) fn cancel(&self, _: &PointerEvent) {
        self.press.set(None);
        self.redraw.force_update();
    }

    fn gesture(&self) -> Option<PlayerMessage> {
        let (motion, press) = (self.motion.borrow(), self.press.get()?);
        if let Some(Target::Message(number)) = press.target {
            return Some(menu::for_pull(&motion, motion.now.envelope(number)?, press.to?).message);
        }
        let [from, to] = self.stroke()?;
        let crossed =
            motion.layout.wires.iter().filter(|it| !it.is_spoke && it.is_crossed(from, to));
        let crossed: Vec<_> = crossed.flat_map(|it| it.directions()).collect();
        let wall = motion.layout.divided([from, to], &motion.survey.cast.machines);
        // A stroke is a partition if it is long and separates machines of one kind, or if it
        // crosses several wires that include every wire between the two sides.
        let is_meant = |wall: &Partition| {
            let kind = |node| motion.survey.cast.kind(node);
            let parts_kin = wall.cuts().any(|(one, other)| kind(one) == kind(other));
            let wires = motion.layout.wires.iter().flat_map(|it| it.directions());
            let mut walled = wires.filter(|(one, other)| wall.separates(*one, *other));
            parts_kin && (to.0 - from.0).hypot(to.1 - from.1) > WALL
                || crossed.len() > 2 && walled.all(|it| crossed.contains(&it))
        };
        let links = wall.filter(is_meant).map_or_else(|| crossed.clone(), |it| it.cuts().collect());
        menu::faults(&motion).cut(links.into_iter())
    }

    pub(super) fn click(&self, event: &MouseEvent) {
        self.anchor.replace(MenuAnchor::of_click(event));
        // A screen reader's click has no `pointerdown`, and its `detail` is 0.
        let is_by_pointer = event.detail() > 0;
        match self.released.take() {
            Some(PointerPress { to: Some(_), .. }) if is_by_pointer => {}
            Some(PointerPress { target: Some(target), .. }) if is_by_pointer => {
                self.show(Some(target))
            }
            _ => self.choose(Target::of(event)),
        }
    }

    pub(super) fn key(&self, event: &KeyboardEvent) {
        if let Some(target) = Target::of(event)
            && matches!(event.key().as_str(), "Enter" | " ")
        {
            event.prevent_default();
            self.anchor.replace(MenuAnchor::of_key(event));
            self.choose(Some(target));
        }
    }

    fn choose(&self, target: Option<Target>) {
        if target.is_some() {
            self.stop_time(target);
        }
        self.show(target);
    }

    fn show(&self, menu: Option<Target>) {
        // A statement's button has only one action, so it needs no menu.
        if let Some(Target::Turn(node)) = menu {
            self.open.set(None);
            return send(FreePlayMessage::Turn(node));
        }
        self.open.set(menu);
        self.redraw.force_update();
    }

    pub(super) fn close(&self) {
        self.mouse.set(None);
        self.show(None);
    }
}
