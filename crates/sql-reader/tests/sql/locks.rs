//! Waits, savepoints, advisory locks and levels, and how the stage sees them.

use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::Level::{ReadCommitted, RepeatableRead};
use faultline_sql::{Abort, Datum, Level, Session};
use faultline_sql_reader::read_statement;

use super::{A, B, Console, shown};

const C: Session = Session(2);
const TAKE_1: &str = "BEGIN; UPDATE t SET v = v + 1 WHERE id = 1";

fn console(engine: Engine, level: Level) -> Console {
    let setup = "CREATE TABLE t (id INT PRIMARY KEY, k INT, v INT); CREATE INDEX t_k ON t (k);
        INSERT INTO t VALUES (1, 10, 0), (2, 20, 0)";
    Console::new(engine, level, setup)
}

#[test]
fn waiters_wake_only_when_the_caller_says_so() {
    for engine in Engine::ALL {
        let mut db = console(engine, ReadCommitted);
        db.say(A, TAKE_1);
        assert_eq!([db.say(C, TAKE_1), db.say(B, TAKE_1)], ["waits", "waits"]);
        assert_eq!((db.server.runnable(), db.server.waits_for(C)), (vec![], vec![A]));
        let row = &db.server.tables()[0].rows[0];
        assert_eq!((&row.holders[..], &row.waiters[..]), (&[(A, true)][..], &[C, B][..]));
        assert_eq!(row.pending, Some((A, Some([1, 10, 1].map(Datum::whole).to_vec()))));
        db.say(A, "COMMIT");
        assert_eq!(db.server.runnable(), if engine == Postgres { vec![C, B] } else { vec![C] });
        assert_eq!(db.resume(C), "UPDATE 1");
        assert_eq!(db.server.waits_for(B), [C]);
    }
}

#[test]
fn equal_situations_are_equal_values() {
    for (engine, level) in
        Engine::ALL.into_iter().flat_map(|engine| Level::ALL.map(|level| (engine, level)))
    {
        let (mut one, mut other) = (console(engine, level), console(engine, level));
        let (start, take_2) = (one.server.clone(), "BEGIN; UPDATE t SET v = 1 WHERE id = 2");
        let _ =
            [one.say(A, TAKE_1), one.say(B, take_2), other.say(B, take_2), other.say(A, TAKE_1)];
        assert_eq!(one.server, other.server);
        assert_eq!(one.server.durable(), start);
        one.say(A, "ROLLBACK");
        one.server.disconnect(B);
        assert_eq!(one.server, start);
    }
}

#[test]
fn a_lock_timeout_ends_the_transaction_only_in_postgresql() {
    for (engine, code, then) in [(Postgres, "55P03", "25P02"), (MySql, "1205", "5")] {
        let mut db = console(engine, ReadCommitted);
        db.say(A, TAKE_1);
        db.say(B, "BEGIN; UPDATE t SET v = 5 WHERE id = 2; UPDATE t SET v = 5 WHERE id = 1");
        assert_eq!(shown(Some(db.server.abort(B, Abort::LockTimeout))), code);
        assert_eq!(db.say(B, "SELECT v FROM t WHERE id = 2"), then);
        assert!(db.server.in_transaction(B));
    }
}

#[test]
fn a_rollback_to_a_savepoint_releases_row_locks_only_in_postgresql() {
    for (engine, answer) in [(Postgres, "UPDATE 1"), (MySql, "waits")] {
        let mut db = console(engine, ReadCommitted);
        db.say(
            A,
            "BEGIN; UPDATE t SET v = 7 WHERE id = 2; SAVEPOINT s; UPDATE t SET v = 7 WHERE id = 1",
        );
        assert_eq!(db.say(A, "ROLLBACK TO SAVEPOINT s; SELECT v FROM t"), "(0), (7)");
        assert_eq!(db.say(B, TAKE_1), answer);
    }
}

#[test]
fn a_savepoint_saves_a_failed_transaction() {
    let mut db = console(Postgres, ReadCommitted);
    assert_eq!(db.say(A, &format!("{TAKE_1}; SAVEPOINT s; INSERT INTO t VALUES (1)")), "23505");
    assert_eq!(db.say(A, "ROLLBACK TO s; RELEASE s; COMMIT; SELECT v FROM t"), "(1), (0)");
}

#[test]
fn postgresql_takes_its_snapshot_before_it_waits_for_an_advisory_lock() {
    for (level, seen) in [(ReadCommitted, "1"), (RepeatableRead, "0")] {
        let mut db = console(Postgres, level);
        let lock = "BEGIN; SELECT pg_advisory_xact_lock(hashtext('wallet:' || 1))";
        db.say(A, lock);
        assert_eq!(db.say(B, lock), "waits");
        let lock = &db.server.other_locks()[0];
        assert_eq!(
            (lock.what.as_str(), &lock.holders[..], &lock.waiters[..]),
            ("'wallet:1'", &[A][..], &[B][..])
        );
        db.say(A, "UPDATE t SET v = 1; COMMIT");
        db.resume(B);
        assert_eq!(db.say(B, "SELECT v FROM t WHERE id = 1"), seen);
    }
}

#[test]
fn a_lock_of_the_session_outlasts_its_transaction() {
    let mut db = console(Postgres, ReadCommitted);
    db.say(A, "BEGIN; SELECT pg_advisory_lock(1); SELECT pg_advisory_lock(1); ROLLBACK");
    assert_eq!(db.say(A, "SELECT pg_advisory_unlock(1)"), "TRUE");
    assert_eq!(db.say(B, "SELECT pg_try_advisory_xact_lock(1)"), "FALSE");
    db.server.disconnect(A);
    assert_eq!(db.say(B, "SELECT pg_try_advisory_lock(1)"), "TRUE");
}

#[test]
fn get_lock_waits_times_out_and_deadlocks() {
    let mut db = console(MySql, RepeatableRead);
    assert_eq!(
        [db.say(A, "SELECT GET_LOCK('a', 10)"), db.say(B, "SELECT GET_LOCK('b', -1)")],
        ["1", "1"]
    );
    assert_eq!(
        [db.say(B, "SELECT GET_LOCK('a', 0)"), db.say(B, "SELECT RELEASE_LOCK('a')")],
        ["0", "0"]
    );
    let _ = [db.say(B, "SELECT GET_LOCK('a', 10)"), db.say(A, "SELECT GET_LOCK('b', 10)")];
    assert_eq!(db.server.deadlocked(), [A, B]);
    assert_eq!(shown(Some(db.server.clone().abort(A, Abort::LockTimeout))), "0");
    assert_eq!(shown(Some(db.server.abort(A, Abort::Deadlock))), "3058");
    db.say(A, "SELECT RELEASE_LOCK('a')");
    assert_eq!(db.resume(B), "1");
}

#[test]
fn a_transaction_can_choose_its_level() {
    for (engine, begin) in [
        (Postgres, "BEGIN ISOLATION LEVEL REPEATABLE READ, READ WRITE"),
        (Postgres, "START TRANSACTION; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE"),
        (
            Postgres,
            "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ; BEGIN",
        ),
        (MySql, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION"),
        (
            MySql,
            "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION WITH CONSISTENT SNAPSHOT",
        ),
    ] {
        let mut db = console(engine, ReadCommitted);
        db.say(A, &format!("{begin}; SELECT v FROM t"));
        db.say(B, "UPDATE t SET v = 1");
        assert_eq!(db.say(A, "SELECT SUM(v) FROM t"), "0", "{begin}");
        assert_ne!(db.server.sees(A), db.server.sees(B));
    }
}

#[test]
fn the_stage_sees_gaps_and_the_assumed_index() {
    let mut db = console(MySql, RepeatableRead);
    let read = "SELECT v FROM t WHERE k = 15 LOCK IN SHARE MODE";
    assert_eq!(db.server.assumed_indexes(&read_statement(&db.recipe, read).unwrap()), ["t_k"]);
    db.say(A, &format!("BEGIN; {read}"));
    assert_eq!(db.say(B, "INSERT INTO t VALUES (3, 12, 0)"), "waits");
    let gap = &db.server.other_locks()[0];
    assert_eq!((gap.what.as_str(), gap.is_gap, &gap.waiters[..]), ("t_k (10, 20)", true, &[B][..]));
}

#[test]
fn some_locks_leave_the_row_to_others() {
    for (engine, read) in [
        (Postgres, "SELECT v FROM t WHERE id = 1 FOR KEY SHARE"),
        (MySql, "SELECT id FROM t WHERE k = 10 FOR SHARE"),
        (MySql, "SELECT v FROM t WHERE id = 2 OR id = 3 FOR UPDATE"),
        (MySql, "SELECT v FROM t WHERE id = 1 AND 70 >= 80 FOR UPDATE"),
        (MySql, "SELECT v FROM t ORDER BY id DESC LIMIT 1 FOR UPDATE"),
    ] {
        let mut db = console(engine, RepeatableRead);
        db.say(A, &format!("BEGIN; {read}; SELECT 1"));
        assert_eq!(db.say(B, TAKE_1), "UPDATE 1", "{read}");
    }
}
