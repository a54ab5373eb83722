//! The panel beside a run of the user's Python worker: buttons, errors and faults.

use yew::prelude::*;

use crate::engine::program::gap;
use crate::judge::cannot_tell;
use crate::lab::Command;
use crate::ledger::Law;
use crate::page::code::own;
use crate::page::hand::view::tray;
use crate::page::learn::view::lesson::task;
use crate::page::listing::CodePanel;
use crate::page::playground::view::faults::faults;
use crate::page::playground::view::tasks::Tasks;
use crate::page::state::{Act, Dialog, State};
use crate::page::view::context::Shell;
use crate::page::view::crumb::crumb;
use crate::page::view::laws::ask;
use crate::page::view::on_click;
use crate::page::view::questions::to_settings;
use crate::words::text::fill;
use crate::words::{Text, Ui};

const EDIT: Text = Text::new("Edit the program", "修改程序");
const RECORDED: Text = Text::new(
    "These calls were recorded with {}. Other faults need the command line.",
    "这些调用是用 {} 录下的。要试别的故障，请用命令行。",
);

/// Draws the story and the program's lines outside the player.
pub fn listing(state: &State, act: &Callback<Act>) -> Html {
    let both = html! { <>{ program_story(state, act) }<CodePanel run={state.run().clone()} /></> };
    Shell::of_acts(state.lang, act).around(both)
}

#[inline(never)]
pub(crate) fn program_story(state: &State, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run().look());
    let setup = run.setup();
    let recorded = setup.settings.program().and_then(|program| program.versions());
    let has_met_gap = run
        .index()
        .broken_at(Law::EVERY_LINE_IS_SIMULATED)
        .is_some_and(|at| at as usize <= run.position());
    let gap = if has_met_gap { gap(&run) } else { None };
    let raised = own::exception(&run);
    html! {
        <div class="story">
            { crumb(state) }
            { task(state, "") }
            <div class="buttons-row">
                <button type="button" class="primary" onclick={on_click(act, ask(Command::BreakAny))}>{ Ui::of(lang).find_break }</button>
                <button type="button" onclick={on_click(act, Act::Dialog(Some(Dialog::Program)))}>{ EDIT.say(lang) }</button>
                { to_settings(lang, act) }
            </div>
            { tray(state) }
            if let Some(raised) = raised {
                <p class="trouble" role="status"><b>{ own::in_line(lang, raised.line as usize) }</b>{ " " }{ raised.error }</p>
            }
            if let Some(gap) = gap {
                <p class="trouble" role="status">{ cannot_tell(lang, &gap) }</p>
            }
            if let Some(versions) = recorded {
                <p class="gloss">{ fill(RECORDED.say(lang), &[versions]) }</p>
            }
            if state.is_free() && setup.settings.program().is_none() && state.run().script().is_none() {
                <Tasks run={state.run().clone()}>{ faults(state, act) }</Tasks>
            } else if state.is_free() {
                { faults(state, act) }
            }
        </div>
    }
}
