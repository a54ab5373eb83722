//! A timed run, stored as its deviations from the ordinary schedule.

use faultline_kernel::Step;

use super::bounds::{BudgetCost, Faults};
use super::packed::{Memo, Packed};
use super::slow_wire::SlowReplay;
use super::state::Turn;
use super::{Found, TimedTask};

#[derive(Clone, Debug, Default)]
pub(super) struct Route {
    /// The number of steps in the run.
    pub(super) length: u32,
    /// The turns that deviate from the ordinary schedule, each with the number of steps before it.
    pub(super) detours: Vec<(u32, Turn)>,
}

impl Route {
    /// Appends a turn. `ordinary` is the next step of the ordinary schedule.
    #[inline]
    pub(super) fn push(&mut self, turn: Turn, ordinary: Option<Step>) {
        if Some(turn.step) != ordinary {
            self.detours.push((self.length, turn));
        }
        self.length += 1;
    }

    /// Keeps only the first `length` steps.
    #[inline]
    pub(super) fn truncate(&mut self, length: u32) {
        while self.detours.pop_if(|(before, _)| *before >= length).is_some() {}
        self.length = length;
    }

    pub(super) fn bytes(&self) -> usize {
        size_of::<Route>() + size_of_val(&*self.detours) + 16
    }

    fn turn(&self, nth: u32, ordinary: impl FnOnce() -> Option<Step>) -> Turn {
        match self.detours.iter().find(|(before, _)| *before == nth) {
            Some((_, turn)) => *turn,
            None => Turn { step: ordinary().expect("the run went on"), cost: BudgetCost::Nothing },
        }
    }

    /// Plays the route from the task's start, and returns the resulting world.
    pub(super) fn follow(&self, task: &TimedTask, memo: &mut Memo) -> Packed {
        let mut world = task.first_world(memo);
        for nth in 0..self.length {
            world.take(&self.turn(nth, || world.ordinary_step()), memo);
        }
        world
    }

    /// Replays a counterexample on the kernel's world to confirm it. Panics if a step is refused or no law breaks.
    pub(super) fn replay(&self, task: &TimedTask) -> Found {
        let found = self.on_the_kernel(task);
        assert!(!found.laws.is_empty(), "the kernel sees what the search saw");
        found
    }

    /// Plays the route on the kernel's world, whether or not it breaks a law.
    pub(super) fn on_the_kernel(&self, task: &TimedTask) -> Found {
        let (mut state, mut faults, mut steps) = (task.start.clone(), Faults::NONE, Vec::new());
        let mut slow = SlowReplay::of(self.detours.iter().map(|(_, turn)| *turn));
        for nth in 0..self.length {
            let turn = self.turn(nth, || state.world.ordinary_step());
            for turn in slow.translate(turn, &state.world) {
                state = state.step(&turn).expect("the kernel allows what the search did").0;
                faults = faults.and(turn.cost);
                steps.push(turn.step);
            }
        }
        steps.extend(slow.end());
        Found { laws: state.broken(&task.laws), faults, steps }
    }
}
