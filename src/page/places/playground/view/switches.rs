//! The switches most relevant to free play, and the list of cures in use. Flipping a switch replays
//! the same faults.

use faultline_engine::catalog::Setup;
use faultline_engine::script::Change;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, Ui, narrate};
use faultline_lessons::Lesson;
use faultline_protocols::settings::{Range, Switch, Value};
use yew::prelude::*;

use crate::page::places::playground;
use crate::page::state::{Act, PlayAct, State};
use crate::page::widgets::on_click;

const TITLE: Text =
    Text::new("Switches: a flip plays your faults again", "开关：切换后重放你的故障");
const CURES: Text = Text::new("Cures in use: {} of {}", "已启用的防护措施：{}/{}");
const MOST_SHOWN: usize = 2;
/// The setting that counts Redlock's servers. A cluster's size is chosen on the stage.
const MASTERS: &str = "masters";

pub(crate) fn switches(state: &State, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run().look());
    let (setup, lesson) = (run.setup(), state.run().guide.lesson());
    let shown = relevant_switches(setup, lesson);
    let wants_cure = run.first_damage(run.position()).is_some();
    let button = |label: &'static str, is_on: bool, is_mistake: bool, does: Act| {
        html! {
            <button type="button" class={is_mistake.then_some("mistake")} aria-pressed={is_on.to_string()}
                title={is_mistake.then_some(Ui::of(lang).mistake)} data-next={(wants_cure && !is_on && !is_mistake).then_some("")}
                onclick={(!is_on).then(|| on_click(act, does))}>{ label }</button>
        }
    };
    let row = |title: &'static str, buttons: Html| {
        html! { <div role="group" aria-label={title}><span>{ title }</span>{ buttons }</div> }
    };
    let switch = |switch: &&'static Switch| {
        let values = switch.values.iter().map(|value| {
            let is_on = setup.settings.get(switch.name) == Some(Value::Choice(value));
            let flip = Act::Play(PlayAct::Risk(vec![switch.at(value)]));
            button(value.title.say(lang), is_on, value.is_mistake, flip)
        });
        row(switch.title.say(lang), values.collect())
    };
    // A SQL run offers its other recipes separately, once a law is broken.
    let rivals = if run.world().interleaves() { None } else { lesson.and_then(rivals) };
    let rivals = rivals.map(|ids| {
        let protocols = ids.into_iter().filter_map(|id| playground::find(&id)).map(|entry| {
            let title = narrate::protocol_title(lang, entry.arena, entry.id);
            button(title, entry.id == setup.entry.id, false, Act::Protocol(playground::id(entry)))
        });
        row(Ui::of(lang).protocol, protocols.collect())
    });
    let counts = setup.entry.knobs.quantities.iter().filter_map(|quantity| {
        let Range::Count { least, most, .. } = quantity.range else { return None };
        if quantity.name != MASTERS {
            return None;
        }
        let now = setup.settings.get(quantity.name)?;
        let buttons = (least..=most).map(|count| {
            let is_on = now.to_string() == count.to_string();
            let set = Act::Set(quantity.name, count.to_string());
            html! {
                <button type="button" aria-pressed={is_on.to_string()} onclick={(!is_on).then(|| on_click(act, set))}>{ count }</button>
            }
        });
        Some(row(quantity.title.say(lang), buttons.collect()))
    });
    let curable = setup.entry.knobs.switches.iter().filter(|switch| has_mistake(switch));
    let chosen = |switch: &'static Switch| match setup.settings.get(switch.name)? {
        Value::Choice(value) => Some((switch, value)),
        _ => None,
    };
    let curable: Vec<_> = curable.filter_map(chosen).collect();
    let cured = curable.iter().filter(|(_, value)| !value.is_mistake).count();
    // After a lesson, list the cures only if a switch that is not shown is set to a mistake.
    let is_listed = curable
        .iter()
        .any(|(switch, value)| lesson.is_none() || value.is_mistake && !shown.contains(switch));
    html! {
        <section class="switches" aria-label={TITLE.say(lang)}>
            { rivals }
            { for counts }
            { for shown.iter().map(switch) }
            if is_listed {
                <details>
                    <summary>{ fill(CURES.say(lang), &[cured.to_string(), curable.len().to_string()]) }</summary>
                    <ul>
                        for (switch, value) in &curable {
                            <li>
                                { narrate::setting(lang, &switch.at(value)) }
                                if value.is_mistake { <b>{ " · " }{ Ui::of(lang).mistake }</b> }
                            </li>
                        }
                    </ul>
                </details>
            }
        </section>
    }
}

/// Picks the switches that the lesson cures or sets to a mistake. Without a lesson, picks the
/// switch of the protocol's classic failure. Falls back to the switch whose cure masks other
/// mistakes, or else to the first switch that has a mistake.
fn relevant_switches(setup: &Setup, lesson: Option<&Lesson>) -> Vec<&'static Switch> {
    let all = setup.entry.knobs.switches;
    let named = |name: &str| all.iter().find(|switch| switch.name == name);
    let cured = lesson.into_iter().flat_map(cures).filter_map(|change| match change {
        Change::Set { name, .. } => named(name),
        _ => None,
    });
    let changed = lesson.into_iter().flat_map(|lesson| lesson.script.setup.settings.changed());
    let wrong = changed.filter_map(|set| named(set.name)).filter(|switch| has_mistake(switch));
    let classic =
        if lesson.is_none() { playground::stories::mistakes(setup.entry) } else { Vec::new() };
    let mut shown = Vec::new();
    for switch in cured
        .chain(wrong)
        .chain(classic.into_iter().filter_map(named).filter(|switch| has_mistake(switch)).take(1))
    {
        if shown.len() < MOST_SHOWN && !shown.contains(&switch) {
            shown.push(switch);
        }
    }
    if shown.is_empty() && lesson.and_then(rivals).is_none() {
        let hiding = setup.entry.arena.trials.hides.and_then(named);
        shown.extend(hiding.or_else(|| all.iter().find(|switch| has_mistake(switch))));
    }
    shown
}

fn has_mistake(switch: &Switch) -> bool {
    switch.values.iter().any(|value| value.is_mistake)
}

fn cures(lesson: &Lesson) -> impl Iterator<Item = &Change> {
    lesson.script.task.cure.iter().flat_map(|cure| &cure.changes).map(Change::itself)
}

/// Returns the ids of a lesson's protocol and of its replacement, if the cure is a different protocol.
fn rivals(lesson: &Lesson) -> Option<[String; 2]> {
    let Change::Run(arena, id) = cures(lesson).next()? else { return None };
    Some([playground::id(lesson.script.setup.entry), format!("{arena}/{id}")])
}
