//! In PostgreSQL, the holder of a lock can commit between another call's snapshot and its try for that lock.

use super::sql::{cells, with_file};
use crate::common::command::stdout;

const TRY_LOCK: &str = include_str!("../data/sql/transcripts/try-lock.sql");
const JOB_QUEUE: &str = include_str!("../data/sql/transcripts/job-queue.sql");
const NOWAIT: &str = include_str!("../data/sql/transcripts/nowait.sql");
const POSTGRES: &str = "--set=engine=postgres";

fn by_level(name: &str, sql: &str) -> Vec<serde_json::Value> {
    let output = with_file("explore", name, sql, &[POSTGRES, "--json"]);
    cells(&output).iter().map(|cell| cell["verdict"].clone()).collect()
}

#[test]
#[ignore = "thorough"]
fn a_tried_lock_does_not_protect_a_repeatable_read() {
    let begun = |begin: &str| by_level("try-lock.sql", &TRY_LOCK.replace("BEGIN;", begin));
    assert_eq!(begun("BEGIN;"), ["safe", "broken", "safe_retry"]);
    assert_eq!(begun("BEGIN; SAVEPOINT nested;"), ["safe", "broken", "safe_retry"]);
    for no_query in ["RELEASE SAVEPOINT s;", "IF :id = 9 THEN DELETE FROM bookings; END IF;"] {
        let begin = format!("BEGIN; SAVEPOINT s; {no_query}");
        assert_eq!(begun(&begin), ["safe", "broken", "safe_retry"], "{begin}");
    }
    assert_eq!(begun("BEGIN; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;"), ["broken"; 3]);
    let session = "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ;";
    assert_eq!(begun(&format!("{session} BEGIN;")), ["broken"; 3]);
    assert_eq!(begun("BEGIN ISOLATION LEVEL REPEATABLE READ;"), ["broken"; 3]);
    assert_eq!(begun("BEGIN ISOLATION LEVEL READ COMMITTED;"), ["safe"; 3]);
}

#[test]
fn nor_does_nowait_on_a_row_that_nobody_changes() {
    assert_eq!(by_level("nowait.sql", NOWAIT), ["safe_error", "broken", "safe_retry"]);
}

#[test]
fn a_job_queue_needs_retries_above_read_committed() {
    assert_eq!(by_level("job-queue.sql", JOB_QUEUE), ["safe", "safe_retry", "safe_retry"]);
}

#[test]
fn the_columns_show_and_explain_only_the_snapshot_that_grows_old() {
    let output = with_file("explore", "old-snapshot.sql", TRY_LOCK, &[POSTGRES]);
    let text = stdout(&output);
    assert_eq!(text.matches("SELECT 1 AS snapshot;").count(), 1, "{text}");
    assert!(text.contains("takes the snapshot first"), "{text}");
}
