//! Moves the focus to the next thing to do: the element with the attribute `data-next`.
//!
//! The focus goes there when a new screen comes, when the focused control has gone, and when the attribute leaves it.

use std::cell::Cell;

use gloo::events::EventListener;
use gloo::utils::document;
use js_sys::{Function, Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use crate::page::state::State;

pub(crate) const NEXT: &str = "data-next";

thread_local! {
    /// The element that last got the focus, and whether it was the next thing to do.
    static FOCUSED: Cell<Option<(Element, bool)>> = const { Cell::new(None) };
}

/// Looks after the focus whenever the page is drawn. The first screen takes none: it may be part of another page.
#[hook]
pub(super) fn use_next(state: &State) {
    use_effect_with((), |()| {
        let listener = EventListener::new(&document(), "focusin", |event| {
            let focused = event.target_dyn_into::<Element>();
            let is_next = focused == next();
            FOCUSED.set(focused.map(|focused| (focused, is_next)));
        });
        move || drop(listener)
    });
    let part = state
        .run()
        .lecture()
        .map(|lecture| (lecture.lesson().id, lecture.number(), lecture.interlude()));
    let has_tried =
        state.run().lecture().is_some_and(|lecture| lecture.try_report(state.lang).is_some())
            && !state.is_under_way();
    let phase = (has_tried, state.shows_question(), state.is_at_fix(), state.top_screen());
    let screen = (state.screen, part, phase, state.run().look().setup().entry.id);
    let before = use_mut_ref(|| screen);
    use_effect(move || {
        if before.replace(screen) == screen {
            return follow();
        }
        // On a phone, the last screen may have been longer than the window.
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        focus_next();
    });
}

/// Moves the focus on if its control has gone, or is no longer the next thing to do.
pub(crate) fn follow() {
    let Some((focused, was_next)) = FOCUSED.take() else { return };
    let has_gone = !focused.is_connected() || focused.has_attribute("disabled");
    let is_done = was_next && document().active_element().as_ref() == Some(&focused);
    FOCUSED.set(Some((focused, was_next)));
    if has_gone || is_done {
        focus_next();
    }
}

/// Finds the next thing to do. A move’s button, its slider or Play comes first, and then the stage, unless
/// a sheet hides the lesson.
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
    // Behind a dialog nothing takes the focus, and it stays where it is.
    let Some(next) = next() else { return };
    let _ = focus_without_scrolling(&next);
    // An element that had the focus already gets no event.
    if document().active_element().as_ref() == Some(&next) {
        FOCUSED.set(Some((next, true)));
    }
}

/// Focuses an element of HTML or SVG, which share no type with that method.
pub(crate) fn focus_without_scrolling(element: &Element) -> Result<JsValue, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"preventScroll".into(), &JsValue::TRUE)?;
    Function::from(Reflect::get(element, &"focus".into())?).call1(element, &options)
}
