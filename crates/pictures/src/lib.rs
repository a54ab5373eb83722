//! The two pictures of a run, as plain data that needs no browser.
//!
//! `stage` shows the machines, wires and messages at one moment. [`scene`] lays out the timeline. Both are functions of
//! the same records and one playhead, and neither knows a protocol. The page turns them into SVG.

mod breaches;
pub mod explanation;
mod faults;
pub mod key_moments;
#[cfg(test)]
mod own_names_tests;
pub mod scene;
pub mod slide_fit;
pub mod stage;
pub mod typeset;

#[cfg(test)]
use faultline_protocols as _;
