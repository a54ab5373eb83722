//! Protocol and settings: a change reruns the same faults as a new run.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::board::BoardProps;
use super::context::{Shell, use_act, use_lang};
use super::on_click;
use crate::kernel;
use crate::page::state::{Act, Dialog};
use crate::protocols::ARENAS;
use crate::protocols::settings::{Choice, Quantity, Range, Settings, Switch, Value};
use crate::words::{Ui, narrate};

pub fn settings_panel(props: &BoardProps) -> Html {
    let ui = Ui::of(props.lang);
    let run = props.run.look();
    let setup = run.setup();
    let switches = setup.settings.knobs().switches;
    let choose = props.act.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Act::Protocol(select.value())
    });
    Shell::of_acts(props.lang, &props.act).around(html! {
        <div class="settings">
            <p class="gloss">{ ui.replay_gloss }</p>
            <label class="field">
                <span>{ ui.protocol }</span>
                <select onchange={choose}>
                    { for ARENAS.iter().map(|arena| html! {
                        <optgroup label={arena.title.say(props.lang)}>
                            { for arena.names.iter().map(|name| html! {
                                <option value={format!("{}/{}", arena.id, name.id)}
                                    selected={*arena == setup.entry.arena && name.id == setup.entry.id}>
                                    { name.title.say(props.lang) }
                                </option>
                            }) }
                        </optgroup>
                    }) }
                </select>
            </label>
            <p class="gloss">{ setup.entry.gloss.say(props.lang) }</p>
            <button type="button" class="link" onclick={props.act.reform(|_| Act::Dialog(Some(Dialog::Limits)))}>{ ui.limits }</button>
            <h3>{ ui.switches }</h3>
            if switches.is_empty() { <p class="gloss">{ ui.no_switches }</p> }
            { for switches.iter().map(|switch| choice(props, &setup.settings, switch)) }
            <h3>{ ui.workload }</h3>
            { for setup.settings.knobs().quantities.iter().map(|quantity| html! {
                <Number key={quantity.name} quantity={*quantity}
                    value={setup.settings.get(quantity.name).map_or_else(String::new, |value| value.to_string())} />
            }) }
            <h3>{ ui.seed }</h3>
            <Seed seed={setup.seed} />
        </div>
    })
}

/// The values side by side, with the common mistake marked.
fn choice(props: &BoardProps, settings: &Settings, switch: &'static Switch) -> Html {
    let ui = Ui::of(props.lang);
    let now = settings.get(switch.name);
    let tells = props.run.script_to_cure().is_none(); // or somebody is to find it
    let value = |value: &'static Choice| {
        let is_mistake = tells && value.is_mistake;
        let chosen = now == Some(Value::Choice(value));
        let set = props.act.reform(move |_: Event| Act::Set(switch.name, value.name.to_owned()));
        html! {
            <label class={classes!(chosen.then_some("chosen"), is_mistake.then_some("mistake"))}>
                <input type="radio" name={switch.name} value={value.name} checked={chosen} onchange={set} />
                <span>{ value.title.say(props.lang) }</span>
                if is_mistake { <small>{ ui.mistake }</small> }
            </label>
        }
    };
    // So that the user can compare the values before choosing.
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
            <legend>{ switch.title.say(props.lang) }{ " " }<code>{ switch.name }</code></legend>
            <p class="gloss">{ switch.gloss.say(props.lang) }</p>
            <div class="segments">{ for switch.values.iter().map(value) }</div>
            <dl class="meanings">{ for switch.values.iter().map(meaning) }</dl>
        </fieldset>
    }
}

#[derive(Properties, PartialEq)]
struct NumberProps {
    quantity: Quantity,
    value: String,
}

/// An invalid value shows an error and changes nothing.
#[component]
fn Number(props: &NumberProps) -> Html {
    let (lang, act) = (use_lang(), use_act());
    let ui = Ui::of(lang);
    let wrong = use_state(|| None::<(String, String)>);
    let name = props.quantity.name;
    let (least, most) = match props.quantity.range {
        Range::Time { least, most, .. } => (least.to_string(), most.to_string()),
        Range::Count { least, most, .. } => (least.to_string(), most.to_string()),
    };
    let set = {
        let (quantity, wrong) = (props.quantity, wrong.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let text = input.value().trim().to_owned();
            match quantity.read(&text) {
                Ok(_) => {
                    wrong.set(None);
                    act.emit(Act::Set(quantity.name, text));
                }
                Err(why) => wrong.set(Some((text, narrate::setting_error(lang, &why)))),
            }
        })
    };
    let hint = format!("hint-{name}");
    let shown = wrong.as_ref().map_or_else(|| props.value.clone(), |(text, _)| text.clone());
    html! {
        <div class="field">
            <label for={format!("set-{name}")}>{ props.quantity.title.say(lang) }{ " " }<code>{ name }</code></label>
            <p class="gloss">{ props.quantity.gloss.say(lang) }</p>
            <input id={format!("set-{name}")} type="text" inputmode="text" autocomplete="off" spellcheck="false"
                value={shown} onchange={set} aria-describedby={hint.clone()} aria-invalid={wrong.is_some().to_string()} />
            <small id={hint} class={classes!(wrong.is_some().then_some("wrong"))} role={wrong.is_some().then_some("alert")}>
                { wrong.as_ref().map_or_else(|| (ui.range)(&least, &most), |(_, why)| why.clone()) }
            </small>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct SeedProps {
    seed: kernel::Seed,
}

#[component]
fn Seed(props: &SeedProps) -> Html {
    let (lang, act) = (use_lang(), use_act());
    let ui = Ui::of(lang);
    let wrong = use_state(|| false);
    let set = {
        let (act, wrong) = (act.clone(), wrong.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let seed = input.value().trim().parse();
            wrong.set(seed.is_err());
            if let Ok(seed) = seed {
                act.emit(Act::Seed(seed));
            }
        })
    };
    let seed = props.seed;
    html! {
        <div class="field">
            <label for="set-seed">{ ui.seed }</label>
            <span class="with-button">
                <input id="set-seed" type="text" inputmode="text" autocomplete="off" value={seed.to_string()}
                    onchange={set} aria-describedby="hint-seed" aria-invalid={wrong.to_string()} />
                <button type="button" onclick={on_click(&act, Act::NextSeed)}>{ ui.reseed }</button>
            </span>
            <small id="hint-seed" class={classes!(wrong.then_some("wrong"))}>
                { if *wrong { ui.seed_bad } else { ui.seed_gloss } }
            </small>
        </div>
    }
}
