//! What a person or a script can tell a run to do, independent of any world.
//!
//! Actions mean the same in every protocol, so scripts and links can be moved to another one.

use faultline_arenas::simulation::{Event, Simulation};
use faultline_kernel::{Action, InFlight, NodeId, Refusal, Span};

use super::slow::Slow;

/// An order to a run from outside, such as a fault or a customer's command.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Instruction {
    /// Takes this action.
    Do(Action),
    /// Fires a timer, identified by its name in scripts.
    Fire { node: NodeId, timer: String },
}

impl Instruction {
    /// Returns the action that the instruction means in `world`. Fails if a timer or its node does not exist.
    pub fn resolve(&self, world: &Simulation) -> Result<Action, Refusal> {
        match self {
            Instruction::Do(action) => Ok(*action),
            Instruction::Fire { node, timer } => {
                let view = world.node(*node).ok_or(Refusal::NoSuchNode(*node))?;
                // Scripts are read in lower case, but a program's keys need not be.
                let alike = view.timers.iter().filter(|view| view.name.eq_ignore_ascii_case(timer));
                let found = alike.min_by_key(|view| view.name != *timer);
                found.map(|view| view.fire).ok_or(Refusal::NoSuchTimer(*node))
            }
        }
    }

    /// Returns the instruction that undoes this one, such as `resume worker-a` for `pause worker-a`.
    pub fn inverse(&self) -> Option<Instruction> {
        let Instruction::Do(action) = self else { return None };
        let inverse = match *action {
            Action::Crash { node, .. } | Action::CrashSending { node, .. } => Action::Restart(node),
            Action::Pause(node) => Action::Resume(node),
            Action::Skew(node, _) => Action::Skew(node, faultline_kernel::Rate::TRUE),
            Action::Cut(from, to) => Action::Heal(from, to),
            other => Slow { by: Span::ZERO, ..Slow::of(other)? }.action(),
        };
        Some(Instruction::Do(inverse))
    }

    /// Returns whether `made`, a learner's fault or turn, matches this instruction apart from details such as the
    /// length of a delay.
    pub fn is_met_by(&self, made: Action) -> bool {
        use Action::{Crash, CrashSending, Delay, Drop, Duplicate, Fire};
        let Instruction::Do(asked) = *self else { return false };
        match (asked, made) {
            (
                Crash { node: one, .. } | CrashSending { node: one, .. },
                Crash { node: other, .. },
            )
            | (Fire { node: one, .. }, Fire { node: other, .. }) => one == other,
            (Drop(one), Drop(other))
            | (Duplicate(one), Duplicate(other))
            | (Delay(one, _), Delay(other, _)) => (one.from, one.to) == (other.from, other.to),
            _ => asked == made && !self.is_harmless(),
        }
    }

    pub(crate) fn slow(&self) -> Option<Slow> {
        let Instruction::Do(action) = self else { return None };
        Slow::of(*action)
    }

    /// Returns whether this is a request, a wait or the end of a fault.
    pub fn is_harmless(&self) -> bool {
        match self {
            Instruction::Do(Action::Skew(_, rate)) => *rate == faultline_kernel::Rate::TRUE,
            Instruction::Do(Action::Delay(at, by)) => at.is_every() && by.is_zero(),
            Instruction::Do(action) => matches!(
                action,
                Action::Command(_)
                    | Action::Elapse
                    | Action::Restart(_)
                    | Action::Resume(_)
                    | Action::Heal(..)
            ),
            Instruction::Fire { .. } => false,
        }
    }

    /// Changes the message that this instruction targets. Does nothing if `message` is `None`.
    pub(crate) fn about(self, message: Option<InFlight>) -> Instruction {
        let (Instruction::Do(action), Some(at)) = (&self, message) else { return self };
        Instruction::Do(match *action {
            Action::Deliver(_) => Action::Deliver(at),
            Action::Drop(_) => Action::Drop(at),
            Action::Duplicate(_) => Action::Duplicate(at),
            Action::Delay(_, by) => Action::Delay(at, by),
            other => other,
        })
    }

    /// Returns the message that the instruction acts on, if it acts on exactly one.
    pub fn message(&self) -> Option<InFlight> {
        match self {
            Instruction::Do(
                Action::Deliver(at)
                | Action::Drop(at)
                | Action::Duplicate(at)
                | Action::Delay(at, _),
            ) if !at.is_every() => Some(*at),
            _ => None,
        }
    }
}

/// An event that a script refers to: `worker-a acquires #2`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Anchor {
    pub node: NodeId,
    pub verb: &'static str,
    /// The occurrence of the event, counted from 1.
    pub nth: u32,
}

impl Anchor {
    pub fn is(&self, event: &Event) -> bool {
        event.node == self.node && event.verb.name == self.verb
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Trigger {
    /// Fires at this time since the start of the run.
    At(Span),
    /// Fires right after the step with this event.
    When(Anchor),
}

/// An instruction that runs once, when its trigger fires.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rule {
    pub trigger: Trigger,
    pub instruction: Instruction,
    /// The time after which the instruction is undone automatically.
    pub lasts: Option<Span>,
    /// The line in the script, from 1; 0 if none.
    pub line: u32,
}

/// The condition at which playing stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Until {
    /// Plays this many steps.
    Steps(u32),
    /// Plays for this duration from the current time.
    For(Span),
    /// Plays until this time since the start of the run.
    Time(Span),
    /// Plays until this event. Its occurrences are counted from the start of the run.
    Happens(Anchor),
    /// Plays until nothing more happens by itself.
    Quiet,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Move {
    Play(Until),
    /// A manual instruction, executed after `wait`.
    Give {
        wait: Span,
        instruction: Instruction,
        /// The time after which the instruction is undone automatically.
        lasts: Option<Span>,
    },
}
