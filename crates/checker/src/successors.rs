//! Computes the successors of a batch of states. A batch, called a part, is one thread's unit of work.

use crate::Model;
use crate::breadth_first::{SHARDS, shard};
use crate::path::Link;
use crate::table::Table;

/// The maximum number of states that one `Part` expands.
pub(super) const PART: usize = 128;

/// The number of states whose successors are looked up together, so that the cache misses overlap.
const AT_ONCE: usize = 32;

pub(super) struct Candidate<S> {
    pub(super) state: S,
    pub(super) link: Link,
    /// The candidate's position among all successors that its `Part` generated, counted from 1.
    pub(super) nth: u32,
    /// Whether this candidate is the first to reach its state.
    pub(super) is_new: bool,
}

pub(super) struct Part<M: Model> {
    actions: Vec<M::Action>,
    /// Successors that were not looked up yet.
    fresh: Vec<Candidate<M::State>>,
    /// The fingerprints of the states in `fresh`, in the same order.
    fingerprints: Vec<u128>,
    /// Successors that no earlier round has seen.
    pub(super) candidates: Vec<Candidate<M::State>>,
    /// The fingerprint and index of each of the `candidates`, grouped by shard.
    pub(super) by_shard: [Vec<(u128, u32)>; SHARDS],
    /// The number of successors generated, including duplicates.
    pub(super) generated: u32,
    /// The number of states that were not expanded because they are outside the model's bounds.
    pub(super) outside: u32,
}

impl<M: Model> Part<M> {
    pub(super) fn new() -> Part<M> {
        Part {
            actions: Vec::new(),
            fresh: Vec::new(),
            fingerprints: Vec::new(),
            candidates: Vec::new(),
            by_shard: Default::default(),
            generated: 0,
            outside: 0,
        }
    }

    pub(super) fn bytes(&self) -> usize {
        let candidates = self.fresh.capacity() + self.candidates.capacity();
        let by_shard: usize = self.by_shard.iter().map(Vec::capacity).sum();
        candidates * size_of::<Candidate<M::State>>()
            + self.fingerprints.capacity() * size_of::<u128>()
            + by_shard * size_of::<(u128, u32)>()
    }

    /// Expands `states` and keeps the successors that are not in `seen`. `first` is the number of `states[0]`.
    pub(super) fn expand(
        &mut self,
        model: &M,
        symmetry: bool,
        seen: &[Table<()>],
        first: u32,
        states: &[M::State],
    ) {
        self.candidates.clear();
        self.by_shard.iter_mut().for_each(Vec::clear);
        self.generated = 0;
        self.outside = 0;
        for (n, states) in states.chunks(AT_ONCE).enumerate() {
            for (parent, state) in (first + (n * AT_ONCE) as u32..).zip(states) {
                self.expand_one(model, symmetry, parent, state);
            }
            self.keep_unseen(seen);
        }
    }

    fn expand_one(&mut self, model: &M, symmetry: bool, parent: u32, state: &M::State) {
        if !model.within_bounds(state) {
            self.outside += 1;
            return;
        }
        let mut actions = std::mem::take(&mut self.actions);
        model.actions(state, &mut actions);
        for (ordinal, action) in (0u32..).zip(&actions) {
            match model.next_state(state, action) {
                // The action did not change the state, so no lookup is needed.
                Some(next) if next == *state => self.generated += 1,
                Some(next) => self.add(model, symmetry, next, Link { parent, ordinal }),
                None => {}
            }
        }
        actions.clear();
        self.actions = actions;
    }

    /// Adds a successor that is still to be looked up.
    pub(super) fn add(&mut self, model: &M, symmetry: bool, state: M::State, link: Link) {
        self.fingerprints.push(fingerprint(model, symmetry, &state));
        self.generated += 1;
        self.fresh.push(Candidate { state, link, nth: self.generated, is_new: false });
    }

    /// Looks up the fresh successors and keeps those that were not seen.
    pub(super) fn keep_unseen(&mut self, seen: &[Table<()>]) {
        if !seen.is_empty() {
            Table::prefetch(self.fingerprints.iter().map(|&one| (&seen[shard(one)], one)));
        }
        for (candidate, fingerprint) in self.fresh.drain(..).zip(self.fingerprints.drain(..)) {
            let shard = shard(fingerprint);
            if !seen.get(shard).is_some_and(|seen| seen.contains(fingerprint)) {
                self.by_shard[shard].push((fingerprint, self.candidates.len() as u32));
                self.candidates.push(candidate);
            }
        }
    }
}

/// Returns the fingerprint of `state`, or of its canonical form if `symmetry` is set.
///
/// Searches go on from the state itself in both cases, so the runs that they find are runs of the
/// model.
pub(super) fn fingerprint<M: Model>(model: &M, symmetry: bool, state: &M::State) -> u128 {
    let canonical = if symmetry { model.canonical(state) } else { None };
    canonical.as_ref().map_or_else(|| model.fingerprint(state), |state| model.fingerprint(state)).0
}
