//! Marks a lesson's first use of each term. `static/terms.js` opens the explanation that a mark carries.

use yew::prelude::*;

use crate::lessons::LessonState;
use crate::page::view::named::coloured;
use crate::words::terms::Term;
use crate::words::{Lang, Text};

const TERMS: Text = Text::new("Terms:", "术语：");

/// Draws a paragraph of the story, with its new terms marked and its machines in their colours.
pub(crate) fn narrated(lecture: &LessonState, lang: Lang, text: &str) -> Html {
    marked(lecture, lang, text, &|piece| coloured(lecture.timeline().world(), piece))
}

/// Draws a paragraph with its new terms marked.
pub(crate) fn explained(lecture: &LessonState, lang: Lang, text: &str) -> Html {
    marked(lecture, lang, text, &|piece| piece.into())
}

/// Lists the new terms in the labels of buttons, as a button cannot hold another.
pub(crate) fn terms_of(lecture: &LessonState, lang: Lang, labels: &[&str]) -> Html {
    let mut marks = Vec::new();
    for mention in lecture.new_terms(lang, labels) {
        marks.push(mark(mention.term, lang, mention.term.name.say(lang).into()));
    }
    if marks.is_empty() {
        return Html::default();
    }
    html! { <p class="terms">{ TERMS.say(lang) }{ marks }</p> }
}

fn marked(lecture: &LessonState, lang: Lang, text: &str, draw: &dyn Fn(&str) -> Html) -> Html {
    let (mut pieces, mut drawn) = (Vec::new(), 0);
    for mention in lecture.new_terms(lang, &[text]) {
        pieces.push(draw(&text[drawn..mention.bytes.start]));
        drawn = mention.bytes.end;
        pieces.push(mark(mention.term, lang, draw(&text[mention.bytes])));
    }
    pieces.push(draw(&text[drawn..]));
    pieces.into_iter().collect()
}

/// Draws a mark. A `<button>` would not wrap with its line, so the text would jump when the glossary arrives.
fn mark(term: &Term, lang: Lang, words: Html) -> Html {
    html! {
        <span class="term" role="button" tabindex="0" aria-expanded="false" data-name={term.name.say(lang)}
            data-meaning={term.meaning.say(lang)} data-also={term.other_names(lang)}>{ words }</span>
    }
}
