//! An etcd server as a pure state machine: requests in, responses and events out.
//!
//! # What it models
//! One server of version 3:
//! - a store whose **revision** counts the transactions that change something;
//! - keys with the revisions of their creation and last change, a version and a lease;
//! - ranges by key and by prefix, in the order of keys or of creation, with `limit` and
//!   `max_create_revision`;
//! - transactions that compare and then run one of two branches;
//! - leases that are granted, kept alive, revoked and expire, which deletes all their keys at one
//!   revision;
//! - watches of a key or a prefix, from a revision that may be in the past.
//!
//! `tests/fidelity/etcd/mod.rs` compares it with a real server.
//!
//! Source: the etcd manual, version 3.4, "etcd3 API", "API reference" and "KV API guarantees"
//! (<https://etcd.io/docs/v3.4/learning/api/>).
//!
//! # The two halves
//! The **state machine** ([`State`]) is what a cluster agrees on: keys, leases and the revision. Only
//! [`State::apply`] changes it, in the same way everywhere. The **serving half** ([`Server`]) belongs
//! to one member: watches, responses, and when a lease expires. A replicated log fits in between.
//!
//! # Time
//! Neither half holds a time. The caller provides [`Deadlines`], and calls [`Server::expire`] when one
//! is over. When the server starts, every lease gets its full time again.
//!
//! # Modelling choices
//! Lease ids count from 1, whereas etcd picks them at random. A member's term increases with every start, as in a
//! single-member cluster. Keys and values are text. The keys of a lease are listed in sorted order, which etcd does not
//! promise. A transaction that deletes all keys and also puts one is rejected: etcd rejects this for any smaller range,
//! but overlooks this case.
//!
//! # What it does not model
//! Clusters of several members, compaction (all history is kept, so every revision can be watched),
//! reads at an old revision, users and roles, ranges other than prefixes, comparisons of leases and of
//! whole prefixes, nested transactions, filters and progress reports of watches, and the shortest time
//! to live that a server allows. A [`Request`] cannot express them.
//!
//! # Reading order
//! [`Request`] and [`Response`]; [`State`]; [`Server`].

mod key;
mod print;
mod request;
mod server;
mod state;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use key::{Event, Key, KeyValue, Keys, LeaseId, Revision};
pub use request::{
    Compare, Done, Error, Op, Proposal, Range, Relation, Request, Response, Sort, Target,
    TimeToLive, Txn,
};
pub use server::{ClientId, Deadlines, Header, Server, ToClient, Watching};
pub use state::State;
