//! Draws a table with what each transaction has written or sees.

use faultline_arenas::card::{Table, TableRow};
use faultline_engine::words::stage as words;

use super::Icon;
use super::font::SMALL;
use super::items::Column;
use super::pen::{Font, INHERITED, bold, plain};
use crate::scene::labels::Rect;

const ROW: f64 = 17.0;
const MOST_ROWS: usize = 8;
/// The minimum card width for showing notes beside rows.
const WIDE: f64 = 200.0;

impl Column<'_> {
    /// Draws a table. If there are too many rows, prefers rows that are locked or that a
    /// transaction sees differently, and then the first rows.
    #[inline(never)]
    pub(super) fn table(&mut self, Table { name, columns, rows }: &Table) -> f64 {
        let is_plain = |row: &TableRow| row.note.is_none() && row.holders.is_empty();
        let fitting = ((self.floor - self.y) / ROW - 2.2).max(1.0) as usize;
        let most = if self.is_brief { fitting.min(MOST_ROWS) } else { MOST_ROWS };
        let mut spare = most.saturating_sub(rows.iter().filter(|it| !is_plain(it)).count());
        let mut fits = |row: &&TableRow| {
            !is_plain(row) || spare.checked_sub(1).map(|left| spare = left).is_some()
        };
        let shown: Vec<&TableRow> = rows.iter().filter(&mut fits).take(most).collect();
        let aside = if self.w < WIDE { 34.0 } else { 96.0 };
        let widest = |at: usize| {
            let cells =
                shown.iter().filter_map(|row| row.cells.get(at)).map(|it| bold(13.5).width(it));
            cells.fold(plain(SMALL).width(&columns[at]), f64::max).min(110.0) + 10.0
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
            bold(13.5).right(),
            (right, y),
            aside.max(self.w - widths.iter().sum::<f64>() * share),
            name,
        );
        cells(self, "s-quiet", plain(SMALL), y, columns);
        self.pen.rect("s-rim", Rect { y: self.y + ROW - 1.0, ..self.area(1.0) }, 0.0);
        for row in &shown {
            y += ROW;
            let frame = Rect { y: y - ROW / 2.0 + 1.0, ..self.area(ROW - 2.0) };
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
                cells(self, "s-ink", bold(13.5), y, &row.cells);
                continue;
            };
            self.pen.colour = self.survey.colour(node);
            self.pen.rect("s-dashed", frame, 4.0);
            cells(self, "s-own", bold(13.5), y, &row.cells);
            if row.holders.is_empty() {
                self.initial(node, (x, y), false);
                x -= 17.0;
            }
            match note.say(self.survey.lang) {
                note if self.w < WIDE => self.pen.say(note),
                note => self.pen.text(
                    "s-own",
                    plain(SMALL).right(),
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
        self.pen.text("s-quiet", plain(SMALL), (self.x + 4.0, y + ROW), self.w, &self.said(&rest));
        y + 1.5 * ROW - self.y
    }
}
