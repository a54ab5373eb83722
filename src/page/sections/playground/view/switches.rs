//! The switches of the lesson that free play was opened from. Flipping a switch replays the same faults.

use faultline_arenas::settings::{Range, Switch, Value};
use faultline_engine::catalog::Setup;
use faultline_engine::script::Change;
use faultline_engine::words::terms::PROTOCOL;
use faultline_engine::words::{Text, narrate};
use faultline_lessons::Lesson;
use faultline_player::base::route::{find_protocol, protocol_id};
use faultline_player::player::Player;
use faultline_player::player::cx::PageCx;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::settings::form::THE_MISTAKE;
use faultline_player::widgets::context::on_click;
use yew::prelude::*;

const TITLE: Text =
    Text::new("Switches: a flip plays your faults again", "开关：切换后重放你的故障");
const MOST_SHOWN: usize = 2;
/// The setting that counts Redlock's servers. A cluster's size is chosen on the stage.
const MASTERS: &str = "masters";

pub(crate) fn switches(player: &Player, cx: &PageCx) -> Html {
    let (lang, run) = (cx.lang(), player.run(cx).look());
    let (setup, lesson) = (run.setup(), player.run(cx).guide.lesson());
    let shown = lesson.map(|lesson| relevant_switches(setup, lesson)).unwrap_or_default();
    let wants_cure = run.first_damage(run.position()).is_some();
    let button = |label: &'static str, is_on: bool, is_mistake: bool, does: FreePlayMessage| {
        html! {
            <button type="button" class={is_mistake.then_some("mistake")} aria-pressed={is_on.to_string()}
                title={is_mistake.then_some(THE_MISTAKE.say(lang))} data-next={(wants_cure && !is_on && !is_mistake).then_some("")}
                onclick={(!is_on).then(|| on_click(does))}>{ label }</button>
        }
    };
    let row = |title: &'static str, buttons: Html| {
        html! { <div role="group" aria-label={title}><span>{ title }</span>{ buttons }</div> }
    };
    let switch = |switch: &&'static Switch| {
        let values = switch.values.iter().map(|value| {
            let is_on = setup.settings.get(switch.name) == Some(Value::Choice(value));
            let flip = FreePlayMessage::Risk(vec![switch.at(value)]);
            button(value.title.say(lang), is_on, setup.is_mistake(&switch.at(value)), flip)
        });
        row(switch.title.say(lang), values.collect())
    };
    // A SQL run offers its other recipes separately, once a law is broken.
    let rivals = if run.world().interleaves() { None } else { lesson.and_then(rivals) };
    let rivals = rivals.map(|ids| {
        let protocols = ids.into_iter().filter_map(|id| find_protocol(&id)).map(|entry| {
            let title = narrate::protocol_title(lang, entry.arena, entry.id);
            button(
                title,
                entry.id == setup.entry.id,
                false,
                FreePlayMessage::Protocol(protocol_id(entry)),
            )
        });
        row(PROTOCOL.say(lang), protocols.collect())
    });
    let counts = setup.entry.knobs.quantities.iter().filter_map(|quantity| {
        let Range::Count { least, most, .. } = quantity.range else { return None };
        if quantity.name != MASTERS {
            return None;
        }
        let now = setup.settings.get(quantity.name)?;
        let buttons = (least..=most).map(|count| {
            let is_on = now.to_string() == count.to_string();
            let set = FreePlayMessage::Set(quantity.name, count.to_string());
            html! {
                <button type="button" aria-pressed={is_on.to_string()} onclick={(!is_on).then(|| on_click(set))}>{ count }</button>
            }
        });
        Some(row(quantity.title.say(lang), buttons.collect()))
    });
    html! {
        <section class="switches" aria-label={TITLE.say(lang)}>
            { rivals }
            { for counts }
            { for shown.iter().map(switch) }
        </section>
    }
}

/// Picks the switches that the lesson cures or sets to a mistake. Falls back to the switch whose cure masks other
/// mistakes, or else to the first switch that has a mistake.
fn relevant_switches(setup: &Setup, lesson: &Lesson) -> Vec<&'static Switch> {
    let all = setup.entry.knobs.switches;
    let named = |name: &str| all.iter().find(|switch| switch.name == name);
    let cured = cures(lesson).filter_map(|change| match change {
        Change::Set { name, .. } => named(name),
        _ => None,
    });
    let changed = lesson.script.setup.settings.changed().into_iter();
    let wrong = changed.filter_map(|set| named(set.name)).filter(|switch| has_mistake(switch));
    let mut shown = Vec::new();
    for switch in cured.chain(wrong) {
        if shown.len() < MOST_SHOWN && !shown.contains(&switch) {
            shown.push(switch);
        }
    }
    if shown.is_empty() && rivals(lesson).is_none() {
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
    Some([protocol_id(lesson.script.setup.entry), format!("{arena}/{id}")])
}
