//! The browser computes what the command line does.

use faultline_checker::Checker;
use faultline_checker::specs::TwoPhase;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::common;

/// `usize` has 32 bits here and 64 natively.
#[wasm_bindgen_test]
fn random_runs_end_in_the_same_worlds_as_natively() {
    assert_eq!(common::thousand_seeds().to_string(), common::THOUSAND_SEEDS);
}

#[wasm_bindgen_test]
fn the_checker_counts_the_same_states_as_natively() {
    let report = Checker::new(TwoPhase::new(5)).run();
    assert!(report.holds());
    assert_eq!((report.statistics.distinct, report.statistics.generated), (8_832, 58_146));
}

#[wasm_bindgen_test]
fn searches_find_the_same_runs_as_natively() {
    let all = [common::explored::redis::CASES, common::explored::commit::CASES];
    for case in all.into_iter().flatten().filter(|case| case.counts.0 < 12_000) {
        // These tests do not load the interpreter.
        if !case.protocol.contains("python") {
            assert_eq!(common::explored::difference(case), None);
        }
    }
}
