//! Exports a drawing as a picture. `static/drawing.js` inlines the drawing's computed styles.

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use web_sys::Element;

use crate::widgets::{busy, dom};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = import)]
    pub(super) fn import_module(address: &str) -> Promise;

    /// The module `static/drawing.js`.
    type Painter;
    #[wasm_bindgen(method)]
    fn save(this: &Painter, source: &Element, extension: &str, name: &str) -> Promise;
    #[wasm_bindgen(method, js_name = saveEach)]
    fn save_each(this: &Painter, source: &Element, extension: &str, name: &str) -> Promise;
    #[wasm_bindgen(method)]
    fn image(this: &Painter, drawing: &Element) -> Promise;
}

#[derive(Clone, Copy)]
pub enum Format {
    Svg,
    Png,
}

impl Format {
    fn extension(self) -> &'static str {
        match self {
            Format::Svg => "svg",
            Format::Png => "png",
        }
    }
}

async fn painter() -> Result<Painter, JsValue> {
    Ok(import_module("./static/drawing.js").await?.unchecked_into())
}

/// Waits until all in `place` is drawn, which may take a worker's answer. Fails if `place` leaves the document.
pub(super) async fn finished(place: &Element) -> Result<(), JsValue> {
    while place.is_connected() {
        busy::yew_is_idle().await;
        if dom::all(place, "[aria-busy]").is_empty() {
            return Ok(());
        }
    }
    Err("stopped".into())
}

/// Saves the headings and drawings in `source` as one file.
pub(super) async fn save(source: &Element, format: Format, subject: &str) -> Result<(), JsValue> {
    let painter = painter().await?;
    busy::laid_out().await;
    painter.save(source, format.extension(), &format!("faultline-{subject}")).await.map(drop)
}

/// Saves each drawing in `source` as a file of its own. Several files go into an archive with this `name`.
pub(super) async fn save_each(source: &Element, format: Format, name: &str) -> Result<(), JsValue> {
    let painter = painter().await?;
    finished(source).await?;
    painter.save_each(source, format.extension(), name).await.map(drop)
}

/// Makes an `<img>` of a drawing.
pub(super) async fn image(drawing: &Element) -> Result<Element, JsValue> {
    Ok(painter().await?.image(drawing).await?.unchecked_into())
}
