//! The recovery job under faults that end. A crash for good blocks every 2PC.

use faultline_engine::explore::{
    Bounds, Fault, Faults, Outcome, Question, SearchOptions, at_the_start, explore_with,
};
use faultline_protocols::ledger::Law;

use crate::common::setup;

/// Lists the laws that the first bad run breaks. If there is none, every run was followed to its end.
fn broken_if_faults_end(recovery: &str, bounds: Bounds) -> Vec<Law> {
    let setup = setup("xa", &[("recovery", recovery)], 1);
    let from = at_the_start(&setup, bounds.way);
    let bounds = Bounds { within: Bounds::outlasting(&setup), ..bounds };
    let question = Question::new(bounds, from.world().laws());
    let mut search = explore_with(&from, &question, SearchOptions::FAULTS_END).raising_limits();
    while search.go_on() {}
    match search.answer().outcome {
        Outcome::Broken(found) => found.laws,
        outcome => {
            assert_eq!((outcome, search.cut_off().runs()), (Outcome::Holds, 0));
            Vec::new()
        }
    }
}

#[test]
fn without_the_job_a_crash_leaves_a_bank_in_doubt_even_after_the_restart() {
    let crash = Bounds { faults: Faults::NONE.with(Fault::Crash, 1), ..Bounds::timed(1) };
    assert_eq!(broken_if_faults_end("none", crash), [Law::EVERY_TRANSFER_IS_SETTLED]);
}

#[test]
fn a_job_that_ends_running_transactions_is_no_cure() {
    assert!(
        broken_if_faults_end("ends-all", Bounds::timed(1)).contains(&Law::A_TRANSFER_IS_ATOMIC)
    );
}

#[test]
#[ignore = "thorough"]
fn the_job_settles_every_transfer_under_any_two_faults_that_end() {
    assert_eq!(
        broken_if_faults_end("skips-running", Bounds { any_time: true, ..Bounds::timed(2) }),
        []
    );
}
