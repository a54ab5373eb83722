//! Moves the focus to the control for the user's next action: the element with the attribute `data-next`.
//!
//! The focus moves when a new screen appears, when the focused control is removed, and when that
//! control loses the attribute.

use std::cell::Cell;

use gloo::utils::document;
use js_sys::{Function, Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Element;

pub const NEXT: &str = "data-next";

thread_local! {
    /// The element that last got the focus, and whether it was the control for the next action.
    pub static FOCUSED: Cell<Option<(Element, bool)>> = const { Cell::new(None) };
}

/// Moves the focus if the focused control was removed or disabled, or is no longer the next action.
pub fn follow() {
    let Some((focused, was_next)) = FOCUSED.take() else { return };
    let has_gone = !focused.is_connected() || focused.has_attribute("disabled");
    let is_done = was_next && document().active_element().as_ref() == Some(&focused);
    FOCUSED.set(Some((focused, was_next)));
    if has_gone || is_done {
        focus_next();
    }
}

/// Finds the control for the next action. Prefers a move's button or slider, or Play, and then the
/// stage. Skips Play and the stage while a sheet hides the lesson.
pub fn next() -> Option<Element> {
    [
        ".move, .slider input, .page:not(.asks) .transport [data-next]",
        ".page:not(.asks) .stage [data-next]",
        "[data-next]:not(g, :disabled)",
    ]
    .into_iter()
    .find_map(|selector| document().query_selector(selector).ok()?)
}

pub fn focus_next() {
    // An element behind a modal dialog cannot be focused, so an open dialog keeps the focus.
    let Some(next) = next() else { return };
    let _ = focus_without_scrolling(&next);
    // An element that already had the focus gets no `focusin` event, so record it here.
    if document().active_element().as_ref() == Some(&next) {
        FOCUSED.set(Some((next, true)));
    }
}

/// Focuses an HTML or SVG element. Uses reflection, because their common type `Element` has no `focus` method.
pub fn focus_without_scrolling(element: &Element) -> Result<JsValue, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"preventScroll".into(), &JsValue::TRUE)?;
    Function::from(Reflect::get(element, &"focus".into())?).call1(element, &options)
}

/// Scrolls as little as is needed to show `element`.
pub fn bring_into_sight(element: &Element) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}
