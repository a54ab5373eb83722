//! The buttons beside a run of SQL.

use faultline_engine::run::turns::has_turn;
use faultline_engine::script::Change;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, anomaly, grid, narrate};
use faultline_kernel::NodeId;
use faultline_lab::Command;
use faultline_lessons::LESSONS;
use faultline_protocols::{Role, wallet};
use yew::prelude::*;

use crate::page::player::view::laws::ask;
use crate::page::state::{Act, Dialog, PlayAct, State};
use crate::page::widgets::on_click;

const EDIT: Text = Text::new("Edit this SQL", "修改这段 SQL");
const SCHEDULE: Text = Text::new(
    "You are the scheduler: choose who runs the next statement.",
    "你来当调度器：选择由谁执行下一条语句。",
);
const CURES: Text = Text::new("The same order, with a cure", "同样的顺序，换一种写法");
const SCHEDULER: Text = Text::new("Who runs the next statement", "由谁执行下一条语句");
const TURN: Text = Text::new("▶ {}", "▶ {}");

/// Draws what can be done with a run of SQL. Once a law is broken, it offers the cures of the recipe's lesson.
pub(crate) fn actions(state: &State, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run().look());
    let (setup, world) = (run.setup(), run.world().world());
    let is_broken = wallet::found(world).next().is_some();
    let lesson =
        LESSONS.iter().find(|it| is_broken && std::ptr::eq(it.script.setup.entry, setup.entry));
    let cures =
        lesson.iter().filter_map(|it| it.script.task.cure.as_ref()).flat_map(|it| &it.changes);
    let cure = |change: &Change| {
        let (label, does) = match change.itself() {
            Change::Run(arena, id) => (
                narrate::protocol_title(lang, setup.entry.arena, id).to_owned(),
                Act::Protocol(format!("{arena}/{id}")),
            ),
            Change::Set { name, value } => {
                let mut settings = setup.settings.clone();
                settings.set(name, value).ok()?;
                if settings == setup.settings {
                    return None;
                }
                let setting = settings.iter().find(|it| it.name == name)?;
                (narrate::setting(lang, &setting), Act::Set(setting.name, value.clone()))
            }
            _ => return None,
        };
        // With a cure, a transaction may block, so replaying the moves alone does not reach the end.
        let act = act.clone();
        let onclick = move |_| [does.clone(), Act::ToEnd].into_iter().for_each(|it| act.emit(it));
        Some(html! { <button type="button" {onclick}>{ label }</button> })
    };
    let cures: Vec<Html> = cures.filter_map(cure).collect();
    let edit = on_click(act, Act::Dialog(Some(Dialog::Sql)));
    let refusal = wallet::refusal(world).map(|refusal| grid::refusal(lang, refusal));
    html! {
        <div class="sql-actions">
            if let Some(trouble) = refusal.or_else(|| anomaly::in_world(lang, world)) {
                <p class="trouble" role="status">{ trouble }</p>
            } else if cures.is_empty() {
                <p class="gloss">{ SCHEDULE.say(lang) }</p>
            } else {
                <h3 id="cures-title">{ CURES.say(lang) }</h3>
                <div class="buttons-row" role="group" aria-labelledby="cures-title">{ for cures }</div>
            }
            <div class="buttons-row">
                <button type="button" onclick={on_click(act, ask(Command::Grid))}>{ grid::TITLE.say(lang) }</button>
                <button type="button" onclick={edit}>{ EDIT.say(lang) }</button>
            </div>
        </div>
    }
}

/// Draws a button for each node that runs statements.
pub(crate) fn scheduler(state: &State, act: &Callback<Act>) -> Html {
    let run = state.run().look();
    let (world, names) = (run.world(), run.world().names());
    let button = |node: NodeId| {
        html! {
            <button type="button" disabled={!has_turn(world, node)} onclick={on_click(act, Act::Play(PlayAct::Turn(node)))}>
                { fill(TURN.say(state.lang), &[&names[node.index()]]) }
            </button>
        }
    };
    html! {
        <div class="customers" role="group" aria-label={SCHEDULER.say(state.lang)}>
            { for world.nodes_as(Role::Worker).into_iter().map(button) }
        </div>
    }
}
