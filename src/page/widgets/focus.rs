//! Moves the focus to the control for the user's next action: the element with the attribute `data-next`.
//!
//! The focus moves when a new screen appears, when the focused control is removed, and when that
//! control loses the attribute.

use std::cell::Cell;

use gloo::events::EventListener;
use gloo::utils::document;
use js_sys::{Function, Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use crate::page::shell::layer::Layer;
use crate::page::state::State;

pub(crate) const NEXT: &str = "data-next";

thread_local! {
    /// The element that last got the focus, and whether it was the control for the next action.
    static FOCUSED: Cell<Option<(Element, bool)>> = const { Cell::new(None) };
}

/// Updates the focus after each render. The first screen does not take the focus, because it may be
/// embedded in another page.
#[hook]
pub(crate) fn use_next(state: &State) {
    use_effect_with((), |()| {
        let listener = EventListener::new(&document(), "focusin", |event| {
            let focused = event.target_dyn_into::<Element>();
            let is_next = focused == next();
            FOCUSED.set(focused.map(|focused| (focused, is_next)));
        });
        move || drop(listener)
    });
    let part = state.run().lesson_state().map(|lesson_state| {
        (lesson_state.lesson().id, lesson_state.number(), lesson_state.interlude())
    });
    let has_tried = state
        .run()
        .lesson_state()
        .is_some_and(|lesson_state| lesson_state.try_report(state.lang).is_some())
        && !state.is_under_way();
    let phase = (has_tried, state.shows_question(), state.is_at_fix(), state.top_screen());
    let screen = (state.screen, part, phase, state.run().look().setup().entry.id);
    let is_from_map = state.map_behind_undo().is_some();
    let before = use_mut_ref(|| screen);
    use_effect(move || {
        let left @ (_, _, (.., layer), _) = before.replace(screen);
        if left == screen {
            return follow();
        }
        let has_closed_map = layer == Layer::WeakSpots && phase.3 == Layer::Player && !is_from_map;
        if has_closed_map && let Ok(Some(opener)) = document().query_selector("[name=weak-spots]") {
            return drop(focus_without_scrolling(&opener));
        }
        // On a phone, the user may have scrolled down on the previous screen.
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        focus_next();
    });
}

/// Moves the focus if the focused control was removed or disabled, or is no longer the next action.
pub(crate) fn follow() {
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
fn next() -> Option<Element> {
    [
        ".move, .slider input, .page:not(.asks) .transport [data-next]",
        ".page:not(.asks) .stage [data-next]",
        "[data-next]:not(g, :disabled)",
    ]
    .into_iter()
    .find_map(|selector| document().query_selector(selector).ok()?)
}

fn focus_next() {
    // An element behind a modal dialog cannot be focused, so an open dialog keeps the focus.
    let Some(next) = next() else { return };
    let _ = focus_without_scrolling(&next);
    // An element that already had the focus gets no `focusin` event, so record it here.
    if document().active_element().as_ref() == Some(&next) {
        FOCUSED.set(Some((next, true)));
    }
}

/// Focuses an HTML or SVG element. Uses reflection, because their common type `Element` has no `focus` method.
pub(crate) fn focus_without_scrolling(element: &Element) -> Result<JsValue, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"preventScroll".into(), &JsValue::TRUE)?;
    Function::from(Reflect::get(element, &"focus".into())?).call1(element, &options)
}
