//! Keyboard shortcuts.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::player::PlayerMessage;
use faultline_player::widgets::context::send;
use faultline_player::widgets::focus::NEXT;
use faultline_player::widgets::keyboard::{Focus, PRESSING, focus_in};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};
use yew::prelude::*;

use crate::page::shell::keys;
use crate::page::shell::message::Message;

/// Listens for shortcuts on the whole document.
#[hook]
pub(crate) fn use_shortcuts() {
    use_effect_with((), |()| {
        let space = listen_for_space();
        let options = EventListenerOptions::enable_prevent_default();
        let document = gloo::utils::document();
        let listener =
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
                if let Some(undo) = undo_button(event) {
                    event.prevent_default();
                    return undo.click();
                }
                let modified = event.ctrl_key() || event.alt_key() || event.meta_key();
                if modified || event.default_prevented() || event.is_composing() {
                    return;
                }
                let focus = event.target().and_then(|target| target.dyn_into::<Element>().ok());
                let focus =
                    focus.map_or_else(|| Some(Focus::default()), |element| focus_in(&element));
                // Page Up and Page Down still move by parts and key moments when a drag has left
                // the focus on the scrubber.
                let pages = event.key().starts_with("Page")
                    && matches!(
                        gloo::utils::document().query_selector(".scrubber :focus"),
                        Ok(Some(_))
                    );
                let focus = if pages { Some(Focus::default()) } else { focus };
                let key = focus.and_then(|focus| keys::meaning(&event.key(), focus));
                if let Some(key) = key.filter(applies) {
                    event.prevent_default();
                    send(key);
                } else if focus.is_some_and(Focus::leaves_digits)
                    && let Some(button) = button_of_key(&event.key())
                {
                    button.click();
                }
            });
        move || drop((listener, space))
    });
}

/// Returns whether a shortcut applies to the current screen. On a home or a map, the player's keys
/// keep their browser defaults.
fn applies(message: &AnyMessage) -> bool {
    let screens = match Message::of(message) {
        Some(Message::Preferences(_) | Message::Page(PageMessage::Dialog(_))) => return true,
        Some(Message::Page(PageMessage::Escape | PageMessage::Present) | Message::Lesson(_)) => {
            "main.home"
        }
        _ => "main.home, main.weak-spots",
    };
    !matches!(gloo::utils::document().query_selector(screens), Ok(Some(_)))
}

/// Returns the Undo button if the event is Ctrl+Z or Cmd+Z outside a text field or dialog.
fn undo_button(event: &KeyboardEvent) -> Option<HtmlElement> {
    let is_undo =
        (event.ctrl_key() || event.meta_key()) && !event.shift_key() && event.key() == "z";
    if !is_undo || focus_in(&event.target_dyn_into()?)?.writing {
        return None;
    }
    gloo::utils::document().query_selector(".verdict-row [name=undo]").ok()??.dyn_into().ok()
}

/// Finds the button on the screen that has `key` as its shortcut: an answer's digit, or Why?'s letter.
fn button_of_key(key: &str) -> Option<HtmlElement> {
    let key = key.parse::<char>().ok().filter(char::is_ascii_alphanumeric)?;
    let selector = format!("[aria-keyshortcuts='{key}']");
    gloo::utils::document().query_selector(&selector).ok()??.dyn_into().ok()
}

/// Makes Space toggle playback even though a button has the focus. This applies if the button was
/// clicked, or if the page focused it and the user is not navigating with Tab.
fn listen_for_space() -> [EventListener; 2] {
    let document = gloo::utils::document();
    let pressed = Rc::new(RefCell::new(None::<Element>));
    let button = |event: &Event| {
        let target: Element = event.target()?.dyn_into().ok()?;
        target
            .closest(PRESSING)
            .ok()?
            .filter(|it| it.closest("dialog").is_ok_and(|it| it.is_none()))
    };
    let uses_tab = Rc::new(Cell::new(false));
    let (last, used_tab) = (Rc::clone(&pressed), Rc::clone(&uses_tab));
    let pointer = EventListener::new(&document, "pointerdown", move |event| {
        used_tab.set(false);
        drop(last.replace(button(event)))
    });
    // Use the capture phase, to get the key before the button does.
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let key = EventListener::new_with_options(&document, "keydown", options, move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
        let plays = |button: Element| {
            pressed.borrow().as_ref() == Some(&button)
                || button.has_attribute(NEXT) && !uses_tab.get()
        };
        if key == " "
            && button(event).is_some_and(plays)
            && applies(&PlayerMessage::TogglePlay.into())
        {
            event.prevent_default();
            event.stop_propagation();
            send(PlayerMessage::TogglePlay);
        } else if key == "Tab" {
            pressed.take();
            uses_tab.set(true);
        }
    });
    [pointer, key]
}
