//! A log lacks the application's logic, so it is not called safe until that is added.

use super::sql::{cells, verdicts, with_file};
use crate::common::command::{json, run_with_input, stdout};

const LOG: &str = include_str!("../data/sql/pasted/django.sql");

fn warnings(name: &str, sql: &str) -> Vec<String> {
    let cell = cells(&with_file("explore", name, sql, &["--json"])).remove(0);
    let warnings = cell["warnings"].as_array().unwrap().iter();
    warnings
        .map(|warning| format!("{} {}", warning["kind"].as_str().unwrap(), warning["line"]))
        .collect()
}

#[test]
#[ignore = "thorough"]
fn a_log_of_a_lost_update_is_in_doubt_until_it_has_its_arithmetic() {
    let log = LOG.split("-- run:").next().unwrap();
    for sql in [LOG, log] {
        assert_eq!(warnings("log.sql", sql), ["unused_read 6", "logged_value 7"]);
        let answer = with_file("explore", "log.sql", sql, &[]);
        let text = stdout(&answer);
        assert!(
            text.contains("not tested: see below") && !text.to_lowercase().contains("safe"),
            "{text}"
        );
    }
    let kept = log.replace(" FROM ", " INTO :id, :balance FROM ");
    assert_eq!(warnings("log.sql", &kept), ["unused_read 6", "logged_value 7"]);

    let computed = kept.replacen("'20.00'", ":balance - 80", 1);
    assert!(warnings("log.sql", &computed).is_empty());
    assert_eq!(with_file("explore", "log.sql", computed, &[]).status.code(), Some(1));
}

#[test]
fn a_race_that_was_not_tested_fails_the_build() {
    let ask = |command, flags: &[&str]| with_file(command, "untested.sql", LOG, flags);
    for command in ["explore", "why"] {
        let (text, report) = (ask(command, &[]), ask(command, &["--json"]));
        assert_eq!([text.status.code(), report.status.code()], [Some(2); 2], "{command}");
        assert!(stdout(&text).starts_with("Not tested"), "{}", stdout(&text));
        assert_eq!(json(&report)["verdict"], "not_tested", "{command}");
        for answer in [stdout(&text), stdout(&report)] {
            assert!(
                answer.contains("Only the SQL as written") && !answer.contains("Every order"),
                "{answer}"
            );
        }
    }
    let grid = ask("explore", &["--json"]);
    assert_eq!(verdicts(&grid), ["not_tested"; 3], "the log’s `::` leaves MySQL out");

    let script = cells(&grid)[0]["script"].as_str().unwrap().to_owned();
    let arguments = ["explore", "--from", "-", "--faults", "0", "--json"];
    let onward = run_with_input(&arguments, script.as_bytes());
    assert_eq!((onward.status.code(), &json(&onward)["verdict"]), (Some(2), &"not_tested".into()));
}

#[test]
fn a_race_that_is_found_counts_although_a_read_is_unused() {
    let sql = "CREATE TABLE items (id INT PRIMARY KEY, stock INT);
        INSERT INTO items VALUES (1, 5);
        -- transaction: buy()
        BEGIN;
        SELECT id FROM items;
        SELECT stock INTO :stock FROM items WHERE id = 1;
        UPDATE items SET stock = :stock - 1 WHERE id = 1;
        COMMIT;";
    let grid =
        with_file("explore", "found-anyway.sql", sql, &["--set", "engine=postgres", "--json"]);
    assert_eq!(verdicts(&grid), ["broken", "not_tested", "not_tested"]);
    assert_eq!(grid.status.code(), Some(1));
}

#[test]
fn why_does_not_pass_a_single_call_which_has_nothing_to_race_with() {
    let sql = "CREATE TABLE t (v INT); INSERT INTO t VALUES (0);
        -- transaction: add()
        UPDATE t SET v = v + 1;
        -- run: add()";
    let why = with_file("why", "single-call.sql", sql, &[]);
    assert!(why.status.code() == Some(2) && stdout(&why).starts_with("No verdict"), "{why:?}");
}

#[test]
fn a_logged_decrement_and_its_reload_need_no_warning() {
    let setup = LOG.split("(0.000)").next().unwrap();
    let log = "prisma:query UPDATE accounts SET balance = (balance - 5)\nprisma:query SELECT * FROM accounts";
    assert!(warnings("decrement.sql", &format!("{setup}{log}")).is_empty());
}

#[test]
fn a_variable_that_nothing_uses_is_no_logic() {
    let sql = "CREATE TABLE items (id INT PRIMARY KEY, stock INT);
        INSERT INTO items VALUES (1, 5);
        -- transaction: buy()
        SELECT stock INTO :stock FROM items WHERE id = 1;
        UPDATE items SET stock = 4 WHERE id = 1;";
    assert_eq!(warnings("kept.sql", sql), ["unused_read 4"]);
    for used in [
        sql.replace("= 4", "= :stock - 1"),
        sql.replace(":stock", ":had").replace("= 4", "= had - 1"),
        sql.replace("UPDATE", "IF :stock < 5 THEN RETURN; END IF; UPDATE"),
    ] {
        assert!(warnings("kept.sql", &used).is_empty(), "{used}");
    }
}

#[test]
fn columns_for_mysql_say_what_quoted_names_need() {
    let quoted = LOG
        .split("-- run:")
        .next()
        .unwrap()
        .replace(" FROM ", " INTO :id, :balance FROM ")
        .replacen("'20.00'", ":balance - 80", 1);
    let names_the_mode = |sql: &str, engine: &str| {
        stdout(&with_file("explore", "quoted.sql", sql, &["--set", engine])).contains("ANSI_QUOTES")
    };
    assert!(names_the_mode(&quoted, "engine=mysql"));
    assert!(!names_the_mode(&quoted, "engine=postgres"));
    assert!(!names_the_mode(&quoted.replace('"', "`"), "engine=mysql"));
}
