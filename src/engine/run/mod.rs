//! A run: the [`timeline`] of its steps, and the [`director`] that chooses the next one.

pub mod branch;
pub mod director;
pub mod index;
pub mod instruction;
pub(crate) mod news;
mod outcome;
pub(crate) mod partition;
mod repeats;
pub(crate) mod slow;
pub mod timeline;
pub(crate) mod turns;
pub mod undone;
