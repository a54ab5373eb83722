//! The geometry of a row's dots: columns in the order of arrival, so that time runs to the right.

use std::fmt::Write;

use faultline_engine::measure::rush::DotKind;
use yew::{Html, html};

/// The number of drawing units per pixel. Coordinates are integers, which are fast to format.
pub(super) const UNITS: i32 = 10;
const LARGEST_RADIUS: i32 = 8 * UNITS;
/// The distance within which a press selects a dot. If the dots are too small for a finger, harmed
/// customers take priority.
const FINGER: i32 = 14 * UNITS;

#[derive(Clone, Copy, PartialEq)]
pub(super) struct DotLayout {
    pub(super) width: i32,
    pub(super) height: i32,
    /// The number of dots in a column.
    pub(super) lines: usize,
    columns: usize,
    customers: usize,
}

impl DotLayout {
    /// Lays out one dot per customer in an area whose size is in pixels.
    pub(super) fn new(customers: usize, (width, height): (i32, i32)) -> DotLayout {
        let (width, height) = (width.max(1) * UNITS, height.max(1) * UNITS);
        let lines = (customers * height as usize / width as usize).isqrt().max(1);
        DotLayout { width, height, lines, columns: customers.div_ceil(lines), customers }
    }

    pub(super) fn centre(&self, nth: usize) -> (i32, i32) {
        let middle = |index: usize, count: usize, size: i32| {
            (2 * index as i32 + 1) * size / (2 * count as i32)
        };
        (
            middle(nth / self.lines, self.columns, self.width),
            middle(nth % self.lines, self.lines, self.height),
        )
    }

    pub(super) fn radius(&self) -> i32 {
        let pitch = (self.width / self.columns as i32).min(self.height / self.lines as i32);
        (pitch * 2 / 5).clamp(1, LARGEST_RADIUS)
    }

    /// Converts a fraction of the rush hour's duration to a percentage of the width.
    pub(super) fn percent(&self, share: f64) -> f64 {
        (100.0 * share * self.customers as f64 / (self.columns * self.lines) as f64).min(100.0)
    }

    /// Finds the dot that a pointer selects. The position is in pixels.
    pub(super) fn aim(&self, kinds: &[DotKind], (x, y): (i32, i32)) -> Option<usize> {
        let distance = |nth: &usize| {
            let centre = self.centre(*nth);
            (centre.0 - x * UNITS).abs().max((centre.1 - y * UNITS).abs())
        };
        let nearest = |is_wanted: fn(DotKind) -> bool| {
            let wanted = (0..kinds.len()).filter(|nth| is_wanted(kinds[*nth]));
            wanted.min_by_key(distance).filter(|nth| distance(nth) <= FINGER)
        };
        let is_small = self.radius() < 4 * UNITS;
        let bad = if is_small { nearest(|kind| kind.is_harm()) } else { None };
        bad.or_else(|| nearest(|_| true))
    }

    /// Draws the dots, as one path for each class.
    pub(super) fn dots(&self, kinds: &[DotKind]) -> Html {
        let shapes: [String; CLASSES.len()] = std::array::from_fn(|nth| shape(nth, self.radius()));
        let mut paths: [String; CLASSES.len()] = Default::default();
        for (nth, kind) in kinds.iter().enumerate() {
            let ((x, y), class) = (self.centre(nth), class(*kind));
            // Writing to a `String` cannot fail.
            let _ = write!(paths[class], "M{x} {y}{}", shapes[class]);
        }
        paths.into_iter().enumerate().map(|(class, d)| path(class, self.radius(), d)).collect()
    }
}

/// Draws a single dot of `kind`, as a counter's legend.
pub(super) fn legend(kind: DotKind) -> Html {
    let d = format!("M0 0{}", shape(class(kind), 50));
    html! { <svg viewBox="-60 -60 120 120" aria-hidden="true">{ path(class(kind), 50, d) }</svg> }
}

fn path(class: usize, radius: i32, d: String) -> Html {
    let percent = [80, 180, 0, 70, 35, 75][class];
    html! { <path class={CLASSES[class]} stroke-width={(radius * percent / 100).to_string()} {d} /> }
}

/// The CSS classes of the dots, indexed by the result of `class`.
pub(super) const CLASSES: [&str; 6] =
    ["under-way", "at-once", "waited", "declined", "unanswered", "broken"];

pub(super) fn class(kind: DotKind) -> usize {
    match kind {
        DotKind::UnderWay => 0,
        DotKind::AtOnce => 1,
        DotKind::Waited => 2,
        DotKind::Declined => 3,
        DotKind::Unanswered => 4,
        DotKind::Untold | DotKind::Broken(_) => 5,
    }
}

/// Returns the path data of a class's shape, relative to its centre. In the order of `CLASSES`: a
/// small disc, a disc, a triangle, a dash, an empty square, a cross.
fn shape(class: usize, radius: i32) -> String {
    let (r, d) = (radius, 2 * radius);
    let (inner, across) = (r * 3 / 4, r * 3 / 4 * 2);
    match class {
        0 | 1 => "h0".into(),
        2 => format!("m0-{r}l{r} {d}h-{d}z"),
        3 => format!("m-{inner} 0h{across}"),
        4 => format!("m-{inner}-{inner}h{across}v{across}h-{across}z"),
        _ => format!("m-{inner}-{inner}l{across} {across}m0-{across}l-{across} {across}"),
    }
}
