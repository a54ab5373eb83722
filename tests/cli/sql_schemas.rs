//! Schemas as tools write them, and the refusals of a file with several faults.

use std::process::Output;

use super::sql::{MYSQL, cells, verdicts, with_file};
use crate::common::command::{json, run, run_script, stderr, stdout};

fn explore(name: &str, more: &[&str]) -> Output {
    run(&[&["explore", &format!("tests/data/sql/{name}.sql")], more].concat())
}

#[test]
fn a_dump_is_answered_for_its_own_engine() {
    for (name, engine) in [("pg-dump", "postgres"), ("mysql-dump", "mysql")] {
        let output = explore(name, &["--json"]);
        assert_eq!(output.status.code(), Some(1));
        assert!(cells(&output).iter().all(|cell| cell["engine"] == engine));
        assert!(
            json(&output)["notes"]
                .to_string()
                .contains("Passed over in the setup: housekeeping (SET, ")
        );
    }
    assert!(stdout(&explore("pg-dump", &MYSQL)).contains("written for PostgreSQL"));
}

#[test]
fn the_run_of_a_dump_lists_what_was_passed_over_and_plays_again() {
    let found = explore("schemas/pg_dump", &["--set", "isolation=read-committed"]);
    assert!(
        stdout(&found)
            .contains("tables (audit.events, users); unread columns (accounts.risk, payouts.ip)")
    );
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1));
}

#[test]
fn an_unlogged_table_and_a_column_named_key_are_read() {
    for name in ["unlogged", "key-column"] {
        assert_eq!(explore(name, &["--set", "engine=postgres"]).status.code(), Some(1));
    }
}

#[test]
fn a_deferred_foreign_key_can_deadlock_at_commit() {
    let output = explore("schemas/deferred", &["--set", "engine=postgres", "--json"]);
    assert_eq!(verdicts(&output), ["safe_deadlock"; 3]);
}

#[test]
fn the_refusal_is_the_chosen_engines_or_else_both() {
    let [chosen, both] = [&MYSQL[..], &[]].map(|more| stderr(&explore("other-engine-error", more)));
    assert!(
        chosen.contains("Line 10: `accounts` has no column `balanse`")
            && !chosen.contains("IGNORE"),
        "{chosen}"
    );
    assert!(
        both.contains("Line 7: PostgreSQL has no") && both.matches("balanse").count() == 1,
        "{both}"
    );
}

#[test]
fn all_refusals_come_at_once_without_their_consequences() {
    let sql = "CREATE TABLE t (id INT PRIMARY KEY, v INT, rate FLOAT);
        CREATE RULE keep AS ON DELETE TO t DO INSTEAD NOTHING;
        -- transaction: pay
        SELECT rate * 2 INTO :rate FROM t;
        SELECT STDDEV(v) INTO :mean FROM t;
        IF SQRT(:mean) > :rate THEN
        UPDATE t SET v = :mean;
        END IF;
        -- run: pay()
        -- run: pay()
        -- never: negative
        SELECT * FROM t WHERE w < 0;";
    let said = stderr(&with_file("explore", "many-refusals.sql", sql, &[]));
    let lines: Vec<_> = said
        .lines()
        .filter_map(|line| line.trim().strip_prefix("Line ")?.split(':').next())
        .collect();
    assert_eq!(lines, ["1", "2", "5", "6", "12"], "{said}");
}

#[test]
fn a_variable_from_a_refused_column_adds_no_refusal() {
    let sql = "CREATE TABLE a (id INT PRIMARY KEY, n FLOAT);
        -- transaction: withdraw()
        SELECT n INTO :had FROM a WHERE id = 1;
        IF :had < 80 THEN RETURN; END IF;";
    let said = stderr(&with_file("explore", "float-variable.sql", sql, &[]));
    assert!(said.contains("`FLOAT` is not modelled") && !said.contains("Line 4"), "{said}");
}
