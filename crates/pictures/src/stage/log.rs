//! Draws a log: a cell for each entry, in the colour of its term. A cell is hollow until the node knows that the entry
//! is committed. A single server has its log on its card; replicas' logs are in the [grid](super::grid).

use faultline_arenas::card::Cell;
use faultline_engine::words::stage as words;

use super::items::{Column, GAP, LINE};
use super::pen::{INHERITED, Pen, Point, WRONG, around, bold, plain};
use crate::scene::labels::Rect;

/// The most cells on a card. A longer log shows only its last entries.
pub(super) const MOST_CELLS: usize = 5;
/// The minimum horizontal distance between cells at which their texts are not truncated.
const LEAST_APART: f64 = 68.0;
const TERMS: [&str; 4] = ["s-term-0", "s-term-1", "s-term-2", "s-term-3"];

impl Column<'_> {
    /// Draws a log, horizontally on a wide card and vertically on a narrow card. Returns its height.
    #[inline(never)]
    pub(super) fn log(&mut self, cells: &[Cell]) -> f64 {
        let shown = &cells[cells.len().saturating_sub(MOST_CELLS)..];
        let is_across = self.w > 250.0;
        // All logs have cells of one width, so that entries line up.
        let places = self.survey.cast.needs.iter().map(|it| it.cells).fold(3, usize::max);
        let in_line =
            if is_across { places.min(((self.w + GAP) / LEAST_APART) as usize) } else { 1 };
        let apart = (self.w + GAP) / in_line as f64;
        let first = Rect { w: apart - GAP, ..self.area(if is_across { 38.0 } else { LINE }) };
        let place = |nth: usize| Rect {
            x: first.x + apart * (nth % in_line) as f64,
            y: first.y + (first.h + GAP) * (nth / in_line) as f64,
            ..first
        };
        if shown.is_empty() {
            self.pen.text(
                "s-quiet",
                plain(13.5),
                (self.x, self.y + LINE / 2.0),
                self.w,
                words::EMPTY_LOG.say(self.survey.lang),
            );
        }
        for (nth, cell) in shown.iter().enumerate() {
            self.cell(cell, place(nth), cell.index as usize != nth + 1);
        }
        let last = place(shown.len().max(1) - 1);
        last.y + last.h - self.y
    }

    pub(super) fn cell(&mut self, cell: &Cell, place: Rect, is_numbered: bool) {
        let (term, ink) = (cell.term.map_or(0, |(_, term)| term), self.cell_ground(cell, place));
        let (text, font) =
            (self.said(&cell.text), if cell.is_payment { bold(13.5) } else { plain(13.5) });
        // A request's own name tells more than its noun.
        let is_cut = !self.survey.renaming.is_empty() && !font.fits(&text, place.w - 4.0);
        let text = text.split_once(' ').filter(|_| is_cut).map_or(&*text, |(_, name)| name);
        let head = match cell.term {
            Some(_) if place.h <= LINE && place.w < 130.0 => term.to_string(),
            Some((word, _)) if is_numbered => {
                format!("#{} {}", cell.index, self.said(&word.with([term.into()])))
            }
            Some((word, _)) => self.said(&word.with([term.into()])),
            None => format!("#{}", cell.index),
        };
        let Rect { x, y, w, h } = place;
        if h > LINE {
            self.pen.text(
                ink,
                plain(12.5).centred(),
                (x + w / 2.0, y + h / 2.0 - 7.0),
                w - 4.0,
                &head,
            );
            self.pen.text(ink, font.centred(), (x + w / 2.0, y + h / 2.0 + 7.5), w - 4.0, text);
        } else {
            let used = plain(12.5).width(&head) + 10.0;
            self.pen.text(ink, plain(12.5), (x + 5.0, y + h / 2.0), used, &head);
            self.pen.text(ink, font, (x + used, y + h / 2.0), w - used - 3.0, text);
        }
        if cell.is_committed {
            self.pen.say(words::COMMITTED.say(self.survey.lang));
        }
    }

    /// Draws a cell's background, and returns the CSS class for its text.
    pub(super) fn cell_ground(&mut self, cell: &Cell, place: Rect) -> &'static str {
        let term = cell.term.map_or(0, |(_, term)| term);
        let is_guilty = self.guilty.iter().any(|subject| subject.is_cell(cell));
        self.pen.colour = if is_guilty { WRONG } else { TERMS[term as usize % TERMS.len()] };
        self.pen.rect(if cell.is_committed { "s-own" } else { "s-unsure" }, place, 6.0);
        if cell.is_payment {
            self.pen.disc("s-coin", (place.x + place.w - 3.0, place.y + 2.5), 4.5);
        }
        if cell.is_committed { "s-on" } else { "s-own" }
    }
}

/// A leader's marks on a follower's log. Both stand between two cells, so they need no room.
impl Pen {
    /// Draws the bar that follows the last acknowledged entry.
    pub(super) fn matched_mark(&mut self, centre: Point, height: f64) {
        self.colour = INHERITED;
        self.rect("s-ink", around(centre, 3.0, height), 1.0);
    }

    /// Draws the arrowhead that points into the entry to be sent next.
    pub(super) fn next_mark(&mut self, (x, y): Point) {
        self.colour = INHERITED;
        self.polygon("s-ink s-rimmed", &[(x, y - 4.5), (x + 7.0, y), (x, y + 4.5)]);
    }
}

/// Returns the number at the end of a cell's text.
pub(super) fn number(text: &str) -> &str {
    &text[text.trim_end_matches(|letter: char| letter.is_ascii_digit()).len()..]
}
