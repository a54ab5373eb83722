//! What each node of the user's run has got, and when.

use faultline_arenas::actor::{Message, System, World};
use faultline_kernel::{Action, NodeId, Protocol, Span};

use crate::{By, Timeline};

/// Something that happens to one node.
#[derive(PartialEq)]
pub(super) enum Input {
    Message(NodeId, Message),
    Timer(<System as Protocol>::Timer),
    /// A customer's command, or a fault of the node itself.
    Other(Action),
}

impl Input {
    /// Returns the node that `action` would reach in `world`, and what it would get. A lost message reaches nobody.
    pub(super) fn of(world: &World, action: Action) -> Option<(NodeId, Input)> {
        let node = match action {
            Action::Deliver(at) => {
                let message = &world.network().get(at)?.message;
                let arrives =
                    world.node(at.to)?.life.is_up() && !world.network().is_cut(at.from, at.to);
                return arrives.then(|| (at.to, Input::Message(at.from, message.clone())));
            }
            Action::Fire { node, timer } => {
                let timer = world.node(node)?.life.process()?.timers.keys().nth(timer.into())?;
                return Some((node, Input::Timer(timer.clone())));
            }
            Action::Command(nth) => world.command(nth)?.0,
            Action::Crash { node, .. }
            | Action::CrashSending { node, .. }
            | Action::Restart(node)
            | Action::Pause(node)
            | Action::Resume(node)
            | Action::Jump(node, _)
            | Action::Skew(node, _) => node,
            _ => return None,
        };
        Some((node, Input::Other(action)))
    }
}

/// An input of the user's run.
pub(super) struct Received {
    pub(super) input: Input,
    pub(super) step: usize,
    pub(super) time: Span,
    /// The number of the step's random draw.
    pub(super) draw: usize,
}

/// The inputs of the user's run up to its current step.
pub(super) struct Inputs {
    /// The node that must not notice a difference.
    pub(super) machine: NodeId,
    pub(super) by_node: Vec<Vec<Received>>,
    pub(super) step: usize,
    pub(super) time: Span,
    /// The last step in which any node got an input.
    pub(super) last_input: usize,
    pub(super) ends_by_rule: bool,
    /// How much earlier or later an input may come by ordinary latency: one round trip on the slowest link.
    pub(super) slack: Span,
}

impl Inputs {
    pub(super) fn of(run: &Timeline, machine: NodeId) -> Inputs {
        let (branch, now) = (run.branch(), run.position());
        let mut world = branch.world(0);
        let mut by_node = Vec::from_iter(world.world().node_ids().map(|_| Vec::new()));
        let mut last_input = 0;
        for (step, entry) in (1..).zip(&branch.log()[..now]) {
            if let Some((node, input)) = Input::of(world.world(), entry.step.action) {
                let (time, draw) = (run.index().time(step), run.setup().draws.of(step));
                by_node[node.index()].push(Received { input, step, time, draw });
                last_input = step;
            }
            branch.replay(&mut world, step - 1, step);
        }
        let latencies = world.world().protocol().links.iter().map(|link| link.latency.1);
        let slowest = latencies.max().unwrap_or(Span::ZERO);
        Inputs {
            machine,
            by_node,
            step: now,
            time: run.now(),
            last_input,
            ends_by_rule: matches!(branch.log()[..now].last(), Some(last) if matches!(last.by, By::Rule(_))),
            slack: slowest + slowest,
        }
    }

    /// Lists the machine's own inputs.
    pub(super) fn own(&self) -> &[Received] {
        &self.by_node[self.machine.index()]
    }

    pub(super) fn are_close(&self, one: Span, other: Span) -> bool {
        one.max(other).minus(one.min(other)) <= self.slack
    }
}
