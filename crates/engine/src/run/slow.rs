//! Slow wires: a policy of the director, which delays each message of a link once.
//!
//! A world knows nothing of them. The step that slows a wire is a delay of [every message](InFlight::every), which
//! changes no world. Ordinary delays follow, each a step of its own. So slow wires need no variant of `Action`.

use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_kernel::world::LONGEST_ROUND;
use faultline_kernel::{Action, InFlight, NodeId, Protocol, Rng, Span};

/// One direction of a wire, and the delay that it adds to each message. A delay of zero restores normal speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slow {
    pub from: NodeId,
    pub to: NodeId,
    pub by: Span,
}

impl Slow {
    pub(crate) fn of(action: Action) -> Option<Slow> {
        match action {
            Action::Delay(at, by) if at.is_every() => Some(Slow { from: at.from, to: at.to, by }),
            _ => None,
        }
    }

    pub fn action(self) -> Action {
        Action::Delay(InFlight::every(self.from, self.to), self.by)
    }

    pub(crate) fn carries(self, at: InFlight) -> bool {
        (at.from, at.to) == (self.from, self.to)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SlowWires {
    pub(super) wires: Vec<Slow>,
    /// The positions of the messages on slow wires that have already been delayed.
    delayed: Vec<InFlight>,
}

impl SlowWires {
    /// Returns the action that delays the first message on a slow wire that has not been delayed yet.
    pub(super) fn next_delay(&self, world: &Simulation) -> Option<Action> {
        let world = world.world();
        self.wires.iter().find_map(|wire| {
            let mut flights = world.network().flights();
            let (at, flight) =
                flights.find(|(at, _)| wire.carries(*at) && !self.delayed.contains(at))?;
            // On a FIFO connection, earlier messages already hold this one up. Subtract that time.
            let held = flight.remaining.minus(world.protocol().link(at.from, at.to).latency.1);
            Some(Action::Delay(at, wire.by.minus(held)))
        })
    }

    /// Returns whether `world` will soon send a message over a slow wire. If so, it will not loop as it would without
    /// the slow wire: for example, a heartbeat will be late.
    pub(super) fn will_disturb(&self, world: &Simulation) -> bool {
        if self.wires.is_empty() {
            return false;
        }
        let mut world = world.world().clone();
        for _ in 0..LONGEST_ROUND {
            let Some(step) = world.ordinary_step() else { break };
            let Ok(outcome) = world.apply(&step, &mut Rng::Least) else { break };
            if outcome.sent.iter().any(|sent| self.is_slow(sent.at)) {
                return true;
            }
        }
        false
    }

    /// Returns whether a step with `action` can change the state of the slow wires.
    pub(crate) fn is_concerned_by(&self, action: Action) -> bool {
        !self.wires.is_empty() || Slow::of(action).is_some()
    }

    pub(crate) fn follow(&mut self, record: &StepRecord) {
        if let Some(slow) = Slow::of(record.step.action) {
            self.wires.retain(|wire| (wire.from, wire.to) != (slow.from, slow.to));
            if slow.by.is_zero() {
                self.delayed.retain(|at| !slow.carries(*at));
            } else {
                self.wires.push(slow);
            }
        }
        record.arrived.iter().for_each(|arrived| self.leave(arrived.at));
        if let Some((before, after)) = record.moved.filter(|(at, _)| self.is_slow(*at)) {
            let is_delay = matches!(record.step.action, Action::Delay(..));
            let is_late = is_delay || self.delayed.contains(&before);
            if is_delay {
                self.leave(before);
            }
            self.enter(after);
            self.delayed.extend(is_late.then_some(after));
        }
        record.sent.iter().for_each(|sent| self.enter(sent.at));
    }

    fn is_slow(&self, at: InFlight) -> bool {
        self.wires.iter().any(|wire| wire.carries(at))
    }

    fn enter(&mut self, at: InFlight) {
        self.places_from(at).for_each(|behind| behind.nth += 1);
    }

    fn leave(&mut self, at: InFlight) {
        self.delayed.retain(|other| *other != at);
        self.places_from(at).for_each(|behind| behind.nth -= 1);
    }

    fn places_from(&mut self, at: InFlight) -> impl Iterator<Item = &mut InFlight> {
        let rest_of_link = at..InFlight::every(at.from, at.to);
        self.delayed.iter_mut().filter(move |place| rest_of_link.contains(*place))
    }
}
