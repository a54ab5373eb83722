//! The Yew components that all places share: the shell and the player.

pub mod app;
pub mod bar;
pub mod board;
pub mod browser;
pub(crate) mod busy;
pub(crate) mod context;
pub(crate) mod crumb;
pub mod dialogs;
mod divider;
pub(crate) mod dom;
pub(crate) mod download;
pub(crate) mod export;
pub(crate) mod focus;
mod history;
pub(crate) mod home;
pub mod icons;
pub(crate) mod jump;
pub mod keyboard;
pub mod lab;
pub mod laws;
pub mod memory;
pub mod modal;
pub mod named;
pub mod node;
pub(crate) mod panes;
pub mod panic;
pub(crate) mod player;
pub(crate) mod prose;
pub mod python;
pub(crate) mod questions;
pub(crate) mod ring;
pub mod rule;
pub mod settings;
pub mod share;
pub(crate) mod sheet;
pub mod stage;
pub mod steps;
pub(crate) mod storage_warning;
mod store;
pub(crate) mod texts;
pub mod toast;
pub(crate) mod track_slider;
pub mod transport;
mod untested;
mod warm_up;
pub mod worker;

use std::cell::Cell;

use yew::{Callback, MouseEvent};

pub use crate::page::code::view::{area as code, listing};
#[expect(deprecated)]
pub use crate::page::compat::runs;
#[expect(deprecated)]
pub use crate::page::compat::walk_panel as walk;
#[expect(deprecated)]
pub use crate::page::compat::{editor, script};
pub use crate::page::compat::{finder, published};
pub use crate::page::learn::view::{challenge, lesson};
use crate::page::state::{Act, State};
use crate::page::teach::view::connection::is_trainer;
use crate::protocols::program;
use crate::words::Lang;

thread_local! {
    /// The size of the stage's container on the first screen. The first player consumes this value;
    /// later players measure their own size.
    static FIRST_STAGE: Cell<(i32, i32)> = const { Cell::new((0, 0)) };
}

/// Returns a click handler that emits `does`. All buttons share this function, because each closure
/// increases the code size.
pub(crate) fn on_click(act: &Callback<Act>, does: Act) -> Callback<MouseEvent> {
    act.reform(move |_| does.clone())
}

/// Starts the app, replacing the skeleton of index.html. The first run is opened and drawn in
/// separate tasks, so that the browser is never blocked for long. In the worker of compile.js, only
/// warms up the code.
pub fn start() {
    if web_sys::window().is_none() {
        return warm_up::compute_first_drawing();
    }
    panic::install();
    python::connect();
    memory::keep_when_left();
    // A trainer needs the connection to the class, which is in the program's second part.
    if memory::is_first_visit() && !is_trainer() {
        warm_up::begin_first_visit()
    } else {
        begin_with_texts()
    }
}

/// Loads the lessons and then starts. Without them, a session or a link would open only in part.
fn begin_with_texts() {
    texts::load(Callback::from(|is_loaded| {
        if is_loaded {
            load_and_begin(memory::opening());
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
        move |is_loaded| if is_loaded { load_and_begin } else { begin }(memory::reopening(&state));
    python::load_language(language, Callback::from(go_on));
}

/// Measures the stage's container on the first screen.
fn first_stage(lang: Lang) -> (i32, i32) {
    let place = format!("#page [lang=\"{}\"] > main .stage-place", lang.tag());
    let place = gloo::utils::document().query_selector(&place).ok().flatten();
    place.map_or((0, 0), |place| (place.client_width(), place.client_height()))
}

/// Registers `state` with the storage and the address bar. Tests call this before they mount [`app::App`].
#[doc(hidden)]
pub fn take_over(state: &State) {
    memory::note(state);
    history::begin(state);
}

fn begin(state: State) {
    take_over(&state);
    let draw = move || {
        if let Some(root) = gloo::utils::document().get_element_by_id("page") {
            // Measure the skeleton's stage, so that the real stage can be drawn in the same frame.
            FIRST_STAGE.set(first_stage(state.lang));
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

/// Renders a component's initial HTML without a browser.
#[cfg(not(target_arch = "wasm32"))]
pub fn written<C: yew::BaseComponent>(properties: C::Properties) -> String {
    use std::task::{Context, Poll, Waker};
    let writer = yew::LocalServerRenderer::<C>::with_props(properties).hydratable(false);
    let mut writing = std::pin::pin!(writer.render());
    loop {
        // The future waits for nothing external, so polling in a loop completes it.
        if let Poll::Ready(html) = writing.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return html;
        }
    }
}
