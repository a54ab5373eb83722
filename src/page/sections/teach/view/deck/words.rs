//! Sets a slide's words as SVG, which wraps no text. Words that are too many for their area get smaller.

use faultline_arenas::simulation::Simulation;
use faultline_engine::words::Lang;
use faultline_pictures::scene::labels::{Face, Rect, TEXT, width};
use faultline_pictures::scene::palette;
use faultline_pictures::typeset::wrapped;
use faultline_player::player::diagram::shapes::{px, rectangle};
use faultline_player::widgets::names::{Part, in_all_languages, parts};
use yew::prelude::*;

/// The height of a line, and the gap between paragraphs, as shares of the font size.
const LINE: f64 = 1.3;
const GAP: f64 = 0.3;
/// The share of their size to which words may shrink. Lines that still do not fit are left out.
const SMALLEST: f64 = 0.25;

pub(super) struct Paragraph {
    text: String,
    size: f64,
    class: &'static str,
}

impl Paragraph {
    pub(super) fn new(text: &str, size: f64, class: &'static str) -> Paragraph {
        Paragraph { text: text.trim().into(), size, class }
    }

    /// Breaks the text into lines. A word that is wider than `room`, such as an address, is broken too.
    fn lines(&self, scale: f64, room: f64) -> Vec<&str> {
        let face = if self.class.contains("strong") { Face::Strong } else { Face::Sans };
        let measure = |text: &str| width(text, face) * self.size * scale / TEXT;
        let mut lines = Vec::new();
        for line in self.text.lines().flat_map(|text| wrapped(text, room, usize::MAX, &measure)) {
            let (mut start, mut used) = (0, 0.0);
            for (at, letter) in line.char_indices() {
                let advance = measure(letter.encode_utf8(&mut [0; 4]));
                if used + advance > room + 1.0 {
                    lines.push(&line[start..at]);
                    (start, used) = (at, 0.0);
                }
                used += advance;
            }
            lines.push(&line[start..]);
        }
        lines
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Align {
    Centre,
    /// At the left edge, and centred vertically.
    Left,
    TopLeft,
}

/// The names of a run's machines, and the classes that colour them.
#[derive(Default, PartialEq)]
pub(super) struct NodeColours {
    names: Vec<String>,
    classes: Vec<&'static str>,
}

impl NodeColours {
    pub(super) fn of(world: &Simulation) -> NodeColours {
        let classes = palette(world).repeat(Lang::ALL.len());
        NodeColours { names: in_all_languages(world), classes }
    }

    /// Draws a line. `backticks` counts the paired ones that its paragraph still has, so it is odd within code.
    fn spans(&self, line: &str, backticks: &mut usize) -> Html {
        let (mut spans, most) = (Vec::new(), *backticks + 1);
        for (nth, piece) in line.splitn(most, '`').enumerate() {
            *backticks -= usize::from(nth > 0);
            if *backticks % 2 == 1 {
                spans.push(html! { <tspan class="slide-mono">{ piece }</tspan> });
                continue;
            }
            spans.extend(parts(&self.names, piece).into_iter().map(|part| match part {
                Part::Text(text) => html! { { text } },
                Part::Name(node, text) => {
                    let class = classes!("who", self.classes.get(node).copied());
                    html! { <tspan {class}>{ text }</tspan> }
                }
            }));
        }
        Html::from_iter(spans)
    }
}

/// Draws paragraphs one below the other, within `area`.
pub(super) fn column(
    paragraphs: &[Paragraph],
    area: Rect,
    align: Align,
    colours: &NodeColours,
) -> Html {
    let paragraphs = || paragraphs.iter().filter(|paragraph| !paragraph.text.is_empty());
    let height = |scale: f64| -> f64 {
        let rows = |one: &Paragraph| LINE * one.lines(scale, area.w).len() as f64 + GAP;
        paragraphs().map(|paragraph| paragraph.size * scale * rows(paragraph)).sum()
    };
    let mut scale = 1.0;
    while scale > SMALLEST && height(scale) > area.h {
        scale *= 0.93;
    }
    let spare = if align == Align::TopLeft { 0.0 } else { (area.h - height(scale)).max(0.0) };
    let (x, anchor) =
        if align == Align::Centre { (area.centre().0, "middle") } else { (area.x, "start") };
    let (mut y, mut drawn) = (area.y + spare / 2.0, Vec::new());
    for paragraph in paragraphs() {
        let size = paragraph.size * scale;
        let mut backticks = paragraph.text.matches('`').count() / 2 * 2;
        for line in paragraph.lines(scale, area.w) {
            y += size * LINE;
            if y > area.y + area.h {
                break;
            }
            drawn.push(html! {
                <text class={classes!("slide-text", paragraph.class)} x={px(x)} y={px(y - 0.15 * size)} font-size={px(size)} text-anchor={anchor}>
                    { colours.spans(line, &mut backticks) }
                </text>
            });
        }
        y += size * GAP;
    }
    Html::from_iter(drawn)
}

/// Draws a question's choices as a grid of boxes, within `area`.
pub(super) fn choices(choices: &[String], area: Rect, colours: &NodeColours) -> Html {
    const BETWEEN: f64 = 10.0;
    let columns = if choices.len() == 4 { 2 } else { choices.len().clamp(1, 3) };
    let rows = choices.len().div_ceil(columns).max(1);
    let (w, h) = (area.w / columns as f64, (area.h / rows as f64).min(110.0));
    let choice = |(nth, text): (usize, &String)| {
        let x = area.x + w * ((nth % columns) as f64 + 0.5);
        let centre = (x, area.y + h * ((nth / columns) as f64 + 0.5));
        let frame = Rect::around(centre, w - BETWEEN, h - BETWEEN);
        let within = Rect::around(centre, frame.w - 2.0 * BETWEEN, frame.h);
        let text = column(&[Paragraph::new(text, 24.0, "")], within, Align::Centre, colours);
        Html::from_iter([rectangle("slide-choice", &frame, 10.0), text])
    };
    choices.iter().enumerate().map(choice).collect()
}
