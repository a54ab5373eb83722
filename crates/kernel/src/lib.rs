//! The simulated world: nodes, a network and time. It knows no protocol.
//!
//! A world is a value, and [`World::apply`] is the only way it changes. In reading order: [`time`], `node`,
//! `network`, `action` (what can happen), `protocol`, `outcome` (what a step did) and the [`world`] that holds them.
//!
//! [`services`] has Redis, memcached, ZooKeeper, etcd and a file system as state machines. [`text`] holds a text in
//! English and Chinese, for all the crates above.

pub(crate) mod action;
pub(crate) mod fingerprint;
mod mid_step;
pub(crate) mod network;
pub(crate) mod node;
pub(crate) mod outcome;
pub mod phrase;
pub(crate) mod protocol;
mod rare;
pub(crate) mod rng;
pub mod services;
mod size;
pub mod sorted;
pub mod text;
pub mod time;
pub mod world;

pub use action::{Action, Refusal, Step};
pub use fingerprint::Fingerprint;
pub use network::{Delivery, Flight, InFlight, Link, Network};
pub use node::{Clock, Disk, Life, Node, NodeId};
pub use outcome::{Fate, Outcome, Sent};
pub use protocol::{Context, Input, Protocol, Rule, TimerChange};
pub use rare::Rare;
pub use rng::{Rng, Seed};
pub use size::Shared;
pub use time::Deadline;
pub use time::{Countdown, Dated, Jump, Offset, Rate, Span, Undated};
pub use world::{NodeOf, World};
