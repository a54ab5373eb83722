//! Whether a world still gets anywhere.

use super::World;
use crate::kernel::{Node, Protocol, Rng, Span};

/// More steps than any protocol takes to ask everybody once.
pub const LONGEST_ROUND: usize = 256;

impl<P: Protocol> World<P> {
    /// Whether nothing changes any more: nothing happens by itself, or the same again and again.
    pub fn is_quiet(&self) -> bool {
        self.horizon().is_none() || self.goes_round()
    }

    /// Whether what is open now stays open. If nothing happens by itself, a person could still undo a
    /// fault. But nodes that ask for ever, and hear nothing, are blocked.
    pub fn is_over(&self) -> bool {
        if self.horizon().is_some() {
            return self.goes_round();
        }
        self.state.network.cuts().next().is_none() && self.nodes().all(|(_, it)| it.life.is_up())
    }

    /// Whether nothing moves, and nothing waits for a node or a link that is away.
    pub fn is_at_rest(&self) -> bool {
        self.horizon().is_none() && self.state.network.flights().next().is_none()
    }

    /// Whether the world, left alone, comes back to where it is. What waits for a node that is away, or
    /// for a link, does not count: nobody will read it.
    ///
    /// Timers whose periods do not fit each other never come back together. Then it is enough that nobody has learnt
    /// anything while the longest of them could fire twice.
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
                if !nodes.iter().zip(&start).all(|(now, then)| now.knows_the_same(then)) {
                    return false;
                }
                longest = nodes.iter().filter_map(Node::last_timer).fold(longest, Span::max);
                // What was drawn at random before is not drawn again: the round may begin later (Brent, "An
                // Improved Monte Carlo Factorization Algorithm", 1980).
                rounds += 1;
                if rounds.is_power_of_two() {
                    start.clone_from(nodes);
                }
            }
        }
        rounds > 0 && passed > longest + longest
    }

    /// Lets time pass until the next event. Returns whether no message can arrive before a timer ends.
    fn waits_for_timers(&mut self, passed: &mut Span) -> bool {
        let Some(wait) = self.horizon() else { return false };
        self.elapse(wait);
        *passed = *passed + wait;
        self.state.network.flights().all(|(at, _)| self.may_deliver(at).is_err())
    }
}
