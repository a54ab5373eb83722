//! Labels: estimating their width, shortening them, and finding free places.

use crate::typeset::{advance, is_square, shortened};

/// Font size, in pixels.
pub const TEXT: f64 = 12.0;

/// Line height.
pub const LINE: f64 = 16.0;

/// The least distance between two labels.
pub(super) const APART: f64 = 1.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Face {
    Sans,
    /// Bold.
    Strong,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub w: f64,
    pub h: f64,
}

impl Rect {
    pub fn around((x, y): (f64, f64), w: f64, h: f64) -> Rect {
        Rect { x: x - w / 2.0, y: y - h / 2.0, w, h }
    }

    pub fn centre(&self) -> (f64, f64) {
        (self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Adds a margin on every side.
    pub(crate) fn grown(&self, by: f64) -> Rect {
        Rect::around(self.centre(), self.w + 2.0 * by, self.h + 2.0 * by)
    }

    pub fn overlaps(&self, other: &Rect) -> bool {
        self.x < other.x + other.w
            && other.x < self.x + self.w
            && self.y < other.y + other.h
            && other.y < self.y + self.h
    }

    /// Returns whether a line segment crosses the rectangle.
    pub fn is_crossed(&self, (x1, y1): (f64, f64), (x2, y2): (f64, f64)) -> bool {
        let (mut from, mut to) = (0.0f64, 1.0f64);
        let sides =
            [(x1, x2 - x1, self.x, self.x + self.w), (y1, y2 - y1, self.y, self.y + self.h)];
        for (start, along, low, high) in sides {
            if along.abs() < 1e-9 {
                if start <= low || start >= high {
                    return false;
                }
            } else {
                let (a, b) = ((low - start) / along, (high - start) / along);
                from = from.max(a.min(b));
                to = to.min(a.max(b));
            }
        }
        from < to
    }
}

/// A text and the left end of its baseline.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub text: String,
    pub x: f64,
    pub y: f64,
    pub room: Rect,
}

impl Label {
    pub(super) fn within(text: &str, room: Rect) -> Label {
        Label { text: text.to_owned(), x: room.x + 2.0, y: room.centre().1 + TEXT * 0.35, room }
    }

    /// Creates a label with its left edge at `x` and its vertical centre at `y`.
    pub fn at(text: String, face: Face, x: f64, y: f64) -> Label {
        let room = Rect { x, y: y - LINE / 2.0, w: width(&text, face) + 4.0, h: LINE };
        Label { text, x: x + 2.0, y: y + TEXT * 0.35, room }
    }
}

/// Estimates a text's width. Latin letters get a margin, because a saved picture may be shown in a wider font than Inter.
pub fn width(text: &str, face: Face) -> f64 {
    let margin = if face == Face::Strong { 1.2 } else { 1.1 };
    let widened = |letter| {
        advance(letter, face == Face::Strong) * if is_square(letter) { 1.0 } else { margin }
    };
    TEXT * text.chars().map(widened).sum::<f64>()
}

/// Shortens a text with an ellipsis if needed. Returns `None` if fewer than two characters fit.
pub fn shorten(text: &str, face: Face, room: f64) -> Option<String> {
    let short = shortened(text, room, &|text| width(text, face));
    (short == text || short.chars().take(2).all(|letter| letter != '…')).then_some(short)
}

/// The width of a column of [`Placer`].
const BUCKET: f64 = 128.0;

#[derive(Clone, Default)]
pub struct Placer {
    /// Occupied areas, by the columns that they touch.
    columns: Vec<Vec<Rect>>,
}

impl Placer {
    pub fn is_free(&self, room: &Rect) -> bool {
        let columns = self.columns.get(Self::columns_of(room, self.columns.len()));
        columns.is_none_or(|columns| columns.iter().flatten().all(|taken| !taken.overlaps(room)))
    }

    pub fn take(&mut self, room: Rect) {
        let last = Self::column(room.x + room.w);
        if self.columns.len() <= last {
            self.columns.resize_with(last + 1, Vec::new);
        }
        let columns = Self::columns_of(&room, self.columns.len());
        for column in self.columns.get_mut(columns).into_iter().flatten() {
            column.push(room);
        }
    }

    /// Creates a label in `room`, and reserves that area with a margin.
    pub(super) fn write(&mut self, text: &str, room: Rect) -> Label {
        self.take(Rect::around(room.centre(), room.w + 4.0 * APART, room.h + 2.0 * APART));
        Label::within(text, room)
    }

    /// Returns the first candidate whose area is free, and reserves that area.
    #[cfg(test)]
    pub(crate) fn first_free(
        &mut self,
        candidates: impl IntoIterator<Item = Label>,
    ) -> Option<Label> {
        let found = candidates.into_iter().find(|label| self.is_free(&label.room))?;
        self.take(found.room);
        Some(found)
    }

    fn column(x: f64) -> usize {
        // Content begins near 0; anything left of it shares the first column.
        (x / BUCKET).clamp(0.0, 4096.0) as usize
    }

    fn columns_of(room: &Rect, count: usize) -> std::ops::Range<usize> {
        let end = (Self::column(room.x + room.w) + 1).min(count);
        Self::column(room.x).min(end)..end
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_cut_where_the_room_ends() {
        assert_eq!(shorten("SET lock", Face::Sans, 200.0).as_deref(), Some("SET lock"));
        let short = shorten("POST /charges order=42", Face::Sans, 80.0).unwrap();
        assert!(short.ends_with('…') && width(&short, Face::Sans) <= 80.0, "{short}");
        assert_eq!(shorten("POST", Face::Sans, 12.0), None);
    }

    #[test]
    fn a_line_through_a_rectangle_is_seen() {
        let rect = Rect { x: 10.0, y: 10.0, w: 10.0, h: 10.0 };
        assert!(rect.is_crossed((0.0, 0.0), (30.0, 30.0)));
        assert!(rect.is_crossed((15.0, 0.0), (15.0, 30.0)));
        assert!(!rect.is_crossed((0.0, 25.0), (30.0, 25.0)));
        assert!(!rect.is_crossed((0.0, 0.0), (8.0, 8.0)));
    }

    #[test]
    fn what_is_taken_is_not_given_again() {
        let mut placer = Placer::default();
        let label = |x| Label::at("hello".into(), Face::Sans, x, 20.0);
        assert!(placer.first_free([label(120.0)]).is_some());
        assert!(placer.first_free([label(130.0)]).is_none());
        assert!(placer.first_free([label(130.0), label(200.0)]).is_some());
        assert!(placer.first_free([label(-50.0)]).is_some());
    }
}
