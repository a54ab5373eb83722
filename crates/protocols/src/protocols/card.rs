//! A node's card on the stage: what it has, as typed values. The drawing knows these types and no protocol.
//!
//! A card shows what a run is about, in four items or so; the node's [`Glance`] has the rest. The stage itself adds
//! what follows from [`Claimed`](crate::ledger::Claimed), and judges it: "I hold the lock", a bank's doubt, a worker's
//! task, a leader's crown, a cached copy. It also finds unsynced writes, overwritten cells and cycles of waiting.

use super::event::Verb;
use super::wording::Phrase;
use super::{Glance, HashRing, Role, Row};
use crate::kernel::{NodeId, Span};
use crate::ledger::{Cents, PaymentId};
use crate::text::Text;

/// The kind of a machine. It decides the icon, and machines of a kind stand together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Machine {
    Phone,
    Shop,
    Worker,
    Coordinator,
    Replica,
    Server,
    Cache,
    /// A machine that watches others: a monitor, an auditor, a reaper.
    Watcher,
    Database,
    Bank,
}

impl Machine {
    pub(crate) fn usual_for(role: Role) -> Machine {
        match role {
            Role::Gateway => Machine::Shop,
            Role::Worker => Machine::Worker,
            Role::Server | Role::Acceptor => Machine::Server,
            Role::Bank => Machine::Bank,
            Role::Replica => Machine::Replica,
        }
    }

    /// Tells whether it only asks or looks, and is no part of the protocol.
    #[doc(hidden)]
    pub fn is_outside(self) -> bool {
        matches!(self, Machine::Phone | Machine::Shop | Machine::Watcher)
    }

    /// Tells whether it competes with others, and so has a colour of its own.
    #[doc(hidden)]
    pub fn competes(self) -> bool {
        matches!(self, Machine::Worker | Machine::Coordinator | Machine::Replica)
    }
}

/// The content of a node's card at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    #[doc(hidden)]
    pub role: Option<Phrase>,
    #[doc(hidden)]
    pub status: Option<Phrase>,
    #[doc(hidden)]
    pub vacant: Option<Text>,
    #[doc(hidden)]
    pub shows_claims: bool,
    /// The labels of the amounts and locks that the run is about, which are drawn large.
    #[doc(hidden)]
    pub large: Vec<Phrase>,
    /// The thing that its lock is, if it is to be drawn as that and not as a padlock.
    #[doc(hidden)]
    pub lock_record: Option<LockRecord>,
    /// For a voter, what it backs: at most one for each of two phases, in their order. The stage outlines majorities.
    #[doc(hidden)]
    pub backs: Option<Vec<Backing>>,
    #[doc(hidden)]
    pub memory: Vec<Item>,
    #[doc(hidden)]
    pub disk: Vec<Item>,
}

impl Card {
    /// Makes a card of what a crash would destroy, and what it would leave.
    pub fn of(
        memory: impl IntoIterator<Item = Item>,
        disk: impl IntoIterator<Item = Item>,
    ) -> Card {
        let (memory, disk) = (memory.into_iter().collect(), disk.into_iter().collect());
        Card { memory, disk, ..Card::default() }
    }

    /// Names the node's part in the protocol, where its name does not: `coordinator`, `follower`.
    #[must_use]
    pub fn role(self, role: impl Into<Phrase>) -> Card {
        Card { role: Some(role.into()), ..self }
    }

    /// Sets the word or two after the role: `term 4`. A card with neither shows [`Glance::badge`].
    #[must_use]
    pub fn status(self, status: impl Into<Phrase>) -> Card {
        Card { status: Some(status.into()), ..self }
    }

    /// Tells the stage that the items show the node's claims already.
    #[must_use]
    pub fn showing_claims(self) -> Card {
        Card { shows_claims: true, ..self }
    }

    /// Finds how far the node is in its SQL.
    #[doc(hidden)]
    pub fn code(&self) -> Option<&Code> {
        if let Some(Item::Code(code)) = self.memory.last() { Some(code) } else { None }
    }

    /// Sets what stands in an empty memory: `no lock`, `no task`.
    #[must_use]
    pub fn vacant(self, vacant: Text) -> Card {
        Card { vacant: Some(vacant), ..self }
    }
}

/// The first rows, for an actor without a card of its own.
impl From<Glance> for Card {
    fn from(glance: Glance) -> Card {
        let first =
            |rows: Vec<Row>| rows.into_iter().take(2).map(|it| Item::Fact(it.label, it.value));
        Card::of(first(glance.memory), first(glance.disk))
    }
}

/// A thing in a node's memory or on its disk. A line has room for about 24 Latin letters.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Item {
    Lock(LockState),
    /// A belief that no claim expresses, in a bubble: `I am the primary`.
    Thought(Phrase),
    /// A number that orders things, with its label: a fencing token, a version, a ballot.
    Token(Phrase, Phrase),
    /// Money, with its owner or its label.
    Amount(Phrase, Cents),
    Slip(Slip),
    /// A line between slips, up to which somebody has read: `relay is here`.
    Position(Phrase),
    /// A queue with its label, the next ticket first. A ticket has its text, and the node that it belongs to.
    Queue(Phrase, Vec<(Phrase, Option<NodeId>)>),
    Log(Vec<Cell>),
    Tally(Tally),
    Code(Code),
    Table(Table),
    /// The time of day by this node's clock, which the stage knows.
    Clock,
    /// The number of times that the node has done something. No world holds it, so the stage counts.
    Count(Phrase, &'static Verb),
    /// A label and a value, for anything else.
    Fact(Phrase, Phrase),
    /// Room for a slip that may come, so that the card's size does not tell whether it will.
    Space,
    #[doc(hidden)]
    Plan(Vec<PlanStep>),
    /// A page in a browser. The slip's label is its title, and its value its button.
    #[doc(hidden)]
    Page(Slip),
    /// So many people, with what they do.
    #[doc(hidden)]
    Crowd(Phrase, usize),
    #[doc(hidden)]
    Ring(HashRing),
}

impl Item {
    /// Returns the owner of an amount, or the name of a lock.
    #[doc(hidden)]
    pub fn label(&self) -> Option<&Phrase> {
        match self {
            Item::Amount(label, _) => Some(label),
            Item::Lock(lock) => lock.name.as_ref(),
            _ => None,
        }
    }

    pub fn token(label: impl Into<Phrase>, number: impl Into<Phrase>) -> Item {
        Item::Token(label.into(), number.into())
    }

    pub fn amount(label: impl Into<Phrase>, amount: Cents) -> Item {
        Item::Amount(label.into(), amount)
    }

    pub fn fact(label: impl Into<Phrase>, value: impl Into<Phrase>) -> Item {
        Item::Fact(label.into(), value.into())
    }
}

/// A lock as its keeper has it on record. The default is a free lock.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LockState {
    /// The thing that is locked, where there are several locks: `alice`. A lock with a name takes one line.
    pub name: Option<Phrase>,
    pub holder: Option<NodeId>,
    /// The rest of the lease, by the keeper's clock.
    pub left: Option<Span>,
    /// A remark beside a lock without a name: `count 2`, `never expires`.
    pub note: Option<Phrase>,
    /// The nodes that are blocked until they get it, the next one first.
    pub waiting: Vec<NodeId>,
}

/// The file, znode or key that a lock consists of.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct LockRecord {
    pub kind: RecordKind,
    pub name: String,
    /// A detail beside its owner: `rev 2`.
    pub detail: Option<Phrase>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum RecordKind {
    /// A file, which gets stale.
    File,
    /// A znode, which ends with its session.
    Znode,
    /// A key, which ends with its lease.
    Key,
}

/// A voter's support for another node's proposal.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Backing {
    /// `accepted 1a`
    pub label: Phrase,
    pub of: NodeId,
}

/// A step of a plan. Each part has its name, and a stamp once it has begun.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct PlanStep {
    pub action: (Phrase, Option<Stamp>),
    pub compensation: (Phrase, Option<Stamp>),
}

/// A row of a table, a booking, a record of a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slip {
    #[doc(hidden)]
    pub label: Phrase,
    #[doc(hidden)]
    pub value: Phrase,
    #[doc(hidden)]
    pub stamp: Stamp,
    #[doc(hidden)]
    pub by: Option<NodeId>,
    pub(crate) payment: Option<PaymentId>,
    #[doc(hidden)]
    pub left: Option<Span>,
    /// Whether `left` stays the same when the node's clock is set, as other clocks decide.
    #[doc(hidden)]
    pub ignores_jumps: bool,
}

impl Slip {
    pub fn new(label: impl Into<Phrase>, value: impl Into<Phrase>, stamp: Stamp) -> Slip {
        Slip {
            label: label.into(),
            value: value.into(),
            stamp,
            by: None,
            payment: None,
            left: None,
            ignores_jumps: false,
        }
    }

    /// Names the node that wrote it, or has it.
    #[must_use]
    pub fn by(self, node: impl Into<Option<NodeId>>) -> Slip {
        Slip { by: node.into(), ..self }
    }

    /// Names the payment that it records, so that it turns red if that payment breaks a law.
    pub(crate) fn about(self, payment: PaymentId) -> Slip {
        Slip { payment: Some(payment), ..self }
    }

    /// Shows when it runs out, in place of the value: as a time of day if the card has an [`Item::Clock`].
    #[must_use]
    pub fn lasting(self, left: impl Into<Option<Span>>) -> Slip {
        Slip { left: left.into(), ..self }
    }
}

impl From<Slip> for Item {
    fn from(slip: Slip) -> Item {
        Item::Slip(slip)
    }
}

/// The state of a [`Slip`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stamp {
    Open,
    /// Written in a transaction that has not committed.
    Tentative,
    Done,
    /// Declined, aborted or undone, and rightly so.
    Refused,
    /// Damage, such as a second charge. It is red once a law is broken, and amber before.
    Wrong,
}

/// An entry of a replicated log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The place in the log, from 1.
    pub index: u32,
    /// The protocol's word for a term (`term {}`, `epoch {}`), and its number. `None` in a snapshot.
    pub term: Option<(Text, u32)>,
    /// At most nine letters: `deposit 1`, `no-op`.
    pub text: Phrase,
    pub is_payment: bool,
    /// Whether this node knows that it is committed.
    pub is_committed: bool,
}

/// Votes that a node collects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// One word: `votes`, `promises`, `acks`.
    pub label: Phrase,
    /// Each voter's yes or no, once it has arrived.
    pub votes: Vec<(NodeId, Option<bool>)>,
    pub needed: usize,
}

/// A node's progress in a transaction. The stage adds the values that it has read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    #[doc(hidden)]
    pub progress: Progress,
    /// The statement that is next or has no answer yet, with its values.
    #[doc(hidden)]
    pub sql: String,
}

impl Code {
    #[doc(hidden)]
    pub fn keyword(&self) -> Option<&'static str> {
        if let Progress::Before(keyword) | Progress::Sent(keyword) = self.progress {
            Some(keyword)
        } else {
            None
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Progress {
    /// The keyword of the next statement, which a scheduler may run.
    Before(&'static str),
    /// The keyword of a statement that has no answer yet.
    Sent(&'static str),
    /// The reason why there is neither a statement to run nor a result.
    Idle(Phrase),
    Committed,
    RolledBack(Phrase),
}

/// A table of a database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    #[doc(hidden)]
    pub name: String,
    #[doc(hidden)]
    pub columns: Vec<String>,
    #[doc(hidden)]
    pub rows: Vec<TableRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct TableRow {
    pub cells: Vec<String>,
    /// For a row that is not the committed one: the node that has written or sees it, and which of the two.
    pub note: Option<(NodeId, Text)>,
    /// The nodes that have locked it.
    pub holders: Vec<NodeId>,
}
