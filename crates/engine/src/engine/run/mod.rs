//! A run: the [`timeline`] of its steps, and the [`director`] that chooses the next one.
//!
//! A step is a wait and an action, so a run has as many steps as things happened.
//!
//! A run that goes round has ended. A bank in doubt asks for ever: if nobody answers and every node is again as it was,
//! nothing will change (`World::goes_round`). In a run and in a search alike, what is open then stays open.

pub mod branch;
pub mod director;
pub mod index;
pub mod instruction;
pub mod news;
mod outcome;
pub mod partition;
mod repeats;
pub mod slow;
pub mod timeline;
pub mod turns;
mod unanswered;
pub mod undone;

pub use outcome::is_precursor;
mod mid_step;
