//! Draws the outcome for each combination of two parameters as a coloured grid.

use super::scale::Scale;
use super::{Drawing, TextAnchor};

const SIZE: (u32, u32) = (680, 420);
const LEFT: f64 = 48.0;
const RIGHT: f64 = 450.0;
const TOP: f64 = 66.0;
const BOTTOM: f64 = 366.0;
/// The line height of the legend.
const LINE: f64 = 22.0;

/// The colours of bad outcomes.
const BAD: [&str; 4] = ["#cf4f4f", "#cc8a1b", "#b0569f", "#2a7fc9"];

pub struct Map {
    pub title: String,
    /// The label of the x axis, with its unit.
    pub x: String,
    pub y: String,
    pub columns: Vec<f64>,
    pub rows: Vec<f64>,
    /// The outcome of each cell as an index into `kinds`, row by row.
    pub cells: Vec<Vec<usize>>,
    pub kinds: Vec<Kind>,
}

/// A kind of outcome, as listed in the legend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kind {
    pub name: String,
    pub is_good: bool,
}

/// The character for each kind of outcome in the plain-text map.
const SIGNS: [char; 6] = ['.', '#', '+', 'o', 'x', '?'];

impl Map {
    /// Lists each cell's x value, y value and the name of its outcome.
    pub fn places(&self) -> impl Iterator<Item = (f64, f64, &str)> {
        self.rows.iter().zip(&self.cells).flat_map(move |(row, cells)| {
            let place =
                move |(column, kind): (&f64, &usize)| (*column, *row, &*self.kinds[*kind].name);
            self.columns.iter().zip(cells).map(place)
        })
    }

    /// Renders the map as plain text, with the highest row first, as in the drawing.
    pub fn to_text(&self) -> String {
        let sign = |kind: usize| SIGNS[kind.min(SIGNS.len() - 1)];
        let mut text = format!("{}\n", self.y);
        for (row, cells) in self.rows.iter().zip(&self.cells).rev() {
            let cells: String = cells.iter().map(|kind| sign(*kind)).collect();
            text += &format!("{row:>8} {cells}\n");
        }
        let (first, last) =
            (self.columns.first().unwrap_or(&0.0), self.columns.last().unwrap_or(&0.0));
        let width = self.columns.len().saturating_sub(first.to_string().len());
        text += &format!("{:>8} {first}{last:>width$}  {}\n", "", self.x);
        for (nth, kind) in self.kinds.iter().enumerate() {
            text += &format!("{:>8} {}\n", sign(nth), kind.name);
        }
        text
    }

    pub fn draw(&self) -> Drawing {
        let mut drawing = Drawing::new(&self.title, SIZE.0, SIZE.1);
        let (width, x) = scale(&self.columns, LEFT, RIGHT);
        let (height, y) = scale(&self.rows, BOTTOM, TOP);
        for (row, cells) in self.rows.iter().zip(&self.cells) {
            // Draw adjacent cells of the same kind as one rectangle.
            let mut from = 0;
            for stretch in cells.chunk_by(|one, next| one == next) {
                let left = x.at(self.columns[from]) - width / 2.0;
                let top = y.at(*row) + height / 2.0;
                let size = (width * stretch.len() as f64, -height);
                self.patch(stretch[0], (left, top), size, &mut drawing);
                from += stretch.len();
            }
        }
        for tick in x.ticks() {
            drawing.text((x.at(tick), BOTTOM + 18.0), TextAnchor::Middle, &tick.to_string());
        }
        for tick in y.ticks() {
            drawing.text((LEFT - 6.0, y.at(tick) + 4.0), TextAnchor::End, &tick.to_string());
        }
        drawing.text((8.0, TOP - 16.0), TextAnchor::Start, &self.y);
        drawing.text((RIGHT, BOTTOM + 38.0), TextAnchor::End, &self.x);
        for (nth, kind) in self.kinds.iter().enumerate() {
            let line = TOP + LINE * nth as f64;
            self.patch(nth, (RIGHT + 16.0, line), (14.0, 14.0), &mut drawing);
            drawing.text((RIGHT + 36.0, line + 11.5), TextAnchor::Start, &kind.name);
        }
        drawing
    }

    fn patch(&self, kind: usize, (x, y): (f64, f64), size: (f64, f64), drawing: &mut Drawing) {
        let bad = self.kinds[..kind].iter().filter(|kind| !kind.is_good).count();
        let colour = match self.kinds[kind].is_good {
            true => "currentColor\" fill-opacity=\".12",
            false => BAD[bad % BAD.len()],
        };
        let (width, height) = size;
        drawing.add(format_args!(
            "<rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" fill=\"{colour}\" shape-rendering=\"crispEdges\"/>"
        ));
    }
}

/// Returns the size of a cell along one axis, and a scale that maps `values` to the centres of their cells.
fn scale(values: &[f64], start: f64, end: f64) -> (f64, Scale) {
    let cell = (end - start) / values.len().max(1) as f64;
    let places = (start + cell / 2.0, end - cell / 2.0);
    let (from, to) = (values.first().copied(), values.last().copied());
    (cell, Scale { from: from.unwrap_or(0.0), to: to.unwrap_or(1.0), places })
}
