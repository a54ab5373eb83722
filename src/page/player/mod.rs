//! The player: one open run, its two pictures, and the faults that the user makes in it.
//!
//! Lessons, the Playground, the projector and embedded runs all share it. [`view`] lays out its panes.

pub mod challenge;
pub(crate) mod cured_runs;
pub mod diagram;
pub(crate) mod flow;
pub(crate) mod hand;
pub(crate) mod inspect;
pub(crate) mod listing;
pub(crate) mod menu;
pub mod origin;
pub mod pace;
pub mod picture;
pub mod run;
pub mod say;
pub mod selection;
pub(crate) mod settings;
pub(crate) mod stage;
pub(crate) mod untested;
pub(crate) mod view;
