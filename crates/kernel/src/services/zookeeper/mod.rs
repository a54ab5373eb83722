//! A ZooKeeper server as a pure state machine: packets in, packets out.
//!
//! # What it models
//! One server. Sessions with time-outs, which survive the loss of a connection and delete their
//! ephemeral nodes when they end; nodes that are persistent or ephemeral, sequential or not; their
//! [`Stat`]; versions and transaction numbers (zxids); one-time watches, and the order in which their
//! events reach a client; `create`, `delete`, `exists`, `getData`, `setData`, `getChildren`, `multi`,
//! `sync`, `setWatches`, `closeSession`; errors by name, with the same precedence.
//! `tests/fidelity/zookeeper/mod.rs` compares it with a real server.
//!
//! Source: the ZooKeeper Programmer's Guide and the Java API's documentation
//! (<https://zookeeper.apache.org/doc/r3.8.0/zookeeperProgrammers.html>), and where they are silent the
//! behaviour of a single ZooKeeper 3.8.0.
//!
//! # The two halves
//! The **state machine** ([`State`]) is what an ensemble agrees on: nodes and sessions. Only
//! transactions ([`Txn`]) change it, in the order of their zxids. The leader turns a request into a
//! transaction by [`State::prepare`] and makes every decision there, so that a transaction applies the
//! same everywhere. The **serving half** ([`Server`]) belongs to one server: connections, watches,
//! replies. A replicated log fits in between.
//!
//! # Order
//! Replies to a session come in the order of its requests. An event is sent when the change is applied,
//! so a client sees it before any reply that reflects the new state, even the reply to its own request.
//! ZooKeeper leaves two orders unspecified; here children are listed by name, and the ephemeral nodes
//! of a session that ends are deleted by name.
//!
//! # Time
//! Neither half holds a time. The caller provides [`Timeouts`], restarts a session's time-out whenever
//! the server says so, and calls [`Server::expire`] when one is over. A real server checks once a tick,
//! so a session may live up to a tick longer there. A [`Stat`] has no `ctime` and `mtime`, as those are
//! dates.
//!
//! # What it does not model
//! Access control lists (every node is open to everybody) and authentication, session passwords,
//! persistent and recursive watches, the removal of watches, container nodes and nodes with a time to
//! live, quotas (writes below `/zookeeper` are refused), reconfiguration, read-only sessions, reads
//! within a `multi`, and limits of size. [`Request::parse`] refuses them by name; what a [`Request`]
//! can still express of them is answered `Unimplemented`.
//!
//! # Reading order
//! [`Request`] and [`Reply`]; [`State`] and [`Txn`]; `prepare`, where the rules are; [`Server`].

mod code;
mod packet;
mod parse;
mod path;
mod prepare;
mod request;
mod server;
mod stat;
mod state;
mod watches;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use code::Code;
pub use packet::{ToClient, ToServer};
pub use path::Path;
pub use request::{ANY_VERSION, CreateMode, Data, Done, Op, Reply, Request};
pub use server::{ConnectionId, Server, Timeouts};
pub use stat::{SessionId, Stat, Zxid};
pub use state::{Change, State, Txn};
pub use watches::{EventType, SetWatches, WatchedEvent};
