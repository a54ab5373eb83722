//! Drives worlds: instructions and rules, the director, the timeline, scripts.
//!
//! Nothing here knows what a protocol does. Almost everything goes through
//! [`Simulation`](crate::protocols::simulation::Simulation).

pub mod branch;
pub mod compare;
pub mod costs;
mod cue;
pub(crate) mod cures;
pub mod director;
pub mod experiment;
pub mod explore;
pub(crate) mod grid;
pub mod index;
pub mod instruction;
pub(crate) mod interference;
pub mod link;
pub mod lost;
pub mod map;
pub mod minimise;
pub(crate) mod news;
mod outcome;
pub(crate) mod partition;
pub mod program;
mod reduce;
mod renumber;
mod repeats;
pub mod replay;
pub mod rerun;
pub mod script;
pub(crate) mod slow;
pub mod timeline;
pub mod trials;
pub(crate) mod turns;
pub mod undone;
pub mod what_if;
pub mod why;

pub use branch::{Branch, BranchId, By, Entry};
pub use director::Director;
pub use index::{Index, MessageLine, Misfire, Posting, UnderWay};
pub use instruction::{Anchor, Instruction, Move, Rule, Trigger, Until};
pub use news::News;
pub use replay::{Lapse, replay};
pub use script::{Performance, Script, ScriptErrors};
pub use timeline::{MoveError, PlayError, Timeline};
