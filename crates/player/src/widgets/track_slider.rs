//! A slider whose track is coloured by the outcome of each value.

use faultline_engine::words::text::labelled;
use faultline_lab::tracks::TrackStretch;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::context::use_lang;

/// The minimum number of steps on a long track. The maximum is ten times as many.
const FEWEST_STEPS: u64 = 20;

#[derive(Properties, PartialEq)]
pub struct TrackSliderProps {
    pub label: AttrValue,
    /// The current value. Above `most`, the thumb stays at the end.
    pub value: u64,
    /// The value with its unit, for screen readers.
    pub value_text: AttrValue,
    pub least: u64,
    pub most: u64,
    /// The ranges of values with the same outcome, in ascending order.
    pub stretches: Vec<TrackStretch>,
    /// Whether the colours are still being computed.
    pub is_pending: bool,
    /// The callback for each value that the thumb passes.
    pub on_move: Callback<u64>,
    /// The callback for the value at which the thumb is released. It may be called twice.
    pub on_release: Callback<u64>,
}

pub(crate) fn stretch_at(stretches: &[TrackStretch], value: u64) -> Option<&TrackStretch> {
    stretches.iter().find(|stretch| (stretch.from..=stretch.to).contains(&value))
}

#[component]
pub fn TrackSlider(props: &TrackSliderProps) -> Html {
    let &TrackSliderProps { value, least, most, is_pending, .. } = props;
    let lang = use_lang();
    let step = 10u64.pow((most / FEWEST_STEPS).max(1).ilog10());
    // The browser counts steps from `min`, so a round minimum gives round values.
    let start = least / step * step;
    let read = move |event: &Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        input.value().parse().unwrap_or(least).max(least)
    };
    let input = use_node_ref();
    // Yew would set the value before the bounds, and the browser would clamp the value to the old bounds.
    use_effect_with((input.clone(), value.min(most), start, most), |(input, value, ..)| {
        if let Some(input) = input.cast::<HtmlInputElement>() {
            input.set_value(&value.to_string());
        }
    });
    let stretches = if is_pending { &[][..] } else { &props.stretches };
    // Each colour runs from the midpoint between two stretches to the end, and the next colour is
    // painted over it.
    let borders = stretches.windows(2).map(|pair| (pair[0].to + pair[1].from) as f64 / 2.0);
    let colours = [start as f64].into_iter().chain(borders).zip(stretches).map(|(from, stretch)| {
        let percent = (from - start as f64) * 100.0 / most.saturating_sub(start).max(1) as f64;
        html! { <rect class={stretch.tone.name()} x={format!("{percent:.1}%")} y="-2" width="110%" height="12" /> }
    });
    let spoken = match stretch_at(stretches, value) {
        Some(stretch) => labelled(lang, &props.value_text, &stretch.outcome),
        None => props.value_text.to_string(),
    };
    html! {
        <div class={classes!("track-slider", is_pending.then_some("pending"))}>
            <svg aria-hidden="true">{ for colours }</svg>
            <input ref={input} type="range" aria-label={&props.label} aria-valuetext={spoken}
                min={start.to_string()} max={most.to_string()} step={step.to_string()}
                oninput={props.on_move.reform(move |event: InputEvent| read(&event))}
                onchange={props.on_release.reform(move |event: Event| read(&event))}
                // A thumb that is released at its starting value fires no `change` event.
                onpointerup={props.on_release.reform(move |_| value)} />
        </div>
    }
}
