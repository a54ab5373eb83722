//! The panel beside a run of the user's Python worker: buttons, errors and faults.

use faultline_engine::judge::cannot_tell;
use faultline_engine::own_code::program::gap;
use faultline_engine::words::Text;
use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::text::fill;
use faultline_lab::Command;
use faultline_protocols::ledger::Law;
use yew::prelude::*;

use crate::page::places::code::own;
use crate::page::places::learn::view::lesson::task;
use crate::page::places::playground::view::faults::faults;
use crate::page::places::playground::view::tasks::Tasks;
use crate::page::player::hand::view::tray;
use crate::page::player::view::laws::ask;
use crate::page::questions::row::to_settings;
use crate::page::state::{Act, Dialog, State};
use crate::page::widgets::crumb::crumb;
use crate::page::widgets::on_click;

const EDIT: Text = Text::new("Edit the program", "修改程序");
const RECORDED: Text = Text::new(
    "These calls were recorded with {}. Other faults need the command line.",
    "这些调用是用 {} 录下的。要试别的故障，请用命令行。",
);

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
                <button type="button" class="primary" onclick={on_click(act, ask(Command::BreakAny))}>{ FIND_BREAK.say(lang) }</button>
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
