//! The row above a run: its verdict, and the three questions about it.

use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text};
use faultline_lab::Command;
use yew::prelude::*;

use super::comparison;
use super::weak_spots::map_behind_undo;
use super::weak_spots::view::ToWeakSpots;
use super::why::{WhyMessage, asked_why, can_explain};
use crate::page::base::choices::Dialog;
use crate::page::base::message::PageMessage;
use crate::page::base::route::Route;
use crate::page::player::Player;
use crate::page::player::cx::PageCx;
use crate::page::player::drag::held::HeldFault;
use crate::page::player::free_play::moves::FreePlayMessage;
use crate::page::player::view::board::{BoardProps, Buttons, verdict};
use crate::page::player::view::laws::ask;
use crate::page::player::view::transport::UNDO;
use crate::page::widgets::context::{Link, on_click};

const QUESTIONS: Text = Text::new("Questions about this run", "分析这次运行");
const NOTHING_BROKE: Text = Text::new("Nothing has broken so far.", "目前还没有出问题。");
const ALL_SETTINGS: Text = Text::new("All settings", "全部设置");

/// Draws the row. On screens that hide the story, the row also shows the protocol's name and Undo.
#[inline(never)]
pub(crate) fn run_head(player: &Player, cx: &PageCx, facts: &BoardProps) -> Html {
    let verdict = match &player.panel::<HeldFault>() {
        Some(held) if let Some(open) = held.open_verdict() => open,
        Some(held) if let Some(run) = held.outcome().cloned() => {
            verdict(&BoardProps { run, lang: cx.lang() }, Buttons::None)
        }
        _ => verdict(facts, Buttons::Step),
    };
    html! {
        <div class={classes!("verdict-row", map_behind_undo(player, cx).map(|_| "from-map"))}>
            <Link to={player.run(cx).back_to_level().unwrap_or(Route::Home(cx.section()))}>{ player.run(cx).title(cx.lang()) }</Link>
            { verdict }
            if player.run(cx).can_undo() {
                <button type="button" name="undo" onclick={on_click(FreePlayMessage::Undo)}>{ UNDO.say(cx.lang()) }</button>
            }
            { questions(player, cx) }
        </div>
    }
}

/// Draws Why?, Weak spots and Compare with….
pub(crate) fn questions(player: &Player, cx: &PageCx) -> Html {
    let lang = cx.lang();
    let is_open = asked_why(player).is_some();
    let is_off = !is_open && !can_explain(&player.run(cx).look());
    html! {
        <div class="questions" role="group" aria-label={QUESTIONS.say(lang)}>
            // A lesson's verdict has its own Why? button.
            if player.run(cx).lesson_state().is_none() {
                <button type="button" name="why" aria-keyshortcuts="w" disabled={is_off} title={is_off.then_some(NOTHING_BROKE.say(lang))}
                    aria-pressed={is_open.to_string()} onclick={on_click(WhyMessage::Toggle { law: String::new(), found: None })}>{ WHY.say(lang) }</button>
            }
            <ToWeakSpots />
            { comparison::view::button(player) }
        </div>
    }
}

pub(crate) fn to_settings(lang: Lang) -> Html {
    settings_link(ALL_SETTINGS.say(lang))
}

pub(crate) fn settings_link(label: &str) -> Html {
    let onclick = on_click(PageMessage::Dialog(Some(Dialog::Settings)));
    html! { <button type="button" class="link" name="settings" aria-haspopup="dialog" {onclick}>{ label }</button> }
}

pub(crate) fn to_search(lang: Lang, class: Option<&'static str>) -> Html {
    html! { <button type="button" {class} name="search" onclick={on_click(ask(Command::BreakAny))}>{ FIND_BREAK.say(lang) }</button> }
}
