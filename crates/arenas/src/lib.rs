//! The arenas, the laws that their protocols must keep, and the types of which a protocol is made.
//!
//! Each of the [`ARENAS`], such as [`lock`] or [`commit`], has a folder with its workload and its fixed nodes. A protocol
//! adds a few [`actor`]s that do no I/O. Each actor reports its part of the [`ledger`]'s score, which the laws judge.
//! The built-in protocols are another crate, which the engine reaches through [`built_in`].

pub mod actor;
pub mod agree;
pub mod assumption;
pub mod built_in;
pub mod cache;
pub mod call;
pub mod card;
pub mod checkout;
pub mod commit;
pub mod connection;
pub mod damage;
pub mod descriptor;
pub mod dialect;
mod entry;
pub mod event;
pub mod fault;
pub mod gateway;
pub mod ledger;
pub mod lock;
mod never;
pub mod playground;
pub mod program;
pub mod queue;
pub mod quorum;
pub mod remark;
pub mod settings;
pub mod simulation;
pub mod timeouts;
pub mod trial;
pub mod wallet;
pub mod waste;
pub mod weakness;
pub mod wording;

use faultline_kernel::text::Text;

use crate::ledger::Cents;
use wording::Phrase;

pub use entry::{Arena, Entry, Name, Outcome};
pub use never::Never;

/// All arenas. A new arena needs a folder, a line here and in `PLAYGROUNDS`, and one in the crate of the protocols.
pub static ARENAS: &[&Arena] = &[
    &lock::ARENA,
    &commit::ARENA,
    &queue::ARENA,
    &agree::ARENA,
    &cache::ARENA,
    &wallet::ARENA,
    &checkout::ARENA,
];

/// The playground of each arena.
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
    /// The name of the thing shown, such as `ledger`.
    pub label: Phrase,
    /// The thing's current state.
    pub value: Phrase,
}

impl Row {
    /// Makes a row from anything that converts to a phrase, such as a text or a number.
    pub fn new(label: impl Into<Phrase>, value: impl Into<Phrase>) -> Row {
        Row { label: label.into(), value: value.into() }
    }

    /// Creates a row with a numbered label, such as `charge 1`.
    pub fn nth(label: Text, nth: impl Into<Phrase>, value: impl Into<Phrase>) -> Row {
        Row::new(label.with([nth.into()]), value)
    }

    /// Creates a row with a customer's balance.
    pub fn account(owner: impl Into<Phrase>, balance: Cents) -> Row {
        Row::nth(Text::new("account of {}", "{} 的账户"), owner, balance)
    }
}

/// A summary of a node's state, as text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Glance {
    /// A status of one or two words for the node's lane, such as `idle` or `working on 42`.
    pub badge: Option<Phrase>,
    /// Whether the node has unfinished work.
    pub busy: bool,
    /// The state in memory, which a crash destroys.
    pub memory: Vec<Row>,
    /// The state on disk.
    pub disk: Vec<Row>,
    /// The node's mapping of keys to nodes, and the alternatives to that mapping.
    pub rings: Vec<HashRing>,
}

impl Glance {
    /// Makes a summary from the lines of memory and disk. It has no badge, and is not busy.
    pub fn of(
        memory: impl IntoIterator<Item = Row>,
        disk: impl IntoIterator<Item = Row>,
    ) -> Glance {
        let (memory, disk) = (memory.into_iter().collect(), disk.into_iter().collect());
        Glance { memory, disk, ..Glance::default() }
    }

    /// Sets the badge to `what`, and marks the node as busy if `what` is `Some`.
    pub fn busy_with(self, what: Option<impl Into<Phrase>>) -> Glance {
        Glance { busy: what.is_some(), badge: what.map(Into::into), ..self }
    }
}

/// A hash ring with 2³² positions and its keys, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HashRing {
    /// The name of the method that assigns keys to nodes.
    pub title: Text,
    /// The nodes' names. Arcs and keys refer to a node by its index here.
    pub nodes: Vec<String>,
    /// The length and the owning node of each arc, from position 0. Empty if a key's position does not decide its node.
    pub parts: Vec<(u32, u8)>,
    /// The keys to mark on the ring.
    pub keys: Vec<HashedKey>,
}

/// A key on a [`HashRing`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HashedKey {
    /// The key as text.
    pub name: String,
    /// The key's position on the ring.
    pub place: u32,
    /// The key's owner, as an index into [`HashRing::nodes`].
    pub node: u8,
    /// The node that would own the key if the last node joined or left.
    pub otherwise: u8,
}

/// A node's purpose in its arena.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// A node that accepts the customer's requests and forwards them.
    Gateway,
    /// One of several nodes that do the same work, so that one can take over from another.
    Worker,
    /// A server that belongs to the protocol under test.
    Server,
    /// A node that keeps accounts.
    Bank,
    /// A node that keeps a copy of the ledger. A majority of replicas can continue without the others.
    Replica,
    /// A node that stores votes. A majority of acceptors can continue without the others.
    Acceptor,
}
