//! What a right transfer costs.

use faultline_arenas::Role;
use faultline_arenas::commit::event::LOGS;
use faultline_kernel::{Action, Span};

use super::plan::submitted;
use crate::measure::costs::{forced_writes, locked, messages};
use crate::{Instruction, Timeline};

/// The length of the outage in [`TransferCost::locked_in_outage`].
pub(super) const OUTAGE: Span = Span::s(30);

/// The cost of one transfer that no bank refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransferCost {
    /// The number of requests to the banks, and of their replies.
    pub messages: usize,
    /// The number of disk writes, at the banks and in the log.
    pub writes: usize,
    pub log_writes: usize,
    /// The longest time for which an account is locked.
    pub locked: Span,
    /// The same time if either bank is down when the transfer begins. It shows whether a program aborts or waits.
    pub locked_in_outage: Span,
}

impl TransferCost {
    /// Measures a finished run without faults, and plays the outages.
    pub(super) fn of(run: &Timeline) -> TransferCost {
        let in_outage = |node| {
            let mut outage = submitted(run.setup());
            let crash = Instruction::Do(Action::Crash { node, keep: 0 });
            outage.give(Span::ZERO, &crash, Some(OUTAGE)).ok()?;
            outage.play_out();
            Some(locked(&outage))
        };
        let banks = run.world().nodes_as(Role::Bank).into_iter();
        TransferCost {
            messages: messages(run, 1..=run.len()),
            writes: forced_writes(run, 1..=run.len()),
            log_writes: run
                .index()
                .events()
                .iter()
                .filter(|(_, event)| *event.verb == LOGS)
                .count(),
            locked: locked(run),
            locked_in_outage: banks.filter_map(in_outage).max().unwrap_or_default(),
        }
    }
}
