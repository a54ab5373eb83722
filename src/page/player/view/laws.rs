//! The laws, and whether this run keeps them.

use faultline_engine::script::{LawReport, judge};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lab::Command;
use faultline_protocols::ledger::{Law, Verdict};
use yew::prelude::*;

use super::board::BoardProps;
use crate::page::state::{Act, LabAct};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::on_click;

pub(super) const BROKEN_AT: Text = Text::new("broken at step {}", "第 {} 步出错");
pub(crate) const LAWS: Text = Text::new("Laws", "不变量");

pub(crate) fn laws(props: &BoardProps) -> Html {
    let run = props.run.look();
    let row = |report: LawReport| {
        row(props.lang, report.law, report.verdict, report.broken_at, &props.act)
    };
    html! {
        <section class="panel laws" aria-labelledby="laws-title">
            <h2 id="laws-title">{ LAWS.say(props.lang) }</h2>
            <ul>{ for judge(&run).into_iter().map(row) }</ul>
        </section>
    }
}

/// Returns the act that runs `command` on the current run in the laboratory.
pub(crate) fn ask(command: Command) -> Act {
    Act::Lab(LabAct::Ask(command, None))
}

fn row(lang: Lang, law: Law, verdict: Verdict, broken: Option<u32>, act: &Callback<Act>) -> Html {
    let (class, drawing) = match verdict {
        Verdict::Holds => ("holds", Icon::Good),
        Verdict::Undecided => ("open", Icon::Open),
        Verdict::Broken => ("broken", Icon::Bad),
    };
    html! {
        <li {class}>
            { icon(drawing) }
            <span class="sentence"><b>{ law.title.say(lang) }</b><small>{ law.sentence.say(lang) }</small></span>
            if let Some(step) = broken {
                <span class="verdict">
                    <button type="button" class="link" onclick={on_click(act, Act::Seek(step as usize))}>
                        { fill(BROKEN_AT.say(lang), &[step.to_string()]) }
                    </button>
                    <button type="button" class="why" onclick={on_click(act, Act::Why { law: law.name.into(), found: None })}
                        aria-label={labelled(lang, WHY.say(lang), law.title.say(lang))}>{ WHY.say(lang) }</button>
                </span>
            } else {
                <span class="verdict">{ narrate::verdict_word(lang, verdict) }</span>
            }
        </li>
    }
}
