//! Loads the interpreters or the parser of SQL when a program needs them.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use yew::prelude::*;

use super::browser::run_script;
use super::busy::{Activity, Busy};
use super::{history, memory};
pub(crate) use crate::interpreters::sql_markers;
pub use crate::interpreters::{LUA, PYTHON, SQL, SQL_MARKERS, connect};
use crate::page::notice::Notice;
use crate::page::state::Act;
use crate::protocols::program::{self, Language};

/// `then` gets whether it is there.
pub fn load(then: Callback<bool>) {
    load_language(Language::Python, then);
}

pub(super) fn load_language(language: Language, then: Callback<bool>) {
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
    // A script runs once for each address, also if it failed.
    match run_script(&format!("static/{name}.js?{}", js_sys::Date::now())) {
        Ok(script) => once(&script, "error", false),
        Err(_) => then.emit(false),
    }
}

/// Loads the interpreter if the run that is shown was played without, and plays the run again.
#[hook]
pub fn use_python(act: &Callback<Act>) {
    let act = act.clone();
    use_effect_with(program::awaited(), move |awaited| {
        if let Some(language) = *awaited {
            let missing = if language == Language::Sql { Notice::NoSql } else { Notice::NoPython };
            load_language(
                language,
                Callback::from(move |loaded| {
                    if loaded && language == Language::Sql {
                        program::note_awaited(language, false);
                    }
                    act.emit(if loaded {
                        Act::PlayAgain
                    } else {
                        Act::Notice(Some(missing.clone()))
                    });
                    // The link that brought the program can go, as its run is whole now.
                    if loaded && memory::keep_changes() {
                        history::show();
                    }
                }),
            );
        }
    });
}

/// Loads the code for a language, and tells whether it is there. While that is `None` it is loading, so set that to try again.
#[hook]
pub(crate) fn use_loaded(language: Option<Language>) -> UseStateHandle<Option<bool>> {
    let loaded = use_state(|| language.is_none_or(Language::is_loaded).then_some(true));
    let set = loaded.setter();
    use_effect_with(loaded.is_none(), move |is_wanted| {
        if *is_wanted && let Some(language) = language {
            load_language(language, Callback::from(move |is_there| set.set(Some(is_there))));
        }
    });
    loaded
}
