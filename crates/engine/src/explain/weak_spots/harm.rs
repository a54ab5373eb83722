//! Judges the effect of a fault by comparing the run that has it with the baseline.

use faultline_arenas::ledger::{Law, Settlement};
use faultline_arenas::wallet;
use faultline_kernel::Span;
use serde::{Deserialize, Serialize};

use super::{Baseline, SpotFault};
use crate::explore::for_good;
use crate::{News, Timeline};

/// The maximum number of steps that a run is played after its last fault has ended.
pub const MOST_PLAYED: usize = 2_000;
/// The delay that random latencies alone can cause, in addition to a tenth of the baseline's duration.
const JITTER: Span = Span::ms(100);

/// The effect of a fault, ordered from the mildest to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SpotOutcome {
    NoHarm,
    /// A customer is served later than without the fault, or is declined.
    Late,
    /// The run did not end within the step limit, or reached a line of code that is not simulated.
    NotJudged,
    /// Somebody waits for ever, or has given up.
    Stuck,
    /// A law is broken, and the damage is worse than a delay: a double charge, for example.
    Harm,
}

impl SpotOutcome {
    /// Returns the outcome of a run that breaks `law`.
    pub fn of_breach(law: Law) -> SpotOutcome {
        if law.costs_only_time() { SpotOutcome::Stuck } else { SpotOutcome::Harm }
    }

    /// Returns the worst harm of a finished run with its law, or `None` if the run is unharmed.
    pub fn harm_of(run: &Timeline) -> Option<(SpotOutcome, Option<Law>)> {
        let law = certainly_broken(run).min_by_key(|law| law.costs_only_time());
        let is_stuck = run.is_stuck() || is_given_up(run);
        let is_harmed = (law.is_some() || is_stuck) && !is_beyond_the_model(run, law);
        is_harmed.then(|| (law.map_or(SpotOutcome::Stuck, SpotOutcome::of_breach), law))
    }

    pub fn hurts(self) -> bool {
        self >= SpotOutcome::Stuck
    }
}

impl Baseline {
    /// Judges `struck`, a finished run with `fault`. Also returns the most serious law that is broken there but not in
    /// the baseline.
    pub fn judge(&self, fault: SpotFault, struck: &Timeline) -> (SpotOutcome, Option<Law>) {
        let known = self.run.broken();
        let added =
            certainly_broken(struck).filter(|law| known.iter().all(|(other, _)| other != law));
        let law = added.min_by_key(|law| law.costs_only_time());
        let outcome = match law {
            _ if is_beyond_the_model(struck, law) => return (SpotOutcome::NotJudged, None),
            // A customer who has paid only waits, as long as a restart would still help.
            Some(law)
                if fault == SpotFault::CrashForGood
                    && let Some(loss) = for_good(law) =>
            {
                let is_lost = loss.is_broken(&struck.world().score(), || true);
                if is_lost { SpotOutcome::Harm } else { SpotOutcome::Stuck }
            }
            Some(law) => SpotOutcome::of_breach(law),
            None if !struck.is_quiet() => SpotOutcome::NotJudged,
            None if struck.is_unsettled() && !self.run.is_unsettled() => SpotOutcome::Stuck,
            None if is_given_up(struck) && !is_given_up(&self.run) => SpotOutcome::Stuck,
            None if fault == SpotFault::SecondRequest => SpotOutcome::NoHarm,
            None if self.lateness(struck).is_some() || self.is_declined_in(struck) => {
                SpotOutcome::Late
            }
            None => SpotOutcome::NoHarm,
        };
        (outcome, law)
    }

    /// Tells whether `struck` declines more requests than the baseline does.
    pub fn is_declined_in(&self, struck: &Timeline) -> bool {
        let [usual, own] = [&self.run, struck].map(|run| {
            let payments = run.world().books().payments;
            payments.iter().filter(|payment| payment.settlement == Settlement::Declined).count()
        });
        own > usual
    }

    /// Returns how much later than the baseline `struck` has its last booking or answer. Returns `None` if random
    /// latencies could explain the difference.
    pub fn lateness(&self, struck: &Timeline) -> Option<Span> {
        let [usual, own] = [&self.run, struck].map(|run| {
            let last = run.index().news().iter().rfind(|(_, news)| *news >= News::Money);
            run.index().time(last.map_or(0, |(step, _)| *step as usize))
        });
        Some(own.minus(usual)).filter(|later| *later > JITTER + Span::us(usual.as_us() / 10))
    }
}

/// Returns whether a finished run has broken a law, or has left a customer waiting for ever.
pub(super) fn is_harmed(run: &Timeline) -> bool {
    SpotOutcome::harm_of(run).is_some()
}

/// Returns whether the worst harm of `struck` is the work of its faults: `faultless` ends otherwise.
pub(super) fn has_own_harm(struck: &Timeline, faultless: &Timeline) -> bool {
    is_harmed(struck) && SpotOutcome::harm_of(struck) != SpotOutcome::harm_of(faultless)
}

/// Returns whether a run ends with an unanswered customer, and has no law about its end that would judge this.
fn is_given_up(run: &Timeline) -> bool {
    run.world().laws().iter().all(|law| !law.is_of_the_end)
        && run.has_unanswered_customer()
        && run.is_quiet()
}

fn certainly_broken(run: &Timeline) -> impl Iterator<Item = Law> {
    run.broken().into_iter().map(|(law, _)| law).filter(|law| !run.gap_precedes(*law))
}

/// Returns whether code that is not simulated leaves a run without a verdict. `law` is one that it certainly breaks.
fn is_beyond_the_model(run: &Timeline, law: Option<Law>) -> bool {
    law.is_none() && run.index().broken_at(Law::EVERY_LINE_IS_SIMULATED).is_some()
        || wallet::refusal(run.world().world()).is_some()
}
