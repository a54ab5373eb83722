//! The controls of a rush hour: its clock, the machines' faults, the dials, and the choice of a fix.

use faultline_engine::measure::rush::{Fault, FaultEffect, RushDial, RushHour};
use faultline_engine::script::Change;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate, rush as words};
use faultline_kernel::Span;
use faultline_pictures::scene::wording::PAUSED;
use faultline_player::player::settings::form::THE_MISTAKE;
use faultline_player::player::view::transport::PLAY;
use faultline_player::widgets::context::{on_click, sender};
use faultline_player::widgets::icons::{Icon, icon};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::Moment;
use crate::page::sections::playground::rush::RushMessage;

const STOP: Text = Text::new("Stop the clock", "停止计时");
const AGAIN: Text = Text::new("Play again", "重播");
const SKIP: Text = Text::new("Skip to the result", "直接看结果");
const MACHINES: Text = Text::new("Machines", "机器");
const PAUSE: Text = Text::new("Pause {}", "暂停 {}");
const CRASH: Text = Text::new("Crash {}", "宕机 {}");
const DOWN: Text = Text::new("down", "已宕机");
const WAKE: Text = Text::new("Wake it", "唤醒");
const RESTART: Text = Text::new("Restart it", "重启");
const NONE: Text = Text::new("none", "无");
const FIX: Text = Text::new("Second row", "第二行");
const NO_FIX: Text = Text::new("Try a fix…", "试一种修复…");

/// The length of a pause, chosen to outlast the usual lease.
const PAUSE_LASTS: Span = Span::s(40);
const CRASH_LASTS: Span = Span::s(30);

/// Each dial with its title, the words for its value, and the values at which its slider stops.
const DIALS: [(RushDial, Text, Text, &[u32]); 4] = [
    (
        RushDial::Rate,
        Text::new("Customers", "用户"),
        Text::new("{} a second", "每秒 {} 位"),
        &[1, 2, 5, 10, 20, 50, 100],
    ),
    (
        RushDial::Loss,
        Text::new("Lost messages", "消息丢失"),
        Text::new("{} %", "{}%"),
        &[0, 1, 2, 5, 10, 20, 30],
    ),
    (
        RushDial::Delay,
        Text::new("1 in 10 is late", "10% 的消息延迟"),
        Text::new("up to {} s", "最多 {} 秒"),
        &[0, 1, 2, 5, 10, 20, 40, 60],
    ),
    (
        RushDial::Pauses,
        Text::new("Random pauses", "随机暂停"),
        Text::new("{}", "{} 次"),
        &[0, 1, 2, 3, 5, 7, 10],
    ),
];

pub(super) fn transport(Moment { rush, now, lang }: Moment) -> Html {
    let (sign, label) = match now {
        Some(_) if rush.clock.plays() => (Icon::Pause, STOP),
        Some(_) => (Icon::Play, PLAY),
        None => (Icon::Play, AGAIN),
    };
    let seconds = Span::s(now.unwrap_or(rush.plan.length()).as_ms() / 1000);
    let button = |sign, label: Text, disabled: bool, message| {
        html! {
            <button type="button" {disabled} title={label.say(lang)} aria-label={label.say(lang)}
                onclick={on_click(message)}>{ icon(sign) }</button>
        }
    };
    html! {
        <div class="rush-clock">
            <span>{ narrate::span(lang, seconds) }</span>
            { button(sign, label, false, RushMessage::TogglePlay) }
            { button(Icon::End, SKIP, now.is_none(), RushMessage::Skip) }
        </div>
    }
}

pub(super) fn machines(Moment { rush, now, lang }: Moment, names: &[String]) -> Html {
    let machine = |name: &String| {
        let shown = narrate::shown_name(lang, &rush.rows[0].row.world, name);
        let button = |text: String, message| {
            html! {
                <button type="button" aria-label={labelled(lang, &shown, &text)} onclick={on_click(message)}>{ text }</button>
            }
        };
        let strike = |text: Text, harm, lasts| {
            let fault = Fault { harm, at: Span::ZERO, lasts: Some(lasts), when: None };
            button(fill(text.say(lang), &[narrate::span(lang, lasts)]), RushMessage::Strike(fault))
        };
        let outage = rush.outage(name, now);
        let buttons = match outage {
            None => html! {
                <>
                    { strike(PAUSE, FaultEffect::Pause(name.clone()), PAUSE_LASTS) }
                    { strike(CRASH, FaultEffect::Crash(name.clone()), CRASH_LASTS) }
                </>
            },
            Some(outage) => {
                let (state, end) = if matches!(outage.harm, FaultEffect::Pause(_)) {
                    (PAUSED, WAKE)
                } else {
                    (DOWN, RESTART)
                };
                let mend = rush.planned(outage).map(RushMessage::Mend);
                html! { <><span>{ state.say(lang) }</span>{ mend.map(|mend| button(end.say(lang).into(), mend)) }</> }
            }
        };
        html! { <li class={outage.map(|_| "away")}><b>{ shown.clone() }</b>{ buttons }</li> }
    };
    html! {
        <ul class="rush-machines" aria-label={MACHINES.say(lang)}>{ for names.iter().map(machine) }</ul>
    }
}

pub(super) fn dials(plan: &RushHour, lang: Lang) -> Html {
    let slider = |(dial, title, unit, stops): (RushDial, Text, Text, &'static [u32])| {
        let value = plan.dial(dial);
        let value_text = fill(if value == 0 { NONE } else { unit }.say(lang), &[value.to_string()]);
        let index = stops.partition_point(|stop| *stop < value);
        let oninput = sender(move |event: InputEvent| {
            let index = event.target_unchecked_into::<HtmlInputElement>().value().parse();
            RushMessage::Turn(dial, stops.get(index.unwrap_or(0)).copied().unwrap_or(value))
        });
        html! {
            <label>
                <span>{ title.say(lang) }</span><b aria-hidden="true">{ value_text.clone() }</b>
                <input type="range" max={(stops.len() - 1).to_string()} value={index.to_string()} aria-valuetext={value_text} {oninput} />
            </label>
        }
    };
    html! { <div class="rush-dials">{ for DIALS.map(slider) }{ fixes(plan, lang) }</div> }
}

/// Draws the drop-down for the second row's fix. A custom fix from a link is listed too.
fn fixes(plan: &RushHour, lang: Lang) -> Html {
    let mut all: Vec<Vec<Change>> = plan.fixes().into_iter().map(|change| vec![change]).collect();
    if !plan.fix.is_empty() && !all.contains(&plan.fix) {
        all.insert(0, plan.fix.clone());
    }
    all.insert(0, Vec::new());
    let options: Html = all
        .iter()
        .map(|fix| {
            let text = match &fix[..] {
                [] if plan.fix.is_empty() => NO_FIX.say(lang).into(),
                [] => NONE.say(lang).into(),
                _ if plan.is_mistake(fix) => {
                    format!("{} · {}", words::changes(lang, plan, fix), THE_MISTAKE.say(lang))
                }
                _ => words::changes(lang, plan, fix),
            };
            html! { <option selected={*fix == plan.fix}>{ text }</option> }
        })
        .collect();
    // Browsers ignore `selected` once the user has chosen an option, so the key recreates the
    // options for each choice.
    let list = html! { <optgroup key={words::changes(lang, plan, &plan.fix)} label={FIX.say(lang)}>{ options }</optgroup> };
    let onchange = sender(move |event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        RushMessage::Fix(all.get(index as usize).cloned().unwrap_or_default())
    });
    html! { <select aria-label={NO_FIX.say(lang)} {onchange}>{ for [list] }</select> }
}
