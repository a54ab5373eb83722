//! The components of the Playground.

pub(crate) mod choice;
pub(crate) mod cluster;
mod election;
pub(crate) mod faults;
mod featured;
mod length;
pub(crate) mod log_table;
pub(crate) mod no_harm;
pub(crate) mod story;
mod switches;
pub(crate) mod tasks;
