//! A run: the `timeline` of its steps, and the `director` that chooses the next one.
//!
//! A step is a wait followed by an action, so idle time needs no steps of its own.
//!
//! A run that loops counts as ended. For example, a bank in doubt asks for ever. If nobody answers and every node
//! returns to an earlier state, nothing will change (`World::goes_round`). Whatever is unsettled then stays unsettled,
//! both in a run and in a search.

pub mod branch;
pub(crate) mod director;
pub(crate) mod index;
pub mod instruction;
pub mod news;
mod outcome;
pub mod partition;
pub(super) mod play_out;
mod repeats;
mod sent;
pub mod slow;
pub(crate) mod timeline;
pub mod turns;
mod unanswered;
pub mod undone;

pub use outcome::is_precursor;
mod mid_step;
