//! The laboratory's sheets, in place of the lesson.

use faultline_engine::words::Text;
use faultline_lab::sheet::Block;
use yew::prelude::*;

use super::sheet::SheetBlock;
use crate::page::shell::place::{Place, Screen};
use crate::page::state::{Act, Lab, LabAct, State};
use crate::page::widgets::busy::ONE_MOMENT;
use crate::page::widgets::crumb::crumb;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::modal::CLOSE;
use crate::page::widgets::on_click;

const OUTDATED: Text = Text::new(
    "This is about an earlier run or earlier settings, not about what is shown now.",
    "以下内容针对先前的运行或设置，与当前显示的运行无关。",
);
const AGAIN: Text = Text::new("Ask again for this run", "对当前运行重新分析");
const BACK: Text = Text::new("Back to that run", "回到那次运行");

#[inline(never)]
pub(crate) fn lab_sheet(state: &State, act: &Callback<Act>) -> Html {
    let sheet = state.lab.sheet();
    let title = sheet.map_or(ONE_MOMENT.say(state.lang), |sheet| &sheet.title).to_owned();
    let is_own_code = matches!(state.screen, Screen { place: Place::Code(_), is_home: false });
    html! {
        <section class="panel lesson lab" aria-labelledby="lab-title" aria-busy={sheet.is_none().to_string()}>
            <link rel="stylesheet" href="static/lab.css" />
            if is_own_code || state.back_to_rush().is_some() { { crumb(state) } }
            <header class="sheet-head">
                <h2 id="lab-title" class="lesson-title" tabindex="-1">{ title }</h2>
                <button type="button" class="quiet" aria-label={CLOSE.say(state.lang)} onclick={on_click(act, Act::Lab(LabAct::Leave))}>
                    { icon(Icon::Close) }
                </button>
            </header>
            if state.is_lab_outdated() {
                <div class="outdated" role="status">
                    <p>{ OUTDATED.say(state.lang) }</p>
                    <div class="buttons-row">
                        <button type="button" onclick={on_click(act, Act::Lab(state.lab.again()))}>{ AGAIN.say(state.lang) }</button>
                        <button type="button" onclick={on_click(act, Act::Lab(state.lab.back()))}>{ BACK.say(state.lang) }</button>
                    </div>
                </div>
            }
            { sheet_blocks(&state.lab) }
        </section>
    }
}

/// Draws the sheet's blocks. A search's small print is folded under its heading.
pub(crate) fn sheet_blocks(lab: &Lab) -> Html {
    let mut blocks: Vec<Block> = lab.blocks().collect();
    let before_texts = blocks.iter().rposition(|block| !matches!(block, Block::Text(_)));
    let small_print = match before_texts {
        Some(at) if lab.is_search() && matches!(blocks[at], Block::Heading(_)) => {
            blocks.split_off(at)
        }
        _ => Vec::new(),
    };
    let draw = |(at, block): (usize, Block)| {
        // The key keeps the focus on a field or button while the blocks around it change.
        let key = block.field_name().map_or_else(|| at.to_string(), str::to_owned);
        html! { <SheetBlock {key} {block} /> }
    };
    let class =
        classes!(lab.is_search().then_some("lab-search"), lab.has_curves().then_some("lab-curves"));
    html! {
        <>
            <div {class}>{ for blocks.into_iter().enumerate().map(draw) }</div>
            if let [Block::Heading(title), notes @ ..] = &small_print[..] {
                <details class="small-print"><summary>{ title }</summary>{ for notes.iter().cloned().enumerate().map(draw) }</details>
            }
        </>
    }
}
