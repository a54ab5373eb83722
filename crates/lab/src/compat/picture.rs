//! A finished run as a small picture: who held the lock, what was sent, what went wrong. It has the colours of
//! the diagram.

use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_kernel::{Fate, NodeId, Span};
use faultline_pictures::scene::labels::{Face, width};
use faultline_pictures::scene::{Arrow, Bar, BarKind, Mark, Scale, Scene, Viewport, duration};
use faultline_protocols::simulation::Health;

use super::shape::{Canvas, Length, Shape};
use crate::sheet::Place;

/// The CSS class and width of each variant of the picture. The style sheet shows the variant that fits.
const WIDTHS: [(&str, f64); 3] = [("narrow", 360.0), ("middle", 460.0), ("broad", 640.0)];

const TOP: f64 = 16.0;
const LANE: f64 = 29.0;
const AXIS: f64 = 18.0;
/// The number of arrows above which none are drawn, as they would cover everything.
const MOST_ARROWS: usize = 300;

pub struct Picture<'r> {
    pub run: &'r Timeline,
    /// The number by which a `Place` refers to the run.
    pub number: u32,
    pub scale: &'r Scale,
    /// The description for screen readers.
    pub name: String,
    /// The time at which the two runs diverge.
    pub parting: Option<Span>,
    /// The steps that the other run does not have.
    pub own: Vec<u32>,
    pub lang: Lang,
}

impl Picture<'_> {
    pub fn draw(&self) -> Vec<Canvas> {
        let drawn = WIDTHS.iter().map(|(class, width)| {
            let viewport = Viewport { width: *width, height: 0.0, lang: self.lang, fit: true };
            let scene = Scene::beside(self.run, &viewport, self.scale);
            let height = bottom(&scene) + AXIS;
            Canvas {
                class: (*class).to_owned(),
                name: self.name.clone(),
                size: [*width, height].map(Length::from),
                shapes: self.inside(&scene),
            }
        });
        drawn.collect()
    }

    fn inside(&self, scene: &Scene) -> Vec<Shape> {
        let mut parts = self.axis(scene);
        parts.extend(scene.lanes.iter().flat_map(|lane| {
            let (y, frame) = (line(lane.node), &scene.frame);
            let own = format!("diagram-own {}", lane.colour);
            [
                Shape::rect(&own, [0.0, y - 7.0], [4.0, 14.0], 0.0),
                Shape::text("", [8.0, y + 4.0], &lane.name),
                Shape::path("diagram-lane", format!("M{} {y}H{}", frame.gutter, frame.width)),
            ]
        }));
        parts.extend(scene.bands.iter().map(|band| {
            let class = if band.health == Health::Down { "lab-down" } else { "lab-paused" };
            let (x, y, w) = (band.x + scene.shift, line(band.node) - 4.0, band.w.max(2.0));
            Shape::rect(class, [x, y], [w, 8.0], 0.0)
        }));
        let claims = scene.bars.iter().filter(|bar| bar.payment.is_none());
        parts.extend(claims.map(|it| bar(it, scene.shift)));
        if scene.arrows.len() <= MOST_ARROWS {
            parts.extend(scene.arrows.iter().map(|it| arrow(it, scene.shift)));
        }
        parts.extend(self.marks(scene));
        parts
    }

    /// Draws the time axis that both runs share, and marks where they diverge.
    fn axis(&self, scene: &Scene) -> Vec<Shape> {
        let (frame, bottom) = (&scene.frame, bottom(scene));
        let mut free = frame.gutter;
        let mut parts = Vec::new();
        for time in self.scale.marks() {
            let (x, text) = (self.scale.x(frame, time), duration(time));
            let half = width(&text, Face::Sans) / 2.0;
            if x - half < free || x + half > frame.width {
                continue;
            }
            free = x + half + 8.0;
            parts.push(Shape::path("diagram-moment", format!("M{x:.1} {TOP}V{bottom}")));
            parts.push(Shape::text("quiet centred", [x, bottom + 13.0], &text));
        }
        if let Some(time) = self.parting {
            let x = self.scale.x(frame, time) - 4.0;
            parts.push(Shape::path("lab-parting", format!("M{x:.1} 0V{bottom}")));
            parts.push(Shape::text("lab-parting", [x + 4.0, 12.0], "≠"));
        }
        parts
    }

    /// Draws the faults, the key steps, the steps that break a law, and the steps that only this run has.
    /// A mark gets a label if there is room.
    fn marks(&self, scene: &Scene) -> Vec<Shape> {
        let mut taken: Vec<(f64, f64, f64)> = Vec::new();
        let (telling, others): (Vec<_>, Vec<_>) = scene.marks.iter().partition(|it| it.is_telling);
        let shown = telling.into_iter().chain(others).filter_map(|mark| {
            let class = self.class(mark)?;
            let (x, y) = (mark.at.0 + scene.shift, shrunk(scene, mark.at.1));
            let said = self.said(mark.step);
            let half = width(&said, Face::Strong) / 2.0;
            let middle = x.min(scene.frame.width - half);
            let (from, to) = (middle - half - 4.0, middle + half + 4.0);
            let has_bars =
                scene.bars.iter().any(|bar| bar.payment.is_none() && line(bar.lane) == y);
            let is_free = taken.iter().all(|(at, a, b)| *at != y || to < *a || *b < from);
            let mut shapes = vec![Shape::Dot([x, y].map(Length::from))];
            if !said.is_empty() && !has_bars && is_free {
                taken.push((y, from, to));
                shapes.push(Shape::text("centred", [middle, y + 16.0], &said));
            }
            let place = Some(Place { run: self.number, step: mark.step as u32 });
            let tooltip = Some(mark.name.clone());
            Some(Shape::Group { class: format!("lab-mark {class}"), tooltip, place, shapes })
        });
        shown.collect()
    }

    fn class(&self, mark: &Mark) -> Option<&'static str> {
        let is_own = self.own.contains(&(mark.step as u32));
        match (mark.is_wrong, mark.kind.is_fault()) {
            (true, _) => Some("bad"),
            (_, true) => Some("fault"),
            _ => (is_own || mark.is_telling).then_some(""),
        }
    }

    /// Joins the labels of a step's events.
    fn said(&self, step: usize) -> String {
        let events = self.run.index().events_between(step, step).iter();
        let said = events.map(|(_, event)| event.label().say(self.lang));
        said.collect::<Vec<_>>().join(" · ")
    }
}

fn line(node: NodeId) -> f64 {
    TOP + LANE * node.index() as f64 + 9.0
}

fn bottom(scene: &Scene) -> f64 {
    TOP + LANE * scene.lanes.len() as f64
}

/// Converts a y coordinate of the diagram to this picture, whose lanes are closer together.
fn shrunk(scene: &Scene, y: f64) -> f64 {
    line(NodeId(0)) + (y - scene.frame.line(NodeId(0))) * LANE / scene.frame.lane
}

/// Draws a bar below its lane's line.
fn bar(bar: &Bar, shift: f64) -> Shape {
    let (x, y) = (bar.x + shift, line(bar.lane) + 5.0);
    let class = match bar.kind {
        BarKind::Doubt => "lab-doubt".to_owned(),
        _ => format!("diagram-holder {}", bar.colour),
    };
    // Here there is no room above a bar.
    let label = bar.label.as_ref().filter(|label| label.x >= bar.x);
    let mut shapes = vec![Shape::rect("", [x, y], [bar.w.max(1.0), 15.0], 3.0)];
    shapes.extend(label.map(|label| Shape::text("", [label.x + shift, y + 11.5], &label.text)));
    Shape::Group { class, tooltip: Some(bar.name.clone()), place: None, shapes }
}

fn arrow(arrow: &Arrow, shift: f64) -> Shape {
    let (from, to) = (line(arrow.from), line(arrow.to));
    let (x, end) = (arrow.start.0 + shift, arrow.end.0 + shift);
    let shaft =
        |end: f64, to: f64| Shape::path("diagram-shaft", format!("M{x:.1} {from}L{end:.1} {to}"));
    if arrow.fate == Fate::Handled {
        return shaft(end, to);
    }
    // A message that was not handled ends halfway, with a cross.
    let (end, to) = ((x + end) / 2.0, (from + to) / 2.0);
    let cross = format!("M{:.1} {}l7 7m0 -7l-7 7", end - 3.5, to - 3.5);
    let shapes = vec![shaft(end, to), Shape::path("diagram-cross", cross)];
    Shape::Group { class: "diagram-lost".into(), tooltip: None, place: None, shapes }
}
