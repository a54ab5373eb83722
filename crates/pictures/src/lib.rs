//! The two pictures of a run, as plain data that needs no browser.
//!
//! `stage` shows the machines, wires and messages at one moment. [`scene`] lays out the timeline. Both are functions of
//! the same records and one playhead, and neither knows a protocol. The page turns them into SVG.

mod breaches;
#[doc(hidden)]
pub mod explanation;
mod faults;
#[doc(hidden)]
pub mod key_moments;
pub mod scene;
#[doc(hidden)]
pub mod stage;
pub mod typeset;
