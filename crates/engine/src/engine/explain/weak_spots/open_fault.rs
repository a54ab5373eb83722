//! A script's last fault, taken out of its run so that it can be placed anywhere.

use std::mem::discriminant;

use super::{Baseline, MOST_PLAYED, Reduction, SpotFault, SpotPlan};
use crate::engine::interference::{self, Interference};
use crate::engine::partition::Partition;
use crate::engine::{Instruction, RunFault, Timeline};
use crate::kernel::{Action, InFlight, NodeId, Span};
use crate::protocols::Role;
use crate::protocols::card::Machine;

/// A fault of a given kind and duration, whose time and target are still to be chosen. It may also be an additional
/// request.
#[derive(Clone)]
pub struct OpenFault {
    /// The fault as the script injects it, right after step `after`.
    pub action: Action,
    pub after: usize,
    pub lasts: Option<Span>,
    /// The run without this fault but with all other rules, played to its end.
    pub without: Timeline,
    made: Interference,
    kind: Option<SpotFault>,
}

impl OpenFault {
    /// Takes the last rule out of a run that has been played. Returns `None` if that rule had no effect.
    pub fn of(run: &Timeline) -> Option<OpenFault> {
        let fault = interference::list(run, 0).pop()?;
        let others = &run.rules()[..run.rules().len() - fault.instructions.len()];
        let mut without = Timeline::new(run.setup().clone(), others.to_vec());
        without.play_out_within(MOST_PLAYED);
        let mut log = run.branch().log().iter().enumerate();
        let after = log.position(|(step, entry)| {
            without.branch().log().get(step).is_none_or(|calm| calm.step != entry.step)
        })?;
        let kind = match RunFault::all(run).into_iter().find(|known| known.made == fault) {
            Some(known) => Some(known.kind(run)),
            None => fault.is_request().then_some(SpotFault::SecondRequest),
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

    /// Lists the actions that inject this fault at `node` after `step`. The list is empty if that is not possible.
    pub fn on_node(&self, step: usize, node: NodeId) -> Vec<Action> {
        let world = self.without.branch().world(step);
        let mut actions = match self.action {
            Action::Command(_) => vec![self.action],
            _ if world.role(node) == Some(Role::Gateway) => Vec::new(),
            Action::Pause(_) => vec![Action::Pause(node)],
            Action::Crash { .. } | Action::CrashSending { .. } => {
                vec![Action::Crash { node, keep: 0 }]
            }
            Action::Jump(_, jump) => vec![Action::Jump(node, jump)],
            Action::Skew(_, rate) => vec![Action::Skew(node, rate)],
            Action::Cut(..) => Partition::around(node, &world.machines())
                .cuts()
                .map(|(from, to)| Action::Cut(from, to))
                .collect(),
            _ => Vec::new(),
        };
        actions.retain(|action| world.world().may(action).is_ok());
        actions
    }

    pub fn on_message(&self, at: InFlight) -> Option<Action> {
        match self.action {
            Action::Drop(_) => Some(Action::Drop(at)),
            Action::Duplicate(_) => Some(Action::Duplicate(at)),
            Action::Delay(_, by) => Some(Action::Delay(at, by)),
            _ => None,
        }
    }

    /// Copies the run without this fault up to `step`, so that the fault can be injected there.
    pub fn run_until(&self, step: usize) -> Timeline {
        self.without.until(step.min(self.without.len()))
    }

    /// Plans the weak-spot map for this fault. Returns `None` for cuts, duplicated messages and clock faults.
    pub fn plan(&self) -> Option<SpotPlan> {
        use SpotFault::{CutOff, CutOffForGood, DuplicatedMessage, Mine};
        let fault = self
            .kind
            .filter(|kind| !matches!(kind, Mine | CutOff(_) | CutOffForGood | DuplicatedMessage))?;
        let baseline = Baseline {
            taken_out: Some(self.made.clone()),
            ..Baseline::new(self.without.clone(), Reduction::Nothing)
        };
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
        run.play_out_within(MOST_PLAYED);
        Some(run)
    }
}
