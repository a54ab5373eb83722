//! The player's panes and controls, around its pictures.

pub mod board;
pub mod divider;
pub mod laws;
pub mod stage;
pub mod steps;
pub mod transport;
pub(crate) mod untested;
