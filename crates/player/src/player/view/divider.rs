//! The divider between stage and timeline, which is dragged, or moved with the arrow keys.

use faultline_engine::words::Text;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::widgets::context::use_lang;

const NAME: Text = Text::new("Height of the timeline", "时间线的高度");

/// The timeline's minimum and maximum height, as a percentage of stage and timeline together.
const LEAST: i32 = 20;
const MOST: i32 = 75;
/// The Playground's default percentage in player.css, and the change per key press.
const USUAL: i32 = 36;
const STEP: i32 = 5;

#[component]
pub fn Divider() -> Html {
    let (lang, percent) = (use_lang(), use_state_eq(|| USUAL));
    let now = *percent;
    let set = Callback::from(move |(pictures, wanted): (Element, i32)| {
        let share = wanted.clamp(LEAST, MOST);
        percent.set(share);
        // The Content-Security-Policy forbids a `style` attribute. This fails only for a read-only style.
        let _ = pictures
            .unchecked_into::<HtmlElement>()
            .style()
            .set_property("--split", &format!("{share}%"));
    });
    let drag = set.filter_reform(|event: PointerEvent| {
        let divider = event.target_dyn_into::<Element>()?;
        if event.type_() == "pointerdown" {
            divider.set_pointer_capture(event.pointer_id()).ok()?;
        }
        if !divider.has_pointer_capture(event.pointer_id()) {
            return None;
        }
        let pictures = divider.parent_element()?;
        let room = pictures.get_bounding_client_rect();
        Some((
            pictures,
            (100.0 * (room.bottom() - f64::from(event.client_y())) / room.height()).round() as i32,
        ))
    });
    let key = set.filter_reform(|event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => STEP,
            "ArrowDown" => -STEP,
            _ => return None,
        };
        event.prevent_default();
        let divider = event.target_dyn_into::<Element>()?;
        let (pictures, timeline) = (divider.parent_element()?, divider.next_element_sibling()?);
        let share = 100 * (timeline.client_height() + 1) / pictures.client_height().max(1);
        Some((pictures, share + by))
    });
    let drag = Callback::from(move |event| _ = drag.emit(event));
    html! {
        <div class="divider" role="separator" tabindex="0" aria-label={NAME.say(lang)} aria-valuenow={now.to_string()}
            aria-valuemin={LEAST.to_string()} aria-valuemax={MOST.to_string()}
            onpointerdown={drag.clone()} onpointermove={drag} onkeydown={move |event| _ = key.emit(event)} />
    }
}
