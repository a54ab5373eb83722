//! Judges a proposed fix: plays the lesson's faults under it, and then lets the search attack it.
//!
//! Exactly the chosen setup is searched. A `SearchPlan` would switch other cures off, and warn of listed mistakes.
//! `docs/search.md` lists the ways in which a wrong fix could pass, and what prevents each.

mod faults;
mod free_play;
mod laws;
mod plan;
mod ruling;
mod trial;

use faultline_protocols::ledger::Law;

use crate::catalog::Setup;
use crate::replay::{self, interference};
use crate::{Script, Timeline};

pub use free_play::patience;
#[doc(hidden)]
pub use laws::{one_by_one, paid};
pub(crate) use plan::allowed;
pub(crate) use ruling::{Breach, Conclusion, Doubt};
pub use ruling::{Grade, Ruling};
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

impl Grade {
    /// Returns whether showing this grade needs the trial's counterexample, because `same`, the lesson's run under the
    /// fix, does not show the failure.
    pub fn needs_attack(self, same: &Timeline) -> bool {
        self == Grade::Broken || self == Grade::Fails && same.broken().is_empty()
    }
}
