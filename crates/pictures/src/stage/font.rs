//! The stage's fonts, and the room that a text takes in them.

use crate::typeset;

/// The size in pixels below which no text is drawn.
pub(super) const LEAST_PIXELS: f64 = 11.0;
/// The size, in the drawing's units, at which texts are broken into lines. A layout should let them shrink to it.
pub(super) const SMALL: f64 = 12.5;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub size: f64,
    pub is_bold: bool,
    /// SVG's `text-anchor`.
    pub anchor: &'static str,
}

pub(super) const fn plain(size: f64) -> Font {
    Font { size, is_bold: false, anchor: "start" }
}

pub(super) const fn bold(size: f64) -> Font {
    Font { is_bold: true, ..plain(size) }
}

impl Font {
    pub(super) const fn centred(self) -> Font {
        Font { anchor: "middle", ..self }
    }

    pub(super) const fn right(self) -> Font {
        Font { anchor: "end", ..self }
    }

    pub(super) fn width(self, text: &str) -> f64 {
        self.size * text.chars().map(|letter| typeset::advance(letter, self.is_bold)).sum::<f64>()
    }

    /// Measures a text that has shrunk to the size [`SMALL`].
    pub(super) fn least_width(self, text: &str) -> f64 {
        Font { size: SMALL, ..self }.width(text)
    }

    /// Tells whether a text fits without being cut.
    pub(super) fn fits(self, text: &str, room: f64) -> bool {
        self.least_width(text) <= room
    }

    /// Breaks a text that does not fit into at most four lines.
    pub(super) fn lines(self, text: &str, room: f64) -> Vec<&str> {
        typeset::wrapped(text, room, 4, &|text| self.least_width(text))
    }

    pub(super) fn shortened(self, text: &str, room: f64) -> String {
        typeset::shortened(text, room, &|text| self.width(text))
    }
}
