//! The states that a search has yet to expand, and the moves that lead to them.
//!
//! A world takes kilobytes, and a move eight bytes. So worlds are kept only up to a memory limit. The others are
//! rebuilt by replaying their runs. A replay takes few moves, as neighbours in the queue share most of their run.

use std::collections::VecDeque;

use faultline_arenas::actor::World;
use faultline_kernel::{Action, NodeId};

/// An action that fires a timer, with the timer's node and name.
pub(super) type TimerMove = (Action, NodeId, String);

/// A run, identified by the index of its last link. `None` is the run without moves.
pub(super) type RunId = Option<u32>;

/// A run's last move.
#[derive(Clone, Copy)]
struct RunLink {
    /// The index of the previous link plus one, or 0 for a run's first link.
    before: u32,
    /// The move's index in [`Frontier::moves`].
    made: u32,
}

pub(super) struct Frontier {
    start: World,
    /// The distinct moves, each stored once.
    moves: Vec<TimerMove>,
    links: Vec<RunLink>,
    waiting: VecDeque<RunId>,
    /// The cached worlds of some runs in `waiting`, in the same order.
    kept: VecDeque<(RunId, World)>,
    /// The links of the most recently replayed run, each with the world after it.
    replayed: Vec<(u32, World)>,
    /// The estimated memory of the largest world so far.
    world_bytes: u64,
    /// The memory limit for `kept`, in bytes.
    room: u64,
}

impl Frontier {
    pub(super) fn new(start: World, room: u64) -> Frontier {
        Frontier {
            start,
            moves: Vec::new(),
            links: Vec::new(),
            waiting: VecDeque::from([None]),
            kept: VecDeque::new(),
            replayed: Vec::new(),
            world_bytes: 0,
            room,
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Estimates the memory of the worlds.
    pub(super) fn bytes(&self) -> u64 {
        (self.kept.len() + self.replayed.len()) as u64 * self.world_bytes
    }

    /// Returns a new run that consists of `run` followed by the move `made`.
    pub(super) fn extend(&mut self, run: RunId, made: TimerMove) -> RunId {
        let place = self.moves.iter().position(|known| *known == made).unwrap_or_else(|| {
            self.moves.push(made);
            self.moves.len() - 1
        });
        self.links.push(RunLink { before: run.map_or(0, |last| last + 1), made: place as u32 });
        Some(self.links.len() as u32 - 1)
    }

    /// Queues a run with its world. `bytes` is the world's estimated size.
    pub(super) fn push(&mut self, run: RunId, world: World, bytes: u64) {
        self.waiting.push_back(run);
        self.kept.push_back((run, world));
        self.world_bytes = self.world_bytes.max(bytes);
        self.kept.truncate((self.room / self.world_bytes) as usize);
    }

    /// Takes the run that has waited longest, with its world. `make` plays a move.
    pub(super) fn pop(&mut self, make: fn(&World, Action) -> World) -> Option<(RunId, World)> {
        let run = self.waiting.pop_front()?;
        if self.kept.front().is_some_and(|(kept, _)| *kept == run) {
            return self.kept.pop_front();
        }
        let links: Vec<u32> = self.links_of(run).collect();
        for (depth, link) in links.into_iter().rev().enumerate() {
            if self.replayed.get(depth).is_none_or(|(known, _)| *known != link) {
                self.replayed.truncate(depth);
                self.replayed.push((link, make(self.last_replayed(), self.move_at(link).0)));
            }
        }
        Some((run, self.last_replayed().clone()))
    }

    /// Lists the moves of a run, backwards.
    pub(super) fn moves(&self, run: RunId) -> impl Iterator<Item = &TimerMove> {
        self.links_of(run).map(|link| self.move_at(link))
    }

    /// Empties the queue and frees all runs except `runs`, whose ids are updated in place.
    pub(super) fn keep_only<'r>(&mut self, runs: impl Iterator<Item = &'r mut RunId>) {
        let mut rest = Frontier::new(self.start.clone(), self.room);
        rest.waiting.clear();
        for run in runs {
            let moves: Vec<TimerMove> = self.moves(*run).cloned().collect();
            *run = moves.into_iter().rfold(None, |before, made| rest.extend(before, made));
        }
        *self = rest;
    }

    fn last_replayed(&self) -> &World {
        self.replayed.last().map_or(&self.start, |(_, world)| world)
    }

    fn move_at(&self, link: u32) -> &TimerMove {
        &self.moves[self.links[link as usize].made as usize]
    }

    fn links_of(&self, run: RunId) -> impl Iterator<Item = u32> {
        std::iter::successors(run, |link| self.links[*link as usize].before.checked_sub(1))
    }
}
