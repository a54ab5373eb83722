//! `faultline run --fixes`.

use crate::common::command::{json, run, run_script, stderr, stdout};

const LESSON: &str = "\
run lock/redis
set fencing off
set ask-again 25s
at 0s submit order 42
when worker-a acquires pause worker-a 40s
play until quiet
goal an_order_is_charged_once Alice pays once.
attack 1 pause of worker-a
fix[lease] A longer lease
zh 延长租约
with set lease 45s
answer broken
because A pause can outlast any lease.
fix A token
with set fencing on
answer holds
";

#[test]
fn each_fix_is_printed_with_its_diff_and_its_answer() {
    let output = run_script(&["--fixes"], LESSON.as_bytes());
    let text = stdout(&output);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    for piece in [
        "Alice pays once.",
        "1. A longer lease [broken]",
        "ex=45",
        "any lease.",
        "2. A token [holds]",
    ] {
        assert!(text.contains(piece), "{piece}: {text}");
    }
}

#[test]
fn the_json_has_a_script_that_breaks_the_wrong_fix() {
    let report = json(&run_script(&["--fixes", "--json", "--lang", "zh"], LESSON.as_bytes()));
    let (lease, token) = (&report["fixes"][0], &report["fixes"][1]);
    assert!(
        lease["name"] == "lease" && lease["title"] == "延长租约" && lease["met"] == true,
        "{lease}"
    );
    assert!(token["answer"] == "holds" && token["script"].is_null(), "{token}");
    let script = lease["script"].as_str().unwrap();
    assert!(script.contains("set lease 45s"), "{script}");
    assert_eq!(run_script(&[], script.as_bytes()).status.code(), Some(1));
}

#[test]
fn an_answer_that_is_not_met_fails_but_says_nothing_of_a_harder_attack() {
    let too_weak = LESSON
        .replace("attack 1 pause of worker-a", "attack 0")
        .replace("answer broken", "answer fails");
    let output = run_script(&["--fixes"], too_weak.as_bytes());
    assert_eq!(output.status.code(), Some(1));
    assert!(stderr(&output).contains("'answer fails' is not met for “A longer lease”"));
    let harder = run_script(&["--fixes", "--harder"], too_weak.as_bytes());
    assert_eq!(harder.status.code(), Some(0));
    assert!(stdout(&harder).contains("A longer lease [broken]"));
}

#[test]
fn a_script_without_fixes_and_options_that_do_not_fit_are_refused() {
    for (options, why) in [
        (&["--fixes"][..], "offers no fixes"),
        (&["--harder"], "--fixes"),
        (&["--fixes", "--cured"], "cannot be used with"),
        (&["--fixes", "--svg"], "cannot be used with"),
    ] {
        let output = run(&[&["run", "slow-work"], options].concat());
        assert!(output.status.code() == Some(2) && stderr(&output).contains(why), "{options:?}");
    }
}

#[test]
fn explore_says_that_the_key_makes_up_for_fencing() {
    let text =
        stdout(&run(&["explore", "lock/redis", "--set", "fencing=off", "--set", "key=per-order"]));
    assert!(
        text.contains("“key per-order” makes up for “fencing off”")
            && !text.contains("known mistake"),
        "{text}"
    );
}

#[test]
fn explore_answers_for_the_chosen_setup_before_it_turns_other_cures_off() {
    let text = stdout(&run(&[
        "explore",
        "lock/redisson",
        "--set",
        "watchdog=off",
        "--law",
        "an_order_is_charged_once",
    ]));
    assert!(text.starts_with("# With your settings the search finds nothing, but "), "{text}");
}
