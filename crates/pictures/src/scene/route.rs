//! The line of a message: straight, or curved so that it does not overlap another line.

use super::labels::Rect;

pub type Point = (f64, f64);

/// The height of the arc of a message that a node sends to itself.
const LOOP: f64 = 12.0;

/// A parabola from one lane to another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Route {
    pub(crate) start: Point,
    pub end: Point,
    /// The distance by which the route's midpoint lies right of the straight line.
    bow: f64,
}

impl Route {
    pub(super) fn straight(start: Point, end: Point) -> Route {
        Route { start, end, bow: 0.0 }
    }

    /// Curves the route, if that is needed to distinguish it from `others`.
    pub(super) fn avoiding(self, others: &[Route]) -> Route {
        let near = self.neighbours(others, 16.0);
        let span = self.end.0 - self.start.0;
        let enough = (span / 8.0).clamp(4.0, 14.0);
        let mut best = (-1.0, self);
        // A bow of more than a quarter of the span would make the route run back in time.
        for part in [0.0, -0.24, 0.24, -0.12, 0.12, -0.18, 0.18, -0.06, 0.06] {
            let route = Route { bow: part * span.max(24.0), ..self };
            let clear = near.iter().map(|other| route.distance(other)).fold(enough, f64::min);
            if clear > best.0 + 0.5 {
                best = (clear, route);
            }
            if clear >= enough {
                break;
            }
        }
        best.1
    }

    /// Lists the routes in `others` that come within `margin` pixels horizontally.
    pub(super) fn neighbours<'r>(&self, others: &'r [Route], margin: f64) -> Vec<&'r Route> {
        let (left, right) = (self.start.0 - margin, self.end.0 + margin);
        others.iter().filter(|other| other.end.0 >= left && other.start.0 <= right).collect()
    }

    pub(super) fn is_loop(&self) -> bool {
        (self.end.1 - self.start.1).abs() < 0.5
    }

    /// Returns the point after `part` of the way, from 0 to 1.
    pub fn at(&self, part: f64) -> Point {
        let ((x, y), bend) = (self.start, 4.0 * part * (1.0 - part));
        let rise = if self.is_loop() { LOOP * bend } else { 0.0 };
        (x + (self.end.0 - x) * part + self.bow * bend, y + (self.end.1 - y) * part - rise)
    }

    /// Returns the fraction of the route that lies left of `x`.
    pub(crate) fn part_before(&self, x: f64) -> f64 {
        let halves = (1..12).map(|n| 1.0 / f64::from(1 << n));
        halves.fold(0.0, |part, half| if self.at(part + half).0 <= x { part + half } else { part })
    }

    pub(super) fn x_at(&self, y: f64) -> f64 {
        self.at((y - self.start.1) / (self.end.1 - self.start.1)).0
    }

    /// Returns the route's vertical extent, clipped to `top` and `bottom`.
    fn within(&self, (top, bottom): (f64, f64)) -> (f64, f64) {
        (self.start.1.min(self.end.1).max(top), self.start.1.max(self.end.1).min(bottom))
    }

    /// Returns the largest distance between two routes where they run side by side, or infinity if they never do.
    pub(super) fn distance(&self, other: &Route) -> f64 {
        let (top, bottom) = self.within(other.within((f64::MIN, f64::MAX)));
        if bottom - top < 8.0 {
            return f64::INFINITY;
        }
        let steepness = |route: &Route| {
            let (dx, dy) = (route.x_at(bottom) - route.x_at(top), bottom - top);
            dy / (dx * dx + dy * dy).sqrt()
        };
        let apart = [top, (top + bottom) / 2.0, bottom].map(|y| self.x_at(y) - other.x_at(y));
        apart.into_iter().map(f64::abs).fold(0.0, f64::max) * steepness(self).max(steepness(other))
    }

    /// Returns the distance of a point from the route.
    pub(super) fn distance_from(&self, (x, y): Point) -> f64 {
        const PIECES: u8 = 16;
        let from_piece = |nth: u8| {
            let [(x1, y1), (x2, y2)] =
                [nth, nth + 1].map(|end| self.at(f64::from(end) / f64::from(PIECES)));
            let (dx, dy) = (x2 - x1, y2 - y1);
            let part =
                (((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy).max(1e-9)).clamp(0.0, 1.0);
            let (off_x, off_y) = (x1 + part * dx - x, y1 + part * dy - y);
            (off_x * off_x + off_y * off_y).sqrt()
        };
        (0..PIECES).map(from_piece).fold(f64::INFINITY, f64::min)
    }

    /// Returns the stretch of a bar that the route passes through.
    pub(super) fn crossing(&self, bar: &Rect) -> Option<Rect> {
        let (top, bottom) = self.within((bar.y, bar.y + bar.h));
        let (a, b) = (bottom - top > 4.0).then(|| (self.x_at(top), self.x_at(bottom)))?;
        Some(Rect { x: a.min(b), w: (a - b).abs(), ..*bar }).filter(|stretch| stretch.overlaps(bar))
    }

    pub(super) fn touches(&self, room: &Rect) -> bool {
        if self.is_loop() {
            let (x, y) = self.start;
            return room.overlaps(&Rect { x, y: y - LOOP, w: self.end.0 - x, h: LOOP });
        }
        let (top, bottom) = self.within((room.y, room.y + room.h));
        if top >= bottom {
            return false;
        }
        let [a, b, c] = [self.x_at(top), self.x_at((top + bottom) / 2.0), self.x_at(bottom)];
        a.max(b).max(c) > room.x - 1.0 && a.min(b).min(c) < room.x + room.w + 1.0
    }
}
