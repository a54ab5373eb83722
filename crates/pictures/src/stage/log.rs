//! Draws a replicated log: a cell for each entry, in the colour of its term. It is hollow until the node knows that it is
//! committed, and then filled.

use super::items::{Column, GAP, LINE};
use super::pen::{FAULT, WRONG, around, bold, plain};
use crate::protocols::card::Cell;
use crate::scene::labels::Rect;
use crate::words::stage as words;

/// A longer log shows its end.
pub(super) const MOST_CELLS: usize = 5;
/// The least distance between cells across a card at which their texts are whole.
const LEAST_APART: f64 = 68.0;
const TERMS: [&str; 4] = ["s-term-0", "s-term-1", "s-term-2", "s-term-3"];

impl Column<'_> {
    /// Draws a log, across a wide card and down a narrow one. Returns its height.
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
        for (nth, cell) in shown.iter().enumerate().filter(|(_, it)| it.term.is_some()) {
            self.overwritten(cell, cells, place(nth));
        }
        let last = place(shown.len().max(1) - 1);
        last.y + last.h - self.y
    }

    fn cell(&mut self, cell: &Cell, place: Rect, is_numbered: bool) {
        let term = cell.term.map_or(0, |(_, term)| term);
        let is_guilty = self.guilty.iter().any(|subject| subject.is_cell(cell));
        self.pen.colour = if is_guilty { WRONG } else { TERMS[term as usize % TERMS.len()] };
        let (ground, ink) =
            if cell.is_committed { ("s-own", "s-on") } else { ("s-unsure", "s-own") };
        self.pen.rect(ground, place, 6.0);
        if cell.is_payment {
            self.pen.disc("s-coin", (place.x + place.w - 3.0, place.y + 2.5), 4.5);
        }
        let (text, font) =
            (self.said(&cell.text), if cell.is_payment { bold(13.5) } else { plain(13.5) });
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
            self.pen.text(ink, plain(12.5).centred(), (x + w / 2.0, y + 12.0), w - 4.0, &head);
            self.pen.text(ink, font.centred(), (x + w / 2.0, y + 26.5), w - 4.0, &text);
        } else {
            let used = plain(12.5).width(&head) + 10.0;
            self.pen.text(ink, plain(12.5), (x + 5.0, y + h / 2.0), used, &head);
            self.pen.text(ink, font, (x + used, y + h / 2.0), w - used - 3.0, &text);
        }
        if cell.is_committed {
            self.pen.say(words::COMMITTED.say(self.survey.lang));
        }
    }

    /// Hangs the payment that a cell once held below it, unless the log has it elsewhere by now.
    fn overwritten(&mut self, cell: &Cell, log: &[Cell], place: Rect) {
        let (step, node) = (self.step, self.node);
        let here = self
            .survey
            .logged
            .iter()
            .filter(|(since, _, it)| *since <= step && it.index == cell.index);
        let is_gone = |old: &Cell| log.iter().all(|it| it.text != old.text);
        let Some((.., old)) = here.clone().find(|(_, of, old)| *of == node && is_gone(old)) else {
            return;
        };
        // A leader may replace what nobody took for committed.
        let was_committed = here.into_iter().any(|(.., it)| it.text == old.text && it.is_committed);
        self.pen.colour = if was_committed { WRONG } else { FAULT };
        let text = self.said(&old.text);
        let w = bold(12.0).width(&text) + 10.0;
        let centre = (place.x + place.w - w / 2.0 + 5.0, place.y + place.h + 4.0);
        self.pen.rect("s-tinted s-askew", around(centre, w, 17.0), 4.0);
        self.pen.text("s-own s-askew", bold(12.0).centred(), centre, w, &text);
        self.pen.say(words::OVERWRITTEN.say(self.survey.lang));
    }
}
