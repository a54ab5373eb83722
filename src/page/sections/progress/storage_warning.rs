//! Warns that the browser may delete the page's data, unless it grants persistent storage.
//!
//! Firefox prompts the user for this permission. The page therefore requests it only beside data
//! worth keeping, only once, and never on a first visit.

use std::cell::{Cell, OnceCell};

use faultline_engine::words::Text;
use faultline_player::widgets::browser::HAS_RETURNED;
use faultline_player::widgets::context::use_lang;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::JsCast;
use yew::platform::spawn_local;
use yew::prelude::*;

const WARNING: Text = Text::new(
    "Safari deletes this after seven days without a visit, and other browsers may when space runs low. Save your progress as a file.",
    "连续七天不访问本站，Safari 会清除这些数据；其他浏览器在空间不足时也可能清除。请把进度保存为文件。",
);

thread_local! {
    static IS_GRANTED: Cell<bool> = const { Cell::new(false) };
    /// The request for persistent storage, shared by all warnings.
    static REQUEST: OnceCell<Option<Promise>> = const { OnceCell::new() };
}

#[component]
pub(crate) fn StorageWarning() -> Html {
    let (lang, redraw) = (use_lang(), use_force_update());
    use_effect_with((), move |()| {
        // Not `busy::spawn`: the user may never answer.
        spawn_local(async move {
            if is_granted().await {
                IS_GRANTED.set(true);
                redraw.force_update();
            }
        });
    });
    html! {
        if !IS_GRANTED.get() { <p class="storage-warning">{ WARNING.say(lang) }</p> }
    }
}

async fn is_granted() -> bool {
    let request = || REQUEST.with(|request| request.get_or_init(|| call("persist")).clone());
    says_yes(call("persisted")).await || HAS_RETURNED.get() && says_yes(request()).await
}

async fn says_yes(answer: Option<Promise>) -> bool {
    let Some(answer) = answer else { return false };
    answer.await.is_ok_and(|answer| answer.is_truthy())
}

/// Calls a method of `navigator.storage`, which exists only on HTTPS and localhost.
fn call(method: &str) -> Option<Promise> {
    let storage = Reflect::get(&gloo::utils::window().navigator(), &"storage".into()).ok()?;
    let method: Function = Reflect::get(&storage, &method.into()).ok()?.dyn_into().ok()?;
    method.call0(&storage).ok()?.dyn_into().ok()
}
