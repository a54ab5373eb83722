//! Scrolling to a section of a home. An anchor cannot do it: the fragment is the page's route.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Scrolls to a section, and lets Tab go on from there. The section needs a `tabindex`.
pub(crate) fn jump_to(id: &str) {
    if let Some(section) = gloo::utils::document().get_element_by_id(id) {
        section.scroll_into_view();
        // Fails only if it has left the page.
        let _ = section.unchecked_into::<HtmlElement>().focus();
    }
}

pub(crate) fn jump(id: &'static str, label: &'static str) -> Html {
    html! { <button type="button" onclick={move |_| jump_to(id)}>{ label }</button> }
}
