//! A text area for code. Once `static/editor.js` has loaded, it shows an editor in the text area's place.
//!
//! The text area keeps the text and sends the `input` events. Its `value`, `focus`, `selection_start`,
//! `selection_end` and `set_selection_range` work with and without the editor: see `editor/main.js`.
//!
//! So Rust knows nothing of CodeMirror, and the page works without it.

use std::cell::Cell;

use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::widgets::browser::run_script;
use faultline_player::widgets::context::send;
use faultline_player::widgets::files::{MOST_CODE_MB, read_all};
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CustomEvent, CustomEventInit, Element, File, HtmlTextAreaElement};
use yew::prelude::*;

thread_local! {
    static IS_EDITOR_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

#[derive(Properties, PartialEq)]
pub(crate) struct CodeAreaProps {
    /// The reference that is bound to the text area.
    pub area: NodeRef,
    /// `sql`, `python` or `script`.
    pub language: &'static str,
    pub label: AttrValue,
    pub value: String,
    pub oninput: Callback<InputEvent>,
    /// Errors with their lines, from 1. An error with line 0 marks no line.
    pub troubles: Vec<(usize, String)>,
    /// The marked lines. Each line of this text has a line number, a kind (`ran`, `noted` or `blamed`) and a note.
    pub marks: AttrValue,
    /// The id of the element that lists the errors.
    pub described_by: AttrValue,
}

#[component]
pub(crate) fn CodeArea(props: &CodeAreaProps) -> Html {
    use_effect_with((), |_| {
        if !IS_EDITOR_REQUESTED.replace(true) {
            // If the editor fails to load, the plain text area stays.
            let _ = run_script("static/editor.js");
        }
    });
    let mut troubles = String::new();
    for (line, what) in &props.troubles {
        troubles += &format!("{line} {}\n", what.replace('\n', " "));
    }
    let is_invalid = !props.troubles.is_empty();
    html! {
        <code-area>
            <textarea ref={props.area.clone()} class="code" spellcheck="false" autocomplete="off" autocapitalize="off"
                aria-label={props.label.clone()} aria-invalid={is_invalid.to_string()} aria-describedby={props.described_by.clone()}
                data-language={props.language} data-troubles={troubles} data-marks={props.marks.clone()}
                value={props.value.clone()} oninput={props.oninput.clone()} />
        </code-area>
    }
}

/// Puts the cursor at the end of a line, counted from 1, and moves the focus there.
pub(crate) fn go_to_line(area: &HtmlTextAreaElement, line: usize) {
    select_line(area, line);
    if let Ok(Some(end)) = area.selection_end() {
        // This does not fail on a text area.
        let _ = area.set_selection_range(end, end);
    }
}

/// Selects a line, counted from 1, and moves the focus there.
pub(super) fn select_line(area: &HtmlTextAreaElement, line: usize) {
    let text = area.value();
    let before = text.split_inclusive('\n').take(line.saturating_sub(1));
    let units = |text: &str| text.encode_utf16().count() as u32;
    let start: u32 = before.map(units).sum();
    let length = text.lines().nth(line.saturating_sub(1)).map_or(0, units);
    // Neither call fails on a text area.
    let _ = area.focus();
    let _ = area.set_selection_range(start, start + length);
}

/// Tells whether an event's target is an open editor, whose shadow root hides the elements inside it.
pub(crate) fn is_editor(target: &JsValue) -> bool {
    target.dyn_ref::<Element>().is_some_and(|element| element.tag_name() == "CODE-AREA")
}

/// Gives an editor the text of dropped files. The editor's own reader would replace invalid bytes.
#[inline(never)]
pub(crate) fn drop_files(files: Vec<File>, editor: Element, dropping: Event) {
    read_all(files, MOST_CODE_MB, move |texts, unread| {
        if !unread.is_empty() {
            return send(PageMessage::Notice(Some(Notice::Unread(unread))));
        }
        let texts: Vec<String> = texts.into_iter().map(|file| file.text).collect();
        let init = CustomEventInit::new();
        init.set_detail(&Array::of2(&texts.join("\n").into(), &dropping));
        // Both fail only for an invalid event.
        let event = CustomEvent::new_with_event_init_dict("dropped-text", &init);
        let _ = event.and_then(|event| editor.dispatch_event(&event));
    });
}
