//! The checker's model for the asynchronous search: a world, and an adversary who decides what happens next.

use std::sync::Arc;

use super::asynchronous;
use super::bounds::Bounds;
use super::happened::Tally;
use super::moment::{Moment, Turn};
use crate::checker::{Expectation, Model, Property};
use crate::ledger::Law;
use crate::protocols::actor::World;
use crate::protocols::event::Verb;

#[derive(Clone)]
pub(super) struct Adversary {
    pub(super) start: Moment,
    bounds: Bounds,
    pub(super) laws: Vec<Law>,
    pub(super) tally: Arc<Tally>,
}

impl Adversary {
    pub(super) fn new(world: &World, bounds: Bounds, laws: Vec<Law>) -> Adversary {
        let start = Moment { world: world.clone(), budget: bounds.budget() };
        Adversary { start, bounds, laws, tally: Arc::new(Tally::of(&[])) }
    }

    /// Makes the search count the events that have one of these verbs.
    pub(super) fn counting(self, verbs: &[&'static Verb]) -> Adversary {
        Adversary { tally: Arc::new(Tally::of(verbs)), ..self }
    }
}

impl Model for Adversary {
    type State = Moment;
    type Action = Turn;

    fn initial_states(&self) -> Vec<Moment> {
        vec![self.start.clone()]
    }

    fn actions(&self, moment: &Moment, turns: &mut Vec<Turn>) {
        asynchronous::turns(&self.start, moment, &self.bounds, turns);
    }

    fn next_state(&self, moment: &Moment, turn: &Turn) -> Option<Moment> {
        let (after, happenings) = moment.step(turn)?;
        self.tally.count(&turn.step, &happenings);
        Some(after)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property {
            name: "every law holds",
            expectation: Expectation::Always,
            holds: |model, moment| moment.broken(&model.laws).is_empty(),
        }]
    }

    fn bytes(&self, moment: &Moment) -> usize {
        moment.bytes()
    }

    fn within_bounds(&self, moment: &Moment) -> bool {
        moment.world.network().flights().count() <= usize::from(self.bounds.under_way)
    }

    fn independent(&self, moment: &Moment, one: &Turn, other: &Turn) -> bool {
        asynchronous::independent(moment, one, other)
    }
}
