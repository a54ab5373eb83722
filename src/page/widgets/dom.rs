//! Elements that Yew does not own, such as the copies that are printed.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

pub(crate) fn element(tag: &str, attributes: &[(&str, &str)]) -> Result<Element, JsValue> {
    let element = gloo::utils::document().create_element(tag)?;
    for (name, value) in attributes {
        element.set_attribute(name, value)?;
    }
    Ok(element)
}

/// Returns a deep copy of an element.
pub(crate) fn copy(element: &Element) -> Result<Element, JsValue> {
    Ok(element.clone_node_with_deep(true)?.unchecked_into())
}

/// Finds the elements in `root` that match a selector.
pub(crate) fn all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(found) = root.query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|nth| found.get(nth)).map(JsCast::unchecked_into).collect()
}
