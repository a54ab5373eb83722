//! The verdict on a fix. Why?, Weak spots, a lesson's Fix it and a lesson made of a run all get it from [`FixJudge`].
//!
//! The engine's `fix` module searches. This one names the mistakes behind what the search finds, and writes the words.

mod judge;
#[cfg(test)]
mod replay_tests;
mod requests;
#[cfg(test)]
mod tests;
mod verdict;
mod words;

pub(crate) use judge::flawed_in_lesson;
pub use judge::{FixJudge, guilty_mistake};
pub(crate) use requests::FixQueue;
pub use requests::{Declarations, FixAsk, FixReport, script_of};
pub use verdict::{FixStanding, FixVerdict};
pub use words::{NO_CURE, SEARCHING};
