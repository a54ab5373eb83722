//! Walls: a partition is one line between its two groups, in place of scissors on every wire.

use faultline_arenas::card::Machine;
use faultline_engine::run::partition::Partition;
use faultline_kernel::{NodeId, sorted};

use super::layout::Layout;
use super::needs::Cast;
use super::pen::{FAULT, Figure, Pen, Point, Shape, coordinates};
use super::wire::Wire;
use crate::scene::labels::Rect;

/// The distance by which a wall extends beyond cards and wires.
const MARGIN: f64 = 12.0;
/// The distance beyond a stroke's ends within which it still divides cards, measured to their centres.
const REACH: f64 = 40.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Wall {
    pub partition: Partition,
    pub(super) lines: Vec<[Point; 2]>,
}

impl Wall {
    /// Creates straight lines between the groups if possible, and otherwise a box around each card
    /// of the smaller group.
    pub(super) fn of(layout: &Layout, partition: &Partition) -> Wall {
        if partition.0.iter().flatten().all(|node| layout.ring.contains(node)) {
            return Wall { partition: partition.clone(), lines: wedges(layout, &partition.0[0]) };
        }
        let cards = partition.0.each_ref().map(|group| {
            group.iter().filter_map(|it| Some(layout.place(*it)?.card)).collect::<Vec<_>>()
        });
        let walled = layout.wires.iter().filter(|it| partition.separates(it.ends[0], it.ends[1]));
        let points: Vec<Point> = walled.flat_map(Wire::points).collect();
        let ways =
            [false, true].into_iter().filter_map(|upright| straight(&cards, &points, upright));
        let lines =
            ways.min_by_key(Vec::len).unwrap_or_else(|| cards[0].iter().flat_map(fence).collect());
        Wall { partition: partition.clone(), lines }
    }

    /// Returns the fraction of a wire, measured from the node `from`, at which the wire meets the wall.
    pub(super) fn stops(&self, wire: &Wire, from: NodeId) -> Option<f64> {
        let is_walled = self.partition.separates(wire.ends[0], wire.ends[1]);
        let shares = self.lines.iter().filter_map(|line| wire.crossing(from, *line));
        is_walled.then(|| shares.reduce(f64::min).unwrap_or(0.5))
    }

    pub(super) fn figure(&self) -> Figure {
        Figure::Path(self.lines.iter().map(|line| format!("M{}", coordinates(line))).collect())
    }

    pub fn shapes(&self) -> Vec<Shape> {
        let mut pen = Pen { colour: FAULT, ..Pen::default() };
        for paint in ["s-along", "s-wall", "s-joints"] {
            pen.draw(paint, self.figure());
        }
        pen.shapes
    }
}

impl Cast {
    /// Returns the part of a partition that gets a wall. While some machine still reaches both sides of a ring, that is only
    /// the ring, as a longer wall would cross its live wires. The other cuts get scissors.
    pub(super) fn walled(&self, partition: Partition) -> Partition {
        let (ring, mut groups) = (self.ring(), partition.0.clone());
        if self.on_stage().iter().all(|node| groups.iter().any(|group| group.contains(node))) {
            return partition;
        }
        groups.iter_mut().for_each(|group| group.retain(|node| ring.contains(node)));
        Partition::of(groups, &self.machines).unwrap_or(partition)
    }
}

/// Finds lines of one direction that pass between the cards, and have the groups on different sides.
fn straight(cards: &[Vec<Rect>; 2], wires: &[Point], upright: bool) -> Option<Vec<[Point; 2]>> {
    let turn = |point| super::layout::turned(upright, point);
    let corners = |it: &Rect| [turn((it.x, it.y)), turn((it.x + it.w, it.y + it.h))];
    let mut all: Vec<_> =
        (0..2).flat_map(|side| cards[side].iter().map(move |it| (side, corners(it)))).collect();
    sorted::sort_by(&mut all, |one, other| one.1[0].1.total_cmp(&other.1[0].1));
    let along =
        all.iter().flat_map(|it| it.1).chain(wires.iter().map(|it| turn(*it))).map(|it| it.0);
    let (start, end) = (along.clone().reduce(f64::min)? - MARGIN, along.reduce(f64::max)? + MARGIN);
    let bands: Vec<_> = all.chunk_by(|one, next| one.0 == next.0).collect();
    let between = bands.windows(2).map(|pair| {
        let (above, below) =
            (pair[0].iter().map(|it| it.1[1].1).reduce(f64::max)?, pair[1][0].1[0].1);
        let middle = (above + below) / 2.0;
        (above < below).then(|| [turn((start, middle)), turn((end, middle))])
    });
    between.collect()
}

/// Returns a wedge around each sequence of adjacent members of `group` in the ring.
fn wedges(layout: &Layout, group: &[NodeId]) -> Vec<[Point; 2]> {
    let count = layout.ring.len();
    let is_in = |nth: usize| group.contains(&layout.ring[nth % count]);
    let at = |nth: f64, out: f64| {
        let (x, y) = layout.on_ring(nth / count as f64, out);
        (x.clamp(0.0, layout.size.0), y.clamp(0.0, layout.size.1))
    };
    if count == 2 {
        let ((x, y), reach) = (layout.centre, layout.places[0].card.w.max(90.0));
        return vec![[(x - reach, y), (x + reach, y)]];
    }
    let firsts = (0..count).filter(|nth| is_in(*nth) && !is_in(nth + count - 1));
    let wedge = |first: usize| {
        let length = (first..).take_while(|nth| is_in(*nth)).count() as f64;
        let (from, to) = (first as f64 - 0.5, first as f64 + length - 0.5);
        let tip = at((from + to) / 2.0, if group.len() as f64 > length { 0.3 } else { 0.12 });
        [[at(from, 1.1), tip], [tip, at(to, 1.1)]]
    };
    firsts.flat_map(wedge).collect()
}

fn fence(&Rect { x, y, w, h }: &Rect) -> [[Point; 2]; 4] {
    let (left, top, right, bottom) = (x - 4.0, y - 4.0, x + w + 4.0, y + h + 4.0);
    let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
    [0, 1, 2, 3].map(|nth| [corners[nth], corners[(nth + 1) % 4]])
}

impl Layout {
    /// Splits the cards near a stroke by the side that they are on, if that makes a partition.
    /// A stroke through a ring splits all of the ring's members, and no other nodes.
    pub fn divided(&self, [from, to]: [Point; 2], machines: &[Machine]) -> Option<Partition> {
        let length = (to.0 - from.0).hypot(to.1 - from.1);
        let (dx, dy) = ((to.0 - from.0) / length, (to.1 - from.1) / length);
        let mut groups = [Vec::new(), Vec::new()];
        let is_inner = |wire: &&Wire| wire.ends.iter().all(|end| self.ring.contains(end));
        let splits_ring = self.wires.iter().filter(is_inner).any(|wire| wire.is_crossed(from, to));
        for place in self.places.iter().filter(|it| !splits_ring || self.ring.contains(&it.node)) {
            let (x, y) = (
                place.card.x + place.card.w / 2.0 - from.0,
                place.card.y + place.card.h / 2.0 - from.1,
            );
            if splits_ring || (-REACH..length + REACH).contains(&(x * dx + y * dy)) {
                groups[usize::from(dx * y > dy * x)].push(place.node);
            }
        }
        groups.iter_mut().for_each(|group| sorted::sort(group));
        Partition::of(groups, machines)
    }
}
