//! Elements that Yew does not own, such as the copies that are printed.

use js_sys::Promise;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement};

pub(crate) fn element(tag: &str, attributes: &[(&str, &str)]) -> Result<Element, JsValue> {
    let element = gloo::utils::document().create_element(tag)?;
    for (name, value) in attributes {
        element.set_attribute(name, value)?;
    }
    Ok(element)
}

/// Begins to load a style sheet. The future gives its `<link>`, or fails and removes that.
pub fn load_style(href: &str) -> impl Future<Output = Result<Element, JsValue>> + use<> {
    let begun = element("link", &[("rel", "stylesheet"), ("href", href)]).and_then(|link| {
        gloo::utils::head().append_child(&link)?;
        // A rejection would count as unhandled until the future is awaited.
        let ended = Promise::new(&mut |end, _| {
            link.unchecked_ref::<HtmlElement>().set_onload(Some(&end));
            link.unchecked_ref::<HtmlElement>().set_onerror(Some(&end));
        });
        Ok((link, ended))
    });
    async move {
        let (link, ended) = begun?;
        let event = ended.await?;
        if event.unchecked_ref::<Event>().type_() == "load" {
            return Ok(link);
        }
        link.remove();
        Err(event)
    }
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
