//! Wires: the curves between cards, and their cuts.

use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::Formation;
use faultline_kernel::NodeId;

use super::Icon;
use super::layout::{CardAreas, Layout, turned};
use super::needs::Cast;
use super::pen::{FAULT, Figure, Pen, Point, Shape, around, coordinates};
use crate::scene::GREY;

/// The number of line segments that approximate a curve in hit tests.
const PIECES: u8 = 32;

#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    pub ends: [NodeId; 2],
    /// A cubic Bézier curve.
    curve: [Point; 4],
    /// Whether the wire is drawn only while it matters.
    /// This applies to the many wires from customers to a cluster, and to wires behind a card.
    pub is_spoke: bool,
}

impl CardAreas {
    /// Returns the fraction of the vector `(dx, dy)`, starting at the centre, that lies within the disc or card.
    fn leaving(&self, (dx, dy): Point) -> f64 {
        match self.is_round {
            true => (self.head.w / 2.0 + 3.0) / dx.hypot(dy),
            false => (self.card.w / 2.0 / dx.abs()).min(self.card.h / 2.0 / dy.abs()),
        }
    }

    fn middle(&self) -> Point {
        if self.is_round { self.head.centre() } else { self.card.centre() }
    }
}

impl Wire {
    /// The least room for a straight wire between neighbours in a row.
    pub(super) const SHORTEST: f64 = 56.0;

    /// Returns how far a wire curves out between two cards of a tier whose positions differ by `apart`.
    pub(super) fn bow(apart: usize, in_rows: bool) -> f64 {
        (apart as f64).sqrt() * if in_rows { 60.0 } else { 170.0 }
            - if in_rows { 25.0 } else { 85.0 }
    }

    pub(super) fn straight(one: &CardAreas, other: &CardAreas, is_spoke: bool) -> Wire {
        let (from, to) = (one.middle(), other.middle());
        let way = (to.0 - from.0, to.1 - from.1);
        let (first, last) = (one.leaving(way), 1.0 - other.leaving(way));
        let curve = [0.0, 1.0, 2.0, 3.0].map(|third| {
            let share = first + (last - first) * third / 3.0;
            (from.0 + way.0 * share, from.1 + way.1 * share)
        });
        Wire { ends: [one.node, other.node], curve, is_spoke }
    }

    /// Curves a straight wire just enough to avoid other cards, within the window. If that fails, makes it a spoke.
    pub(super) fn avoiding(self, places: &[CardAreas], size: Point) -> Wire {
        let [from, .., to] = self.curve;
        let bowed = |by: f64| {
            let mut wire = self.clone();
            for (x, y) in &mut wire.curve[1..3] {
                *x += (to.1 - from.1) * by;
                *y -= (to.0 - from.0) * by;
            }
            wire
        };
        let is_clear = |(x, y): Point| {
            let mut others =
                places.iter().filter(|place| !place.is_round && !self.ends.contains(&place.node));
            (0.0..size.0).contains(&x)
                && (0.0..size.1).contains(&y)
                && others.all(|place| !place.card.overlaps(&around((x, y), 10.0, 10.0)))
        };
        let mut bows = (0..12).flat_map(|nth| [0.06, -0.06].map(|by| bowed(by * f64::from(nth))));
        bows.find(|wire| wire.points().all(is_clear)).unwrap_or(Wire { is_spoke: true, ..self })
    }

    pub fn path(&self) -> String {
        format!("M{}C{}", coordinates(&self.curve[..1]), coordinates(&self.curve[1..]))
    }

    /// Returns the point at the fraction `share` of the wire, measured from the node `from`.
    pub fn at(&self, from: NodeId, share: f64) -> Point {
        let u = if from == self.ends[0] { share } else { 1.0 - share };
        let v = 1.0 - u;
        let weights = [v * v * v, 3.0 * v * v * u, 3.0 * v * u * u, u * u * u];
        self.curve
            .iter()
            .zip(weights)
            .fold((0.0, 0.0), |sum, (it, by)| (sum.0 + it.0 * by, sum.1 + it.1 * by))
    }

    pub fn directions(&self) -> [(NodeId, NodeId); 2] {
        let [one, other] = self.ends;
        [(one, other), (other, one)]
    }

    pub(super) fn points(&self) -> impl Iterator<Item = Point> {
        (0..=PIECES).map(|nth| self.at(self.ends[0], f64::from(nth) / f64::from(PIECES)))
    }

    pub fn distance(&self, (x, y): Point) -> f64 {
        self.points().map(|it| (it.0 - x).hypot(it.1 - y)).fold(f64::MAX, f64::min)
    }

    /// Tells whether a straight stroke crosses the wire.
    pub fn is_crossed(&self, from: Point, to: Point) -> bool {
        self.crossing(self.ends[0], [from, to]).is_some()
    }

    /// Returns the fraction of the wire, measured from `end`, at which a straight line crosses it.
    pub(super) fn crossing(&self, end: NodeId, [from, to]: [Point; 2]) -> Option<f64> {
        let is_left =
            |a: Point, b: Point, c: Point| (b.0 - a.0) * (c.1 - a.1) > (b.1 - a.1) * (c.0 - a.0);
        let mut pieces = self.points().zip(self.points().skip(1));
        let piece = pieces.position(|(a, b)| {
            is_left(a, b, from) != is_left(a, b, to) && is_left(from, to, a) != is_left(from, to, b)
        })?;
        let share = (piece as f64 + 0.5) / f64::from(PIECES);
        Some(if end == self.ends[0] { share } else { 1.0 - share })
    }

    /// Locates the scissors on a cut wire: returns a blocked sender, and the fraction of the wire from that sender.
    pub(super) fn cut_at(&self, cuts: &[(NodeId, NodeId)]) -> Option<(NodeId, f64)> {
        match self.directions().map(|it| cuts.contains(&it)) {
            [false, false] => None,
            [true, true] => Some((self.ends[0], 0.6)),
            [_, is_back] => Some((self.ends[usize::from(is_back)], 0.75)),
        }
    }

    /// Draws the scissors, and an arrowhead that runs into them from each end whose messages stop there.
    pub fn scissors(&self, cuts: &[(NodeId, NodeId)]) -> Vec<Shape> {
        let Some((from, share)) = self.cut_at(cuts) else { return Vec::new() };
        let mut pen = Pen { colour: FAULT, ..Pen::default() };
        let ((x, y), before) = (self.at(from, share), self.at(from, share - 0.02));
        let length = (before.0 - x).hypot(before.1 - y).max(0.01);
        pen.disc("s-own", (x, y), 10.5);
        pen.icon("s-on", Icon::SCISSORS, (x, y), 14.0);
        for (sender, _) in self.directions().into_iter().filter(|it| cuts.contains(it)) {
            let side = if sender == from { 1.0 } else { -1.0 } / length;
            let away = |by: f64| (x + (before.0 - x) * side * by, y + (before.1 - y) * side * by);
            pen.arrowhead(away(20.0), away(11.0));
        }
        pen.shapes
    }

    pub(super) fn clock_at(&self, from: NodeId) -> Point {
        self.at(from, 0.8)
    }

    /// Draws a clock near the receiver, to show that messages from `from` are slow.
    pub fn clock(&self, from: NodeId) -> Vec<Shape> {
        let (mut pen, centre) = (Pen { colour: FAULT, ..Pen::default() }, self.clock_at(from));
        pen.disc("s-own", centre, 10.5);
        pen.icon("s-on", Icon::CLOCK, centre, 14.0);
        pen.shapes
    }

    /// Draws the arrowhead where messages from one end arrive.
    pub fn tip(&self, from: NodeId, colour: &'static str) -> Vec<Shape> {
        let mut pen = Pen { colour, ..Pen::default() };
        pen.arrowhead(self.at(from, 0.95), self.at(from, 1.0));
        pen.shapes
    }
}

impl Layout {
    pub fn wire(&self, one: NodeId, other: NodeId) -> Option<&Wire> {
        self.wires.iter().find(|it| it.directions().contains(&(one, other)))
    }

    /// Draws the links of a chain, from its head to its tail.
    pub fn chain(&self, cast: &Cast) -> Vec<Shape> {
        let mut pen = Pen { colour: GREY, ..Pen::default() };
        let is_link = |wire: &&Wire| {
            cast.formation == Formation::Chain
                && wire.ends[0].0 + 1 == wire.ends[1].0
                && wire.ends.iter().all(|end| cast.kind(*end) == Machine::Replica)
        };
        for wire in self.wires.iter().filter(is_link) {
            pen.draw("s-chain", Figure::Path(wire.path()));
            pen.arrowhead(wire.at(wire.ends[0], 0.9), wire.at(wire.ends[0], 1.0));
        }
        pen.shapes
    }

    /// Returns a card's near and far corner, as `(along, across)`.
    fn corners(&self, CardAreas { card, .. }: &CardAreas) -> [Point; 2] {
        [(card.x, card.y), (card.x + card.w, card.y + card.h)].map(|it| turned(self.in_rows, it))
    }

    fn curve(&self, ends: [NodeId; 2], from: Point, bend: f64, to: Point) -> Wire {
        Wire {
            ends,
            curve: [from, (bend, from.1), (bend, to.1), to].map(|it| turned(self.in_rows, it)),
            is_spoke: false,
        }
    }

    /// Finds where the wire to `other` leaves the card `own`, so that the card's wires do not cross.
    fn port(&self, cast: &Cast, own: usize, other: usize) -> f64 {
        let (place, tier) = (&self.places[own], self.places[other].tier);
        let rank =
            |at: usize| if tier == place.tier { 1.0 / (at as f64 - own as f64) } else { at as f64 };
        let is_in_fan = |at: &usize| {
            self.places[*at].tier == tier && cast.is_wired(place.node, self.places[*at].node)
        };
        let fan = (0..self.places.len()).filter(is_in_fan);
        let (count, nth) =
            (fan.clone().count() as f64, fan.filter(|it| rank(*it) < rank(other)).count() as f64);
        let [near, far] = self.corners(place);
        let apart = ((far.1 - near.1 - 20.0) / count).min(if self.in_rows { 64.0 } else { 34.0 });
        (near.1 + far.1) / 2.0 + (nth - (count - 1.0) / 2.0) * apart
    }

    pub(super) fn connect(&self, cast: &Cast) -> Vec<Wire> {
        let count = self.places.len();
        let pairs = (0..count).flat_map(|one| (one + 1..count).map(move |other| (one, other)));
        let wire = |(first, second): (usize, usize)| {
            let (one, other) = (&self.places[first], &self.places[second]);
            let ([near, far], [other_near, other_far]) = (self.corners(one), self.corners(other));
            let tier: Vec<_> =
                self.places.iter().filter(|it| it.tier == one.tier).map(|it| it.node).collect();
            let ends = [one.node, other.node];
            let (from, port) =
                ((far.0, self.port(cast, first, second)), self.port(cast, second, first));
            let is_straight = match self.in_rows {
                true => first + 1 == second && other_near.1 - far.1 >= Wire::SHORTEST - 1.0,
                false => cast.longest_wire(&tier) == Some(1),
            };
            if one.tier != other.tier {
                self.curve(ends, from, (far.0 + other_near.0) / 2.0, (other_near.0, port))
            } else if is_straight {
                let middle = (near.0.max(other_near.0) + far.0.min(other_far.0)) / 2.0;
                self.curve(ends, (middle, far.1), middle, (middle, other_near.1))
            } else {
                let bend = far.0.max(other_far.0) + Wire::bow(second - first, self.in_rows);
                self.curve(ends, from, bend, (other_far.0, port))
            }
        };
        pairs
            .filter(|(one, other)| cast.is_wired(self.places[*one].node, self.places[*other].node))
            .map(wire)
            .collect()
    }

    /// Creates a curve between two cards of a tier: forwards on the tier's far side, and back on its near side, so that
    /// a cycle looks like a loop. In a ring, straight lines already form a loop.
    pub(super) fn detour(&self, from: NodeId, to: NodeId) -> Option<Wire> {
        if !self.ring.is_empty() {
            return Some(Wire::straight(self.place(from)?, self.place(to)?, false));
        }
        let (side, sign) = if from < to { (1, 1.0) } else { (0, -1.0) };
        let end = |node, towards: f64| {
            let corners = self.corners(self.place(node)?);
            let [near, far] = corners;
            Some((corners[side].0, (near.1 + far.1) / 2.0 + towards * (far.1 - near.1) / 5.0))
        };
        let (start, end) = (end(from, sign)?, end(to, -sign)?);
        Some(self.curve(
            [from, to],
            start,
            start.0 + sign * if self.in_rows { 34.0 } else { 72.0 },
            end,
        ))
    }
}
