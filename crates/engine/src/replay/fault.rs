//! A fault of a run as one value: its kind, victim, moment and length.
//!
//! A run records a fault in pieces: a partition is many cuts, and a pause may end by a later `resume`.
//! Every tool reads the user's fault from this module, so that all tools agree on it.

use faultline_arenas::fault::Fault;
use faultline_arenas::weakness::SpotFault;
use faultline_kernel::{Action, NodeId, Span, sorted};

use super::interference::{self, Interference, Source};
use super::played_out;
use super::script_fault::ScriptFault;
use crate::run::partition::Partition;
use crate::{By, Instruction, Timeline};

/// A fault that has happened in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunFault {
    /// The fault as it was given.
    pub made: Interference,
    /// The action of the fault's first step.
    pub action: Action,
    /// The affected machine, or the sender on the affected wire.
    pub victim: NodeId,
    /// The step that injects the fault.
    pub step: usize,
    /// The step in which the fault takes effect. It is later than `step` only for a crash within a step.
    pub strikes: usize,
    /// The time until the fault ends, by itself or by a repair. `None` if it never ends, or has no length.
    pub lasts: Option<Span>,
    /// The indices in the run's [list](interference::list) of the fault, and then of its repairs.
    entries: Vec<usize>,
}

impl RunFault {
    /// Lists the faults of a run's current branch in the order of their steps. Omits rules that never took effect.
    pub fn all(run: &Timeline) -> Vec<RunFault> {
        let list = interference::list(run, run.len());
        let mut faults: Vec<_> =
            (0..list.len()).filter_map(|entry| RunFault::at(run, &list, entry)).collect();
        sorted::sort_by_key(&mut faults, |fault| fault.step);
        faults
    }

    fn at(run: &Timeline, list: &[Interference], entry: usize) -> Option<RunFault> {
        let made = &list[entry];
        if !made.is_fault() {
            return None;
        }
        let step = step_of(run, made)?;
        let action = run.branch().log()[step - 1].step.action;
        let strikes = match action {
            Action::CrashSending { .. } => run.strikes_at(step)?,
            _ => step,
        };
        let victim = made.victim(&run.world().machines())?;
        let mut fault = RunFault {
            made: made.clone(),
            action,
            victim,
            step,
            strikes,
            lasts: made.lasts,
            entries: vec![entry],
        };
        fault.find_end(run, list);
        Some(fault)
    }

    /// Measures the fault's length, and collects the repairs that end it before it would end by itself.
    fn find_end(&mut self, run: &Timeline, list: &[Interference]) {
        let start = run.index().time(self.strikes);
        let since = |step: usize| run.index().time(step).minus(start);
        if let Action::Delay(at, by) = self.action
            && !at.is_every()
            && let Some(number) = self.message(run)
        {
            // A delivery by hand cuts a delay short.
            let arrival = run.index().messages()[number as usize].ended;
            self.lasts = Some(arrival.map_or(by, |(step, _)| by.min(since(step as usize))));
            return;
        }
        let ends = self.made.instructions.iter().map(|instruction| {
            let inverse = instruction.inverse()?;
            let repairs =
                list.iter().enumerate().filter(|(_, other)| other.instructions.contains(&inverse));
            let repairs =
                repairs.filter_map(|(entry, repair)| Some((step_of(run, repair)?, entry)));
            repairs.filter(|(step, _)| *step > self.strikes).min()
        });
        let ends: Vec<(usize, usize)> = ends.collect::<Option<_>>().unwrap_or_default();
        if let Some((last, _)) = ends.iter().max()
            && self.lasts.is_none_or(|lasts| since(*last) < lasts)
        {
            self.lasts = Some(since(*last));
            // Skip a repair that also heals other wires, as another fault needs it too.
            let own = ends
                .iter()
                .map(|(_, entry)| *entry)
                .filter(|entry| list[*entry].instructions.len() <= ends.len());
            self.entries.extend(own);
        }
    }

    /// Returns the number, in the run's index, of the message that the fault hits.
    /// For a slow wire, this is the message that the previous step sent on the wire, if any.
    pub fn message(&self, run: &Timeline) -> Option<u32> {
        let [instruction] = &self.made.instructions[..] else { return None };
        let (before, index) = (self.step - 1, run.index());
        match instruction.slow() {
            Some(wire) if before > 0 => {
                let is_on_wire = |number: &usize| {
                    let message = index.messages()[*number];
                    (message.from, message.to) == (wire.from, wire.to)
                };
                index.sent_between(before, before).find(is_on_wire).map(|number| number as u32)
            }
            _ => run.under_way(before).number(instruction.message()?),
        }
    }

    /// Tells whether an entry of the run's [list](interference::list) makes or ends this fault.
    pub fn has_entry(&self, entry: usize) -> bool {
        self.entries.contains(&entry)
    }

    /// Returns the fault's kind and length.
    pub fn kind(&self, run: &Timeline) -> SpotFault {
        let is_cut_off = || {
            let wall = Partition::around(self.victim, &run.world().machines());
            let cuts = || wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to)));
            cuts().count() == self.made.instructions.len()
                && cuts().all(|cut| self.made.instructions.contains(&cut))
        };
        match (self.action, self.lasts) {
            (Action::Pause(_), Some(lasts)) => SpotFault::Pause(lasts),
            (Action::Pause(_), None) => SpotFault::PauseForGood,
            (Action::Crash { .. } | Action::CrashSending { .. }, lasts) => {
                lasts.map_or(SpotFault::CrashForGood, SpotFault::Crash)
            }
            (Action::Drop(_), _) => SpotFault::LostMessage,
            (Action::Duplicate(_), _) => SpotFault::DuplicatedMessage,
            (Action::Delay(at, _), Some(by)) if !at.is_every() => SpotFault::DelayedMessage(by),
            (Action::Delay(_, by), Some(lasts)) if by == lasts && self.message(run).is_some() => {
                SpotFault::SlowWire(by)
            }
            (Action::Cut(..), lasts) if is_cut_off() => {
                lasts.map_or(SpotFault::CutOffForGood, SpotFault::CutOff)
            }
            _ => SpotFault::Mine,
        }
    }

    /// Returns the fault as a single interference with a duration, which needs no separate repair.
    pub fn whole(&self) -> Interference {
        let mut whole = self.made.clone();
        match self.made.instructions[0].message() {
            Some(_) => whole.set_length(self.lasts),
            None => whole.lasts = self.lasts,
        }
        whole
    }

    /// Lists what was done to `run`, except for `faults` and their repairs.
    pub fn list_without(run: &Timeline, faults: &[RunFault]) -> Vec<Interference> {
        let entries: Vec<usize> = faults.iter().flat_map(|fault| fault.entries.clone()).collect();
        without(interference::list(run, run.len()), &entries)
    }

    /// Replays `run` with this fault ending after `lasts`, or never if that is `None`.
    pub fn lasting(&self, run: &Timeline, lasts: Option<Span>) -> Timeline {
        let mut list = interference::list(run, run.len());
        list[self.entries[0]].set_length(lasts);
        played_out(run, &without(list, &self.entries[1..]), run.setup().clone()).0
    }

    /// Lists the faults of `old` that have no counterpart in `new`, its finished replay under another setup.
    /// The result of `new` says nothing about these faults.
    pub fn missing(old: &Timeline, new: &Timeline) -> Vec<RunFault> {
        let mut missing = RunFault::all(old);
        let mut unmatched = RunFault::all(new);
        let kind = |fault: &RunFault| fault_of(fault.action).map(|(kind, _)| kind);
        let [old_names, new_names] = [old, new].map(|run| run.world().names());
        // Victims of the same name are paired first. Another protocol may have another server in the victim's place.
        for needs_name in [true, false] {
            missing.retain(|fault| {
                let is_counterpart = |other: &RunFault| {
                    kind(other) == kind(fault)
                        && (!needs_name
                            || new_names[other.victim.index()] == old_names[fault.victim.index()])
                };
                unmatched.iter().position(is_counterpart).map(|at| unmatched.remove(at)).is_none()
            });
        }
        missing
    }
}

fn without(list: Vec<Interference>, entries: &[usize]) -> Vec<Interference> {
    let kept = list.into_iter().enumerate().filter(|(entry, _)| !entries.contains(entry));
    kept.map(|(_, made)| made).collect()
}

/// Finds the first step that executed an entry of a run's list. Returns `None` for a rule that never ran.
pub(crate) fn step_of(run: &Timeline, made: &Interference) -> Option<usize> {
    match &made.source {
        Source::Hand(steps, _) => Some(steps.start),
        Source::Rule(_, line) => (1..).zip(run.branch().log()).find_map(|(step, entry)| {
            (entry.by == By::Rule(*line)
                && made.instructions.contains(&Instruction::Do(entry.step.action)))
            .then_some(step)
        }),
    }
}

/// Returns the action's kind of fault, if any, and the node that it hits. A fault of a link or a message has no node.
pub(crate) fn fault_of(action: Action) -> Option<(Fault, Option<NodeId>)> {
    let node = match action {
        Action::Crash { node, .. }
        | Action::CrashSending { node, .. }
        | Action::Pause(node)
        | Action::Jump(node, _)
        | Action::Skew(node, _) => Some(node),
        _ => None,
    };
    Some((ScriptFault::of(action)?.counts_as()?, node))
}
