//! Draws a field of a sheet.

use faultline_lab::sheet::{Field, Kind};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::panel::SheetMessage;
use crate::widgets::context::sender;

#[derive(Properties, PartialEq)]
pub(super) struct SheetFieldProps {
    pub field: Field,
}

#[component]
pub(super) fn SheetField(props: &SheetFieldProps) -> Html {
    let Field { name, label, kind, value } = props.field.clone();
    let filled = name.clone();
    let fill = sender(move |value| SheetMessage::Fill(filled.clone(), value));
    let select = use_node_ref();
    // An option that the user has once picked no longer follows its `selected` attribute.
    use_effect_with((select.clone(), props.field.clone()), |(select, field)| {
        if let Some(select) = select.cast::<HtmlSelectElement>() {
            select.set_value(&field.value);
            select.set_selected_index(select.selected_index().max(0));
        }
    });
    let options = match kind {
        Kind::Number(most) => (0..=most).map(|it| (it.to_string(), it.to_string())).collect(),
        Kind::Choice(options) => options,
        Kind::Check => {
            let onchange = fill.reform(|event: Event| {
                let checked = event.target_unchecked_into::<HtmlInputElement>().checked();
                String::from(if checked { "on" } else { "" })
            });
            return html! {
                <label class="check">
                    <input type="checkbox" {name} checked={value == "on"} {onchange} />{ " " }<span>{ label }</span>
                </label>
            };
        }
    };
    let onchange =
        fill.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    html! {
        <label class="field">
            <span>{ label }</span>
            <select ref={select} {name} {onchange}>
                { for options.iter().map(|(option, label)| html! {
                    <option value={option.clone()} selected={*option == value}>{ label }</option>
                }) }
            </select>
        </label>
    }
}
