//! The page after a panic: the run's script to copy, and buttons to reload or start afresh. It does
//! not use Yew, which may have failed.

use std::cell::RefCell;
use std::panic::PanicHookInfo;

use faultline_engine::Script;
use faultline_player::player::run::Run;
use faultline_player::player::scripts;
use gloo::events::EventListener;
use web_sys::{Document, Element};

use crate::page::shell::saved::local_storage;

thread_local! {
    /// The run that was last shown.
    static LAST: RefCell<Option<Run>> = const { RefCell::new(None) };
}

/// Stores the shown run, so that its script can be offered after a panic.
pub(crate) fn remember(run: &Run) {
    LAST.with(|last| {
        if let Ok(mut last) = last.try_borrow_mut() {
            *last = Some(run.clone());
        }
    });
}

pub(crate) fn install() {
    // `std`'s hook would be replaced by Yew's, which only logs.
    yew::set_custom_panic_hook(Box::new(show));
}

fn show(info: &PanicHookInfo) {
    local_storage::stop();
    let text = info.to_string();
    web_sys::console::error_1(&text.as_str().into());
    let document = gloo::utils::document();
    if let Some(body) = document.body() {
        body.set_text_content(None);
        // If this fails, a part of the page is missing.
        let _ = build(&document, &body, &text);
    }
}

fn build(document: &Document, body: &Element, text: &str) -> Result<(), wasm_bindgen::JsValue> {
    let add = |parent: &Element, name: &str, text: &str| {
        let element = document.create_element(name)?;
        element.set_text_content(Some(text));
        parent.append_child(&element)?;
        Ok::<Element, wasm_bindgen::JsValue>(element)
    };
    let main = add(body, "main", "")?;
    main.set_class_name("plain");
    add(&main, "h1", "Faultline")?;
    add(&main, "p", "Something in this page went wrong that should not have. Your run is below.")?
        .set_attribute("role", "alert")?;
    add(&main, "p", "页面出现了不该有的错误。您的运行脚本在下方，可以复制保存。")?
        .set_attribute("lang", "zh-Hans")?;
    let area = add(&main, "textarea", &last_script())?;
    area.set_attribute("readonly", "")?;
    area.set_attribute("rows", "14")?;
    area.set_attribute("aria-label", "Script of the run 运行脚本")?;
    let reload = add(&main, "button", "Reload 重新加载")?;
    on_click(&reload, || drop(gloo::utils::window().location().reload()));
    let afresh = add(&main, "button", "Start afresh 重新开始")?;
    on_click(&afresh, || {
        local_storage::forget();
        drop(gloo::utils::window().location().reload());
    });
    // The text may scroll, so it must be reachable by keyboard.
    add(&main, "pre", text)?.set_attribute("tabindex", "0")
}

fn on_click(element: &Element, mut act: impl FnMut() + 'static) {
    EventListener::new(element, "click", move |_| act()).forget();
}

/// Returns the last shown run's script, or an empty string if the panic happened while the run was
/// being changed.
fn last_script() -> String {
    LAST.with(|last| {
        let last = last.try_borrow().ok()?;
        last.as_ref()?.try_look().map(|run| Script::for_editing(scripts::text(&run)))
    })
    .unwrap_or_default()
}
