//! Makes a printed slide fit its page, as paper does not scroll.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement};

use crate::page::widgets::dom;

/// The smallest text size, in percent of the normal size.
const SMALLEST: u32 = 40;

/// Shrinks the text and shortens the code of a slide that is in the page.
pub(super) fn fit(slide: &Element) -> Result<(), JsValue> {
    let text: HtmlElement =
        slide.query_selector("header")?.unwrap_or_else(|| slide.clone()).unchecked_into();
    for percent in (SMALLEST..=100).rev().step_by(5) {
        text.style().set_property("--fit", &format!("calc({percent} / 100)"))?;
        if text.scroll_height() <= text.client_height() + 1 {
            break;
        }
    }
    dom::all(slide, ".code-panel").iter().for_each(shorten);
    Ok(())
}

/// Leaves out the lines farthest from a marked one, until the code fits.
fn shorten(panel: &Element) {
    let lines = dom::all(panel, ".listing > li:not(.omits)");
    let is = |nth: usize, selector| lines[nth].matches(selector).unwrap_or(false);
    let mut kept: Vec<usize> = (0..lines.len()).collect();
    let mut marked = kept.clone();
    marked.retain(|&nth| is(nth, ".at, .ran, .blamed, .changed, .current"));
    let distance = |nth: usize| {
        if is(nth, ".current, .blamed") {
            return 0;
        }
        let role = lines[nth].parent_node();
        let in_its_role = marked.iter().filter(|&&mark| lines[mark].parent_node() == role);
        in_its_role.map(|mark| 1 + mark.abs_diff(nth)).min().unwrap_or(usize::MAX)
    };
    let distances: Vec<usize> = (0..lines.len()).map(distance).collect();
    while kept.len() > 1
        && panel.scroll_height() > panel.client_height()
        && let Some(farthest) = kept.iter().copied().max_by_key(|&nth| distances[nth])
    {
        lines[farthest].set_class_name("left-out");
        kept.retain(|&nth| nth != farthest);
    }
}
