//! A breadth-first timed search. It stores every world, and finds a shortest run.

use std::collections::VecDeque;

use faultline_checker::Statistics;

use super::packed::{Memo, Packed};
use super::route::Route;
use super::seen::{Seen, Visit};
use super::{Status, TimedTask, timed};

pub(super) struct BreadthFirst {
    seen: Seen,
    queue: VecDeque<(Packed, Route)>,
    queue_bytes: usize,
    pub(super) statistics: Statistics,
    /// The work that this search has done, in cached steps.
    pub(super) effort: u64,
    /// Whether the depth limit has cut off a run.
    pub(super) is_too_deep: bool,
    /// The number of restarts, followed by the number of events for each verb.
    pub(super) counts: Vec<u64>,
}

impl BreadthFirst {
    pub(super) fn new(task: &TimedTask) -> BreadthFirst {
        BreadthFirst {
            seen: Seen::new(),
            queue: VecDeque::new(),
            queue_bytes: 0,
            statistics: Statistics::default(),
            effort: 0,
            is_too_deep: false,
            counts: task.no_counts(),
        }
    }

    pub(super) fn bytes(&self) -> usize {
        self.seen.bytes() + self.queue_bytes
    }

    /// Continues the search for about `effort` cached steps, among runs of at most `depth` steps.
    pub(super) fn go_on(
        &mut self,
        task: &TimedTask,
        memo: &mut Memo,
        effort: u64,
        depth: u32,
    ) -> Status {
        let begun = memo.effort;
        let status = self.expand(task, memo, begun + effort, depth);
        self.effort += memo.effort - begun;
        self.statistics.frontier = self.queue.len() as u64;
        status.unwrap_or_else(Status::Broken)
    }

    fn expand(
        &mut self,
        task: &TimedTask,
        memo: &mut Memo,
        until: u64,
        depth: u32,
    ) -> Result<Status, Route> {
        if self.statistics.generated == 0 {
            self.visit(task.first_world(memo), Route::default(), task, memo)?;
        }
        let mut turns = Vec::new();
        while memo.effort < until {
            let Some((world, route)) = self.queue.pop_front() else { return Ok(Status::Done) };
            self.queue_bytes -= world.bytes() + route.bytes();
            let ordinary = timed::turns(&world, task, memo, &mut turns);
            if route.length >= depth {
                self.is_too_deep |= !turns.is_empty();
                continue;
            }
            for turn in &turns {
                let (mut world, mut route) = (world.clone(), route.clone());
                let effect = world.take(turn, memo);
                timed::count(&mut self.counts, turn, effect, memo);
                route.push(*turn, ordinary);
                self.visit(world, route, task, memo)?;
            }
        }
        Ok(Status::Going)
    }

    fn visit(
        &mut self,
        world: Packed,
        route: Route,
        task: &TimedTask,
        memo: &mut Memo,
    ) -> Result<(), Route> {
        self.statistics.generated += 1;
        if !self.seen.admit(Visit::of(world.fingerprint(memo), world.budget.time())) {
            return Ok(());
        }
        self.statistics.distinct += 1;
        self.statistics.depth = route.length;
        if world.is_broken(memo) {
            return Err(route);
        }
        if world.crowd() > task.bounds.under_way.into() {
            self.statistics.outside += 1;
        } else {
            self.queue_bytes += world.bytes() + route.bytes();
            self.queue.push_back((world, route));
        }
        Ok(())
    }
}
