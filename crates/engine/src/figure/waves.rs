//! Draws how counts change during a run, as square waves one below the other.

use super::scale::Scale;
use super::{COLOURS, Drawing, TextAnchor};

const LEFT: f64 = 260.0;
const RIGHT: f64 = 700.0;
const TOP: f64 = 40.0;
/// The vertical distance between the zero lines of two waves.
const ROW: f64 = 36.0;
/// The height at which a wave's highest value is drawn.
const HEIGHT: f64 = 20.0;

pub struct Waves {
    pub title: String,
    /// The label below the time axis.
    pub x: String,
    /// The end of the time axis, in seconds.
    pub end: f64,
    pub waves: Vec<(String, Wave)>,
}

/// A step function: each entry has a time in seconds, and the value from that time on.
pub type Wave = Vec<(f64, usize)>;

impl Waves {
    pub fn draw(&self) -> Drawing {
        let bottom = TOP + ROW * self.waves.len() as f64;
        let mut drawing = Drawing::new(&self.title, RIGHT as u32 + 20, bottom as u32 + 44);
        let x = Scale { from: 0.0, to: self.end, places: (LEFT, RIGHT) };
        for tick in x.ticks() {
            let place = x.at(tick);
            let grid = "stroke=\"currentColor\" stroke-opacity=\".18\"";
            drawing.line((place, TOP), (place, bottom + 4.0), grid);
            drawing.text((place, bottom + 18.0), TextAnchor::Middle, &tick.to_string());
        }
        drawing.text((RIGHT, bottom + 38.0), TextAnchor::End, &self.x);
        for (nth, (name, wave)) in self.waves.iter().enumerate() {
            let zero = TOP + ROW * (nth + 1) as f64 - 6.0;
            let most = wave.iter().map(|(_, value)| *value).max().unwrap_or(0).max(1);
            let y = |value: usize| zero - HEIGHT * value as f64 / most as f64;
            let steps =
                wave.iter().map(|(at, value)| format!("H{:.1}V{:.1}", x.at(*at), y(*value)));
            let steps: String = steps.collect();
            let colour = COLOURS[nth % COLOURS.len()];
            drawing.add(format_args!(
                "<path d=\"M{LEFT} {zero:.1}{steps}H{RIGHT}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"2\"/>"
            ));
            drawing.text((LEFT - 24.0, zero), TextAnchor::End, name);
            drawing.text((LEFT - 6.0, y(most) + 4.0), TextAnchor::End, &most.to_string());
        }
        drawing
    }
}
