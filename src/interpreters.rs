//! Passes work to the interpreters and to the parser of SQL, which are programs of their own in a browser.

use faultline_arenas::program;
use faultline_arenas::wallet;
use faultline_engine::words::Lang;
use faultline_kernel::services::redis::lua;
use faultline_python_calls::write_request;
use faultline_python_calls::{Paused, Reply};
use js_sys::{Function, Reflect, Uint8Array};
use wasm_bindgen::closure::ScopedClosure;
use wasm_bindgen::{JsCast, JsValue};

/// The names of the interpreters' global JavaScript functions.
pub const PYTHON: &str = "runPython";
pub const LUA: &str = "runLua";
pub const SQL: &str = "readSql";
pub const SQL_MARKERS: &str = "markSql";

/// Connects the protocols to the interpreters that this page or worker has loaded.
pub fn connect() {
    program::connect(run, |task| run_lua(task, &mut |_| None));
    lua::connect_runner(run_lua);
    wallet::connect(|text, engine| {
        // Of the two engines, the second is MySQL.
        let answer =
            function(SQL)?.call2(&JsValue::NULL, &text.into(), &(engine as u8 == 1).into());
        Some(answer.ok()?.dyn_into::<Uint8Array>().ok()?.to_vec())
    });
}

/// Asks the parser for the markers that a paste lacks, as `Marked::for_page` writes them.
#[cfg(not(target_arch = "wasm32"))]
pub fn sql_markers(text: &str, lang: Lang) -> Option<String> {
    Some(faultline_sql_reader::Marked::of(text, lang)?.for_page(lang))
}

#[cfg(target_arch = "wasm32")]
pub fn sql_markers(text: &str, lang: Lang) -> Option<String> {
    function(SQL_MARKERS)?
        .call2(&JsValue::NULL, &text.into(), &(lang == Lang::Zh).into())
        .ok()?
        .as_string()
}

fn function(name: &str) -> Option<Function> {
    Reflect::get(&js_sys::global(), &name.into()).ok()?.dyn_into().ok()
}

fn run(text: &str, replies: &[Reply]) -> Option<Paused> {
    let answer = function(PYTHON)?.call1(&JsValue::NULL, &write_request(text, replies).into());
    let paused = answer.ok().and_then(|answer| Paused::read(&answer.as_string()?));
    // The interpreter enforces its own limits, so the call fails only in a browser with a tiny stack.
    Some(paused.unwrap_or_else(|| Paused::dead("MemoryError: the browser stopped this program")))
}

fn run_lua(task: &[u8], server: &mut lua::Server<'_>) -> Option<Vec<u8>> {
    let mut ask = |command: Vec<u8>| server(&command);
    let ask = ScopedClosure::<dyn FnMut(Vec<u8>) -> Option<Vec<u8>>>::borrow_mut_aborting(&mut ask);
    let answer = function(LUA)?.call2(&JsValue::NULL, &Uint8Array::from(task), ask.as_js_value());
    Some(answer.ok()?.dyn_into::<Uint8Array>().ok()?.to_vec())
}
