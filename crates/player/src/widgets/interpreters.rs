//! Loads the interpreters or the parser of SQL.

use std::cell::Cell;
use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_engine::words::Text;
use gloo::events::EventListener;
use yew::prelude::*;

use super::browser::run_script;
use super::busy::{Activity, Busy};

pub fn load_language(language: Language, then: Callback<bool>) {
    let [name, failed] = match language {
        Language::Python => ["python", "no-python"],
        Language::Sql => ["sql", "no-sql"],
    };
    let waiting = Rc::new(Cell::new(Some((then, Busy::with(Activity::Loading)))));
    let then = Callback::from(move |loaded| {
        if let Some((then, _busy)) = waiting.take() {
            then.emit(loaded);
        }
    });
    let once = |target: &web_sys::EventTarget, name, loaded| {
        let then = then.clone();
        EventListener::once(target, name, move |_| then.emit(loaded)).forget();
    };
    once(&gloo::utils::window(), name, true);
    once(&gloo::utils::window(), failed, false);
    // A module runs only once per URL, even if it failed, so the timestamp makes a retry possible.
    match run_script(&format!("static/{name}.js?{}", js_sys::Date::now())) {
        Ok(script) => once(&script, "error", false),
        Err(_) => then.emit(false),
    }
}

/// Loads a language's interpreter or parser. The returned state is `None` while loading, and then
/// says whether loading succeeded. Set the state to `None` to retry.
#[hook]
pub fn use_loaded(language: Option<Language>) -> UseStateHandle<Option<bool>> {
    let loaded = use_state(|| language.is_none_or(Language::is_loaded).then_some(true));
    let set = loaded.setter();
    use_effect_with(loaded.is_none(), move |is_wanted| {
        if *is_wanted && let Some(language) = language {
            load_language(language, Callback::from(move |is_there| set.set(Some(is_there))));
        }
    });
    loaded
}

pub const TRY_AGAIN: Text = Text::new("Try again", "重试");
