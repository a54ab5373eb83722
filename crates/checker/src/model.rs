//! What a search needs to know about a system.

use std::fmt::Debug;
use std::hash::Hash;

use faultline_kernel::Fingerprint;

/// A system as a transition graph.
///
/// A search is deterministic if these functions are: it tries initial states and actions in the order
/// given.
pub trait Model: Clone + Sync {
    /// A state of the system. It should hold no history, so that states with the same future behaviour are merged.
    type State: Clone + Eq + Hash + Send + Sync;
    /// A step from one state to the next. Counterexamples list these.
    type Action: Clone + Debug + PartialEq + Send + Sync;

    /// Lists the states in which a run can begin.
    fn initial_states(&self) -> Vec<Self::State>;

    /// Appends the actions that are enabled in `state` to `actions`.
    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>);

    /// Returns the state after `action`, or `None` if the action turns out to be disabled.
    fn next_state(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State>;

    /// Lists the properties to check. A report finds them by name.
    fn properties(&self) -> Vec<Property<Self>>;

    /// Returns whether a state is within the model's own bounds. States outside are checked, but not expanded.
    fn within_bounds(&self, _state: &Self::State) -> bool {
        true
    }

    /// Returns the fingerprint of `state`. The search treats states with equal fingerprints as the same state.
    fn fingerprint(&self, state: &Self::State) -> Fingerprint {
        Fingerprint::of(state)
    }

    /// Returns the size of a state and all that it owns, for [`Bounds::bytes`](crate::Bounds::bytes). The size may
    /// depend on which other states share memory with it.
    fn bytes(&self, _state: &Self::State) -> usize {
        size_of::<Self::State>()
    }

    /// Returns the canonical form of a state, which is the same for all states that differ only in the names of
    /// interchangeable parts. Returns `None` if the model declares no symmetry.
    fn canonical(&self, _state: &Self::State) -> Option<Self::State> {
        None
    }

    /// Returns whether two enabled actions are independent: neither enables or disables the other, and both orders lead
    /// to the same state. `false` is always a safe answer.
    fn independent(
        &self,
        _state: &Self::State,
        _one: &Self::Action,
        _other: &Self::Action,
    ) -> bool {
        false
    }
}

/// The states in which a [`Property`] must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Expectation {
    /// The property holds in every reachable state.
    Always,
    /// Every maximal run reaches a state in which the property holds.
    Eventually,
    /// The property holds in at least one reachable state.
    Reachable,
}

/// A condition on a model's states that a search checks.
pub struct Property<M: Model> {
    /// The property as a sentence, such as "a value is chosen".
    pub name: &'static str,
    /// The states in which the condition must hold.
    pub expectation: Expectation,
    /// The condition, as a test of one state.
    pub holds: fn(&M, &M::State) -> bool,
}
