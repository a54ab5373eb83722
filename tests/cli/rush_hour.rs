//! `faultline rush-hour`.

use crate::common::command::{json, run, run_with_input, stderr, stdout};

const PAUSE: [&str; 6] =
    ["rush-hour", "the-lock-that-expired", "--rate", "2", "--fault", "at 20s pause worker-a 40s"];

#[test]
#[ignore = "thorough"]
fn a_harmed_customer_is_named_and_their_script_breaks_the_same_law() {
    let output = run(&[&PAUSE[..], &["--json"]].concat());
    assert_eq!(output.status.code(), Some(1));
    let broken = &json(&output)["rows"][0]["broken"][0];
    assert_eq!(broken["law"], "an_order_is_charged_once");
    let customer = broken["customers"][0].to_string();
    assert!(stdout(&run(&PAUSE)).contains(&format!("(--customer {customer})")));

    let script = run(&[&PAUSE[..], &["--customer", &customer]].concat());
    let played = run_with_input(&["run", "-"], &script.stdout);
    assert_eq!(played.status.code(), Some(1));
    assert!(stdout(&played).contains("an_order_is_charged_once           broken"));
}

#[test]
fn the_exit_code_is_that_of_the_fix() {
    let output = run(&[&PAUSE[..], &["--fix", "key=per-order"]].concat());
    assert_eq!(output.status.code(), Some(0));
    assert!(stdout(&output).contains("With the change, none of these is harmed."));
}

#[test]
fn what_it_cannot_run_is_refused() {
    for (arguments, why) in [
        (&["agree/raft"][..], "built-in protocols of Lock, Commit, Wallet and Checkout"),
        (&["lock/redis", "--loss", "90"], "from 0 to 30"),
        (&["lock/redis", "--customer", "0"], "the customers are 1 to 1000"),
    ] {
        let output = run(&[&["rush-hour"], arguments].concat());
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(why), "{}", stderr(&output));
    }
}

/// Runs ten customers, and returns the text and the first row of the JSON.
fn ten(arguments: &[&str]) -> (String, serde_json::Value) {
    let arguments = [&["rush-hour", "--rate=1", "--seconds=10"], arguments].concat();
    let report = json(&run(&[&arguments[..], &["--json"]].concat()));
    (stdout(&run(&arguments)), report["rows"][0].clone())
}

#[test]
fn those_who_wait_for_ever_count_in_the_waits_and_in_the_closing_sentence() {
    let crash = "--fault=at 2s when bank-south promises crash transfers";
    let (text, row) = ten(&["in-doubt-for-ever", crash, "--fix=restart=12s"]);
    assert!(text.contains("Over half wait for ever") && text.contains("99 % within"), "{text}");
    assert!(text.contains("money stays locked. 7 get no answer. With the change"), "{text}");
    assert!(row["p99_wait_us"].is_u64() && row["p99_wait_of_all_us"].is_null());
    assert_eq!(row["endless_waits"], 8);
}

#[test]
fn a_customer_who_is_charged_but_never_told_is_harmed() {
    let output =
        run(&["rush-hour", "two-rows-opposite-order", "--loss=10", "--rate=3", "--seconds=10"]);
    let text = stdout(&output);
    assert!(text.contains("22 of 30 customers: charged, but never told."), "{text}");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_fix_that_declines_everybody_says_so() {
    let crash = "--fault=at 0s crash bank-south 100s";
    let (text, _) = ten(&["commit/debit-credit", crash, "--fix=two-phase"]);
    assert!(text.ends_with("none of these is harmed. 10 are declined.\n"), "{text}");
}

#[test]
fn it_names_its_workload() {
    for (protocol, workload) in [
        ("the-lock-that-expired", "All go to worker-a first."),
        ("double-spend", "Each sends 2 requests within 10 s"),
        ("double-spend", "Each has 100.00, and asks for 150.00."),
        ("one-click-too-many", "nobody clicks twice"),
        ("the-job-that-ran-twice", "its own data, locks, failover and scheduled job"),
    ] {
        let (text, _) = ten(&[protocol]);
        assert!(text.contains(workload), "{text}");
    }
}
