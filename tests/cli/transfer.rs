//! The answers about somebody's transfer.
//!
//! The first line of each program in `tests/data/transfers/` has its right verdict, and the check that gives it.

use std::fs;

use faultline_tiers::is_thorough;
use serde_json::{Value, json};

use crate::common::command::{json, run, run_script, run_with_input, said, stderr, stdout};

const EXAMPLE: &str = "examples/transfer.py";

fn explore(name: &str, options: &[&str]) -> Value {
    let file = format!("tests/data/transfers/{name}.py");
    json(&run(&[&["explore", &file, "--json"], options].concat()))
}

#[test]
fn every_program_gets_the_verdict_in_its_first_line() {
    let quick = ["declines-all", "fixed-key", "no-undo", "undo-swallowed", "bad-default-argument"];
    let mut wrong = Vec::new();
    for file in fs::read_dir("tests/data/transfers").unwrap().flatten() {
        let file_name = file.file_name().display().to_string();
        let Some(name) = file_name.strip_suffix(".py") else { continue };
        if !is_thorough() && !quick.contains(&name) {
            continue;
        }
        let report = explore(name, &[]);
        let mut checks = report["checks"].as_array().unwrap().iter();
        let failed = checks.find(|check| check["verdict"] != "holds");
        let check = failed.and_then(|check| check["check"].as_str()).unwrap_or_default();
        let label = format!("# {} {check}", report["verdict"].as_str().unwrap());
        if fs::read_to_string(file.path()).unwrap().lines().next() != Some(label.trim_end()) {
            wrong.push(format!("{name} {label}: {}", report["summary"]));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

/// Checks the exit codes in a folder's `expected.tsv`: of `explore` for a program, and of the given commands for SQL and for scripts.
fn assert_exit_codes(folder: &str, [for_sql, for_scripts]: [&str; 2]) {
    let table = fs::read_to_string(format!("tests/data/faults/{folder}/expected.tsv")).unwrap();
    for (file, codes) in table.lines().map(|line| line.split_once('\t').unwrap()) {
        let command = match file.rsplit('.').next() {
            Some("py") => "explore",
            Some("sql") => for_sql,
            _ => for_scripts,
        };
        let output = run(&[command, &format!("tests/data/faults/{folder}/{file}")]);
        let code = output.status.code().unwrap().to_string();
        assert!(codes.split(',').any(|allowed| allowed == code), "{file}: {}", said(&output));
    }
}

#[test]
#[ignore = "thorough"]
fn inputs_that_were_misjudged_get_their_exit_codes() {
    assert_exit_codes("verdicts", ["run"; 2]);
    assert_exit_codes("reports", ["why"; 2]);
    assert_exit_codes("single", ["explore", "run"]);
}

#[test]
#[ignore = "thorough"]
fn inputs_that_passed_by_mistake_get_their_exit_codes() {
    let (table, mut wrong) = (include_str!("../data/faults/passes/expected.tsv"), Vec::new());
    for row in table.lines() {
        let [file, arguments, code] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let arguments = arguments.replace(file, &format!("tests/data/faults/passes/{file}"));
        let output = run(&arguments.split(' ').collect::<Vec<_>>());
        if output.status.code() != code.parse().ok() {
            wrong.push(format!("{arguments}: {}", said(&output)));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

#[test]
#[ignore = "thorough"]
fn ordinary_code_loads_and_gets_its_exit_code() {
    assert_exit_codes("ordinary", ["explore", "run"]);
}

/// Explores a program that fails. Returns what it says, after checking that the run which it prints fails too.
fn failure_of(file: &str) -> String {
    let found = run(&["explore", &format!("tests/data/faults/{file}.py")]);
    assert_eq!(found.status.code(), Some(1), "{}", said(&found));
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1), "{}", said(&found));
    stdout(&found)
}

#[test]
fn a_second_transfer_meets_what_the_first_has_left() {
    assert!(
        failure_of("verdicts/flag-in-memory")
            .contains("Transfer 8: Bob is paid, and Alice pays nothing.")
    );
    assert!(
        failure_of("reports/undo-list-never-emptied")
            .contains("Transfer 7: Bob is paid, and Alice pays nothing.")
    );
}

#[test]
#[ignore = "thorough"]
fn an_outage_ends_just_when_the_program_gives_up() {
    assert!(
        failure_of("verdicts/backs-off-then-rolls-back").contains("line 21  south.rollback(id)")
    );
    assert!(failure_of("reports/refunds-after-eight-tries").contains("bank-south was down for "));
}

#[test]
fn a_shared_key_names_both_ids() {
    let report = json(&run(&["explore", "tests/data/faults/reports/key-cut-short.py", "--json"]));
    assert_eq!(report["summary"], "Transfers 1 and 10 share a key.");
}

#[test]
#[ignore = "thorough"]
fn a_failure_in_a_series_says_what_came_before() {
    for (name, words) in [
        ("bad-counter-in-memory", "Your process restarted in between"),
        (
            "bad-leaking-pool",
            "It returns False, and changes Alice’s balance by 0.00 and Bob’s by 0.00. A bank had refused",
        ),
    ] {
        let advice = explore(name, &[])["advice"].to_string();
        assert!(advice.contains(words), "{advice}");
    }
}

#[test]
fn lines_that_end_in_cr_keep_their_code() {
    assert!(failure_of("reports/lines-end-in-cr").contains("book(key=id)  times out"));
}

#[test]
#[ignore = "thorough"]
fn a_pass_states_its_bounds_and_that_a_refusal_is_final() {
    let notes = explore("saga", &[])["notes"].to_string();
    for words in ["200 time-outs", "a second transfer", "48 ids", "a refusal is final"] {
        assert!(notes.contains(words), "{notes}");
    }
}

#[test]
fn a_failure_shows_the_lines_of_a_run_that_can_be_played() {
    let report = explore("one-try-block", &[]);
    assert_eq!(report["summary"], "Alice pays, and Bob gets nothing.");
    let lines = report["lines"].as_array().unwrap();
    let code_with = |field: &str, value: Value| {
        lines.iter().find(|line| line[field] == value).and_then(|line| line["code"].as_str())
    };
    assert!(code_with("note", json!("times out")).unwrap().ends_with(".commit(id)"));
    assert_eq!(code_with("blamed", json!(true)), Some("south.rollback(id)"));
    assert_eq!(code_with("code", json!("return True")), None);

    let found = run(&["explore", EXAMPLE]);
    assert_eq!(found.status.code(), Some(1));
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1));
}

#[test]
#[ignore = "thorough"]
fn the_cost_shows_that_waiting_keeps_an_account_locked() {
    let [aborts, waits] =
        ["two-phase", "two-phase-that-waits"].map(|name| explore(name, &[])["cost"].take());
    let seconds = |cost: &Value| cost["locked_in_outage_us"].as_u64().unwrap() / 1_000_000;
    assert_eq!([&aborts["messages"], &aborts["writes"], &aborts["log_writes"]], [8, 5, 1]);
    assert_eq!([&waits["messages"], &waits["writes"], &waits["log_writes"]], [8, 4, 0]);
    assert_eq!([seconds(&aborts), seconds(&waits)], [3, 30]);
}

#[test]
fn an_error_names_its_line_even_if_a_retry_hides_it() {
    let summary = explore("hidden-name-error", &[])["summary"].to_string();
    assert!(summary.contains("Line 10: NameError") && summary.contains("time"), "{summary}");
}

#[test]
fn a_limit_or_a_forbidden_call_is_no_pass() {
    assert_eq!(explore("saga", &["--max-states", "50"])["verdict"], "unfinished");
    let report = explore("saga", &["--set", "calls=two-phase"]);
    assert_eq!(report["verdict"], "cannot-tell");
    assert!(report["summary"].to_string().contains("debit"), "{report}");
}

#[test]
fn an_ordinary_search_of_the_protocol_reports_a_forbidden_call() {
    let output = run(&["explore", "commit/python", "--set", "calls=two-phase"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stdout(&output).contains("Cannot tell: line"), "{}", said(&output));
}

#[test]
fn options_that_do_not_apply_are_refused_by_name() {
    for (command, option, name) in [
        ("explore", "--python", "--python"),
        ("run", "--python", "--python"),
        ("why", "--python", "--python"),
        ("explore", "--faults=3", "--faults"),
        ("explore", "--max-cuts=1", "--max-cuts"),
        ("explore", "--set=refuses=south", "--set refuses"),
        ("explore", "--set=transfers=2", "--set transfers"),
    ] {
        let output = run(&[command, EXAMPLE, option]);
        assert_eq!(output.status.code(), Some(2), "{option}");
        assert!(stderr(&output).contains(name), "{}", said(&output));
    }
}

#[test]
fn run_plays_without_faults_and_why_explains_the_failing_check() {
    assert_eq!(run(&["run", EXAMPLE]).status.code(), Some(0));
    for (file, words) in
        [(EXAMPLE, "bank-south"), ("tests/data/transfers/declines-all.py", "for no reason")]
    {
        let output = run(&["why", file]);
        assert_eq!(output.status.code(), Some(1), "{file}");
        assert!(stdout(&output).contains(words), "{}", said(&output));
    }
}

#[test]
fn a_decline_for_no_reason_also_fails_the_run_that_shows_it() {
    let found = run(&["explore", "tests/data/transfers/declines-all.py"]);
    assert!(stdout(&found).starts_with("# The transfer is declined for no reason."));
    let [played, explained] =
        ["run", "why"].map(|command| run_with_input(&[command, "-"], &found.stdout));
    for output in [&found, &played, &explained] {
        assert_eq!(output.status.code(), Some(1), "{}", said(output));
    }
    assert!(stdout(&explained).contains("Line 3 returned False"), "{}", said(&explained));
}

#[test]
fn a_declined_transfer_is_called_charged_only_if_its_payer_is() {
    let credited = "tests/data/faults/reports/declined-and-credited.script";
    for (script, lang, right, wrong) in [
        (credited, "en", "declined, but Bob is credited", "charged"),
        (credited, "zh", "已拒绝，却给 Bob 入了账", "却扣了款"),
        ("the-saga-that-gave-up", "en", "declined, but Bob is credited", "charged"),
        ("declined-and-done", "en", "declined, but charged", "is credited"),
    ] {
        let told = stdout(&run(&["why", script, "--lang", lang]));
        assert!(told.contains(right) && !told.contains(wrong), "{told}");
    }
}
