//! The button Explore, behind which the tools wait that a first fault does not need.

use faultline_engine::words::{Lang, Text};
use gloo::events::EventListener;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::widgets::context::use_lang;

const EXPLORE: Text = Text::new("Explore", "探索");

/// Draws an entry of the list: a tool's control, and the question that it answers.
pub fn tool(control: Html, question: Text, lang: Lang) -> Html {
    html! { <li>{ control }<small>{ question.say(lang) }</small></li> }
}

#[derive(Properties, PartialEq)]
pub(super) struct ExploreProps {
    /// The [tools](tool).
    pub(super) children: Html,
}

#[component]
pub(super) fn Explore(ExploreProps { children }: &ExploreProps) -> Html {
    let (lang, is_open) = (use_lang(), use_state(|| false));
    let (whole, opener) = (use_node_ref(), use_node_ref());
    let (open, within) = (is_open.setter(), whole.clone());
    use_effect_with(*is_open, move |is_open| {
        let close_from_outside = |event: &'static str| {
            let (open, within) = (open.clone(), within.clone());
            EventListener::new(&gloo::utils::document(), event, move |event| {
                let target = event.target_dyn_into::<Node>();
                if !within.cast::<Element>().is_some_and(|it| it.contains(target.as_ref())) {
                    open.set(false);
                }
            })
        };
        let listeners = is_open.then(|| ["pointerdown", "focusin"].map(close_from_outside));
        move || drop(listeners)
    });
    let (open, button) = (is_open.setter(), opener.clone());
    let close = Callback::from(move |()| {
        let _ = button.cast::<HtmlElement>().map(|button| button.focus());
        open.set(false);
    });
    let (is_shown, onclick) = (*is_open, close.reform(drop::<MouseEvent>));
    let onkeydown = move |event: KeyboardEvent| {
        if is_shown && event.key() == "Escape" {
            event.prevent_default();
            close.emit(());
        }
    };
    html! {
        <div class="explore" ref={whole} {onkeydown}>
            <button type="button" name="explore" ref={opener} aria-expanded={is_shown.to_string()}
                onclick={move |_| is_open.set(!is_shown)}>{ EXPLORE.say(lang) }</button>
            if is_shown { <ul {onclick}>{ children.clone() }</ul> }
        </div>
    }
}
