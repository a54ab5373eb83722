//! The stage's fonts, and the room that a text takes in them.

use crate::scene::labels::{self, Face, TEXT};

/// The size in pixels below which no text is drawn.
pub(super) const LEAST_PIXELS: f64 = 11.0;
/// The size, in the drawing's units, at which texts are broken into lines. A layout should let them shrink to it.
pub(super) const SMALL: f64 = 12.5;

/// The widths of Inter's letters from ` ` to `~` in hundredths of its size, at the weights 400 and 600.
#[rustfmt::skip]
const ADVANCES: [[u8; 95]; 2] = [
    [
        28, 29, 47, 64, 64, 99, 65, 30, 37, 37, 50, 66, 29, 46, 29, 36, 63, 41, 61, 62, 65, 60, 62, 57, 62, 62, 29, 30, 66, 66, 66, 51,
        97, 69, 66, 73, 72, 60, 59, 75, 75, 27, 57, 67, 57, 91, 76, 77, 64, 77, 65, 64, 65, 75, 69, 99, 69, 68, 63, 37, 36, 37, 47, 46,
        33, 56, 62, 57, 62, 59, 37, 62, 59, 25, 25, 55, 25, 88, 59, 60, 62, 62, 38, 53, 33, 59, 57, 82, 55, 57, 56, 43, 34, 43, 66,
    ],
    [
        26, 32, 53, 65, 65, 101, 67, 33, 38, 38, 54, 68, 32, 47, 32, 38, 66, 43, 63, 64, 67, 62, 64, 58, 64, 64, 32, 33, 68, 68, 68, 55,
        100, 73, 66, 74, 73, 61, 59, 75, 75, 28, 58, 71, 57, 93, 76, 77, 65, 78, 66, 65, 66, 74, 73, 102, 72, 72, 66, 38, 38, 38, 48, 47,
        35, 58, 63, 59, 63, 59, 39, 63, 62, 26, 26, 57, 26, 90, 61, 61, 63, 63, 40, 55, 36, 62, 59, 84, 57, 59, 57, 46, 36, 46, 68,
    ],
];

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
        let advance = |letter: char| {
            match ADVANCES[usize::from(self.is_bold)].get((letter as usize).wrapping_sub(32)) {
                // A digit's width does not depend on its value, so that a countdown keeps its lines.
                Some(_) if letter.is_ascii_digit() => 0.62,
                Some(hundredths) => f64::from(*hundredths) / 100.0,
                None => labels::width(letter.encode_utf8(&mut [0; 4]), Face::Sans) / TEXT,
            }
        };
        self.size * text.chars().map(advance).sum::<f64>()
    }

    /// Measures a text that has shrunk to the size [`SMALL`].
    pub(super) fn least_width(self, text: &str) -> f64 {
        Font { size: SMALL, ..self }.width(text)
    }

    /// Tells whether a text fits without being cut.
    pub(super) fn fits(self, text: &str, room: f64) -> bool {
        self.least_width(text) <= room
    }

    /// Breaks a text that does not fit into two lines of similar length, and those again if they are still too long.
    pub(super) fn lines(self, text: &str, room: f64) -> Vec<&str> {
        if self.fits(text, room) {
            return vec![text];
        }
        let breaks = text
            .char_indices()
            .skip(1)
            .filter(|(_, letter)| *letter == ' ' || letter.is_alphabetic() && !letter.is_ascii());
        let longer = |at: &usize| self.width(&text[..*at]).max(self.width(&text[*at..])) as u32;
        let Some(at) = breaks.map(|(at, _)| at).min_by_key(longer) else { return vec![text] };
        // A text of any length takes about four lines at most.
        let room = room.max(self.least_width(text) / 3.0);
        [&text[..at], &text[at..]].iter().flat_map(|half| self.lines(half.trim(), room)).collect()
    }

    /// Cuts a text that is wider than `room`. Keeps the suffix that tells nodes apart: `memca…-b`.
    pub(super) fn shortened(self, text: &str, room: f64) -> String {
        if self.width(text) <= room {
            return text.to_owned();
        }
        let (start, suffix) = match text.rfind('-') {
            Some(at) if at + 2 == text.len() => text.split_at(at),
            _ => (text, ""),
        };
        let mut left = room - self.width("…") - self.width(suffix);
        let fits = |letter: &char| {
            left -= self.width(letter.encode_utf8(&mut [0; 4]));
            left >= 0.0
        };
        format!("{}…{suffix}", start.chars().take_while(fits).collect::<String>().trim_end())
    }
}
