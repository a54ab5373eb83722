//! The buttons beside a run of SQL.

use faultline_arenas::{Role, wallet};
use faultline_engine::run::turns::has_turn;
use faultline_engine::script::Change;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, anomaly, grid, narrate};
use faultline_kernel::NodeId;
use faultline_lab::Command;
use faultline_lessons::LESSONS;
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::Editor;
use faultline_player::player::cx::PageCx;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::view::laws::ask;
use faultline_player::player::{Player, PlayerMessage};
use faultline_player::widgets::context::{on_click, send};
use yew::prelude::*;

const EDIT: Text = Text::new("Edit this SQL", "修改这段 SQL");
const SCHEDULE: Text = Text::new(
    "You are the scheduler: choose who runs the next statement.",
    "你来当调度器：选择由谁执行下一条语句。",
);
const NO_TURN: Text = Text::new(
    "No statement can run at this step. Step forward.",
    "这一步没有可执行的语句。请往后走一步。",
);
const ALL_RUN: Text = Text::new("No statement is left to run.", "没有可执行的语句了。");
const CURES: Text = Text::new("The same order, with a cure", "同样的顺序，换一种写法");
const SCHEDULER: Text = Text::new("Who runs the next statement", "由谁执行下一条语句");
const TURN: Text = Text::new("▶ {}", "▶ {}");

/// Draws what can be done with a run of SQL. Once a law is broken, it offers the cures of the recipe's lesson.
pub(crate) fn actions(player: &Player, cx: &PageCx) -> Html {
    let (lang, run) = (cx.lang(), player.run(cx).look());
    let (setup, world) = (run.setup(), run.world().world());
    let is_broken = wallet::found(world).next().is_some();
    // In a draft, the fixes are under Why?.
    let offers_cures = player.run(cx).draft.is_none();
    let lesson = LESSONS
        .iter()
        .find(|it| is_broken && offers_cures && std::ptr::eq(it.script.setup.entry, setup.entry));
    let cures =
        lesson.iter().filter_map(|it| it.script.task.cure.as_ref()).flat_map(|it| &it.changes);
    let cure = |change: &Change| {
        let (label, does) = match change.itself() {
            Change::Run(arena, id) => (
                narrate::protocol_title(lang, setup.entry.arena, id).to_owned(),
                FreePlayMessage::Protocol(format!("{arena}/{id}")),
            ),
            Change::Set { name, value } => {
                let mut settings = setup.settings.clone();
                settings.set(name, value).ok()?;
                if settings == setup.settings {
                    return None;
                }
                let setting = settings.iter().find(|it| it.name == name)?;
                (
                    narrate::setting(lang, &setting),
                    FreePlayMessage::Set(setting.name, value.clone()),
                )
            }
            _ => return None,
        };
        // With a cure, a transaction may block, so replaying the moves alone does not reach the end.
        let onclick = move |_| {
            send(does.clone());
            send(PlayerMessage::ToEnd);
        };
        Some(html! { <button type="button" {onclick}>{ label }</button> })
    };
    let cures: Vec<Html> = cures.filter_map(cure).collect();
    let refusal = wallet::refusal(world).map(|refusal| grid::refusal(lang, refusal));
    let invitation = match run
        .world()
        .nodes_as(Role::Worker)
        .into_iter()
        .any(|node| has_turn(run.world(), node))
    {
        true => SCHEDULE,
        false if run.position() == run.len() && run.is_quiet() => ALL_RUN,
        false => NO_TURN,
    };
    html! {
        <div class="sql-actions">
            if let Some(trouble) = refusal.or_else(|| anomaly::in_world(lang, world)) {
                <p class="trouble" role="status">{ trouble }</p>
            } else if cures.is_empty() {
                <p class="gloss">{ invitation.say(lang) }</p>
            } else {
                <h3 id="cures-title">{ CURES.say(lang) }</h3>
                <div class="buttons-row" role="group" aria-labelledby="cures-title">{ for cures }</div>
            }
        </div>
    }
}

/// Draws the ways to the grid of engines and levels, and to the editor.
pub(crate) fn tools(lang: Lang) -> Html {
    html! {
        <>
            <button type="button" class="link" onclick={on_click(ask(Command::Grid))}>{ grid::TITLE.say(lang) }</button>
            <button type="button" class="link" onclick={on_click(PageMessage::Edit(Editor::Sql))}>{ EDIT.say(lang) }</button>
        </>
    }
}

/// Draws a button for each node that runs statements.
pub(crate) fn scheduler(player: &Player, cx: &PageCx) -> Html {
    let run = player.run(cx).look();
    let (world, names) = (run.world(), narrate::spoken_names(cx.lang(), run.world()));
    let button = |node: NodeId| {
        html! {
            <button type="button" disabled={!has_turn(world, node)} onclick={on_click(FreePlayMessage::Turn(node))}>
                { fill(TURN.say(cx.lang()), &[&names[node.index()]]) }
            </button>
        }
    };
    html! {
        <div class="customers" role="group" aria-label={SCHEDULER.say(cx.lang())}>
            { for world.nodes_as(Role::Worker).into_iter().map(button) }
        </div>
    }
}
