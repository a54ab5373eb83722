//! What a search did not try. An answer that leaves this out claims too much.

use super::bounds::Cost;
use super::{Bounds, Fault, Way};
use crate::kernel::NodeId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftOut {
    pub faults: Vec<Fault>,
    /// The nodes that never crashed, paused or had a wrong clock, though others did.
    pub nodes: Vec<NodeId>,
}

impl Bounds {
    /// Among these nodes.
    pub fn left_out(&self, nodes: impl Iterator<Item = NodeId>) -> LeftOut {
        let allowed = self.budget();
        // In any order of events, a message or a node is as late as it likes.
        let is_covered = |fault: Fault| {
            matches!(self.way, Way::Asynchronous { .. })
                && !matches!(fault, Fault::Crash | Fault::Drop | Fault::Duplicate)
        };
        let is_tried = |fault: &Fault| allowed.allows(Cost::Fault(*fault), 1);
        let any_suffers = Fault::ALL.iter().any(|it| it.is_of_a_node() && is_tried(it));
        let spared = nodes.filter(|node| !self.may_suffer(*node));
        LeftOut {
            faults: Fault::ALL.into_iter().filter(|it| !is_tried(it) && !is_covered(*it)).collect(),
            nodes: if any_suffers { spared.collect() } else { Vec::new() },
        }
    }
}
