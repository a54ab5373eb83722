//! The time axis: its times and folds, the future, and the playhead, which can be dragged.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::item::list;
use super::shapes::{activates, near, px, shift, way};
use super::{Acts, Words, lane};
use crate::page::state::Act;
use crate::scene::{Break, Scene};
use crate::words::diagram::fill;

/// Draws what stays while the content scrolls: the lanes, and the future with its scale.
pub(super) fn ground(scene: &Scene, words: Words) -> Html {
    let frame = &scene.frame;
    let lanes = scene.lanes.iter().filter(|lane| frame.has(lane.node));
    let moments =
        scene.moments.iter().map(|it| near(&it.label, (-scene.shift, 0.0), "diagram-time"));
    let ahead = frame.width - frame.playhead;
    html! {
        <g aria-hidden="true">
            if frame.is_strip {
                { rail(scene) }
            } else {
                <rect class="diagram-ahead" x={px(frame.playhead)} width={px(ahead)} height={px(frame.height)} />
                { list(moments) }
                if ahead > 100.0 && frame.lane > 60.0 {
                    <text class="diagram-ahead-title" x={px(frame.playhead + 8.0)} y="14">
                        { format!("{} →", words.under_way) }
                    </text>
                }
                { list(lanes.map(|it| lane::line(it, scene.shift, frame))) }
            }
        </g>
    }
}

/// Draws a strip's rail, with a stem to each name.
fn rail(scene: &Scene) -> Html {
    let (frame, y) = (&scene.frame, scene.frame.rail());
    let marks = scene.marks.iter().map(|mark| (mark.at.0, &mark.label));
    let mut stems = String::new();
    for (x, label) in marks.chain(scene.flags.iter().map(|flag| (flag.x, &flag.label))) {
        if let Some(label) = label {
            // A name that stands aside is reached along the rail.
            let aside = x.max(label.room.x + 2.0).min(label.room.x + label.room.w - 2.0);
            let (x, aside) = (x + scene.shift, aside + scene.shift);
            let [bend, end] = [5.0, 11.0].map(|by: f64| y + by.copysign(label.room.y - y));
            for pair in [(x, y), (x, bend), (aside, bend), (aside, end)].windows(2) {
                stems += &way(pair[0], pair[1]);
            }
        }
    }
    html! {
        <>
            <path class="diagram-rail" d={way((frame.start(), y), (frame.width - frame.reserve, y))} />
            <path class="diagram-rail diagram-gone" d={way((frame.start(), y), (frame.playhead, y))} />
            <path class="diagram-stems" d={stems} />
        </>
    }
}

pub(super) fn times(scene: &Scene) -> Html {
    let labelled = scene.ticks.iter().filter(|tick| tick.label.is_some());
    list(labelled.map(|tick| near(&tick.label, (0.0, 0.0), "diagram-time")))
}

pub(super) fn playhead(scene: &Scene) -> Html {
    let x = scene.frame.playhead - scene.shift;
    html! { <path class="diagram-playhead" d={way((x, 1.0), (x, scene.frame.axis + 3.0))} /> }
}

/// Makes a callback for events of which only some lead to an act.
fn listener<E>(act: &Callback<Act>, read: impl Fn(E) -> Option<Act> + 'static) -> Callback<E> {
    let act = act.clone();
    Callback::from(move |event| read(event).into_iter().for_each(|it| act.emit(it)))
}

/// Draws the handle of the playhead. Except on a strip, it has the time and takes the focus.
pub(super) fn knob(scene: &Scene, act: &Callback<Act>) -> Html {
    let transform = shift(scene.frame.playhead, scene.frame.axis);
    if scene.frame.is_strip {
        // A ring, so that the sign of the current step shows through.
        let transform = shift(scene.frame.playhead, scene.frame.rail());
        return html! { <circle class="diagram-thumb" {transform} r="7.5" /> };
    }
    let (step, w) = (scene.position, scene.frame.knob(&scene.now).w);
    let onkeydown = listener(act, move |event| activates(&event).then_some(Act::Seek(step)));
    html! {
        <g class="diagram-tick diagram-now" role="button" tabindex="0" aria-current="step" {transform} {onkeydown}>
            <title>{ scene.ticks.last().map(|tick| tick.name.clone()).unwrap_or_default() }</title>
            <rect class="diagram-hit" x={px(-w / 2.0 - 3.0)} y="-3" width={px(w + 6.0)} height="24" rx="8" />
            <rect x={px(-w / 2.0)} y="3" width={px(w)} height="17" rx="6" />
            <text y="16" text-anchor="middle">{ scene.now.clone() }</text>
        </g>
    }
}

/// Draws the area in which dragging seeks: the axis, or all of a strip.
#[hook]
pub(super) fn use_slider(scene: &Rc<Scene>, act: &Callback<Act>, words: Words) -> Html {
    // A drag keeps the scale that it began on, since the content may scroll under the pointer.
    let grabbed = use_mut_ref(|| None::<Rc<Scene>>);
    let (frame, scene) = (scene.frame, Rc::clone(scene));
    let seek = listener(act, move |event: PointerEvent| {
        let area = event.target_dyn_into::<Element>()?;
        let begins = event.type_() == "pointerdown" && event.button() == 0;
        if begins {
            area.set_pointer_capture(event.pointer_id()).ok()?;
            grabbed.replace(Some(Rc::clone(&scene)));
        } else if !area.has_pointer_capture(event.pointer_id()) {
            return None;
        }
        // The page may be zoomed.
        let place = area.get_bounding_client_rect();
        let x = (f64::from(event.client_x()) - place.left()) / place.width() * frame.width;
        let step = grabbed.borrow().as_ref()?.step_at(x);
        (begins || step != scene.position).then_some(Act::Drag(step))
    });
    let top = if frame.is_strip { 0.0 } else { frame.axis };
    html! {
        <rect class="diagram-slider" aria-hidden="true" y={px(top)} width={px(frame.width)}
            height={px(frame.height - top)} onpointerdown={seek.clone()} onpointermove={seek}>
            <title>{ words.axis }</title>
        </rect>
    }
}

#[derive(PartialEq)]
pub(super) struct BreakItem {
    pub(super) gap: Rc<Break>,
    pub(super) axis: f64,
    pub(super) words: Words,
    pub(super) acts: Acts,
}

impl BreakItem {
    /// Draws two strokes for a long wait, or a column for folded steps, which a click unfolds.
    pub(super) fn draw(&self) -> Html {
        let BreakItem { gap, axis, words, acts } = self;
        let transform = shift(gap.x, *axis);
        if gap.hidden == 0 {
            return html! { <g><path class="diagram-break" {transform} d="M-3 4l2.5-7M.5 4l2.5-7" /></g> };
        }
        let class = classes!("diagram-gap", gap.is_opaque.then_some("diagram-opaque"));
        let last = gap.step - 1;
        html! {
            <g {class} aria-hidden="true" onclick={acts.act.reform(move |_| Act::Unfold(last))}>
                <title>{ fill(words.unfold, &[&gap.hidden.to_string()]) }</title>
                <rect x={px(gap.x - gap.w / 2.0)} width={px(gap.w)} height={px(axis + 4.0)} />
                <path class="diagram-break" {transform} d="M-5 2l2.5-4l2.5 4l2.5-4l2.5 4" />
                { near(&gap.label, (0.0, 0.0), "diagram-wait") }
            </g>
        }
    }
}
