//! A compact representation of a world, for the timed search and for random runs.
//!
//! Millions of worlds consist of only a few thousand node states. They differ in how these are combined, and in the
//! timers' remaining times. So node states and messages are interned (as in SPIN's collapse mode), and times are stored
//! separately. The kernel computes a node's response to an input only once (as in LTSmin's transition cache).
//!
//! Only time and the network's queues are reimplemented here. `tests.rs` compares them with the kernel, and the kernel
//! replays every counterexample.

mod interner;
mod memo;
mod quiescence;
mod slow;
mod step;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod verdicts;

use faultline_arenas::actor::{System, World};
use faultline_kernel::{
    Action, Countdown, Disk, Flight, InFlight, Life, Node, NodeId, NodeOf, Rate, Span, Step,
};

use super::bounds::Budget;
use super::state::{HELD, SearchState, is_held};
use crate::run::slow::Slow;

pub(super) use memo::Memo;

// The flags of a node.
pub(super) const PAUSED: u8 = 1;
pub(super) const DOWN: u8 = 2;
pub(super) const ABOUT_TO_CRASH: u8 = 4;
pub(super) const SKEWED: u8 = 8;
const DATED: u8 = 16;

/// An interned node state, which excludes the remaining times of the node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PackedNode {
    hash: u64,
    number: u32,
    timers: u16,
    flags: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Timer {
    left: Countdown,
    nth: u16,
    rate: Rate,
    node: NodeId,
    is_up: bool,
}

impl Timer {
    fn all(id: NodeId, node: &NodeOf<System>) -> impl Iterator<Item = Timer> {
        let (rate, is_up) = (node.rate, node.life.is_up());
        let all = node.life.process().into_iter().flat_map(|it| it.timers.values());
        (0..).zip(all).map(move |(nth, &left)| Timer { left, nth, rate, node: id, is_up })
    }
}

/// An interned message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PackedMessage {
    pub(super) remaining: Span,
    hash: u64,
    number: u32,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    is_fifo: bool,
    is_dated: bool,
}

impl PackedMessage {
    #[inline]
    fn link(&self) -> u16 {
        u16::from(self.from.0) << 8 | u16::from(self.to.0)
    }
}

/// A compact [`SearchState`]. Its indices are valid only in the [`Memo`] that created it.
#[derive(Clone, Debug)]
pub(super) struct Packed {
    nodes: Vec<PackedNode>,
    /// The timers of all nodes, sorted by node.
    timers: Vec<Timer>,
    /// The messages in flight, sorted by link and then by position on the link.
    pub(super) flights: Vec<PackedMessage>,
    pub(super) cuts: Vec<(NodeId, NodeId)>,
    /// The wire that the search has slowed down. Its delay is zero once it is fast again.
    pub(super) slow: Option<Slow>,
    /// The commands that were not given yet.
    pub(super) open: Vec<u16>,
    /// The union of all nodes' flags.
    pub(super) flags: u8,
    pub(super) budget: Budget,
}

impl Packed {
    pub(super) fn of(SearchState { world, budget }: &SearchState, memo: &mut Memo) -> Packed {
        let nodes: Vec<_> =
            world.nodes().map(|(id, node)| memo.pack_node(id, node.clone())).collect();
        let commands = (0..).take(world.protocol().commands.len());
        Packed {
            flags: nodes.iter().fold(0, |all, it| all | it.flags),
            nodes,
            timers: world.nodes().flat_map(|(id, node)| Timer::all(id, node)).collect(),
            flights: (world.network().flights())
                .map(|(at, it)| memo.pack_message((at.from, at.to), it.remaining, &it.message))
                .collect(),
            cuts: world.network().cuts().collect(),
            slow: None,
            open: commands.filter(|nth| !world.was_given(*nth)).collect(),
            budget: *budget,
        }
    }

    pub(super) fn unpack(&self, memo: &Memo) -> SearchState {
        let nodes = self.node_ids().map(|id| self.node(id, memo)).collect();
        SearchState { world: self.assemble(nodes, self.flights.iter(), memo), budget: self.budget }
    }

    /// Unpacks only what a step of the node `stepping` depends on. The other nodes are marked as down, which is
    /// cheaper.
    fn unpack_for(&self, stepping: NodeId, memo: &Memo) -> World {
        let node = |id| match self.node_with_zeroed_timers(id, memo) {
            _ if id == stepping => self.node(id, memo),
            Node { disk, rate, .. } => {
                Node { life: Life::Down, disk: Disk::new(disk.read().clone()), rate: *rate }
            }
        };
        let flights = self.flights.iter().filter(|flight| flight.to == stepping);
        self.assemble(self.node_ids().map(node).collect(), flights, memo)
    }

    fn assemble<'p>(
        &self,
        nodes: Vec<NodeOf<System>>,
        flights: impl Iterator<Item = &'p PackedMessage>,
        memo: &Memo,
    ) -> World {
        let flights = flights.map(|it| {
            let (_, message) = memo.messages.get(it.number).clone();
            (it.from, it.to, Flight { remaining: it.remaining, message })
        });
        memo.start.with_parts(nodes, flights, &self.cuts, &self.open)
    }

    pub(super) fn node_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes.len() as u8).map(NodeId)
    }

    /// Returns a node with all its timers at zero.
    pub(super) fn node_with_zeroed_timers<'m>(
        &self,
        id: NodeId,
        memo: &'m Memo,
    ) -> &'m NodeOf<System> {
        &memo.nodes.get(self.nodes[id.index()].number).1
    }

    fn node(&self, id: NodeId, memo: &Memo) -> NodeOf<System> {
        let mut node = self.node_with_zeroed_timers(id, memo).clone();
        node.timers_mut().zip(self.timers_of(id)).for_each(|(left, timer)| *left = timer.left);
        node
    }

    /// Copies `other` into this world, reusing the allocations.
    pub(super) fn copy_from(&mut self, other: &Packed) {
        self.nodes.clone_from(&other.nodes);
        self.timers.clone_from(&other.timers);
        self.flights.clone_from(&other.flights);
        self.cuts.clone_from(&other.cuts);
        self.open.clone_from(&other.open);
        self.slow = other.slow;
        self.flags = other.flags;
        self.budget = other.budget;
    }

    pub(super) fn bytes(&self) -> usize {
        let rows =
            size_of_val(&*self.nodes) + size_of_val(&*self.timers) + size_of_val(&*self.flights);
        size_of::<Packed>() + rows + 3 * 16
    }

    #[inline]
    fn first_timer(&self, id: NodeId) -> usize {
        self.nodes[..id.index()].iter().map(|it| usize::from(it.timers)).sum()
    }

    #[inline]
    fn timers_of(&self, id: NodeId) -> &[Timer] {
        &self.timers[self.first_timer(id)..][..self.nodes[id.index()].timers.into()]
    }

    /// Tells whether a node has any of these flags.
    #[inline]
    pub(super) fn is(&self, id: NodeId, flags: u8) -> bool {
        self.nodes[id.index()].flags & flags != 0
    }

    /// Tells whether a message would be lost on arrival.
    #[inline]
    pub(super) fn is_lost(&self, at: InFlight) -> bool {
        self.is(at.to, DOWN) || self.cuts.contains(&(at.from, at.to))
    }

    /// Lists the messages that could arrive.
    #[inline]
    pub(super) fn deliverable(&self) -> impl Iterator<Item = (InFlight, &PackedMessage)> {
        let (mut link, mut nth) = (None, 0);
        self.flights.iter().filter_map(move |flight| {
            nth = if link.replace(flight.link()) == Some(flight.link()) { nth + 1 } else { 0 };
            let PackedMessage { from, to, .. } = *flight;
            let waits = flight.is_fifo && (nth > 0 || self.cuts.contains(&(from, to)));
            (!waits && !self.is(to, PAUSED)).then_some((InFlight { from, to, nth }, flight))
        })
    }

    /// Returns the next step if nobody interferes, as [`World::ordinary_step`] does.
    #[inline]
    pub(super) fn ordinary_step(&self) -> Option<Step> {
        const NEVER: Span = Span::us(u64::MAX);
        let mut next = Step { wait: NEVER, action: Action::Elapse };
        for (at, flight) in self.deliverable() {
            if flight.remaining < next.wait {
                next = Step { wait: flight.remaining, action: Action::Deliver(at) };
            }
        }
        // Dividing by a constant is much faster.
        let is_skewed = self.flags & SKEWED != 0;
        for it in &self.timers {
            let wait = if is_skewed { it.left.due_in(it.rate) } else { it.left.local() };
            if wait < next.wait && it.is_up {
                next = Step { wait, action: Action::Fire { node: it.node, timer: it.nth } };
            }
        }
        (next.wait < NEVER).then_some(next)
    }

    /// Lists the actions that fire the running nodes' timers that are due in at most `within`.
    pub(super) fn timers_due(&self, within: Span) -> impl Iterator<Item = Action> {
        let due =
            self.timers.iter().filter(move |it| it.is_up && it.left.due_in(it.rate) <= within);
        due.map(|it| Action::Fire { node: it.node, timer: it.nth })
    }

    /// Hashes the state, except for the adversary's remaining time. The result is the same on every thread.
    ///
    /// The remaining time of a delayed message is ignored too, and so are its copies on a slow wire. Otherwise nodes that
    /// retry for ever would never repeat a state.
    #[inline]
    pub(super) fn fingerprint(&self, memo: &mut Memo) -> u128 {
        let (faults, kinds) = self.budget.faults();
        let lengths = (self.cuts.len() as u64) << 32 | (self.open.len() as u64) << 8;
        let words = &mut memo.spare_words;
        words.clear();
        words.extend([lengths | u64::from(faults), kinds].map(u64::to_le_bytes));
        words.extend(self.nodes.iter().map(|it| it.hash.to_le_bytes()));
        words.extend(self.timers.iter().map(|it| it.left.as_ns().to_le_bytes()));
        words.extend(self.cuts.iter().map(|(from, to)| [from.0, to.0, 0, 0, 0, 0, 0, 0]));
        words.extend(self.open.iter().map(|nth| u64::from(*nth).to_le_bytes()));
        if let Some(Slow { from, to, by }) = self.slow_wire() {
            words.push((by.as_us() << 16 | u64::from(from.0) << 8 | u64::from(to.0)).to_le_bytes());
        }
        let first_flight = words.len();
        for flight in &self.flights {
            let remaining = if is_held(flight.remaining) { HELD } else { flight.remaining };
            let place = remaining.as_us() << 16 | u64::from(flight.link());
            let pair = [place, flight.hash].map(u64::to_le_bytes);
            let is_copy = self.slow.is_some()
                && remaining == HELD
                && words[first_flight..].as_chunks().0.contains(&pair);
            if !is_copy {
                words.extend(pair);
            }
        }
        xxhash_rust::xxh3::xxh3_128(words.as_flattened())
    }
}
