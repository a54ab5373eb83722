//! Detects that a world makes no more progress.

use super::World;
use crate::{Node, Protocol, Rng, Span};

/// The number of steps in which to look for a cycle. It is more than any protocol needs to contact every node once.
pub const LONGEST_ROUND: usize = 256;

impl<P: Protocol> World<P> {
    /// Tells whether the world makes no more progress: no message or timer will become due, or the same steps repeat.
    pub fn is_quiet(&self) -> bool {
        self.horizon().is_none() || self.goes_round()
    }

    /// Tells whether the run has ended, so that unfinished work stays unfinished. An idle world has ended only if all
    /// nodes are up and no link is cut, since a user could still undo such a fault. A world whose nodes retry for ever
    /// without progress has ended in any case.
    pub fn is_over(&self) -> bool {
        if self.horizon().is_some() {
            return self.goes_round();
        }
        self.state.network.cuts().next().is_none() && self.nodes().all(|(_, it)| it.life.is_up())
    }

    /// Tells whether no running node has a timer and no message is in flight, not even a blocked one.
    pub fn is_at_rest(&self) -> bool {
        self.horizon().is_none() && self.state.network.flights().next().is_none()
    }

    /// Tells whether the world returns to the same state if nobody interferes. Messages that wait for a paused node or
    /// a cut link are ignored, because nobody will read them.
    ///
    /// Timers with unrelated periods may never line up again. In that case it is enough that no node's memory or disk
    /// changes for twice the duration of the longest timer.
    pub fn goes_round(&self) -> bool {
        let mut world = self.clone();
        let (mut passed, mut longest) = (Span::ZERO, Span::ZERO);
        if !world.waits_for_timers(&mut passed) {
            return false;
        }
        let mut start = world.state.nodes.clone();
        let mut rounds = 0u32;
        for _ in 0..LONGEST_ROUND {
            let Some(next) = world.due_within(Span::ZERO).first().copied() else { return false };
            world.perform(&next, &mut Rng::Least);
            if world.waits_for_timers(&mut passed) {
                let nodes = &world.state.nodes;
                if *nodes == start {
                    return true;
                }
                if !nodes.iter().zip(&start).all(|(now, then)| now.has_same_memory_and_disk(then)) {
                    return false;
                }
                longest = nodes.iter().filter_map(Node::last_timer).fold(longest, Span::max);
                // Earlier random draws do not repeat, so the cycle may begin later. Brent's cycle detection allows for
                // that ("An Improved Monte Carlo Factorization Algorithm", 1980).
                rounds += 1;
                if rounds.is_power_of_two() {
                    start.clone_from(nodes);
                }
            }
        }
        rounds > 0 && passed > longest + longest
    }

    /// Advances time to the next event, and adds the wait to `passed`. Returns `true` if that event is a timer and no
    /// message in flight can be delivered.
    fn waits_for_timers(&mut self, passed: &mut Span) -> bool {
        let Some(wait) = self.horizon() else { return false };
        self.elapse(wait);
        *passed = *passed + wait;
        self.state.network.flights().all(|(at, _)| self.may_deliver(at).is_err())
    }
}
