//! Detects that a packed world makes no more progress, by the same rules as the kernel.

use faultline_kernel::world::LONGEST_ROUND;
use faultline_kernel::{NodeId, Span};

use super::verdicts::Judged;
use super::{DOWN, Memo, PAUSED, Packed};

impl Packed {
    /// Tells whether the run has ended, as [`World::is_over`](faultline_kernel::World::is_over) does.
    pub(super) fn is_over(&self, memo: &mut Memo) -> bool {
        if self.deliverable().next().is_some() {
            return false;
        }
        match self.ordinary_step() {
            Some(_) => self.goes_round(memo, |_, _| true),
            None => self.cuts.is_empty() && self.flags & (PAUSED | DOWN) == 0,
        }
    }

    /// Tells whether the world repeats a cycle if nobody interferes, and every law holds throughout that cycle.
    pub(in super::super) fn goes_round_safely(&self, memo: &mut Memo) -> bool {
        self.deliverable().next().is_none()
            && self.goes_round(memo, |world, memo| world.judge(memo) == Judged::Holds)
    }

    /// Detects a cycle as [`World::goes_round`](faultline_kernel::World::goes_round) does, but returns `false` if `passes`
    /// rejects a world on the way.
    fn goes_round(&self, memo: &mut Memo, passes: impl Fn(&Packed, &mut Memo) -> bool) -> bool {
        let Some(mut next) = self.ordinary_step() else { return false };
        // The kernel knows of no slow wire, and a counterexample ends it.
        let mut world = Packed { slow: None, ..self.clone() };
        world.elapse(next.wait, memo);
        let (mut start, mut rounds) = (world.clone(), 0u32);
        let (mut passed, mut longest) = (next.wait, Span::ZERO);
        for _ in 0..LONGEST_ROUND {
            world.perform(next.action, memo);
            let Some(step) = world.ordinary_step() else { return false };
            if !passes(&world, memo) {
                return false;
            }
            next = step;
            world.elapse(next.wait, memo);
            passed = passed + next.wait;
            if world.deliverable().next().is_some() {
                continue;
            }
            if world.nodes == start.nodes && world.timers == start.timers {
                return true;
            }
            if !self.node_ids().all(|id| world.has_same_memory_and_disk(&start, id, memo)) {
                return false;
            }
            let running = world.timers.iter().filter(|it| it.is_up);
            longest = running.map(|it| it.left.due_in(it.rate)).fold(longest, Span::max);
            rounds += 1;
            if rounds.is_power_of_two() {
                start.copy_from(&world);
            }
        }
        rounds > 0 && passed > longest + longest
    }

    /// Tells whether a node has the same memory and disk in both worlds.
    fn has_same_memory_and_disk(&self, other: &Packed, id: NodeId, memo: &Memo) -> bool {
        self.nodes[id.index()] == other.nodes[id.index()]
            || self
                .node_with_zeroed_timers(id, memo)
                .has_same_memory_and_disk(other.node_with_zeroed_timers(id, memo))
    }
}
