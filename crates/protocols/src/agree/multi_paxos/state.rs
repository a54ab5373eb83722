//! Ballots, slots, and what a replica has on disk.

use std::fmt;

use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::DEPOSIT;
use faultline_arenas::card::{Stamp, StateBar};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::Phrase;
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, phrase};
use litemap::LiteMap;

use crate::agree::deposits::Distinct;

/// A ballot number. Each belongs to one replica, and 0 means "no ballot yet".
pub(crate) type Ballot = u32;

/// A place in the log, counted from 1.
pub(crate) type Slot = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Command {
    /// A filler for a hole. It leaves the ledger unchanged.
    NoOp,
    Serve {
        client: NodeId,
        request: Request,
    },
}

/// A command proposed for a slot. The derived order compares the ballot first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Proposal {
    pub ballot: Ballot,
    pub command: Command,
}

pub(crate) type Proposals = LiteMap<Slot, Proposal>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Stored {
    /// The highest ballot that this replica has promised.
    pub promised: Ballot,
    /// The last proposal that this replica has accepted for each slot (vRA 4.1).
    pub accepted: Proposals,
    pub decisions: LiteMap<Slot, Command>,
}

impl Stored {
    /// Returns the next slot to perform: the first whose decision is unknown.
    pub(crate) fn slot_out(&self) -> Slot {
        let known = (1..).zip(self.decisions.keys()).take_while(|(slot, known)| slot == *known);
        known.count() as Slot + 1
    }

    pub(crate) fn last_decided(&self) -> Slot {
        self.decisions.last().map_or(0, |(slot, _)| *slot)
    }

    pub(crate) fn last(&self) -> Slot {
        self.accepted.last().map_or(0, |(slot, _)| *slot).max(self.last_decided())
    }

    /// Returns the command decided for a slot, or else the one that this replica has accepted for it.
    pub(crate) fn command(&self, slot: Slot) -> Option<Command> {
        let proposed = || self.accepted.get(&slot).map(|proposal| proposal.command);
        self.decisions.get(&slot).copied().or_else(proposed)
    }

    /// Returns a bar with the slot of the latest decided deposit, preceded by the first hole or else by the previous
    /// slot.
    pub(super) fn bar(&self) -> Option<StateBar> {
        let is_deposit = |command: &Command| matches!(command.request(), Some(Request::Deposit(_)));
        let (&last, _) = self.decisions.iter().rfind(|(_, command)| is_deposit(command))?;
        let what = |slot: Slot| {
            self.decisions.get(&slot).map_or(phrase!("hole", "空洞"), |command| command.what())
        };
        let numbered = |slot: Slot| phrase!("slot {}: {}", "槽位 {}：{}", slot, what(slot));
        let both = Text::new("{}, {}", "{}，{}");
        let texts = match self.slot_out().min(last - 1) {
            0 => [numbered(last), what(last)],
            first => {
                [both.with([numbered(first), numbered(last)]), both.with([what(first), what(last)])]
            }
        };
        let stamp = if self.slot_out() < last { Stamp::Tentative } else { Stamp::Done };
        Some(StateBar { lane: None, stamp, texts })
    }

    /// Returns the deposits in the slots before `end`. A deposit that is in two slots is listed once.
    pub(crate) fn deposits(&self, end: Slot) -> Vec<PaymentId> {
        let mut distinct = Distinct::default();
        for command in (1..end).filter_map(|slot| self.command(slot)) {
            if let Command::Serve { request: Request::Deposit(deposit), .. } = command {
                distinct.add(deposit);
            }
        }
        distinct.deposits
    }
}

impl Dated for Stored {}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::NoOp => f.write_str("no-op"),
            Command::Serve { request: Request::Deposit(deposit), .. } => {
                write!(f, "deposit {deposit}")
            }
            Command::Serve { request: Request::Balance(read), .. } => write!(f, "read {read}"),
        }
    }
}

impl Command {
    pub(crate) fn what(self) -> Phrase {
        match self {
            Command::NoOp => Text::new("no-op", "空操作").into(),
            Command::Serve { request: Request::Deposit(deposit), .. } => {
                DEPOSIT.with([deposit.into()])
            }
            Command::Serve { request: Request::Balance(read), .. } => {
                Text::new("balance read {}", "余额查询 {}").with([read.into()])
            }
        }
    }

    pub(super) fn request(self) -> Option<Request> {
        match self {
            Command::NoOp => None,
            Command::Serve { request, .. } => Some(request),
        }
    }
}
