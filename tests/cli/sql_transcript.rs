//! The statements of a broken order, in columns. `tests/fidelity` types them into real servers.

use super::sql::{MYSQL, cells, recipe, with_file};
use crate::common::command::{json, run, run_with_input, stdout};

const WAITS: &str = "tests/data/sql/transcripts/waits.sql";
const FOUR: &str = "tests/data/sql/transcripts/four-buyers.sql";
const POSTGRES: [&str; 2] = ["--set=engine=postgres", "--set=isolation=read-committed"];

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    parts.iter().fold(text, |rest, part| {
        rest.split_once(part).unwrap_or_else(|| panic!("no {part} in\n{text}")).1
    });
}

#[test]
fn the_grid_one_cell_and_why_show_who_waits_and_the_offending_row() {
    let cell = run(&["explore", WAITS, POSTGRES[0], POSTGRES[1]]);
    let piped = run_with_input(&["why", "-"], &cell.stdout);
    for output in [run(&["explore", WAITS]), run(&["why", WAITS]), cell, piped] {
        assert_eq!(output.status.code(), Some(1));
        let story = [
            "ISOLATION LEVEL READ COMMITTED;",
            "A: withdraw(80)",
            "B: withdraw(70)",
            "BEGIN;",
            "balance - 80",
            "-- 1 row affected",
            "balance - 70",
            "-- waits for A",
            "COMMIT;",
            "-- UPDATE stops waiting:",
            "-- 1 row affected",
            "COMMIT;",
            "-- id = 1, balance = -50",
            "Implicit transactions",
        ];
        assert_in_order(&stdout(&output), &story);
    }
}

#[test]
fn an_undisturbed_write_outside_a_transaction_is_shown_as_written() {
    let said = stdout(&run(&["explore", "tests/data/sql/transcripts/generated.sql"]));
    assert_eq!(said.matches("BEGIN;").count(), 1, "B reads within one of the four writes: {said}");
    assert!(!said.contains("INTO :"), "{said}");
    assert_in_order(&said, &["-- COUNT(*) = 0", "made = NOW()", "other = 2", "A UUID that"]);
}

#[test]
fn a_lost_update_is_shown_although_the_rule_holds() {
    for command in ["explore", "why"] {
        let output = run(&[command, "tests/data/sql/transcripts/lost-update.sql"]);
        assert_eq!(output.status.code(), Some(1));
        assert_in_order(
            &stdout(&output),
            &["100 - 80", "100 - 70", "No serial order gives", "amount 80"],
        );
    }
}

#[test]
#[ignore = "thorough"]
fn wide_letters_and_long_texts_keep_their_column() {
    let said = stdout(&run(&["why", FOUR])).replace("张三", "wide").replace("李四", "wide");
    let place = |text| said.lines().rev().find_map(|line| line.find(text)).unwrap();
    assert_eq!(place("D: buy('Bob')"), place("BEGIN TRANSACTION;"), "{said}");
    let report = json(&run(&["why", FOUR, "--json"]));
    let markdown = report["transcript"]["markdown"].as_str().unwrap();
    assert_in_order(
        markdown,
        &["| `A: buy('张三')` |", "`-- sold = 0`", "`` INSERT", "a \\| `b`,  c"],
    );
}

#[test]
fn json_has_the_steps_of_each_cell_in_which_something_goes_wrong() {
    let cells = cells(&run(&["explore", WAITS, "--json"]));
    let step = &cells[0]["transcript"]["steps"][3];
    assert_eq!((&step["call"], &step["result"][0]), (&2.into(), &"waits for A".into()));
    assert!(cells[1]["transcript"].to_string().contains("ERROR 40001"));
    assert!(cells[3]["transcript"].is_null());
}

#[test]
fn a_fault_stands_in_the_column_of_the_call_that_it_hits() {
    let flags = [&MYSQL[..], &["--faults", "1"]].concat();
    let said = stdout(&with_file("explore", "told.sql", recipe("unlock-after-commit"), &flags));
    assert_in_order(&said, &["Redis: locks", "is gone", "Redis: locks", "balance = -"]);
}
