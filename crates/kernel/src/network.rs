//! The network: messages in flight, and links that are cut.

use litemap::LiteMap;

use crate::node::NodeId;
use crate::size::{Shared, row};
use crate::time::{Dated, Rate, Span};

/// The behaviour of a link in one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Link {
    /// The order in which messages arrive.
    pub delivery: Delivery,
    /// The shortest and the longest time that a message takes.
    pub latency: (Span, Span),
}

/// Whether messages of a link may overtake each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// A TCP connection: messages arrive in the order of sending, and only once. While the link is cut
    /// they wait, as TCP would retransmit them.
    Fifo,
    /// Datagrams, or a new connection for each request: messages can overtake each other and arrive
    /// twice, and are lost at a cut.
    Unordered,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Flight<M> {
    pub remaining: Span,
    pub message: M,
}

/// A message's position: the `nth` (from 0) of those from one node to another.
///
/// A [`Delivery::Fifo`] link counts in the order of sending, an unordered one in the order of arrival,
/// with ties in the order of sending. Messages have no ids of their own: those would tell equal worlds
/// apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InFlight {
    pub from: NodeId,
    pub to: NodeId,
    pub nth: u16,
}

impl InFlight {
    /// Returns a position that stands for every message of a link. Delaying it does not change the world, but tells the
    /// director (the scheduler) to slow down the link.
    pub const fn every(from: NodeId, to: NodeId) -> InFlight {
        InFlight { from, to, nth: u16::MAX }
    }

    pub const fn is_every(self) -> bool {
        self.nth == u16::MAX
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Network<M> {
    /// The messages in flight, by sender and receiver. Empty queues are removed.
    links: LiteMap<(NodeId, NodeId), Vec<Flight<M>>>,
    /// The sender and receiver of each cut link, in sorted order.
    cuts: Vec<(NodeId, NodeId)>,
}

impl<M> Network<M> {
    pub(super) fn new() -> Network<M> {
        Network { links: LiteMap::new(), cuts: Vec::new() }
    }

    pub fn flights(&self) -> impl Iterator<Item = (InFlight, &Flight<M>)> {
        self.links.iter().flat_map(|(&(from, to), queue)| {
            (0..).zip(queue).map(move |(nth, flight)| (InFlight { from, to, nth }, flight))
        })
    }

    pub fn get(&self, at: InFlight) -> Option<&Flight<M>> {
        self.links.get(&(at.from, at.to))?.get(usize::from(at.nth))
    }

    /// Estimates the network's heap memory.
    pub(super) fn bytes(&self) -> usize
    where
        M: Shared,
    {
        let queue = |queue: &Vec<Flight<M>>| {
            let messages = queue.iter().map(|flight| flight.message.share());
            row::<Flight<M>>(queue.len()) + messages.sum::<usize>()
        };
        row::<((NodeId, NodeId), Vec<Flight<M>>)>(self.links.len())
            + row::<(NodeId, NodeId)>(self.cuts.len())
            + self.links.values().map(queue).sum::<usize>()
    }

    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.binary_search(&(from, to)).is_ok()
    }

    pub fn cuts(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.cuts.iter().copied()
    }

    /// Cuts a link. Returns `false` if it was already cut.
    pub(super) fn cut(&mut self, from: NodeId, to: NodeId) -> bool {
        let place = self.cuts.binary_search(&(from, to));
        if let Err(place) = place {
            self.cuts.insert(place, (from, to));
        }
        place.is_err()
    }

    /// Heals a link. Returns `false` if it was not cut.
    pub(super) fn heal(&mut self, from: NodeId, to: NodeId) -> bool {
        let place = self.cuts.binary_search(&(from, to));
        if let Ok(place) = place {
            self.cuts.remove(place);
        }
        place.is_ok()
    }

    /// Adds a message to a link, and returns its position.
    pub(super) fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        mut flight: Flight<M>,
        delivery: Delivery,
    ) -> InFlight {
        let queue = self.links.entry((from, to)).or_default();
        let nth = match delivery {
            Delivery::Fifo => {
                if let Some(last) = queue.last() {
                    flight.remaining = flight.remaining.max(last.remaining);
                }
                queue.len()
            }
            Delivery::Unordered => {
                queue.partition_point(|other| other.remaining <= flight.remaining)
            }
        };
        queue.insert(nth, flight);
        InFlight { from, to, nth: u16::try_from(nth).unwrap_or(u16::MAX) }
    }

    pub(super) fn take(&mut self, at: InFlight) -> Option<Flight<M>> {
        let queue = self.links.get_mut(&(at.from, at.to))?;
        let nth = usize::from(at.nth);
        let flight = (nth < queue.len()).then(|| queue.remove(nth))?;
        if queue.is_empty() {
            self.links.remove(&(at.from, at.to));
        }
        Some(flight)
    }

    /// Delays a message, and returns its new position. On a FIFO link, the messages behind it have to wait too.
    pub(super) fn delay(&mut self, at: InFlight, by: Span, delivery: Delivery) -> Option<InFlight> {
        match delivery {
            Delivery::Unordered => {
                let mut flight = self.take(at)?;
                flight.remaining = flight.remaining + by;
                Some(self.send(at.from, at.to, flight, delivery))
            }
            Delivery::Fifo => {
                let queue = self.links.get_mut(&(at.from, at.to))?;
                let (first, behind) = queue.get_mut(usize::from(at.nth)..)?.split_first_mut()?;
                first.remaining = first.remaining + by;
                for flight in behind {
                    flight.remaining = flight.remaining.max(first.remaining);
                }
                Some(at)
            }
        }
    }

    /// Advances time for all messages. Several messages can become due while their receiver is paused; they keep their
    /// order.
    pub(super) fn elapse(&mut self, by: Span)
    where
        M: Clone + Dated,
    {
        for flight in self.links.iter_mut().flat_map(|(_, queue)| queue) {
            flight.remaining = flight.remaining.minus(by);
            if flight.message.is_dated() {
                flight.message.each_date(&mut |left| *left = left.elapse(by, Rate::TRUE));
            }
        }
    }
}
