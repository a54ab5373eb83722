//! The frame around a section's home. It restores the scroll position on return and after a reload.

use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::run::Opener;
use faultline_player::widgets::browser;
use faultline_player::widgets::jump::jump_to;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::page::sections::learn::repair;
use crate::page::shell::state::State;

/// Draws the open section's home, unless the section shows the player.
#[hook]
pub(super) fn use_home(state: &State) -> Html {
    let (main, screen) = (use_node_ref(), (state.cx.section(), !state.shows_player()));
    let (section, is_home) = screen;
    let home = if is_home { state.route().without_part() } else { Route::Home(section) };
    let mut key = format!("faultline-scroll-{home}");
    if home == Route::Home(Section::Learn) && state.run_screen().follows_course(&state.cx) {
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
                jump_to(repair::view::links::SECTION);
            }
        }
    });
    let has_table = matches!(home, Route::Table(_) | Route::Protocols(_))
        || !is_home && matches!(state.run().opener, Some(Opener::Cell(_)));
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
            if is_home {
                <main key={home.to_string()} class="home" ref={main} tabindex="-1" aria-label={state.title()} {onscroll}>
                    { state.open_section().view(&state.cx) }
                </main>
            }
            // Keep a table's styles loaded while a cell's run is shown, so that the table has its
            // full height on return.
            if has_table { <link rel="stylesheet" href="static/lab.css" /> }
        </>
    }
}
