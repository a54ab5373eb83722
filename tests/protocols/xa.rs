//! The recovery job under faults that end. A crash for good blocks every 2PC.

use faultline_arenas::ledger::Law;
use faultline_engine::explore::{Bounds, Fault, Faults};

use crate::common::explored::broken_if_faults_end;
use crate::common::setup;

fn broken_with(recovery: &str, bounds: Bounds) -> Vec<Law> {
    broken_if_faults_end(&setup("xa", &[("recovery", recovery)], 1), bounds)
}

#[test]
fn without_the_job_a_crash_leaves_a_bank_in_doubt_even_after_the_restart() {
    let crash = Bounds { faults: Faults::NONE.with(Fault::Crash, 1), ..Bounds::timed(1) };
    assert_eq!(broken_with("none", crash), [Law::EVERY_TRANSFER_IS_SETTLED]);
}

#[test]
fn a_job_that_ends_running_transactions_is_no_cure() {
    assert!(broken_with("ends-all", Bounds::timed(1)).contains(&Law::A_TRANSFER_IS_ATOMIC));
}

#[test]
#[ignore = "thorough"]
fn the_job_settles_every_transfer_under_any_two_faults_that_end() {
    assert_eq!(broken_with("skips-running", Bounds { any_time: true, ..Bounds::timed(2) }), []);
}
