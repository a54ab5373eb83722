//! SQL that looks safe only because of an assumption, or because a part of it never takes effect.

use std::fs;

use serde_json::json;

use super::sql::{MYSQL, cells, recipe, verdicts, with_file};
use crate::common::command::{json, run_script, stdout};

fn file(name: &str) -> String {
    fs::read_to_string(format!("tests/data/sql/seemingly-safe/{name}.sql")).unwrap()
}

/// Returns MySQL's verdict at its default level.
fn in_mysql(name: &str, sql: &str, more: &[&str]) -> String {
    verdicts(&with_file("explore", name, sql, &[&MYSQL[..], &["--json"], more].concat())).remove(0)
}

/// Lists an engine's warnings at read committed, such as `idle_write line 8`. The grid and the cell must print each.
fn warnings(name: &str, sql: &str, engine: &str) -> Vec<String> {
    let engine = format!("engine={engine}");
    let cell = ["--set", &engine, "--set", "isolation=read-committed", "--json"];
    let texts = [0, 4].map(|flags| stdout(&with_file("explore", name, sql, &cell[..flags])));
    let mut all = Vec::new();
    for warning in cells(&with_file("explore", name, sql, &cell))[0]["warnings"].as_array().unwrap()
    {
        assert!(
            texts.iter().all(|text| text.contains(warning["text"].as_str().unwrap())),
            "{texts:?}"
        );
        let place = |field| warning[field].as_u64().map(|number| format!(" {field} {number}"));
        let places: String = ["line", "call"].into_iter().filter_map(place).collect();
        all.push(format!("{}{places}", warning["kind"].as_str().unwrap()));
    }
    all
}

/// Makes a file whose calls run `body` in line 5, after a write that always takes effect.
fn with_body(body: &str) -> String {
    format!(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT, at TIMESTAMP NULL); CREATE TABLE log (n INT PRIMARY KEY);
        INSERT INTO t VALUES (1, 0, NOW());
        -- transaction: go(n)
        BEGIN; INSERT INTO log VALUES (:n);
        {body}
        COMMIT;
        -- run: go(1)
        -- run: go(2)
        -- never: negative
        SELECT * FROM t WHERE v < 0;"
    )
}

#[test]
fn both_calls_win_the_coupon_if_the_driver_counts_matched_rows() {
    let sql = file("matched-rows");
    for cell in
        cells(&with_file("explore", "coupon.sql", &sql, &["--set", "engine=mysql", "--json"]))
    {
        assert_eq!(cell["verdict"], "broken");
        assert_eq!(cell["row_counts"], json!({ "changed": "safe", "matched": "broken" }));
    }
    let found = with_file("explore", "coupon.sql", &sql, &MYSQL);
    assert!(stdout(&found).contains("depends on the driver"), "{}", stdout(&found));
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1));
    assert_eq!(in_mysql("coupon.sql", &sql, &["--set", "row-count=changed"]), "safe");
    assert_eq!(
        in_mysql("coupon.sql", &sql.replace("id = 1;", "id = 1 AND used = 0;"), &[]),
        "safe"
    );
}

#[test]
fn an_upsert_that_changes_nothing_looks_like_an_insert_to_such_a_driver() {
    let with = |write| file("matched-rows").replace("UPDATE c SET used = 1 WHERE id = 1", write);
    let upsert = with("INSERT INTO c VALUES (2, 1, NULL) ON DUPLICATE KEY UPDATE used = 1");
    assert_eq!(in_mysql("upsert.sql", &upsert, &[]), "broken");
    assert_eq!(
        in_mysql("upsert.sql", &with("INSERT IGNORE INTO c VALUES (2, 1, NULL)"), &[]),
        "safe"
    );
}

#[test]
fn both_counts_are_tried_when_a_fault_repeats_a_call() {
    let sql = with_body("UPDATE t SET v = 1 WHERE id = :n; IF ROW_COUNT() = 1 THEN INSERT INTO log VALUES (:n); END IF;")
        .replace("n INT PRIMARY KEY", "n INT")
        .replace("go(2)", "go(2) declined")
        .replace("BEGIN; INSERT INTO log VALUES (:n);", "BEGIN;")
        .replace("* FROM t WHERE v < 0", "COUNT(*) FROM log HAVING COUNT(*) > 1");
    assert_eq!(in_mysql("repeated.sql", &sql, &[]), "safe");
    assert_eq!(in_mysql("repeated.sql", &sql, &["--max-drops", "1"]), "broken");
}

#[test]
fn a_variable_of_mysql_keeps_its_value_without_a_row_and_takes_no_two_rows() {
    let sql = file("variable-keeps-value");
    assert_eq!(in_mysql("kept.sql", &sql, &[]), "broken");
    assert_eq!(in_mysql("kept.sql", &sql.replace('@', ":"), &[]), "safe");
    let two_rows = with_body("SELECT n INTO @last FROM log;");
    assert_eq!(warnings("kept.sql", &two_rows, "mysql"), ["error line 5", "untested_rule line 10"]);
}

#[test]
#[ignore = "thorough"]
fn what_never_takes_effect_is_named_although_another_write_commits() {
    for (name, expected, verdict) in [
        ("no-rows", &["untested_rule line 16", "idle_write line 8"][..], "Not tested"),
        ("always-fails", &["error_alone line 11"], "takes no effect"),
        ("never-called", &["unused_transaction line 13"], "takes no effect"),
    ] {
        assert_eq!(warnings("named.sql", &file(name), "postgres"), expected);
        let said =
            stdout(&with_file("explore", "named.sql", file(name), &["--set", "engine=postgres"]));
        assert!(said.lines().next().unwrap().contains(verdict), "{said}");
    }
}

#[test]
#[ignore = "thorough"]
fn a_write_takes_effect_only_if_it_changes_a_row_and_is_committed() {
    const UNTESTED: &str = "untested_rule line 10";
    let cases: [(&str, &[&str]); 9] = [
        ("UPDATE t SET v = 0;", &[UNTESTED, "idle_write line 5"]),
        ("UPDATE t SET at = NOW();", &[UNTESTED]),
        ("UPDATE t SET v = 1 WHERE id = :n;", &["idle_write line 5 call 2"]),
        ("UPDATE t SET v = 1; UPDATE t SET v = 2 WHERE id = 9;", &["idle_write line 5"]),
        ("IF :n = 9 THEN DELETE FROM t; END IF;", &[UNTESTED, "idle_write line 5"]),
        ("IF :n = 1 THEN DELETE FROM t; ELSE UPDATE t SET v = 1; END IF;", &[]),
        ("SAVEPOINT s; DELETE FROM t; ROLLBACK TO s;", &[UNTESTED, "idle_write line 5"]),
        ("COMMIT; BEGIN; DELETE FROM t; ROLLBACK; BEGIN;", &[UNTESTED, "idle_write line 5"]),
        ("INSERT INTO t (id) VALUES (:n);", &["error_alone line 5", "failing_call call 1"]),
    ];
    for (body, expected) in cases {
        for engine in ["postgres", "mysql"] {
            assert_eq!(
                warnings("effect.sql", &with_body(body), engine),
                expected,
                "{engine}: {body}"
            );
        }
    }
}

#[test]
fn a_key_that_stops_the_second_call_is_named_and_safe() {
    let sql = with_body("INSERT INTO t (id) VALUES (7);");
    let said = stdout(&with_file("explore", "key.sql", sql, &[]));
    assert!(said.starts_with("Safe") && said.contains("Line 5 can fail: ERROR 1062"), "{said}");
}

#[test]
fn a_search_that_ends_early_claims_nothing_about_every_order() {
    let refused = with_body("SELECT * FROM t WHERE at = NOW();");
    for (sql, flags) in [(recipe("for-update"), &["--max-states", "3"][..]), (refused, &[])] {
        let said = stdout(&with_file("explore", "early.sql", sql, flags));
        assert!(said.contains("Not every order"), "{said}");
        assert!(!said.contains("Every order") && !said.contains("never commits"), "{said}");
    }
}

#[test]
#[ignore = "thorough"]
fn why_explains_the_run_that_explore_finds() {
    for (name, flags) in
        [("why-one-order", &[][..]), ("matched-rows", &MYSQL), ("always-fails", &[])]
    {
        let ask =
            |command| with_file(command, "found.sql", file(name), &[flags, &["--json"]].concat());
        let cell =
            cells(&ask("explore")).into_iter().find(|cell| cell["verdict"] == "broken").unwrap();
        let of_script =
            with_file("why", "found.script", cell["script"].as_str().unwrap(), &["--json"]);
        let of_file = ask("why");
        assert_eq!(of_file.status.code(), Some(1), "{name}");
        assert_eq!(json(&of_file)["accounts"][0], json(&of_script)["accounts"][0], "{name}");
    }
}

#[test]
fn why_says_what_it_tried_if_no_law_is_broken() {
    let worker = fs::read_to_string("tests/data/workers/judged/unused-option.py").unwrap();
    for (name, text, flags, tried) in [
        ("tried.sql", recipe("for-update"), &[][..], "Every order of the statements was tried"),
        ("tried.sql", file("why-one-order"), &["--seed", "1"], "Only one run was played"),
        ("tried.py", worker, &[], "Only one run was played, without faults"),
    ] {
        for format in [&[][..], &["--json"]] {
            let output = with_file("why", name, &text, &[flags, format].concat());
            assert!(
                output.status.success() && stdout(&output).contains(tried),
                "{}",
                stdout(&output)
            );
        }
    }
}
