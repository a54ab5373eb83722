//! The player's panes and controls, around its pictures.

pub mod board;
pub(crate) mod divider;
pub(crate) mod laws;
pub(crate) mod stage;
pub(crate) mod steps;
pub(crate) mod transport;
pub(crate) mod untested;
