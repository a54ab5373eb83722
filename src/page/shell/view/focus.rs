//! Tells `widgets::focus` when a new screen appears.

use faultline_player::questions::weak_spots::{ShownMap, map_behind_undo};
use faultline_player::widgets::focus::{
    FOCUSED, focus_next, focus_without_scrolling, follow, next,
};
use gloo::events::EventListener;
use gloo::utils::document;
use web_sys::Element;
use yew::prelude::*;

use crate::page::shell::state::State;

const OPENER_OF_MAP: &str = "[name=explore], [name=weak-spots]";

/// Updates the focus after each render. The first screen does not take the focus, because it may be
/// embedded in another page.
#[hook]
pub(crate) fn use_next(state: &State) {
    use_effect_with((), |()| {
        let listener = EventListener::new(&document(), "focusin", |event| {
            let focused = event.target_dyn_into::<Element>();
            let is_next = focused == next();
            FOCUSED.set(focused.map(|focused| (focused, is_next)));
        });
        move || drop(listener)
    });
    let part = state.run().lesson_state().map(|lesson_state| {
        (lesson_state.lesson().id, lesson_state.number(), lesson_state.interlude())
    });
    let has_tried = state
        .run()
        .lesson_state()
        .is_some_and(|lesson_state| lesson_state.try_report(state.cx.lang()).is_some())
        && !state.player().is_under_way(&state.cx);
    let phase = (
        has_tried,
        state.run_screen().shows_question(&state.cx),
        state.run().is_at_fix(),
        state.player().has_panel::<ShownMap>(),
    );
    let home = (!state.shows_player()).then(|| state.route().without_part());
    let screen = ((state.cx.section(), home), part, phase, state.run().look().setup().entry.id);
    let is_from_map = map_behind_undo(state.player(), &state.cx).is_some();
    let before = use_mut_ref(|| screen.clone());
    use_effect(move || {
        let left = before.replace(screen.clone());
        if left == screen {
            return follow();
        }
        let has_closed_map = (left.2).3 && !phase.3 && (screen.0).1.is_none() && !is_from_map;
        if has_closed_map && let Ok(Some(opener)) = document().query_selector(OPENER_OF_MAP) {
            return drop(focus_without_scrolling(&opener));
        }
        // On a phone, the user may have scrolled down on the previous screen.
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        focus_next();
    });
}
