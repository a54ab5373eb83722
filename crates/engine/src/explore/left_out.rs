//! Lists the faults and nodes that a search did not try, so that its answer does not claim too much.

use faultline_kernel::NodeId;

use super::bounds::BudgetCost;
use super::{Bounds, Fault, Way};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftOut {
    pub faults: Vec<Fault>,
    /// The nodes that never crashed, paused or had a wrong clock, though others did.
    pub nodes: Vec<NodeId>,
}

impl Bounds {
    /// Lists the kinds of fault that the search does not try, and which of `nodes` it exempts from faults.
    pub fn left_out(&self, nodes: impl Iterator<Item = NodeId>) -> LeftOut {
        let allowed = self.budget();
        // An asynchronous search covers timing faults already, since any message or node can be arbitrarily late.
        let is_covered = |fault: Fault| {
            matches!(self.way, Way::Asynchronous { .. })
                && !matches!(fault, Fault::Crash | Fault::Drop | Fault::Duplicate)
        };
        let is_tried = |fault: &Fault| allowed.allows(BudgetCost::Fault(*fault), 1);
        let any_suffers = Fault::ALL.iter().any(|it| it.is_of_a_node() && is_tried(it));
        let spared = nodes.filter(|node| !self.may_suffer(*node));
        LeftOut {
            faults: Fault::ALL.into_iter().filter(|it| !is_tried(it) && !is_covered(*it)).collect(),
            nodes: if any_suffers { spared.collect() } else { Vec::new() },
        }
    }
}
