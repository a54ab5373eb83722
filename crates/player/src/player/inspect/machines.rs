//! All machines, side by side: one table of memory, disk and timers, with a column for each machine.

use faultline_arenas::simulation::{Health, NodeView, TimerView};
use faultline_engine::own_names::Renaming;
use faultline_engine::words::stage::CRASHED;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Instruction, Timeline};
use faultline_kernel::{NodeId, Rate};
use faultline_pictures::scene::digits::decimal;
use faultline_pictures::scene::palette;
use faultline_pictures::scene::wording::PAUSED;
use yew::prelude::*;

use super::ring;
use super::rows::{LastChange, MachineRows, Rows};
use super::rule::{Shelf, rule_that_ran};
use crate::player::PlayerMessage;
use crate::player::menu::FIRE_NOW;
use crate::widgets::context::on_click;
use crate::widgets::focus::bring_into_sight;

pub(super) const MACHINES: Text = Text::new("Machines", "机器");
pub(crate) const SIDE_BY_SIDE: Text = Text::new("All machines, side by side", "并排查看所有机器");
const MARKED: Text = Text::new("Last change: {}, step {}", "最近的改动：{}，第 {} 步");
const CLOCK_RATE: Text = Text::new("clock at {}×", "时钟 {} 倍速");
const MEMORY: [Text; 2] =
    [Text::new("Memory", "内存"), Text::new("a crash erases it", "崩溃即丢失")];
const DISK: [Text; 2] = [Text::new("Disk", "磁盘"), Text::new("durable once synced", "刷盘后不丢")];
const TIMERS: Text = Text::new("Timers", "定时器");
const KEYS: Text = Text::new("Keys", "键的分布");
const NO_TIMERS: Text = Text::new("none", "无");
const DUE_IN: Text = Text::new("in {}", "{}后");

/// Draws the table, and the rule that just ran. Unless the run plays, the table scrolls to its last change.
#[inline(never)]
pub(super) fn side_by_side(run: &Timeline, lang: Lang, shelf: &Shelf, is_playing: bool) -> Html {
    let world = run.world();
    let (names, colours, kinds) =
        (narrate::shown_names(lang, world), palette(world), world.machines());
    let last = LastChange::of(run, None);
    // Customers and observers come last, since not all columns may be in sight.
    let nodes = [false, true].into_iter().flat_map(|is_outside| {
        let kinds = &kinds;
        world.world().node_ids().filter(move |node| kinds[node.index()].is_outside() == is_outside)
    });
    let (mut heads, mut memories, mut disks, mut timer_lists) = (vec![], vec![], vec![], vec![]);
    let (mut rings, mut has_rings) = (vec![], false);
    for (node, view) in nodes.filter_map(|node| Some((node, world.node(node)?))) {
        let (name, rows) = (&names[node.index()], MachineRows::of(run, node, &view, &last));
        let is_down = (view.health == Health::Down).then_some("down");
        heads.push(head(lang, run, name, colours[node.index()], &view));
        memories.push(html! { <td class={is_down}><Rows lines={rows.memory} renaming={Renaming::of(run.world())} /></td> });
        disks.push(
            html! { <td><Rows lines={rows.disk} renaming={Renaming::of(run.world())} /></td> },
        );
        timer_lists.push(
            html! { <td class={is_down}>{ timers(lang, run, node, name, &view.timers) }</td> },
        );
        has_rings |= !view.glance.rings.is_empty();
        rings.push(html! { <td>{ ring::pictures(lang, &view.glance.rings, run) }</td> });
    }
    // A customer's change must not push the servers out of sight.
    let is_inside = last.node.is_some_and(|node| !kinds[node.index()].is_outside());
    let step = if is_inside && !is_playing { last.step } else { None };
    html! {
        <>
            <h2>{ SIDE_BY_SIDE.say(lang) }</h2>
            <div class="machines" role="region" tabindex="0" aria-label={SIDE_BY_SIDE.say(lang)}>
                <table>
                    <thead><tr><td />{ for heads }</tr></thead>
                    <tbody>
                        <tr><th scope="row">{ title(lang, MEMORY) }</th>{ for memories }</tr>
                        <tr class="disk"><th scope="row">{ title(lang, DISK) }</th>{ for disks }</tr>
                        <tr><th scope="row">{ TIMERS.say(lang) }</th>{ for timer_lists }</tr>
                        if has_rings { <tr><th scope="row">{ KEYS.say(lang) }</th>{ for rings }</tr> }
                    </tbody>
                </table>
                <SightOfChange {step} />
            </div>
            <div class="last-step">
                if let Some((node, step)) = last.node.zip(last.step) {
                    <p class="marked">{ fill(MARKED.say(lang), &[&names[node.index()], &step.to_string()]) }</p>
                }
                { rule_that_ran(run, lang, shelf) }
            </div>
        </>
    }
}

/// Draws one machine's memory and disk under headings, with its own last change marked.
pub(crate) fn memory_and_disk(run: &Timeline, node: NodeId, lang: Lang) -> Html {
    let Some(view) = run.world().node(node) else { return Html::default() };
    let rows = MachineRows::of(run, node, &view, &LastChange::of(run, Some(node)));
    html! {
        <>
            <h3>{ title(lang, MEMORY) }</h3>
            <div class="memory"><Rows lines={rows.memory} renaming={Renaming::of(run.world())} /></div>
            <h3>{ title(lang, DISK) }</h3>
            <div class="disk"><Rows lines={rows.disk} renaming={Renaming::of(run.world())} /></div>
        </>
    }
}

fn title(lang: Lang, [title, gloss]: [Text; 2]) -> Html {
    html! { <>{ title.say(lang) }{ " " }<small>{ gloss.say(lang) }</small></> }
}

fn head(lang: Lang, run: &Timeline, name: &str, colour: &'static str, view: &NodeView) -> Html {
    let fault = match view.health {
        Health::Up => None,
        Health::Paused => Some(("health paused", PAUSED)),
        Health::Down => Some(("health down", CRASHED)),
    };
    html! {
        <th scope="col">
            <span class={classes!("who", colour)}>{ name }</span>{ " " }
            if let Some((class, text)) = fault { <span {class}>{ text.say(lang) }</span>{ " " } }
            if let Some(badge) = &view.glance.badge { <small>{ run.renamed(narrate::phrase(lang, badge)) }</small>{ " " } }
            if view.rate != Rate::TRUE {
                <span class="health paused">{ fill(CLOCK_RATE.say(lang), &[decimal(view.rate.as_permille().into(), 3)]) }</span>
            }
        </th>
    }
}

fn timers(lang: Lang, run: &Timeline, node: NodeId, name: &str, timers: &[TimerView]) -> Html {
    if timers.is_empty() {
        return html! { <p class="gloss">{ NO_TIMERS.say(lang) }</p> };
    }
    let timer = |timer: &TimerView| {
        let instruction = Instruction::Fire { node, timer: timer.name.clone() };
        let fire = on_click(PlayerMessage::Give(vec![instruction], None));
        let title = run.renamed(narrate::phrase(lang, &timer.title));
        let label = labelled(lang, FIRE_NOW.say(lang), &format!("{name}, {title}"));
        html! {
            <li>
                <span>{ title }{ " " }<code>{ &timer.name }</code></span>
                <b>{ fill(DUE_IN.say(lang), &[narrate::span(lang, timer.remaining)]) }</b>
                <button type="button" aria-label={label} onclick={fire}>{ FIRE_NOW.say(lang) }</button>
            </li>
        }
    };
    html! { <ul class="timers">{ for timers.iter().map(timer) }</ul> }
}

#[derive(Properties, PartialEq)]
struct SightOfChangeProps {
    step: Option<usize>,
}

/// Scrolls the table to the first row that `step` has changed.
#[component]
fn SightOfChange(props: &SightOfChangeProps) -> Html {
    use_effect_with(props.step, |step| {
        // Elsewhere than below the run, the page itself would scroll.
        let selector = ".side-by-side .machines .changed";
        let changed = gloo::utils::document().query_selector(selector).ok().flatten();
        if let Some(changed) = step.and(changed) {
            bring_into_sight(&changed);
        }
    });
    Html::default()
}
