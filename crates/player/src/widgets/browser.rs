//! Browser APIs. Whatever a browser may deny is an `Option` or a `Result`, and the page works without
//! it.

use std::cell::Cell;

use faultline_engine::words::Lang;
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Response, Storage};
use yew::Callback;

use super::busy;
use crate::base::choices::{DisplayMode, Theme};

pub fn wants_stillness() -> bool {
    let query = gloo::utils::window().match_media("(prefers-reduced-motion: reduce)");
    query.ok().flatten().is_some_and(|query| query.matches())
}

pub fn preferred_lang() -> Lang {
    let languages = gloo::utils::window().navigator().languages();
    let tags = languages.iter().filter_map(|tag| tag.as_string());
    tags.filter_map(|tag| Lang::of_tag(&tag)).next().unwrap_or_default()
}

/// Marks the moment when the page is ready, for `make bench` and the tests.
pub fn started() {
    if let Some(performance) = gloo::utils::window().performance() {
        // Without this mark, only measurements fail.
        let _ = performance.mark("faultline-started");
    }
}

/// Sets the language and theme of the document.
pub fn dress(lang: Lang, theme: Theme) {
    let root = gloo::utils::document_element();
    // Setting an attribute fails only for an invalid name.
    let _ = root.set_attribute("lang", lang.tag());
    let _ = match theme {
        Theme::Auto => root.remove_attribute("data-theme"),
        theme => root.set_attribute("data-theme", theme.name()),
    };
}

/// Returns `localStorage`, or `None` if the browser denies access.
pub fn storage() -> Option<Storage> {
    gloo::utils::window().local_storage().ok().flatten()
}

/// Returns `sessionStorage`, which belongs to one tab and is lost when the tab closes. Returns
/// `None` if the browser denies access.
pub fn tab_storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok().flatten()
}

pub fn fragment() -> String {
    let hash = gloo::utils::window().location().hash().unwrap_or_default();
    hash.trim_start_matches('#').to_owned()
}

/// Returns the display mode that `?present` or `?embed` in the address selects.
pub fn mode() -> DisplayMode {
    DisplayMode::of_query(&gloo::utils::window().location().search().unwrap_or_default())
}

/// Returns the value of a query parameter. A parameter without `=` has an empty value.
pub fn parameter(name: &str) -> Option<String> {
    let query = gloo::utils::window().location().search().unwrap_or_default();
    let mut pairs = query.split(['?', '&']).map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs.find(|(known, _)| *known == name).map(|(_, value)| value.into())
}

/// Tells whether the page is shown in a frame of another page.
pub fn is_framed() -> bool {
    let window = gloo::utils::window();
    window.parent().ok().flatten().is_some_and(|parent| parent != window)
}

/// Removes the fragment, so that a reload does not open the link again.
pub fn clear_fragment() {
    set_address(mode() == DisplayMode::Presented, "", false);
}

/// Changes the address without loading a page. Pushes a history entry if `is_entry` is true, or
/// else replaces the current entry.
pub fn set_address(presents: bool, fragment: &str, is_entry: bool) {
    let Ok(history) = gloo::utils::window().history() else { return };
    let address = address(presents, fragment);
    // This fails only in a document of another origin, and then leaves the address unchanged.
    let _ = match is_entry {
        true => history.push_state_with_url(&JsValue::NULL, "", Some(&address)),
        false => history.replace_state_with_url(&JsValue::NULL, "", Some(&address)),
    };
}

/// Keeps a text with the current entry of the history.
pub fn set_entry_state(text: &str) {
    let _ = gloo::utils::history().replace_state(&text.into(), "");
}

pub fn entry_state() -> Option<String> {
    gloo::utils::history().state().ok()?.as_string()
}

/// Returns the page's address with `fragment`.
pub fn address_with(fragment: &str) -> String {
    address(mode() == DisplayMode::Presented, fragment)
}

/// Returns the page's address with or without `?present`. Keeps the other query parameters except
/// `lang`, which applies only to the first load.
pub(crate) fn address(presents: bool, fragment: &str) -> String {
    let whole = gloo::utils::window().location().href().unwrap_or_default();
    let mut parts = whole.split('#').next().unwrap_or_default().splitn(2, '?');
    let mut address = parts.next().unwrap_or_default().to_owned();
    let others = parts.flat_map(|query| query.split('&')).filter(|pair| {
        DisplayMode::of_query(pair) != DisplayMode::Presented && !pair.starts_with("lang=")
    });
    for (nth, pair) in
        presents.then_some(DisplayMode::Presented.name()).into_iter().chain(others).enumerate()
    {
        address.extend([if nth == 0 { "?" } else { "&" }, pair]);
    }
    if fragment.is_empty() { address } else { format!("{address}#{fragment}") }
}

/// Returns whether only this computer can open the page's address.
pub fn is_local() -> bool {
    let location = gloo::utils::window().location();
    let host = location.hostname().unwrap_or_default();
    let is_loopback =
        host.starts_with("127.") && host.ends_with(|last: char| last.is_ascii_digit());
    is_loopback
        || matches!(host.as_str(), "" | "localhost" | "[::1]")
        || host.ends_with(".localhost")
}

/// Compresses a text with raw DEFLATE (RFC 1951). Fails in browsers from before 2023.
pub async fn deflate(text: &str) -> Result<Vec<u8>, JsValue> {
    let whole = Response::new_with_opt_str(Some(text))?;
    let body = whole.body().ok_or(JsValue::UNDEFINED)?;
    // web-sys has no CompressionStream yet.
    let class = Reflect::get(&gloo::utils::window(), &"CompressionStream".into())?;
    let class: Function = class.dyn_into()?;
    let small = Reflect::construct(&class, &Array::of1(&"deflate-raw".into()))?;
    let small = body.pipe_through(small.unchecked_ref());
    let small = Response::new_with_opt_readable_stream(Some(&small))?;
    Ok(Uint8Array::new(&small.array_buffer()?.await?).to_vec())
}

/// Copies `text` to the clipboard, and calls `done` with whether the copy succeeded.
pub fn copy(text: &str, done: Callback<bool>) {
    let navigator = gloo::utils::window().navigator();
    // Only pages on HTTPS or localhost have a clipboard.
    let there = Reflect::has(&navigator, &"clipboard".into()).unwrap_or(false)
        && !JsValue::from(navigator.clipboard()).is_undefined();
    if !there {
        done.emit(false);
        return;
    }
    let written = navigator.clipboard().write_text(text);
    busy::spawn(async move { done.emit(written.await.is_ok()) });
}

/// Runs a script of the site as a module.
pub fn run_script(address: &str) -> Result<web_sys::Element, wasm_bindgen::JsValue> {
    let script = gloo::utils::document().create_element("script")?;
    script.set_attribute("type", "module")?;
    script.set_attribute("src", address)?;
    gloo::utils::head().append_child(&script)?;
    let has_run = Promise::new(&mut |done, _| {
        for name in ["load", "error"] {
            // Fails only for invalid arguments.
            let _ = script.add_event_listener_with_callback(name, &done);
        }
    });
    busy::spawn(async { drop(has_run.await) });
    Ok(script)
}

/// Returns the local date, as `2026-03-31`.
pub fn today() -> String {
    let now = js_sys::Date::new_0();
    format!("{}-{:02}-{:02}", now.get_full_year(), now.get_month() + 1, now.get_date())
}

/// Starts fetching a file relative to the page immediately, and returns a future of its text.
pub fn fetch(address: &str) -> impl Future<Output = Result<String, JsValue>> + use<> {
    let asked = gloo::utils::window().fetch_with_str(address);
    async {
        let response: Response = asked.await?.dyn_into()?;
        if !response.ok() {
            return Err(JsValue::UNDEFINED);
        }
        Ok(response.text()?.await?.as_string().unwrap_or_default())
    }
}

thread_local! {
    /// Whether the page has opened with what an earlier visit saved.
    pub static HAS_RETURNED: Cell<bool> = const { Cell::new(false) };
}
