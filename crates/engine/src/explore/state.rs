//! A state of a search: a world, and what the adversary may still do.

use faultline_arenas::actor::{World, score};
use faultline_arenas::event::Happening;
use faultline_arenas::ledger::Law;
use faultline_kernel::{
    Action, Delivery, InFlight, NodeId, Protocol, Rate, Refusal, Rng, Span, Step,
};

use super::bounds::{Bounds, Budget, BudgetCost};

/// The time that a delay fault adds to a message: 100 hours, so that everything else happens first.
pub(super) const HELD: Span = Span::s(360_000);

/// Tells whether a message that arrives in `remaining` is held back by a delay fault.
#[inline]
pub(super) fn is_held(remaining: Span) -> bool {
    remaining > Span::us(HELD.as_us() / 2)
}

/// Tells whether a fault is active, or a mid-step crash is planned.
fn has_open_fault(world: &World) -> bool {
    has_fault_to_end(world) || world.nodes().any(|(_, node)| node.life.is_about_to_crash())
}

/// Tells whether a node is down, paused or skewed, a link is cut, or a message is held back.
pub(super) fn has_fault_to_end(world: &World) -> bool {
    world.nodes().any(|(_, node)| !node.life.is_up() || node.rate != Rate::TRUE)
        || world.network().cuts().next().is_some()
        || world.network().flights().any(|(_, flight)| is_held(flight.remaining))
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct SearchState {
    pub(super) world: World,
    pub(super) budget: Budget,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Turn {
    pub(super) step: Step,
    pub(super) cost: BudgetCost,
}

impl Turn {
    pub(super) fn free(action: Action) -> Turn {
        Turn { step: Step::now(action), cost: BudgetCost::Nothing }
    }
}

impl SearchState {
    /// Returns the state after `turn` and the events that it emits, or `None` if the turn is not possible.
    pub(super) fn step(&self, turn: &Turn) -> Option<(SearchState, Vec<Happening>)> {
        let budget = self.budget.spend(turn.cost)?;
        let mut world = self.world.clone();
        let outcome = world.apply(&turn.step, &mut Rng::Least).ok()?;
        let budget = budget.elapse(turn.step.wait, || has_open_fault(&world));
        Some((SearchState { world, budget }, outcome.events))
    }

    pub(super) fn bytes(&self) -> usize {
        size_of::<Budget>() + self.world.bytes()
    }

    pub(super) fn broken(&self, laws: &[Law]) -> Vec<Law> {
        let score = score(&self.world);
        let is_over =
            || !(self.budget.faults_end && has_fault_to_end(&self.world)) && self.world.is_over();
        let broken = |law: &&Law| law.is_broken(&score, is_over);
        laws.iter().filter(broken).copied().collect()
    }

    pub(super) fn is_fifo(&self, from: NodeId, to: NodeId) -> bool {
        self.world.protocol().link(from, to).delivery == Delivery::Fifo
    }

    pub(super) fn may(&self, action: &Action) -> Result<(), Refusal> {
        self.world.may(action)
    }

    /// Adds a turn for each command that has not been given yet and can be given now.
    pub(super) fn requests(&self, turns: &mut Vec<Turn>) {
        let count = self.world.protocol().commands.len();
        let all = 0..u16::try_from(count).unwrap_or(u16::MAX);
        let all = all.filter(|nth| !self.world.was_given(*nth)).map(Action::Command);
        turns.extend(all.filter(|command| self.may(command).is_ok()).map(Turn::free));
    }

    /// Adds the possible crashes, one for each number of unsynced writes that survive, and restarts, which cost
    /// nothing.
    pub(super) fn crashes(&self, bounds: &Bounds, turns: &mut Vec<Turn>) {
        let cost = BudgetCost::Fault(super::bounds::Fault::Crash);
        let can_crash = self.budget.allows(cost, 1);
        for (id, node) in self.world.nodes() {
            if node.life.process().is_none() {
                turns.push(Turn::free(Action::Restart(id)));
            } else if can_crash && bounds.may_suffer(id) {
                let most = u16::try_from(node.disk.unsynced()).unwrap_or(u16::MAX);
                let crash = |keep| Step::now(Action::Crash { node: id, keep });
                turns.extend((0..=most).map(|keep| Turn { step: crash(keep), cost }));
            }
        }
    }

    /// Returns the node for which a mid-step crash is planned, if any.
    pub(super) fn about_to_crash(&self) -> Option<NodeId> {
        let mut nodes = self.world.nodes();
        nodes.find(|(_, node)| node.life.is_about_to_crash()).map(|(id, _)| id)
    }

    /// Adds crashes in the middle of `step`: before each message that `matters` accepts, and between a message and a
    /// later sync.
    pub(super) fn crashes_during(
        &self,
        step: Step,
        bounds: &Bounds,
        matters: impl Fn(InFlight) -> bool,
        turns: &mut Vec<Turn>,
    ) {
        let cost = BudgetCost::Fault(super::bounds::Fault::Crash);
        if !self.budget.allows(cost, 1) {
            return;
        }
        let mut world = self.world.clone();
        let Ok(outcome) = world.apply(&step, &mut Rng::Least) else { return };
        let Some((node, before)) = outcome.before.filter(|(id, _)| bounds.may_suffer(*id)) else {
            return;
        };
        // If the step writes nothing, a crash before its first message is equivalent to a crash before the step.
        let has_written = world.node(node).is_some_and(|after| after.disk != before.disk);
        let before_sends = (0..).zip(&outcome.sent).skip(usize::from(!has_written));
        let points = before_sends.filter(|(_, next)| matters(next.at)).map(|(sends, _)| sends);
        for sends in points.chain(outcome.saves_after_sending.then_some(Action::SAVING)) {
            let crash = Step::now(Action::CrashSending { node, sends });
            let turn = Turn { step: crash, cost };
            if !turns.contains(&turn) {
                turns.push(turn);
            }
        }
    }
}
