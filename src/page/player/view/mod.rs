//! The player's panes and controls, around its pictures.

pub mod board;
pub(crate) mod divider;
pub mod laws;
pub(crate) mod panes;
pub(crate) mod player;
pub mod stage;
pub mod steps;
pub mod transport;
pub(crate) mod untested;
