//! Depth-first search (Tarjan, *Depth-First Search and Linear Graph Algorithms*, SIAM Journal on Computing, 1972):
//! besides the fingerprints seen, each thread keeps only one run in memory.
//!
//! An idle thread steals half of another thread's untried actions, at the state nearest to the start that has any.
//! Thread timing can change which run reaches a state first, but not the set of states.

use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};

use crate::breadth_first::{Context, SHARDS, shard};
use crate::judge::{End, Judge};
use crate::memory::MemoryUse;
use crate::parallel::for_each;
use crate::path::Path;
use crate::successors::fingerprint;
use crate::table::Table;
use crate::{Model, Statistics, Why};

/// The maximum number of steps that a thread takes in one round. Work is redistributed between rounds.
const ROUND: usize = 4096;

pub(super) struct DepthFirst<M: Model> {
    initial: std::vec::IntoIter<M::State>,
    seen: Seen,
    /// The search stack of each thread.
    runs: Vec<Run<M>>,
    pub(super) statistics: Statistics,
}

/// All states that were reached.
struct Seen {
    symmetry: bool,
    /// The fingerprints, in shards. Sharding reduces lock contention, and also peak memory, as a table is
    /// copied when it grows.
    tables: Vec<Mutex<Table<()>>>,
    distinct: AtomicU32,
    /// The maximum number of distinct states.
    most: u32,
}

/// One thread's search stack, findings and counters.
struct Run<M: Model> {
    frames: Vec<Frame<M>>,
    held: MemoryUse,
    spare: Vec<Vec<M::Action>>,
    /// The properties decided in this round: each property's index, and the path that decides it.
    decided: Vec<(usize, Path<M>)>,
    expanded: u64,
    generated: u64,
    outside: u64,
    depth: usize,
    is_full: bool,
}

struct Frame<M: Model> {
    state: M::State,
    actions: Vec<M::Action>,
    /// The number of actions tried. The last of them leads to the next frame on the stack.
    tried: usize,
}

impl<M: Model> DepthFirst<M> {
    pub(super) fn new(model: &M, symmetry: bool, threads: usize, most: u32) -> DepthFirst<M> {
        let tables = (0..SHARDS).map(|_| Mutex::new(Table::new())).collect();
        DepthFirst {
            initial: model.initial_states().into_iter(),
            seen: Seen { symmetry, tables, distinct: AtomicU32::new(0), most },
            runs: (0..threads).map(|_| Run::new(Vec::new())).collect(),
            statistics: Statistics::default(),
        }
    }

    pub(super) fn expanded(&self) -> u64 {
        self.runs.iter().map(|run| run.expanded).sum()
    }

    pub(super) fn step(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        self.share_out(cx.model);
        let (model, judge, seen) = (cx.model, &*cx.judge, &self.seen);
        if self.runs.iter().all(|run| run.frames.is_empty()) {
            let Some(initial) = self.initial.next() else { return Some(End::Exhausted) };
            self.runs[0].visit(model, judge, seen, initial);
        }
        let busy = self.runs.iter_mut().filter(|run| !run.frames.is_empty());
        for_each(cx.threads, busy, |run| {
            (0..ROUND).take_while(|_| run.go_on(model, judge, seen)).for_each(drop);
        });
        let decided: Vec<_> = self.runs.iter_mut().flat_map(|run| run.decided.drain(..)).collect();
        let is_broken = decided
            .into_iter()
            .fold(false, |broken, (claim, path)| cx.judge.decide(claim, || path) | broken);
        self.measure();
        if is_broken && cx.stop_at_break {
            Some(End::Cut(Why::AnotherIsBroken))
        } else if self.runs.iter().any(|run| run.is_full) {
            Some(End::Cut(Why::States))
        } else {
            (self.statistics.bytes > cx.bounds.bytes).then_some(End::Cut(Why::Memory))
        }
    }

    /// Gives work to threads that have none.
    fn share_out(&mut self, model: &M) {
        for idle in 0..self.runs.len() {
            if self.runs[idle].frames.is_empty() {
                let nearest = self.runs.iter_mut().min_by_key(|run| run.nearest_choice());
                let taken = nearest.and_then(|run| run.split());
                self.runs[idle].take_over(model, taken.unwrap_or_default());
            }
        }
    }

    fn measure(&mut self) {
        let sum = |of: fn(&Run<M>) -> u64| self.runs.iter().map(of).sum();
        let Seen { tables, distinct, most, .. } = &mut self.seen;
        let tables = tables
            .iter_mut()
            .map(|table| table.get_mut().unwrap_or_else(PoisonError::into_inner).bytes());
        let bytes = tables.sum::<usize>() as u64 + sum(|run| run.held.bytes() as u64);
        let statistics = &mut self.statistics;
        statistics.distinct = u64::from(*distinct.get_mut().min(most));
        statistics.generated = sum(|run| run.generated);
        statistics.outside = sum(|run| run.outside);
        statistics.frontier = sum(|run| run.frames.len() as u64);
        statistics.depth = self.runs.iter().map(|run| run.depth).max().unwrap_or(0) as u32;
        statistics.bytes = statistics.bytes.max(bytes);
    }
}

impl Seen {
    /// Marks `state` as seen and returns whether it is new. Returns `None` if it would exceed the limit on states.
    fn admit<M: Model>(&self, model: &M, state: &M::State) -> Option<bool> {
        let fingerprint = fingerprint(model, self.symmetry, state);
        let mut table =
            self.tables[shard(fingerprint)].lock().unwrap_or_else(PoisonError::into_inner);
        if table.contains(fingerprint) {
            return Some(false);
        }
        if self.distinct.fetch_add(1, Relaxed) >= self.most {
            self.distinct.fetch_sub(1, Relaxed);
            return None;
        }
        table.put(fingerprint, ());
        Some(true)
    }
}

impl<M: Model> Run<M> {
    fn new(frames: Vec<Frame<M>>) -> Run<M> {
        Run {
            frames,
            held: MemoryUse::default(),
            spare: Vec::new(),
            decided: Vec::new(),
            expanded: 0,
            generated: 0,
            outside: 0,
            depth: 0,
            is_full: false,
        }
    }

    /// Tries one action, or goes one step back. Returns whether there is more to do.
    fn go_on(&mut self, model: &M, judge: &Judge<M>, seen: &Seen) -> bool {
        let Some(frame) = self.frames.last_mut() else { return false };
        match frame.try_next(model) {
            Some(state) => self.visit(model, judge, seen, state),
            None => self.pop(),
        }
        !self.is_full
    }

    fn visit(&mut self, model: &M, judge: &Judge<M>, seen: &Seen, state: M::State) {
        self.generated += 1;
        match seen.admit(model, &state) {
            Some(true) => {}
            Some(false) => return,
            None => return self.is_full = true,
        }
        self.depth = self.depth.max(self.frames.len());
        let mut decided = Vec::new();
        judge.check(model, &state, |claim| decided.push(claim));
        for claim in decided {
            // Keep only the first path. The judge reports the property as undecided until the round ends.
            if !self.decided.iter().any(|(known, _)| *known == claim) {
                self.decided.push((claim, self.path(&state)));
            }
        }
        if model.within_bounds(&state) {
            self.push(model, state);
        } else {
            self.outside += 1;
        }
    }

    fn push(&mut self, model: &M, state: M::State) {
        let mut actions = self.spare.pop().unwrap_or_default();
        model.actions(&state, &mut actions);
        let frame = Frame { state, actions, tried: 0 };
        self.expanded += 1;
        self.held.add(frame.bytes(model));
        self.frames.push(frame);
    }

    fn pop(&mut self) {
        if let Some(mut frame) = self.frames.pop() {
            self.held.take();
            frame.actions.clear();
            self.spare.push(frame.actions);
        }
    }

    /// Returns the path to `last`, a successor of the state on top of the stack.
    fn path(&self, last: &M::State) -> Path<M> {
        let mut states = self.frames.iter().map(|frame| &frame.state).chain([last]).cloned();
        let tried = self.frames.iter().map(|frame| frame.actions[frame.tried - 1].clone());
        let initial = states.next().unwrap_or_else(|| last.clone());
        Path { initial, steps: tried.zip(states).collect() }
    }

    /// Returns the depth of the first frame that has untried actions, or `usize::MAX` if there is none.
    fn nearest_choice(&self) -> usize {
        let place = self.frames.iter().position(|frame| frame.tried < frame.actions.len());
        place.unwrap_or(usize::MAX)
    }

    /// Removes half of the untried actions from the first frame that has any. Returns them as a stack for another
    /// thread, including the frames that lead there.
    fn split(&mut self) -> Option<Vec<Frame<M>>> {
        let nearest = self.nearest_choice();
        let (before, from) = self.frames.split_at_mut_checked(nearest)?;
        let frame = from.first_mut()?;
        let left = frame.actions.len() - frame.tried;
        let actions = frame.actions.split_off(frame.tried + left / 2);
        let taken = |frame: &Frame<M>| {
            let action = frame.actions[frame.tried - 1].clone();
            Frame { state: frame.state.clone(), actions: vec![action], tried: 1 }
        };
        let mut frames: Vec<Frame<M>> = before.iter().map(taken).collect();
        frames.push(Frame { state: frame.state.clone(), actions, tried: 0 });
        Some(frames)
    }

    fn take_over(&mut self, model: &M, frames: Vec<Frame<M>>) {
        frames.iter().for_each(|frame| self.held.add(frame.bytes(model)));
        self.frames = frames;
    }
}

impl<M: Model> Frame<M> {
    fn try_next(&mut self, model: &M) -> Option<M::State> {
        while let Some(action) = self.actions.get(self.tried) {
            self.tried += 1;
            if let Some(state) = model.next_state(&self.state, action) {
                return Some(state);
            }
        }
        None
    }

    fn bytes(&self, model: &M) -> usize {
        let actions = self.actions.capacity() * size_of::<M::Action>();
        size_of::<Frame<M>>() - size_of::<M::State>() + model.bytes(&self.state) + actions
    }
}
