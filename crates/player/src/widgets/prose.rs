//! Lesson texts, which have `backticks` around code.

use yew::prelude::*;

const UNITS: [&str; 10] = ["µs", "ms", "s", "min", "h", "微秒", "毫秒", "秒", "分钟", "小时"];

/// Draws a text, with the spans between backticks as `<code>`.
pub fn prose(text: &str) -> Html {
    with_code(text, with_units)
}

/// Draws a text, and keeps each length of time, such as `30 s`, on one line.
pub(super) fn with_units(text: &str) -> Html {
    let (mut pieces, mut drawn) = (Vec::new(), 0);
    for (space, _) in text.match_indices(' ') {
        let start = text[..space].trim_end_matches(|c: char| c.is_ascii_digit() || c == '.').len();
        let is_next = |unit: &&str| {
            let rest = text[space + 1..].strip_prefix(unit);
            rest.is_some_and(|rest| !rest.starts_with(|c: char| c.is_ascii_alphabetic()))
        };
        if text[..space].ends_with(|c: char| c.is_ascii_digit())
            && let Some(unit) = UNITS.into_iter().find(is_next)
        {
            let end = space + 1 + unit.len();
            // Not a span: many rules style the spans of a sentence.
            pieces.push(html! {
                <>{ &text[drawn..start] }<data class="unbroken" value={text[start..space].to_owned()}>{ &text[start..end] }</data></>
            });
            drawn = end;
        }
    }
    pieces.into_iter().chain([text[drawn..].into()]).collect()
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
