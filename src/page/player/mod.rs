//! The player: one open run, its two pictures, and the faults that the user makes in it.
//!
//! Lessons, the Playground, the projector and embedded runs all share it. [`view`] lays out its panes.

pub(crate) mod challenge;
pub(crate) mod cured_runs;
pub(crate) mod diagram;
pub(crate) mod flow;
pub(crate) mod hand;
pub(crate) mod inspect;
pub(crate) mod listing;
pub(crate) mod menu;
pub(crate) mod origin;
pub(crate) mod pace;
pub(crate) mod picture;
pub mod run;
pub(crate) mod say;
pub(crate) mod selection;
pub(crate) mod settings;
pub(crate) mod stage;
pub(crate) mod untested;
pub(crate) mod view;
