//! Protocol and settings: a change reruns the same faults.

use faultline_arenas::ARENAS;
use faultline_arenas::settings::{Choice, Switch, Value};
use faultline_engine::catalog::Setup;
use faultline_engine::words::Text;
use faultline_engine::words::terms::{NOT_MODELLED, PROTOCOL};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::NumberSlider;
use super::numbers::numbers;
use crate::base::choices::Dialog;
use crate::base::message::PageMessage;
use crate::player::free_play::moves::FreePlayMessage;
use crate::player::view::board::BoardProps;
use crate::player::view::transport::UNDO;
use crate::widgets::context::{on_click, send, sender, use_lang};
use crate::widgets::name_fields::NameFields;

const HOW: Text = Text::new(
    "Drag a slider, and the run follows. Its colours show how each value ends under the same faults.",
    "拖动滑块，运行随之改变。颜色表示同样的故障下，各个取值会得到什么结果。",
);
pub const SETTINGS: Text = Text::new("Protocol and settings", "协议与设置");
pub const THE_MISTAKE: Text = Text::new("the mistake", "常见错误");
const SWITCHES: Text = Text::new("Switches", "开关");
pub(crate) const SEED: Text = Text::new("Seed", "随机种子");
const RESEED: Text = Text::new("Another seed", "换一个种子");
const SEED_BAD: Text = Text::new(
    "A seed is a whole number, zero or more, or least.",
    "种子须为不小于零的整数，或 least。",
);
const SEED_GLOSS: Text = Text::new(
    "Sets every network delay and random wait. With least, each is as short as possible.",
    "决定每次网络延迟和随机等待的长短；least 表示全部取最小值。",
);

pub fn settings(props: &BoardProps, sliders: &[NumberSlider]) -> Html {
    let run = props.run.look();
    let setup = run.setup();
    let switches = setup.settings.knobs().switches;
    let choose = sender(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        FreePlayMessage::Protocol(select.value())
    });
    html! {
        <div class="settings">
            // Use `aria-disabled`: a disabled button would lose the focus, and Escape would no
            // longer reach the dialog.
            <button type="button" class="undo" aria-disabled={(!props.run.can_undo()).to_string()}
                onclick={on_click(FreePlayMessage::Undo)}>{ UNDO.say(props.lang) }</button>
            <label class="field">
                <span>{ PROTOCOL.say(props.lang) }</span>
                <select onchange={choose}>
                    { for ARENAS.iter().map(|arena| html! {
                        <optgroup label={arena.title.say(props.lang)}>
                            { for arena.names().iter().map(|name| html! {
                                <option value={format!("{}/{}", arena.id, name.id)}
                                    selected={*arena == setup.entry.arena && name.id == setup.entry.id}>
                                    { name.title.say(props.lang) }
                                </option>
                            }) }
                        </optgroup>
                    }) }
                </select>
            </label>
            if props.run.is_free() {
                <NameFields setup={setup.clone()} names={setup.names.clone()} is_folded=true
                    on_change={sender(FreePlayMessage::Rename)} />
            }
            <p class="gloss">{ HOW.say(props.lang) }</p>
            { numbers(props.lang, &setup.settings, sliders) }
            if !switches.is_empty() { <h3>{ SWITCHES.say(props.lang) }</h3> }
            { for switches.iter().map(|switch| choice(props, setup, switch)) }
            <Seed seed={setup.seed} />
            <p class="buttons-row">
                <button type="button" class="link" onclick={on_click(PageMessage::Dialog(Some(Dialog::Limits)))}>{ NOT_MODELLED.say(props.lang) }</button>
            </p>
        </div>
    }
}

/// Draws a switch's values side by side, and marks the common mistake.
fn choice(props: &BoardProps, setup: &Setup, switch: &'static Switch) -> Html {
    let now = setup.settings.get(switch.name);
    let tells = props.run.script_to_cure().is_none(); // Hide a mistake that the user must find.
    let value = |value: &'static Choice| {
        let is_mistake = tells && setup.is_mistake(&switch.at(value));
        let chosen = now == Some(Value::Choice(value));
        let set = sender(move |_: Event| FreePlayMessage::Set(switch.name, value.name.to_owned()));
        html! {
            <label class={classes!(chosen.then_some("chosen"), is_mistake.then_some("mistake"))}>
                <input type="radio" name={switch.name} value={value.name} checked={chosen} onchange={set} />
                <span>{ value.title.say(props.lang) }</span>
                if is_mistake { <small>{ THE_MISTAKE.say(props.lang) }</small> }
            </label>
        }
    };
    // Explain every value, so that the user can compare them before choosing.
    let meaning = |value: &'static Choice| {
        let chosen = now == Some(Value::Choice(value));
        html! {
            <div class={classes!(chosen.then_some("chosen"))}>
                <dt>{ value.title.say(props.lang) }</dt>
                <dd>{ value.gloss.say(props.lang) }</dd>
            </div>
        }
    };
    html! {
        <fieldset class="switch">
            <legend>{ switch.title.say(props.lang) }</legend>
            <p class="gloss">{ switch.gloss.say(props.lang) }</p>
            <div class="segments">{ for switch.values.iter().map(value) }</div>
            <dl class="meanings">{ for switch.values.iter().map(meaning) }</dl>
        </fieldset>
    }
}

#[derive(Properties, PartialEq)]
struct SeedProps {
    seed: faultline_kernel::Seed,
}

#[component]
fn Seed(props: &SeedProps) -> Html {
    let lang = use_lang();
    let wrong = use_state(|| false);
    let set = {
        let wrong = wrong.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let seed = input.value().trim().parse();
            wrong.set(seed.is_err());
            if let Ok(seed) = seed {
                send(FreePlayMessage::Seed(seed));
            }
        })
    };
    let seed = props.seed;
    html! {
        <div class="field">
            <label for="set-seed">{ SEED.say(lang) }</label>
            <span class="with-button">
                <input id="set-seed" type="text" inputmode="text" autocomplete="off" value={seed.to_string()}
                    onchange={set} aria-describedby="hint-seed" aria-invalid={wrong.to_string()} />
                <button type="button" onclick={on_click(FreePlayMessage::NextSeed)}>{ RESEED.say(lang) }</button>
            </span>
            <small id="hint-seed" class={classes!(wrong.then_some("wrong"))}>
                { if *wrong { SEED_BAD.say(lang) } else { SEED_GLOSS.say(lang) } }
            </small>
        </div>
    }
}
