//! Lists the points of a run at which a fault can be injected, and plays the resulting runs.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use super::{Baseline, MOST_PLAYED, SpotFault};
use crate::engine::slow::Slow;
use crate::engine::{Instruction, Timeline, interference};
use crate::kernel::{Action, NodeId, Span};
use crate::protocols::Role;
use crate::protocols::card::Machine;

/// A point in a run at which one fault can be injected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spot {
    /// The last step before the fault.
    pub after: usize,
    /// The index of the node that suffers the fault, makes the second request, or has sent the affected message.
    pub node: u8,
    pub target: SpotTarget,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SpotTarget {
    /// The node between two steps.
    Lane,
    /// The node in the middle of its next step. The value is the number of messages that it sends before it crashes, or
    /// [`Action::SAVING`].
    Sending(u16),
    /// A message, identified by its number in the run's index.
    Message(u32),
}

impl Baseline {
    /// Lists the spots within `steps` at which `fault` is possible, in chronological order. Customers do not pause or
    /// crash.
    pub fn spots(&self, fault: SpotFault, steps: RangeInclusive<usize>) -> Vec<Spot> {
        let (index, mut spots) = (self.run.index(), Vec::new());
        let lanes = self.lanes(fault);
        for after in steps {
            let first = spots.len();
            if fault.hits_messages() {
                spots.extend(index.sent_between(after, after).map(|number| Spot {
                    after,
                    node: index.messages()[number].from.0,
                    target: SpotTarget::Message(number as u32),
                }));
            } else {
                spots.extend(lanes.iter().map(|node| Spot {
                    after,
                    node: node.0,
                    target: SpotTarget::Lane,
                }));
            }
            if matches!(fault, SpotFault::Crash(_) | SpotFault::CrashForGood)
                && let Some(node) = index.node(after + 1).filter(|node| lanes.contains(node))
            {
                let within = self.run.crash_points(after + 1);
                spots.extend(within.into_iter().map(|sends| Spot {
                    after,
                    node: node.0,
                    target: SpotTarget::Sending(sends),
                }));
            }
            let world = self.run.branch().world(after);
            let is_possible = |spot| {
                self.action(fault, spot).is_some_and(|action| world.world().may(&action).is_ok())
            };
            spots.extract_if(first.., |spot| !is_possible(*spot)).for_each(drop);
        }
        spots
    }

    /// Lists the nodes on which `fault` is tried.
    pub fn lanes(&self, fault: SpotFault) -> Vec<NodeId> {
        let world = self.run.world();
        if fault == SpotFault::SecondRequest {
            let all = world.commands().into_iter().chain(world.further_commands());
            let second = all.filter(|command| {
                self.second_request == Some(Instruction::Do(Action::Command(command.nth)))
            });
            return second.map(|command| command.node).collect();
        }
        let is_victim = |node: &NodeId| {
            world.role(*node) != Some(Role::Gateway) && self.run.index().takes_part(*node)
        };
        world.world().node_ids().filter(is_victim).collect()
    }

    /// Tells whether `spot` is on a machine of the kind `role`, or on a message from or to such a machine.
    pub fn concerns(&self, spot: Spot, role: Machine) -> bool {
        // The service that is a worker in one protocol is the coordinator in another.
        let plain =
            |machine| if machine == Machine::Coordinator { Machine::Worker } else { machine };
        let has_role =
            |node: NodeId| plain(self.run.world().machines()[node.index()]) == plain(role);
        has_role(NodeId(spot.node))
            || matches!(spot.target, SpotTarget::Message(number) if has_role(self.run.index().messages()[number as usize].to))
    }

    /// Returns the action that injects `fault` at `spot`.
    pub fn action(&self, fault: SpotFault, spot: Spot) -> Option<Action> {
        let node = NodeId(spot.node);
        Some(match (fault, spot.target) {
            (SpotFault::SecondRequest, _) => {
                self.second_request.as_ref()?.resolve(self.run.world()).ok()?
            }
            (SpotFault::SlowWire(by), SpotTarget::Message(number)) => {
                Slow { from: node, to: self.run.index().messages().get(number as usize)?.to, by }
                    .action()
            }
            (_, SpotTarget::Message(number)) => {
                let (world, under_way) =
                    (self.run.branch().world(spot.after), self.run.under_way(spot.after));
                let mut places = world.world().network().flights().map(|(at, _)| at);
                Action::Drop(places.find(|at| under_way.number(*at) == Some(number))?)
            }
            (SpotFault::Pause(_), _) => Action::Pause(node),
            (_, SpotTarget::Sending(sends)) => Action::CrashSending { node, sends },
            (_, SpotTarget::Lane) => Action::Crash { node, keep: 0 },
        })
    }

    /// Injects `fault` at `spot`, and plays the run to its end. Returns `None` if the fault is not possible there.
    pub fn struck(&self, fault: SpotFault, spot: Spot) -> Option<Timeline> {
        let mut run = self.run.until(spot.after);
        run.give(Span::ZERO, &Instruction::Do(self.action(fault, spot)?), fault.length()).ok()?;
        interference::resume(&self.run, spot.after, &mut run);
        run.play_out_within(MOST_PLAYED);
        Some(run)
    }
}
