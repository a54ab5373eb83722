//! Weak spots: one more fault, tried at every step of a run.
//!
//! Each try is an ordinary run, which can be opened. A try shares its steps before the fault with the [`Baseline`], so a
//! fault comes exactly where it is painted. Nothing is tried between two steps, and only the baseline's order of events:
//! a map without harm proves nothing.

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
