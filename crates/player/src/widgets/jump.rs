//! Scrolls to a section of a home. Anchor links cannot be used, because the fragment holds the page's route.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Scrolls to a section and focuses it, so that Tab continues from there. The section needs a `tabindex`.
pub fn jump_to(id: &str) {
    if let Some(section) = gloo::utils::document().get_element_by_id(id) {
        section.scroll_into_view();
        // Focusing fails only if the element has been removed.
        let _ = section.unchecked_into::<HtmlElement>().focus();
    }
}

pub fn jump(id: &'static str, label: &'static str) -> Html {
    html! { <button type="button" onclick={move |_| jump_to(id)}>{ label }</button> }
}
