//! The frame around a place's home. It restores the scroll position on return and after a reload.

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::page::places::learn::{self, repair, table};
use crate::page::places::playground::{self, rush};
use crate::page::places::teach::homework::view::student;
use crate::page::places::{code, teach};
use crate::page::shell::layer::Layer;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::{Act, State};
use crate::page::widgets::browser;
use crate::page::widgets::jump::jump_to;

/// Draws the open place's home, unless the place shows the player.
#[hook]
pub(super) fn use_home(state: &State, act: &Callback<Act>) -> Html {
    let (main, screen) = (use_node_ref(), state.screen);
    let home =
        if screen.is_home { state.route().without_part() } else { Route::Home(screen.place) };
    let mut key = format!("faultline-scroll-{home}");
    if home == Route::Home(Place::Learn) && state.follows_course() {
        // Use a new key for each lesson, so that the map opens at the top, where the course's card is.
        key += state.run().lesson_state().map_or("", |lesson_state| lesson_state.lesson().id);
    }
    let was_at_level = use_mut_ref(|| false);
    let is_at_level = matches!(home, Route::Repair(_));
    use_effect_with((screen, key.clone()), {
        let (main, key) = (main.clone(), key.clone());
        move |_| {
            if let Some(main) = main.cast::<HtmlElement>() {
                let top =
                    browser::tab_storage().and_then(|tab| tab.get_item(&key).ok()??.parse().ok());
                // Focus the home, so that keys scroll it. This fails only if the element has been removed.
                let _ = main.focus();
                main.set_scroll_top(top.unwrap_or(0));
            }
            // Only the map has this section.
            if was_at_level.replace(is_at_level) {
                jump_to(repair::view::SECTION);
            }
        }
    });
    let onscroll = {
        let main = main.clone();
        move |_| {
            if let Some((tab, main)) = browser::tab_storage().zip(main.cast::<HtmlElement>()) {
                // If the storage is full, the home opens at its top.
                let _ = tab.set_item(&key, &main.scroll_top().to_string());
            }
        }
    };
    html! {
        <>
            if screen.is_home {
                <main key={home.to_string()} class="home" ref={main} tabindex="-1" aria-label={state.title()} {onscroll}>
                    { content(state, act) }
                </main>
            }
            // Keep a table's styles loaded while a cell's run is shown, so that the table has its
            // full height on return.
            if state.tables.hides_home { <link rel="stylesheet" href="static/lab.css" /> }
        </>
    }
}

#[inline(never)]
pub(crate) fn content(state: &State, act: &Callback<Act>) -> Html {
    match (state.top_screen(), state.screen.place) {
        (Layer::Table(_), _) if let Some(shown) = state.table() => {
            table::view::screen(state, shown)
        }
        (Layer::Homework, _) => student::screen(state),
        (Layer::Level(level), _) => repair::view::screen(state, level),
        (Layer::RushHour, _) if let Some(shown) = &state.rush => rush::view::screen(state, shown),
        (_, Place::Learn) => learn::view::home(state),
        (_, Place::Playground) => playground::view::home(state, act),
        (_, Place::Code(editor)) => code::view::home(editor, state, act),
        (_, Place::Teach) => teach::view::home(state, act),
    }
}
