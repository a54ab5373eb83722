//! `explore --faults-end` checks settlement under faults that end in time.

use serde_json::Value;

use crate::common::command::{json, run, run_script, run_with_input, stderr};

fn search(line: &str) -> Value {
    let line = format!("explore {line} --faults-end --at-once --json");
    json(&run(&line.split(' ').collect::<Vec<_>>()))
}

#[test]
fn a_coordinator_that_restarts_blocks_nothing_and_the_answer_states_the_bound() {
    let report = search("commit/two-phase --max-crashes 1");
    assert_eq!(
        report["summary"],
        "The money is safe under 1 crash (ending within the first 20 s)."
    );
    assert!(report["laws"].as_array().unwrap().iter().all(|law| law["verdict"] == "holds"));
    assert!(report["notes"].to_string().contains("customer’s last retry"));
    assert_eq!(report["blocking"], Value::Null);
}

#[test]
fn the_run_that_is_shown_keeps_its_restart() {
    let report = search("commit/xa --set recovery=none --max-crashes 1");
    assert_eq!(report["law"], "every_transfer_is_settled");
    let replay = json(&run_script(&["--json"], report["script"].as_str().unwrap().as_bytes()));
    assert_eq!(replay["expectations"][0]["met"], true);
    let is_restart = |step: &&Value| step["action"].as_str().unwrap().starts_with("restart");
    let restart = replay["steps"].as_array().unwrap().iter().find(is_restart).unwrap();
    assert!(restart["time_us"].as_u64() < report["faults_end_us"].as_u64());
}

#[test]
fn a_pause_may_still_outlast_the_lease() {
    let report =
        search("lock/redis --set fencing=off --max-pauses 1 --law an_order_is_charged_once");
    assert_eq!(report["verdict"], "broken");
}

#[test]
fn no_fault_outlasts_the_last_retry_and_the_answer_warns_if_a_time_out_does() {
    let report = search("lock/redis --set lease=300s --max-duplicates 1");
    assert_eq!(report["faults_end_us"], 110_000_000);
    assert!(report["notes"].to_string().contains("no fault outlasts the longest time-out"));
}

#[test]
fn a_fault_of_the_script_ends_too_within_the_retries_that_are_left() {
    let script = b"run commit/two-phase\ncrash transfers\nsubmit transfer 7\nplay until 100s";
    let arguments = ["explore", "--from", "-", "--faults", "0", "--faults-end", "--json"];
    let report = json(&run_with_input(&arguments, script));
    assert_eq!(report["faults_end_us"], 10_000_000);
    assert_eq!(report["verdict"], "holds");
}

#[test]
fn searches_that_cannot_assume_it_refuse_it() {
    for other in [
        &["lock/redis", "--asynchronous"][..],
        &["lock/redis", "--random=9"],
        &["examples/wallet.sql"],
    ] {
        let output = run(&[&["explore", "--faults-end"], other].concat());
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains("--faults-end"));
    }
}

#[test]
fn after_the_last_retry_no_fault_can_be_tried() {
    let script = b"run commit/two-phase\ncrash transfers\nsubmit transfer 7\nplay until 111s";
    let output = run_with_input(&["explore", "--from", "-", "--faults-end"], script);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("no time is left"));
}
