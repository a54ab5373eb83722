//! Breadth-first search with sleep sets: the same states in fewer steps.
//!
//! If two independent actions are enabled, both orders lead to the same state, and one of them is
//! enough. So an action that was tried sleeps in the states that later actions lead to, until something
//! happens that it depends on (Godefroid, *Partial-Order Methods for the Verification of Concurrent
//! Systems*, LNCS 1032, 1996, chapter 5). A state reached again with fewer sleeping actions is visited
//! again, for those that woke up.
//!
//! Every reachable state is found, and no later than without sleep sets. To see why, call a visit *good* for
//! a run of `n` further actions if no reordering of the run starts with an action that sleeps; to reorder is
//! to swap independent neighbours. At the start nothing sleeps, so the first visit is good for every run.
//! And a good visit leads to one that is good for the rest of the run: of all actions that a reordering can
//! start with, take the one that was tried first in the latest visit that tried any. None of the others
//! sleeps in the state after it. After `n` such steps the run's end is reached.
//!
//! So a level without new states is the last one.
//!
//! Reordering could lead outside the model's own bounds, which is not checked. So if any state is
//! outside, the search does not claim that a property holds.

use std::collections::VecDeque;

use crate::breadth_first::Context;
use crate::judge::End;
use crate::memory::MemoryUse;
use crate::path::{Link, Links, ROOT};
use crate::table::Table;
use crate::{Model, Statistics, Why};

/// The maximum number of visits in one round.
const ROUND: usize = 1024;

/// A state to be expanded.
struct Visit<M: Model> {
    number: u32,
    state: M::State,
    /// Actions that need not be tried.
    asleep: Vec<M::Action>,
    /// The only actions to try, if the state was expanded before.
    woken: Option<Vec<M::Action>>,
}

pub(super) struct SleepSets<M: Model> {
    numbers: Table<u32>,
    links: Links,
    /// The sleep set of each state, indexed by the state's number.
    asleep: Vec<Vec<M::Action>>,
    asleep_bytes: usize,
    level: VecDeque<Visit<M>>,
    next: VecDeque<Visit<M>>,
    waiting: MemoryUse,
    depth: u32,
    /// Whether `next` has new states.
    is_any_new: bool,
    begun: bool,
    expanded: u64,
    pub(super) statistics: Statistics,
}

impl<M: Model> SleepSets<M> {
    pub(super) fn new() -> SleepSets<M> {
        SleepSets {
            numbers: Table::new(),
            links: Links::default(),
            asleep: Vec::new(),
            asleep_bytes: 0,
            level: VecDeque::new(),
            next: VecDeque::new(),
            waiting: MemoryUse::default(),
            depth: 0,
            is_any_new: false,
            begun: false,
            expanded: 0,
            statistics: Statistics::default(),
        }
    }

    pub(super) fn expanded(&self) -> u64 {
        self.expanded
    }

    pub(super) fn step(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        let end = if self.begun {
            (0..ROUND).find_map(|_| self.go_on(cx))
        } else {
            self.begun = true;
            self.begin(cx)
        };
        self.statistics.distinct = self.numbers.len() as u64;
        self.statistics.frontier = (self.level.len() + self.next.len()) as u64;
        let kept = self.numbers.bytes() + self.links.bytes() + self.asleep_bytes;
        let bytes = (kept + self.waiting.bytes()) as u64;
        self.statistics.bytes = self.statistics.bytes.max(bytes);
        end.or_else(|| (bytes > cx.bounds.bytes).then_some(End::Cut(Why::Memory)))
    }

    fn begin(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        let initial = (0..).zip(cx.model.initial_states());
        initial.into_iter().find_map(|(ordinal, state)| {
            self.reach(cx, state, Vec::new(), Link { parent: ROOT, ordinal })
        })
    }

    fn go_on(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        if self.level.is_empty() && self.is_any_new {
            if self.depth >= cx.bounds.depth {
                return Some(End::Cut(Why::Depth));
            }
            self.depth += 1;
            self.is_any_new = false;
            std::mem::swap(&mut self.level, &mut self.next);
        }
        match self.level.pop_front() {
            Some(visit) => self.expand(cx, visit),
            None if self.statistics.outside > 0 => Some(End::Cut(Why::OutsideBounds)),
            None => Some(End::Exhausted),
        }
    }

    fn expand(&mut self, cx: &mut Context<'_, M>, visit: Visit<M>) -> Option<End> {
        let model = cx.model;
        self.waiting.take();
        if !model.within_bounds(&visit.state) {
            self.statistics.outside += u64::from(visit.woken.is_none());
            return None;
        }
        self.expanded += 1;
        let Visit { number: parent, state, mut asleep, woken } = visit;
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        for (ordinal, action) in (0..).zip(actions) {
            if asleep.contains(&action)
                || woken.as_ref().is_some_and(|woken| !woken.contains(&action))
            {
                continue;
            }
            let Some(next) = model.next_state(&state, &action) else { continue };
            let still = |other: &&M::Action| model.independent(&state, other, &action);
            let still_asleep = asleep.iter().filter(still).cloned().collect();
            let end = self.reach(cx, next, still_asleep, Link { parent, ordinal });
            if end.is_some() {
                return end;
            }
            asleep.push(action);
        }
        None
    }

    fn reach(
        &mut self,
        cx: &mut Context<'_, M>,
        state: M::State,
        asleep: Vec<M::Action>,
        link: Link,
    ) -> Option<End> {
        self.statistics.generated += 1;
        let fingerprint = cx.model.fingerprint(&state).0;
        match self.numbers.get(fingerprint) {
            Some(number) => self.wake(cx.model, number, state, &asleep),
            None if self.links.len() == cx.bounds.states => {
                return Some(End::Cut(Why::States));
            }
            None => {
                let number = self.links.len();
                self.numbers.put(fingerprint, number);
                self.links.push(link);
                self.asleep_bytes += bytes_of::<M>(&asleep);
                self.asleep.push(asleep.clone());
                self.statistics.depth = self.depth;
                self.is_any_new = true;
                let path = || self.links.path(cx.model, number);
                if cx.judge.judge(cx.model, &state, path) && cx.stop_at_break {
                    return Some(End::Cut(Why::AnotherIsBroken));
                }
                self.enqueue(cx.model, Visit { number, state, asleep, woken: None });
            }
        }
        None
    }

    /// Handles a state that is reached again: queues a visit for the actions that slept before but are not in `asleep`.
    fn wake(&mut self, model: &M, number: u32, state: M::State, asleep: &[M::Action]) {
        let sleeping = &mut self.asleep[number as usize];
        if sleeping.iter().all(|action| asleep.contains(action)) {
            return;
        }
        self.asleep_bytes -= bytes_of::<M>(sleeping);
        let all = std::mem::take(sleeping);
        let (still, woken) = all.into_iter().partition(|action| asleep.contains(action));
        *sleeping = still;
        self.asleep_bytes += bytes_of::<M>(sleeping);
        let asleep = sleeping.clone();
        self.enqueue(model, Visit { number, state, asleep, woken: Some(woken) });
    }

    fn enqueue(&mut self, model: &M, visit: Visit<M>) {
        self.waiting.add(visit.bytes(model));
        self.next.push_back(visit);
    }
}

impl<M: Model> Visit<M> {
    fn bytes(&self, model: &M) -> usize {
        let rest = size_of::<Visit<M>>() - size_of::<M::State>();
        let woken = self.woken.as_ref().map_or(0, bytes_of::<M>);
        rest + model.bytes(&self.state) + bytes_of::<M>(&self.asleep) + woken
    }
}

fn bytes_of<M: Model>(actions: &Vec<M::Action>) -> usize {
    size_of::<Vec<M::Action>>() + size_of_val(actions.as_slice())
}
