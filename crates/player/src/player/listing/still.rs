//! A few lines of a listing as SVG, for a slide.

use faultline_engine::words::{Lang, narrate};
use faultline_pictures::scene::labels::Rect;
use faultline_pictures::typeset::wrapped;
use yew::prelude::*;

use super::excerpt;
use super::line::{letters, notes};
use super::panel::title;
use super::rows::{ListingTracker, Row, Rows};
use super::why_marks::WhyMarks;
use crate::player::diagram::shapes::{disc, px, rectangle, shift};
use crate::player::inspect::rule::token_class;
use crate::player::inspect::tokens::{Syntax, tokens_in};
use crate::player::run::Run;

/// The font size of the code, the height of its rows, and the room on their left for badges.
const SIZE: f64 = 16.0;
const ROW: f64 = 26.0;
const GUTTER: f64 = 44.0;
/// The width of a letter in the widest of the common monospaced fonts.
const LETTER: f64 = 0.61 * SIZE;

fn width(code: &str) -> f64 {
    code.chars().map(|letter| if letter.is_ascii() { LETTER } else { SIZE }).sum()
}

/// Draws the lines that [`CodePanel`](super::panel::CodePanel) has for the excerpt `text`. The drawing is `room` wide,
/// unless a word needs more.
pub fn still_excerpt(run: &Run, text: &str, lang: Lang, room: f64) -> Option<Html> {
    let mut follower = ListingTracker::new(run);
    let Rows { of_roles, wanted, .. } = loop {
        let rows = follower.rows(run, &WhyMarks::default());
        if !rows.is_behind {
            break rows;
        }
    };
    let (listings, timeline) = (follower.tracker.listings(), run.look());
    let wanted = excerpt::in_order(listings, None, text, wanted);
    let lacks_a_line = of_roles.iter().flatten().any(|row| row.missing.is_some());
    let (role, lines) = excerpt::around(listings, &wanted, lacks_a_line)?;
    let listing = &listings.roles[role];
    let mut page = CodePage { room, y: 40.0, ..CodePage::default() };
    for nth in lines {
        let syntax = match listing.lines[nth].is_java {
            true => Syntax::Java,
            false if timeline.world().interleaves() => Syntax::Sql,
            false => Syntax::Python,
        };
        // Omit the values that were read, because the stage shows them.
        let row = Row { readings: Vec::new(), ..of_roles[role][nth].clone() };
        page.line(&listing.lines[nth].text(lang), syntax, &row, lang);
    }
    let title = title(lang, listing, &narrate::shown_names(lang, timeline.world()));
    let CodePage { room, y, shades, texts } = page;
    let whole = Rect { x: 1.0, y: 1.0, w: room - 2.0, h: y + 10.0 };
    let shade = |(class, y, h)| html! { <g {class}>{ rectangle("slide-shade", &Rect { y, h, ..whole }, 0.0) }</g> };
    Some(html! {
        <svg class="slide-code" viewBox={format!("0 0 {} {}", px(room), px(y + 12.0))}>
            { rectangle("slide-sheet", &whole, 10.0) }
            { for shades.into_iter().map(shade) }
            <text class="slide-text slide-quiet slide-strong" x="14" y="27" font-size="15">{ title }</text>
            { texts }
        </svg>
    })
}

/// The lines that are drawn so far.
#[derive(Default)]
struct CodePage {
    room: f64,
    y: f64,
    /// The colour, top and height of each line that is marked.
    shades: Vec<(&'static str, f64, f64)>,
    texts: Vec<Html>,
}

impl CodePage {
    fn line(&mut self, text: &str, syntax: Syntax, row: &Row, lang: Lang) {
        let code = text.trim_start();
        let x = GUTTER + width(&text[..text.len() - code.len()]).min(self.room / 3.0);
        let missing = |page: &mut CodePage, is_above: bool| {
            if let Some(missing) = row.missing.filter(|missing| missing.is_above == is_above) {
                let top = page.y;
                page.note(&missing.note(lang), "slide-bad", x);
                page.shades.push(("slide-bad", top, page.y - top));
            }
        };
        missing(self, true);
        let top = self.y;
        for (nth, badge) in row.badges.iter().enumerate() {
            let x = GUTTER - 14.0 - 18.0 * nth as f64 / (row.badges.len() as f64 - 1.0).max(1.0);
            self.texts.push(html! {
                <g class={badge.colour} transform={shift(x, top + ROW / 2.0)}>
                    { disc("s-own", (0.0, 0.0), 9.5) }
                    <text class="s-on slide-strong" y="4.2" font-size="12" text-anchor="middle">{ letters(lang, badge) }</text>
                </g>
            });
        }
        self.code(code, syntax, x);
        for (kind, note, _) in notes(lang, row) {
            match kind {
                "blame" => self.note(&note, "slide-bad", x),
                "fault" => self.note(&note, "slide-warn", x),
                _ => {}
            }
        }
        let shade = match row {
            Row { is_to_blame: true, .. } => Some("slide-bad"),
            Row { change: Some(_), .. } => Some("slide-good"),
            _ => row.has_run.then_some("slide-accent"),
        };
        self.shades.extend(shade.map(|class| (class, top, self.y - top)));
        missing(self, false);
    }

    /// Adds a line's code. A long line goes on in indented rows.
    fn code(&mut self, code: &str, syntax: Syntax, x: f64) {
        let (tokens, hanging, mut end) = (tokens_in(code, syntax), 2.0 * LETTER, 0);
        for piece in wrapped(code, self.room - x - hanging - 10.0, usize::MAX, &width) {
            let start = end + code[end..].find(piece).unwrap_or(0);
            let (x, mut spans, mut at) = (if end == 0 { x } else { x + hanging }, Vec::new(), 0);
            end = start + piece.len();
            for (kind, token) in &tokens {
                let shown = code.get(at.max(start)..end.min(at + token.len())).unwrap_or_default();
                if !shown.is_empty() {
                    spans.push(html! { <tspan class={token_class(*kind)}>{ shown }</tspan> });
                }
                at += token.len();
            }
            self.row("slide-mono".into(), x, width(piece), Html::from_iter(spans));
        }
    }

    fn note(&mut self, note: &str, class: &'static str, x: f64) {
        for piece in wrapped(note, self.room - x, usize::MAX, &width) {
            self.row(classes!("slide-strong", class), x, 0.0, piece.into());
        }
    }

    fn row(&mut self, class: Classes, x: f64, width: f64, content: Html) {
        self.room = self.room.max(x + width + 10.0);
        self.y += ROW;
        self.texts.push(html! {
            <text class={classes!("slide-text", class)} x={px(x)} y={px(self.y - 7.5)} font-size={px(SIZE)}>{ content }</text>
        });
    }
}
