//! Shapes, and a pen that collects them. static/stage.css paints them by their classes.

use faultline_engine::words::Lang;
use faultline_kernel::Span;

pub(super) use super::font::{Font, bold, plain};
use super::{Icon, Layout};
pub use crate::scene::Point;
use crate::scene::digits::tenths;
use crate::scene::duration;
use crate::scene::labels::Rect;

/// The colour of whatever the shape is part of.
pub(super) const INHERITED: &str = "";
/// Red, for something that is wrong.
pub(super) const WRONG: &str = "s-wrong";
/// Amber in place of red, while no law is broken yet.
pub(super) const DANGER: &str = "s-danger";
/// Amber, for an injected fault.
pub(super) const FAULT: &str = "s-fault";

/// The smallest scale to which a text shrinks before it is truncated.
const LEAST: f64 = 0.79;
/// The width by which a text may reach into its margins before it is truncated.
const SPILL: f64 = 3.0;
/// The distance between the lines of a text.
pub(super) const NEXT_LINE: f64 = 15.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub figure: Figure,
    pub paint: &'static str,
    pub colour: &'static str,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Figure {
    Box {
        rect: Rect,
        radius: f64,
    },
    Path(String),
    Icon {
        icon: Icon,
        centre: Point,
        size: f64,
    },
    /// A share of a circle, clockwise from the top.
    Arc {
        centre: Point,
        radius: f64,
        share: f64,
    },
    Text {
        text: String,
        at: Point,
        font: Font,
    },
}

pub fn around((x, y): Point, w: f64, h: f64) -> Rect {
    Rect { x: x - w / 2.0, y: y - h / 2.0, w, h }
}

/// Measures the area that two rectangles share.
pub(super) fn shared(one: &Rect, other: &Rect) -> f64 {
    let w = (one.x + one.w).min(other.x + other.w) - one.x.max(other.x);
    w.max(0.0) * ((one.y + one.h).min(other.y + other.h) - one.y.max(other.y)).max(0.0)
}

/// Formats a countdown, with few enough digits to be read while it runs.
pub(super) fn countdown(lang: Lang, span: Span) -> String {
    let rounded = match span.as_ms() {
        ms @ 0..1_000 => Span::ms(ms),
        ms @ 1_000..10_000 => Span::ms((ms + 50) / 100 * 100),
        ms => Span::s((ms + 500) / 1_000),
    };
    duration(lang, rounded)
}

/// Formats points for an SVG path.
pub(super) fn coordinates(points: &[Point]) -> String {
    points.iter().fold(String::new(), |all, (x, y)| all + &tenths(*x) + " " + &tenths(*y) + " ")
}

#[derive(Default)]
pub(super) struct Pen {
    pub(super) shapes: Vec<Shape>,
    /// The colour of the next shapes.
    pub(super) colour: &'static str,
    /// Everything that was written, uncut, for screen readers.
    pub(super) spoken: Vec<String>,
    /// The least size of a text: see [`Layout::least_font`].
    pub(super) least_font: f64,
    /// The number of texts that were cut, or enlarged beyond the height of a line.
    pub(super) misfits: usize,
}

impl Pen {
    pub(super) fn on(layout: &Layout) -> Pen {
        Pen { least_font: layout.least_font(), ..Pen::default() }
    }

    /// Enlarges a font that would be too small at this pen's zoom.
    pub(super) fn legible(&self, font: Font) -> Font {
        Font { size: font.size.max(self.least_font), ..font }
    }

    /// Tells whether a text fits at this pen's zoom. A card's height must not depend on that: see [`Font::fits`].
    pub(super) fn fits(&self, font: Font, text: &str, room: f64) -> bool {
        Font { size: self.least_font.max(LEAST * font.size), ..font }.width(text) <= room
    }

    pub(super) fn draw(&mut self, paint: &'static str, figure: Figure) {
        self.shapes.push(Shape { figure, paint, colour: self.colour });
    }

    pub(super) fn rect(&mut self, paint: &'static str, rect: Rect, radius: f64) {
        self.draw(paint, Figure::Box { rect, radius });
    }

    /// Inserts a box behind the shapes from index `first` on, for content whose height is known only after drawing.
    pub(super) fn behind(&mut self, first: usize, paint: &'static str, rect: Rect, radius: f64) {
        self.shapes.insert(
            first,
            Shape { figure: Figure::Box { rect, radius }, paint, colour: self.colour },
        );
    }

    pub(super) fn disc(&mut self, paint: &'static str, centre: Point, radius: f64) {
        self.rect(paint, around(centre, 2.0 * radius, 2.0 * radius), radius);
    }

    pub(super) fn polygon(&mut self, paint: &'static str, points: &[Point]) {
        self.draw(paint, Figure::Path(format!("M{}z", coordinates(points))));
    }

    pub(super) fn icon(&mut self, paint: &'static str, icon: Icon, centre: Point, size: f64) {
        self.draw(paint, Figure::Icon { icon, centre, size });
    }

    /// Draws a ring that drains as time runs out.
    pub(super) fn ring(
        &mut self,
        paint: &'static str,
        centre: Point,
        radius: f64,
        left: Span,
        whole: Span,
    ) {
        let share = left.as_s() / whole.max(left).max(Span::us(1)).as_s();
        self.disc("s-track", centre, radius);
        self.draw(paint, Figure::Arc { centre, radius, share: (share * 200.0).round() / 200.0 });
    }

    /// Draws an arrowhead at `(x, y)` that points away from `from`.
    pub(super) fn arrowhead(&mut self, from: Point, (x, y): Point) {
        let length = (x - from.0).hypot(y - from.1).max(0.01);
        let (dx, dy) = (5.0 * (x - from.0) / length, 5.0 * (y - from.1) / length);
        let (back_x, back_y) = (x - 2.0 * dx, y - 2.0 * dy);
        self.polygon("s-own", &[(x, y), (back_x - dy, back_y + dx), (back_x + dy, back_y - dx)]);
    }

    /// Draws a line of text, vertically centred on `at`. A text wider than `room` is shrunk, and then truncated.
    pub(super) fn text(
        &mut self,
        paint: &'static str,
        font: Font,
        at: Point,
        room: f64,
        text: &str,
    ) {
        if text.is_empty() {
            return;
        }
        self.say(text);
        let size = (font.size * (room / font.width(text)).clamp(LEAST, 1.0)).max(self.least_font);
        let is_too_high = size > font.size.max(NEXT_LINE);
        let font = Font { size, ..font };
        self.misfits += usize::from(is_too_high || font.width(text) > room + SPILL);
        let (text, at) = (font.shortened(text, room + SPILL), (at.0, at.1 + 0.35 * size));
        self.draw(paint, Figure::Text { text, at, font });
    }

    /// Writes an icon and a text in the middle of an area.
    pub(super) fn caption(
        &mut self,
        paint: &'static str,
        font: Font,
        icon: Icon,
        area: Rect,
        text: &str,
    ) {
        let wide = font.width(text).min(area.w - 28.0);
        let (x, y) = (area.x + area.w / 2.0, area.y + area.h / 2.0);
        self.icon(paint, icon, (x - wide / 2.0 - 2.0, y), 16.0);
        self.text(paint, font.centred(), (x + 9.0, y), wide, text);
    }

    /// Paints the plain texts and slips since the `first` shape red.
    pub(super) fn redden(&mut self, first: usize) {
        for shape in &mut self.shapes[first..] {
            shape.paint = match shape.paint {
                "s-ink" | "s-quiet" => "s-own",
                "s-slip" => "s-tinted",
                _ => continue,
            };
            shape.colour = WRONG;
        }
    }

    /// Tells screen readers what a shape means.
    pub(super) fn say(&mut self, text: &str) {
        self.spoken.push(text.to_owned());
    }

    /// Draws a filled pill with an icon, and a text if there is room. It ends at `right`. Returns its width.
    pub(super) fn tag(&mut self, icon: Icon, text: &str, (right, y): Point, room: f64) -> f64 {
        let font = self.legible(bold(13.5));
        let is_spelled = self.fits(font, text, room - 26.0);
        let w = if is_spelled { (font.width(text) + 34.0).min(room) } else { 24.0 };
        self.rect("s-own", Rect { x: right - w, y: y - 10.5, w, h: 21.0 }, 10.5);
        self.icon("s-on", icon, (right - w + 12.0, y), 14.0);
        if is_spelled {
            self.text("s-on", font.centred(), (right - w / 2.0 + 8.0, y), w - 26.0, text);
        } else {
            self.say(text);
        }
        w
    }
}
