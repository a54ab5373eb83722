//! Judges a proposed fix: the attack of its mistake decides whether it is refuted, and wider searches find its conditions.
//!
//! A `SearchPlan` would switch other cures off, and warn of listed mistakes, so the searches are planned here.
//! `docs/search.md` lists the ways in which a wrong fix could pass, and what prevents each.

mod attack;
mod faults;
mod laws;
mod plan;
mod ruling;
mod trial;
mod wider;

use faultline_arenas::ledger::Law;
use faultline_kernel::Span;

use crate::catalog::Setup;
use crate::explore::{Bounds, SearchOptions, Way, at_the_start};
use crate::replay::{self, interference};
use crate::{Script, Timeline};

pub use attack::{FlawedSetup, MistakeAttack};
pub use laws::{one_by_one, paid};
pub(crate) use plan::allowed;
pub use ruling::{Breach, FurtherHarm, FurtherSearch, Grade, Ruling};
pub(crate) use ruling::{Conclusion, Doubt};
pub use trial::Trial;

/// Plays the faults of a lesson under another setup, to the end. An endless run stops at a step limit.
pub fn same_run(lesson: &Script, setup: &Setup) -> Timeline {
    let original = lesson.play().timeline;
    replay::played_out(&original, &interference::list(&original, original.len()), setup.clone()).0
}

/// Plays the lesson's faults under `setup`. Returns the run at the step that breaks `goal`, or else at its end.
pub fn same_run_up_to(goal: Law, lesson: &Script, setup: &Setup) -> Timeline {
    let mut run = same_run(lesson, setup);
    run.seek(run.len());
    if let Some((_, step)) = run.broken().into_iter().find(|(law, _)| *law == goal) {
        run.seek(step as usize);
    }
    run
}

/// Returns the time from a customer's first request to the last retry. No fix can settle a payment in time if a fault
/// lasts longer.
pub fn patience(setup: &Setup) -> Span {
    let from = at_the_start(setup, Way::Timed { faults: 0 });
    let bounds = Bounds { within: Span::LONGEST, ..Bounds::timed(1) };
    SearchOptions::FAULTS_END.deadline(&from, &bounds).unwrap_or(Span::LONGEST)
}

impl Grade {
    /// Returns whether showing this grade needs the trial's counterexample, because `same`, the lesson's run under the
    /// fix, does not show the failure.
    pub fn needs_attack(self, same: &Timeline) -> bool {
        self == Grade::Broken || self == Grade::Fails && same.broken().is_empty()
    }
}
