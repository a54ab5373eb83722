//! The numbers in Settings: each has a field, a slider, and the outcomes of its values in words.

use faultline_arenas::settings::{Quantity, Settings};
use faultline_engine::explain::what_if::Dial;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate, what_if};
use faultline_kernel::Span;
use faultline_lab::tracks::TrackStretch;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{NumberSlider, SliderMove};
use crate::player::PlayerMessage;
use crate::player::free_play::moves::FreePlayMessage;
use crate::widgets::context::{send, sender, use_lang};
use crate::widgets::track_slider::{TrackSlider, stretch_at};

const FAULTS: Text = Text::new("My faults", "我制造的故障");
const PENDING: Text = Text::new("Trying other values …", "正在尝试其他取值……");
const NO_DIFFERENCE: Text = Text::new("No difference here. {}.", "在这里没有影响。{}。");
const NO_LENGTH: Text =
    Text::new("Write a length, such as 40s or 500ms.", "请填写时长，例如 40s 或 500ms。");
const WORKLOAD: Text = Text::new("Times and counts", "时间与数量");

/// Draws the lengths of the faults, and the protocol's times and counts.
pub(crate) fn numbers(lang: Lang, settings: &Settings, sliders: &[NumberSlider]) -> Html {
    let fault = |slider: &NumberSlider| {
        let names = narrate::spoken_names(lang, slider.base.look().world());
        let title = what_if::dial(lang, &names, &slider.dial);
        let text = if slider.value > Span::LONGEST.as_us() {
            what_if::value(lang, &slider.dial, slider.value)
        } else {
            Span::us(slider.value).to_string()
        };
        html! { <NumberField key={&*slider.id} id={slider.id.clone()} {title} {text} slider={slider.clone()} /> }
    };
    let setting = |quantity: &'static Quantity| {
        let slider = sliders.iter().find(|slider| slider.id == quantity.name).cloned();
        let text = settings.get(quantity.name).map(|value| value.to_string()).unwrap_or_default();
        html! { <NumberField key={quantity.name} id={quantity.name} title={quantity.title.say(lang)} {text} {quantity} {slider} /> }
    };
    let faults = sliders.iter().filter(|slider| matches!(slider.dial, Dial::Fault(..)));
    let faults: Vec<Html> = faults.map(fault).collect();
    html! {
        <>
            if !faults.is_empty() {
                <h3>{ FAULTS.say(lang) }</h3>
                <div class="fault-lengths">{ for faults }</div>
            }
            <h3>{ WORKLOAD.say(lang) }</h3>
            <div>{ for settings.knobs().quantities.iter().map(setting) }</div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct NumberFieldProps {
    id: AttrValue,
    title: AttrValue,
    /// The value, formatted as the user would type it.
    text: String,
    /// The setting, or `None` for the length of a fault.
    #[prop_or_default]
    quantity: Option<&'static Quantity>,
    /// The slider, or `None` for a number whose values have no order.
    slider: Option<NumberSlider>,
}

/// Draws the field and the slider of one number. Invalid input shows an error and changes nothing.
#[component]
fn NumberField(props: &NumberFieldProps) -> Html {
    let &NumberFieldProps { ref id, ref title, ref text, quantity, ref slider } = props;
    let lang = use_lang();
    // A track that arrives redraws the field, and must not wipe what is being typed.
    let draft = use_state_eq(|| None::<String>);
    let error = use_state_eq(|| None::<String>);
    use_effect_with((text.clone(), draft.setter(), error.setter()), |(_, draft, error)| {
        draft.set(None);
        error.set(None);
    });
    let typed = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let set_draft = draft.setter();
    let oninput = move |event: InputEvent| set_draft.set(Some(typed(&event)));
    let onchange = {
        let (id, error) = (id.clone(), error.setter());
        move |event: Event| {
            let message = read(lang, &id, quantity, typed(&event).trim());
            error.set(message.map(send).err());
        }
    };
    let (field, hint) = (format!("set-{id}"), format!("hint-{id}"));
    html! {
        <div class="field number-field">
            <label for={field.clone()}>{ title }</label>
            <input id={field} type="text" autocomplete="off" spellcheck="false" value={draft.as_ref().unwrap_or(text).clone()}
                {oninput} {onchange} aria-describedby={hint.clone()} aria-invalid={error.is_some().to_string()} />
            <small id={hint} class={error.is_some().then_some("wrong")} role={error.is_some().then_some("alert")}>
                { error.as_deref().or(quantity.map(|quantity| quantity.gloss.say(lang))).unwrap_or_default() }
            </small>
            if let Some(slider) = slider { { slider_with_outcomes(lang, title, slider) } }
        </div>
    }
}

/// Parses the user's input into the message that sets the value, or returns an error text.
fn read(
    lang: Lang,
    id: &str,
    quantity: Option<&Quantity>,
    text: &str,
) -> Result<PlayerMessage, String> {
    // Accept a space before the unit, because the page itself writes “30 s”.
    let text = text.replace(" s", "s").replace(" m", "m");
    if let Some(quantity) = quantity {
        quantity.read(&text).map_err(|why| narrate::setting_error(lang, &why))?;
        return Ok(PlayerMessage::FreePlay(FreePlayMessage::Set(quantity.name, text)));
    }
    let length: Span = text.parse().map_err(|_| NO_LENGTH.say(lang))?;
    Ok(PlayerMessage::Slider(SliderMove {
        slider: id.into(),
        value: length.as_us(),
        is_held: false,
    }))
}

fn slider_with_outcomes(lang: Lang, title: &AttrValue, slider: &NumberSlider) -> Html {
    let &NumberSlider { value, least, most, .. } = slider;
    let moves = |is_held| {
        let id = slider.id.clone();
        sender(move |value| SliderMove { slider: id.clone(), value, is_held })
    };
    let is_pending = slider.awaited_sweep.is_some();
    let stretches = slider.track.as_ref().map_or(&[][..], |track| &track.stretches);
    let current = stretch_at(stretches, value);
    let outcome = |stretch: &TrackStretch| {
        let nearest = value.clamp(stretch.from, stretch.to);
        html! {
            <li class={stretch.tone.name()}>
                <button type="button" aria-current={(current == Some(stretch)).then_some("true")}
                    onclick={moves(false).reform(move |_| nearest)}>
                    <b>{ &stretch.range }</b>{ " " }<span>{ &stretch.outcome }</span>
                </button>
            </li>
        }
    };
    let outcomes = match &slider.track {
        Some(track) if track.matters => html! { <ul>{ for stretches.iter().map(outcome) }</ul> },
        Some(track) => html! { <small>{ fill(NO_DIFFERENCE.say(lang), &[&track.tried]) }</small> },
        None if is_pending => html! { <small>{ PENDING.say(lang) }</small> },
        None => Html::default(),
    };
    html! {
        <>
            <TrackSlider label={title} {value} value_text={what_if::value(lang, &slider.dial, value)} {least} {most}
                stretches={stretches.to_vec()} {is_pending} on_move={moves(true)} on_release={moves(false)} />
            <div class="track-outcomes" aria-busy={is_pending.to_string()}>{ outcomes }</div>
        </>
    }
}
