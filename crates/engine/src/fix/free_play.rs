//! The rules for judging a fix outside a lesson: one temporary fault, and a limited amount of work.

use std::rc::Rc;

use faultline_kernel::Span;
use faultline_kernel::text::Said;
use faultline_protocols::ledger::Law;

use super::laws;
use super::plan::{Case, Search, start};
use crate::Timeline;
use crate::catalog::Setup;
use crate::explore::{Bounds, SearchOptions, Way, at_the_start};
use crate::script::fix_it::{AllowedFaults, Attack, FixIt, Goal};

/// The work after which one search gives up, measured in cached steps. This much work takes a few seconds.
pub(super) const MOST_WORK: u64 = 20_000_000;

/// Returns the time from a customer's first request to the last retry. No fix can settle a payment in time if a fault
/// lasts longer.
pub fn patience(setup: &Setup) -> Span {
    let from = at_the_start(setup, Way::Timed { faults: 0 });
    let bounds = Bounds { within: Span::LONGEST, ..Bounds::timed(1) };
    SearchOptions::FAULTS_END.deadline(&from, &bounds).unwrap_or(Span::LONGEST)
}

/// Builds a Fix it whose goal is to keep `law` under one fault of any kind except clock faults.
pub(super) fn exercise(law: Law) -> FixIt {
    let faults = AllowedFaults {
        most: 1,
        kinds: Bounds::timed(1).faults.kinds().collect(),
        victims: Vec::new(),
    };
    FixIt {
        replays_faults: false,
        goal: Goal { law, text: Said::default() },
        attack: Attack { faults, ..Attack::default() },
        remains: Vec::new(),
        fixes: Vec::new(),
    }
}

impl Case {
    /// Returns an extra starting point if the fix pays nobody because of the user's workload, as with an empty account.
    /// One setting that the fix has not changed is reset to its default, so that a payment goes through.
    pub(super) fn with_a_payment(&self) -> Option<Rc<Timeline>> {
        let pays = |setup: &Setup| laws::paid(&laws::one_by_one(setup)).contains(&true);
        if !self.is_free || pays(&self.setup) {
            return None;
        }
        let defaults = Setup::of(self.setup.entry).settings;
        let changed = self.setup.settings.changed().into_iter();
        let mut of_the_user = changed
            .filter(|setting| self.lesson.setup.settings.get(setting.name) == Some(setting.value));
        of_the_user.find_map(|setting| {
            let mut setup = self.setup.clone();
            setup.settings.set(setting.name, &defaults.get(setting.name)?.to_string()).ok()?;
            pays(&setup).then(|| start(&self.lesson, &self.fix_it, &setup))
        })
    }
}

impl Search {
    /// Makes every fault end. Where a payment has to be settled, faults end within half of the customer's patience,
    /// which leaves the other half for the recovery.
    pub(super) fn with_ending_faults(mut self) -> Search {
        self.options = SearchOptions::FAULTS_END;
        if self.question.laws.iter().all(|law| law.is_of_the_end) {
            let within = &mut self.question.bounds.within;
            *within = Span::us(patience(self.from.setup()).as_us() / 2).min(*within);
        }
        self
    }
}
