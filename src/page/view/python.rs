//! Loads the interpreters when a program needs them, and passes runs to them.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::{Function, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

use super::browser::run_script;
use super::{history, memory};
use crate::page::notice::Notice;
use crate::page::state::Act;
use crate::protocols::program;
use crate::python::call::write_request;
use crate::python::{Paused, Reply};

/// The interpreters' functions, among the global ones.
pub const PYTHON: &str = "runPython";
pub const LUA: &str = "runLua";

/// Has programs and scripts run where this page or worker has the interpreters.
pub fn connect() {
    program::connect(run, |task| {
        let answer = function(LUA)?.call1(&JsValue::NULL, &Uint8Array::from(task));
        Some(answer.ok()?.dyn_into::<Uint8Array>().ok()?.to_vec())
    });
}

fn function(name: &str) -> Option<Function> {
    Reflect::get(&js_sys::global(), &name.into()).ok()?.dyn_into().ok()
}

fn run(text: &str, replies: &[Reply]) -> Option<Paused> {
    let answer = function(PYTHON)?.call1(&JsValue::NULL, &write_request(text, replies).into());
    let paused = answer.ok().and_then(|answer| Paused::read(&answer.as_string()?));
    // It has limits of its own, so only a browser with a tiny stack gets here.
    Some(paused.unwrap_or_else(|| Paused::dead("MemoryError: the browser stopped this program")))
}

/// `then` gets whether it is there.
pub fn load(then: Callback<bool>) {
    let waiting = Rc::new(Cell::new(Some(then)));
    let then =
        Callback::from(move |loaded| waiting.take().into_iter().for_each(|it| it.emit(loaded)));
    let once = |target: &web_sys::EventTarget, name, loaded| {
        let then = then.clone();
        EventListener::once(target, name, move |_| then.emit(loaded)).forget();
    };
    once(&gloo::utils::window(), "python", true);
    once(&gloo::utils::window(), "no-python", false);
    // A script runs once for each address, also if it failed.
    match run_script(&format!("static/python.js?{}", js_sys::Date::now())) {
        Ok(script) => once(&script, "error", false),
        Err(_) => then.emit(false),
    }
}

/// Loads the interpreter if the run that is shown was played without, and plays the run again.
#[hook]
pub fn use_python(act: &Callback<Act>) {
    let act = act.clone();
    use_effect_with(program::is_awaited(), move |awaited| {
        if *awaited {
            load(Callback::from(move |loaded| {
                act.emit(if loaded { Act::PlayAgain } else { Act::Notice(Some(Notice::NoPython)) });
                // The link that brought the program can go, as its run is whole now.
                if loaded && memory::keep_changes() {
                    history::show();
                }
            }));
        }
    });
}
