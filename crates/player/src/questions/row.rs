//! The row above a run: its verdict, Why? and Explore.

use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{News, Timeline};
use faultline_lab::Command;
use yew::prelude::*;

use super::comparison::{self, compared};
use super::explore::{Explore, tool};
use super::weak_spots::map_behind_undo;
use super::weak_spots::view::ToWeakSpots;
use super::why::{WhyMessage, asked_why, can_explain};
use crate::base::choices::Dialog;
use crate::base::message::PageMessage;
use crate::base::route::Route;
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::drag::held::HeldFault;
use crate::player::free_play::moves::FreePlayMessage;
use crate::player::see_as::view::ways_in;
use crate::player::view::board::{BoardProps, Buttons, verdict};
use crate::player::view::laws::ask;
use crate::player::view::transport::UNDO;
use crate::widgets::context::{Link, on_click};

const QUESTIONS: Text = Text::new("Questions about this run", "分析这次运行");
const WHEN: Text = Text::new("When does a fault hurt?", "故障发生在什么时候才有害？");
const WHAT_CHANGES: Text = Text::new(
    "What changes with a fix, or another protocol?",
    "修复之后，或换个协议，有什么不同？",
);
const WHAT_IS_KNOWN: Text = Text::new("What can one machine know?", "一台机器能知道多少？");
const NOTHING_BROKE: Text = Text::new("Nothing has broken so far.", "目前还没有出问题。");
const ALL_SETTINGS: Text = Text::new("All settings", "全部设置");

/// Draws the row. On screens that hide the story, the row also shows the protocol's name and Undo.
/// `tools` are the section's own entries of Explore.
#[inline(never)]
pub fn run_head(player: &Player, cx: &PageCx, facts: &BoardProps, tools: Html) -> Html {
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
            { questions(player, cx, tools) }
        </div>
    }
}

/// Draws Why?, once there is a fault or damage to ask about, and Explore.
fn questions(player: &Player, cx: &PageCx, tools: Html) -> Html {
    let (lang, run) = (cx.lang(), player.run(cx));
    let is_open = asked_why(player).is_some();
    let is_off = !is_open && !can_explain(&run.look());
    let has_fault = || run.look().index().news().iter().any(|(_, news)| *news == News::Fault);
    let is_comparing = compared(player).is_some();
    let compare = comparison::view::button(player);
    html! {
        <div class="questions" role="group" aria-label={QUESTIONS.say(lang)}>
            // A lesson's verdict has its own Why? button.
            if run.lesson_state().is_none() && (!is_off || has_fault()) {
                <button type="button" name="why" aria-keyshortcuts="w" disabled={is_off} title={is_off.then_some(NOTHING_BROKE.say(lang))}
                    aria-pressed={is_open.to_string()} onclick={on_click(WhyMessage::Toggle { law: String::new(), found: None })}>{ WHY.say(lang) }</button>
            }
            <Explore>
                { tool(html! { <ToWeakSpots /> }, WHEN, lang) }
                if !is_comparing { { tool(compare.clone(), WHAT_CHANGES, lang) } }
                if !is_comparing && run.lesson_state().is_none() { { tool(viewpoints(&run.look(), lang), WHAT_IS_KNOWN, lang) } }
                { tools }
            </Explore>
            if is_comparing { { compare } }
        </div>
    }
}

#[inline(never)]
fn viewpoints(run: &Timeline, lang: Lang) -> Html {
    ways_in(run, &Vec::from_iter(run.world().world().node_ids()), lang)
}

/// Draws the tools that free play has on its screen, for a lesson's Inspect.
pub fn lesson_tools(player: &Player, cx: &PageCx) -> Html {
    let lang = cx.lang();
    html! {
        if player.run(cx).lesson_state().is_some() && compared(player).is_none() {
            <div class="lesson-tools">
                <div class="questions" role="group" aria-label={QUESTIONS.say(lang)}><ToWeakSpots />{ comparison::view::button(player) }</div>
                { to_search(lang, None) }{ to_settings(lang) }
            </div>
        }
    }
}

pub fn to_settings(lang: Lang) -> Html {
    settings_link(ALL_SETTINGS.say(lang))
}

pub fn settings_link(label: &str) -> Html {
    let onclick = on_click(PageMessage::Dialog(Some(Dialog::Settings)));
    html! { <button type="button" class="link" name="settings" aria-haspopup="dialog" {onclick}>{ label }</button> }
}

pub fn to_search(lang: Lang, class: Option<&'static str>) -> Html {
    html! { <button type="button" {class} name="search" onclick={on_click(ask(Command::BreakAny))}>{ FIND_BREAK.say(lang) }</button> }
}
