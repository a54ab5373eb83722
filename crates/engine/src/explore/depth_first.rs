//! An exhaustive depth-first timed search. It updates one world in place along a run, and copies the world only where
//! the adversary interferes. Its counterexample need not be a shortest run.
//!
//! - **Early faults come first**, so that a world is seldom reached again with more time left ([`seen`](super::seen)).
//! - **Few worlds are stored**: those that wait for a timer, those with a choice, and every 64th in between. All worlds
//!   are checked against the laws. The latest are cached, because a run usually merges into one that was just searched.
//! - **Threads share** the stored worlds and hand each other runs as [`Route`]s. Each has its own [`Memo`].
//! - **Runs that a limit cuts off are kept**, so that the search can go on from there with higher limits.

use std::sync::{Mutex, MutexGuard, PoisonError};

use faultline_checker::{Statistics, parallel};
use faultline_kernel::{Action, Step};

use super::packed::{Memo, Packed};
use super::route::Route;
use super::seen::{Recent, Seen, Visit};
use super::state::Turn;
use super::{CutOff, Status, TimedTask, timed};

/// The maximum number of cut-off runs that a thread keeps. Resuming more would be too expensive.
const MOST_KEPT: usize = 20_000;
/// The margin above the limit on messages in flight within which a run may continue, so that a cycle can be detected.
const ROOM: usize = 12;
/// The work, in cached steps, after which a thread checks whether other threads need work.
const SHARES_EVERY: u64 = 256;

pub(super) struct DepthFirst {
    shared: SharedWork,
    walkers: Vec<Walker>,
}

struct SharedWork {
    seen: Seen,
    /// Runs that no thread follows yet.
    waiting: Mutex<Vec<Route>>,
    /// The maximum number of steps in a run after the adversary's last choice.
    longest: u32,
}

impl SharedWork {
    fn waiting(&self) -> MutexGuard<'_, Vec<Route>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// One thread's part of the search.
struct Walker {
    recent: Recent,
    /// The stack of branch points. Entries from `height` on are unused, and are kept to reuse their allocations.
    forks: Vec<Fork>,
    height: usize,
    route: Route,
    statistics: Statistics,
    counts: Vec<u64>,
    /// The numbers of runs that were cut off: first for too many messages in flight, then for too many steps.
    cut_off: [u64; 2],
    kept: Vec<Route>,
    broken: bool,
}

/// A world on the current route, with the turns that remain to be tried there. They are tried from last to first.
struct Fork {
    world: Packed,
    turns: Vec<Turn>,
    ordinary: Option<Step>,
    length: u32,
    without_choice: u32,
}

impl DepthFirst {
    pub(super) fn new(task: &TimedTask) -> DepthFirst {
        let waiting = Mutex::new(vec![Route::default()]);
        let shared = SharedWork { seen: Seen::new(), waiting, longest: CutOff::LONGEST };
        DepthFirst { shared, walkers: vec![Walker::new(task)] }
    }

    /// Continues the search with one thread for each of `memos`. Each thread does about `effort` cached steps.
    pub(super) fn go_on(&mut self, task: &TimedTask, memos: &mut [Memo], effort: u64) -> Status {
        let threads = memos.len();
        self.walkers.resize_with(threads.max(self.walkers.len()), || Walker::new(task));
        let shared = &self.shared;
        parallel::for_each(threads, self.walkers.iter_mut().zip(memos), |(walker, memo)| {
            let until = memo.effort + effort;
            while memo.effort < until && !walker.broken && walker.has_work(task, shared, memo) {
                walker.share(shared, threads - 1);
                walker.walk(task, shared, memo, until.min(memo.effort + SHARES_EVERY));
            }
        });
        if let Some(finder) = self.walkers.iter().find(|it| it.broken) {
            return Status::Broken(finder.route.clone());
        }
        let is_done = shared.waiting().is_empty() && self.walkers.iter().all(|it| it.height == 0);
        if is_done { Status::Done } else { Status::Going }
    }

    /// Turns all packed worlds into routes, so that the memos can be freed.
    pub(super) fn unpack(&mut self) {
        let waiting = &mut *self.shared.waiting();
        for walker in &mut self.walkers {
            waiting.extend(std::iter::from_fn(|| walker.give_away(0)));
            walker.height = 0;
        }
    }

    pub(super) fn cut_off(&self, task: &TimedTask) -> CutOff {
        let sum = |kind: usize| self.walkers.iter().map(|it| it.cut_off[kind]).sum();
        let (under_way, longest) = (task.bounds.under_way, self.shared.longest);
        CutOff { crowded: sum(0), under_way, endless: sum(1), longest }
    }

    /// Queues the cut-off runs again, and doubles the length limit if any run reached it. Does nothing and returns
    /// `false` if there were too many runs to keep them all.
    pub(super) fn requeue_cut_off(&mut self) -> bool {
        if self.walkers.iter().any(|it| it.kept.len() == MOST_KEPT) {
            return false;
        }
        if self.walkers.iter().any(|it| it.cut_off[1] > 0) {
            self.shared.longest *= 2;
        }
        for walker in &mut self.walkers {
            self.shared.waiting().append(&mut walker.kept);
            walker.cut_off = [0; 2];
            walker.recent = Recent::new();
        }
        true
    }

    pub(super) fn statistics(&self) -> Statistics {
        let mut all = Statistics::default();
        for Walker { statistics, forks, height, cut_off, .. } in &self.walkers {
            all.distinct += statistics.distinct;
            all.generated += statistics.generated;
            all.depth = all.depth.max(statistics.depth);
            all.frontier += forks[..*height].iter().map(|it| it.turns.len() as u64).sum::<u64>();
            all.outside += cut_off.iter().sum::<u64>();
        }
        all
    }

    pub(super) fn counts(&self) -> impl Iterator<Item = &[u64]> {
        self.walkers.iter().map(|it| &*it.counts)
    }

    pub(super) fn bytes(&self) -> usize {
        let own =
            |it: &Walker| Recent::BYTES + it.kept.len() * it.kept.last().map_or(0, Route::bytes);
        self.shared.seen.bytes() + self.walkers.iter().map(own).sum::<usize>()
    }
}

impl Walker {
    fn new(task: &TimedTask) -> Walker {
        Walker {
            recent: Recent::new(),
            forks: Vec::new(),
            height: 0,
            route: Route::default(),
            statistics: Statistics::default(),
            counts: task.no_counts(),
            cut_off: [0; 2],
            kept: Vec::new(),
            broken: false,
        }
    }

    /// Takes a run from the shared queue if this thread is idle. Returns `false` if it is idle and the queue is empty.
    fn has_work(&mut self, task: &TimedTask, shared: &SharedWork, memo: &mut Memo) -> bool {
        if self.height == 0 {
            let Some(route) = shared.waiting().pop() else { return false };
            let world = route.follow(task, memo);
            let fork = Fork { world, turns: vec![], ordinary: None, length: 0, without_choice: 0 };
            self.forks = vec![fork];
            self.route = route;
            self.height = usize::from(self.visit(0, task, shared, memo));
        }
        true
    }

    /// Moves one untried branch to the shared queue, unless the queue already has a run for each other thread.
    fn share(&mut self, shared: &SharedWork, others: usize) {
        if others > 0
            && !self.broken
            && shared.waiting().len() < others
            && let Some(route) = self.give_away(1)
        {
            shared.waiting().push(route);
        }
    }

    /// Removes the turn that this thread would try last, and returns its route. Skips the top `but` forks of the stack.
    fn give_away(&mut self, but: usize) -> Option<Route> {
        let forks = &mut self.forks[..self.height.saturating_sub(but)];
        let fork = forks.iter_mut().find(|it| !it.turns.is_empty())?;
        let mut route = self.route.clone();
        route.truncate(fork.length);
        route.push(fork.turns.remove(0), fork.ordinary);
        Some(route)
    }

    fn walk(&mut self, task: &TimedTask, shared: &SharedWork, memo: &mut Memo, until: u64) {
        while self.height > 0 && memo.effort < until && !self.broken {
            let mut top = self.height - 1;
            let fork = &mut self.forks[top];
            let Some(turn) = fork.turns.pop() else {
                self.height = top;
                continue;
            };
            self.route.truncate(fork.length);
            self.route.push(turn, fork.ordinary);
            if !fork.turns.is_empty() {
                self.copy_up(top);
                top += 1;
            }
            let effect = self.forks[top].world.take(&turn, memo);
            timed::count(&mut self.counts, &turn, effect, memo);
            self.height = top + usize::from(self.visit(top, task, shared, memo));
        }
    }

    fn copy_up(&mut self, top: usize) {
        if let [fork, above, ..] = &mut self.forks[top..] {
            above.world.copy_from(&fork.world);
            above.without_choice = 0;
        } else {
            let world = self.forks[top].world.clone();
            self.forks.push(Fork { world, turns: Vec::new(), ..self.forks[top] });
        }
    }

    /// Checks the laws in the world of the fork `at`, and lists its turns. Returns whether to search its successors.
    #[inline]
    fn visit(&mut self, at: usize, task: &TimedTask, shared: &SharedWork, memo: &mut Memo) -> bool {
        let fork = &mut self.forks[at];
        let world = &fork.world;
        self.statistics.generated += 1;
        let visit = Visit::of(world.fingerprint(memo), world.budget.time());
        if !self.recent.admit(visit) {
            return false;
        }
        if world.is_broken(memo) {
            self.broken = true;
            return false;
        }
        let most = usize::from(task.bounds.under_way);
        let is_crowded = world.crowd() > most;
        // After the period for faults, a run usually cycles while messages pile up for an unreachable node. Allow some
        // extra messages so that the cycle is detected, and the run need not be counted as cut off.
        let has_room = task.raises_limits && world.budget.is_over() && world.crowd() < most + ROOM;
        if is_crowded && !has_room {
            return self.cut_off(0);
        }
        fork.ordinary = timed::turns(world, task, memo, &mut fork.turns);
        // Move the ordinary step to index 0, so that it is tried last and needs no copy of the world. Only a request
        // can precede it in the list.
        if fork.turns.get(1).is_some_and(|turn| Some(turn.step) == fork.ordinary) {
            fork.turns.swap(0, 1);
        }
        fork.without_choice = if fork.turns.len() > 1 { 0 } else { fork.without_choice + 1 };
        if fork.without_choice > shared.longest {
            return self.cut_off(1);
        }
        let waits = fork
            .ordinary
            .is_some_and(|step| matches!(step.action, Action::Fire { .. }) && !step.wait.is_zero());
        if (waits || fork.without_choice.is_multiple_of(64)) && !shared.seen.admit(visit) {
            return false;
        }
        self.statistics.distinct += 1;
        self.statistics.depth = self.statistics.depth.max(self.route.length);
        fork.length = self.route.length;
        !(is_crowded && waits && world.goes_round_safely(memo))
    }

    #[cold]
    fn cut_off(&mut self, kind: usize) -> bool {
        self.cut_off[kind] += 1;
        if self.kept.len() < MOST_KEPT {
            self.kept.push(self.route.clone());
        }
        false
    }
}
