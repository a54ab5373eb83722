//! Keyboard shortcuts.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};
use yew::prelude::*;

use super::focus::NEXT;
#[expect(deprecated)]
pub use crate::page::compat::use_keys;
use crate::page::keys::{self, Focus};
use crate::page::state::{Act, Dialog};

/// Listens on the whole document. `unshifted` may change what keys without Shift mean.
#[hook]
pub(crate) fn use_shortcuts(act: &Callback<Act>, unshifted: Option<fn(Act) -> Act>) {
    // Updated while drawing, since Yew may run effects some time later.
    let now = use_mut_ref(|| unshifted);
    *now.borrow_mut() = unshifted;
    use_effect_with(act.clone(), move |act| {
        let act = act.clone();
        let space = listen_for_space(act.clone());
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
                // After a drag of the playhead, these keys still go by parts and key moments.
                let pages = event.key().starts_with("Page")
                    && matches!(
                        gloo::utils::document().query_selector(".scrubber :focus"),
                        Ok(Some(_))
                    );
                let focus = if pages { Some(Focus::default()) } else { focus };
                let key = focus.and_then(|focus| keys::meaning(&event.key(), focus));
                if let Some(key) = key.filter(applies) {
                    event.prevent_default();
                    let change = if event.shift_key() { None } else { *now.borrow() };
                    act.emit(change.unwrap_or(std::convert::identity)(key));
                } else if focus.is_some_and(Focus::leaves_digits)
                    && let Some(answer) = answer(&event.key())
                {
                    answer.click();
                }
            });
        move || drop((listener, space))
    });
}

/// Tells whether a sign or a digit is meant for the page, and not for a field, a dialog or the browser.
pub(crate) fn is_shortcut(event: &KeyboardEvent) -> bool {
    let focus = event
        .target_dyn_into::<Element>()
        .map_or(Some(Focus::default()), |element| focus_in(&element));
    // Some keyboards type brackets with AltGr, which comes as Ctrl and Alt.
    let is_modified = event.meta_key() || event.ctrl_key() && !event.alt_key();
    !is_modified && focus.is_some_and(|focus| !focus.writing && !focus.clicking)
}

/// Tells whether a key's act fits the screen. A place's home and a map leave the player's keys to the browser.
fn applies(act: &Act) -> bool {
    let screens = match act {
        Act::NextLang | Act::NextTheme | Act::Dialog(Some(Dialog::Keys)) => return true,
        Act::Escape | Act::Present | Act::Clicker { .. } | Act::Lesson { .. } => "main.home",
        _ => "main.home, main.weak-spots",
    };
    !matches!(gloo::utils::document().query_selector(screens), Ok(Some(_)))
}

/// Finds the Undo that Ctrl+Z presses. A text field and a dialog keep the key.
fn undo_button(event: &KeyboardEvent) -> Option<HtmlElement> {
    let is_undo =
        (event.ctrl_key() || event.meta_key()) && !event.shift_key() && event.key() == "z";
    if !is_undo || focus_in(&event.target_dyn_into()?)?.writing {
        return None;
    }
    gloo::utils::document().query_selector(".verdict-row [name=undo]").ok()??.dyn_into().ok()
}

/// Finds the answer on the screen that a digit chooses.
fn answer(key: &str) -> Option<HtmlElement> {
    let selector = format!("[aria-keyshortcuts='{}']", key.parse::<u8>().ok()?);
    gloo::utils::document().query_selector(&selector).ok()??.dyn_into().ok()
}

/// Lets Space play although a button has the focus: one that a pointer pressed, or that the page chose for somebody
/// who does not use Tab.
fn listen_for_space(act: Callback<Act>) -> [EventListener; 2] {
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
    // Before the button has it.
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let key = EventListener::new_with_options(&document, "keydown", options, move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
        let plays = |button: Element| {
            pressed.borrow().as_ref() == Some(&button)
                || button.has_attribute(NEXT) && !uses_tab.get()
        };
        if key == " " && button(event).is_some_and(plays) && applies(&Act::TogglePlay) {
            event.prevent_default();
            event.stop_propagation();
            act.emit(Act::TogglePlay);
        } else if key == "Tab" {
            pressed.take();
            uses_tab.set(true);
        }
    });
    [pointer, key]
}

/// What takes Space when it has the focus.
const PRESSING: &str = "button, a, summary, select, input[type=radio], [role=button]";

/// `None` in an open dialog, which has its own keys.
fn focus_in(element: &Element) -> Option<Focus> {
    let is = |selector: &str| element.closest(selector).ok().flatten().is_some();
    let invites = is("dialog:has(.invitation)");
    // A closed dialog stays for a moment.
    if is("dialog[open]") && !invites {
        return None;
    }
    Some(Focus {
        writing: is("textarea, code-area, input[type=text], input[type=search], [contenteditable]"),
        moving: is("select, input:not([type=number], [type=checkbox]), [role=menu]"),
        clicking: invites || is("input[type=number]"),
        pressing: is(PRESSING),
    })
}
