//! The panel beside a run of the user's Python worker: buttons, errors and faults.

use faultline_arenas::ledger::Law;
use faultline_engine::judge::note_on_gap;
use faultline_engine::words::Text;
use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::text::fill;
use faultline_lab::Command;
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::Editor;
use faultline_player::player::cx::PageCx;
use faultline_player::player::drag::view::tray;
use faultline_player::player::view::laws::ask;
use faultline_player::player::{Player, own_code};
use faultline_player::questions::row::to_settings;
use faultline_player::widgets::context::on_click;
use yew::prelude::*;

use crate::page::sections::lesson::view::screen::task;
use crate::page::sections::playground::view::faults::faults;
use crate::page::sections::playground::view::tasks::Tasks;

const EDIT: Text = Text::new("Edit the program", "修改程序");
const RECORDED: Text = Text::new(
    "These calls were recorded with {}. Other faults need the command line.",
    "这些调用是用 {} 录下的。要试别的故障，请用命令行。",
);

#[inline(never)]
pub(crate) fn program_story(player: &Player, cx: &PageCx, crumb: Html) -> Html {
    let (lang, run) = (cx.lang(), player.run(cx).look());
    let setup = run.setup();
    let recorded = setup.settings.program().and_then(|program| program.versions());
    let has_met_gap = run
        .index()
        .broken_at(Law::EVERY_LINE_IS_SIMULATED)
        .is_some_and(|at| at as usize <= run.position());
    let gap = if has_met_gap { note_on_gap(lang, &run) } else { None };
    let raised = own_code::exception(&run);
    html! {
        <div class="story">
            { crumb }
            { task(player, cx, "") }
            <div class="buttons-row">
                <button type="button" class="primary" onclick={on_click(ask(Command::BreakAny))}>{ FIND_BREAK.say(lang) }</button>
                <button type="button" onclick={on_click(PageMessage::Edit(Editor::Python))}>{ EDIT.say(lang) }</button>
                { to_settings(lang) }
            </div>
            { tray(player, cx) }
            if let Some(raised) = raised {
                <p class="trouble" role="status"><b>{ own_code::in_line(lang, raised.line as usize) }</b>{ " " }{ raised.error }</p>
            }
            if let Some(gap) = gap {
                <p class="trouble" role="status">{ gap }</p>
            }
            if let Some(versions) = recorded {
                <p class="gloss">{ fill(RECORDED.say(lang), &[versions]) }</p>
            }
            if player.run(cx).is_free() && setup.settings.program().is_none() && player.run(cx).script().is_none() {
                <Tasks run={player.run(cx).clone()}>{ faults(player, cx) }</Tasks>
            } else if player.run(cx).is_free() {
                { faults(player, cx) }
            }
        </div>
    }
}
