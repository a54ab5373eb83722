//! Scrolls the listings to the lines that matter, and moves the keyboard's focus among them.

use faultline_lessons::listings::LineId;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Scrolls to as many of the `wanted` lines as fit, preferring earlier entries. The page itself
/// does not scroll.
pub(super) fn scroll_to(roles: &Element, wanted: &[LineId]) {
    // Add the first line's neighbours as context, with the lowest priority.
    let around = wanted
        .first()
        .map(|id| [-1, 1, -2].map(|by| LineId { line: id.line.saturating_add_signed(by), ..*id }));
    let wanted: Vec<LineId> = wanted.iter().copied().chain(around.into_iter().flatten()).collect();
    let find = |selector: String| roles.query_selector(&selector).ok().flatten();
    let section = |role: usize| format!(".role:nth-child({})", role + 1);
    for role in 0..roles.child_element_count() as usize {
        let lines = wanted.iter().filter(|id| id.role == role);
        let line = |id: &LineId| format!("li:nth-child({} of :not(.assumption))", id.line + 1);
        let mut lines = lines.filter_map(|id| find(format!("{} {}", section(role), line(id))));
        if let Some(list) = find(section(role) + " ol") {
            show(&list, &mut lines);
        }
    }
    show(roles, &mut wanted.iter().filter_map(|id| find(section(id.role))));
}

/// Scrolls the panel of Why? to its guilty line, or to the place of the missing one.
pub(super) fn scroll_to_guilty(panel: &Element) -> Option<()> {
    let line = panel.query_selector("li.blamed, li:has(.missing)").ok()??;
    show(&line.parent_element()?, &mut std::iter::once(line));
    Some(())
}

/// Scrolls `room` to centre as many of `children` as fit together, unless they are already visible.
fn show(room: &Element, children: &mut dyn Iterator<Item = Element>) {
    let height = room.client_height();
    let spans = children.map(Element::unchecked_into::<HtmlElement>);
    let spans = spans.map(|child| (child.offset_top(), child.offset_top() + child.offset_height()));
    let fitting = spans.reduce(|so_far, next| {
        let both = (so_far.0.min(next.0), so_far.1.max(next.1));
        if both.1 - both.0 <= height { both } else { so_far }
    });
    if let Some((top, bottom)) = fitting
        && (top < room.scroll_top() || bottom > room.scroll_top() + height)
    {
        // Align the top edge with a child, so that no child is cut off there.
        let centred = top.min((top + bottom - height) / 2);
        let all = std::iter::successors(room.first_element_child(), Element::next_element_sibling);
        let mut tops = all.map(|child| child.unchecked_into::<HtmlElement>().offset_top());
        room.set_scroll_top(tops.find(|top| *top >= centred).unwrap_or(top));
    }
}

/// Moves the focus to the line above or below, on an arrow key.
pub(super) fn move_focus(event: KeyboardEvent) {
    let neighbour = match event.key().as_str() {
        "ArrowUp" => Element::previous_element_sibling,
        "ArrowDown" => Element::next_element_sibling,
        _ => return,
    };
    let target: Element = event.target_unchecked_into();
    let first = target
        .closest("li")
        .ok()
        .flatten()
        .map_or(target.first_element_child(), |line| neighbour(&line));
    let mut lines = std::iter::successors(first, neighbour);
    if let Some(button) = lines.find_map(|line| line.query_selector("button").ok()?) {
        event.prevent_default();
        _ = button.unchecked_into::<HtmlElement>().focus();
    }
}
