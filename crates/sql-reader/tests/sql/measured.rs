//! Rules that the manuals do not state. The answers are those of real servers.

use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::Level::{self, ReadCommitted, RepeatableRead, Serializable};

use super::{A, B, Console};

const LOCK: &str = "BEGIN; SELECT v FROM t WHERE id = 1 FOR UPDATE";
const SUM: &str = "(SELECT SUM(v) FROM log WHERE k = 10)";

fn console(engine: Engine, level: Level) -> Console {
    let setup = "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 0), (2, 0);
        CREATE TABLE log (id INT PRIMARY KEY, k INT, v INT); CREATE INDEX log_k ON log (k);
        INSERT INTO log VALUES (1, 10, 5), (2, 20, 5);
        CREATE TABLE child (id SERIAL PRIMARY KEY, parent INT, FOREIGN KEY (parent) REFERENCES log (id))";
    Console::new(engine, level, setup)
}

#[test]
fn mysql_runs_a_subquery_for_a_row_after_it_has_locked_the_row() {
    for (statement, result) in [
        (format!("UPDATE t SET v = {SUM} WHERE id = 1"), "UPDATE 1"),
        (format!("INSERT INTO t VALUES (1, 0) ON DUPLICATE KEY UPDATE v = {SUM}"), "INSERT 2"),
        (format!("SELECT {SUM} FROM t WHERE id = 1 FOR UPDATE"), "12"),
    ] {
        let mut db = console(MySql, RepeatableRead);
        db.say(A, LOCK);
        assert_eq!(db.say(B, &statement), "waits");
        assert_eq!(db.say(A, "INSERT INTO log VALUES (3, 10, 7)"), "INSERT 1");
        db.say(A, "COMMIT");
        assert_eq!(db.resume(B), result);
    }
}

#[test]
fn a_subquery_in_values_locks_even_at_read_committed() {
    let mut db = console(MySql, ReadCommitted);
    db.say(A, LOCK);
    assert_eq!(db.say(B, "INSERT INTO log SELECT 3, 0, v FROM t WHERE id = 1"), "INSERT 1");
    assert_eq!(db.say(B, "INSERT INTO log VALUES (4, 0, (SELECT v FROM t WHERE id = 1))"), "waits");
}

#[test]
fn locks_that_depend_on_the_plan_are_refused() {
    let mut db = console(MySql, Serializable);
    assert!(db.say(A, &format!("UPDATE t SET v = 1 WHERE v < {SUM}")).contains("subquery"));
    assert!(db.say(A, "BEGIN; SELECT k, SUM(v) FROM log GROUP BY k").contains("GROUP BY k"));
}

#[test]
fn a_savepoint_before_the_first_query_releases_all_of_innodbs_locks() {
    let mut db = console(MySql, RepeatableRead);
    db.say(A, "BEGIN; SAVEPOINT s; UPDATE t SET v = 1 WHERE id = 1");
    assert_eq!(db.say(B, LOCK), "waits");
    db.say(A, "ROLLBACK TO SAVEPOINT s");
    assert_eq!(db.resume(B), "0");
}

#[test]
fn a_descending_search_that_finds_nothing_locks_a_gap_more() {
    let mut db = console(MySql, RepeatableRead);
    db.say(A, "BEGIN; SELECT v FROM log WHERE k = 25 ORDER BY id DESC LIMIT 1 FOR UPDATE");
    assert_eq!(db.say(B, "INSERT INTO log VALUES (3, 15, 0)"), "waits");
}

#[test]
fn read_committed_keeps_no_lock_on_a_deleted_row() {
    let mut db = console(MySql, ReadCommitted);
    let old_snapshot = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; BEGIN; SELECT * FROM t";
    db.say(A, old_snapshot);
    db.say(B, "DELETE FROM t WHERE id = 1; BEGIN; UPDATE t SET v = 1 WHERE id = 1");
    assert_eq!(db.say(A, "INSERT INTO t VALUES (1, 0)"), "INSERT 1");
}

#[test]
fn an_insert_numbers_all_its_rows_before_a_foreign_key_fails() {
    for (engine, code) in [(Postgres, "23503"), (MySql, "1452")] {
        let mut db = console(engine, ReadCommitted);
        assert_eq!(db.say(A, "INSERT INTO child (parent) VALUES (9), (1)"), code);
        assert_eq!(db.say(A, "INSERT INTO child (parent) VALUES (1); SELECT id FROM child"), "3");
    }
}

/// Lets each session read the table that the other will write.
fn crossed_reads() -> Console {
    let mut db = console(Postgres, Serializable);
    db.say(A, "BEGIN; SELECT * FROM t; SAVEPOINT s");
    db.say(B, "BEGIN; SELECT * FROM log; SAVEPOINT s");
    db
}

#[test]
fn a_savepoint_recovers_from_a_statements_own_serialization_failure() {
    let mut db = crossed_reads();
    db.say(B, "UPDATE t SET v = 1 WHERE id = 1; COMMIT");
    assert_eq!(db.say(A, "UPDATE log SET v = 1 WHERE id = 1"), "40001");
    assert_eq!(db.say(A, "ROLLBACK TO SAVEPOINT s; COMMIT"), "COMMIT");
}

#[test]
fn a_write_that_was_rolled_back_still_counts_for_serializability() {
    let mut db = crossed_reads();
    db.say(A, "UPDATE log SET v = 1 WHERE id = 1");
    db.say(B, "UPDATE t SET v = 1 WHERE id = 1; ROLLBACK TO SAVEPOINT s; COMMIT");
    assert_eq!(db.say(A, "COMMIT"), "40001");
}

#[test]
fn a_doomed_transaction_fails_at_a_version_that_it_does_not_see() {
    let mut db = crossed_reads();
    db.say(A, "UPDATE log SET k = 30 WHERE id = 1");
    db.say(B, "UPDATE t SET v = 1 WHERE id = 1; COMMIT");
    assert_eq!(db.say(A, "SELECT v FROM log WHERE k = 10"), "40001");
}

#[test]
fn a_lock_after_an_update_does_not_make_it_an_update_of_the_key() {
    let mut db = console(Postgres, RepeatableRead);
    db.say(A, "BEGIN; SELECT * FROM t");
    db.say(B, "BEGIN; UPDATE log SET v = 1; SELECT * FROM log FOR UPDATE; COMMIT");
    assert_eq!(db.say(A, "INSERT INTO child (parent) VALUES (1)"), "INSERT 1");
}

#[test]
fn a_snapshot_shows_a_deleted_row_beside_a_new_one_with_its_key() {
    let mut db = console(Postgres, RepeatableRead);
    db.say(A, "BEGIN; SELECT * FROM t");
    db.say(B, "DELETE FROM t WHERE id = 1");
    assert_eq!(db.say(A, "INSERT INTO t VALUES (1, 7); SELECT v FROM t WHERE id = 1"), "(0), (7)");
    assert_eq!(db.say(A, "UPDATE t SET v = 8 WHERE v = 7"), "UPDATE 1");
    assert_eq!(db.say(A, "UPDATE t SET v = 9 WHERE id = 1"), "40001");
}

#[test]
fn an_upsert_past_a_deleted_duplicate_locks_the_next_entry() {
    let setup = "CREATE TABLE t (id INT PRIMARY KEY, u INT UNIQUE); INSERT INTO t VALUES (1, 10)";
    let mut db = Console::new(MySql, ReadCommitted, setup);
    db.say(A, "BEGIN; INSERT INTO t VALUES (2, 20)");
    db.say(B, "BEGIN; DELETE FROM t WHERE id = 1");
    assert_eq!(db.say(B, "INSERT INTO t VALUES (3, 10) ON DUPLICATE KEY UPDATE u = 11"), "waits");
}

#[test]
fn a_search_for_a_deleted_unique_value_locks_the_gap_before_it() {
    let setup = "CREATE TABLE t (id INT PRIMARY KEY, u INT UNIQUE); INSERT INTO t VALUES (1, 10)";
    let mut db = Console::new(MySql, RepeatableRead, setup);
    db.say(A, "BEGIN; DELETE FROM t WHERE id = 1; SELECT * FROM t WHERE u = 10 FOR UPDATE");
    assert_eq!(db.say(B, "INSERT INTO t VALUES (2, 5)"), "waits");
}
