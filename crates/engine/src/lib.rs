//! Plays, searches, explains and measures runs of any protocol, and reads and writes them as scripts.
//!
//! [`catalog`] finds a protocol by its name. A [`Script`] becomes a [`Timeline`], which steps in both directions, and
//! [`explore`] searches for the faults that break a law. [`words`] says what happened in English and Chinese.
//! Almost everything reaches a protocol through [`Simulation`](faultline_arenas::simulation::Simulation).

pub mod catalog;
pub mod experiments;
pub mod explain;
pub mod explore;
pub mod figure;
pub mod fix;
pub mod judge;
pub mod link;
pub mod measure;
pub mod own_code;
pub mod own_names;
pub mod replay;
pub mod run;
pub mod script;
pub mod words;

#[cfg(test)]
use faultline_protocols as _;

pub use replay::fault::RunFault;
pub use replay::{Lapse, replay};
pub use run::branch::{Branch, BranchId, By, Entry};
pub use run::director::Director;
pub use run::index::{Index, MessageLine, Misfire, Posting, UnderWay};
pub use run::instruction::{Anchor, Instruction, Move, Rule, Trigger, Until};
pub use run::news::News;
pub use run::timeline::{MoveError, PlayError, Timeline};
pub use script::{Performance, Script, ScriptErrors};
