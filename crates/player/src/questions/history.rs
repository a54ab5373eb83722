//! The History tab: each call with its answer, and whether the history is linearizable.
//!
//! The tab has its own worker, so that it neither waits for a running search nor cancels it.

use faultline_engine::words::Text;
use faultline_lab::message::FromWorker;
use faultline_lab::sheet::{Bar, Block, Lane, Sheet, Tone};
use faultline_lab::{Ask, Command, Shown};
use yew::prelude::*;

use super::sheet::SheetBlock;
use crate::base::message::PageMessage;
use crate::player::run::Run;
use crate::player::{PlayerMessage, scripts};
use crate::widgets::busy::ONE_MOMENT;
use crate::widgets::context::{on_click, send, use_lang};
use crate::widgets::worker::post;

const PLAYING: Text =
    Text::new("The history is checked when the run stands still.", "运行停下后会检查操作历史。");
const HOW_TO_READ: Text = Text::new("How to read this", "怎么看");

#[derive(Properties, PartialEq)]
pub struct HistoryTabProps {
    pub run: Run,
    pub is_playing: bool,
    /// Whether to show only the verdicts and the bars, as a lesson does.
    #[prop_or_default]
    pub is_brief: bool,
}

#[component]
pub fn HistoryTab(HistoryTabProps { run, is_playing, is_brief }: &HistoryTabProps) -> Html {
    let lang = use_lang();
    let (worker, asked) = (use_mut_ref(|| None), use_mut_ref(|| 0));
    let sheet = use_state(|| None::<Sheet>);
    let script = (!is_playing).then(|| scripts::whole(&run.look()));
    use_effect_with((script, lang), {
        let sheet = sheet.setter();
        move |(script, _)| {
            sheet.set(None);
            *asked.borrow_mut() += 1;
            let Some(script) = script.clone() else { return };
            let runs = vec![Shown { script, ..Shown::default() }];
            let ask = Ask {
                number: *asked.borrow(),
                lang,
                command: Command::History,
                values: Vec::new(),
                runs,
            };
            let receive = Callback::from(move |news: Option<String>| {
                let Some(text) = &news else { return send(PageMessage::Worker(None)) };
                if let Some(FromWorker::Sheet(report)) = FromWorker::read(text)
                    && report.number == *asked.borrow()
                {
                    sheet.set(Some(report.sheet));
                }
            });
            if post(&mut worker.borrow_mut(), &ask.write(), &receive).is_none() {
                receive.emit(None);
            }
        }
    });
    let Some(Sheet { blocks, .. }) = &*sheet else {
        return html! { <p class="gloss">{ if *is_playing { PLAYING.say(lang) } else { ONE_MOMENT.say(lang) } }</p> };
    };
    let block = |block: &Block| match block {
        Block::Bars(moments, lanes) => operations(*moments, lanes),
        // The list only repeats the bars' sentences.
        Block::List(_) => Html::default(),
        Block::Heading(_) | Block::Figure(_) if *is_brief => Html::default(),
        Block::Text(gloss) if gloss.tone == Tone::Quiet && blocks.len() > 1 => html! {
            <details><summary>{ HOW_TO_READ.say(lang) }</summary><p class="gloss">{ &gloss.text }</p></details>
        },
        _ => html! { <SheetBlock block={block.clone()} /> },
    };
    html! {
        <div class="history">
            <link rel="stylesheet" href="static/lab.css" />
            { for blocks.iter().map(block) }
        </div>
    }
}

/// Lists the operations in the order of their calls, each with a bar from its call to its answer.
fn operations(moments: u32, lanes: &[Lane]) -> Html {
    let mut bars: Vec<&Bar> = lanes.iter().flat_map(|lane| &lane.bars).collect();
    bars.sort_by_key(|bar| bar.from);
    let row = |Bar { from, to, item, .. }: &Bar| {
        let step = item.opens.map_or(0, |step_ref| step_ref.step as usize);
        let width = to.unwrap_or(moments) - from;
        html! {
            <li class={item.tone.name()}>
                <button type="button" class="line" onclick={on_click(PlayerMessage::Seek(step))}>
                    <span class="at">{ &item.at }</span>
                    <span class="what">
                        { &item.text }
                        <svg viewBox={format!("0 0 {moments} 1")} preserveAspectRatio="none" aria-hidden="true">
                            <rect x={from.to_string()} width={width.to_string()} height="1" />
                        </svg>
                    </span>
                </button>
            </li>
        }
    };
    html! { <ol>{ for bars.into_iter().map(row) }</ol> }
}
