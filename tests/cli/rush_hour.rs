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
    assert!(stdout(&output).contains("With the change, none among these."));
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
