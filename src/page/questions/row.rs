//! The row above a run: its verdict, and the three questions about it.

use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text};
use faultline_lab::Command;
use yew::prelude::*;

use crate::page::places::playground::view::faults::UNDO;
use crate::page::player::view::board::{BoardProps, verdict};
use crate::page::player::view::laws::ask;
use crate::page::questions::comparison;
use crate::page::questions::weak_spots::view::ToWeakSpots;
use crate::page::questions::why::can_explain;
use crate::page::shell::route::Route;
use crate::page::state::{Act, Dialog, PlayAct, State};
use crate::page::widgets::context::Link;
use crate::page::widgets::on_click;

const QUESTIONS: Text = Text::new("Questions about this run", "分析这次运行");
const NOTHING_BROKE: Text = Text::new("Nothing has broken so far.", "目前还没有出问题。");
const ALL_SETTINGS: Text = Text::new("All settings", "全部设置");

/// Draws the row. On screens that hide the story, the row also shows the protocol's name and Undo.
#[inline(never)]
pub(crate) fn run_head(state: &State, facts: &BoardProps) -> Html {
    let verdict = match &state.hand {
        Some(held) if let Some(open) = held.open_verdict() => open,
        Some(held) if let Some(run) = held.outcome().cloned() => {
            verdict(&BoardProps { run, lang: state.lang, act: Callback::noop() }, false)
        }
        _ => verdict(facts, false),
    };
    html! {
        <div class={classes!("verdict-row", state.map_behind_undo().map(|_| "from-map"))}>
            <Link to={state.back_to_level().unwrap_or(Route::Home(state.screen.place))}>{ state.title_of_run() }</Link>
            { verdict }
            if state.run().can_undo() {
                <button type="button" name="undo" onclick={on_click(&facts.act, Act::Play(PlayAct::Undo))}>{ UNDO.say(state.lang) }</button>
            }
            { questions(state, &facts.act) }
        </div>
    }
}

/// Draws Why?, Weak spots and Compare with….
pub(crate) fn questions(state: &State, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let is_open = state.asked_why().is_some();
    let is_off = !is_open && !can_explain(&state.run().look());
    html! {
        <div class="questions" role="group" aria-label={QUESTIONS.say(lang)}>
            // A lesson's verdict has its own Why? button.
            if state.run().lesson_state().is_none() {
                <button type="button" name="why" aria-keyshortcuts="w" disabled={is_off} title={is_off.then_some(NOTHING_BROKE.say(lang))}
                    aria-pressed={is_open.to_string()} onclick={on_click(act, Act::Why { law: String::new(), found: None })}>{ WHY.say(lang) }</button>
            }
            <ToWeakSpots />
            { comparison::button(state) }
        </div>
    }
}

pub(crate) fn to_settings(lang: Lang, act: &Callback<Act>) -> Html {
    settings_link(ALL_SETTINGS.say(lang), act)
}

pub(crate) fn settings_link(label: &str, act: &Callback<Act>) -> Html {
    let onclick = on_click(act, Act::Dialog(Some(Dialog::Settings)));
    html! { <button type="button" class="link" name="settings" aria-haspopup="dialog" {onclick}>{ label }</button> }
}

pub(crate) fn to_search(lang: Lang, act: &Callback<Act>, class: Option<&'static str>) -> Html {
    html! { <button type="button" {class} name="search" onclick={on_click(act, ask(Command::BreakAny))}>{ FIND_BREAK.say(lang) }</button> }
}
