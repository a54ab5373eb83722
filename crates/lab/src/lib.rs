//! The laboratory: long-running jobs, such as searches, in a web worker.
//!
//! The page and the worker's [`Runner`] exchange text. Each request is JSON, and has one of these topics:
//!
//! | topic | the page asks for | the worker sends |
//! | --- | --- | --- |
//! | `sheet` | the job of an [`Ask`] | [`Report`]s |
//! | `designs` | a chapter's table of designs | [`Report`]s |
//! | `fix` | the verdict on a lesson's fix | its progress, then the verdict |
//! | `fixes` | the verdicts on a mistake's fixes | each verdict when it is known |
//! | `draft` | the attack on a draft whose mistakes are all fixed | its progress, then the verdict |
//! | `repair` | the checks of a level's program, or of a transfer | each passed check, then the verdict |
//! | `rush` | the customers of a rush hour | their outcomes, in batches |
//! | `spots` | a map of weak spots | its marks, in batches |
//! | `tracks` | the coloured tracks of a run's sliders | each track when it is finished |
//! | `rivals` | the runs to compare with | their outcomes, one by one |
//! | `alike` | the runs that one machine cannot tell apart | those runs, then the ones just ruled out |
//! | `mermaid` | a run as a Mermaid diagram | the diagram, as plain text |
//! | `advice` | the diagnosis and the cure of a user's program | plain text |
//! | `why` | the explanation of a long run | the explanation |
//! | `lesson` | a lesson about a damaged run | its script, as plain text |
//!
//! A [`Report`] holds a whole [`Sheet`](sheet::Sheet), with fields and buttons for the next ask. So the
//! page draws sheets, and needs no code for any one such job.

pub mod alike;
pub mod ask;
pub mod designs;
pub mod experiment;
pub(crate) mod explore;
pub(crate) mod filled;
pub mod fix;
mod footnotes;
mod grid;
mod grid_markdown;
pub(crate) mod history;
pub mod json;
pub mod message;
mod occupancy;
pub(crate) mod operations;
pub mod repair;
pub mod rivals;
mod run_lesson;
pub mod run_text;
pub mod runner;
pub mod rush;
pub mod sheet;
pub mod specimen;
mod table;
pub mod tracks;
mod transcript;
pub(crate) mod verdict;
pub mod weak_spots;

#[cfg(test)]
use faultline_protocols as _;

pub use ask::{Ask, Command, Goal, Report, Shown};
pub use runner::Runner;
