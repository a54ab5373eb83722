//! Draws a transaction with its current line, and a table with what each transaction has written or sees.

use super::Icon;
use super::items::Column;
use super::pen::{Font, INHERITED, WRONG, bold, plain};
use crate::protocols::card::{Code, Table, TableRow};
use crate::protocols::damage::Subject;
use crate::scene::labels::Rect;
use crate::words::stage as words;

const CODE_LINE: f64 = 14.0;
const ROW: f64 = 17.0;
/// The most lines that the current statement is wrapped into.
const MOST_WRAPPED: usize = 6;
const MOST_ROWS: usize = 8;
/// A narrower card has no room for line numbers, nor for the notes beside rows.
const WIDE: f64 = 200.0;

/// Breaks a text at spaces into lines that fit. The last one has the rest.
fn wrapped(font: Font, mut text: &str, room: f64) -> Vec<&str> {
    let mut lines = Vec::new();
    while lines.len() + 1 < MOST_WRAPPED && font.width(text) > room {
        let spaces = text.match_indices(' ').map(|(at, _)| at);
        let Some(at) = spaces.take_while(|at| font.width(&text[..*at]) <= room).last() else {
            break;
        };
        lines.push(&text[..at]);
        text = text[at..].trim_start();
    }
    lines.push(text);
    lines
}

impl Column<'_> {
    /// Draws the lines around the current one.
    pub(super) fn code(&mut self, Code { lines, at, .. }: &Code) -> f64 {
        let (most, margin) = if self.w < WIDE { (4, 3.0) } else { (8, 19.0) };
        let here = lines.iter().position(|(number, _)| Some(*number) == *at);
        let first =
            here.unwrap_or(0).saturating_sub(most / 2 - 1).min(lines.len().saturating_sub(most));
        let (x, room, mut h) = (self.x + margin, self.w - margin - 2.0, 0.0);
        for (nth, (number, text)) in lines.iter().enumerate().skip(first).take(most) {
            let middle = self.y + h + CODE_LINE / 2.0;
            if Some(nth) != here {
                if margin > 10.0 {
                    self.pen.text(
                        "s-quiet",
                        plain(9.5).right(),
                        (x - 5.0, middle),
                        14.0,
                        &number.to_string(),
                    );
                }
                let paint = if here.is_some_and(|here| nth > here) { "s-ink" } else { "s-quiet" };
                self.pen.text(paint, plain(11.0), (x, middle), room, text.trim());
                h += CODE_LINE;
                continue;
            }
            let (shape, top) = (self.pen.shapes.len(), h);
            self.pen.say(words::CURRENT_LINE.say(self.survey.lang));
            if margin > 10.0 {
                self.pen.text(
                    "s-own",
                    bold(9.5).right(),
                    (x - 5.0, middle + 3.0),
                    14.0,
                    &number.to_string(),
                );
            }
            for line in wrapped(bold(11.5), text.trim(), room) {
                self.pen.text(
                    "s-ink",
                    bold(11.5),
                    (x, self.y + h + 3.0 + CODE_LINE / 2.0),
                    room,
                    line,
                );
                h += CODE_LINE;
            }
            h += 6.0;
            self.pen.behind(
                shape,
                "s-tinted",
                Rect { y: self.y + top + 1.0, ..self.area(h - top - 2.0) },
                4.0,
            );
        }
        h
    }

    /// Draws a table. Of many rows it shows those that somebody has locked or sees otherwise, and the first ones.
    pub(super) fn table(&mut self, Table { name, columns, rows }: &Table) -> f64 {
        let is_plain = |row: &TableRow| row.note.is_none() && row.holders.is_empty();
        let mut spare = MOST_ROWS.saturating_sub(rows.iter().filter(|it| !is_plain(it)).count());
        let mut fits = |row: &&TableRow| {
            !is_plain(row) || spare.checked_sub(1).map(|left| spare = left).is_some()
        };
        let shown: Vec<&TableRow> = rows.iter().filter(&mut fits).take(MOST_ROWS).collect();
        let aside = if self.w < WIDE { 34.0 } else { 96.0 };
        let widest = |at: usize| {
            let cells =
                shown.iter().filter_map(|row| row.cells.get(at)).map(|it| bold(12.0).width(it));
            cells.fold(plain(10.5).width(&columns[at]), f64::max).min(110.0) + 10.0
        };
        let widths: Vec<f64> = (0..columns.len()).map(widest).collect();
        let share = ((self.w - aside) / widths.iter().sum::<f64>()).min(1.5);
        let cells = |column: &mut Column, paint, font: Font, y, cells: &[String]| {
            let mut x = column.x;
            for (cell, width) in cells.iter().zip(&widths) {
                x += width * share;
                column.pen.text(paint, font.right(), (x - 4.0, y), width * share - 5.0, cell);
            }
        };
        let (right, mut y) = (self.x + self.w, self.y + ROW / 2.0);
        self.pen.text(
            "s-ink",
            bold(12.0).right(),
            (right, y),
            aside.max(self.w - widths.iter().sum::<f64>() * share),
            name,
        );
        cells(self, "s-quiet", plain(10.5), y, columns);
        self.pen.rect("s-rim", Rect { y: self.y + ROW - 1.0, ..self.area(1.0) }, 0.0);
        for row in &shown {
            y += ROW;
            let is_guilty = self.guilty.contains(&Subject::Money)
                && row.note.is_none()
                && row.cells.iter().any(|cell| cell.starts_with('-'));
            self.pen.colour = if is_guilty { WRONG } else { INHERITED };
            let frame = Rect { y: y - ROW / 2.0 + 1.0, ..self.area(ROW - 2.0) };
            if is_guilty {
                self.pen.rect("s-tinted", frame, 4.0);
            }
            let mut x = right - 9.0;
            for holder in &row.holders {
                self.pen.say(words::LOCK_HOLDER.say(self.survey.lang));
                self.initial(*holder, (x, y), true);
                x -= 16.0;
            }
            if !row.holders.is_empty() && row.note.is_none() {
                self.pen.icon("s-ink", Icon::LOCK, (x + 1.0, y), 13.0);
                x -= 14.0;
            }
            let Some((node, note)) = row.note else {
                cells(self, if is_guilty { "s-own" } else { "s-ink" }, bold(12.0), y, &row.cells);
                continue;
            };
            self.pen.colour = self.survey.colour(node);
            self.pen.rect("s-dashed", frame, 4.0);
            cells(self, "s-own", bold(12.0), y, &row.cells);
            if row.holders.is_empty() {
                self.initial(node, (x, y), false);
                x -= 17.0;
            }
            match note.say(self.survey.lang) {
                note if self.w < WIDE => self.pen.say(note),
                note => self.pen.text(
                    "s-own",
                    plain(10.5).right(),
                    (x + 6.0, y),
                    x + 6.0 - (right - aside),
                    note,
                ),
            }
            self.pen.colour = INHERITED;
        }
        let rest = match rows.len() - shown.len() {
            0 if rows.is_empty() => words::EMPTY.into(),
            0 => return y + ROW / 2.0 - self.y,
            hidden => words::MORE_ITEMS.with([hidden.into()]),
        };
        self.pen.text("s-quiet", plain(11.0), (self.x + 4.0, y + ROW), self.w, &self.said(&rest));
        y + 1.5 * ROW - self.y
    }
}
