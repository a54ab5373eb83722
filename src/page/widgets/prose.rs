//! Lesson texts, which have `backticks` around code.

use yew::prelude::*;

/// Draws a text, with the spans between backticks as `<code>`.
pub(crate) fn prose(text: &str) -> Html {
    with_code(text, Html::from)
}

/// Draws the spans between backticks as `<code>`, and the rest with `draw`. An unmatched backtick stays text.
pub(crate) fn with_code<'t>(mut text: &'t str, draw: impl Fn(&'t str) -> Html) -> Html {
    let mut pieces = Vec::new();
    while let [words, code, rest] = text.splitn(3, '`').collect::<Vec<_>>()[..] {
        pieces.extend([draw(words), html! { <code>{ code }</code> }]);
        text = rest;
    }
    pieces.into_iter().chain([draw(text)]).collect()
}
