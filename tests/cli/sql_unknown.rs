//! Two values are the same, different, or not known. No verdict rests on the last, and the answer names the column.

use std::fs;

use super::sql::with_file;
use crate::common::command::said;

const SAFE: (i32, &str) = (0, "");
const BROKEN: (i32, &str) = (1, "");

fn file(name: &str) -> String {
    fs::read_to_string(format!("tests/data/sql/unknown/{name}.sql")).unwrap()
}

/// Edits a file, and checks the exit code and some words of its answer at read committed.
#[track_caller]
fn check_in(engine: &str, name: &str, edits: &[(&str, &str)], (code, words): (i32, &str)) {
    let mut sql = file(name);
    for (old, new) in edits {
        assert!(sql.contains(old), "{old}");
        sql = sql.replace(old, new);
    }
    let flags = [&format!("--set=engine={engine}"), "--set=isolation=read-committed"];
    let own_name = format!("unknown-{:?}.sql", std::thread::current().id());
    let output = with_file("explore", &own_name, &sql, &flags);
    let answer = said(&output);
    assert!(output.status.code() == Some(code) && answer.contains(words), "{sql}\n{answer}");
}

#[track_caller]
fn check(name: &str, edits: &[(&str, &str)], expected: (i32, &str)) {
    check_in("postgres", name, edits, expected);
}

#[test]
fn a_number_from_the_highest_id_is_issued_twice_unless_the_table_is_locked() {
    for engine in ["postgres", "mysql"] {
        check_in(engine, "invoice-number", &[], (1, "invoices (id 3, number 'INV-2')"));
    }
    check("invoice-number", &[("BEGIN;", "BEGIN; LOCK TABLE invoices;")], SAFE);
}

#[test]
fn the_highest_id_need_not_be_the_calls_own() {
    let own_row =
        ("BEGIN;", "BEGIN; INSERT INTO invoices (number) VALUES ('') RETURNING id INTO :id;");
    let update = ("INSERT INTO invoices (number) VALUES (C", "UPDATE invoices SET number = (C");
    check("invoice-number", &[own_row, update, (":last + 1))", ":last)) WHERE id = :id")], BROKEN);
}

#[test]
fn an_id_hides_no_stale_value() {
    let event = "jsonb_build_object('order', :new_id, 'left', :balance - 30)";
    check("event-with-an-id", &[], BROKEN);
    for (of_type, value) in
        [("INT", ":new_id + :balance"), ("TEXT", "CONCAT(:new_id, '/', :balance)")]
    {
        check("event-with-an-id", &[("JSONB", of_type), (event, value)], BROKEN);
    }
}

#[test]
fn a_value_from_the_rows_own_id_is_safe_whoever_draws_first() {
    let draw = "INSERT INTO orders (amount) VALUES (30) RETURNING id INTO :new_id;";
    let early = format!("BEGIN; {draw}");
    let cured = [(draw, ""), ("BEGIN;", &early), ("1;\nUPDATE", "1 FOR UPDATE;\nUPDATE")];
    for edit in [
        (":new_id,", ":new_id + 1000,"),
        (":new_id,", "md5(CONCAT(:new_id)),"),
        ("COMMIT;", "DELETE FROM orders WHERE id = :new_id; COMMIT;"),
        ("SERIAL", "UUID DEFAULT gen_random_uuid()"),
    ] {
        check("event-with-an-id", &[&cured[..], &[edit]].concat(), SAFE);
    }
}

#[test]
fn a_whole_record_is_an_input() {
    check("audit-of-a-record", &[], (1, "to_jsonb(ROW(1, 100))"));
    check(
        "audit-of-a-record",
        &[("to_jsonb", "row_to_json"), ("RECORD", "accounts%ROWTYPE")],
        (1, "row_to_json(ROW(1, 100))"),
    );
    check("audit-of-a-record", &[("(seen)", "(md5(seen::text))")], (2, "`audit.old_row`"));
    check("audit-of-a-record", &[("1;\n  UPDATE", "1 FOR UPDATE;\n  UPDATE")], SAFE);
}

#[test]
fn every_kind_of_input_counts() {
    for (of_type, old, new) in [
        ("TEXT", "NULL", "''"),
        ("TEXT", "'a, b'", "'a, ›c'"),
        ("DATE", "'2020-01-01'", "'2021-01-01'"),
        ("TIMESTAMP", "NOW()", "balance + INTERVAL '1' DAY"),
        ("UUID", "gen_random_uuid()", "gen_random_uuid()"),
    ] {
        let edits = [("INT NOT NULL", of_type), ("100", old), ("balance + 10", new), (" = 0", "")];
        check("same-value-other-input", &edits, BROKEN);
    }
}

#[test]
fn other_inputs_need_not_give_another_value() {
    check("same-value-other-input", &[], SAFE);
    check("same-value-other-input", &[("= 0", "= 100")], BROKEN);
    for value in ["sign(:balance)", ":balance >> 8", ":balance, 'was_empty', 1"] {
        check("same-value-other-input", &[(":balance = 0", value)], (2, "`events.payload`"));
    }
}

#[test]
fn no_statement_decides_by_a_value_that_is_not_computed() {
    let insert = "INSERT INTO events VALUES (jsonb_build_object('was_empty', :balance = 0));";
    for update in [
        "UPDATE events SET payload = sign(:balance + 1); IF ROW_COUNT() = 0 THEN RETURN; END IF;",
        "UPDATE events SET payload = NULLIF(payload, 1);",
    ] {
        let body = format!("INSERT INTO events VALUES (sign(:balance));\n{update}");
        let edits = [("JSONB", "INT"), (insert, &body)];
        check_in("mysql", "same-value-other-input", &edits, (2, "a value in `events.payload`"));
    }
}

#[test]
fn all_spellings_of_a_uuid_are_one() {
    let capitals = "AAAAAAAA-0000-4000-8000-00000000000B";
    for spelling in [
        capitals,
        "{aaaaaaaa-0000-4000-8000-00000000000b}",
        "aaaaaaaa00004000800000000000000b",
        "aaaa-aaaa-0000-4000-8000-0000-0000-000b",
    ] {
        check("uuid-in-capitals", &[(capitals, spelling)], (1, "charged_twice"));
    }
}

#[test]
fn a_uuid_is_found_under_any_spelling_and_a_text_is_not() {
    let locked = ("BEGIN;", "BEGIN; LOCK TABLE charges; SELECT :request INTO :copy;");
    for test in ["request = :request", ":copy = request", "request IN (:copy::uuid)"] {
        check("uuid-in-capitals", &[locked, ("request = :request", test)], SAFE);
    }
    check("uuid-in-capitals", &[("UUID", "TEXT")], SAFE);
}

#[test]
fn a_collation_of_postgresql_is_refused_whatever_its_name() {
    for name in ["email_ci", "no_case", "email_bin", "utf8mb4_general_ci"] {
        let sql = file("collation-without-case").replace("email_ci", name);
        let output = with_file("explore", "unknown-collation.sql", sql, &[]);
        assert_eq!(output.status.code(), Some(2), "{}", said(&output));
        check("collation-without-case", &[("email_ci", name)], (2, "`bonuses.email`"));
    }
    check("collation-without-case", &[("CREATE COLLATION", "--")], (2, "`bonuses.email`"));
}

#[test]
fn an_order_that_the_locale_decides_is_no_verdict() {
    let (unknown, sorted) = ((2, "`accounts.id`"), "ORDER BY id LIMIT 1");
    check("order-of-text", &[], unknown);
    check("order-of-text", &[(sorted, "AND id < 'b'")], unknown);
    check("order-of-text", &[(sorted, ""), ("id INTO", "MIN(id) INTO")], unknown);
    check("order-of-text", &[("Bob", "bob")], BROKEN);
    check_in("mysql", "order-of-text", &[], BROKEN);
    check_in("mysql", "order-of-text", &[("ann", "a_1"), ("Bob", "a1")], unknown);
}

#[test]
fn a_skipped_type_may_be_the_guard() {
    let (name, unknown) = ("domain-as-the-guard", (2, "`accounts.balance`"));
    check(name, &[], unknown);
    check(name, &[(" CHECK (VALUE >= 0)", "")], unknown);
    check(name, &[("(12, 2) CHECK", "; ALTER DOMAIN cash ADD CHECK")], unknown);
    check(
        name,
        &[("balance cash", "balance INT"), ("balance - 80", "(balance - 80)::cash")],
        unknown,
    );
    check(name, &[("(12, 2) CHECK (VALUE >= 0)", "")], BROKEN);
    check(name, &[("balance - 80", "20")], (1, "the fixed values for accounts.balance"));
    check_in("mysql", name, &[("CREATE DOMAIN", "--"), ("cash", "DOUBLE UNSIGNED")], unknown);
    let domain = "CREATE DOMAIN cash AS INT CHECK (VALUE >= 0); CREATE FUNCTION";
    let edits = [
        ("CREATE FUNCTION", domain),
        ("DECLARE", "DECLARE rest cash;"),
        ("  UPDATE", "rest := seen.balance - 80; UPDATE"),
    ];
    check("audit-of-a-record", &edits, (2, "`rest`"));
}

#[test]
fn myisam_has_no_transactions() {
    for table in ["INT) ENGINE=MyISAM;", "INT); ALTER TABLE accounts ENGINE=MEMORY;"] {
        check_in(
            "mysql",
            "order-of-text",
            &[("INT);", table)],
            (2, "no transactions and no row locks"),
        );
    }
}
