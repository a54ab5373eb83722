//! The answer to Why?: a headline, a few numbered sentences, and the steps and messages that its figure draws.

mod damage;
mod facts;
mod harmless;
mod outline;
mod patterns;
mod wording;

use faultline_engine::Timeline;
use faultline_engine::explain::why::why;
use faultline_engine::words::Lang;
use faultline_protocols::ledger::Law;

use crate::key_moments::KeyKind;
pub use harmless::{HarmlessInquiry, HarmlessReason};

/// The explanation of how a run ended, in one language.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub headline: String,
    /// Whether the headline names a cause. If not, it only states the faults and the outcome.
    pub has_cause: bool,
    /// The sentences, in the order of their steps. They are numbered from 1.
    pub sentences: Vec<NumberedSentence>,
    /// The steps that the figure draws, in order. They include the sentences' steps and both ends of each message.
    pub steps: Vec<usize>,
    /// The messages that the figure draws, as indices into the run's messages.
    pub messages: Vec<usize>,
}

/// A sentence of an [`Explanation`], whose number stands at a step of the figure.
#[derive(Clone, Debug, PartialEq)]
pub struct NumberedSentence {
    pub step: usize,
    /// The kind of moment, which gives the number its colour.
    pub kind: KeyKind,
    pub text: String,
}

impl Explanation {
    /// Explains why `law` is broken at the playhead. Returns `None` if it is not.
    pub fn of_law(run: &Timeline, law: Law, lang: Lang) -> Option<Explanation> {
        Some(Explanation::of_account(run, &why(run, law)?, lang))
    }
}
