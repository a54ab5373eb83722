//! The protocols, and what each must show of itself to be put on a page.

pub mod actor;
pub mod agree;
mod assumption;
pub mod cache;
pub mod call;
pub mod card;
pub mod checkout;
pub mod commit;
pub(crate) mod connection;
#[doc(hidden)]
pub mod damage;
#[doc(hidden)]
pub mod descriptor;
#[doc(hidden)]
pub mod dialect;
mod entry;
pub mod event;
#[doc(hidden)]
pub mod fault;
pub mod gateway;
pub mod lock;
mod never;
#[doc(hidden)]
pub mod playground;
pub mod program;
pub mod queue;
#[doc(hidden)]
pub mod quorum;
pub mod settings;
pub mod simulation;
#[doc(hidden)]
pub mod timeouts;
pub mod trial;
pub mod wallet;
#[doc(hidden)]
pub mod weakness;
pub mod wording;

pub use entry::{Arena, Entry, Name, Notes, Outcome};
pub use never::Never;

use crate::ledger::Cents;
use crate::text::Text;
use wording::Phrase;

/// Every arena. A new one is its folder, its line here, and one each in `DESCRIPTORS` and `PLAYGROUNDS`.
pub static ARENAS: &[&Arena] = &[
    &lock::ARENA,
    &commit::ARENA,
    &queue::ARENA,
    &agree::ARENA,
    &cache::ARENA,
    &wallet::ARENA,
    &checkout::ARENA,
];

/// The descriptors of the protocols that need one, by arena and module.
static DESCRIPTORS: &[(&Arena, &[&[descriptor::Descriptor]])] = &[
    (&lock::ARENA, lock::DESCRIPTORS),
    (&commit::ARENA, commit::DESCRIPTORS),
    (&queue::ARENA, queue::DESCRIPTORS),
    (&agree::ARENA, agree::DESCRIPTORS),
    (&cache::ARENA, cache::DESCRIPTORS),
    (&wallet::ARENA, wallet::DESCRIPTORS),
    (&checkout::ARENA, checkout::DESCRIPTORS),
];

/// Free play in every arena.
#[doc(hidden)]
pub static PLAYGROUNDS: &[&playground::Playground] = &[
    &lock::playground::PLAYGROUND,
    &wallet::playground::PLAYGROUND,
    &checkout::playground::PLAYGROUND,
    &commit::playground::PLAYGROUND,
    &agree::playground::PLAYGROUND,
    &queue::playground::PLAYGROUND,
    &cache::playground::PLAYGROUND,
];

/// A line of a node's memory or disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: Phrase,
    pub value: Phrase,
}

impl Row {
    pub fn new(label: impl Into<Phrase>, value: impl Into<Phrase>) -> Row {
        Row { label: label.into(), value: value.into() }
    }

    /// Something that there are several of: `charge 1`.
    pub fn nth(label: Text, nth: impl Into<Phrase>, value: impl Into<Phrase>) -> Row {
        Row::new(label.with([nth.into()]), value)
    }

    /// What a customer has in a bank.
    pub fn account(owner: impl Into<Phrase>, balance: Cents) -> Row {
        Row::nth(Text::new("account of {}", "{} 的账户"), owner, balance)
    }
}

/// What a glance at a node shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Glance {
    /// One or two words on its lane: `idle`, `working on 42`.
    pub badge: Option<Phrase>,
    /// Whether it is at something that it has not finished.
    pub busy: bool,
    /// What a crash would destroy.
    pub memory: Vec<Row>,
    /// What a crash would leave.
    pub disk: Vec<Row>,
    /// How it spreads keys over nodes, and how it could.
    pub rings: Vec<HashRing>,
}

impl Glance {
    pub fn of(
        memory: impl IntoIterator<Item = Row>,
        disk: impl IntoIterator<Item = Row>,
    ) -> Glance {
        let (memory, disk) = (memory.into_iter().collect(), disk.into_iter().collect());
        Glance { memory, disk, ..Glance::default() }
    }

    /// It is at this, if at anything.
    pub fn busy_with(self, what: Option<impl Into<Phrase>>) -> Glance {
        Glance { busy: what.is_some(), badge: what.map(Into::into), ..self }
    }
}

/// Keys on a circle of 2³² places, to be drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HashRing {
    /// How a key gets its node.
    pub title: Text,
    pub nodes: Vec<String>,
    /// From place 0 on: how long each part is, and which node has it. Empty if the place does not decide.
    pub parts: Vec<(u32, u8)>,
    pub keys: Vec<HashedKey>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HashedKey {
    pub name: String,
    pub place: u32,
    pub node: u8,
    /// Which node would have it if the last one joined, or left.
    pub otherwise: u8,
}

/// What a node is there for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// It takes the customer's orders, and asks others to do them.
    Gateway,
    /// It does what the other workers do as well, so that one can go on for another.
    Worker,
    /// It belongs to the protocol that is looked at.
    Server,
    /// It keeps the books.
    Bank,
    /// It keeps a copy of the ledger. A majority can go on without the others.
    Replica,
    /// It keeps what was voted. A majority can go on without the others.
    Acceptor,
}
