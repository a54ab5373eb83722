//! Lesson texts, which have `backticks` around code.

use yew::prelude::*;

/// Draws a text with its code set as code.
pub(crate) fn prose(text: &str) -> Html {
    let piece = |(nth, piece): (usize, &str)| match nth % 2 {
        0 => piece.into(),
        _ => html! { <code>{ piece }</code> },
    };
    text.split('`').enumerate().map(piece).collect()
}
