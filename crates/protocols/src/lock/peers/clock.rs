//! Lamport's clock: a counter that gives a cause a lower number than its effect. With the node as a
//! tie-break it puts all requests in one order.
//!
//! Source: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978: the
//! rules IR1 and IR2, and the relation ⇒.

use std::fmt;

use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::worker_letter;
use faultline_kernel::{Dated, NodeId};

/// A Lamport timestamp: the sender's clock value and its node. If numbers are equal, the lower node comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Stamp {
    pub number: u64,
    pub node: NodeId,
}

/// Prints a pair, as in the papers: `(1, a)`.
impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({}, {})", self.number, worker_letter(self.node))
    }
}

impl Stamp {
    /// Converts the timestamp to a fencing token that sorts the same way. The node is the last digit,
    /// since there are fewer than ten workers.
    pub(crate) fn fence(self) -> Fence {
        Fence(self.number * 10 + u64::from(self.node.0))
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Clock(u64);

impl Dated for Clock {}

impl Clock {
    /// Advances the clock for an event at `node`, and returns the event's timestamp (rule IR1).
    pub(crate) fn tick(&mut self, node: NodeId) -> Stamp {
        self.0 += 1;
        Stamp { number: self.0, node }
    }

    /// Advances the clock to a received timestamp, so that all later events get higher numbers (rule
    /// IR2). The paper also numbers the receipt; here only sent messages have numbers.
    pub(crate) fn hear(&mut self, stamp: Stamp) {
        self.0 = self.0.max(stamp.number);
    }
}

impl fmt::Display for Clock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_follows_from_a_message_is_later_and_no_two_requests_are_equal() {
        let (a, b) = (NodeId(1), NodeId(2));
        let (mut here, mut there) = (Clock::default(), Clock::default());
        let (one, other) = (here.tick(a), there.tick(b));
        assert!(one < other && one.fence() < other.fence(), "a tie goes to the lower node");
        there.hear(one);
        here.hear(other);
        let (effect, next) = (there.tick(b), here.tick(a));
        assert!(effect > one && next > other && effect > next);
        assert!(effect.fence() > next.fence() && next.fence() > other.fence());
        assert_eq!(effect.to_string(), "(2, b)");
    }
}
