//! A lesson's run, played to its end in advance, to know where it stops and what will be true there.

use std::mem::discriminant;

use faultline_arenas::Role;
use faultline_arenas::ledger::Books;
use faultline_engine::run::news::is_fault_or_repair;
use faultline_engine::script::{Halt, Performance};
use faultline_engine::{Entry, Instruction, Timeline, Until};
use faultline_kernel::{Action, NodeId};

/// A run that was played in advance. The learner sees a copy, which takes the same steps.
pub(super) struct Rehearsal {
    timeline: Timeline,
    /// The step after each move; the first is 0.
    stops: Vec<usize>,
}

impl Rehearsal {
    pub(super) fn of(played: Performance) -> Result<Rehearsal, Halt> {
        let Performance { mut timeline, stops, error, .. } = played;
        if let Some(halt) = error {
            return Err(halt);
        }
        // A run that never becomes quiet stops at the limit on its length, and is still usable.
        let _ = timeline.play(Until::Quiet);
        Ok(Rehearsal { timeline, stops })
    }

    /// Takes a run as it is, without stops.
    pub(super) fn of_run(timeline: Timeline) -> Rehearsal {
        Rehearsal { timeline, stops: Vec::new() }
    }

    /// Tells whether the learner's `copy` has diverged: one of its branches takes a step that this run does not.
    pub(super) fn is_left_by(&self, copy: &Timeline) -> bool {
        let leaves = |log: &[_]| self.in_common(log, log.len()) < log.len();
        copy.branches().iter().any(|branch| leaves(branch.log()))
    }

    pub(super) fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Returns the step after the first `moves` moves, or the last step if the script has fewer.
    pub(super) fn stop(&self, moves: usize) -> usize {
        self.stops.get(moves).copied().unwrap_or(self.timeline.len())
    }

    /// Finds the step at which `moment` occurs, if it does.
    /// `names` are the node names of the run that `moment` was written for.
    pub(super) fn step_at(&self, moment: Until, names: &[String]) -> Option<usize> {
        let (index, end) = (self.timeline.index(), self.timeline.len());
        match moment {
            Until::Happens(mut anchor) => {
                let here = self
                    .timeline
                    .world()
                    .names()
                    .iter()
                    .position(|it| *it == names[anchor.node.index()]);
                anchor.node = NodeId(here? as u8);
                let mut times = index.events_between(1, end).iter().filter(|it| anchor.is(&it.1));
                times.nth(anchor.nth as usize - 1).map(|it| it.0 as usize)
            }
            Until::Time(time) => (0..=end).rfind(|step| index.time(*step) <= time),
            _ => Some(end),
        }
    }

    /// Finds the step that a question's premise describes: after the first request, and after all faults before
    /// `judged`.
    pub(super) fn premise(&self, judged: usize) -> usize {
        let log = &self.timeline.branch().log()[..judged.saturating_sub(1)];
        let actions = || log.iter().map(|entry| entry.step.action);
        let request = actions().position(|action| matches!(action, Action::Command(_)));
        let fault = actions().rposition(|action| {
            is_fault_or_repair(action) && !Instruction::Do(action).is_harmless()
        });
        request.max(fault).map_or(0, |at| at + 1)
    }

    pub(super) fn books(&mut self, step: usize) -> Books {
        let here = self.timeline.position();
        self.timeline.seek(step);
        let books = self.timeline.world().books();
        self.timeline.seek(here);
        books
    }

    pub(super) fn workers(&self) -> Vec<NodeId> {
        self.timeline.world().nodes_as(Role::Worker)
    }

    /// Counts the leading steps that `other` shares with this run, up to `most`.
    /// Ignores the line numbers of rules, which can change when a run is saved and parsed again.
    pub(super) fn in_common(&self, other: &[Entry], most: usize) -> usize {
        let ours = self.timeline.branch().log();
        let same = |(one, other): &(&Entry, &Entry)| {
            one.step == other.step && discriminant(&one.by) == discriminant(&other.by)
        };
        ours.iter().zip(other).take(most).take_while(same).count()
    }
}
