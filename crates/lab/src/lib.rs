//! The laboratory: long-running jobs, such as searches, in a web worker.
//!
//! The page sends an [`Ask`] and gets [`Answer`]s, both as JSON. Each answer holds a whole
//! [`Sheet`](sheet::Sheet), with fields and buttons for the next ask. So the page draws sheets, and needs
//! no code for any one job. Only figures arrive as SVG.

use faultline_checker::{checker, linearizability};
use faultline_engine::{catalog, engine, experiments, figure, judge, words};
use faultline_kernel::kernel;
#[cfg(test)]
use faultline_lessons::scripts;
use faultline_pictures::scene;
use faultline_protocols::{ledger, protocols};

pub mod ask;
pub mod compare;
mod compat;
#[doc(hidden)]
pub mod designs;
pub mod experiment;
pub mod explore;
pub mod filled;
#[doc(hidden)]
pub mod fix;
mod footnotes;
mod grid;
mod grid_markdown;
pub mod history;
#[doc(hidden)]
pub mod json;
#[doc(hidden)]
pub mod mermaid;
#[doc(hidden)]
pub mod message;
mod my_faults;
pub mod operations;
pub mod picture;
pub mod runner;
#[doc(hidden)]
pub mod rush;
pub mod shape;
pub mod sheet;
#[doc(hidden)]
pub mod specimen;
pub mod table;
mod transcript;
pub mod verdict;
mod waves;
#[doc(hidden)]
pub mod weak_spots;
pub mod what_if;
pub mod why;

pub use ask::{Answer, Ask, Command, Goal, Shown};
pub use runner::Runner;
