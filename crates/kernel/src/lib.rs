//! The kernel: worlds, and the one way in which they change. It knows no protocol.
//!
//! In reading order: [`time`], [`node`], [`network`], [`action`] (what can happen), [`protocol`],
//! [`outcome`] (what a step did) and the [`world`] that holds them.

pub mod action;
pub mod fingerprint;
mod mid_step;
pub mod network;
pub mod node;
pub mod outcome;
pub mod protocol;
mod rare;
pub mod rng;
mod size;
pub mod time;
pub mod world;

pub use action::{Action, Refusal, Step};
pub use fingerprint::Fingerprint;
pub use network::{Delivery, Flight, InFlight, Link, Network};
pub use node::{Clock, Disk, Life, Node, NodeId};
pub use outcome::{Fate, Outcome, Sent};
pub use protocol::{Context, Input, Protocol, Rule, TimerChange};
#[doc(hidden)]
pub use rare::Rare;
pub use rng::{Rng, Seed};
pub use size::Shared;
#[doc(hidden)]
pub use time::Deadline;
pub use time::{Countdown, Dated, Jump, Offset, Rate, Span, Undated};
pub use world::{NodeOf, World};
