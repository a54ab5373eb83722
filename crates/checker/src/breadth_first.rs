//! Breadth-first search: every counterexample is a shortest one.
//!
//! The search runs in rounds. Each round expands a block of states on all threads and drops the successors that earlier
//! rounds have seen. If several new successors are equal, it keeps the first in the order of parents and actions. So
//! the result is the same as on a single thread.

use std::collections::VecDeque;

use crate::judge::{End, Judge};
use crate::parallel::for_each;
use crate::path::{Link, Links, ROOT};
use crate::successors::{Candidate, PART, Part};
use crate::table::Table;
use crate::{Bounds, Model, Statistics, Why};

/// The model, properties and options that every search strategy needs.
pub(super) struct Context<'a, M: Model> {
    pub(super) model: &'a M,
    pub(super) judge: &'a mut Judge<M>,
    pub(super) bounds: Bounds,
    pub(super) stop_at_break: bool,
    pub(super) threads: usize,
}

/// The maximum number of states expanded in one round.
const ROUND: usize = 4096;

/// The minimum number of states for which a round uses more than one thread.
const WORTH_A_THREAD: usize = 256;

/// The number of fingerprint tables. In a breadth-first round, each table is filled by one thread.
pub(super) const SHARDS: usize = 16;

/// Returns the index of the table that stores `fingerprint`. Uses the high bits, as the low bits select the slot.
pub(super) fn shard(fingerprint: u128) -> usize {
    (fingerprint >> 124) as usize
}

/// States to be expanded in the same round.
struct Block<S> {
    states: Vec<S>,
    bytes: u64,
}

pub(super) struct BreadthFirst<M: Model> {
    symmetry: bool,
    seen: Vec<Table<()>>,
    links: Links,
    /// States of the level that is being expanded.
    level: VecDeque<Block<M::State>>,
    next: VecDeque<Block<M::State>>,
    /// How many actions lead to the states of `next`.
    depth: u32,
    /// How many states were expanded. As they are expanded in the order of their numbers, this is also
    /// the number of the first state of `level`.
    expanded: u32,
    waiting_bytes: u64,
    /// The last round's temporary memory: the expanded states and the duplicates among their successors.
    passing_bytes: u64,
    /// Successors of the last round, not admitted yet.
    parts: Vec<Part<M>>,
    admitted: Vec<Admitted>,
    pub(super) statistics: Statistics,
}

/// The candidates that one table accepted as new in a round, each as (part, position in the part).
#[derive(Default)]
struct Admitted {
    places: Vec<(u32, u32)>,
    /// The accepted candidates that decide a property, each as (part, position, index of the property).
    decisive: Vec<(u32, u32, usize)>,
}

impl<M: Model> BreadthFirst<M> {
    pub(super) fn new(model: &M, symmetry: bool) -> BreadthFirst<M> {
        let mut initial = Part::new();
        for (ordinal, state) in model.initial_states().into_iter().enumerate() {
            let link = Link { parent: ROOT, ordinal: ordinal as u32 };
            initial.add(model, symmetry, state, link);
        }
        initial.keep_unseen(&[]);
        BreadthFirst {
            symmetry,
            seen: (0..SHARDS).map(|_| Table::new()).collect(),
            links: Links::default(),
            level: VecDeque::new(),
            next: VecDeque::new(),
            depth: 0,
            expanded: 0,
            waiting_bytes: 0,
            passing_bytes: 0,
            parts: vec![initial],
            admitted: (0..SHARDS).map(|_| Admitted::default()).collect(),
            statistics: Statistics::default(),
        }
    }

    pub(super) fn expanded(&self) -> u64 {
        u64::from(self.expanded)
    }

    pub(super) fn step(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        let end = self.admit(cx);
        self.measure();
        if end.is_some() {
            return end;
        }
        if self.statistics.bytes > cx.bounds.bytes {
            return Some(End::Cut(Why::Memory));
        }
        match self.next_block(cx.bounds) {
            Ok(block) => self.expand(cx, &block.states),
            Err(end) => return Some(end),
        }
        None
    }

    fn next_block(&mut self, bounds: Bounds) -> Result<Block<M::State>, End> {
        if self.level.is_empty() && !self.next.is_empty() {
            if self.depth >= bounds.depth {
                return Err(End::Cut(Why::Depth));
            }
            self.depth += 1;
            std::mem::swap(&mut self.level, &mut self.next);
        }
        let block = self.level.pop_front().ok_or(End::Exhausted)?;
        self.waiting_bytes -= block.bytes;
        self.passing_bytes = block.bytes;
        Ok(block)
    }

    fn expand(&mut self, cx: &Context<'_, M>, states: &[M::State]) {
        let threads = if states.len() < WORTH_A_THREAD { 1 } else { cx.threads };
        self.parts.resize_with(states.len().div_ceil(PART), Part::new);
        let (seen, symmetry, expanded) = (&self.seen, self.symmetry, self.expanded);
        let work = states.chunks(PART).zip(&mut self.parts).enumerate();
        for_each(threads, work, |(n, (states, part))| {
            part.expand(cx.model, symmetry, seen, expanded + (n * PART) as u32, states);
        });
        self.expanded += states.len() as u32;
    }

    /// Deduplicates the last round's successors, checks the new states and queues them for expansion.
    fn admit(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        let candidates: usize = self.parts.iter().map(|part| part.candidates.len()).sum();
        let threads = if candidates < WORTH_A_THREAD { 1 } else { cx.threads };
        let (model, judge, parts) = (cx.model, &*cx.judge, &self.parts);
        let work = self.seen.iter_mut().zip(&mut self.admitted).enumerate();
        for_each(threads, work, |(shard, (seen, admitted))| {
            admitted.choose(model, judge, parts, shard, seen);
        });
        for (part, place) in self.admitted.iter_mut().flat_map(|one| one.places.drain(..)) {
            self.parts[part as usize].candidates[place as usize].is_new = true;
        }
        let mut decisive: Vec<_> =
            self.admitted.iter_mut().flat_map(|one| one.decisive.drain(..)).collect();
        decisive.sort_unstable();
        self.number(cx, decisive)
    }

    /// Numbers the new states in the order of their parents and actions.
    fn number(&mut self, cx: &mut Context<'_, M>, decisive: Vec<(u32, u32, usize)>) -> Option<End> {
        let mut decisive = decisive.into_iter().peekable();
        let (waited, known) = (self.waiting_bytes, self.links.len());
        let mut candidates = 0;
        let mut parts = std::mem::take(&mut self.parts);
        for (n, part) in (0u32..).zip(&mut parts) {
            candidates += part.candidates.len() as u64;
            for (place, candidate) in (0u32..).zip(part.candidates.drain(..)) {
                if !candidate.is_new {
                    continue;
                }
                let generated = u64::from(candidate.nth);
                if self.links.len() == cx.bounds.states {
                    self.statistics.generated += generated;
                    return Some(End::Cut(Why::States));
                }
                let number = self.links.len();
                self.push(cx.model, candidate);
                let mut broken = false;
                while let Some((.., claim)) = decisive.next_if(|one| (one.0, one.1) == (n, place)) {
                    broken |= cx.judge.decide(claim, || self.links.path(cx.model, number));
                }
                if broken && cx.stop_at_break {
                    self.statistics.generated += generated;
                    return Some(End::Cut(Why::AnotherIsBroken));
                }
            }
            self.statistics.generated += u64::from(part.generated);
            self.statistics.outside += u64::from(part.outside);
        }
        self.parts = parts;
        // Assume that a duplicate takes as much memory as a new state.
        let new = u64::from(self.links.len() - known);
        let each = (self.waiting_bytes - waited) / new.max(1);
        self.passing_bytes += (candidates - new) * each;
        None
    }

    fn push(&mut self, model: &M, candidate: Candidate<M::State>) {
        self.links.push(candidate.link);
        let bytes = model.bytes(&candidate.state) as u64;
        self.waiting_bytes += bytes;
        match self.next.back_mut().filter(|block| block.states.len() < ROUND) {
            Some(block) => {
                block.states.push(candidate.state);
                block.bytes += bytes;
            }
            None => self.next.push_back(Block { states: vec![candidate.state], bytes }),
        }
    }

    fn measure(&mut self) {
        let tables: usize = self.seen.iter().map(Table::bytes).sum();
        let parts: usize = self.parts.iter().map(Part::bytes).sum();
        let bytes = (tables + self.links.bytes() + parts) as u64;
        let bytes = bytes + self.passing_bytes + self.waiting_bytes;
        let statistics = &mut self.statistics;
        statistics.distinct = u64::from(self.links.len());
        statistics.frontier = u64::from(self.links.len() - self.expanded);
        statistics.bytes = statistics.bytes.max(bytes);
        if !self.next.is_empty() {
            statistics.depth = self.depth;
        }
    }
}

impl Admitted {
    /// Inserts the candidates of `shard` into `seen`. Records which are new, and which properties they decide.
    fn choose<M: Model>(
        &mut self,
        model: &M,
        judge: &Judge<M>,
        parts: &[Part<M>],
        shard: usize,
        seen: &mut Table<()>,
    ) {
        for (n, part) in (0u32..).zip(parts) {
            let candidates = &part.by_shard[shard];
            Table::prefetch(candidates.iter().map(|&(fingerprint, _)| (&*seen, fingerprint)));
            for &(fingerprint, place) in candidates {
                if seen.put(fingerprint, ()).is_none() {
                    self.places.push((n, place));
                    let state = &part.candidates[place as usize].state;
                    judge.check(model, state, |claim| {
                        self.decisive.push((n, place, claim));
                    });
                }
            }
        }
    }
}
