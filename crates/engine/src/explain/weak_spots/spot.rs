//! Lists the points of a run at which a fault can be injected, and plays the resulting runs.

use std::ops::RangeInclusive;

use faultline_arenas::Role;
use faultline_arenas::card::Machine;
use faultline_kernel::{Action, NodeId, Span};
use serde::{Deserialize, Serialize};

use super::{Baseline, MOST_PLAYED, PlayOut, Reduction, SpotFault};
use crate::replay::interference::{self, Interference};
use crate::run::partition::Partition;
use crate::run::slow::Slow;
use crate::{Instruction, Timeline};

/// The gap between two steps above which a fault is also tried just before the later step.
pub const LONG_GAP: Span = Span::ms(100);

/// A point in a run at which one fault can be injected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spot {
    /// The last step before the fault.
    #[serde(rename = "after")]
    pub after: usize,
    /// The index of the node that suffers the fault, makes the second request, or has sent the affected message.
    #[serde(rename = "node")]
    pub node: u8,
    #[serde(rename = "target")]
    pub target: SpotTarget,
    /// The microseconds between the step `after` and the fault.
    #[serde(rename = "wait_us")]
    pub wait_us: u64,
}

impl Spot {
    /// Creates the spot right after a step.
    pub fn new(after: usize, node: u8, target: SpotTarget) -> Spot {
        Spot { after, node, target, wait_us: 0 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SpotTarget {
    /// The node between two steps.
    #[serde(rename = "Lane")]
    Lane,
    /// The node in the middle of its next step. The value is the number of messages that it sends before it crashes, or
    /// [`Action::SAVING`].
    #[serde(rename = "Sending")]
    Sending(u16),
    /// A message, identified by its number in the run's index.
    #[serde(rename = "Message")]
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
                spots.extend(index.sent_between(after, after).map(|number| {
                    Spot::new(
                        after,
                        index.messages()[number].from.0,
                        SpotTarget::Message(number as u32),
                    )
                }));
            } else {
                spots.extend(lanes.iter().map(|node| Spot::new(after, node.0, SpotTarget::Lane)));
            }
            if matches!(fault, SpotFault::Crash(_) | SpotFault::CrashForGood)
                && let Some(node) = index.node(after + 1).filter(|node| lanes.contains(node))
            {
                let within = self.run.crash_points(after + 1);
                spots.extend(
                    within
                        .into_iter()
                        .map(|sends| Spot::new(after, node.0, SpotTarget::Sending(sends))),
                );
            }
            let world = self.run.branch().world(after);
            let is_possible = |spot| {
                self.actions(fault, spot).iter().any(|action| world.world().may(action).is_ok())
            };
            spots.extract_if(first.., |spot| !is_possible(*spot)).for_each(drop);
            // The user's fault may be before the first step, or at an unlisted point within a step.
            if let Some(mine) = self.my(fault).map(|mine| Spot { wait_us: 0, ..mine.spot })
                && mine.after.max(1) == after
                && !spots[first..].contains(&mine)
            {
                spots.insert(first, mine);
            }
        }
        spots
    }

    /// Lists the spots at which a user can place the fault. A long wait has a spot at its start and a spot at its end.
    pub fn places(&self, fault: SpotFault, steps: RangeInclusive<usize>) -> Vec<Spot> {
        let spots = self.spots(fault, steps).into_iter();
        spots.flat_map(|spot| [Some(spot), self.end_of_wait(spot)]).flatten().collect()
    }

    /// Returns the spot just before the next step, if the wait for that step exceeds `LONG_GAP`.
    pub fn end_of_wait(&self, spot: Spot) -> Option<Spot> {
        let wait = self.run.branch().log().get(spot.after)?.step.wait;
        (spot.target == SpotTarget::Lane && wait > LONG_GAP)
            .then(|| Spot { wait_us: wait.as_us() - 1, ..spot })
    }

    /// Returns a goal's clock fault, moved to `node`.
    /// Returns `None` for a fault that was removed from the user's run, which stays on its machine.
    fn on_clock(&self, node: NodeId) -> Option<Action> {
        match (self.lacks, self.taken_out.as_ref()?.action()?) {
            (Reduction::Nothing, Action::Jump(_, jump)) => Some(Action::Jump(node, jump)),
            (Reduction::Nothing, Action::Skew(_, rate)) => Some(Action::Skew(node, rate)),
            _ => None,
        }
    }

    /// Lists the nodes on which `fault` is tried.
    pub fn lanes(&self, fault: SpotFault) -> Vec<NodeId> {
        let world = self.run.world();
        let taken_out = self.taken_out.as_ref().and_then(Interference::action);
        if fault == SpotFault::Mine && self.on_clock(NodeId(0)).is_none() {
            return Vec::from_iter(
                self.taken_out.as_ref().and_then(|made| made.victim(&world.machines())),
            );
        }
        if fault == SpotFault::SecondRequest {
            let all = world.commands().into_iter().chain(world.further_commands());
            let second = all.filter(|command| taken_out == Some(Action::Command(command.nth)));
            return second.map(|command| command.node).collect();
        }
        let is_victim = |node: &NodeId| {
            world.role(*node) != Some(Role::Gateway) && self.run.index().takes_part(*node)
                || self.my(fault).is_some_and(|mine| mine.spot.node == node.0)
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

    /// Lists the actions that inject `fault` at `spot`. The list is empty if the fault does not fit there.
    pub fn actions(&self, fault: SpotFault, spot: Spot) -> Vec<Action> {
        let node = NodeId(spot.node);
        match (fault, spot.target) {
            (SpotFault::Mine, _) if let Some(action) = self.on_clock(node) => vec![action],
            (SpotFault::SecondRequest | SpotFault::Mine, _) => {
                let instructions = self.taken_out.iter().flat_map(|made| &made.instructions);
                instructions
                    .filter_map(|instruction| instruction.resolve(self.run.world()).ok())
                    .collect()
            }
            (_, SpotTarget::Message(number)) => {
                Vec::from_iter(self.on_message(fault, spot.after, number))
            }
            (SpotFault::CutOff(_) | SpotFault::CutOffForGood, _) => {
                Partition::around(node, &self.run.world().machines())
                    .cuts()
                    .map(|(from, to)| Action::Cut(from, to))
                    .collect()
            }
            (SpotFault::Pause(_) | SpotFault::PauseForGood, _) => vec![Action::Pause(node)],
            (_, SpotTarget::Sending(sends)) => vec![Action::CrashSending { node, sends }],
            (_, SpotTarget::Lane) => vec![Action::Crash { node, keep: 0 }],
        }
    }

    fn on_message(&self, fault: SpotFault, after: usize, number: u32) -> Option<Action> {
        let (world, under_way) = (self.run.branch().world(after), self.run.under_way(after));
        let mut places = world.world().network().flights().map(|(at, _)| at);
        let at = places.find(|at| under_way.number(*at) == Some(number))?;
        Some(match fault {
            SpotFault::SlowWire(by) => Slow { from: at.from, to: at.to, by }.action(),
            SpotFault::DelayedMessage(by) => Action::Delay(at, by),
            SpotFault::DuplicatedMessage => Action::Duplicate(at),
            _ => Action::Drop(at),
        })
    }

    /// Injects `fault` at `spot`, and plays the run to its end. Returns `None` if the fault is not possible there.
    pub fn struck(&self, fault: SpotFault, spot: Spot) -> Option<Timeline> {
        let (mut run, mut rest) = self.strike(fault, spot)?;
        rest.go_on(&mut run, usize::MAX);
        Some(run)
    }

    /// Injects `fault` at `spot`, and leaves the rest of the run to be played.
    pub fn strike(&self, fault: SpotFault, spot: Spot) -> Option<(Timeline, PlayOut)> {
        // A replay could draw other latencies than the user's run, or run its statements in another order.
        if let Some(mine) = self.my(fault).filter(|mine| mine.spot == spot) {
            let mut run = Timeline::clone(&mine.run);
            let rest = PlayOut::begin(&mut run, 0);
            return Some((run, rest));
        }
        let mut run = self.run.until(spot.after);
        self.inject(fault, spot, &mut run)?;
        let rest = PlayOut::begin(&mut run, MOST_PLAYED);
        Some((run, rest))
    }

    /// Injects `fault` into `run`, which must be at the baseline's step before `spot`, and repeats the baseline's later
    /// manual steps. Returns `None` if the fault is not possible there.
    pub fn inject(&self, fault: SpotFault, spot: Spot, run: &mut Timeline) -> Option<()> {
        let lasts = match fault {
            SpotFault::Mine => self.taken_out.as_ref()?.lasts,
            SpotFault::DelayedMessage(_) => None,
            _ => fault.length(),
        };
        let mut wait = Span::us(spot.wait_us);
        for action in self.actions(fault, spot) {
            // Some wires of a partition may be cut already.
            if run.give(wait, &Instruction::Do(action), lasts).is_ok() {
                wait = Span::ZERO;
            }
        }
        (run.position() > spot.after).then(|| interference::resume(&self.run, spot.after, run))
    }
}
