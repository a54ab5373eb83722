//! `crash … sending N` is a crash like any other, at the step at which it strikes.

use std::process::Output;

use crate::common::command::{json, run, run_script, said, stdout};

fn with_file(command: &str, name: &str, more: &[&str]) -> Output {
    run(&[&[command, &format!("tests/data/crash-sending/{name}.script")], more].concat())
}

#[test]
fn one_that_never_strikes_has_tested_nothing() {
    let by_hand =
        b"run commit/two-phase\ncrash transfers sending 9\nsubmit transfer 7\nplay until quiet";
    for output in [with_file("run", "crash-that-never-came", &[]), run_script(&[], by_hand)] {
        let told = said(&output);
        assert_eq!(output.status.code(), Some(2), "{told}");
        assert!(told.contains("never happened") && told.contains("instruction earlier"), "{told}");
    }
}

#[test]
fn its_length_counts_from_the_crash() {
    let output = with_file("run", "crash-with-a-length", &["--json"]);
    assert_eq!(output.status.code(), Some(0));
    let steps = json(&output)["steps"].as_array().cloned().unwrap();
    let crash = &steps[steps[0]["strikes_at"].as_u64().unwrap() as usize - 1];
    let restart = steps.iter().find(|step| step["action"] == "restart transfers").unwrap();
    assert_eq!(restart["time_us"], crash["time_us"].as_u64().unwrap() + 2_000_000);
}

#[test]
fn it_is_shown_where_it_strikes_and_causes_nothing_earlier() {
    let steps = stdout(&with_file("run", "crash-blamed-too-early", &[]));
    assert!(
        steps.contains("! commits transfer 7  ! crashes before it sends to gateway"),
        "{steps}"
    );
    let why = stdout(&with_file("why", "crash-blamed-too-early", &[]));
    let (before, after) = why.split_once("It crashes before").expect(&why);
    assert!(!before.contains("step 2") && !before.contains("will crash"), "{why}");
    assert!(after.contains("Without this, the law is not broken."), "{why}");
}

#[test]
fn a_coordinator_that_crashes_after_its_first_commit_blocks_the_banks_that_only_wait() {
    let script = b"run commit/two-phase\nset banks 3\nset in-doubt wait\nat 0s submit transfer 7
        at 0s crash transfers sending 5\nplay until quiet
        expect bank-north applies\nexpect bank-south applies 0 times\nexpect every_transfer_is_settled broken";
    let report = json(&run_script(&["--json"], script));
    assert!(report["expectations"].as_array().unwrap().iter().all(|one| one["met"] == true));
}
