//! The answer to Why?: a headline, a few numbered sentences, and the steps and messages that its figure draws.

mod culprit;
mod damage;
mod declared;
mod facts;
mod harmless;
mod outline;
mod own_python;
mod own_sql;
#[cfg(test)]
mod tests;
mod wording;

use faultline_arenas::ledger::Law;
use faultline_engine::Timeline;
use faultline_engine::explain::why::why;
use faultline_engine::words::{Lang, narrate};
use serde::{Deserialize, Serialize};

use crate::key_moments::KeyKind;
pub use culprit::Culprit;
use damage::Damage;
use facts::RunFacts;
pub use harmless::{HarmlessInquiry, HarmlessReason};

/// The explanation of how a run ended, in one language.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Explanation {
    pub headline: String,
    /// Whether the headline names a cause. If not, it only states the faults and the outcome.
    pub has_cause: bool,
    /// The mistakes or the limit that did the damage. The first is the headline.
    pub culprits: Vec<Culprit>,
    /// The sentences, in the order of their steps. They are numbered from 1.
    pub sentences: Vec<NumberedSentence>,
    /// The steps that the figure draws, in order. They include the sentences' steps and both ends of each message.
    pub steps: Vec<usize>,
    /// The messages that the figure draws, as indices into the run's messages.
    pub messages: Vec<usize>,
}

/// A sentence of an [`Explanation`], whose number stands at a step of the figure.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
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

    /// Explains `law`, or else why the run's faults did no harm. If there is nothing to explain, the headline only
    /// repeats the verdict.
    pub fn of_run(run: &Timeline, law: Option<Law>, lang: Lang) -> Explanation {
        let explanation = match law {
            Some(law) => Explanation::of_law(run, law, lang),
            None => Explanation::of_harmless(run, lang),
        };
        explanation.unwrap_or_else(|| Explanation::of_verdict(run, law, lang))
    }

    /// Repeats the verdict, and explains nothing.
    pub fn of_verdict(run: &Timeline, law: Option<Law>, lang: Lang) -> Explanation {
        Explanation { headline: narrate::news_of_run(lang, run, law).0, ..Explanation::default() }
    }

    /// Tells the faults and the damage, for a learner who has yet to find the mistake.
    pub fn without_blame(run: &Timeline, law: Law, lang: Lang) -> Option<Explanation> {
        let (facts, account) = (RunFacts::new(run, lang), why(run, law)?);
        Some(Damage::new(&facts, &account).without_blame())
    }
}
