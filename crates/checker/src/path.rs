//! Runs that a search has found.

use std::fmt;

use crate::Model;

/// A run of a model: a state, and the steps taken from it.
#[derive(Clone, PartialEq)]
pub struct Path<M: Model> {
    /// The state before the first action.
    pub initial: M::State,
    /// Each action with the state after it.
    pub steps: Vec<(M::Action, M::State)>,
}

impl<M: Model> Path<M> {
    /// Counts the actions. The run has one state more.
    pub fn len(&self) -> usize {
        self.steps.len()
    }

    /// Tells whether the run has only its initial state.
    pub fn is_empty(&self) -> bool {
        self.steps.is_empty()
    }

    /// Returns the final state, which is the initial one if there are no steps.
    pub fn last(&self) -> &M::State {
        self.steps.last().map_or(&self.initial, |(_, state)| state)
    }

    /// Lists the actions in order, without the states.
    pub fn actions(&self) -> impl Iterator<Item = &M::Action> {
        self.steps.iter().map(|(action, _)| action)
    }

    /// Returns the states in order, starting with the initial state.
    pub fn states(&self) -> impl Iterator<Item = &M::State> {
        std::iter::once(&self.initial).chain(self.steps.iter().map(|(_, state)| state))
    }
}

/// Prints the actions: they are enough to repeat the run.
impl<M: Model> fmt::Debug for Path<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.actions()).finish()
    }
}

/// How a state was first reached: its parent, and the position of the action among the parent's
/// actions. For an initial state, `ordinal` is its position among the initial states.
#[derive(Clone, Copy)]
pub(super) struct Link {
    pub(super) parent: u32,
    pub(super) ordinal: u32,
}

/// The parent of an initial state.
pub(super) const ROOT: u32 = u32::MAX;

/// The link of every state, by its number. Kept in pieces, so that growing does not copy.
#[derive(Default)]
pub(super) struct Links(Vec<Vec<Link>>);

const PIECE: usize = 4096;

impl Links {
    pub(super) fn len(&self) -> u32 {
        let last = self.0.last().map_or(0, Vec::len);
        (self.0.len().saturating_sub(1) * PIECE + last) as u32
    }

    pub(super) fn bytes(&self) -> usize {
        self.0.len() * PIECE * size_of::<Link>()
    }

    pub(super) fn push(&mut self, link: Link) {
        match self.0.last_mut().filter(|piece| piece.len() < PIECE) {
            Some(piece) => piece.push(link),
            None => {
                let mut piece = Vec::with_capacity(PIECE);
                piece.push(link);
                self.0.push(piece);
            }
        }
    }

    /// Rebuilds the path to `state` by following its parents back to the start and replaying the actions.
    pub(super) fn path<M: Model>(&self, model: &M, state: u32) -> Path<M> {
        Path::of(model, self.ordinals(state))
    }

    /// Returns the path to `state` as indices: first that of the initial state, then that of each action taken.
    pub(super) fn ordinals(&self, state: u32) -> Vec<u32> {
        let mut ordinals = Vec::new();
        let mut at = state;
        while at != ROOT {
            let link = self.0[at as usize / PIECE][at as usize % PIECE];
            ordinals.push(link.ordinal);
            at = link.parent;
        }
        ordinals.reverse();
        ordinals
    }
}

impl<M: Model> Path<M> {
    /// Builds a path by replaying its [`ordinals`](Links::ordinals) on `model`.
    pub(super) fn of(model: &M, ordinals: Vec<u32>) -> Path<M> {
        let mut ordinals = ordinals.into_iter().map(|ordinal| ordinal as usize);
        let first = ordinals.next().unwrap_or_default();
        let initial = model.initial_states().swap_remove(first);
        let mut path = Path { initial, steps: Vec::new() };
        let mut actions = Vec::new();
        for ordinal in ordinals {
            actions.clear();
            model.actions(path.last(), &mut actions);
            let action = actions.swap_remove(ordinal);
            let next = model.next_state(path.last(), &action);
            path.steps.push((action, next.expect("a model does the same when asked again")));
        }
        path
    }
}
