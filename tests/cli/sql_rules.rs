//! SQL with a `never` query: the rule adds a check, has to be put to the test, and may need no race.

use std::process::Output;

use super::sql::{MYSQL, cells, verdicts, with_file};
use crate::common::command::{json, run_script, run_with_input, stdout};

const LOST_UPDATE: &str = include_str!("../data/sql/defaults/lost-update.sql");
const LOGS_AN_ATTEMPT: &str = include_str!("../data/sql/defaults/right-logs-an-attempt.sql");
const IDLE_UPDATE: &str = include_str!("../data/sql/defaults/idle-update.sql");
const ONE_SEEN_TABLE: &str = include_str!("../data/sql/defaults/one-seen-table.sql");
const BILL_PAID_AGAIN: &str = include_str!("../data/sql/defaults/bill-paid-again.sql");

const POSTGRES: [&str; 3] = ["--set=engine=postgres", "--set=isolation=repeatable-read", "--json"];

fn in_postgres(name: &str, sql: &str) -> String {
    verdicts(&with_file("explore", name, sql, &POSTGRES)).remove(0)
}

fn search_from(script: &str) -> Output {
    run_with_input(&["explore", "--from", "-", "--faults=0", "--json"], script.as_bytes())
}

fn first_line(command: &str, name: &str, sql: &str) -> String {
    let output = with_file(command, name, sql, &[]);
    assert_eq!(output.status.code(), Some(1));
    stdout(&output).lines().next().unwrap().to_owned()
}

#[test]
fn paying_150_out_of_100_is_broken_although_the_rule_holds() {
    let found = with_file("explore", "rules-lost.sql", LOST_UPDATE, &MYSQL);
    assert_eq!(found.status.code(), Some(1));
    assert!(stdout(&found).contains("decide alone, add --set serial-check=auto"));
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1));
    assert!(first_line("why", "rules-lost.sql", LOST_UPDATE).contains("writes over"));

    let alone = with_file("explore", "rules-lost.sql", LOST_UPDATE, &["--set=serial-check=auto"]);
    assert_eq!(alone.status.code(), Some(0));
    assert!(stdout(&alone).contains("queries decide alone (serial-check=auto)"));
}

#[test]
fn in_a_script_the_rules_decide_alone() {
    let calls = "at 0s submit payment 1\nat 0s submit payment 2\nplay until quiet";
    let exit_code = |setting: &str| {
        let script = format!("run wallet/sql\n{setting}\n{calls}\nprogram\n{LOST_UPDATE}");
        run_script(&[], script.as_bytes()).status.code()
    };
    assert_eq!([exit_code(""), exit_code("set serial-check always")], [Some(0), Some(1)]);
}

#[test]
fn an_aborted_call_is_compared_as_far_as_it_committed() {
    let output = with_file("explore", "rules-attempt.sql", LOGS_AN_ATTEMPT, &["--json"]);
    assert_eq!(verdicts(&output), ["safe", "safe_retry", "safe_retry", "safe", "safe", "safe"]);
}

#[test]
fn the_victim_of_a_deadlock_is_compared_as_far_as_it_committed() {
    let sql = "CREATE TABLE t (id INT PRIMARY KEY, n INT); CREATE TABLE log (id INT PRIMARY KEY);
        INSERT INTO t VALUES (1, 0), (2, 0);
        -- transaction: move(a, b)
        INSERT INTO log VALUES (:a);
        BEGIN; UPDATE t SET n = n - :a WHERE id = :a; UPDATE t SET n = n + :a WHERE id = :b; COMMIT;
        -- run: move(1, 2)
        -- run: move(2, 1)";
    let output = with_file("explore", "rules-victim.sql", sql, &[&MYSQL[..], &["--json"]].concat());
    assert_eq!(verdicts(&output), ["safe_deadlock"]);
}

#[test]
fn what_an_aborted_call_has_committed_must_not_be_lost() {
    // `add` fails in its last transaction in both runs. In the second, the other call overwrites its increment.
    let script = "run wallet/sql
        set isolation repeatable-read
        set serial-check always
        at 0s submit payment 1
        at 0s submit payment 2
        play 2 steps
        TURNS
        play until quiet
        program
        CREATE TABLE t (id INT PRIMARY KEY, n INT); CREATE TABLE log (id INT PRIMARY KEY);
        INSERT INTO t VALUES (1, 0), (2, 0);
        -- transaction: add()
        INSERT INTO log VALUES (1);
        UPDATE t SET n = n + 1 WHERE id = 1;
        BEGIN; SELECT n INTO :n FROM t WHERE id = 2; UPDATE t SET n = 1 WHERE id = 2; COMMIT;
        -- transaction: overwrite()
        SELECT n INTO :n FROM t WHERE id = 1;
        BEGIN; UPDATE t SET n = :n + 10 WHERE id = 1; UPDATE t SET n = 2 WHERE id = 2; COMMIT;
        -- run: add()
        -- run: overwrite()";
    let played = |order: &str| {
        let turn = |app| format!("fire app-{app} next\nplay 2 steps\n");
        let turns: String = order.chars().map(turn).collect();
        let output = run_script(&[], script.replace("TURNS", &turns).as_bytes());
        assert!(stdout(&output).contains("40001"), "{}", stdout(&output));
        output.status.code()
    };
    assert_eq!(played("aaaaabbbba"), Some(0));
    assert_eq!(played("baaaaabbba"), Some(1));
}

#[test]
fn a_rule_whose_columns_never_change_is_not_tested() {
    let output = with_file("explore", "rules-idle.sql", IDLE_UPDATE, &["--json"]);
    assert_eq!((output.status.code(), &json(&output)["verdict"]), (Some(2), &"not_tested".into()));
    let cell = &cells(&output)[0];
    assert_eq!(cell["warnings"][0]["kind"], "untested_rule");
    assert_eq!(with_file("why", "rules-idle.sql", IDLE_UPDATE, &[]).status.code(), Some(2));
    let script = cell["script"].as_str().unwrap();
    let searched = search_from(script);
    assert_eq!(json(&searched)["verdict"], "not_tested");
}

#[test]
fn only_a_committed_change_of_what_a_rule_reads_puts_it_to_the_test() {
    let negative = "SELECT * FROM t WHERE v < 0";
    let orphan = "SELECT id FROM t WHERE EXISTS (SELECT * FROM other WHERE other.id = t.w + 5)";
    for (write, rule, verdict) in [
        ("UPDATE t SET v = v + 1;", negative, "safe_retry"),
        ("UPDATE t SET w = w + 1;", negative, "not_tested"),
        ("UPDATE t SET w = w + 1, v = v * 2;", negative, "not_tested"),
        ("UPDATE t SET v = v + 1; ROLLBACK; BEGIN;", negative, "not_tested"),
        ("INSERT INTO t VALUES (:n + 1, 0, 0);", negative, "safe"),
        ("DELETE FROM t;", negative, "safe_retry"),
        ("UPDATE t SET w = w + 1;", orphan, "safe_retry"),
        ("UPDATE t SET v = v + 1;", orphan, "not_tested"),
        ("IF :n > 2 THEN INSERT INTO other VALUES (9); END IF;", "SELECT * FROM other", "safe"),
        ("", "SELECT * FROM other", "not_tested"),
    ] {
        let sql = format!(
            "CREATE TABLE t (id INT PRIMARY KEY, v INT, w INT); INSERT INTO t VALUES (1, 0, 0);
            CREATE TABLE other (id INT PRIMARY KEY); CREATE TABLE log (id INT PRIMARY KEY);
            -- transaction: go(n)
            BEGIN; {write} INSERT INTO log VALUES (:n); COMMIT;
            -- run: go(1)
            -- run: go(2)
            -- never: wrong
            {rule};"
        );
        assert_eq!(in_postgres("rules-reads.sql", &sql), verdict, "{write} {rule}");
    }
}

#[test]
fn calls_that_break_a_rule_one_after_another_need_no_race() {
    for (sql, order) in [
        (ONE_SEEN_TABLE, "consume('billing') → consume('shipping')"),
        (BILL_PAID_AGAIN, "pay_bill() #1 → pay_bill() #2"),
    ] {
        for command in ["explore", "why"] {
            let headline = first_line(command, "rules-serial.sql", sql);
            assert!(
                headline.starts_with("No race is needed") && headline.contains(order),
                "{headline}"
            );
        }
        let script = format!("run wallet/sql\nprogram\n{sql}");
        assert!(json(&search_from(&script))["summary"].as_str().unwrap().contains(order));
    }
}

#[test]
fn the_order_that_breaks_a_rule_need_not_be_that_of_the_file() {
    let sql = "CREATE TABLE t (id INT PRIMARY KEY, n INT); INSERT INTO t VALUES (1, 5);
        -- transaction: double()
        UPDATE t SET n = n * 2;
        -- transaction: take(amount)
        UPDATE t SET n = n - :amount;
        -- run: double()
        -- run: take(4)
        -- never: two
        SELECT * FROM t WHERE n = 2;";
    assert!(first_line("why", "rules-order.sql", sql).contains("take(4) → double()"));
    let alone = first_line("explore", "rules-order.sql", &sql.replace("take(4)", "take(3)"));
    assert!(alone.contains("take(3) breaks “two” all by itself"), "{alone}");
}

#[test]
fn a_rule_that_only_a_race_breaks_still_blames_the_race() {
    let sql = LOST_UPDATE.replace("= :balance -", "= balance -");
    assert!(first_line("explore", "rules-race.sql", &sql).starts_with("Broken in 3 of 6"));
    let report = json(&with_file("why", "rules-race.sql", &sql, &["--json"]));
    assert_eq!(report["accounts"].as_array().unwrap().len(), 1);
    assert_eq!(report["accounts"][0]["mistakes"][0]["name"], "check-then-act race");
}
