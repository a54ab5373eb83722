//! Places the cards in a window. Tiers are columns or rows, and a card's content is below or beside its head.
//! The arrangement that can be drawn largest wins.
//!
//! The tiers and their direction are chosen once for a width of the stage, and stay the same across questions, faults
//! and cures, as long as they can be read: see [`Layout::rearranged`].
//! A cluster has a [ring](super::ring) instead of tiers.

use faultline_kernel::NodeId;

use super::brief::LEAST_ZOOM;
use super::damage::OVERHANG;
use super::needs::{Cast, WIDTHS};
use super::pen::{NEXT_LINE, Point};
use super::tiers::Tiers;
use super::wire::Wire;
use crate::scene::labels::Rect;

/// Indices into [`WIDTHS`].
const NARROW: usize = 2;
const MEDIUM: usize = 4;
const WIDE: usize = 5;
/// The width index for the head of a flat card. Such a card has its disk, or else its memory, beside its head.
const SIDE: usize = 3;
const MOST_ZOOM: f64 = 2.6;
/// The zoom up to which larger labels matter more than roomy cards.
pub(super) const AMPLE_ZOOM: f64 = 1.6;
/// The minimum width of a row. Below it, texts would shrink by more than the zoom gains.
const NARROWEST_ROW: f64 = 390.0;
/// The row width above which wires run at a shallow angle, and need a larger gap.
const BROAD_ROW: f64 = 640.0;
/// The height of a card's head.
const HEAD: f64 = 46.0;
/// The heights that a memory and a disk have beyond their content.
pub(super) const MEMORY_PADDING: f64 = 5.0;
pub(super) const DISK_PADDING: f64 = 16.0;
/// The height by which tags stand out above a card.
const TAGS: f64 = 18.0;
/// The factor by which legibility must improve for cards to change their shapes.
const WORTH_RESHAPING: f64 = 1.15;
/// The value of `WORTH_RESHAPING` for a run that is shown only briefly, such as a fix's run.
const WORTH_RESHAPING_BRIEFLY: f64 = 1.5;

/// The areas of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CardAreas {
    pub node: NodeId,
    pub card: Rect,
    pub(super) head: Rect,
    pub(super) memory: Rect,
    pub(super) disk: Option<Rect>,
    pub(super) tier: usize,
    /// Whether the card is a disc with a line of text below it.
    pub(super) is_round: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The window in the drawing's own units.
    pub size: Point,
    /// The number of pixels per unit.
    pub(super) zoom: f64,
    /// Whether cards may be too low for their content.
    pub(super) is_brief: bool,
    pub places: Vec<CardAreas>,
    pub wires: Vec<Wire>,
    /// Whether tiers are rows, as on a phone.
    pub(super) in_rows: bool,
    /// The names of the machines in each tier.
    pub(super) tiers: Vec<Vec<String>>,
    /// The members of a cluster, clockwise from the top. Empty where there are tiers.
    pub ring: Vec<NodeId>,
    pub(super) centre: Point,
    pub(super) radii: Point,
    /// The arrangement of the ring and the other parts.
    pub(super) shape: usize,
    /// The area of the replicas' logs.
    pub grid: Option<Rect>,
}

/// Cards that have their sizes, and no positions yet.
struct Arrangement {
    tiers: Vec<Tier>,
    in_rows: bool,
    /// The legibility at full size, where 1 is ideal.
    merit: f64,
}

struct Tier {
    cards: Vec<CardAreas>,
    /// The minimum gap between the tier's cards. `bow` is the room after the tier for wires between these cards.
    between: f64,
    bow: f64,
    /// The largest number of wires on any of the tier's cards.
    fan: usize,
}

impl CardAreas {
    /// Sizes a card at the origin, as large as the largest card of its kind in the tier. `width` indexes `WIDTHS`.
    pub(super) fn sized(
        cast: &Cast,
        tier: &[NodeId],
        node: NodeId,
        width: usize,
        is_flat: bool,
    ) -> CardAreas {
        let [memory, disk] = heights(cast, tier, node, width);
        let padded = |h: f64, by: f64| if h > 0.0 { h + by } else { 0.0 };
        let area = |x, y, w, h| Rect { x, y, w, h };
        let (w, side, disk) = (WIDTHS[width], WIDTHS[SIDE], padded(disk, DISK_PADDING));
        let (head, memory, disk) = if !is_flat {
            let (head, memory) = ((32.0 + w / 10.0).min(HEAD), padded(memory, MEMORY_PADDING));
            (area(0.0, 0.0, w, head), area(0.0, head, w, memory), area(0.0, head + memory, w, disk))
        } else if disk > 0.0 {
            let memory = padded(heights(cast, tier, node, SIDE)[0], MEMORY_PADDING);
            (
                area(0.0, 0.0, side, HEAD),
                area(0.0, HEAD, side, memory),
                area(side, 0.0, w, disk.max(HEAD + memory)),
            )
        } else {
            let (w, h) = (if memory > 0.0 { w } else { 0.0 }, (memory + 13.0).max(HEAD));
            let top = (h - memory) / 2.0 + 1.5;
            (area(0.0, 0.0, side, h.min(80.0)), area(side, top, w, h - top), area(side, h, w, 0.0))
        };
        let card = area(0.0, 0.0, disk.x + disk.w, disk.y + disk.h);
        CardAreas {
            node,
            card,
            head,
            memory,
            disk: (disk.h > 0.0).then_some(disk),
            tier: 0,
            is_round: false,
        }
    }

    /// Sizes a disc at the origin. The disc is its head.
    pub(super) fn round(node: NodeId) -> CardAreas {
        let card = Rect { x: 0.0, y: 0.0, w: 88.0, h: 96.0 };
        let head = Rect { x: 6.0, w: 76.0, h: 76.0, ..card };
        let memory = Rect { y: 78.0, h: 18.0, ..card };
        CardAreas { node, card, head, memory, disk: None, tier: 0, is_round: true }
    }

    pub(super) fn moved(self, (x, y): Point, tier: usize) -> CardAreas {
        let moved = |rect: Rect| Rect { x: rect.x + x.round(), y: rect.y + y.round(), ..rect };
        CardAreas {
            card: moved(self.card),
            head: moved(self.head),
            memory: moved(self.memory),
            disk: self.disk.map(moved),
            tier,
            ..self
        }
    }
}

fn heights(cast: &Cast, tier: &[NodeId], node: NodeId, width: usize) -> [f64; 2] {
    let kin = tier.iter().filter(|it| cast.kind(**it) == cast.kind(node));
    [0, 1].map(|part| most(kin.clone().map(|it| cast.needs[it.index()].heights[width][part])))
}

/// Returns the index of the preferred width for a tier's cards: wide for logs, and narrow for customers.
fn widest(cast: &Cast, tier: &[NodeId], usual: usize) -> usize {
    match tier.iter().map(|it| cast.needs[it.index()].cells).max() {
        Some(1..=3) => WIDE + 1,
        Some(4..) => WIDE + 2,
        _ if tier.iter().all(|node| cast.is_customer(*node)) => SIDE,
        _ => usual,
    }
}

pub(super) fn most(values: impl Iterator<Item = f64>) -> f64 {
    values.fold(0.0, f64::max)
}

/// Chooses the zoom, given the largest that fits. Once labels are large, spare room goes to the wires first.
pub(super) fn zoom_within(largest: f64) -> f64 {
    largest.min((0.88 * largest).clamp(AMPLE_ZOOM, MOST_ZOOM))
}

/// Turns `(x, y)` into `(along, across)` and back. Along runs from the customer to the money, across through a tier.
pub(super) fn turned(in_rows: bool, (x, y): Point) -> Point {
    if in_rows { (y, x) } else { (x, y) }
}

impl Tier {
    fn of(cast: &Cast, nodes: &[NodeId], width: usize, is_flat: bool, in_rows: bool) -> Tier {
        let cards =
            nodes.iter().map(|it| CardAreas::sized(cast, nodes, *it, width, is_flat)).collect();
        let (between, bow) = match cast.longest_wire(nodes) {
            Some(1) if in_rows && width >= WIDE => (Wire::SHORTEST, 0.0),
            Some(apart) if in_rows && width >= WIDE => {
                (Wire::SHORTEST, Wire::bow(apart, true) * 0.75)
            }
            Some(apart) if in_rows => (7.0, Wire::bow(apart, true) * 0.75),
            None if in_rows => (7.0, 0.0),
            Some(1) => (48.0, 0.0),
            Some(apart) => (OVERHANG + 4.0, Wire::bow(apart, false) * 0.75 + 20.0),
            None => (OVERHANG + 4.0, 0.0),
        };
        let fans =
            nodes.iter().map(|node| cast.nodes().filter(|other| cast.talks(*node, *other)).count());
        Tier { cards, between, bow, fan: fans.max().unwrap_or(0) }
    }
}

impl Arrangement {
    /// Lists the arrangements of tiers that may suit a window.
    fn all(cast: &Cast, tiers: &Tiers, room: Point) -> Vec<Arrangement> {
        let mut all = Vec::new();
        for more in [0.45, 0.6, 0.75, 0.9, 1.0, 1.0 / LEAST_ZOOM, 1.25, 1.5, 1.8, 2.4] {
            all.extend(
                [WIDE, MEDIUM, SIDE].map(|usual| Self::columns(cast, tiers, usual, room.1 * more)),
            );
            let width = (room.0 * more).max(room.0.min(NARROWEST_ROW));
            all.extend([false, true].map(|flat| Self::rows(cast, tiers, width, flat)));
        }
        all
    }

    /// Arranges tiers as columns. A column that would be taller than `highest` gets flat cards.
    fn columns(cast: &Cast, tiers: &Tiers, usual: usize, highest: f64) -> Arrangement {
        let mut merit = match usual {
            WIDE => 1.0,
            MEDIUM => 0.96,
            _ => 0.88,
        };
        let tier = |nodes: &Vec<NodeId>| {
            let upright = Tier::of(cast, nodes, widest(cast, nodes, usual), false, false);
            if upright.cards.iter().map(|it| it.card.h + upright.between).sum::<f64>() <= highest {
                return upright;
            }
            merit *= 0.96;
            let height =
                |width| nodes.iter().flat_map(|it| heights(cast, nodes, *it, width)).sum::<f64>();
            let wide = widest(cast, nodes, MEDIUM);
            Tier::of(
                cast,
                nodes,
                if height(NARROW) < height(wide) { NARROW } else { wide },
                true,
                false,
            )
        };
        Arrangement { tiers: tiers.iter().map(tier).collect(), in_rows: false, merit }
    }

    /// Arranges tiers as rows of this width.
    fn rows(cast: &Cast, tiers: &Tiers, width: f64, may_be_flat: bool) -> Arrangement {
        let mut merit = if may_be_flat { 0.79 } else { 0.8 };
        let tier = |nodes: &Vec<NodeId>| {
            let each = (width - 5.5) / nodes.len() as f64 - 7.0;
            let is_flat = may_be_flat && each >= WIDTHS[SIDE] + WIDTHS[MEDIUM];
            let room = if is_flat { each - WIDTHS[SIDE] } else { each };
            let width =
                (0..=widest(cast, nodes, WIDE)).rfind(|it| WIDTHS[*it] <= room).unwrap_or(0);
            // Texts shrink on the narrowest cards.
            merit *= [0.84, 0.92].get(width).unwrap_or(&1.0);
            Tier::of(cast, nodes, width, is_flat, true)
        };
        Arrangement { tiers: tiers.iter().map(tier).collect(), in_rows: true, merit }
    }

    fn extent(&self, place: &CardAreas) -> Point {
        turned(self.in_rows, (place.card.w, place.card.h))
    }

    fn depth(&self, tier: &Tier) -> f64 {
        most(tier.cards.iter().map(|it| self.extent(it).0))
    }

    fn breadth(&self, tier: &Tier, between: f64) -> f64 {
        tier.cards.iter().map(|it| self.extent(it).1 + between).sum::<f64>() - between
    }

    /// Returns the least room after a tier: enough for an envelope, and more for a broadcast.
    fn gap(&self, nth: usize) -> f64 {
        let fanned = 14.0 * (self.tiers[nth].fan.clamp(4, 7) - 4) as f64;
        let wires = if nth + 1 == self.tiers.len() {
            0.0
        } else if self.in_rows {
            let is_broad = self.tiers.iter().any(|tier| self.breadth(tier, 0.0) > BROAD_ROW);
            fanned + if is_broad { 58.0 } else { TAGS + OVERHANG + 2.0 }
        } else {
            124.0 + fanned
        };
        (self.tiers[nth].bow + wires / 3.0).max(wires)
    }

    fn length(&self) -> f64 {
        self.tiers.iter().enumerate().map(|(nth, tier)| self.depth(tier) + self.gap(nth)).sum()
    }

    fn zoom(&self, room: Point) -> f64 {
        let breadth = most(self.tiers.iter().map(|tier| self.breadth(tier, tier.between)));
        let (w, h) = turned(self.in_rows, (self.length(), breadth));
        (room.0 / (w + if self.in_rows { 12.0 } else { 32.0 })).min(room.1 / (h + TAGS + OVERHANG))
    }

    /// Spreads the cards over a window of this size.
    fn spread(&self, size: Point) -> Vec<CardAreas> {
        let (length, breadth) = turned(self.in_rows, size);
        let gaps = self.tiers.len().saturating_sub(1) as f64;
        let extra = ((length - self.length() - 48.0) / gaps.max(1.0))
            .clamp(0.0, if self.in_rows { 50.0 } else { 130.0 });
        let mut along = (length - self.length() - extra * gaps) / 2.0;
        let mut places = Vec::new();
        for (nth, tier) in self.tiers.iter().enumerate() {
            let free = (breadth - self.breadth(tier, 0.0)) / (tier.cards.len() as f64 + 1.0);
            let between = free.clamp(tier.between, 90.0);
            let mut across = (breadth - self.breadth(tier, between)) / 2.0;
            for card in &tier.cards {
                let (deep, wide) = self.extent(card);
                // Align the cards of the outer tiers towards their wires.
                let inset = (self.depth(tier) - deep) * (1.0 - nth as f64 / gaps.max(1.0));
                places.push(card.moved(turned(self.in_rows, (along + inset, across)), nth));
                across += wide + between;
            }
            along += self.depth(tier) + self.gap(nth) + extra;
        }
        places
    }
}

impl Layout {
    /// Lays the machines out in a window of `room` pixels.
    pub fn of(cast: &Cast, room: Point) -> Layout {
        Layout::legible(cast, &|cast| Layout::largest(cast, room)).or_in_more_tiers(cast, room)
    }

    /// Parts the machines of a kind, if their tier is too full to be read, and the window has room for a further tier.
    fn or_in_more_tiers(self, cast: &Cast, room: Point) -> Layout {
        if self.zoom >= LEAST_ZOOM || !self.ring.is_empty() {
            return self;
        }
        let tiers = cast.tiers(false);
        if tiers.len() <= self.tiers.len() {
            return self;
        }
        let parted = Layout::legible(cast, &|cast| {
            Layout::best(cast, &self.arrangements(cast, &tiers, room), room)
        });
        if parted.zoom >= LEAST_ZOOM { parted } else { self }
    }

    /// Lists the arrangements that have this layout's direction.
    fn arrangements(&self, cast: &Cast, tiers: &Tiers, room: Point) -> Vec<Arrangement> {
        let mut all = Arrangement::all(cast, tiers, room);
        all.retain(|arrangement| arrangement.in_rows == self.in_rows);
        all
    }

    fn largest(cast: &Cast, room: Point) -> Layout {
        if !cast.ring().is_empty() {
            return Layout::of_ring(cast, room, None);
        }
        let mut all = Vec::new();
        for (nth, tiers) in cast.tierings().iter().enumerate() {
            let first = all.len();
            all.extend(Arrangement::all(cast, tiers, room));
            if nth > 0 {
                for arrangement in &mut all[first..] {
                    arrangement.merit *= 0.88;
                }
            }
        }
        Layout::best(cast, &all, room)
    }

    /// Lays the machines out again, for other cards or another height, in the same direction and order.
    pub fn rearranged(&self, cast: &Cast, room: Point) -> Layout {
        self.reshaped_if_better_by(WORTH_RESHAPING, cast, room)
    }

    /// Rearranges for a run that is shown only briefly. Prefers shrinking the cards to changing their shapes.
    pub fn rearranged_briefly(&self, cast: &Cast, room: Point) -> Layout {
        self.reshaped_if_better_by(WORTH_RESHAPING_BRIEFLY, cast, room)
    }

    /// Rearranges with the card shapes that suit `room` best, ignoring the current shapes. Machines of a kind that
    /// were parted for lack of room join again.
    pub fn reshaped(&self, cast: &Cast, room: Point) -> Layout {
        let parted = cast.tiers(false);
        if parted.len() > cast.tiers(true).len() && cast.tiers_like(&self.tiers) == parted {
            return Layout::of(cast, room);
        }
        self.reshaped_if_better_by(1.0, cast, room)
    }

    fn reshaped_if_better_by(&self, factor: f64, cast: &Cast, room: Point) -> Layout {
        Layout::legible(cast, &|cast| self.in_same_order(factor, cast, room))
            .or_in_more_tiers(cast, room)
    }

    fn in_same_order(&self, factor: f64, cast: &Cast, room: Point) -> Layout {
        match cast.ring().len() {
            members if members != self.ring.len() => return Layout::largest(cast, room),
            1.. => return Layout::of_ring(cast, room, Some(self.shape)),
            0 => {}
        }
        let mut all = self.arrangements(cast, &cast.tiers_like(&self.tiers), room);
        let shape = |place: &CardAreas| (place.card.w, place.head.w);
        for arrangement in &mut all {
            let cards = arrangement.tiers.iter().flat_map(|tier| &tier.cards);
            if cards.map(shape).eq(self.places.iter().map(shape)) {
                arrangement.merit *= factor;
            }
        }
        Layout::best(cast, &all, room)
    }

    /// Lays some machines out in columns that stand close, in a drawing that just holds them.
    pub(super) fn close_up(cast: &Cast, columns: &[Vec<NodeId>], room: Point) -> Layout {
        const MARGIN: f64 = 7.0;
        const WIRES: f64 = 40.0;
        let count = columns.len() as f64;
        let is_narrow =
            room.0 < LEAST_ZOOM * (count * (WIDTHS[SIDE] + WIRES) - WIRES + 2.0 * MARGIN);
        // A narrow card's label takes two lines.
        let (shapes, second_line): (&[_], _) = match is_narrow {
            true => (&[(NARROW, false)], NEXT_LINE),
            false => (&[(MEDIUM, false), (SIDE, false), (SIDE, true)], 0.0),
        };
        let lay_out = |cast: &Cast, (width, is_flat): (usize, bool)| {
            let sized = |node: &NodeId| CardAreas::sized(cast, &[*node], *node, width, is_flat);
            let height = |nodes: &Vec<NodeId>| {
                nodes.iter().map(|node| sized(node).card.h + OVERHANG).sum::<f64>() + TAGS
            };
            let (mut places, mut x, whole) = (Vec::new(), MARGIN, most(columns.iter().map(height)));
            for (tier, nodes) in columns.iter().enumerate() {
                let mut y = (whole - height(nodes)) / 2.0 + TAGS;
                for place in nodes.iter().map(sized) {
                    places.push(place.moved((x, y), tier));
                    y += place.card.h + OVERHANG;
                }
                x += most(nodes.iter().map(|node| sized(node).card.w)) + WIRES;
            }
            let size = (x - WIRES + MARGIN, whole + second_line);
            let zoom = (room.0 / size.0).min(room.1 / size.1);
            Layout { size, zoom, places, is_brief: true, ..Layout::default() }
        };
        let mut layout = Layout::legible(cast, &|cast| {
            let all = shapes.iter().map(|shape| lay_out(cast, *shape));
            all.min_by_key(|layout| (-1e4 * layout.zoom.min(1.2)) as i32).unwrap_or_default()
        });
        layout.wires = layout.connect(cast);
        layout
    }

    fn best(cast: &Cast, all: &[Arrangement], room: Point) -> Layout {
        let best = all.iter().min_by_key(|arrangement| {
            let zoom = arrangement.zoom(room);
            (zoom < LEAST_ZOOM, (-1e4 * arrangement.merit * zoom.min(AMPLE_ZOOM)) as i32)
        });
        let Some(best) = best else { return Layout::default() };
        let zoom = zoom_within(best.zoom(room));
        let size = (room.0 / zoom, room.1 / zoom);
        let name = |place: &CardAreas| cast.names[place.node.index()].clone();
        let tiers = best.tiers.iter().map(|tier| tier.cards.iter().map(name).collect()).collect();
        let mut layout = Layout {
            size,
            zoom,
            places: best.spread(size),
            in_rows: best.in_rows,
            tiers,
            ..Layout::default()
        };
        layout.wires = layout.connect(cast);
        layout
    }

    pub fn place(&self, node: NodeId) -> Option<&CardAreas> {
        self.places.iter().find(|it| it.node == node)
    }
}
