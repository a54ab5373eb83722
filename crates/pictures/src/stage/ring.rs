//! Places a cluster: its members in a ring with straight wires through the middle, their logs in a grid, and customers
//! and other machines at the side. The arrangement that can be drawn largest wins.

use std::f64::consts::TAU;

use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::Formation;
use faultline_kernel::{NodeId, sorted};

use super::brief::LEAST_ZOOM;
use super::grid;
use super::layout::{AMPLE_ZOOM, CardAreas, Layout, most, turned, zoom_within};
use super::needs::Cast;
use super::pen::Point;
use super::wire::Wire;
use crate::scene::labels::Rect;

/// The number of ways to put the parts together: see [`arranged`].
const SHAPES: usize = 4;
/// The ratios of a ring's width to its height that are tried.
const ASPECTS: [f64; 5] = [0.8, 1.0, 1.3, 1.7, 2.3];
/// The room at the stage's edge, where crowns and tags stand.
const MARGIN: Point = (6.0, 19.0);

/// A part of the stage, before it has a position.
#[derive(Clone)]
enum Block {
    Card(CardAreas),
    /// The ring's members, and the minimum radii that keep them apart.
    Ring(Vec<CardAreas>, Point),
    /// The grid's minimum and maximum size.
    Grid(Point, Point),
    Line {
        is_column: bool,
        parts: Vec<Block>,
    },
}

impl Cast {
    /// Lists the members of a cluster: replicas, or at least three workers that talk among themselves.
    pub fn ring(&self) -> Vec<NodeId> {
        let all = |kind| self.nodes().filter(|node| self.kind(*node) == kind).collect::<Vec<_>>();
        let (replicas, workers) = (all(Machine::Replica), all(Machine::Worker));
        let are_peers = workers.len() > 2 && self.longest_wire(&workers).is_some();
        match replicas.len() {
            _ if self.formation == Formation::Chain => Vec::new(),
            2.. => replicas,
            _ if are_peers => workers,
            _ => Vec::new(),
        }
    }
}

/// Returns the point on the unit circle at a fraction of a turn, clockwise from the top.
fn at_turn(share: f64) -> Point {
    let (sin, cos) = (share * TAU).sin_cos();
    (sin, -cos)
}

fn corners(count: usize) -> impl Iterator<Item = Point> {
    (0..count).map(move |nth| at_turn(nth as f64 / count as f64))
}

/// Returns the width and height spanned by `count` evenly spaced points on the unit circle.
fn span(count: usize) -> Point {
    (2.0 * most(corners(count).map(|it| it.0)), 1.0 + most(corners(count).map(|it| it.1)))
}

impl Block {
    fn ring(members: Vec<CardAreas>, aspect: f64) -> Block {
        let CardAreas { card, is_round, .. } = members[0];
        // A small ring needs wider gaps, as most of its traffic is between neighbours.
        let gap = match (is_round, members.len()) {
            (true, ..=4) => (84.0, 22.0),
            (true, _) => (18.0, 4.0),
            (false, ..=4) => (64.0, 34.0),
            (false, _) => (24.0, 16.0),
        };
        let all: Vec<Point> = corners(members.len()).collect();
        let apart = |one: Point, other: Point| {
            let wide = (card.w + gap.0) / ((one.0 - other.0).abs() * aspect);
            wide.min((card.h + gap.1) / (one.1 - other.1).abs())
        };
        let radius = most(
            (1..all.len())
                .flat_map(|nth| all[..nth].iter().map(move |it| (nth, *it)))
                .map(|(nth, other)| apart(all[nth], other)),
        );
        Block::Ring(members, (radius * aspect, radius))
    }

    fn line(is_column: bool, parts: impl IntoIterator<Item = Block>) -> Block {
        Block::Line { is_column, parts: parts.into_iter().filter(|it| it.size().0 > 0.0).collect() }
    }

    const fn gap(is_column: bool) -> f64 {
        if is_column { 16.0 } else { 12.0 }
    }

    fn size(&self) -> Point {
        match self {
            Block::Card(place) => (place.card.w, place.card.h),
            Block::Ring(members, radii) => {
                let (card, span) = (members[0].card, span(members.len()));
                (span.0 * radii.0 + card.w, span.1 * radii.1 + card.h)
            }
            Block::Grid(least, _) => *least,
            Block::Line { is_column, parts } => {
                let sizes: Vec<_> = parts.iter().map(|it| turned(*is_column, it.size())).collect();
                let gaps = Block::gap(*is_column) * sizes.len().saturating_sub(1) as f64;
                let length = sizes.iter().map(|it| it.0).sum::<f64>() + gaps;
                turned(*is_column, (length, most(sizes.iter().map(|it| it.1))))
            }
        }
    }

    /// Returns the block's weight when spare room is distributed.
    fn weight(&self) -> f64 {
        match self {
            Block::Card(_) => 1.0,
            Block::Ring(..) => 5.0,
            Block::Grid(..) => 3.0,
            Block::Line { parts, .. } => most(parts.iter().map(Block::weight)),
        }
    }

    fn put(&self, area: Rect, layout: &mut Layout) {
        let (x, y) = area.centre();
        let centred = |place: &CardAreas, (x, y): Point| {
            place.moved((x - place.card.w / 2.0, y - place.card.h / 2.0), 0)
        };
        match self {
            Block::Card(place) => layout.places.push(centred(place, (x, y))),
            Block::Ring(members, least) => {
                let (card, span) = (members[0].card, span(members.len()));
                let room = ((area.w - card.w) / span.0.max(0.1), (area.h - card.h) / span.1);
                // A small ring needs its width for the labels of its envelopes.
                let widest = if members[0].is_round && members.len() > 4 { 1.6 } else { 2.6 };
                let radii = (
                    room.0.min(least.0.max(widest * room.1)),
                    room.1.min(least.1.max(1.1 * room.0)),
                );
                layout.centre = (x, y + radii.1 * (1.0 - span.1 / 2.0));
                layout.radii = radii;
                for (nth, place) in members.iter().enumerate() {
                    let at = layout.on_ring(nth as f64 / members.len() as f64, 1.0);
                    layout.places.push(centred(place, at));
                    layout.ring.push(place.node);
                }
            }
            Block::Grid(_, largest) => {
                layout.grid =
                    Some(Rect::around((x, y), area.w.min(largest.0), area.h.min(largest.1)))
            }
            Block::Line { is_column, parts } => {
                let turn = |point| turned(*is_column, point);
                let ((mut along, across), room) = (turn((area.x, area.y)), turn((area.w, area.h)));
                let weights: f64 = parts.iter().map(Block::weight).sum();
                // A line that has only cards keeps them together, in the middle.
                let all_spare = room.0 - turn(self.size()).0;
                let spare = if self.weight() > 1.0 { all_spare } else { all_spare.min(50.0) };
                along += (all_spare - spare) / 2.0;
                for part in parts {
                    let length = turn(part.size()).0 + spare * part.weight() / weights;
                    let ((x, y), (w, h)) = (turn((along, across)), turn((length, room.1)));
                    part.put(Rect { x, y, w, h }, layout);
                    along += length + Block::gap(*is_column);
                }
            }
        }
    }
}

/// Puts the parts together in one of the [`SHAPES`]. `width` is the cards' index into `WIDTHS`.
fn arranged(cast: &Cast, shape: usize, width: usize, aspect: f64) -> Block {
    let members = cast.ring();
    let is_round = members.iter().all(|node| cast.needs[node.index()].is_only_a_log());
    let member = |node: &NodeId| match is_round {
        true => CardAreas::round(*node),
        false => CardAreas::sized(cast, &members, *node, width + 1, false),
    };
    let ring = Block::ring(members.iter().map(member).collect(), aspect);
    let rest = cast.on_stage().into_iter().filter(|node| !members.contains(node));
    let (mut customers, others): (Vec<_>, Vec<_>) = rest.partition(|node| cast.is_customer(*node));
    // Below the grid, the gateways stand nearest to the ring.
    if shape == 1 {
        sorted::sort_by_key(&mut customers, |node| cast.kind(*node) == Machine::Phone);
    }
    let cards = |is_column, nodes: &[NodeId], width| {
        let card =
            |node: &NodeId| Block::Card(CardAreas::sized(cast, &[*node], *node, width, false));
        Block::line(is_column, nodes.iter().map(card))
    };
    let customers = |is_column| cards(is_column, &customers, width);
    let others = |is_column| cards(is_column, &others, width + 1);
    let (least, largest) = grid::sizes(cast);
    let (row, column, grid) = (false, true, Block::Grid(least, largest));
    match shape {
        0 => Block::line(row, [customers(column), ring, others(column), grid]),
        1 => Block::line(row, [others(column), ring, Block::line(column, [grid, customers(row)])]),
        2 => {
            Block::line(column, [Block::line(row, [customers(column), ring, others(column)]), grid])
        }
        _ => Block::line(column, [Block::line(row, [customers(row), others(row)]), ring, grid]),
    }
}

impl Layout {
    /// Lays a cluster out in a window. Uses the shape `kept` if given, and otherwise the best shape.
    #[inline(never)]
    pub(super) fn of_ring(cast: &Cast, room: Point, kept: Option<usize>) -> Layout {
        let mut best = (0.0, 0.0, 0, Block::line(false, []));
        for shape in kept.map_or(0..SHAPES, |shape| shape..shape + 1) {
            // Texts shrink on the narrowest cards.
            for (width, merit) in [(3, 1.0), (2, 0.95), (1, 0.88)] {
                for aspect in ASPECTS {
                    let block = arranged(cast, shape, width, aspect);
                    let (w, h) = block.size();
                    let zoom = (room.0 / (w + 2.0 * MARGIN.0)).min(room.1 / (h + 2.0 * MARGIN.1));
                    let merit =
                        merit * zoom.min(AMPLE_ZOOM) + zoom / 100.0 + f64::from(zoom >= LEAST_ZOOM);
                    if merit > best.0 {
                        best = (merit, zoom, shape, block);
                    }
                }
            }
        }
        let (_, zoom, shape, block) = best;
        let zoom = zoom_within(zoom);
        let size = (room.0 / zoom, room.1 / zoom);
        let mut layout = Layout { size, zoom, shape, ..Layout::default() };
        let (w, h) = (size.0 - 2.0 * MARGIN.0, size.1 - 2.0 * MARGIN.1);
        block.put(Rect { x: MARGIN.0, y: MARGIN.1, w, h }, &mut layout);
        for (nth, one) in layout.places.iter().enumerate() {
            for other in layout.places[..nth].iter().filter(|it| cast.is_wired(it.node, one.node)) {
                let is_spoke = cast.is_customer(one.node) != cast.is_customer(other.node);
                layout
                    .wires
                    .push(Wire::straight(other, one, is_spoke).avoiding(&layout.places, size));
            }
        }
        layout
    }

    /// Returns the point at the fraction `turn` around the ring, and at `out` times its radii from the centre.
    pub(super) fn on_ring(&self, turn: f64, out: f64) -> Point {
        let (x, y) = at_turn(turn);
        (self.centre.0 + x * out * self.radii.0, self.centre.1 + y * out * self.radii.1)
    }
}
