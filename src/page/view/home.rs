//! The frame around a place's home. It comes back scrolled as it was left.

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::page::place::Place;
use crate::page::state::{Act, State};
use crate::page::{code, learn, playground, teach};

/// Draws the open place's home, unless the place shows the player.
#[hook]
pub(super) fn use_home(state: &State, act: &Callback<Act>) -> Html {
    let (main, screen) = (use_node_ref(), state.screen);
    let scrolled = use_mut_ref(Vec::<(Place, i32)>::new);
    use_effect_with(screen, {
        let (main, scrolled) = (main.clone(), scrolled.clone());
        move |screen| {
            if let Some(main) = main.cast::<HtmlElement>() {
                let left =
                    scrolled.borrow().iter().copied().find(|(place, _)| *place == screen.place);
                // So that keys scroll it. This fails only if it has left the page.
                let _ = main.focus();
                main.set_scroll_top(left.map_or(0, |(_, top)| top));
            }
        }
    });
    let onscroll = {
        let main = main.clone();
        move |_| {
            let mut scrolled = scrolled.borrow_mut();
            scrolled.retain(|(place, _)| *place != screen.place);
            scrolled
                .extend(main.cast::<HtmlElement>().map(|main| (screen.place, main.scroll_top())));
        }
    };
    html! {
        if screen.is_home {
            <main key={state.route().to_string()} class="home" ref={main} tabindex="-1" aria-label={state.title()} {onscroll}>
                { content(state, act) }
            </main>
        }
    }
}

pub(crate) fn content(state: &State, act: &Callback<Act>) -> Html {
    match state.screen.place {
        Place::Learn => learn::view::home(state, act),
        Place::Playground => playground::view::home(state, act),
        Place::Code(editor) => code::view::home(editor, state, act),
        Place::Teach => teach::view::home(state, act),
    }
}
