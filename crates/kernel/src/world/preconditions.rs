//! Checks whether an action is possible in a world, and gives the reason if it is not.

use super::{NodeOf, World};
use crate::action::{Action, Refusal};
use crate::network::{Delivery, InFlight};
use crate::node::{Life, NodeId};
use crate::protocol::Protocol;

impl<P: Protocol> World<P> {
    /// Checks that an action can happen. Waiting up to the horizon does not change the answer.
    pub fn may(&self, action: &Action) -> Result<(), Refusal> {
        match *action {
            Action::Elapse => Ok(()),
            Action::Deliver(at) => self.may_deliver(at),
            Action::Delay(at, _) if at.is_every() => self.has_link(at.from, at.to),
            Action::Drop(at) | Action::Delay(at, _) => self.exists(at),
            Action::Duplicate(at) => {
                self.exists(at)?;
                match self.protocol.link(at.from, at.to).delivery {
                    Delivery::Fifo => Err(Refusal::NeverTwice(at)),
                    Delivery::Unordered => Ok(()),
                }
            }
            Action::Fire { node, timer } => match &self.existing(node)?.life {
                Life::Up(process) if usize::from(timer) < process.timers.len() => Ok(()),
                Life::Up(_) => Err(Refusal::NoSuchTimer(node)),
                _ => Err(Refusal::NotUp(node)),
            },
            Action::Command(nth) => {
                let repeats = self.was_given(nth) && self.protocol.may_repeat(nth);
                if (repeats || action.further().is_some())
                    && self.further_given() >= self.protocol.most_further_commands()
                {
                    return Err(Refusal::NoSuchCommand(nth.max(Action::FIRST_FURTHER)));
                }
                let is_open = repeats || action.further().is_some() || !self.was_given(nth);
                let command = is_open.then(|| self.command(nth)).flatten();
                let (node, _) = command.ok_or(Refusal::NoSuchCommand(nth))?;
                if self.existing(node)?.life.is_up() { Ok(()) } else { Err(Refusal::NotUp(node)) }
            }
            Action::Crash { node, .. } => match self.existing(node)?.life {
                Life::Down => Err(Refusal::NotUp(node)),
                _ => Ok(()),
            },
            Action::Restart(node) => match self.existing(node)?.life {
                Life::Down => Ok(()),
                _ => Err(Refusal::NotDown(node)),
            },
            Action::Pause(node) | Action::CrashSending { node, .. } => {
                if self.existing(node)?.life.is_up() { Ok(()) } else { Err(Refusal::NotUp(node)) }
            }
            Action::Resume(node) => match self.existing(node)?.life {
                Life::Paused(_) => Ok(()),
                _ => Err(Refusal::NotPaused(node)),
            },
            Action::Jump(node, _) | Action::Skew(node, _) => self.existing(node).map(|_| ()),
            Action::Cut(from, to) => self.may_change_link(from, to, false),
            Action::Heal(from, to) => self.may_change_link(from, to, true),
        }
    }

    fn existing(&self, id: NodeId) -> Result<&NodeOf<P>, Refusal> {
        self.node(id).ok_or(Refusal::NoSuchNode(id))
    }

    fn exists(&self, at: InFlight) -> Result<(), Refusal> {
        self.state.network.get(at).map(|_| ()).ok_or(Refusal::NotInFlight(at))
    }

    pub(super) fn may_deliver(&self, at: InFlight) -> Result<(), Refusal> {
        self.exists(at)?;
        if self.protocol.link(at.from, at.to).delivery == Delivery::Fifo {
            if at.nth != 0 {
                return Err(Refusal::NotInFront(at));
            }
            if self.state.network.is_cut(at.from, at.to) {
                return Err(Refusal::LinkCut(at.from, at.to));
            }
        }
        match self.existing(at.to)?.life {
            Life::Paused(_) => Err(Refusal::ReceiverPaused(at.to)),
            Life::Up(_) | Life::Down => Ok(()),
        }
    }

    fn has_link(&self, from: NodeId, to: NodeId) -> Result<(), Refusal> {
        self.existing(from)?;
        self.existing(to)?;
        if from == to { Err(Refusal::LinkAlready(from, to)) } else { Ok(()) }
    }

    fn may_change_link(&self, from: NodeId, to: NodeId, cut: bool) -> Result<(), Refusal> {
        self.has_link(from, to)?;
        if self.state.network.is_cut(from, to) != cut {
            return Err(Refusal::LinkAlready(from, to));
        }
        Ok(())
    }
}
