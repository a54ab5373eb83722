//! The answer to Why? as one picture: its headline, its figure and its numbered sentences.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_pictures::explanation::Explanation;
use faultline_pictures::scene::Scene;
use faultline_pictures::scene::labels::{Face, LINE, Label, TEXT, width};
use faultline_pictures::typeset::wrapped;
use yew::prelude::*;

use crate::page::player::diagram::shapes::{number, px, shift, text, tone};
use crate::page::player::diagram::under_and_over;

/// The width in pixels. The other measures are in the figure's units.
const WIDTH: f64 = 1_280.0;
const MARGIN: f64 = 16.0;
/// The font size of `.diagram-headline`.
const HEADLINE: f64 = 17.0;
/// The room for a sentence's number.
const INDENT: f64 = 24.0;

/// Draws an explanation as one `<svg>`.
#[inline(never)]
pub(crate) fn poster(run: &Timeline, explanation: &Rc<Explanation>, lang: Lang) -> Html {
    let (scene, factor) = Scene::of_causes(run, explanation, (WIDTH, 0.0), lang);
    let (frame, mut parts, mut y) = (scene.frame, Vec::new(), MARGIN);
    let room = frame.width - 2.0 * MARGIN;
    let write =
        |class, line: &str, x, y| text(class, &Some(Label::at(line.into(), Face::Sans, x, y)));
    let lines = |text, face, room| wrapped(text, room, usize::MAX, &|line| width(line, face));
    for line in lines(&explanation.headline, Face::Strong, room * TEXT / HEADLINE) {
        parts.push(write("diagram-headline", line, frame.width / 2.0, y + 12.0));
        y += 24.0;
    }
    let layers = Html::from_iter(under_and_over(&Rc::new(scene), lang, &[]));
    parts.push(html! { <g transform={shift(0.0, y + 4.0)}>{ layers }</g> });
    y += frame.height + MARGIN;
    let count = explanation.sentences.len();
    let (columns, mut top) = (if count == 4 { 2 } else { count.min(3) }, y);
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
        y = y.max(middle + LINE / 2.0);
    }
    html! {
        <svg class="diagram-drawing" width={px(WIDTH)} height={px(y * factor)} viewBox={format!("0 0 {} {}", px(frame.width), px(y))}
            role="img" aria-label={explanation.headline.clone()}>{ parts }</svg>
    }
}
