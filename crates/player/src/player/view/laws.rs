//! The laws, and whether this run keeps them.

use faultline_arenas::ledger::{Law, Verdict};
use faultline_engine::Timeline;
use faultline_engine::script::{LawReport, judge};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lab::Command;
use yew::prelude::*;

use super::board::BoardProps;
use crate::base::message::PageMessage;
use crate::player::PlayerMessage;
use crate::widgets::context::on_click;
use crate::widgets::icons::{Icon, icon};

pub(super) const BROKEN_AT: Text = Text::new("broken at step {}", "第 {} 步出错");
pub(crate) const LAWS: Text = Text::new("Laws", "不变量");

pub(crate) fn laws(props: &BoardProps) -> Html {
    let run = props.run.look();
    let row =
        |report: LawReport| row(props.lang, &run, report.law, report.verdict, report.broken_at);
    html! {
        <section class="panel laws" aria-labelledby="laws-title">
            <h2 id="laws-title">{ LAWS.say(props.lang) }</h2>
            <ul>{ for judge(&run).into_iter().map(row) }</ul>
        </section>
    }
}

/// Returns the message that runs `command` on the current run in the laboratory.
pub fn ask(command: Command) -> PageMessage {
    PageMessage::AskLaboratory(command)
}

fn row(lang: Lang, run: &Timeline, law: Law, verdict: Verdict, broken: Option<u32>) -> Html {
    let (class, drawing) = match verdict {
        Verdict::Holds => ("holds", Icon::Good),
        Verdict::Undecided => ("open", Icon::Open),
        Verdict::Broken => ("broken", Icon::Bad),
    };
    html! {
        <li {class}>
            { icon(drawing) }
            <span class="sentence"><b>{ run.renamed(law.title.say(lang)) }</b><small>{ run.renamed(law.sentence.say(lang)) }</small></span>
            if let Some(step) = broken {
                <span class="verdict">
                    <button type="button" class="link" onclick={on_click(PlayerMessage::Seek(step as usize))}>
                        { fill(BROKEN_AT.say(lang), &[step.to_string()]) }
                    </button>
                    <button type="button" class="why" onclick={on_click(PageMessage::AskWhy(law.name.into()))}
                        aria-label={labelled(lang, WHY.say(lang), law.title.say(lang))}>{ WHY.say(lang) }</button>
                </span>
            } else {
                <span class="verdict">{ narrate::verdict_word(lang, verdict) }</span>
            }
        </li>
    }
}
