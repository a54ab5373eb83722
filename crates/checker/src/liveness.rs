//! Liveness: looks for a run that never reaches a state in which the property holds.
//!
//! Such a run stays among the states in which the property does not hold, and either ends there or goes
//! round a cycle there. So only these states are searched, breadth-first, and the graph of their steps
//! is searched for cycles.
//!
//! That graph needs every step, so sleep sets cannot be used. Symmetry reduction can be: repeating a cycle of orbits
//! (classes of symmetric states) often enough gives a cycle of states.

use std::collections::VecDeque;

use crate::cycle::Graph;
use crate::memory::MemoryUse;
use crate::path::{Link, Links, ROOT};
use crate::successors::fingerprint;
use crate::table::Table;
use crate::{Bounds, Counterexample, Model, Path, Verdict, Why};

/// The maximum number of states expanded in one round.
const ROUND: usize = 1024;

pub(super) struct Liveness<M: Model> {
    holds: fn(&M, &M::State) -> bool,
    symmetry: bool,
    numbers: Table<u32>,
    links: Links,
    graph: Graph,
    waiting: VecDeque<M::State>,
    held: MemoryUse,
    depth: u32,
    /// The number of the first state beyond `depth`.
    next_level: u32,
    /// Why some states were not expanded.
    cut: Option<Why>,
}

impl<M: Model> Liveness<M> {
    pub(super) fn new(model: &M, holds: fn(&M, &M::State) -> bool, symmetry: bool) -> Liveness<M> {
        let mut search = Liveness {
            holds,
            symmetry,
            numbers: Table::new(),
            links: Links::default(),
            graph: Graph::default(),
            waiting: VecDeque::new(),
            held: MemoryUse::default(),
            depth: 0,
            next_level: 0,
            cut: None,
        };
        for (ordinal, state) in (0..).zip(model.initial_states()) {
            search.reach(model, state, Link { parent: ROOT, ordinal });
        }
        search.next_level = search.links.len();
        search
    }

    pub(super) fn expanded(&self) -> u64 {
        self.graph.len() as u64
    }

    pub(super) fn frontier(&self) -> u64 {
        self.waiting.len() as u64
    }

    pub(super) fn bytes(&self) -> u64 {
        let kept = self.numbers.bytes() + self.links.bytes() + self.graph.bytes();
        (kept + self.held.bytes()) as u64
    }

    /// Runs one round. Returns the verdict if the search is over.
    pub(super) fn step(&mut self, model: &M, bounds: Bounds) -> Option<Verdict<M>> {
        for _ in 0..ROUND {
            let Some(state) = self.waiting.pop_front() else {
                return Some(self.conclude(model));
            };
            self.held.take();
            if let Some(dead_end) = self.expand(model, bounds, &state) {
                return Some(Verdict::Broken(Counterexample::DeadEnd(dead_end)));
            }
        }
        if self.bytes() > bounds.bytes {
            self.cut = Some(Why::Memory);
            return Some(self.conclude(model));
        }
        None
    }

    /// Adds the successors of `state` to the graph. Returns the path to `state` if it is a dead end.
    fn expand(&mut self, model: &M, bounds: Bounds, state: &M::State) -> Option<Path<M>> {
        let parent = self.graph.len() as u32;
        if parent == self.next_level {
            self.depth += 1;
            self.next_level = self.links.len();
        }
        self.graph.begin();
        let cut = match () {
            () if !model.within_bounds(state) => Some(Why::OutsideBounds),
            () if self.depth >= bounds.depth => Some(Why::Depth),
            () => None,
        };
        if cut.is_some() {
            self.cut = self.cut.or(cut);
            return None;
        }
        let mut actions = Vec::new();
        model.actions(state, &mut actions);
        let mut is_dead_end = true;
        for (ordinal, action) in (0..).zip(&actions) {
            let Some(next) = model.next_state(state, action) else { continue };
            is_dead_end = false;
            if self.links.len() == bounds.states {
                self.cut = Some(Why::States);
                break;
            }
            if let Some(number) = self.reach(model, next, Link { parent, ordinal }) {
                self.graph.add(number);
            }
        }
        is_dead_end.then(|| self.links.path(model, parent))
    }

    /// Returns the number of `state`, and queues the state if it is new. Returns `None` if the property holds in it.
    fn reach(&mut self, model: &M, state: M::State, link: Link) -> Option<u32> {
        if (self.holds)(model, &state) {
            return None;
        }
        let fingerprint = fingerprint(model, self.symmetry, &state);
        let known = self.numbers.get(fingerprint);
        Some(known.unwrap_or_else(|| {
            let number = self.links.len();
            self.numbers.put(fingerprint, number);
            self.links.push(link);
            self.held.add(model.bytes(&state));
            self.waiting.push_back(state);
            number
        }))
    }

    fn conclude(&self, model: &M) -> Verdict<M> {
        match (self.graph.nearest_cycle(), self.cut) {
            (Some(cycle), _) => Verdict::Broken(self.lasso(model, &cycle)),
            (None, Some(why)) => Verdict::Unfinished(why),
            (None, None) => Verdict::Holds,
        }
    }

    /// Builds a counterexample that takes the shortest path to `cycle`, then follows the cycle until a state repeats.
    fn lasso(&self, model: &M, cycle: &[u32]) -> Counterexample<M> {
        let mut path = self.links.path(model, cycle[0]);
        let stem = path.len();
        loop {
            for next in cycle.iter().skip(1).chain(&cycle[..1]) {
                path.steps.push(self.step_to(model, path.last(), *next));
            }
            let again = path.states().skip(stem).step_by(cycle.len());
            let rounds = (path.len() - stem) / cycle.len();
            let same = again.take(rounds).position(|state| state == path.last());
            if let Some(round) = same {
                return Counterexample::Lasso { back_to: stem + round * cycle.len(), path };
            }
        }
    }

    /// Returns the first action that leads from `state` to the state numbered `number`, and the resulting state.
    fn step_to(&self, model: &M, state: &M::State, number: u32) -> (M::Action, M::State) {
        let mut actions = Vec::new();
        model.actions(state, &mut actions);
        let mut steps = actions.into_iter().filter_map(|action| {
            let next = model.next_state(state, &action)?;
            Some((action, next))
        });
        let leads_there = |(_, next): &(M::Action, M::State)| {
            self.numbers.get(fingerprint(model, self.symmetry, next)) == Some(number)
        };
        steps.find(leads_there).expect("a model does the same when asked again")
    }
}
