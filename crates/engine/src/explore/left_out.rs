//! Lists the faults and nodes that a search did not try, so that its answer does not claim too much.

use faultline_arenas::ledger::Law;
use faultline_kernel::NodeId;

use super::bounds::BudgetCost;
use super::{Bounds, Fault, ScriptFault, Way};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftOut {
    pub faults: Vec<ScriptFault>,
    /// The nodes that never crashed, paused or had a wrong clock, though others did.
    pub nodes: Vec<NodeId>,
}

impl Bounds {
    /// Lists the kinds of fault that an exhaustive search of `laws` does not try, and which of `nodes` it exempts from
    /// faults.
    pub fn left_out(&self, laws: &[Law], nodes: impl Iterator<Item = NodeId>) -> LeftOut {
        let allows = |fault, times| self.budget().allows(BudgetCost::Fault(fault), times);
        let is_tried = |fault: ScriptFault| match fault {
            ScriptFault::Counted(fault @ (Fault::Crash | Fault::Drop | Fault::Duplicate)) => {
                allows(fault, 1)
            }
            // Without time, any message or node can be arbitrarily early or late.
            _ if matches!(self.way, Way::Asynchronous { .. }) => true,
            ScriptFault::Counted(fault) => allows(fault, 1),
            ScriptFault::SlowWire => !self.judged_under_slow_wire(laws).is_empty(),
            ScriptFault::TwoWayCut => allows(Fault::Cut, 2),
            ScriptFault::ClockBack | ScriptFault::EarlyTimer | ScriptFault::EarlyMessage => false,
        };
        let any_suffers =
            Fault::ALL.into_iter().any(|fault| fault.is_of_a_node() && allows(fault, 1));
        let spared = nodes.filter(|node| !self.may_suffer(*node));
        LeftOut {
            faults: ScriptFault::all().filter(|fault| !is_tried(*fault)).collect(),
            nodes: if any_suffers { spared.collect() } else { Vec::new() },
        }
    }

    /// Lists what random runs leave out: what a search does, and slow wires.
    pub fn left_out_at_random(&self, nodes: impl Iterator<Item = NodeId>) -> LeftOut {
        self.left_out(&[], nodes)
    }
}
