//! Exports a drawing as a picture. `static/drawing.js` inlines the drawing's computed styles.

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement};

use crate::page::widgets::{busy, dom};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = import)]
    pub(super) fn import_module(address: &str) -> Promise;

    /// The module `static/drawing.js`.
    type Painter;
    #[wasm_bindgen(method, catch)]
    fn poster(this: &Painter, source: &Element) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(method)]
    fn png(this: &Painter, source: &Element) -> Promise;
    #[wasm_bindgen(method)]
    fn image(this: &Painter, drawing: &Element) -> Promise;
}

#[derive(Clone, Copy)]
pub(crate) enum Format {
    Svg,
    Png,
}

async fn painter() -> Result<Painter, JsValue> {
    Ok(import_module("./static/drawing.js").await?.unchecked_into())
}

/// Saves the headings and drawings in `source` as one file.
pub(super) async fn save(source: &Element, format: Format, subject: &str) -> Result<(), JsValue> {
    let painter = painter().await?;
    busy::laid_out().await;
    let drawing = source.query_selector("svg")?.filter(|drawing| drawing.is_connected());
    drawing.ok_or("no drawing")?;
    let (address, extension) = match format {
        Format::Svg => (painter.poster(source)?, "svg"),
        Format::Png => (painter.png(source).await?, "png"),
    };
    download(&address, &format!("faultline-{subject}.{extension}"))
}

/// Downloads the file at `address` under the file name `name`.
pub(super) fn download(address: &JsValue, name: &str) -> Result<(), JsValue> {
    let address = address.as_string().unwrap_or_default();
    let link = dom::element("a", &[("href", &address), ("download", name)])?;
    link.unchecked_into::<HtmlElement>().click();
    Ok(())
}

/// Makes an `<img>` of a drawing.
pub(super) async fn image(drawing: &Element) -> Result<Element, JsValue> {
    Ok(painter().await?.image(drawing).await?.unchecked_into())
}
