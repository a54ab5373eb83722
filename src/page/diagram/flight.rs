//! Messages in flight, which can be dragged to delay them, and timers.

use std::rc::Rc;

use yew::prelude::*;

use super::shapes::{curve, near, pill, px, shift, tip, unread};
use super::{Acts, Words};
use crate::engine::Instruction;
use crate::kernel::{Action, Span};
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::scene::{Ahead, Flight, TimerTick, duration};
use crate::words::diagram::fill;

#[derive(Properties, PartialEq)]
pub(super) struct FlightItemProps {
    pub(super) flight: Rc<Flight>,
    pub(super) ahead: Ahead,
    pub(super) selected: bool,
    pub(super) words: Words,
    pub(super) id: AttrValue,
    pub(super) acts: Acts,
}

#[derive(Clone, Copy, PartialEq)]
struct Drag {
    /// The number of the message. Its element goes to another one when it has arrived.
    number: u32,
    began: f64,
    by: f64,
}

/// A pointer that moves less than this clicks instead of dragging.
const SLACK: f64 = 4.0;

/// The delay for a drag by this many pixels.
fn later(flight: &Flight, ahead: &Ahead, by: f64) -> Span {
    ahead.span(flight.end.0 + by).minus(ahead.span(flight.end.0))
}

#[component]
pub(super) fn FlightItem(props: &FlightItemProps) -> Html {
    let FlightItemProps { flight, ahead, selected, words, id, acts } = props;
    let drag = use_state(|| None::<Drag>);
    let number = flight.number;
    let is_its_own = move |drag: &Drag| drag.number == number;
    let selection = Selection::Message(number);
    let onkeydown = acts.on_key(selection.clone());
    let onpointerdown = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            let target = event.target_dyn_into::<web_sys::Element>();
            if let Some(flight) = target.and_then(|it| it.closest(".diagram-flight").ok().flatten())
            {
                // Without capture, a fast drag ends when it leaves the arrow.
                let _ = flight.set_pointer_capture(event.pointer_id());
            }
            drag.set(Some(Drag { number, began: f64::from(event.client_x()), by: 0.0 }));
        })
    };
    let onpointermove = {
        let drag = drag.clone();
        Callback::from(move |event: PointerEvent| {
            if let Some(Drag { began, .. }) = drag.filter(is_its_own) {
                let by = (f64::from(event.client_x()) - began).max(0.0);
                drag.set(Some(Drag { number, began, by }));
            }
        })
    };
    let onpointerup = {
        let (drag, acts) = (drag.clone(), acts.clone());
        let (flight, ahead) = (Rc::clone(flight), *ahead);
        Callback::from(move |event: PointerEvent| {
            let ended = drag.filter(is_its_own);
            drag.set(None);
            let Some(Drag { began, .. }) = ended else { return };
            let by = f64::from(event.client_x()) - began;
            let delay = later(&flight, &ahead, by);
            if by.abs() < SLACK {
                acts.select(Selection::Message(flight.number));
            } else if by > 0.0 && !delay.is_zero() {
                let later = Instruction::Do(Action::Delay(flight.at, delay));
                acts.act.emit(Act::Give(vec![later], None));
            }
        })
    };
    let onpointercancel = {
        let drag = drag.clone();
        Callback::from(move |_: PointerEvent| drag.set(None))
    };
    let drag = drag.filter(is_its_own);
    let class = classes!(
        "diagram-flight",
        flight.colour,
        selected.then_some("diagram-chosen"),
        flight.deliverable.is_err().then_some("diagram-held"),
        drag.is_some().then_some("diagram-dragged"),
    );
    let by = drag.map_or(0.0, |drag| drag.by);
    let to = (flight.end.0 + by, flight.end.1);
    html! {
        <g {class} {onpointerdown} {onpointermove} {onpointerup} {onpointercancel}>
            { course(flight, to) }
            <g id={id.clone()} class="diagram-handle" role="button" tabindex="0"
                aria-pressed={selected.to_string()} transform={shift(to.0, to.1)} {onkeydown}>
                <title>{ flight.name.clone() }</title>
                <circle class="diagram-hit" r="13" />
                <circle class="diagram-grip" r="8" />
                <path class="diagram-grip-sign" d="M-3.5 -3l3 3l-3 3m4 -6l3 3l-3 3" />
            </g>
            if by >= SLACK {
                { dragged(flight, ahead, *words, to, by) }
            } else {
                { pill(&flight.label) }
            }
        </g>
    }
}

/// Solid up to now, faint from here on.
fn course(flight: &Flight, to: (f64, f64)) -> Html {
    let waits = flight.route.end.0 < flight.end.0;
    let route =
        if waits { flight.route } else { flight.route.ending_at((to.0, flight.route.end.1)) };
    let now = route.part_before(flight.now.0);
    html! {
        <>
            <path class="diagram-reach" d={curve(&route, 0.0, 1.0)} />
            <path class="diagram-come" d={curve(&route, 0.0, now)} />
            <path class="diagram-to-go" d={curve(&route, now, 1.0)} />
            { tip(&route, if waits { 0.0 } else { 8.0 }) }
            { unread(&route, to.0) }
        </>
    }
}

/// The new delay, beside the handle.
fn dragged(flight: &Flight, ahead: &Ahead, words: Words, to: (f64, f64), by: f64) -> Html {
    let said = fill(words.later_by, &[&format!("+{}", duration(later(flight, ahead, by)))]);
    html! {
        <text class="diagram-later" x={px(to.0)} y={px(to.1 - 16.0)} text-anchor="middle">{ said }</text>
    }
}

#[derive(PartialEq)]
pub(super) struct TimerItem {
    pub(super) tick: Rc<TimerTick>,
    pub(super) selected: bool,
    pub(super) id: AttrValue,
    pub(super) acts: Acts,
}

impl TimerItem {
    pub(super) fn draw(&self) -> Html {
        let TimerItem { tick, selected, id, acts } = self;
        let selection = Selection::Timer { node: tick.node, name: tick.timer.clone() };
        let onkeydown = acts.on_key(selection.clone());
        let onclick = {
            let acts = acts.clone();
            Callback::from(move |_| acts.select(selection.clone()))
        };
        let (x, y) = tick.at;
        let class = classes!(
            "diagram-timer",
            selected.then_some("diagram-chosen"),
            tick.held.map(|_| "diagram-held")
        );
        html! {
            <g {class} transform={shift(x, y)}>
                <g id={id.clone()} class="diagram-handle" role="button" tabindex="0"
                    aria-pressed={selected.to_string()} {onclick} {onkeydown}>
                    <title>{ tick.name.clone() }</title>
                    <rect class="diagram-hit" x="-13" y="-13" width="26" height="26" />
                    <path class="diagram-ring" d="M-6.5 0a6.5 6.5 0 0 1 13 0a6.5 6.5 0 0 1-13 0M0-3.6V0l2.6 1.8" />
                </g>
                { near(&tick.label, tick.at, "diagram-timer-text") }
            </g>
        }
    }
}
