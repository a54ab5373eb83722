//! Prints a hand-out or slides instead of the page's own content.

use gloo::events::EventListener;
use gloo::utils::{body, document, document_element, window};
use wasm_bindgen::JsValue;
use web_sys::Element;

use super::picture::image;
use crate::widgets::{busy, dom};

/// Loads a style sheet, builds the pages, and prints them, unless `source` has been removed from
/// the document by then. A `title` that is not empty becomes the name of the PDF.
pub(super) async fn print(
    source: &Element,
    css: &str,
    title: &str,
    pages: impl Future<Output = Result<Element, JsValue>>,
) -> Result<(), JsValue> {
    // Remove leftovers of the last print, because not every browser fires `afterprint`.
    dom::all(&document_element(), "#handout, #handout-style").iter().for_each(Element::remove);
    let style = dom::load_style(css).await?;
    style.set_id("handout-style");
    let pages = pages.await;
    if pages.is_err() || !source.is_connected() {
        style.remove();
        return pages.map(drop);
    }
    let sheet = dom::element("div", &[("id", "handout")])?;
    sheet.append_child(&*pages?)?;
    body().append_child(&sheet)?;
    let usual_title = document().title();
    if !title.is_empty() {
        document().set_title(title);
    }
    let clear = move |_: &_| {
        document().set_title(&usual_title);
        sheet.remove();
        style.remove();
    };
    EventListener::once(&window(), "afterprint", clear).forget();
    window().print()
}

/// Copies the hand-out in `source`, replacing its timelines with images.
pub(super) async fn handout(source: &Element) -> Result<Element, JsValue> {
    busy::laid_out().await;
    let pages = dom::copy(source)?;
    pages.remove_attribute("class")?;
    pages.remove_attribute("aria-hidden")?;
    let drawings = dom::all(source, ".diagram-drawing");
    for (diagram, drawing) in dom::all(&pages, ".diagram").iter().zip(drawings) {
        diagram.replace_with_with_node_1(&*image(&drawing).await?)?;
    }
    Ok(pages)
}
