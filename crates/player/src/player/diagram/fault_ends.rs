//! The handles at the ends of faults. Dragging one changes the fault's length, as the slider in its card does.

use std::rc::Rc;

use faultline_engine::words::narrate;
use faultline_engine::words::stage::HOW_LONG;
use faultline_engine::words::text::labelled;
use faultline_pictures::scene::labels::{Face, Label, Rect, width};
use faultline_pictures::scene::{BlockKind, LaneBlock, Scene};
use web_sys::Element;
use yew::prelude::*;

use super::figure::each;
use super::shapes::{path, plate, rectangle, way};
use crate::player::free_play::length::LengthMessage;
use crate::player::run::Run;
use crate::widgets::context::{send, use_lang};

/// The distance that an end must move to change its fault.
const SLACK: f64 = 10.0;

#[derive(Properties)]
pub(super) struct FaultEndsProps {
    pub(super) scene: Rc<Scene>,
    pub(super) run: Run,
}

impl PartialEq for FaultEndsProps {
    fn eq(&self, other: &FaultEndsProps) -> bool {
        Rc::ptr_eq(&self.scene, &other.scene) && self.run.is(&other.run)
    }
}

/// Returns a pointer's x coordinate in the drawing.
fn x_of(event: &PointerEvent, scene: &Scene) -> Option<f64> {
    let area = event.target_dyn_into::<Element>()?.closest("svg").ok()??.get_bounding_client_rect();
    Some((f64::from(event.client_x()) - area.left()) * scene.frame.width / area.width())
}

#[component]
pub(super) fn FaultEnds(FaultEndsProps { scene, run }: &FaultEndsProps) -> Html {
    let lang = use_lang();
    // The dragged block, and the x coordinate of its new end.
    let dragged = use_state_eq(|| None::<(LaneBlock, f64)>);
    let end_of = |block: &LaneBlock| scene.shift + block.area.x + block.area.w;
    let on = |block: &LaneBlock, handle: fn(&mut Option<(LaneBlock, f64)>, &LaneBlock, f64)| {
        let (dragged, block, scene) = (dragged.clone(), block.clone(), Rc::clone(scene));
        Callback::from(move |event: PointerEvent| {
            // The timeline would pan.
            event.stop_propagation();
            let mut now = Option::clone(&dragged);
            x_of(&event, &scene).into_iter().for_each(|x| handle(&mut now, &block, x));
            if now.is_some() {
                // Capturing fails only if the pointer is no longer active.
                let _ = event
                    .target_unchecked_into::<Element>()
                    .set_pointer_capture(event.pointer_id());
            }
            dragged.set(now);
        })
    };
    let change = dragged.as_ref().filter(|(block, x)| (x - end_of(block)).abs() > SLACK);
    let change = change.map(|(block, x)| (block, *x, scene.length_at(&run.look(), block, *x)));
    let onpointerup = {
        let message =
            change.map(|(block, _, length)| LengthMessage::OfFault { step: block.steps.0, length });
        let dragged = dragged.setter();
        Callback::from(move |_: PointerEvent| {
            dragged.set(None);
            message.into_iter().for_each(send);
        })
    };
    let handle = |block: &LaneBlock| {
        let centre = (end_of(block), block.area.centre().1);
        html! {
            <g class="diagram-end" onpointerdown={on(block, |now, block, x| *now = Some((block.clone(), x)))}
                onpointermove={on(block, |now, _, x| now.iter_mut().for_each(|(_, end)| *end = x))}
                onpointercancel={on(block, |now, _, _| *now = None)} onpointerup={&onpointerup}
                onclick={|event: MouseEvent| event.stop_propagation()}>
                <title>{ labelled(lang, HOW_LONG.say(lang), &block.name) }</title>
                { rectangle("diagram-hit", &Rect::around(centre, 18.0, block.area.h + 8.0), 0.0) }
                { rectangle("diagram-end-grip", &Rect::around(centre, 5.0, block.area.h + 4.0), 2.5) }
            </g>
        }
    };
    let preview = change.map(|(block, x, length)| {
        let (text, frame) = (narrate::span(lang, length), &scene.frame);
        let left = (x + 4.0).min(frame.width - width(&text, Face::Strong) - 4.0);
        let label = Label::at(text, Face::Strong, left, block.area.y - 10.0);
        html! {
            <g class="diagram-pointed">
                { path("diagram-pole diagram-across diagram-fault", way((x, frame.top), (x, frame.axis))) }
                { plate("diagram-flag-text", &Some(label)) }
            </g>
        }
    });
    // A short block is left to be moved.
    let blocks = scene.blocks.iter().filter(|block| {
        block.kind != BlockKind::Repeat && block.area.w > 24.0 && end_of(block) < scene.frame.width
    });
    // Without a constant number of nodes, Yew would replace the handle that has captured the pointer.
    html! { <>{ each(blocks, handle) }{ preview.unwrap_or_default() }</> }
}
