//! Replays a run with a crashed or paused node that recovers after a different time, or never.

use crate::engine::interference::{self, Interference, Source};
use crate::engine::replay::played_out;
use crate::engine::{By, Instruction, Timeline};
use crate::kernel::{Action, Span};

/// A crash or a pause.
#[derive(Clone, Debug)]
pub(super) struct Outage {
    pub(super) fault: Instruction,
    pub(super) step: usize,
    /// The time until the node recovers, or `None` if it never does.
    pub(super) lasts: Option<Span>,
    /// Whether the fault was injected with a duration. Otherwise only a separate restart or resume ends it.
    pub(super) is_timed: bool,
    /// The run's faults, repairs and requests, without the separate repair of this fault.
    list: Vec<Interference>,
    /// The fault's index in `list`.
    place: usize,
}

impl Outage {
    pub(super) fn all(run: &Timeline) -> Vec<Outage> {
        let list = interference::list(run, run.len());
        (0..list.len()).filter_map(|place| Outage::at(run, &list, place)).collect()
    }

    fn at(run: &Timeline, list: &[Interference], place: usize) -> Option<Outage> {
        let made = &list[place];
        if !matches!(
            made.action(),
            Some(Action::Crash { .. } | Action::CrashSending { .. } | Action::Pause(_))
        ) {
            return None;
        }
        let (fault, step) = (made.instructions[0].clone(), step_of(run, made)?);
        let step = match made.action()? {
            Action::CrashSending { .. } => run.strikes_at(step)?,
            _ => step,
        };
        let is_timed = made.lasts.is_some();
        let repairs = list.iter().enumerate().filter(|(_, other)| {
            !is_timed && other.instructions.first() == fault.inverse().as_ref()
        });
        let repairs = repairs.filter_map(|(place, other)| Some((step_of(run, other)?, place)));
        let repair = repairs.filter(|(back, _)| *back > step).min();
        let (mut list, mut place, mut lasts) = (list.to_vec(), place, made.lasts);
        if let Some((back, repair)) = repair {
            list.remove(repair);
            place -= usize::from(repair < place);
            lasts = Some(run.index().time(back).minus(run.index().time(step)));
        }
        Some(Outage { fault, step, lasts, is_timed, list, place })
    }

    /// Replays the run with the node recovering after `lasts`, or never if that is `None`.
    pub(super) fn lasting(&self, run: &Timeline, lasts: Option<Span>) -> Timeline {
        let mut list = self.list.clone();
        list[self.place].lasts = lasts;
        played_out(run, &list, run.setup().clone()).0
    }
}

/// Finds the step that executed a fault or a repair. Returns `None` for a rule that never ran.
fn step_of(run: &Timeline, made: &Interference) -> Option<usize> {
    match &made.source {
        Source::Hand(steps, _) => Some(steps.start),
        Source::Rule(_, line) => (1..).zip(run.branch().log()).find_map(|(step, entry)| {
            (entry.by == By::Rule(*line) && Some(entry.step.action) == made.action())
                .then_some(step)
        }),
    }
}
