//! The shell's components, the start of the app, and the side effects of its messages.

pub mod app;
pub(crate) mod bar;
pub(crate) mod dialogs;
pub(crate) mod focus;
pub(crate) mod help;
pub(super) mod history;
pub(crate) mod home;
pub(crate) mod keyboard;
pub(crate) mod panes;
pub(crate) mod panic;
pub(crate) mod python;
pub(crate) mod run_screen;
pub(crate) mod speaker;
mod store;
pub(crate) mod texts;
pub(crate) mod toast;
mod warm_up;
pub(crate) mod worker;

use std::cell::Cell;

use faultline_arenas::program;
use faultline_engine::words::Lang;
use faultline_player::widgets::busy;
use faultline_player::widgets::interpreters::load_language;
use yew::Callback;

use super::saved::local_storage;
use super::state::State;
use crate::page::sections::teach::view::connection::is_trainer;

thread_local! {
    /// The size of the stage's container on the first screen. The first player consumes this value;
    /// later players measure their own size.
    pub(crate) static FIRST_STAGE: Cell<(i32, i32)> = const { Cell::new((0, 0)) };
}

/// Starts the app, replacing the skeleton of index.html. The first run is opened and drawn in
/// separate tasks, so that the browser is never blocked for long. In the worker of compile.js, only
/// warms up the code.
pub fn start() {
    if web_sys::window().is_none() {
        return warm_up::compute_first_drawing();
    }
    panic::install();
    crate::interpreters::connect();
    local_storage::keep_when_left();
    // A trainer needs the connection to the class, which is in the program's second part.
    if local_storage::is_first_visit() && !is_trainer() {
        warm_up::begin_first_visit()
    } else {
        begin_with_texts()
    }
}

/// Loads the lessons and then starts. Without them, a session or a link would open only in part.
fn begin_with_texts() {
    texts::load(Callback::from(|is_loaded| {
        if is_loaded {
            load_and_begin(local_storage::opening());
        } else if let Some(trouble) = gloo::utils::document().get_element_by_id("start-trouble") {
            let _ = trouble.remove_attribute("hidden");
        }
    }));
}

/// Loads the interpreter or parser that a user's program needs, reopens the runs with it, and starts.
fn load_and_begin(state: State) {
    let Some(language) = program::awaited().filter(|it| !it.is_loaded()) else {
        return begin(state);
    };
    let go_on =
        move |is_loaded| if is_loaded { load_and_begin } else { begin }(local_storage::reopening(&state));
    load_language(language, Callback::from(go_on));
}

/// Measures the stage's container on the first screen.
fn first_stage(lang: Lang) -> (i32, i32) {
    let place = format!("#page [lang=\"{}\"] > main .stage-place", lang.tag());
    let place = gloo::utils::document().query_selector(&place).ok().flatten();
    place.map_or((0, 0), |place| (place.client_width(), place.client_height()))
}

/// Registers `state` with the storage and the address bar. Tests call this before they mount [`app::App`].
pub fn take_over(state: &State) {
    local_storage::note_change();
    history::begin(state);
}

fn begin(state: State) {
    take_over(&state);
    let draw = move || {
        if let Some(root) = gloo::utils::document().get_element_by_id("page") {
            // Measure the skeleton's stage, so that the real stage can be drawn in the same frame.
            FIRST_STAGE.set(first_stage(state.cx.lang()));
            root.set_class_name("");
            root.set_text_content(None);
            let props = app::AppProps { state, size: (0, 0) };
            let app = yew::Renderer::<app::App>::with_root_and_props(root, props);
            app.render();
            busy::watch_input();
        }
    };
    busy::draw_after(0, draw).forget();
}
