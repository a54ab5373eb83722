//! The GIF encoder for films. `static/film.js` loads it on demand.

use std::cmp::Reverse;
use std::collections::HashMap;

use gif::{DisposalMethod, Encoder, Frame, Repeat};
use wasm_bindgen::prelude::*;

type Colour = [u8; 3];

/// The transparent palette index, for pixels that do not change.
const UNCHANGED: u8 = 0;

/// A looping GIF. Each frame has only the pixels that differ from the picture before it.
#[wasm_bindgen]
pub struct Film {
    size: (u16, u16),
    shown: Vec<Colour>,
    frames: Vec<Frame<'static>>,
}

#[wasm_bindgen]
impl Film {
    #[wasm_bindgen(constructor)]
    pub fn new(width: u16, height: u16) -> Film {
        Film { size: (width, height), shown: Vec::new(), frames: Vec::new() }
    }

    /// Appends a canvas's pixels, to be shown for `ms` milliseconds.
    pub fn add(&mut self, rgba: &[u8], ms: u16) {
        let picture: Vec<Colour> =
            rgba.as_chunks::<4>().0.iter().map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect();
        self.frames.extend(self.difference(&picture));
        if let Some(last) = self.frames.last_mut() {
            last.delay = last.delay.saturating_add(ms / 10);
        }
        self.shown = picture;
    }

    /// Estimates the size of the frames so far, in bytes.
    pub fn bytes(&self) -> usize {
        let palette = |frame: &Frame| frame.palette.as_ref().map_or(0, Vec::len);
        // The file pads each palette to a power of two.
        self.frames.iter().map(|frame| frame.buffer.len() + 2 * palette(frame)).sum()
    }

    /// Returns the bytes of the GIF file.
    pub fn finish(self) -> Result<Vec<u8>, JsError> {
        let mut encoder = Encoder::new(Vec::new(), self.size.0, self.size.1, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        for frame in &self.frames {
            encoder.write_lzw_pre_encoded_frame(frame)?;
        }
        Ok(encoder.into_inner()?)
    }

    /// Makes a frame of the rectangle in which `picture` differs from the previous picture.
    /// Returns `None` if they are equal.
    fn difference(&self, picture: &[Colour]) -> Option<Frame<'static>> {
        let stride = usize::from(self.size.0);
        let changed: Vec<usize> =
            (0..picture.len()).filter(|at| self.shown.get(*at) != Some(&picture[*at])).collect();
        let columns = changed.iter().map(|at| at % stride);
        let (left, top) = (columns.clone().min()?, changed.first()? / stride);
        let (width, height) = (columns.max()? + 1 - left, changed.last()? / stride + 1 - top);
        let (palette, places) = palette(changed.iter().map(|at| picture[*at]));
        let mut pixels = vec![UNCHANGED; width * height];
        for at in changed {
            pixels[(at / stride - top) * width + at % stride - left] = places[&picture[at]];
        }
        let mut frame = Frame::from_palette_pixels(
            width as u16,
            height as u16,
            pixels,
            palette,
            Some(UNCHANGED),
        );
        frame.left = left as u16;
        frame.top = top as u16;
        frame.dispose = DisposalMethod::Keep;
        frame.make_lzw_pre_encoded();
        Some(frame)
    }
}

/// Builds a palette of the most frequent colours, and maps each colour to the index of the nearest entry.
///
/// A quantiser for photographs would shift the flat colours from frame to frame, and envelopes would leave trails.
fn palette(pixels: impl Iterator<Item = Colour>) -> (Vec<u8>, HashMap<Colour, u8>) {
    let mut counts: HashMap<Colour, usize> = HashMap::new();
    pixels.for_each(|colour| *counts.entry(colour).or_default() += 1);
    let mut colours: Vec<Colour> = counts.keys().copied().collect();
    colours.sort_by_key(|colour| (Reverse(counts[colour]), *colour));
    let chosen = &colours[..colours.len().min(u8::MAX.into())];
    let nearest = |colour: &Colour| {
        let distance = |other: &Colour| -> u32 {
            colour
                .iter()
                .zip(other)
                .map(|(one, other)| u32::from(one.abs_diff(*other)).pow(2))
                .sum()
        };
        let place = (1..=u8::MAX).zip(chosen).min_by_key(|(_, other)| distance(other));
        (*colour, place.map_or(UNCHANGED, |(place, _)| place))
    };
    ([&[0; 3], chosen.as_flattened()].concat(), colours.iter().map(nearest).collect())
}

fn main() {}
