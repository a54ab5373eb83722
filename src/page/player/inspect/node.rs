//! The inspector: a node's state, and what the last step changed.

use faultline_engine::Instruction;
use faultline_engine::words::stage::{CRASHED, EMPTY};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::{NodeId, Rate};
use faultline_pictures::scene::digits::decimal;
use faultline_pictures::scene::wording::PAUSED;
use faultline_protocols::Row;
use faultline_protocols::simulation::{Change, Health, NodeView, TimerView};
use faultline_protocols::wording::Phrase;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::rule::{Shelf, rule_that_ran};
use crate::page::player::PlayerMessage;
use crate::page::player::menu::FIRE_NOW;
use crate::page::player::run::Run;
use crate::page::widgets::context::{on_click, sender};

const RUNS_AT: Text = Text::new("runs at {}×", "以 {} 倍速运行");
const DUE_IN: Text = Text::new("in {}", "{}后");
pub(super) const NODE: Text = Text::new("Node", "节点");
const SELECT_NODE: Text = Text::new("Node to inspect", "要查看的节点");
const NO_NODE: Text = Text::new(
    "Choose a node above, or click its lane in the diagram.",
    "在上面选择一个节点，或在图中点击它的泳道。",
);
const RUNNING: Text = Text::new("running", "运行中");
const CLOCK: Text = Text::new("Clock", "时钟");
const MEMORY: Text = Text::new("Memory", "内存");
const MEMORY_GLOSS: Text = Text::new("lost in a crash", "崩溃后丢失");
const DISK: Text = Text::new("Disk", "磁盘");
const DISK_GLOSS: Text = Text::new("survives a crash", "崩溃后仍在");
const ACCURATE: Text = Text::new("accurate", "准确");
const GONE: Text = Text::new("gone", "已消失");
const UNSYNCED: Text = Text::new("not on disk yet", "尚未落盘");
const TIMERS: Text = Text::new("Timers", "定时器");
const NO_TIMERS: Text = Text::new("none running", "没有运行中的定时器");

pub(crate) struct InspectorProps {
    pub run: Run,
    pub selected: Option<NodeId>,
    pub shelf: Shelf,
    pub lang: Lang,
}

pub(crate) fn inspector(props: &InspectorProps) -> Html {
    let run = props.run.look();
    let names = narrate::shown_names(props.lang, run.world());
    let choose = sender(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        PlayerMessage::InspectNode(NodeId(select.value().parse().unwrap_or(0)))
    });
    let option = |(at, name): (u8, &String)| {
        let chosen = props.selected == Some(NodeId(at));
        html! { <option value={at.to_string()} selected={chosen}>{ name }</option> }
    };
    let view = props.selected.and_then(|node| Some((node, run.world().node(node)?)));
    html! {
        <section class="panel node" aria-labelledby="node-title">
            <div class="panel-head">
                <h2 id="node-title">{ NODE.say(props.lang) }</h2>
                <select aria-label={SELECT_NODE.say(props.lang)} onchange={choose}>
                    <option value="" selected={props.selected.is_none()}>{ "—" }</option>
                    { for (0..).zip(&names).map(option) }
                </select>
            </div>
            if let Some((node, view)) = view {
                { details(props, node, &view) }
            } else {
                <p class="gloss">{ NO_NODE.say(props.lang) }</p>
            }
            { rule_that_ran(&run, props.lang, &props.shelf) }
        </section>
    }
}

fn details(props: &InspectorProps, node: NodeId, view: &NodeView) -> Html {
    let run = props.run.look();
    let record = run.record(run.position()).filter(|record| record.node == Some(node));
    let changes = record.map(|record| record.changes.clone()).unwrap_or_default();
    let (class, health) = match view.health {
        Health::Up => ("up", RUNNING.say(props.lang)),
        Health::Paused => ("paused", PAUSED.say(props.lang)),
        Health::Down => ("down", CRASHED.say(props.lang)),
    };
    html! {
        <>
            <p class="vitals">
                <span class={classes!("health", class)}>{ health }</span>
                if let Some(badge) = &view.glance.badge {
                    <span class="badge">{ narrate::phrase(props.lang, badge) }</span>
                }
                <span class="rate">{ labelled(props.lang, CLOCK.say(props.lang), &rate(props.lang, view.rate)) }</span>
            </p>
            { rows(props.lang, (MEMORY.say(props.lang), MEMORY_GLOSS.say(props.lang)), &view.glance.memory, &changes, None) }
            { rows(props.lang, (DISK.say(props.lang), DISK_GLOSS.say(props.lang)), &view.glance.disk, &changes, Some(&view.unsynced)) }
            { rings(props, view) }
            { timers(props, node, view) }
        </>
    }
}

fn rings(props: &InspectorProps, view: &NodeView) -> Html {
    super::ring::pictures(props.lang, &view.glance.rings, &props.run.look().world().names())
}

fn rate(lang: Lang, rate: Rate) -> String {
    if rate == Rate::TRUE {
        return ACCURATE.say(lang).to_owned();
    }
    fill(RUNS_AT.say(lang), &[decimal(rate.as_permille().into(), 3)])
}

/// Draws the rows of a node's memory, or of its disk if `unsynced` is given. Marks changed rows,
/// and still shows rows that were just removed.
fn rows(
    lang: Lang,
    (title, gloss): (&str, &str),
    rows: &[Row],
    changes: &[Change],
    unsynced: Option<&[Phrase]>,
) -> Html {
    let on_disk = unsynced.is_some();
    let at_risk = |label: &Phrase| unsynced.is_some_and(|rows| rows.contains(label));
    let change = |label: &Phrase| {
        changes.iter().find(|change| change.on_disk == on_disk && change.label == *label)
    };
    let gone = changes.iter().filter(|change| change.on_disk == on_disk && change.after.is_none());
    let empty = rows.is_empty() && gone.clone().next().is_none();
    html! {
        <>
            <h3>{ title }{ " " }<small>{ gloss }</small></h3>
            if empty {
                <p class="gloss">{ EMPTY.say(lang) }</p>
            } else {
                <dl class="rows">
                    { for rows.iter().map(|row| line(lang, row, change(&row.label), at_risk(&row.label))) }
                    { for gone.map(|change| html! {
                        <div class="changed">
                            <dt>{ narrate::phrase(lang, &change.label) }</dt>
                            <dd><del>{ change.before.as_ref().map(|b| narrate::phrase(lang, b)) }</del> { " " } { GONE.say(lang) }</dd>
                        </div>
                    }) }
                </dl>
            }
        </>
    }
}

fn line(lang: Lang, row: &Row, change: Option<&Change>, at_risk: bool) -> Html {
    let before = change.and_then(|change| change.before.as_ref());
    html! {
        <div class={classes!(change.is_some().then_some("changed"))}>
            <dt>{ narrate::phrase(lang, &row.label) }</dt>
            <dd>
                if let Some(before) = before {
                    <del>{ narrate::phrase(lang, before) }</del>{ " → " }
                }
                { narrate::phrase(lang, &row.value) }
                if at_risk {
                    <small class="unsynced">{ UNSYNCED.say(lang) }</small>
                }
            </dd>
        </div>
    }
}

fn timers(props: &InspectorProps, node: NodeId, view: &NodeView) -> Html {
    let timer = |timer: &TimerView| {
        let instruction = Instruction::Fire { node, timer: timer.name.clone() };
        let fire = on_click(PlayerMessage::Give(vec![instruction], None));
        let title = narrate::phrase(props.lang, &timer.title);
        html! {
            <li>
                <span class="name">{ title.clone() }{ " " }<code>{ &timer.name }</code></span>
                <span class="due">{ fill(DUE_IN.say(props.lang), &[narrate::span(props.lang, timer.remaining)]) }</span>
                <button type="button" aria-label={labelled(props.lang, FIRE_NOW.say(props.lang), &title)} onclick={fire}>{ FIRE_NOW.say(props.lang) }</button>
            </li>
        }
    };
    html! {
        <>
            <h3>{ TIMERS.say(props.lang) }</h3>
            if view.timers.is_empty() {
                <p class="gloss">{ NO_TIMERS.say(props.lang) }</p>
            } else {
                <ul class="timers">{ for view.timers.iter().map(timer) }</ul>
            }
        </>
    }
}
