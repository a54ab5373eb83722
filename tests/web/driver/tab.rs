//! The browser's tab: its styles, storage and history, and the app that is mounted in it.

use std::cell::{Cell, RefCell};

use faultline::page::app::{App, AppProps};
use faultline::page::saved::local_storage;
use faultline::page::{browser, take_over};
use gloo::utils::{body, document, document_element, head, history, window};
use js_sys::{Function, Promise};
use wasm_bindgen::JsValue;
use web_sys::{Event, EventTarget};
use yew::scheduler::flush;
use yew::{AppHandle, Renderer};

/// A visitor who reads English and wants no motion. The laboratory's worker is another program, and stays silent.
const SURROUNDINGS: &str = "
    window.matchMedia = () => ({ matches: true });
    Object.defineProperty(navigator, 'languages', { value: ['en'] });
    window.Worker = class { postMessage() {} terminate() {} };
";

thread_local! {
    /// A test that fails drops nothing, so the next one closes its app.
    static APP: RefCell<Option<AppHandle<App>>> = const { RefCell::new(None) };
    static IS_PREPARED: Cell<bool> = const { Cell::new(false) };
}

/// Closes the page, and forgets that it was ever visited.
pub(super) async fn clear() {
    if !IS_PREPARED.replace(true) {
        Function::new_no_args(SURROUNDINGS).call0(&JsValue::NULL).unwrap();
        body().insert_adjacent_html("afterbegin", "<div id='page'></div>").unwrap();
        local_storage::keep_when_left();
        load_styles().await;
    }
    close().await;
    for storage in [browser::storage(), browser::tab_storage()] {
        storage.unwrap().clear().unwrap();
    }
}

/// Loads the style sheets from where Trunk would copy them. The tests' runner serves the project's folder.
async fn load_styles() {
    let bundles =
        [include_str!("../../../static/page.css"), include_str!("../../../static/later.css")];
    let imports = bundles.into_iter().flat_map(str::lines);
    for name in imports.filter_map(|line| line.strip_prefix("@import \".")?.strip_suffix("\";")) {
        let copied =
            include_str!("../../../index.html").split('"').find(|path| path.ends_with(name));
        let sheet = document().create_element("link").unwrap();
        sheet.set_attribute("rel", "stylesheet").unwrap();
        sheet.set_attribute("href", copied.unwrap_or(&format!("static{name}"))).unwrap();
        head().append_child(&sheet).unwrap();
        next_event(&sheet, "load").await.expect(name);
    }
}

pub(super) async fn close() {
    window().dispatch_event(&Event::new("pagehide").unwrap()).unwrap();
    APP.take().into_iter().for_each(AppHandle::destroy);
    flush().await;
}

/// Starts the app as a load does: from the storage and the address.
pub(super) async fn load() {
    let state = local_storage::opening();
    take_over(&state);
    let root = document().get_element_by_id("page").unwrap();
    APP.set(Some(Renderer::with_root_and_props(root, yew::props!(AppProps { state })).render()));
    drawn().await;
}

pub(super) fn set_address(address: &str) {
    history().push_state_with_url(&JsValue::NULL, "", Some(&format!("/{address}"))).unwrap();
}

/// Changes the address within the document, and waits until the page has followed.
pub(super) async fn navigate(go: impl FnOnce() -> Result<(), JsValue>) {
    let arrived = next_event(&window(), "popstate");
    go().unwrap();
    arrived.await.unwrap();
    drawn().await;
}

/// Waits until the page is measured and drawn.
pub(super) async fn drawn() {
    loop {
        flush().await;
        Promise::new(&mut |done, _| drop(window().set_timeout_with_callback(&done))).await.unwrap();
        let busy = document_element().get_attribute("data-busy").unwrap_or_default();
        if !busy.contains("drawing") && !busy.contains("loading") {
            return;
        }
    }
}

fn next_event(target: &EventTarget, name: &str) -> Promise {
    Promise::new(&mut |done, failed| {
        target.add_event_listener_with_callback(name, &done).unwrap();
        if name == "load" {
            target.add_event_listener_with_callback("error", &failed).unwrap();
        }
    })
}
