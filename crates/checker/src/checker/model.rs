//! What a search needs to know about a system.

use std::fmt::Debug;
use std::hash::Hash;

use crate::kernel::Fingerprint;

/// A system as a transition graph.
///
/// A search is deterministic if these functions are: it tries initial states and actions in the order
/// given.
pub trait Model: Clone + Sync {
    /// It holds no history, so that states with equal futures merge.
    type State: Clone + Eq + Hash + Send + Sync;
    type Action: Clone + Debug + PartialEq + Send + Sync;

    fn initial_states(&self) -> Vec<Self::State>;

    /// Adds what can happen in a state to `actions`.
    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>);

    /// `None` if the action cannot happen after all.
    fn next_state(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State>;

    fn properties(&self) -> Vec<Property<Self>>;

    /// Whether the search goes on from a state. States outside are checked, but not expanded.
    fn within_bounds(&self, _state: &Self::State) -> bool {
        true
    }

    /// States with equal fingerprints are taken to be the same.
    fn fingerprint(&self, state: &Self::State) -> Fingerprint {
        Fingerprint::of(state)
    }

    /// The memory of a state, with all it owns: for [`Bounds::bytes`](super::Bounds::bytes). It may
    /// depend on what else is held.
    fn bytes(&self, _state: &Self::State) -> usize {
        size_of::<Self::State>()
    }

    /// The canonical form under symmetry: the same state for all that differ only in the names of
    /// interchangeable parts. `None` if the model declares no symmetry.
    fn canonical(&self, _state: &Self::State) -> Option<Self::State> {
        None
    }

    /// Whether two enabled actions are independent: neither enables or disables the other, and both
    /// orders lead to the same state. If in doubt, `false`.
    fn independent(
        &self,
        _state: &Self::State,
        _one: &Self::Action,
        _other: &Self::Action,
    ) -> bool {
        false
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Expectation {
    /// It holds in every reachable state.
    Always,
    /// Every maximal run reaches a state in which it holds.
    Eventually,
    /// It holds in some reachable state.
    Reachable,
}

pub struct Property<M: Model> {
    /// A sentence.
    pub name: &'static str,
    pub expectation: Expectation,
    pub holds: fn(&M, &M::State) -> bool,
}
