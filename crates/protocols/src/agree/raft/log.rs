//! The persistent state of figure 2.

use std::fmt;

use faultline_arenas::agree::words::DEPOSIT;
use faultline_arenas::agree::{items, letter};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::Phrase;
use faultline_kernel::{Dated, NodeId, phrase};

use crate::agree::deposits::Distinct;

pub type Term = u32;

/// A place in the log. The first entry has index 1, and 0 means "before the first entry".
pub type Index = usize;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Persistent {
    /// The latest term that the server has seen.
    pub current_term: Term,
    /// The candidate that this server voted for in the current term.
    pub voted_for: Option<NodeId>,
    pub log: Log,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    pub snapshot: Snapshot,
    /// The entries after the snapshot.
    entries: Vec<Entry>,
}

/// The state after the first entries of the log. It replaces those entries (section 7).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The last entry that the snapshot includes.
    pub last: Position,
    pub ledger: Ledger,
    /// The membership changes among the replaced entries.
    changes: Vec<Command>,
}

/// The state machine that the log drives.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ledger {
    /// The deposits in the order in which they were credited.
    pub credited: Vec<PaymentId>,
    /// The deposits that the ledger remembers, so that a retry is not credited again.
    pub sessions: Vec<PaymentId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    pub command: Command,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// A new leader's first entry. Once it is committed, the leader knows all that is committed (section 8).
    NoOp,
    /// A deposit. In the terms of section 8, `client` (a gateway) is the session and `deposit` the serial number.
    Deposit { client: NodeId, deposit: PaymentId },
    /// A membership change: the server is a member from this entry on.
    Add(NodeId),
    /// A membership change: the server is not a member from this entry on.
    Remove(NodeId),
    /// An entry of the given logs. It moves no money, and only its term tells it from another at its index.
    Given,
}

/// An entry's term and index. The derived order compares the term first, then the index: the log whose last entry has
/// the greater position is the more up to date (section 5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    pub term: Term,
    pub index: Index,
}

impl Log {
    pub fn at(&self, index: Index) -> Option<Entry> {
        self.entries.get(index.checked_sub(self.snapshot.last.index + 1)?).copied()
    }

    pub fn position(&self, index: Index) -> Position {
        if index == self.snapshot.last.index {
            return self.snapshot.last;
        }
        Position { index, term: self.at(index).map_or(0, |entry| entry.term) }
    }

    pub fn last(&self) -> Position {
        self.position(self.snapshot.last.index + self.entries.len())
    }

    /// Returns whether the log has an entry with this index and term. An index before the snapshot's last entry always
    /// matches: such entries are committed, so the leader has the same ones.
    pub fn has(&self, position: Position) -> bool {
        position.index < self.snapshot.last.index
            || position.index <= self.last().index && self.position(position.index) == position
    }

    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
    }

    /// Deletes the entry at `index` and all that follow.
    pub(crate) fn delete_from(&mut self, index: Index) {
        self.entries.truncate(index - 1 - self.snapshot.last.index);
    }

    /// Replaces the entries up to `last` by a snapshot.
    pub(crate) fn compact(&mut self, last: Index, has_sessions: bool) {
        let rest = self.entries.split_off(last - self.snapshot.last.index);
        self.snapshot = Snapshot {
            last: self.last(),
            ledger: self.ledger(last, has_sessions),
            changes: self.changes().collect(),
        };
        self.entries = rest;
    }

    /// Puts the leader's snapshot in place of the whole log.
    pub fn install(&mut self, snapshot: Snapshot) {
        *self = Log { snapshot, entries: Vec::new() };
    }

    pub fn entries(&self) -> impl Iterator<Item = (Index, &Entry)> {
        (self.snapshot.last.index + 1..).zip(&self.entries)
    }

    /// Returns all membership changes in order, committed or not, including those in the snapshot.
    pub fn changes(&self) -> impl Iterator<Item = Command> {
        let commands = self.entries.iter().map(|entry| entry.command);
        self.snapshot.changes.iter().copied().chain(commands.filter(Command::is_change))
    }

    /// Returns the ledger that results from applying the entries up to `until` to the snapshot.
    pub fn ledger(&self, until: Index, has_sessions: bool) -> Ledger {
        let Ledger { mut credited, sessions } = self.snapshot.ledger.clone();
        let mut sessions = Distinct::of(sessions);
        for (_, entry) in self.entries().take_while(|(index, _)| *index <= until) {
            if let Command::Deposit { deposit, .. } = entry.command
                && !sessions.has(deposit)
            {
                credited.push(deposit);
                // A retry can put a deposit into the log twice. Its session makes the second entry do nothing.
                // Mistake: `sessions: off` remembers no deposit, so both entries are credited.
                if has_sessions {
                    sessions.add(deposit);
                }
            }
        }
        Ledger { credited, sessions: sessions.deposits }
    }
}

impl Command {
    /// Returns whether the command changes the cluster's membership.
    pub fn is_change(&self) -> bool {
        matches!(self, Command::Add(_) | Command::Remove(_))
    }

    pub(super) fn label(self) -> Phrase {
        match self {
            Command::NoOp => items::entry(None),
            Command::Deposit { deposit, .. } => DEPOSIT.with([deposit.into()]),
            Command::Add(server) => phrase!("add {}", "加入 {}", letter(server.0 - 1)),
            Command::Remove(server) => phrase!("remove {}", "移除 {}", letter(server.0 - 1)),
            Command::Given => phrase!("command", "命令"),
        }
    }
}

impl Dated for Persistent {}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.index, self.term)
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.command {
            Command::NoOp => write!(f, "no-op/{}", self.term),
            Command::Deposit { deposit, .. } => write!(f, "deposit-{deposit}/{}", self.term),
            Command::Add(server) => write!(f, "add-{}/{}", replica(server), self.term),
            Command::Remove(server) => write!(f, "remove-{}/{}", replica(server), self.term),
            Command::Given => write!(f, "command/{}", self.term),
        }
    }
}

pub fn replica(id: NodeId) -> String {
    format!("replica-{}", letter(id.0 - 1))
}
