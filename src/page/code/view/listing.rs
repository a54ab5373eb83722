//! Somebody's own worker beside its run: the program, with the line that ran.

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::engine::program::gap;
use crate::lab::Command;
use crate::ledger::Law;
use crate::page::code::own;
use crate::page::learn::view::lesson::task;
use crate::page::state::{Act, Dialog, State};
use crate::page::view::context::use_lang;
use crate::page::view::crumb::crumb;
use crate::page::view::laws::ask;
use crate::page::view::on_click;
use crate::protocols::program::recipes;
use crate::review::cannot_tell;
use crate::words::text::fill;
use crate::words::{Text, Ui};

const EDIT: Text = Text::new("Edit the program", "修改程序");
const RAN: Text = Text::new("{} has run line {}.", "{} 刚执行了第 {} 行。");
const RECORDED: Text = Text::new(
    "These calls were recorded with {}. Other faults need the command line.",
    "这些调用是用 {} 录下的。要试别的故障，请用命令行。",
);
const PROGRAM: Text = Text::new("The program, with the line that ran", "程序，标出刚执行的那一行");

pub fn listing(state: &State, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run().look());
    let setup = run.setup();
    let text = setup.settings.program().map_or(recipes::ALL[0].text, |program| program.source());
    let recorded = setup.settings.program().and_then(|program| program.versions());
    let has_met_gap = run
        .index()
        .broken_at(Law::EVERY_LINE_IS_SIMULATED)
        .is_some_and(|at| at as usize <= run.position());
    let gap = gap(&run).filter(|_| has_met_gap);
    let ran = own::line_that_ran(&run);
    let raised = own::exception(&run);
    html! {
        <div class="story">
            { crumb(state) }
            { task(state, "") }
            <div class="buttons-row">
                <button type="button" class="primary" onclick={on_click(act, ask(Command::BreakAny))}>{ Ui::of(lang).find_break }</button>
                <button type="button" onclick={on_click(act, Act::Dialog(Some(Dialog::Program)))}>{ EDIT.say(lang) }</button>
            </div>
            if let Some(raised) = raised {
                <p class="trouble" role="status"><b>{ own::in_line(lang, raised.line as usize) }</b>{ " " }{ raised.error }</p>
            }
            if let Some(gap) = gap {
                <p class="trouble" role="status">{ cannot_tell(lang, &gap) }</p>
            }
            if let Some(versions) = recorded {
                <p class="gloss">{ fill(RECORDED.say(lang), &[versions]) }</p>
            }
            if let Some((line, node)) = &ran {
                <p class="gloss">{ fill(RAN.say(lang), &[node, &line.to_string()]) }</p>
            }
            if state.is_free() { { crate::page::playground::view::faults::faults(state, act) } }
            <Lines text={text.to_owned()} ran={ran.map(|(line, _)| line)} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LinesProps {
    text: String,
    ran: Option<u32>,
}

#[component]
fn Lines(props: &LinesProps) -> Html {
    let (lang, marked) = (use_lang(), use_node_ref());
    use_effect_with((props.ran, marked.clone()), |(_, marked)| {
        let line = marked.cast::<HtmlElement>();
        let list = line.as_ref().and_then(|line| line.parent_element());
        if let (Some(line), Some(list)) = (line, list) {
            // Only the list scrolls, not the page.
            list.set_scroll_top(line.offset_top() - list.client_height() / 2);
        }
    });
    let line = |(number, text): (u32, &str)| {
        if props.ran == Some(number) {
            html! { <li ref={marked.clone()} class="ran" aria-current="step"><code>{ text }</code></li> }
        } else {
            html! { <li><code>{ text }</code></li> }
        }
    };
    html! {
        <ol class="listing" tabindex="0" aria-label={PROGRAM.say(lang)}>{ for (1..).zip(props.text.lines()).map(line) }</ol>
    }
}
