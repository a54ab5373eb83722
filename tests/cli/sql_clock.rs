//! Own SQL that reads the clock, sleeps, only reads, or limits its waits.

use super::sql::{verdicts, with_file};
use crate::common::command::{run_script, stdout};

/// Makes a file with a seat whose time is `at`, and two calls of `body`.
fn seat(at: &str, body: &str) -> String {
    format!(
        "CREATE TABLE seats (id INT PRIMARY KEY, sold INT, at TIMESTAMP NULL);
        INSERT INTO seats VALUES (1, 0, {at});
        -- transaction: book()
        {body}"
    )
}

const ONCE: &str = "\n-- never: sold_twice\nSELECT * FROM seats WHERE sold > 1;";

/// Checks an engine's verdict at read committed, and returns the answer.
#[track_caller]
fn answer(name: &str, sql: &str, engine: &str, verdict: &str) -> String {
    let flags =
        ["--set", &format!("engine={engine}"), "--set", "isolation=read-committed", "--json"];
    let output = with_file("explore", name, sql, &flags[..4]);
    let said = stdout(&output) + &String::from_utf8_lossy(&output.stderr);
    assert_eq!(verdicts(&with_file("explore", name, sql, &flags)), [verdict], "{sql}\n{said}");
    said
}

#[track_caller]
fn in_both(name: &str, sql: &str, verdict: &str, words: &str) {
    for engine in ["postgres", "mysql"] {
        let said = answer(name, sql, engine, verdict);
        assert!(said.contains(words), "{said}");
    }
}

#[test]
fn a_voucher_is_used_twice_unless_it_has_expired() {
    let sql = include_str!("../data/sql/transcripts/expiry.sql");
    assert_eq!(with_file("explore", "expiry.sql", sql, &[]).status.code(), Some(1));
    for (expires, verdict, words) in [
        ("NOW() + INTERVAL '30' SECOND", "broken", "within 2 seconds"),
        ("'2030-01-01'", "broken", "Dates before 2026 are past"),
        ("'2029-12-31'", "cannot_tell", "depends on today’s date"),
        ("'2026-01-02'", "cannot_tell", "depends on today’s date"),
        ("'2025-12-31 23:59:59'", "cannot_tell", "never commits"),
        ("CURRENT_DATE + INTERVAL '18' HOUR", "cannot_tell", "depends on the clock"),
    ] {
        in_both("expiry.sql", &sql.replace("NOW() + INTERVAL '1' DAY", expires), verdict, words);
    }
}

#[test]
fn a_hold_keeps_others_out_unless_they_can_sleep_through_it() {
    let hold = "UPDATE seats SET sold = sold + 1, at = NOW() + INTERVAL '10' SECOND WHERE id = 1 AND at <= NOW();";
    for (seconds, verdict, words) in
        [(1, "safe", "within 4 seconds"), (10, "cannot_tell", "depends on the clock")]
    {
        let body = format!(
            "SELECT pg_sleep({seconds}); -- postgres\nDO SLEEP({seconds}); -- mysql\n{hold}{ONCE}"
        );
        in_both("hold.sql", &seat("NOW()", &body), verdict, words);
    }
}

#[test]
fn a_time_as_a_version_is_never_called_safe() {
    for at in ["NOW()", "'2024-01-01'", "NOW() - INTERVAL '1' DAY"] {
        for test in ["=", "<="] {
            let body = format!(
                "SELECT sold, at INTO :sold, :at FROM seats WHERE id = 1;
                UPDATE seats SET sold = :sold + 1, at = NOW() WHERE id = 1 AND at {test} :at;"
            );
            in_both("version.sql", &seat(at, &body), "cannot_tell", "use a counter");
        }
    }
}

#[test]
fn a_lost_extension_is_a_result_of_no_serial_order() {
    let body = "BEGIN; SELECT at INTO :at FROM seats WHERE id = 1;
        UPDATE seats SET at = :at + INTERVAL '1' MONTH WHERE id = 1; COMMIT;";
    in_both("extend.sql", &seat("NOW()", body), "broken", "NOW() + INTERVAL '2' MONTH");
    let said = answer("extend.sql", &seat("'2024-01-31'", body), "postgres", "broken");
    assert!(said.contains("00:00:00'::timestamp") && said.contains("2024-03-29"), "{said}");
    in_both("extend.sql", &seat("NOW()", &body.replacen("= 1;", "= 1 FOR UPDATE;", 1)), "safe", "");
}

#[test]
fn a_daily_bonus_needs_its_unique_key() {
    let sql = "CREATE TABLE bonuses (who INT, day DATE, UNIQUE (who, day));
        INSERT INTO bonuses VALUES (1, CURRENT_DATE - INTERVAL '1' DAY);
        -- transaction: claim()
        SELECT COUNT(*) INTO :had FROM bonuses WHERE who = 1 AND day = CURRENT_DATE;
        IF :had = 0 THEN INSERT INTO bonuses VALUES (1, NOW()); END IF;";
    in_both("bonus.sql", sql, "safe_error", "uplicate");
    in_both("bonus.sql", &sql.replace(", UNIQUE (who, day)", ""), "broken", "CURRENT_DATE");
}

const SELL: &str = "UPDATE seats SET sold = sold + 1 WHERE id = 1;";

#[test]
fn a_time_that_cannot_be_worked_out_is_stored_but_not_compared() {
    for (column, interval) in [("DATE", "'3' HOUR"), ("TIMESTAMP", "'P1D'")] {
        for (test, verdict) in [("", "safe"), (" AND at > NOW() - INTERVAL '9' DAY", "cannot_tell")]
        {
            let sql = seat(
                &format!("NOW() + INTERVAL {interval}"),
                &SELL.replace(';', &format!("{test};")),
            );
            answer("vague.sql", &sql.replace("TIMESTAMP", column), "postgres", verdict);
        }
    }
}

#[test]
fn a_wait_can_time_out_while_its_limit_is_in_force() {
    for (engine, start, verdict) in [
        ("postgres", "BEGIN; SET LOCAL lock_timeout = '2s';", "safe_error"),
        ("postgres", "SET lock_timeout TO 1; BEGIN;", "safe_error"),
        ("postgres", "SET LOCAL lock_timeout = '2s'; BEGIN;", "safe"),
        ("postgres", "SET lock_timeout = 9; BEGIN; SET LOCAL lock_timeout = 0;", "safe"),
        ("postgres", "BEGIN; SET lock_timeout = 9; ROLLBACK; BEGIN;", "safe"),
        ("postgres", "BEGIN; SAVEPOINT s; SET lock_timeout = 9; ROLLBACK TO s;", "safe"),
        ("mysql", "SET SESSION innodb_lock_wait_timeout = 2; BEGIN;", "safe_error"),
    ] {
        let said = answer(
            "timeout.sql",
            &seat("NULL", &format!("{start} {SELL} COMMIT;")),
            engine,
            verdict,
        );
        assert_eq!(
            said.contains("55P03") || said.contains("1205"),
            verdict == "safe_error",
            "{said}"
        );
    }
}

#[test]
fn a_timeout_between_two_commits_leaves_half_a_call() {
    let sql = seat("NULL", &format!("SET lock_timeout = '1s'; {SELL} {SELL}"));
    let script = answer("half.sql", &sql, "postgres", "broken");
    assert!(stdout(&run_script(&[], script.as_bytes())).contains("55P03"), "{script}");
}

#[test]
fn a_function_sets_its_timeout_and_sleeps() {
    let sql = format!(
        "CREATE TABLE seats (id INT PRIMARY KEY, sold INT, at TIMESTAMPTZ DEFAULT now());
        INSERT INTO seats (id, sold) VALUES (1, 0);
        CREATE FUNCTION book() RETURNS void LANGUAGE plpgsql AS $$ DECLARE opens TIMESTAMPTZ; BEGIN
          SET LOCAL lock_timeout = '2s';
          SELECT at INTO opens FROM seats WHERE id = 1 FOR UPDATE;
          PERFORM pg_sleep(1);
          IF opens < now() THEN {SELL} END IF;
        END $$;
        -- run: book()
        -- run: book()"
    );
    assert!(answer("sleeps.sql", &sql, "postgres", "safe_error").contains("within 8 seconds"));
}

#[test]
fn a_write_in_a_read_only_transaction_is_named() {
    let sql = seat("NULL", &format!("START TRANSACTION READ ONLY; {SELL} COMMIT;"));
    assert!(answer("read-only.sql", &sql, "postgres", "cannot_tell").contains("25006"));
    assert!(answer("read-only.sql", &sql, "mysql", "cannot_tell").contains("1792"));
}
