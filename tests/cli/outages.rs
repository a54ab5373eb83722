//! `faultline explore` tells an outage that blocks a payment from one that loses it.

use serde_json::Value;

use crate::common::command::{json, run, run_script, said, stdout};

fn explore(arguments: &str) -> Value {
    json(&run(&["explore", "--json"].into_iter().chain(arguments.split(' ')).collect::<Vec<_>>()))
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

/// Returns the faults in the row with this verdict, if there is one.
fn row<'r>(report: &'r Value, verdict: &str) -> &'r str {
    let mut rows = report["laws"].as_array().expect("rows").iter();
    rows.find(|row| row["verdict"] == verdict).map_or("", |row| text(&row["faults"]))
}

#[test]
#[ignore = "thorough"]
fn a_database_that_is_down_until_everybody_gives_up_loses_the_payment() {
    let output = run(&["explore", "checkout/webhooks", "--json"]);
    assert_eq!(output.status.code(), Some(1));
    let report = json(&output);
    assert_eq!(report["verdict"], "lost");
    assert_eq!(report["law"], "a_paid_order_is_shipped_or_refunded");
    let summary = text(&report["summary"]);
    assert!(summary.starts_with("Money can be lost for good: 1 crash of database"), "{summary}");
    assert_eq!(row(&report, "lost"), "by 1 crash of database");
    assert!(!row(&report, "blocked").contains("database"), "{report}");

    let back =
        text(&report["losing"]).replace("\nexpect", "\nrestart database\nplay until quiet\nexpect");
    let played = json(&run_script(&["--json"], back.as_bytes()));
    assert_eq!(played["expectations"][0]["met"], true, "{back}");
}

#[test]
#[ignore = "thorough"]
fn no_outage_loses_the_payment_of_a_shop_that_reconciles() {
    let output = run(&["explore", "checkout/ask-and-reconcile", "--json"]);
    let report = json(&output);
    assert_eq!((output.status.code(), row(&report, "lost")), (Some(0), ""), "{report}");
}

#[test]
fn a_lost_top_up_exits_with_1_and_a_blocked_one_with_0() {
    for (stalls, code) in [("max-stalled=0", 1), ("max-stalled=1", 0)] {
        let line = "explore queue/bullmq --set top-ups=1 --victim bullmq --max-crashes 1 --set";
        let output = run(&Vec::from_iter(line.split(' ').chain([stalls])));
        assert_eq!(output.status.code(), Some(code), "{}", said(&output));
    }
}

#[test]
fn reconciliation_catches_up_after_an_outage_of_days() {
    let shop = "run checkout/ask-and-reconcile\nset customer closes-tab\nset payment at-once\n\
        at 0s submit order 42\nwhen phone pays cut provider -> shop-a\nwhen phone pays cut provider -> shop-b";
    for outage in ["crash database", "pause database", "crash provider", "cut database -> job"] {
        let end = |length| {
            let script = format!("{shop}\nat 30s {outage} {length}\nplay until quiet\n");
            run_script(&[], script.as_bytes())
        };
        let (back, never_back) = (end("100h"), end(""));
        assert_eq!(back.status.code(), Some(0), "{}", said(&back));
        assert!(stdout(&back).contains("! ships"), "{}", said(&back));
        // The job tries for ever, and yet the run has an end.
        assert_eq!(never_back.status.code(), Some(1), "{}", said(&never_back));
    }
}

#[test]
fn a_top_up_that_the_queue_has_given_up_is_neither_blocked_nor_safe() {
    let impatient = "queue/bullmq --set top-ups=1 --set max-stalled=0";
    let report = explore(impatient);
    assert!(text(&report["summary"]).starts_with("Not safe"), "{report}");
    let report = explore(&format!("{impatient} --victim bullmq --max-crashes 1"));
    assert_eq!([row(&report, "lost"), row(&report, "blocked")], ["by 1 crash of bullmq", ""]);

    // A job that may stall once only waits for the restart.
    let report = explore("queue/bullmq --set top-ups=1 --victim bullmq --max-crashes 1");
    assert_eq!([row(&report, "lost"), row(&report, "blocked")], ["", "by 1 crash of bullmq"]);
}

#[test]
fn a_gateway_that_gives_up_loses_no_money_but_needs_a_person() {
    let report = explore("commit/two-phase");
    assert!(row(&report, "lost").is_empty() && row(&report, "blocked").contains("transfers"));
    assert!(report["notes"].to_string().contains("A person must then check"), "{report}");
}

#[test]
fn a_law_has_one_verdict_and_it_is_that_of_the_headline() {
    for (protocol, verdict, otherwise) in [
        (
            "commit/two-phase",
            "blocked",
            "otherwise it holds under 1 fault (drop, duplicate, delay)",
        ),
        ("checkout/webhooks --set payment=at-once", "lost", "it also holds under 1 crash of job"),
        (
            "lock/redis --victim bank --max-crashes 1",
            "holds",
            "a request waits for the restart after 1 crash of bank",
        ),
    ] {
        let report = explore(protocol);
        let rows = report["laws"].as_array().expect("rows");
        let about_the_end = rows.iter().find(|row| row["otherwise"].is_string()).expect("a row");
        assert_eq!(rows.iter().filter(|row| row["law"] == about_the_end["law"]).count(), 1);
        assert_eq!(about_the_end["verdict"], verdict, "{report}");
        assert!(text(&about_the_end["otherwise"]).contains(otherwise), "{about_the_end}");
    }
}

#[test]
#[ignore = "thorough"]
fn no_law_is_said_to_hold_beside_a_run_that_breaks_it() {
    let report = explore("commit/three-phase");
    let mut rows = report["laws"].as_array().expect("rows").iter();
    let money = rows.find(|row| row["law"] == "money_is_conserved").expect("its row");
    assert_eq!(money["verdict"], "broken");
    assert!(text(&money["faults"]).starts_with("with 2 cuts"), "{money}");
}
