//! A script's last fault, taken out of its run so that it can be placed anywhere.

use std::mem::discriminant;

use faultline_arenas::card::Machine;
use faultline_kernel::{Action, Span};

use super::baseline::played;
use super::{Baseline, MOST_PLAYED, Reduction, SpotFault, SpotPlan};
use crate::replay::interference::{self, Interference, Source};
use crate::{By, Instruction, RunFault, Timeline};

/// A fault of a given kind and duration, whose time and target are still to be chosen. It may also be an additional
/// request.
#[derive(Clone)]
pub struct OpenFault {
    /// The fault as the script injects it, right after step `after`.
    pub action: Action,
    pub after: usize,
    pub lasts: Option<Span>,
    /// The run without this fault but with all other interferences, played to its end.
    pub without: Timeline,
    made: Interference,
    pub kind: SpotFault,
}

impl OpenFault {
    /// Removes the last fault from a played run. Returns `None` if the fault had no effect.
    pub fn of(run: &Timeline) -> Option<OpenFault> {
        let faults = RunFault::all(run);
        let (fault, others) = split_off_last(run, &faults)?;
        let without = played(run, &others, run.setup().clone());
        let mut log = run.branch().log().iter().enumerate();
        let after = log.position(|(step, entry)| {
            without.branch().log().get(step).is_none_or(|calm| calm.step != entry.step)
        })?;
        let kind = match faults.iter().find(|known| known.made == fault || known.whole() == fault) {
            // A script may cut single wires, but a dragged fault cuts off a whole machine.
            Some(known) if matches!(known.action, Action::Cut(..)) => {
                fault.lasts.map_or(SpotFault::CutOffForGood, SpotFault::CutOff)
            }
            Some(known) => known.kind(run),
            None if fault.is_request() => SpotFault::SecondRequest,
            None => SpotFault::Mine,
        };
        Some(OpenFault {
            action: fault.action()?,
            after,
            lasts: fault.lasts,
            without,
            made: fault,
            kind,
        })
    }

    pub fn hits_messages(&self) -> bool {
        matches!(self.action, Action::Drop(_) | Action::Delay(..) | Action::Duplicate(_))
    }

    pub fn is_of_kind(&self, action: Action) -> bool {
        let is_crash =
            |action| matches!(action, Action::Crash { .. } | Action::CrashSending { .. });
        discriminant(&action) == discriminant(&self.action)
            || is_crash(action) && is_crash(self.action)
    }

    /// Copies the run without this fault up to `step`, so that the fault can be injected there.
    pub fn run_until(&self, step: usize) -> Timeline {
        self.without.until(step.min(self.without.len()))
    }

    /// Copies `run`, from which this fault was taken, up to the step that injects it.
    pub fn just_made_in(&self, run: &Timeline) -> Timeline {
        run.until(self.after + 1)
    }

    /// Repeats the script's later manual steps in `run`, into which the fault was injected at `step`.
    /// Does not move the playhead.
    pub fn resume(&self, step: usize, run: &mut Timeline) {
        let here = run.position();
        interference::resume(&self.without, step, run);
        run.seek(here);
    }

    /// Lists the manual steps of `run` that are not the script's own, each with the number of steps before it.
    pub fn added_in(&self, run: &Timeline) -> Vec<(usize, Action)> {
        let mut added = manual_steps(run);
        for (_, own) in manual_steps(&self.without) {
            if let Some(at) = added.iter().position(|(_, action)| *action == own) {
                added.remove(at);
            }
        }
        added
    }

    /// Returns the baseline into which this fault can be injected at any spot.
    pub fn baseline(&self) -> Baseline {
        Baseline {
            taken_out: Some(self.made.clone()),
            ..Baseline::new(self.without.clone(), Reduction::Nothing)
        }
    }

    /// Plans the weak-spot map for this fault. Returns `None` for cuts, duplicated messages and clock faults.
    pub fn plan(&self) -> Option<SpotPlan> {
        use SpotFault::{CutOff, CutOffForGood, DuplicatedMessage, Mine};
        let (baseline, fault) = (self.baseline(), self.kind);
        if matches!(fault, Mine | CutOff(_) | CutOffForGood | DuplicatedMessage) {
            return None;
        }
        Some(SpotPlan {
            steps: baseline.steps_around(self.after),
            baseline,
            fault,
            role: self.role_hit_by(self.action),
            faultless: None,
            is_cured: false,
            fixes: Vec::new(),
        })
    }

    /// Returns the role of the machine that an action pauses or crashes.
    pub fn role_hit_by(&self, action: Action) -> Option<Machine> {
        let (Action::Pause(node) | Action::Crash { node, .. } | Action::CrashSending { node, .. }) =
            action
        else {
            return None;
        };
        Some(self.without.world().machines()[node.index()])
    }

    /// Injects `actions` after `step` and plays the run to its end. Returns `None` if an action is refused.
    pub fn placed(&self, step: usize, actions: &[Action]) -> Option<Timeline> {
        let mut run = self.run_until(step);
        for action in actions {
            run.give(Span::ZERO, &Instruction::Do(*action), self.lasts).ok()?;
        }
        interference::resume(&self.without, step, &mut run);
        run.play_out_within(MOST_PLAYED);
        Some(run)
    }
}

/// Splits the interferences of `run` into the entry that the learner places, and the rest. The entry is the last fault
/// if that is manual. Otherwise it is the last entry that is a rule or, without `faults`, a manual request.
fn split_off_last(
    run: &Timeline,
    faults: &[RunFault],
) -> Option<(Interference, Vec<Interference>)> {
    let is_manual = |made: &Interference| matches!(made.source, Source::Hand(..));
    if let Some(last) = faults.last().filter(|last| is_manual(&last.made)) {
        return Some((last.whole(), RunFault::list_without(run, std::slice::from_ref(last))));
    }
    let mut list = interference::list(run, run.len());
    let last =
        list.iter().rposition(|made| !is_manual(made) || faults.is_empty() && made.is_request())?;
    Some((list.remove(last), list))
}

fn manual_steps(run: &Timeline) -> Vec<(usize, Action)> {
    let log = run.branch().log().iter().enumerate();
    let manual = log.filter(|(_, entry)| matches!(entry.by, By::Hand { .. }));
    manual.map(|(before, entry)| (before, entry.step.action)).collect()
}
