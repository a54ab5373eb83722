//! The length of a fault in its card: a slider with the protocol's time-outs above it and the outcomes below.

use faultline_engine::words::stage::HOW_LONG;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::Span;
use faultline_lab::tracks::{LengthRange, TrackStretch};
use faultline_player::player::free_play::length::{LengthMessage, LengthSlider, TrackState};
use faultline_player::widgets::context::{sender, use_lang};
use faultline_player::widgets::track_slider::TrackSlider;
use yew::prelude::*;

use super::story::use_in_sight;

const FOR_GOOD: Text = Text::new("for good", "永久");
const UNTIL_BACK: Text = Text::new("until back", "直到恢复");
const IF_IT_ENDS: Text = Text::new("if it ended within {}", "假如在 {}内恢复");
const TIME_OUTS: Text = Text::new("Time-outs", "超时");
/// The slider's value for a fault that never ends.
const ENDLESS: u64 = u64::MAX;

#[derive(Properties, PartialEq)]
pub(super) struct FaultLengthProps {
    /// The fault's index in the run's list, and its name.
    pub(super) entry: usize,
    pub(super) name: AttrValue,
    pub(super) length: Option<Span>,
    /// Whether a later move ends the fault.
    pub(super) is_repaired: bool,
    pub(super) may_last_for_good: bool,
    /// The slider, or `None` while the card is closed.
    pub(super) slider: Option<LengthSlider>,
    /// The rest of the card's first row.
    pub(super) children: Html,
}

#[component]
pub(super) fn FaultLength(props: &FaultLengthProps) -> Html {
    let lang = use_lang();
    let label = labelled(lang, HOW_LONG.say(lang), &props.name);
    let text = match props.length {
        Some(length) => narrate::span(lang, length),
        None => if props.is_repaired { UNTIL_BACK } else { FOR_GOOD }.say(lang).into(),
    };
    let open = LengthMessage::Open(props.entry);
    let is_open = props.slider.is_some();
    let in_sight = use_in_sight(is_open.then_some(()));
    let controls = props.slider.as_ref().map(|slider| {
        let LengthRange { least, most, .. } = slider.range;
        let value = slider.length.map_or(ENDLESS, Span::as_us);
        let moves = |is_held| {
            sender(move |value| {
                let length = (value != ENDLESS).then(|| Span::us(value));
                LengthMessage::Set { length, is_held }
            })
        };
        let toggled = if value == ENDLESS { most / 2 } else { ENDLESS };
        let stretches = match &slider.track {
            TrackState::Painted(track) => &track.stretches[..],
            _ => &[],
        };
        html! {
            <div class="fault-length" ref={in_sight}>
                { ticks(lang, slider, value) }
                <TrackSlider label={label.clone()} {value} value_text={text.clone()} {least} {most} stretches={stretches.to_vec()}
                    is_pending={false} on_move={moves(true)} on_release={moves(false)} />
                if props.may_last_for_good {
                    <label>
                        <input type="checkbox" checked={value == ENDLESS} onchange={moves(false).reform(move |_| toggled)} />
                        { FOR_GOOD.say(lang) }
                    </label>
                }
                <p>{ outcomes(lang, stretches, value) }</p>
            </div>
        }
    });
    html! {
        <>
            <button type="button" class="lasts" title={label} aria-expanded={is_open.to_string()} aria-disabled={is_open.then_some("true")}
                onclick={(!is_open).then(|| sender(move |_| open))}>{ text }</button>
            { props.children.clone() }
            { controls }
        </>
    }
}

/// Draws a tick for each time-out, and names the one that is nearest to the thumb.
fn ticks(lang: Lang, slider: &LengthSlider, value: u64) -> Html {
    let most = slider.range.most;
    let shown = || slider.ticks.iter().filter(|(length, _)| length.as_us() <= most);
    let place = |length: Span| format!("{}%", length.as_us() * 100 / most);
    let name = |(length, name): &(Span, String)| format!("{name} {}", narrate::span(lang, *length));
    let Some(nearest) = shown().min_by_key(|(length, _)| length.as_us().abs_diff(value)) else {
        return Html::default();
    };
    let anchor = if nearest.0.as_us() < most / 3 { "start" } else { "middle" };
    let all = narrate::list(lang, &shown().map(name).collect::<Vec<_>>());
    html! {
        <svg role="img" aria-label={labelled(lang, TIME_OUTS.say(lang), &all)}>
            for tick in shown() {
                <rect x={place(tick.0)} y={if tick == nearest { "14" } else { "19" }} width="1.5" height="10" />
            }
            <text x={place(nearest.0)} y="10" text-anchor={anchor}>{ name(nearest) }</text>
        </svg>
    }
}

/// Draws the outcome of the shortest length and one different outcome, preferably at the thumb, or
/// else the last on the track.
fn outcomes(lang: Lang, stretches: &[TrackStretch], value: u64) -> Html {
    let Some(first) = stretches.first() else { return Html::default() };
    let current = stretches.iter().find(|stretch| value <= stretch.to);
    let other =
        current.into_iter().chain(stretches.iter().rev()).find(|other| other.label != first.label);
    let name = |stretch: &TrackStretch| {
        let is_current = current.is_some_and(|current| current.label == stretch.label);
        // The track has no colour for a fault that never ends.
        let label = if value == ENDLESS && stretch == first {
            let longest = narrate::span(lang, Span::us(stretch.to));
            labelled(lang, &fill(IF_IT_ENDS.say(lang), &[longest]), &stretch.label)
        } else {
            labelled(lang, &stretch.range, &stretch.label)
        };
        html! { <span class={stretch.tone.name()} aria-current={is_current.then_some("true")}>{ label }</span> }
    };
    [first].into_iter().chain(other).map(name).collect()
}
