//! The inspector: a node's state, and what the last step changed.

use faultline_engine::Instruction;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Ui, narrate};
use faultline_kernel::{NodeId, Rate};
use faultline_pictures::scene::digits::decimal;
use faultline_protocols::Row;
use faultline_protocols::simulation::{Change, Health, NodeView, TimerView};
use faultline_protocols::wording::Phrase;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::rule::{Shelf, rule_that_ran};
use crate::page::player::run::Run;
use crate::page::player::selection::Selection;
use crate::page::state::Act;
use crate::page::widgets::on_click;

pub struct InspectorProps {
    pub run: Run,
    pub selected: Option<NodeId>,
    pub shelf: Shelf,
    pub lang: Lang,
    pub act: Callback<Act>,
}

pub fn inspector(props: &InspectorProps) -> Html {
    let ui = Ui::of(props.lang);
    let run = props.run.look();
    let names = run.world().names();
    let choose = props.act.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Act::Select(select.value().parse().ok().map(|at| Selection::Node(NodeId(at))))
    });
    let option = |(at, name): (u8, &String)| {
        let chosen = props.selected == Some(NodeId(at));
        html! { <option value={at.to_string()} selected={chosen}>{ name }</option> }
    };
    let view = props.selected.and_then(|node| Some((node, run.world().node(node)?)));
    html! {
        <section class="panel node" aria-labelledby="node-title">
            <div class="panel-head">
                <h2 id="node-title">{ ui.inspector }</h2>
                <select aria-label={ui.select_node} onchange={choose}>
                    <option value="" selected={props.selected.is_none()}>{ "—" }</option>
                    { for (0..).zip(&names).map(option) }
                </select>
            </div>
            if let Some((node, view)) = view {
                { details(props, node, &view) }
            } else {
                <p class="gloss">{ ui.no_node }</p>
            }
            { rule_that_ran(&run, props.lang, &props.shelf) }
        </section>
    }
}

fn details(props: &InspectorProps, node: NodeId, view: &NodeView) -> Html {
    let ui = Ui::of(props.lang);
    let run = props.run.look();
    let record = run.record(run.position()).filter(|record| record.node == Some(node));
    let changes = record.map(|record| record.changes.clone()).unwrap_or_default();
    let (class, health) = match view.health {
        Health::Up => ("up", ui.health_up),
        Health::Paused => ("paused", ui.health_paused),
        Health::Down => ("down", ui.health_down),
    };
    html! {
        <>
            <p class="vitals">
                <span class={classes!("health", class)}>{ health }</span>
                if let Some(badge) = &view.glance.badge {
                    <span class="badge">{ narrate::phrase(props.lang, badge) }</span>
                }
                <span class="rate">{ labelled(props.lang, ui.clock_rate, &rate(ui, view.rate)) }</span>
            </p>
            { rows(props.lang, (ui.memory, ui.memory_gloss), &view.glance.memory, &changes, None) }
            { rows(props.lang, (ui.disk, ui.disk_gloss), &view.glance.disk, &changes, Some(&view.unsynced)) }
            { rings(props, view) }
            { timers(props, node, view) }
        </>
    }
}

fn rings(props: &InspectorProps, view: &NodeView) -> Html {
    super::ring::pictures(props.lang, &view.glance.rings, &props.run.look().world().names())
}

fn rate(ui: &Ui, rate: Rate) -> String {
    if rate == Rate::TRUE {
        return ui.clock_true.to_owned();
    }
    (ui.clock_times)(&decimal(rate.as_permille().into(), 3))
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
    let ui = Ui::of(lang);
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
                <p class="gloss">{ ui.nothing_there }</p>
            } else {
                <dl class="rows">
                    { for rows.iter().map(|row| line(lang, row, change(&row.label), at_risk(&row.label))) }
                    { for gone.map(|change| html! {
                        <div class="changed">
                            <dt>{ narrate::phrase(lang, &change.label) }</dt>
                            <dd><del>{ change.before.as_ref().map(|b| narrate::phrase(lang, b)) }</del> { " " } { ui.gone }</dd>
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
                    <small class="unsynced">{ Ui::of(lang).unsynced }</small>
                }
            </dd>
        </div>
    }
}

fn timers(props: &InspectorProps, node: NodeId, view: &NodeView) -> Html {
    let ui = Ui::of(props.lang);
    let timer = |timer: &TimerView| {
        let instruction = Instruction::Fire { node, timer: timer.name.clone() };
        let fire = on_click(&props.act, Act::Give(vec![instruction], None));
        let title = narrate::phrase(props.lang, &timer.title);
        html! {
            <li>
                <span class="name">{ title.clone() }{ " " }<code>{ &timer.name }</code></span>
                <span class="due">{ (ui.due_in)(&narrate::span(props.lang, timer.remaining)) }</span>
                <button type="button" aria-label={labelled(props.lang, ui.fire_now, &title)} onclick={fire}>{ ui.fire_now }</button>
            </li>
        }
    };
    html! {
        <>
            <h3>{ ui.timers }</h3>
            if view.timers.is_empty() {
                <p class="gloss">{ ui.no_timers }</p>
            } else {
                <ul class="timers">{ for view.timers.iter().map(timer) }</ul>
            }
        </>
    }
}
