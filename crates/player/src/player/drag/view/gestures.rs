//! Handles mouse, touch and keyboard input on a fault.
//!
//! Any element with `data-fault` can be dragged. Clicking an element of the class `takes` picks its
//! fault up without a drag; taps and keys then move the fault. The listeners are on the window,
//! since a drag crosses the whole screen.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_pictures::scene::Point;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::timers::callback::Interval;
use gloo::utils::{document, document_element};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::ground::GroundLayout;
use super::stage_code;
use crate::player::diagram::shapes::px;
use crate::player::drag::DragMessage;
use crate::player::drag::held::{FaultAim, FaultSource, HeldFault};
use crate::widgets::context::send;

/// The distance in pixels that a pointer must move before a tap becomes a drag.
const SLACK: f64 = 8.0;
/// The distance in pixels that a fault must be dragged to remove it from the run.
const OUT: f64 = 70.0;
/// The vertical distance in pixels within which a dragged fault stays on its lane.
const SIDEWAYS: f64 = 22.0;
/// The margin around the lanes, in pixels, within which a pointer still counts as over them.
const MARGIN: f64 = 36.0;
/// The window width, in pixels, per step shown on the timeline.
const STEP_WIDTH: i32 = 18;
const SCROLL_EVERY_MS: u32 = 280;

#[derive(Clone, Copy)]
struct FaultPress {
    /// The source of the pressed fault, or `None` if a fault is already held.
    source: Option<FaultSource>,
    from: Point,
    /// The pointer's position, once it has moved further than `SLACK`.
    to: Option<Point>,
}

#[derive(Default)]
pub(super) struct DragGestures {
    /// The element around the lanes, and their layout.
    pub(super) room: NodeRef,
    pub(super) layout: RefCell<Option<Rc<GroundLayout>>>,
    /// The label that follows the pointer.
    pub(super) chip: NodeRef,
    held: RefCell<Option<Rc<HeldFault>>>,
    /// A goal's fault before it is picked up. Its lanes are already visible then.
    pub(super) resting: RefCell<Option<Rc<HeldFault>>>,
    /// Whether the run of a goal's attempt has the place of its lanes.
    pub(super) shows_attempt: Cell<bool>,
    press: Cell<Option<FaultPress>>,
    /// Whether the last press moved or aimed a fault, in which case the click that follows is ignored.
    is_press_used: Cell<bool>,
    /// Whether a screen reader has made the last press, which then points at nothing.
    is_virtual_press: Cell<bool>,
}

impl PartialEq for DragGestures {
    fn eq(&self, other: &DragGestures) -> bool {
        std::ptr::eq(self, other)
    }
}

#[hook]
pub(super) fn use_drag_gestures(held: &Option<Rc<HeldFault>>) -> Rc<DragGestures> {
    let gestures = use_memo((), |()| DragGestures::default());
    gestures.held.replace(held.clone());
    use_effect_with(Rc::clone(&gestures), |gestures| {
        let listen = |name: &'static str, handle: fn(&DragGestures, &Event)| {
            let gestures = Rc::clone(gestures);
            let options =
                EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
            EventListener::new_with_options(&gloo::utils::window(), name, options, move |event| {
                handle(&gestures, event)
            })
        };
        let listeners = [
            listen("pointerdown", |own, event| own.press(event.unchecked_ref())),
            listen("pointermove", |own, event| own.drag(event.unchecked_ref())),
            listen("pointerup", |own, event| own.release(event.unchecked_ref(), DragMessage::Drop)),
            listen("pointercancel", |own, event| {
                own.release(event.unchecked_ref(), DragMessage::Cancel)
            }),
            listen("click", |own, event| own.click(event.unchecked_ref())),
            listen("keydown", |own, event| own.key(event.unchecked_ref())),
        ];
        move || drop(listeners)
    });
    use_effect_with(held.is_some().then(|| Rc::clone(&gestures)), |gestures| {
        let timer = gestures.clone().map(|own| Interval::new(SCROLL_EVERY_MS, move || own.rest()));
        move || drop(timer)
    });
    gestures
}

pub(super) fn room_for_steps() -> usize {
    (document_element().client_width() / STEP_WIDTH) as usize
}

fn point(event: &MouseEvent) -> Point {
    (event.client_x().into(), event.client_y().into())
}

fn distance(one: Point, other: Point) -> f64 {
    (one.0 - other.0).hypot(one.1 - other.1)
}

/// Recognises the `pointerdown` that TalkBack sends with a double tap. Safari's real mouse has no pressure either.
fn is_from_talkback(event: &PointerEvent) -> bool {
    let agent = gloo::utils::window().navigator().user_agent().unwrap_or_default();
    agent.contains("Android") && event.pointer_type() == "mouse" && event.pressure() == 0.0
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

fn source_of(event: &Event, selector: &str) -> Option<FaultSource> {
    FaultSource::parse(&closest(event, selector)?.get_attribute("data-fault")?)
}

impl DragGestures {
    fn held(&self) -> Option<Rc<HeldFault>> {
        self.held.borrow().clone()
    }

    /// Returns whether the drag that picked the fault up is still in progress.
    pub(super) fn is_dragging(&self) -> bool {
        self.press.get().is_some_and(|press| press.source.is_some() && press.to.is_some())
    }

    fn take(&self, source: FaultSource) {
        if source == FaultSource::Goal {
            self.held.replace(self.resting.borrow().clone());
        } else {
            self.layout.take();
        }
        send(DragMessage::Take(source, room_for_steps()));
    }

    /// Picks up a goal's fault if the event's target is the goal's lanes. Returns whether the fault
    /// was picked up.
    fn take_from_ground(&self, event: &Event) -> bool {
        let is_taken = self.held().is_none() && closest(event, ".hand-ground").is_some();
        if is_taken {
            self.take(FaultSource::Goal);
        }
        is_taken
    }

    fn press(&self, event: &PointerEvent) {
        if !event.is_primary() || event.button() != 0 {
            // Two fingers zoom the timeline, even if the first is on a fault.
            self.press.set(self.press.get().filter(|press| press.to.is_some()));
            return;
        }
        self.is_virtual_press.set(is_from_talkback(event));
        if self.is_virtual_press.get() {
            return;
        }
        // A mouse is precise, so a click on a goal's lane also drops the fault. A tap only aims it.
        let is_precise = event.pointer_type() == "mouse" && !self.shows_attempt.get();
        let is_try = self.take_from_ground(event) && is_precise;
        let aims = self.held().is_some() && closest(event, ".hand-ground, .stage-place").is_some();
        let source = if aims { None } else { source_of(event, "[data-fault]") };
        self.is_press_used.set(aims);
        self.press.set((aims || source.is_some()).then(|| FaultPress {
            source,
            from: point(event),
            to: is_try.then(|| point(event)),
        }));
        if aims {
            // Keep the stage's own gesture handlers from seeing this press.
            event.stop_propagation();
            self.aim(point(event));
        }
    }

    fn drag(&self, event: &PointerEvent) {
        let Some(press) = self.press.get() else { return };
        // Keep the timeline from panning.
        event.stop_propagation();
        let to = point(event);
        if !event.is_primary() || press.to.is_none() && distance(press.from, to) < SLACK {
            return;
        }
        self.press.set(Some(FaultPress { to: Some(to), ..press }));
        self.is_press_used.set(true);
        match press.source {
            Some(source) if press.to.is_none() => self.take(source),
            _ => self.aim(to),
        }
    }

    /// Scrolls while the pointer rests at an edge, and keeps the fault under the pointer.
    fn rest(&self) {
        let Some((press, held)) = self.press.get().zip(self.held()) else { return };
        let pointer = press.to.unwrap_or(press.from);
        self.aim(pointer);
        let edge = self.on_ground(pointer).and_then(|(layout, (x, _))| layout.edge(x));
        if let Some(later) = edge.filter(|later| held.can_scroll(*later)) {
            send(DragMessage::Scroll { later });
        }
    }

    fn release(&self, event: &PointerEvent, message: DragMessage) {
        if !event.is_primary() {
            return;
        }
        // A fast drag may have made its last move before the lanes were drawn, so aim once more.
        if self.is_dragging() && self.held().is_some_and(|held| held.aim == FaultAim::Nothing) {
            self.aim(point(event));
        }
        if self.press.take().is_some_and(|press| press.to.is_some()) {
            send(message);
        }
    }

    fn click(&self, event: &MouseEvent) {
        // A click from a key or from most screen readers has no `pointerdown`, and its `detail` is 0.
        let is_by_pointer = !self.is_virtual_press.take() && event.detail() > 0;
        if self.is_press_used.take() && is_by_pointer {
            event.stop_propagation();
        } else if let Some(source) = source_of(event, ".takes") {
            self.take(source);
            if !is_by_pointer && matches!(source, FaultSource::Tray(_) | FaultSource::Goal) {
                send(DragMessage::Nudge { later: true });
            }
        } else if self.held().is_some_and(|held| held.aim.spot().is_some())
            && closest(event, ".transport .primary").is_some()
        {
            event.stop_propagation();
            send(DragMessage::Drop);
        }
    }

    fn key(&self, event: &KeyboardEvent) {
        // In a presentation, Enter turns the slide.
        if event.key() == "Enter"
            && closest(event, ".present").is_none()
            && self.take_from_ground(event)
        {
            event.stop_propagation();
            return send(DragMessage::Nudge { later: true });
        }
        let Some(held) = self.held() else { return };
        let beside = |below| {
            let spot =
                held.aim.spot().and_then(|from| self.layout.borrow().as_ref()?.beside(from, below));
            DragMessage::Aim(spot.map_or(held.aim, FaultAim::Timeline))
        };
        let message = match event.key().as_str() {
            _ if event.alt_key() || event.ctrl_key() || event.meta_key() => return,
            "ArrowLeft" => DragMessage::Nudge { later: false },
            "ArrowRight" => DragMessage::Nudge { later: true },
            "ArrowUp" => beside(false),
            "ArrowDown" => beside(true),
            "Enter" | " " if closest(event, "button, a, summary").is_none() => DragMessage::Drop,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        send(message);
    }

    /// Converts a pointer's position to layout units. Returns `None` if the pointer is not over the lanes.
    fn on_ground(&self, (x, y): Point) -> Option<(Rc<GroundLayout>, Point)> {
        let (layout, room) = (self.layout.borrow().clone()?, self.room.cast::<Element>()?);
        let area = room.get_bounding_client_rect();
        // Account for the CSS zoom of a presentation.
        let scale = f64::from(room.client_width()) / area.width() / layout.factor;
        let is_over = (area.left()..area.right() + MARGIN).contains(&x)
            && (area.top() - MARGIN..area.bottom() + MARGIN).contains(&y);
        is_over.then(|| (layout, ((x - area.left()) * scale, (y - area.top()) * scale)))
    }

    fn aim(&self, pointer: Point) {
        let Some((press, held)) = self.press.get().zip(self.held()) else { return };
        if let Some(chip) = self.chip.cast::<HtmlElement>() {
            // The Content-Security-Policy forbids a `style` attribute.
            chip.style().set_css_text(&format!(
                "translate:{}px {}px",
                px(pointer.0),
                px(pointer.1)
            ));
        }
        let sliding_from = press.to.and(held.aim.spot());
        let on_stage = || {
            let under = document().element_from_point(pointer.0 as f32, pointer.1 as f32)?;
            let code = under.closest(".s-target").ok()??.get_attribute("data-target")?;
            held.on_stage.iter().copied().find(|spot| stage_code(spot) == code)
        };
        // Removing the fault may rearrange the lanes. A fault that is dragged sideways stays on its
        // node's lane.
        let is_sideways = matches!(press.source, Some(FaultSource::Step(_)))
            && (pointer.1 - press.from.1).abs() < SIDEWAYS;
        let on_timeline =
            self.on_ground(pointer).and_then(|(layout, (x, y))| match held.home().spot() {
                Some(home) if is_sideways && !held.fault.hits_messages() => {
                    layout.nearest((x, layout.lane_of(home)), None)
                }
                _ => layout.nearest((x, y), sliding_from),
            });
        // A phone's tray lies over the closed lanes. They open when the drag goes down, not on its way up to the stage.
        let is_leaving_tray = self.is_dragging()
            && held.keeps_lanes_closed()
            && self.on_ground(press.from).is_some()
            && pointer.1 < press.from.1 + SIDEWAYS;
        let aim = match on_timeline.filter(|_| !is_leaving_tray) {
            Some(spot) => FaultAim::Timeline(spot),
            None if held.is_from_run() && distance(press.from, pointer) > OUT => FaultAim::Out,
            None => on_stage().map_or(held.home(), FaultAim::Stage),
        };
        if aim != held.aim {
            send(DragMessage::Aim(aim));
        }
    }
}
