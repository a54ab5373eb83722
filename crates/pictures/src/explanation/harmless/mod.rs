//! Explains why a fault did no harm.
//!
//! A reason is read from the run, and counts only if a replay without it does harm. `guards` tries the protocol's
//! settings, `timing` the fault's length and moment, and `recovery` what the machines did about the fault.

mod guards;
mod recovery;
#[cfg(test)]
mod tests;
mod timing;
mod wording;

use faultline_arenas::settings::Setting;
use faultline_engine::explain::cures::{self, Harm};
use faultline_engine::explain::weak_spots::SpotOutcome;
use faultline_engine::words::Lang;
use faultline_engine::{News, RunFault, Timeline};
use faultline_lessons::mistakes::weaknesses::{harm_prevented, safeguards_off};

use super::Explanation;
use super::facts::RunFacts;
use crate::faults::ShownFault;

/// The latest step at which a run's last fault may come for reasons to be tried.
const MOST_STEPS: usize = 2_000;
/// The number of steps after the last fault within which a replay must do harm.
const MOST_REPLAYED: usize = 600;
/// The number of faults that are tried, from the last one back.
const MOST_FAULTS: usize = 3;

type ReasonCheck = fn(&HarmlessInquiry, &RunFault) -> Option<HarmlessReason>;

/// The checks for each reason, the most informative first.
const CHECKS: [ReasonCheck; 7] = [
    guards::refusal,
    timing::ended_in_time,
    guards::setting,
    timing::missed_the_moment,
    recovery::time_out,
    recovery::others_were_left,
    recovery::came_back,
];

/// A reason why a fault did no harm, confirmed by a replay.
#[derive(Clone, Debug, PartialEq)]
pub struct HarmlessReason {
    pub headline: String,
    /// The sentence that says what the replay changed, and what harm that did.
    pub proof: String,
    /// The settings that the replay changed, if it changed nothing else.
    pub mistakes: Vec<Setting>,
    /// The steps that show the reason. `proof` is attached to the first step.
    steps: Vec<usize>,
    /// A sentence that replaces the first step's default sentence, if that would miss the point.
    sentence: Option<String>,
}

/// The search for a [`HarmlessReason`], a few replays at a time.
pub struct HarmlessInquiry {
    /// The run, played to its end.
    run: Timeline,
    lang: Lang,
    faults: Vec<RunFault>,
    /// The safeguards that have not been switched off yet, each alone. `None` once they were tried together, too.
    untried: Option<Vec<Setting>>,
    /// The best-ranked harm that a setting has prevented, by `Harm::rank`.
    prevented: Option<Harm>,
    checks_done: usize,
    pub reason: Option<HarmlessReason>,
}

impl HarmlessInquiry {
    /// Begins the search. Returns `None` unless the run has had a fault, and has ended well at its playhead.
    #[inline(never)]
    pub fn begin(shown: &Timeline, lang: Lang) -> Option<HarmlessInquiry> {
        if shown.is_unsettled() || shown.has_unanswered_customer() {
            return None;
        }
        let run = cures::unharmed_end(shown)?;
        let is_to_come =
            |(step, news): &(u32, News)| *step as usize > shown.position() && *news >= News::Fault;
        if !run.is_quiet() || run.is_unsettled() || run.index().news().iter().any(is_to_come) {
            return None;
        }
        let mut faults = RunFault::all(&run);
        let is_short = faults.last()?.step <= MOST_STEPS;
        faults.reverse();
        faults.truncate(if is_short { MOST_FAULTS } else { 0 });
        Some(HarmlessInquiry {
            untried: Some(safeguards_off(run.setup())),
            run,
            lang,
            faults,
            prevented: None,
            checks_done: 0,
            reason: None,
        })
    }

    pub fn is_done(&self) -> bool {
        self.reason.is_some() || self.checks_done == CHECKS.len() * self.faults.len()
    }

    /// Tries one more setting or reason.
    #[inline(never)]
    pub fn go_on(&mut self) {
        if let Some(setting) = self.untried.as_mut().and_then(Vec::pop) {
            let harms = harm_prevented(&self.run, vec![setting]).into_iter();
            self.prevented =
                harms.chain(self.prevented.take()).min_by_key(|harm| harm.rank(self.run.setup()));
        } else if self.untried.take().is_some() && self.prevented.is_none() {
            let off = safeguards_off(self.run.setup());
            self.prevented = cures::harm_prevented_together(&self.run, off);
        } else if !self.is_done() {
            let (nth, count) = (self.checks_done, self.faults.len());
            self.reason = CHECKS[nth / count](self, &self.faults[nth % count]).map(|reason| {
                let headline = self.facts().as_sentence(&reason.headline);
                HarmlessReason { headline, proof: self.run.renamed(&reason.proof), ..reason }
            });
            self.checks_done += 1;
        }
    }
}

impl HarmlessReason {
    fn new(headline: String, proof: String, steps: Vec<usize>) -> HarmlessReason {
        HarmlessReason { headline, proof, mistakes: Vec::new(), steps, sentence: None }
    }
}

impl Explanation {
    /// Explains why the faults up to the playhead did no harm. Returns `None` if there is no fault, or there is damage.
    #[inline(never)]
    pub fn of_harmless(run: &Timeline, lang: Lang) -> Option<Explanation> {
        let mut faults: Vec<_> = ShownFault::up_to(run, run.position()).collect();
        faults.retain(|fault| !fault.is_repair());
        if faults.is_empty() || !run.broken().is_empty() {
            return None;
        }
        let mut inquiry = HarmlessInquiry::begin(run, lang);
        while let Some(open) = inquiry.as_mut().filter(|inquiry| !inquiry.is_done()) {
            open.go_on();
        }
        Some(wording::explanation(&RunFacts::new(run, lang), &faults, inquiry))
    }
}

/// Returns whether a finished replay has done damage. Being stuck does not count.
fn is_damaged(replay: &Timeline) -> bool {
    matches!(SpotOutcome::harm_of(replay), Some((SpotOutcome::Harm, _)))
        && replay.first_damage(replay.len()).is_some()
}

/// Finds the step that ends a fault: its repair, or the arrival of the message that it delays.
fn end_of(run: &Timeline, fault: &RunFault) -> Option<usize> {
    let Some(repair) = fault.made.instructions.last()?.inverse() else {
        return Some(run.index().messages()[fault.message(run)? as usize].ended?.0 as usize);
    };
    let repair = repair.resolve(run.world()).ok()?;
    (fault.strikes + 1..=run.len()).find(|step| run.branch().log()[step - 1].step.action == repair)
}
