//! Marks a lesson's first use of each term.

use faultline_engine::words::{Lang, Text};
use faultline_lessons::LessonState;
use faultline_player::widgets::named::coloured;
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::term_card::TermMark;

const TERMS: Text = Text::new("Terms:", "术语：");

/// Draws a paragraph of the story, with its new terms marked and its machines in their colours.
pub(crate) fn narrated(lesson_state: &LessonState, lang: Lang, text: &str) -> Html {
    marked(lesson_state, lang, text, &|piece| coloured(lesson_state.timeline().world(), piece))
}

/// Draws a paragraph with its new terms marked.
pub(crate) fn explained(lesson_state: &LessonState, lang: Lang, text: &str) -> Html {
    marked(lesson_state, lang, text, &prose)
}

/// Draws the new terms in buttons' labels as a separate list, because buttons cannot be nested.
pub(crate) fn terms_of(lesson_state: &LessonState, lang: Lang, labels: &[&str]) -> Html {
    let mut marks = Vec::new();
    for mention in lesson_state.new_terms(lang, labels) {
        marks.push(
            html! { <TermMark term={mention.term} {lang}>{ mention.term.name.say(lang) }</TermMark> },
        );
    }
    if marks.is_empty() {
        return Html::default();
    }
    html! { <p class="terms">{ TERMS.say(lang) }{ marks }</p> }
}

fn marked(lesson_state: &LessonState, lang: Lang, text: &str, draw: &dyn Fn(&str) -> Html) -> Html {
    let (mut pieces, mut drawn) = (Vec::new(), 0);
    for mention in lesson_state.new_terms(lang, &[text]) {
        pieces.push(draw(&text[drawn..mention.bytes.start]));
        drawn = mention.bytes.end;
        pieces
            .push(html! { <TermMark term={mention.term} {lang}>{ draw(&text[mention.bytes]) }</TermMark> });
    }
    pieces.push(draw(&text[drawn..]));
    pieces.into_iter().collect()
}
