//! A term's mark in a text, and the card that explains it.

use std::iter::successors;

use faultline_engine::words::Lang;
use faultline_engine::words::terms::Term;
use faultline_player::widgets::busy::next_frame;
use faultline_player::widgets::prose::prose;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::{body, document_element, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The card's distance from its mark and from the window's edges, in pixels.
const MARGIN: f64 = 8.0;

#[derive(Properties, PartialEq)]
pub(super) struct TermMarkProps {
    pub(super) term: &'static Term,
    pub(super) lang: Lang,
    pub(super) children: Html,
}

/// Draws a term that opens its explanation when pressed. A `<button>` would not wrap with its line,
/// so the text would jump when the glossary arrives.
#[component]
pub(super) fn TermMark(TermMarkProps { term, lang, children }: &TermMarkProps) -> Html {
    let (mark, card, open) = (use_node_ref(), use_node_ref(), use_state_eq(|| false));
    let (is_open, set_open) = (*open, open.setter());
    // The next text may reuse this component.
    use_effect_with((*term, *lang), move |_| open.set(false));
    use_effect_with((is_open, mark.clone(), card.clone()), {
        let set_open = set_open.clone();
        move |(is_open, mark, card)| {
            let mut listeners = vec![listen_for_keys(mark.clone(), *is_open, set_open.clone())];
            if *is_open {
                for name in ["pointerdown", "focusin"] {
                    let (parts, set_open) = ([mark.clone(), card.clone()], set_open.clone());
                    listeners.push(capture(name, move |event| {
                        if !parts.iter().any(|part| is_target(part, event)) {
                            set_open.set(false);
                        }
                    }));
                }
                spawn_local(follow(mark.clone(), card.clone(), set_open));
            }
            move || drop(listeners)
        }
    });
    let explanation = || {
        html! {
            <div class="term-card" role="alert" ref={card}>
                <b>{ term.name.say(*lang) }</b>
                <p>{ prose(term.meaning.say(*lang)) }</p>
                if let Some(names) = term.other_names(*lang) { <small>{ names }</small> }
            </div>
        }
    };
    html! {
        <>
            <span class="term" role="button" tabindex="0" aria-expanded={is_open.to_string()} ref={mark}
                onclick={move |_| set_open.set(!is_open)}>{ children.clone() }</span>
            // Use a portal, because the story clips its content.
            if is_open { { create_portal(explanation(), body().into()) } }
        </>
    }
}

/// Listens in the capture phase, ahead of the player, which also handles Space and Escape.
fn capture(name: &'static str, hear: impl FnMut(&Event) + 'static) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&window(), name, options, hear)
}

fn is_target(part: &NodeRef, event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
    part.get().is_some_and(|part| part.contains(target.as_ref()))
}

fn listen_for_keys(mark: NodeRef, is_open: bool, set_open: UseStateSetter<bool>) -> EventListener {
    capture("keydown", move |event| {
        match event.dyn_ref().map(KeyboardEvent::key).as_deref() {
            Some("Enter" | " ") if is_target(&mark, event) => set_open.set(!is_open),
            Some("Escape") if is_open => set_open.set(false),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// Keeps the card at its mark, and closes it when the mark is out of sight.
async fn follow(mark: NodeRef, card: NodeRef, set_open: UseStateSetter<bool>) {
    let Some((mark, card)) = mark.cast::<Element>().zip(card.cast::<HtmlElement>()) else { return };
    while card.is_connected() {
        if !is_in_sight(&mark) {
            return set_open.set(false);
        }
        place(&card, &mark);
        next_frame().await;
    }
}

/// Puts the card inside the window: above its mark if there is room, or else below.
fn place(card: &HtmlElement, mark: &Element) {
    let (word, size) = (mark.get_bounding_client_rect(), card.get_bounding_client_rect());
    let above = word.top() - MARGIN - size.height();
    let top = if above >= MARGIN { above } else { word.bottom() + MARGIN };
    let screen = document_element();
    for (side, wanted, length, room) in [
        ("left", word.left(), size.width(), screen.client_width()),
        ("top", top, size.height(), screen.client_height()),
    ] {
        let at = wanted.min(f64::from(room) - length - MARGIN).max(MARGIN);
        // Fails only for a computed style.
        let _ = card.style().set_property(side, &format!("{}px", at as i32));
    }
}

/// Tells whether a mark is in the window, and in each box that clips it.
fn is_in_sight(mark: &Element) -> bool {
    let word = mark.get_bounding_client_rect();
    let overlaps = |top: f64, bottom: f64| word.bottom() > top && word.top() < bottom;
    let clips = |parent: &Element| {
        let style = window().get_computed_style(parent).ok().flatten();
        let overflow = style.and_then(|style| style.get_property_value("overflow-y").ok());
        overflow.is_some_and(|overflow| overflow != "visible")
    };
    overlaps(0.0, document_element().client_height().into())
        && successors(mark.parent_element(), |child| child.parent_element())
            .take_while(|parent| *parent != *body())
            .filter(clips)
            .map(|parent| parent.get_bounding_client_rect())
            .all(|frame| overlaps(frame.top(), frame.bottom()))
}
