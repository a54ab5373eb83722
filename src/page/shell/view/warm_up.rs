//! Starts a first visit in short tasks.
//!
//! Chromium compiles a WebAssembly function on its first call, which takes most of the first
//! render's time. A worker shares the compiled code, so it computes that render once in advance.
//! The parts that need a document are then rendered off screen, each in its own task.

use std::hint::black_box;

use faultline_engine::words::Lang;
use faultline_kernel::Span;
use faultline_pictures::stage::{CardDrawing, Layout, StageNeeds, StageState};
use faultline_player::player::view::board::{BoardProps, board};
use faultline_player::player::view::stage::stage_place;
use faultline_player::player::view::transport::transport;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::bar::header;
use super::run_screen::story;
use super::{begin, begin_with_texts, first_stage};
use crate::page::shell::saved::local_storage;
use crate::page::shell::state::State;

/// Width and height of the stage that the worker computes. Other sizes call nearly the same functions.
const ANY_SIZE: (f64, f64) = (1000.0, 400.0);

/// Computes the parts of the first render that need no document, and discards the results.
pub(super) fn compute_first_drawing() {
    let state = State::new(Lang::En, false);
    let (run, lang) = (state.run().look(), state.cx.lang());
    let mut survey = StageNeeds::of(&run, lang);
    let moment = StageState::of(&run, &mut survey);
    let layout = Layout::of(&survey.cast, ANY_SIZE);
    black_box(CardDrawing::all(&survey, &layout, &moment, Span::ZERO));
    drop(run);
    let _ = black_box(panels(&state));
}

fn later(task: impl FnOnce() + 'static) {
    Timeout::new(0, task).forget();
}

pub(super) fn begin_first_visit() {
    later(|| {
        // Another tab may have saved a session meanwhile.
        if local_storage::is_first_visit() {
            draw_unseen(local_storage::opening(), &[panels, stage]);
        } else {
            begin_with_texts();
        }
    });
}

/// Renders each part into a detached element, and then starts the app.
fn draw_unseen(state: State, parts: &'static [fn(&State) -> Html]) {
    let root = gloo::utils::document().create_element("div").ok();
    let Some(((part, rest), root)) = parts.split_first().zip(root) else { return begin(state) };
    later(move || {
        let props = UnseenProps { part: part(&state) };
        let drawn = yew::Renderer::<Unseen>::with_root_and_props(root, props).render();
        later(|| drawn.destroy());
        draw_unseen(state, rest);
    });
}

#[derive(Properties, PartialEq)]
struct UnseenProps {
    part: Html,
}

#[component]
fn Unseen(props: &UnseenProps) -> Html {
    props.part.clone()
}

fn panels(state: &State) -> Html {
    let lang = state.cx.lang();
    let facts = BoardProps { run: state.run().clone(), lang };
    Html::from_iter([
        board(&facts),
        transport(state.player(), &state.cx, false),
        header(state),
        story(state),
    ])
}

fn stage(state: &State) -> Html {
    stage_place(
        state.player(),
        &state.cx,
        &NodeRef::default(),
        first_stage(state.cx.lang()),
        false,
        Html::default(),
    )
}
