//! The answer to Why? as one picture: its headline, its figure and its numbered sentences.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_pictures::explanation::Explanation;
use faultline_pictures::scene::Scene;
use faultline_pictures::scene::digits::decimal;
use faultline_pictures::scene::labels::{Face, LINE, Label, TEXT, width};
use faultline_pictures::typeset::wrapped;
use yew::prelude::*;

use crate::player::diagram::shapes::{number, px, shift, text, tone};
use crate::player::diagram::under_and_over;

/// The factor by which the headline and the sentences are enlarged. The measures below are in their units.
const ENLARGED: f64 = 1.45;
const MARGIN: f64 = 14.0;
/// The font size of `.diagram-headline`.
const HEADLINE: f64 = 17.0;
/// The room for a sentence's number.
const INDENT: f64 = 24.0;
/// The least height of the figure, in pixels. With less room, the whole picture gets taller.
const LEAST_FIGURE: f64 = 280.0;

/// Draws an explanation as one `<svg>`, for a `size` in pixels. A height of 0 means the natural height.
#[inline(never)]
pub fn poster(run: &Timeline, explanation: &Rc<Explanation>, lang: Lang, size: (f64, f64)) -> Html {
    let (middle, room) = (size.0 / ENLARGED / 2.0, size.0 / ENLARGED - 2.0 * MARGIN);
    let (mut headline, mut y) = (Vec::new(), MARGIN / 2.0);
    for line in lines(&explanation.headline, Face::Strong, room * TEXT / HEADLINE) {
        headline.push(write("diagram-headline", line, middle, y + 12.0));
        y += 24.0;
    }
    let (sentences, below) = sentences(explanation, room);
    let (above, below) = (y * ENLARGED, below * ENLARGED);
    let height = if size.1 > 0.0 { (size.1 - above - below).max(LEAST_FIGURE) } else { 0.0 };
    let (scene, factor) = Scene::of_causes(run, explanation, (size.0, height), lang);
    let bottom = above + (scene.frame.height * factor).max(height);
    let figure = Html::from_iter(under_and_over(&Rc::new(scene), lang, &[]));
    let placed = |y, factor: f64, content: Html| {
        let scale = decimal((factor * 1000.0) as i64, 3);
        html! { <g transform={format!("{} scale({scale})", shift(0.0, y))}>{ content }</g> }
    };
    let (width, height) = (px(size.0), px(bottom + below));
    html! {
        <svg class="diagram-drawing" viewBox={format!("0 0 {width} {height}")} role="img" aria-label={explanation.headline.clone()}
            width={(size.1 == 0.0).then(|| width.clone())} height={(size.1 == 0.0).then(|| height.clone())}>
            { placed(0.0, ENLARGED, Html::from_iter(headline)) }
            { placed(above, factor, figure) }
            { placed(bottom, ENLARGED, sentences) }
        </svg>
    }
}

/// Draws the numbered sentences in columns, and returns their height too.
fn sentences(explanation: &Explanation, room: f64) -> (Html, f64) {
    let (count, mut parts) = (explanation.sentences.len(), Vec::new());
    let (columns, mut top, mut y) = (if count == 4 { 2 } else { count.min(3) }, 0.0, MARGIN / 2.0);
    for (nth, sentence) in explanation.sentences.iter().enumerate() {
        if nth % columns == 0 {
            top = y + LINE / 2.0;
        }
        let column = room / columns as f64;
        let (x, mut middle) = (MARGIN + column * (nth % columns) as f64, top);
        parts
            .push(html! { <g class={tone(sentence.kind)}>{ number(nth + 1, (x + 9.5, top)) }</g> });
        for line in lines(&sentence.text, Face::Sans, column - INDENT - 8.0) {
            parts.push(write("diagram-sentence", line, x + INDENT, middle));
            middle += LINE;
        }
        y = y.max(middle);
    }
    (Html::from_iter(parts), y)
}

fn lines(text: &str, face: Face, room: f64) -> Vec<&str> {
    wrapped(text, room, usize::MAX, &|line| width(line, face))
}

fn write(class: &'static str, line: &str, x: f64, y: f64) -> Html {
    text(class, &Some(Label::at(line.into(), Face::Sans, x, y)))
}
