//! Files as people have them: a schema of one engine, the usual cures, and parts that cannot touch the race.

use std::fs;
use std::process::Output;

use super::sql::{cells, verdicts, with_file};
use crate::common::command::{json, run, said, stdout};

fn explore(name: &str, more: &[&str]) -> Output {
    run(&[&["explore", &format!("tests/data/sql/cures/{name}.sql")], more].concat())
}

#[test]
fn each_file_has_the_verdicts_of_its_engine() {
    const RACES: [&str; 3] = ["broken", "safe_retry", "safe_retry"];
    for (name, engine, expected) in [
        ("postgres-schema", "postgres", RACES),
        ("django-schema", "postgres", RACES),
        ("mysql-schema", "mysql", ["safe"; 3]),
        ("partial-unique", "postgres", ["safe_error"; 3]),
        ("lower-unique", "postgres", ["safe_error"; 3]),
        ("lock-table", "postgres", ["safe"; 3]),
        ("updated-at-trigger", "postgres", RACES),
        ("json-note", "postgres", RACES),
        ("demo-call-marked", "mysql", ["broken"; 3]),
        ("gbk", "mysql", ["safe"; 3]),
        ("emoji", "mysql", ["safe"; 3]),
    ] {
        let output = explore(name, &["--json"]);
        assert_eq!(verdicts(&output), expected, "{name}");
        assert!(cells(&output).iter().all(|cell| cell["engine"] == engine), "{name}");
        assert_eq!(output.status.code(), Some(i32::from(expected[0] == "broken")), "{name}");
    }
}

#[test]
fn the_engine_that_is_left_out_can_be_asked_for() {
    let output = explore("postgres-schema", &["--set", "isolation=repeatable-read"]);
    let note =
        "PostgreSQL’s `CREATE TYPE` in line 1. To run it all the same, add --set engine=mysql.";
    assert!(output.status.success() && stdout(&output).contains(note), "{}", said(&output));
    assert_eq!(
        verdicts(&explore("postgres-schema", &["--set", "engine=mysql", "--json"]))[1],
        "broken"
    );
}

#[test]
fn an_engine_that_cannot_read_the_file_is_named_with_the_reason() {
    for (name, reason) in [
        ("json-note", "MySQL is left out, as it does not accept PostgreSQL’s `JSONB` in line 3."),
        ("demo-call-marked", "PostgreSQL is left out, as "),
        ("../pg-dump", "MySQL is left out, as line "),
    ] {
        let answer = stdout(&explore(name, &[]));
        assert!(answer.contains(reason) && !answer.contains("all the same"), "{answer}");
    }
}

#[test]
fn a_slip_gets_no_verdict_and_a_whole_row_gets_its_own() {
    let code = |name: &str| explore(&format!("../slips/{name}"), &[]).status.code();
    let slips = ["missing-comma", "unknown-name", "wrong-type", "unknown-result"];
    assert_eq!((slips.map(code), code("whole-row")), ([Some(2); 4], Some(1)));
}

#[test]
fn other_spellings_of_mysql_run() {
    for name in ["at-at-autocommit", "set-from-query"] {
        assert_eq!(verdicts(&explore(name, &["--set", "engine=mysql", "--json"])), ["safe"; 3]);
    }
}

#[test]
fn the_answer_names_what_it_passed_over_and_what_to_do() {
    for (name, code, words) in [
        ("updated-at-trigger", 1, "(accounts.updated_at); code (FUNCTION touch, TRIGGER touch)"),
        ("json-note", 1, "nothing reads them: the values for history.note."),
        ("demo-call-marked", 1, "the example `CALL withdraw(10)` in line 11"),
        (
            "demo-call",
            2,
            "-- run: CALL withdraw(80);\n   12  -- SELECT * FROM accounts;\n   14  -- run: CALL withdraw(80);",
        ),
        ("with", 2, "between BEGIN and COMMIT"),
        ("row-security", 2, "policies do not bind the table’s owner"),
        ("not-tested", 2, "Not tested: "),
    ] {
        let output = explore(name, &[]);
        assert!(said(&output).contains(words), "{name}: {}", said(&output));
        assert_eq!(output.status.code(), Some(code), "{name}");
    }
}

#[test]
fn a_write_that_only_reports_the_damage_need_not_run() {
    let output = explore("cured-but-warned", &["--set", "engine=mysql"]);
    assert!(stdout(&output).starts_with("Safe: "), "{}", said(&output));
}

#[test]
fn a_long_chain_is_refused_for_its_length() {
    let chain = format!("id = 1{};", " OR id = 2".repeat(99));
    let sql = fs::read_to_string("tests/data/sql/cures/lock-table.sql").unwrap();
    let told = said(&with_file("explore", "chain.sql", sql.replace("id = 1;", &chain), &[]));
    assert!(
        told.contains("the limit is 160 words and signs") && told.contains("`IN (…)`"),
        "{told}"
    );
}

#[test]
fn a_set_of_classes_can_say_which_errors_a_worker_expects() {
    for test in [
        "Exception as error:\n        if isinstance(error, tuple(TRANSIENT))",
        "tuple(TRANSIENT):\n        if order",
    ] {
        let worker = format!(
            "import bank\nTRANSIENT = {{TimeoutError, ConnectionError}}\ndef pay(order):\n    try:\n        \
            bank.charge(order, key=f'order-{{order}}')\n    except {test}:\n            return False\n        raise\n"
        );
        let output = with_file("explore", "set-of-classes.py", worker, &[]);
        assert!(output.status.success(), "{}", said(&output));
    }
}

#[test]
#[ignore = "thorough"]
fn a_law_that_is_blocked_has_one_entry() {
    let worker = "import bank, redis\nclient = redis.Redis()\ndef pay(order):\n    \
        with client.lock(f'lock:{order}', timeout=30):\n        bank.charge(order, key=f'order-{order}')\n";
    let report = json(&with_file("explore", "blocked-once.py", worker, &["--json"]));
    let laws = report["laws"].as_array().unwrap().iter();
    assert_eq!(laws.filter(|law| law["law"] == "every_order_is_settled").count(), 1);
}
