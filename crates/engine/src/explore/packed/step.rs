//! Applies steps to a packed world. Time and message queues are computed here, and the nodes' steps come from the
//! cache.

use faultline_kernel::{Action, InFlight, Rng, Span, Step};

use super::{ABOUT_TO_CRASH, DATED, DOWN, Memo, PAUSED, Packed, PackedMessage, SKEWED, Timer};
use crate::explore::state::{Turn, is_held};
use crate::run::slow::Slow;

impl Packed {
    /// Applies a turn, which must be possible in this world. Returns the index of its cached effect on a node, if any.
    #[inline]
    pub(in super::super) fn take(&mut self, turn: &Turn, memo: &mut Memo) -> Option<u32> {
        let budget = self.budget.spend(turn.cost).expect("it was offered");
        self.elapse(turn.step.wait, memo);
        let effect = self.perform(turn.step.action, memo);
        self.budget = budget.elapse(turn.step.wait, || self.has_open_fault());
        effect
    }

    #[inline]
    pub(in super::super) fn has_open_fault(&self) -> bool {
        self.flags & ABOUT_TO_CRASH != 0 || self.has_fault_to_end()
    }

    /// Tells whether the search assumes that faults end, and one has not ended yet.
    #[inline]
    pub(in super::super) fn awaits_end_of_fault(&self) -> bool {
        self.budget.faults_end && self.has_fault_to_end()
    }

    #[inline]
    fn has_fault_to_end(&self) -> bool {
        self.flags & (PAUSED | DOWN | SKEWED) != 0
            || !self.cuts.is_empty()
            || self.slow_wire().is_some()
            || self.flights.iter().any(|it| is_held(it.remaining))
    }

    #[inline]
    pub(super) fn elapse(&mut self, by: Span, memo: &mut Memo) {
        if by.is_zero() {
            return;
        }
        for timer in &mut self.timers {
            timer.left = timer.left.elapse(by, timer.rate);
        }
        for flight in &mut self.flights {
            flight.remaining = flight.remaining.minus(by);
            if flight.is_dated {
                let older = memo.older_message(flight.number, by);
                flight.number = older.number;
                flight.hash = older.hash;
            }
        }
        if self.flags & DATED != 0 {
            for packed_node in self.nodes.iter_mut().filter(|it| it.flags & DATED != 0) {
                *packed_node = memo.older_node(packed_node.number, by);
            }
        }
    }

    pub(super) fn perform(&mut self, action: Action, memo: &mut Memo) -> Option<u32> {
        memo.effort += 1 + self.flights.len() as u64 / 16;
        let mut arrives = None;
        let (id, kind, detail) = match action {
            Action::Deliver(at) if !self.is_lost(at) => {
                let message = self.flights[*arrives.insert(self.place(at))].number;
                (at.to, 0, u64::from(message) << 8 | u64::from(at.from.0))
            }
            Action::Fire { node, timer } => (node, 1, timer.into()),
            Action::Crash { node, keep } => (node, 2, keep.into()),
            Action::CrashSending { node, sends } => (node, 3, sends.into()),
            Action::Restart(node) => (node, 4, 0),
            Action::Pause(node) => (node, 5, 0),
            Action::Resume(node) => (node, 6, 0),
            Action::Skew(node, rate) => (node, 7, rate.as_permille().into()),
            Action::Command(nth) => (memo.system().commands[usize::from(nth)].0, 8, nth.into()),
            _ => {
                self.perform_without_input(action, memo);
                return None;
            }
        };
        let number = memo.step(self, id, detail << 8 | kind, action);
        if let Some(place) = arrives {
            self.flights.remove(place);
        } else if let Action::Command(nth) = action {
            self.open.retain(|it| *it != nth);
        }
        let effect = memo.effect(number);
        let before = std::mem::replace(&mut self.nodes[id.index()], effect.after);
        if before.flags != effect.after.flags {
            self.flags = self.nodes.iter().fold(0, |all, it| all | it.flags);
        }
        let first = self.first_timer(id);
        if effect.has_same_timers {
            for (own, &(timer, was)) in self.timers[first..].iter_mut().zip(&effect.timers) {
                *own = if was.is_some() { Timer { left: own.left, ..timer } } else { timer };
            }
        } else {
            // Build the node's new timers at the end of the vector, then move them into the place of its old ones.
            let end = self.timers.len();
            for &(timer, was) in &effect.timers {
                let left = was.map_or(timer.left, |was| self.timers[first + usize::from(was)].left);
                self.timers.push(Timer { left, ..timer });
            }
            self.timers.extend_from_within(first + usize::from(before.timers)..end);
            self.timers.copy_within(end.., first);
            self.timers.truncate(first + self.timers.len() - end);
        }
        effect.sends.iter().for_each(|flight| self.send(self.slowed(*flight)));
        Some(number)
    }

    fn perform_without_input(&mut self, action: Action, memo: &mut Memo) {
        match action {
            Action::Deliver(at) | Action::Drop(at) => _ = self.flights.remove(self.place(at)),
            Action::Duplicate(at) => self.send(self.flights[self.place(at)]),
            Action::Delay(at, by) if at.is_every() => {
                self.change_wire(Slow { from: at.from, to: at.to, by })
            }
            Action::Delay(at, by) if !memo.is_fifo(at.from, at.to) => {
                let flight = self.flights.remove(self.place(at));
                self.send(PackedMessage { remaining: flight.remaining + by, ..flight });
            }
            Action::Cut(from, to) => {
                self.cuts.insert(self.cuts.partition_point(|it| *it < (from, to)), (from, to));
            }
            Action::Heal(from, to) => self.cuts.retain(|it| *it != (from, to)),
            // Rare actions are applied by the kernel, on an unpacked world.
            _ => {
                let mut state = self.unpack(memo);
                state.world.apply(&Step::now(action), &mut Rng::Least).expect("it was offered");
                *self = Packed::of(&state, memo);
            }
        }
    }

    #[inline]
    fn place(&self, at: InFlight) -> usize {
        let first = self.flights.iter().position(|it| (it.from, it.to) == (at.from, at.to));
        first.expect("it is under way") + usize::from(at.nth)
    }

    #[inline]
    pub(super) fn send(&mut self, mut flight: PackedMessage) {
        let mut place = self.flights.len();
        self.flights.push(flight);
        while place > 0 {
            let other = self.flights[place - 1];
            if flight.is_fifo && other.link() == flight.link() {
                flight.remaining = flight.remaining.max(other.remaining);
            }
            if (other.link(), other.remaining) <= (flight.link(), flight.remaining) {
                break;
            }
            self.flights[place] = other;
            place -= 1;
        }
        self.flights[place] = flight;
    }
}
