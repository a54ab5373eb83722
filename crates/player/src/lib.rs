//! The player: an open run on the stage and the timeline, with its panels, and what the page's sections share below it.
//!
//! Imports run one way: `base`, `widgets`, `player`, `questions`. Tests that need the whole page are in the app's
//! `page/shell/tests/`.

pub mod base;
pub mod encoding;
pub mod player;
pub mod questions;
pub mod widgets;

#[cfg(test)]
use faultline_protocols as _;
