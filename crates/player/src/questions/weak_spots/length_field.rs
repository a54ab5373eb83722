//! The field in which the user types any length for a map's fault.

use faultline_engine::explain::weak_spots::SpotFault;
use faultline_engine::words::Text;
use faultline_engine::words::stage::HOW_LONG;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::widgets::context::use_lang;

const ADVICE: Text = Text::new(
    "Write a number and a unit, such as 300 ms, 45 s or 2 min.",
    "请输入数字和单位，例如 300 毫秒、45 秒或 2 分钟。",
);

#[derive(Properties, PartialEq)]
pub(super) struct LengthProps {
    pub(super) fault: SpotFault,
    /// The callback that receives the fault with the typed length, or the unchanged fault if the
    /// field is left empty.
    pub(super) choose: Callback<SpotFault>,
}

/// Gives `fault` the length in `text`. A number without a unit means seconds.
pub fn with_typed_length(fault: SpotFault, text: &str) -> Option<SpotFault> {
    let text = text.trim();
    let (number, unit) = text.split_at(
        text.find(|sign: char| !sign.is_ascii_digit() && sign != '.').unwrap_or(text.len()),
    );
    let unit = match unit.trim().to_ascii_lowercase().as_str() {
        "ms" | "毫秒" => "ms",
        "" | "s" | "sec" | "second" | "seconds" | "秒" => "s",
        "m" | "min" | "minute" | "minutes" | "分" | "分钟" => "m",
        "h" | "小时" => "h",
        _ => return None,
    };
    fault.lasting(Some([number, unit].concat().parse().ok()?))
}

#[component]
pub(super) fn LengthField(LengthProps { fault, choose }: &LengthProps) -> Html {
    let (lang, field, fault) = (use_lang(), use_node_ref(), *fault);
    use_effect_with(field.clone(), |field| {
        drop(field.cast::<HtmlInputElement>().map(|field| field.focus()))
    });
    let typed = choose.filter_reform(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let typed = with_typed_length(fault, &field.value());
        field.set_custom_validity(if typed.is_some() { "" } else { ADVICE.say(lang) });
        field.report_validity();
        typed
    });
    let left = choose.filter_reform(move |event: FocusEvent| {
        event.target_unchecked_into::<HtmlInputElement>().value().is_empty().then_some(fault)
    });
    html! {
        <input type="text" ref={field} size="7" placeholder="300 ms" aria-label={HOW_LONG.say(lang)}
            onchange={move |event| _ = typed.emit(event)} onblur={move |event| _ = left.emit(event)} />
    }
}
