//! Plays, searches, explains and measures runs, and reads and writes them as scripts.
//!
//! Almost everything reaches a protocol through
//! [`Simulation`](crate::protocols::simulation::Simulation).
//!
//! The files are grouped by their job. Callers leave the group out: `explain/why` is `engine::why`.

mod explain;
pub mod explore;
#[doc(hidden)]
pub mod fix;
pub mod link;
mod measure;
mod own_code;
pub mod replay;
mod run;
pub mod script;

pub use explain::{compare, lost, map, minimise, what_if, why};
pub use measure::{costs, experiment, trials};
pub use own_code::program;
pub use replay::rerun;
pub use run::{branch, director, index, instruction, timeline, undone};

#[doc(hidden)]
pub use explain::{cures, weak_spots};
#[doc(hidden)]
pub use measure::rush;
#[doc(hidden)]
pub use own_code::{bank_calls, blame, grid};
#[doc(hidden)]
pub use replay::{fault::RunFault, interference};
#[doc(hidden)]
pub use run::{is_precursor, news, partition, slow, turns};

pub use branch::{Branch, BranchId, By, Entry};
pub use director::Director;
pub use index::{Index, MessageLine, Misfire, Posting, UnderWay};
pub use instruction::{Anchor, Instruction, Move, Rule, Trigger, Until};
pub use news::News;
pub use replay::{Lapse, replay};
pub use script::{Performance, Script, ScriptErrors};
pub use timeline::{MoveError, PlayError, Timeline};
