//! The laboratory's sheets, in place of the lesson.

use faultline_engine::words::Text;
use faultline_lab::sheet::Block;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::SheetBlock;
use super::panel::{JobPanel, SheetMessage};
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::widgets::busy::ONE_MOMENT;
use crate::widgets::context::on_click;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::modal::CLOSE;

const OUTDATED: Text = Text::new(
    "This is about an earlier run or earlier settings, not about what is shown now.",
    "以下内容针对先前的运行或设置，与当前显示的运行无关。",
);
const AGAIN: Text = Text::new("Ask again for this run", "对当前运行重新分析");
const BACK: Text = Text::new("Back to that run", "回到那次运行");

#[inline(never)]
pub fn lab_sheet(player: &Player, cx: &PageCx, lab: &JobPanel, crumb: Option<Html>) -> Html {
    let sheet = lab.sheet();
    let title = sheet.map_or(ONE_MOMENT.say(cx.lang()), |sheet| &sheet.title).to_owned();
    html! {
        <section class="panel lesson lab" aria-labelledby="lab-title" aria-busy={sheet.is_none().to_string()}>
            <link rel="stylesheet" href="static/lab.css" />
            { crumb }
            <header class="sheet-head">
                <h2 id="lab-title" class="lesson-title" tabindex="-1">{ title }</h2>
                <button type="button" class="quiet" aria-label={CLOSE.say(cx.lang())} onclick={on_click(SheetMessage::Leave)}>
                    { icon(Icon::Close) }
                </button>
            </header>
            if lab.is_outdated(player.run(cx)) {
                <div class="outdated" role="status">
                    <p>{ OUTDATED.say(cx.lang()) }</p>
                    <div class="buttons-row">
                        <button type="button" onclick={on_click(lab.again())}>{ AGAIN.say(cx.lang()) }</button>
                        <button type="button" onclick={on_click(lab.back())}>{ BACK.say(cx.lang()) }</button>
                    </div>
                </div>
            }
            { sheet_blocks(lab) }
        </section>
    }
}

/// Draws the sheet's blocks. A search's small print is folded under its heading.
pub fn sheet_blocks(lab: &JobPanel) -> Html {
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

/// Moves the focus to a new sheet, and back when it is closed.
#[hook]
pub fn use_sheet_focus(lab: Option<&JobPanel>) {
    let before = use_mut_ref(|| None::<HtmlElement>);
    use_effect_with((lab.is_some(), lab.map(JobPanel::question)), move |(open, _)| {
        let document = gloo::utils::document();
        let focusable = |element: Option<Element>| element?.dyn_into::<HtmlElement>().ok();
        let mut before = before.borrow_mut();
        let next = if *open {
            if before.is_none() {
                *before = focusable(document.active_element());
            }
            focusable(document.get_element_by_id("lab-title"))
        } else {
            before.take()
        };
        if let Some(next) = next {
            if *open {
                // On small screens the sheet is below the diagram.
                next.scroll_into_view();
            }
            // Fails only if the element has left the page.
            let _ = next.focus();
        }
    });
}

/// Scrolls to the diagram after a click in the sheet: on small screens it may be out of sight.
#[hook]
pub fn use_sight_of_visit(lab: Option<&JobPanel>) {
    use_effect_with(lab.map_or(0, JobPanel::visits), |visits| {
        let drawing = gloo::utils::document().query_selector(".diagram-drawing").ok().flatten();
        let root = gloo::utils::document_element();
        // On wide screens, the diagram is always visible.
        let scrolls = root.scroll_height() > root.client_height();
        if *visits > 0
            && scrolls
            && let Some(drawing) = drawing
        {
            let place = drawing.get_bounding_client_rect();
            if place.top() < 0.0 || place.bottom() > f64::from(root.client_height()) {
                drawing.scroll_into_view_with_bool(false);
            }
        }
    });
}
