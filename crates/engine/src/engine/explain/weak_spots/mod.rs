//! Weak spots: one more fault, tried at every step of a run.
//!
//! Each attempt is an ordinary run, which the user can open. It shares the steps before the fault with the
//! [`Baseline`], so the fault happens exactly where the map shows it. No fault is tried between two steps, and only the
//! baseline's order of events is tried. So a map without harm proves nothing.

mod baseline;
mod harm;
mod open_fault;
mod plan;
mod spot;

pub use baseline::{Baseline, MOST_MAPPED, Reduction};
pub use harm::{MOST_PLAYED, SpotOutcome};
pub use open_fault::OpenFault;
pub use plan::{SpotFix, SpotPlan};
pub use spot::{Spot, SpotTarget};

pub use crate::protocols::weakness::SpotFault;
