//! Weak spots: one fault, tried at every step of a run.
//!
//! Each attempt is an ordinary run, which the user can open. It shares the steps before the fault with the
//! [`Baseline`], so the fault happens exactly where the map shows it. Only the baseline's order of events is tried.
//! So a map without harm proves nothing.

mod baseline;
mod fixes;
mod harm;
mod mine;
mod open_fault;
mod plan;
mod spot;

pub use faultline_arenas::weakness::SpotFault;

pub use crate::run::play_out::PlayOut;
pub use baseline::{Baseline, MOST_MAPPED, Reduction};
pub use fixes::{SpotFix, SpotFixes};
pub use harm::{MOST_PLAYED, SpotOutcome};
pub use mine::MyFault;
pub use open_fault::OpenFault;
pub use plan::{SpotPlan, SpotPlanner};
pub use spot::{LONG_GAP, Spot, SpotTarget};
