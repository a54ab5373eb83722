//! The checker's model for the asynchronous search: a world, and an adversary who decides what happens next.

use std::sync::Arc;

use faultline_arenas::actor::World;
use faultline_arenas::event::Verb;
use faultline_arenas::ledger::Law;
use faultline_checker::{Expectation, Model, Property};

use super::asynchronous;
use super::bounds::Bounds;
use super::happened::EventCounters;
use super::state::{SearchState, Turn};

#[derive(Clone)]
pub(super) struct Adversary {
    pub(super) start: SearchState,
    bounds: Bounds,
    pub(super) laws: Vec<Law>,
    pub(super) tally: Arc<EventCounters>,
}

impl Adversary {
    pub(super) fn new(world: &World, bounds: Bounds, laws: Vec<Law>) -> Adversary {
        let start = SearchState { world: world.clone(), budget: bounds.budget() };
        Adversary { start, bounds, laws, tally: Arc::new(EventCounters::of(&[])) }
    }

    /// Makes the search count the events that have one of these verbs.
    pub(super) fn counting(self, verbs: &[&'static Verb]) -> Adversary {
        Adversary { tally: Arc::new(EventCounters::of(verbs)), ..self }
    }
}

impl Model for Adversary {
    type State = SearchState;
    type Action = Turn;

    fn initial_states(&self) -> Vec<SearchState> {
        vec![self.start.clone()]
    }

    fn actions(&self, state: &SearchState, turns: &mut Vec<Turn>) {
        asynchronous::turns(&self.start, state, &self.bounds, turns);
    }

    fn next_state(&self, state: &SearchState, turn: &Turn) -> Option<SearchState> {
        let (after, happenings) = state.step(turn)?;
        self.tally.count(&turn.step, &happenings);
        Some(after)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property {
            name: "every law holds",
            expectation: Expectation::Always,
            holds: |model, state| state.broken(&model.laws).is_empty(),
        }]
    }

    fn bytes(&self, state: &SearchState) -> usize {
        state.bytes()
    }

    fn within_bounds(&self, state: &SearchState) -> bool {
        state.world.network().flights().count() <= usize::from(self.bounds.under_way)
    }

    fn independent(&self, state: &SearchState, one: &Turn, other: &Turn) -> bool {
        asynchronous::independent(state, one, other)
    }
}
