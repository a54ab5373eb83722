//! The rows that SQL leaves open, in the grid, the transcript and `why`.

use super::sql::{verdicts, with_file};
use crate::common::command::{run_script, said};

const TIE: &str = include_str!("../data/faults/passes/order-by-tie.sql");
const UNORDERED: &str = include_str!("../data/faults/passes/limit-without-order.sql");
const FIRST_CELL: [&str; 2] = ["--set=engine=postgres", "--set=isolation=read-committed"];

fn grid(name: &str, sql: &str) -> String {
    verdicts(&with_file("explore", name, sql, &["--json"])).join(" ")
}

fn first_cell(name: &str, sql: &str) -> String {
    verdicts(&with_file("explore", name, sql, &[FIRST_CELL[0], FIRST_CELL[1], "--json"])).concat()
}

#[test]
fn a_tie_oversells_until_a_key_ends_the_order() {
    assert_eq!(grid("tie.sql", TIE), "broken safe_retry safe_retry broken broken safe_deadlock");
    let total = TIE.replace("BY priority", "BY priority, warehouse");
    assert!(!grid("tie.sql", &total).contains("broken"));
}

#[test]
fn a_limit_without_an_order_is_open_in_postgresql_alone() {
    assert_eq!(grid("lots.sql", UNORDERED), "broken safe_retry safe_retry safe safe safe_deadlock");
}

#[test]
fn the_answer_names_the_row_in_both_languages() {
    for (command, lang, words) in [
        (
            "explore",
            "en",
            "In line 7, A takes stock (warehouse 'paris'), then B takes stock (warehouse 'paris').",
        ),
        ("why", "zh", "第 7 行：A 选中 stock (warehouse 'paris')"),
        ("why", "en", "app-b gets stock (warehouse 'paris')"),
        ("why", "en", "check-then-act race"),
        ("why", "zh", "app-b 拿到的是 stock (warehouse 'paris')"),
    ] {
        let more: &[&str] = if command == "why" { &["--lang", lang] } else { &[] };
        let answer = said(&with_file(command, "tie-told.sql", TIE, more));
        let unwrapped = answer.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(unwrapped.contains(words), "{answer}");
    }
}

#[test]
fn the_run_with_its_picks_plays_again() {
    let found = with_file("explore", "tie-run.sql", TIE, &FIRST_CELL);
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1), "{}", said(&found));
}

#[test]
fn a_row_that_does_harm_by_itself_needs_no_race() {
    let sql = TIE.replace("qty - 1", "qty - 2");
    let answer = said(&with_file("why", "tie-alone.sql", &sql, &[]));
    assert!(answer.contains("No race") && answer.contains("'paris'"), "{answer}");
}

const QUEUE: &str = "CREATE TABLE jobs (id INT PRIMARY KEY, worker INT NOT NULL);
INSERT INTO jobs VALUES (1, 0), (2, 0), (3, 0);
-- transaction: take(who)
BEGIN;
SELECT id INTO :id FROM jobs WHERE worker = 0 LIMIT 1 FOR UPDATE SKIP LOCKED;
UPDATE jobs SET worker = :who WHERE id = :id;
COMMIT;
-- run: take(1)
-- run: take(2)";

#[test]
fn a_serial_order_may_pick_any_row_but_cannot_give_one_job_to_two() {
    let verdict = |sql: &str| first_cell("queue.sql", sql);
    assert_eq!(verdict(QUEUE), "safe");
    assert_eq!(verdict(&QUEUE.replace(" SKIP LOCKED", "")), "safe");
    assert_eq!(verdict(&QUEUE.replace(" FOR UPDATE SKIP LOCKED", "")), "broken");
}

#[test]
fn a_report_may_return_any_row_of_a_tie() {
    let sql = "CREATE TABLE jobs (id INT PRIMARY KEY, worker INT NOT NULL);
INSERT INTO jobs VALUES (1, 0), (2, 0);
-- transaction: take
UPDATE jobs SET worker = 7 WHERE id = 2;
-- transaction: report
SELECT id FROM jobs WHERE worker = 0 LIMIT 1;
SELECT worker FROM jobs WHERE id = 2;
-- run: take()
-- run: report()";
    assert_eq!(first_cell("free-job.sql", sql), "broken");
    assert_eq!(first_cell("free-job.sql", &sql.replace("LIMIT", "ORDER BY id LIMIT")), "safe");
}
