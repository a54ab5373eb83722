//! Tells which keys the focused element handles itself.

use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// The kind of element that has the focus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// A text field: every key is text.
    pub writing: bool,
    /// A slider or a select, which uses the arrow keys, Home and End.
    pub moving: bool,
    /// A number field or the class invitation, where only the slide clicker's keys are shortcuts.
    pub clicking: bool,
    /// A button, which uses Space.
    pub pressing: bool,
}

impl Focus {
    /// Tells whether the control has no use for digits, so that they can answer a question.
    pub fn leaves_digits(self) -> bool {
        !(self.writing || self.moving || self.clicking)
    }
}

/// Returns whether a symbol or digit key is meant for the page, rather than for a field, a dialog
/// or the browser.
pub(crate) fn is_shortcut(event: &KeyboardEvent) -> bool {
    let focus = event
        .target_dyn_into::<Element>()
        .map_or(Some(Focus::default()), |element| focus_in(&element));
    // Some keyboards type brackets with AltGr, which browsers report as Ctrl and Alt.
    let is_modified = event.meta_key() || event.ctrl_key() && !event.alt_key();
    !is_modified && focus.is_some_and(|focus| !focus.writing && !focus.clicking)
}

/// Classifies the focused element by the keys that it handles. Returns `None` in an open dialog,
/// which has its own keys, except in a class's invitation.
pub fn focus_in(element: &Element) -> Option<Focus> {
    let is = |selector: &str| element.closest(selector).ok().flatten().is_some();
    let invites = is("dialog:has(.invitation)");
    // Check `[open]`, because a closed dialog stays in the document for a moment.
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

/// The selector for elements that handle Space themselves when focused.
pub const PRESSING: &str = "button, a, summary, select, input[type=radio], [role=button]";
