//! `faultline weak-spots`, and the windows that it must find.

use serde_json::Value;

use crate::common::command::{json, run, run_with_input, stderr, stdout};

fn arguments(line: &str) -> Vec<&str> {
    ["weak-spots"].into_iter().chain(line.split(' ')).collect()
}

fn map(line: &str) -> Value {
    json(&run(&arguments(&format!("{line} --json"))))["maps"][0].take()
}

/// Lists the windows that hurt a node: `harm after 4 to 6 of 12`.
fn windows(line: &str, node: &str) -> Vec<String> {
    let map = map(&format!("{line} --no-fixes"));
    let hurting = map["windows"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|window| window["node"] == node && !window["script"].is_null());
    let told = hurting.map(|window| {
        let (outcome, after) = (window["outcome"].as_str().unwrap(), &window["after"]);
        match (window["sending"].as_u64(), window["to"].as_str()) {
            (Some(sends), _) => format!("{outcome} after {}, sending {sends}", after[0]),
            (_, Some(to)) => format!("{outcome} after {}, to {to}", after[0]),
            _ => format!("{outcome} after {} to {} of {}", after[0], after[1], map["steps"]),
        }
    });
    told.collect()
}

fn fixes(line: &str) -> Vec<String> {
    let told = |fix: &Value| {
        ["title", "remark", "verdict"].map(|field| fix[field].as_str().unwrap()).join("|")
    };
    map(line)["fixes"].as_array().unwrap().iter().map(told).collect()
}

const UNFENCED: &str = "lock/redis --set fencing=off";

#[test]
fn a_pause_between_the_question_and_the_charge_charges_twice() {
    let with = |setting: &str| {
        windows(&format!("{UNFENCED} --set {setting} --fault pause-40s"), "worker-a")
    };
    assert_eq!(with("watchdog=off"), ["harm after 4 to 6 of 12"]);
    assert_eq!(with("watchdog=on"), ["harm after 4 to 6 of 12"]);
    assert_eq!(with("recheck=on"), ["harm after 7 to 8 of 14"]);
    assert!(with("fencing=on").is_empty() && with("key=per-order").is_empty());
}

#[test]
fn renewing_leaves_the_window_checking_shrinks_it_and_a_key_closes_it() {
    assert_eq!(
        fixes(&format!("{UNFENCED} --fault pause")),
        [
            "One idempotency key per order||closes this window · Holds: the search cannot break it.",
            "Fencing tokens||closes this window · Holds, but Redis must keep its locks and its counter.",
            "Check the lock again first||1.8 ms: smaller, but open · The search breaks it with a pause of 40 s: order charged twice.",
            "Renew the lease||still 2.0 s · Fails with a pause of 40 s: order charged twice.",
        ]
    );
    assert_eq!(
        fixes("lock/redis --fault pause")[0],
        "Without its fix|Fencing tokens: off|2.0 s: order charged twice"
    );
}

#[test]
#[ignore = "thorough"]
fn the_released_grades_follow_from_the_window_and_the_verdict() {
    let grades = |line: &str| {
        let fixes = map(line)["fixes"].as_array().unwrap().clone();
        Vec::from_iter(fixes.iter().map(|fix| fix["grade"].as_str().unwrap().to_owned()))
    };
    assert_eq!(grades("the-lock-that-expired"), ["moved", "open", "closed", "partial"]);
    assert_eq!(grades("the-clock-that-jumped"), ["open", "partial", "closed"]);
    assert_eq!(grades("commit/three-phase --fault cut-off-30s")[1], "closed");
}

#[test]
fn a_slow_wire_hurts_only_from_the_charge_on() {
    assert_eq!(
        windows(&format!("{UNFENCED} --fault slow-wire"), "worker-a"),
        ["harm after 7, to bank"]
    );
}

#[test]
fn a_crash_between_setnx_and_expire_leaves_the_lock_for_ever() {
    let line = format!("{UNFENCED} --set acquire=setnx-then-expire --fault crash-for-good");
    assert_eq!(windows(&line, "worker-a"), ["stuck after 2 to 3 of 14"]);
    assert!(
        stdout(&run(&arguments(&format!("{line} --no-fixes"))))
            .contains("stuck, and the lock still belongs to worker-a")
    );
}

#[test]
fn a_restart_with_a_new_key_charges_the_card_again() {
    assert_eq!(
        windows("commit/card --set key=per-attempt --fault crash-40s", "transfers"),
        ["harm after 2 to 4 of 9"]
    );
}

#[test]
fn a_dead_coordinator_blocks_until_one_commit_has_left() {
    assert_eq!(
        windows("commit/two-phase", "transfers"),
        [
            "stuck after 1 to 1 of 11",
            "stuck after 1, sending 1",
            "stuck after 2 to 5 of 11",
            "stuck after 5, sending 0",
            "stuck after 5, sending 1"
        ]
    );
    assert!(windows("commit/three-phase", "transfers").is_empty());
    assert_eq!(
        fixes("commit/two-phase")[..3],
        [
            "Restart the coordinator automatically||closes this window · Holds, but the machine must come back with its disk.",
            "Replicate the coordinator (Paxos Commit)||closes this window · Holds: the search cannot break it.",
            "Three-phase commit (3PC)||closes this window · Fails: a partition splits 3PC."
        ]
    );
}

#[test]
fn a_wallet_that_needs_no_fault_opens_on_the_second_request() {
    let map = map("wallet/check-then-debit --no-fixes");
    assert_eq!([&map["fault"], &map["without"]], ["second-request", "later_requests"]);
    assert_eq!(windows("wallet/check-then-debit", "app-b"), ["harm after 1 to 9 of 13"]);
    let played =
        run_with_input(&["run", "-"], map["windows"][0]["script"].as_str().unwrap().as_bytes());
    assert_eq!(played.status.code(), Some(1));
}

#[test]
fn a_lesson_is_mapped_without_its_faults_and_with_its_fixes() {
    assert_eq!(map("in-doubt-for-ever")["without"], "faults");
    assert_eq!(
        fixes("in-doubt-for-ever")[1],
        "Restart the coordinator automatically||closes this window · Holds, but the machine must come back with its disk."
    );
}

#[test]
fn a_phone_stops_ordering_whenever_the_second_click_comes() {
    assert!(windows("checkout/webhooks --fault second-request", "phone").is_empty());
}

#[test]
#[ignore = "thorough"]
fn a_crash_for_good_that_loses_a_payment_always_counts() {
    for (shop, code) in [("checkout/webhooks", 1), ("checkout/ask-and-reconcile", 0)] {
        let output = run(&arguments(&format!("{shop} --set payment=at-once --no-fixes")));
        assert_eq!(output.status.code(), Some(code), "{shop}");
    }
}

#[test]
fn being_stuck_after_a_crash_for_good_counts_only_when_it_is_asked_for() {
    for (line, code) in [
        ("commit/two-phase", 0),
        ("commit/two-phase --fault crash-for-good", 1),
        ("commit/debit-credit", 1),
        ("commit/two-phase --fault earthquake", 2),
        ("lock/scheduled --fault second-request", 3),
    ] {
        assert_eq!(
            run(&arguments(&format!("{line} --no-fixes"))).status.code(),
            Some(code),
            "{line}"
        );
    }
    assert!(
        stderr(&run(&arguments("lock/none --fault pause-soon"))).contains("pause-40s, crash-40s")
    );
}

#[test]
#[ignore = "thorough"]
fn a_run_without_an_end_is_not_judged() {
    let output = run(&arguments("agree/zab --set synchronise=off --fault lost-message"));
    assert_eq!(output.status.code(), Some(3));
    assert!(stdout(&output).contains("outcome unknown, as it still runs"));
}

#[test]
fn the_picture_has_the_window_and_the_fixes_in_plain_colours() {
    let svg = stdout(&run(&arguments(&format!("{UNFENCED} --fault pause --svg"))));
    assert!(svg.contains("window of 2.0 s") && svg.contains("smaller, but open"));
    assert!(svg.contains("stroke=\"#c43e0c\"") && !svg.contains("var("));
}

const REFUSED_SAGA: &str = "commit/saga --set order=credit-first --set funds=50";

#[test]
fn harm_without_any_fault_is_the_headline_and_the_fixes_are_judged_by_it() {
    let output = run(&arguments(&format!("{REFUSED_SAGA} --set bob=spends --fault crash")));
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(text.lines().nth(1), Some("Without any fault: Account overdrawn."));
    assert!(
        text.contains("No further harm found")
            && text.contains("Swap the two steps: cures this run"),
        "{text}"
    );
}

#[test]
fn a_fix_is_tried_on_a_payment_that_goes_through() {
    // Alice has too little, so once the debit comes first, no crash can split anything in this run.
    let rows = fixes(&format!("{REFUSED_SAGA} --set saga-log=in-memory --fault crash"));
    assert!(
        rows[1].contains("Swap the two steps")
            && rows[1].contains("The search breaks it with a crash of the orchestrator"),
        "{rows:?}"
    );
}

#[test]
#[ignore = "thorough"]
fn no_fix_is_credited_with_the_work_of_another() {
    let rows = fixes("lock/redisson --set watchdog=off --fault pause");
    assert!(rows[3].starts_with("Renew the lease|instead|still 2.0 s"), "{rows:?}");
}

#[test]
#[ignore = "thorough"]
fn another_harm_is_named_and_not_compared() {
    assert_eq!(
        fixes("double-spend --fault second-request")[2],
        "Write back the checked balance||1.3 s: update lost · Fails: update lost."
    );
    let script = "run lock/row\nset unique-key off\nset fencing off\nat 0s submit order 42\n\
        at 0s submit order 42\nplay until quiet\ncure set key per-order";
    let text = stdout(&run_with_input(&["weak-spots", "-", "--fault", "pause"], script.as_bytes()));
    assert!(text.contains("one per order: two workers hold the lock, without any fault"), "{text}");
}

#[test]
fn a_window_that_opens_between_two_steps_has_its_width() {
    let text = stdout(&run(&arguments("lock/scheduled --fault pause --no-fixes")));
    assert!(
        text.lines()
            .any(|line| line.starts_with("  X Pause worker-b") && line.ends_with("[10.0 s]")),
        "{text}"
    );
}

#[test]
fn a_delayed_message_and_a_machine_that_is_cut_off_are_mapped() {
    let late = map("the-try-that-came-late --no-fixes");
    let mine =
        late["windows"].as_array().unwrap().iter().find(|window| window["mine"] == true).unwrap();
    assert_eq!(
        [&late["fault"], &mine["outcome"], &mine["to"]],
        ["delayed-message-5s", "stuck", "bank-north"]
    );
    assert!(windows("commit/three-phase --fault cut-off-20s", "bank-south")[0].starts_with("harm"));
}

#[test]
fn an_isolation_level_is_offered_for_a_named_database() {
    assert!(
        fixes("wallet/read-check-write --fault second-request")[2]
            .contains("|Database: PostgreSQL|")
    );
}

#[test]
fn the_map_agrees_with_the_runs_that_it_marks() {
    let wallet = "wallet/guarded-update\nset reply-timeout 2s\nat 0s submit payment 1\nat 0s submit payment 2\nat 600ms pause app-a 5s";
    let harmless = "lock/redis\nset fencing off\nat 0s submit order 42\nat 1ms pause worker-a 40s";
    let queue = "queue/bullmq\nset max-stalled 0\nset top-ups 1\nat 0s submit top-ups";
    for (script, fault, words) in [
        (wallet, "pause-5s", "stuck, and the customer gets no answer"),
        (harmless, "mine", "charged twice"),
        (queue, "lost-message", "stuck, and top-up"),
    ] {
        let script = format!("run {script}\nplay until quiet");
        let output =
            run_with_input(&["weak-spots", "-", "--no-fixes", "--fault", fault], script.as_bytes());
        assert!(stdout(&output).contains(words), "{}", stdout(&output));
    }
}
