//! The two pictures of a run, as plain data that needs no browser.
//!
//! `stage` shows the machines, wires and messages at one moment. [`scene`] lays out the timeline. Both are functions of
//! the same records and one playhead, and neither knows a protocol. The page turns them into SVG.

#[cfg(test)]
use faultline_engine::catalog;
use faultline_engine::{engine, words};
use faultline_kernel::{kernel, sorted};
use faultline_lessons::listings;
#[cfg(test)]
use faultline_lessons::{lessons, scripts};
use faultline_protocols::{ledger, protocols};

mod breaches;
#[doc(hidden)]
pub mod explanation;
mod faults;
#[doc(hidden)]
pub mod key_moments;
pub mod scene;
#[doc(hidden)]
pub mod stage;
