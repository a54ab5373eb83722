//! A text that is typed in place.

use faultline_lessons::editing::{Edit, Field};
use faultline_player::widgets::context::send;
use gloo::utils::document;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::page::sections::teach::editor::EditorMessage;

#[derive(Properties, PartialEq)]
pub(super) struct TextFieldProps {
    pub(super) part: usize,
    pub(super) field: Field,
    /// The text as the lesson has it.
    pub(super) value: String,
    pub(super) revision: u32,
    pub(super) label: AttrValue,
    /// What an empty field shows, if not its label.
    #[prop_or_default]
    pub(super) placeholder: Option<AttrValue>,
    /// Whether the field takes the focus when it appears.
    #[prop_or_default]
    pub(super) takes_focus: bool,
    /// The text as the slide formats it, shown while the field lacks the focus.
    #[prop_or_default]
    pub(super) formatted: Option<Html>,
}

/// Draws a text area that grows with its text.
///
/// The lesson trims a text, and puts own names into it. So while the user types, the area is not written to.
#[component]
pub(super) fn TextField(props: &TextFieldProps) -> Html {
    let &TextFieldProps { part, field, revision, takes_focus, .. } = props;
    let (area, written) = (use_node_ref(), use_mut_ref(|| None));
    use_effect_with((area.clone(), props.value.clone(), revision), move |(area, value, _)| {
        let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
        let last = written.replace(Some(revision));
        if last != Some(revision) || document().active_element().as_ref() != Some(area.as_ref()) {
            write(&area, value);
        }
        if last.is_none() && takes_focus {
            // This does not fail on a text area.
            let _ = area.focus();
        }
    });
    let oninput = move |event: InputEvent| {
        let area: HtmlTextAreaElement = event.target_unchecked_into();
        grow(&area);
        send(EditorMessage::Edit(part, Edit::Type(field, area.value())));
    };
    let value = props.value.clone();
    let onblur = move |event: FocusEvent| {
        // A window that loses the focus comes back to the same place in the text.
        if document().has_focus().unwrap_or(true) {
            write(&event.target_unchecked_into(), &value);
        }
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() && !field.has_paragraphs() {
            event.prevent_default();
        }
    };
    let placeholder = props.placeholder.clone().unwrap_or_else(|| props.label.clone());
    html! {
        <div class="text-field">
            <textarea ref={area} rows="1" aria-label={props.label.clone()} {placeholder} {oninput} {onblur} {onkeydown} />
            if let Some(formatted) = props.formatted.clone().filter(|_| !props.value.is_empty()) {
                <p aria-hidden="true">{ formatted }</p>
            }
        </div>
    }
}

fn write(area: &HtmlTextAreaElement, text: &str) {
    area.set_value(text);
    grow(area);
}

/// Hands the text to the style sheet, which gives the area the height of an invisible copy.
fn grow(area: &HtmlTextAreaElement) {
    let text =
        Some(area.value()).filter(|text| !text.is_empty()).unwrap_or_else(|| area.placeholder());
    if let Some(frame) = area.parent_element() {
        // This fails only for an invalid name.
        let _ = frame.set_attribute("data-text", &text);
    }
}
