//! Draws measured probabilities with their confidence intervals, and curves through them.

use super::scale::Scale;
use super::{COLOURS, Drawing, TextAnchor};

const SIZE: (u32, u32) = (680, 400);
const LEFT: f64 = 48.0;
const RIGHT: f64 = 470.0;
const TOP: f64 = 66.0;
const BOTTOM: f64 = 348.0;
/// The line height of the legend.
const LINE: f64 = 20.0;

/// The SVG paths of the point markers: a dot, a square, a triangle, a diamond, an inverted triangle and a cross.
const SHAPES: [&str; 6] = [
    "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0z",
    "M-2.7-2.7h5.4v5.4h-5.4z",
    "M0-3.6l3.4 6h-6.8z",
    "M0-3.8l3.8 3.8l-3.8 3.8l-3.8-3.8z",
    "M0 3.6l3.4-6h-6.8z",
    "M-3-1h2v-2h2v2h2v2h-2v2h-2v-2h-2z",
];

pub struct Curves {
    pub title: String,
    /// The label of the x axis, with its unit.
    pub x: String,
    /// The label of the y axis, which shows a probability.
    pub y: String,
    pub curves: Vec<Curve>,
}

pub struct Curve {
    pub name: String,
    pub points: Vec<Point>,
    /// A function fitted to the points. Without one, the points are joined by straight lines.
    pub formula: Option<Box<dyn Fn(f64) -> f64>>,
}

#[derive(Clone, Copy, Debug)]
pub struct Point {
    pub x: f64,
    pub y: f64,
    pub interval: (f64, f64),
}

impl Curves {
    pub fn draw(&self) -> Drawing {
        let mut drawing = Drawing::new(&self.title, SIZE.0, SIZE.1);
        let values = || self.curves.iter().flat_map(|curve| &curve.points).map(|point| point.x);
        let (from, to) = (values().fold(f64::MAX, f64::min), values().fold(f64::MIN, f64::max));
        let x = Scale { from, to, places: (LEFT + 8.0, RIGHT - 8.0) };
        let y = Scale { from: 0.0, to: 1.0, places: (BOTTOM, TOP) };
        self.axes(x, y, &mut drawing);
        for (nth, curve) in self.curves.iter().enumerate() {
            let colour = COLOURS[nth % COLOURS.len()];
            drawing.add(format_args!("<g fill=\"{colour}\" stroke=\"{colour}\">"));
            curve.draw(x, y, &mut drawing);
            for point in &curve.points {
                mark(nth, (x.at(point.x), y.at(point.y)), &mut drawing);
            }
            let line = TOP + LINE * nth as f64;
            mark(nth, (RIGHT + 18.0, line), &mut drawing);
            drawing.add(format_args!("</g>"));
            drawing.text((RIGHT + 30.0, line + 4.5), TextAnchor::Start, &curve.name);
        }
        drawing
    }

    fn axes(&self, x: Scale, y: Scale, drawing: &mut Drawing) {
        let grid = "stroke=\"currentColor\" stroke-opacity=\".18\"";
        for percent in [0, 25, 50, 75, 100] {
            let height = y.at(f64::from(percent) / 100.0);
            drawing.line((LEFT, height), (RIGHT, height), grid);
            drawing.text((LEFT - 6.0, height + 4.0), TextAnchor::End, &format!("{percent} %"));
        }
        for tick in x.ticks() {
            let place = x.at(tick);
            drawing.line((place, BOTTOM), (place, BOTTOM + 5.0), "stroke=\"currentColor\"");
            drawing.text((place, BOTTOM + 20.0), TextAnchor::Middle, &tick.to_string());
        }
        drawing.text((8.0, TOP - 20.0), TextAnchor::Start, &self.y);
        drawing.text((RIGHT, BOTTOM + 40.0), TextAnchor::End, &self.x);
    }
}

impl Curve {
    fn draw(&self, x: Scale, y: Scale, drawing: &mut Drawing) {
        for Point { x: at, interval: (low, high), .. } in &self.points {
            let place = x.at(*at);
            drawing.line((place, y.at(*low)), (place, y.at(*high)), "stroke-opacity=\".6\"");
        }
        let path: String = match &self.formula {
            Some(formula) => {
                let width = x.places.1 - x.places.0;
                let value = |part: u32| x.from + (x.to - x.from) * f64::from(part) / width;
                let parts = (0..=width as u32).step_by(3).map(value);
                parts.map(|at| format!("L{:.1} {:.1}", x.at(at), y.at(formula(at)))).collect()
            }
            None => {
                let points = self.points.iter();
                points.map(|it| format!("L{:.1} {:.1}", x.at(it.x), y.at(it.y))).collect()
            }
        };
        if let Some(path) = path.strip_prefix('L') {
            drawing.add(format_args!("<path d=\"M{path}\" fill=\"none\" stroke-width=\"1.5\"/>"));
        }
    }
}

fn mark(nth: usize, (x, y): (f64, f64), drawing: &mut Drawing) {
    let shape = SHAPES[nth % SHAPES.len()];
    drawing.add(format_args!(
        "<path transform=\"translate({x:.1} {y:.1})\" d=\"{shape}\" stroke=\"none\"/>"
    ));
}
