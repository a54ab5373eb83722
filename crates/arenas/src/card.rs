//! A node's card on the stage: its state as typed values. The drawing code knows only these types, and no protocol.
//!
//! A card shows the four or so items that matter most in a run; the node's [`Glance`] has the rest. The stage itself
//! draws and checks whatever follows from [`Claimed`](crate::ledger::Claimed): "I hold the lock", a bank in doubt, a
//! worker's task, a leader's crown, a cached copy. It also detects unsynced writes, overwritten log entries and cycles
//! of waiting nodes.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Span};

use crate::event::Verb;
use crate::ledger::{Cents, PaymentId};
use crate::wording::Phrase;
use crate::{Glance, HashRing, Role, Row};

/// The kind of a machine. It selects the icon, and the stage groups machines of the same kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Machine {
    /// A customer's device.
    Phone,
    /// A merchant's system.
    Shop,
    /// A process that takes jobs.
    Worker,
    /// A service that directs a transaction.
    Coordinator,
    /// One of several servers that keep the same data.
    Replica,
    /// A server of no more specific kind.
    Server,
    /// A store of copies, such as memcached.
    Cache,
    /// A machine that watches others: a monitor, an auditor, a reaper.
    Watcher,
    /// A store of records.
    Database,
    /// A keeper of accounts.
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

    /// Tells whether the machine only sends requests or observes, and takes no part in the protocol.
    pub fn is_outside(self) -> bool {
        matches!(self, Machine::Phone | Machine::Shop | Machine::Watcher)
    }

    /// Tells whether the machine keeps data for others, and answers their requests.
    pub fn is_store(self) -> bool {
        matches!(self, Machine::Bank | Machine::Database | Machine::Server | Machine::Cache)
    }

    /// Tells whether machines of this kind compete with each other, so that each gets its own colour.
    pub fn competes(self) -> bool {
        matches!(self, Machine::Worker | Machine::Coordinator | Machine::Replica)
    }
}

/// The content of a node's card at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    /// The node's role in the protocol, such as `coordinator`, if its name does not show that.
    pub role: Option<Phrase>,
    /// A short status that follows the role, such as `term 4`.
    pub status: Option<Phrase>,
    /// The placeholder for an empty memory, such as `no lock`.
    pub vacant: Option<Text>,
    /// Whether the items already show the node's claims, so that the stage does not add them.
    pub shows_claims: bool,
    /// The labels of the run's most important amounts and locks, which are drawn large.
    pub large: Vec<Phrase>,
    /// The file, znode or key to draw for the node's lock, instead of a padlock.
    pub lock_record: Option<LockRecord>,
    /// The proposals that the node supports, or `None` if it is not a voter. There are at most two, such as one for
    /// each phase, in order. The stage outlines majorities.
    pub backs: Option<Vec<Backing>>,
    /// What the node, as a leader, has in memory about its followers' logs. The stage marks it on those logs.
    pub followers: Vec<Follower>,
    /// The items that a crash destroys.
    pub memory: Vec<Item>,
    /// The items that the node has on disk.
    pub disk: Vec<Item>,
    /// The states that the timeline draws, at most one for each lane.
    pub bars: Vec<StateBar>,
}

/// A state that matters to a run's outcome but is not a claim, such as a version or a snapshot. The timeline draws one
/// bar for as long as the state is unchanged, beside the lane's claims and instead of its bookings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateBar {
    /// The node on whose lane the bar is drawn. `None` for the card's own node.
    pub lane: Option<NodeId>,
    /// The kind of state, such as tentative or done.
    pub stamp: Stamp,
    /// The full text, and a short text for a narrow bar.
    pub texts: [Phrase; 2],
}

impl Card {
    /// Creates a card from the items in memory, which a crash destroys, and the items on disk.
    pub fn of(
        memory: impl IntoIterator<Item = Item>,
        disk: impl IntoIterator<Item = Item>,
    ) -> Card {
        let (memory, disk) = (memory.into_iter().collect(), disk.into_iter().collect());
        Card { memory, disk, ..Card::default() }
    }

    /// Sets the node's role in the protocol, such as `coordinator` or `follower`, if its name does not show that.
    #[must_use]
    pub fn role(self, role: impl Into<Phrase>) -> Card {
        Card { role: Some(role.into()), ..self }
    }

    /// Sets a short status that follows the role, such as `term 4`. A card with no role and no status shows
    /// [`Glance::badge`].
    #[must_use]
    pub fn status(self, status: impl Into<Phrase>) -> Card {
        Card { status: Some(status.into()), ..self }
    }

    /// Adds a [`StateBar`] on the node's own lane.
    #[must_use]
    #[inline(never)]
    pub fn bar(mut self, stamp: Stamp, full: Phrase, short: Phrase) -> Card {
        self.bars.push(StateBar { lane: None, stamp, texts: [full, short] });
        self
    }

    /// Tells the stage that the items show the node's claims already.
    #[must_use]
    pub fn showing_claims(self) -> Card {
        Card { shows_claims: true, ..self }
    }

    /// Returns the node's progress in its SQL transaction, if the card shows that.
    pub fn code(&self) -> Option<&Code> {
        if let Some(Item::Code(code)) = self.memory.last() { Some(code) } else { None }
    }

    /// Sets the placeholder for an empty memory, such as `no lock` or `no task`.
    #[must_use]
    pub fn vacant(self, vacant: Text) -> Card {
        Card { vacant: Some(vacant), ..self }
    }
}

/// Builds the default card, from the first two rows of memory and the first two rows of the disk.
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
    /// A lock that this node manages, with its holder and those who wait.
    Lock(LockState),
    /// A speech bubble with a belief that no claim expresses, such as `I am the primary`.
    Thought(Phrase),
    /// A label and a sequence number, such as a fencing token, a version or a ballot.
    Token(Phrase, Phrase),
    /// Money, with its owner or its label.
    Amount(Phrase, Cents),
    /// A one-line record, such as a booking.
    Slip(Slip),
    /// A labelled line between slips that marks a reader's position, such as `relay is here`.
    Position(Phrase),
    /// A queue's label and its entries, front first. Each entry has a text, and the node that it belongs to.
    Queue(Phrase, Vec<(Phrase, Option<NodeId>)>),
    /// A replicated log, oldest entry first.
    Log(Vec<Cell>),
    /// The votes that this node collects.
    Tally(Tally),
    /// The SQL statement that this node is at.
    Code(Code),
    /// A database table, with the locks on its rows.
    Table(Table),
    /// The time of day on this node's clock. The stage supplies the value.
    Clock,
    /// The number of times that the node has emitted an event. The stage counts them, as the world stores no history.
    Count(Phrase, &'static Verb),
    /// A label and a value, for anything else.
    Fact(Phrase, Phrase),
    /// Empty space for a slip that may appear later, so that the card's size does not reveal the outcome.
    Space,
    /// The steps of a saga, in order.
    Plan(Vec<PlanStep>),
    /// A page in a browser. The slip's label is the page's title, and the slip's value is the text of its button.
    Page(Slip),
    /// A group of people: what they are doing, and how many they are.
    Crowd(Phrase, usize),
    /// A hash ring that maps keys to nodes.
    Ring(HashRing),
}

impl Item {
    /// Returns the owner of an amount, or the name of a lock.
    pub fn label(&self) -> Option<&Phrase> {
        match self {
            Item::Amount(label, _) => Some(label),
            Item::Lock(lock) => lock.name.as_ref(),
            _ => None,
        }
    }

    /// Makes an [`Item::Token`], and converts the arguments to phrases.
    pub fn token(label: impl Into<Phrase>, number: impl Into<Phrase>) -> Item {
        Item::Token(label.into(), number.into())
    }

    /// Makes an [`Item::Amount`], and converts the label to a phrase.
    pub fn amount(label: impl Into<Phrase>, amount: Cents) -> Item {
        Item::Amount(label.into(), amount)
    }

    /// Makes an [`Item::Fact`], and converts the arguments to phrases.
    pub fn fact(label: impl Into<Phrase>, value: impl Into<Phrase>) -> Item {
        Item::Fact(label.into(), value.into())
    }
}

/// A lock's state, as recorded by the node that manages the lock. The default is a free lock.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LockState {
    /// The name of the locked resource, such as `alice`, if there are several locks. A named lock is drawn on one line.
    pub name: Option<Phrase>,
    /// The holder on record, or `None` if the lock is free.
    pub holder: Option<NodeId>,
    /// The time left on the lease, by the clock of the node that manages the lock.
    pub left: Option<Span>,
    /// A remark beside a lock without a name: `count 2`, `never expires`.
    pub note: Option<Phrase>,
    /// The nodes that are waiting for the lock, in queue order.
    pub waiting: Vec<NodeId>,
}

/// The file, znode or key that a lock consists of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockRecord {
    /// The kind of record, which decides how it is drawn.
    pub kind: RecordKind,
    /// The file's name, the znode's path, or the key.
    pub name: String,
    /// A detail shown beside the lock's owner, such as `rev 2`.
    pub detail: Option<Phrase>,
}

/// The kind of a [`LockRecord`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordKind {
    /// A lock file, which can become stale.
    File,
    /// A znode, which is deleted when its session ends.
    Znode,
    /// A key, which is deleted when its lease expires.
    Key,
}

/// A voter's support for another node's proposal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backing {
    /// A short description of the vote, such as `accepted 1a`.
    pub label: Phrase,
    /// The node whose proposal the voter supports.
    pub of: NodeId,
}

/// A step of a saga's plan. The action and the compensation each have a name, and a stamp once they have started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlanStep {
    /// The step's work, such as a debit.
    pub action: (Phrase, Option<Stamp>),
    /// The work that undoes the action, such as a refund.
    pub compensation: (Phrase, Option<Stamp>),
}

/// A one-line record on a card, such as a table row, a booking or a logged decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slip {
    /// The thing that the record is about, such as `order 42`.
    pub label: Phrase,
    /// The record's content, such as an amount or a decision.
    pub value: Phrase,
    /// The record's state, such as open or done.
    pub stamp: Stamp,
    /// The node that wrote or holds the record.
    pub by: Option<NodeId>,
    pub payment: Option<PaymentId>,
    /// The time until the record expires. If it is set, the slip shows the expiry instead of its value.
    pub left: Option<Span>,
    /// Whether `left` is unaffected by jumps of this node's clock, because other nodes' clocks decide the expiry.
    pub ignores_jumps: bool,
}

impl Slip {
    /// Makes a slip with no author and no expiry.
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

    /// Sets the node that wrote or holds the record.
    #[must_use]
    pub fn by(self, node: impl Into<Option<NodeId>>) -> Slip {
        Slip { by: node.into(), ..self }
    }

    /// Links the slip to a payment, so that the slip turns red if that payment breaks a law.
    pub fn about(self, payment: PaymentId) -> Slip {
        Slip { payment: Some(payment), ..self }
    }

    /// Shows when the record expires, instead of its value. If the card has an [`Item::Clock`], the expiry is shown as
    /// a time of day.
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
    /// Begun, but not decided yet.
    Open,
    /// Written in a transaction that has not committed.
    Tentative,
    /// Completed as intended.
    Done,
    /// Correctly declined, aborted or undone.
    Refused,
    /// Damage, such as a second charge. It is red once a law is broken, and amber before.
    Wrong,
}

/// An entry of a replicated log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The entry's index in the log, starting at 1.
    pub index: u32,
    /// The protocol's word for a term (`term {}`, `epoch {}`), and the term's number. An entry in a snapshot has none.
    pub term: Option<(Text, u32)>,
    /// The entry's content in at most nine characters, such as `deposit 1` or `no-op`.
    pub text: Phrase,
    /// Whether the entry moves money, unlike a no-op. Such an entry is drawn in bold.
    pub is_payment: bool,
    /// Whether this node knows that the entry is committed.
    pub is_committed: bool,
}

/// A leader's record of how far another node's log has come. The log itself may be further.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Follower {
    /// The node that has the log.
    pub node: NodeId,
    /// The protocol's name for the last entry that the follower has acknowledged, and its index, or 0.
    pub matched: (&'static str, u32),
    /// The protocol's name for the entry that the leader sends next, and its index.
    pub next: (&'static str, u32),
}

/// Votes that a node collects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// One word for what is counted, such as `votes`, `promises` or `acks`.
    pub label: Phrase,
    /// Each voter's yes or no, once it has arrived.
    pub votes: Vec<(NodeId, Option<bool>)>,
    /// The number of yes votes that the node needs.
    pub needed: usize,
}

/// A node's progress in an SQL transaction. The stage adds the values that the node has read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    /// The point that the transaction has reached.
    pub progress: Progress,
    /// The statement that runs next or is waiting for its result, with its values.
    pub sql: String,
}

impl Code {
    /// Returns the keyword of the statement that runs next or awaits its result, if there is one.
    pub fn keyword(&self) -> Option<&'static str> {
        if let Progress::Before(keyword) | Progress::Sent(keyword) = self.progress {
            Some(keyword)
        } else {
            None
        }
    }
}

/// The point that an SQL transaction has reached, for a [`Code`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The keyword of the next statement, which a scheduler may run.
    Before(&'static str),
    /// The keyword of a statement that has no answer yet.
    Sent(&'static str),
    /// The reason why there is neither a statement to run nor a result.
    Idle(Phrase),
    /// The transaction has ended, and its writes are kept.
    Committed,
    /// The transaction was undone. The phrase is the status to show.
    RolledBack(Phrase),
}

/// A table of a database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// The table's name in SQL.
    pub name: String,
    /// The columns' names, in the order of each row's cells.
    pub columns: Vec<String>,
    /// The rows to draw. A row may appear in several versions.
    pub rows: Vec<TableRow>,
}

/// One version of a row of a [`Table`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableRow {
    /// The values as text, one for each column.
    pub cells: Vec<String>,
    /// The node that wrote or sees this version of the row, with a label. `None` for the committed version.
    pub note: Option<(NodeId, Text)>,
    /// The nodes that hold a lock on the row.
    pub holders: Vec<NodeId>,
}
