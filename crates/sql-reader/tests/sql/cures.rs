//! The usual cures run, and what cannot touch the race is passed over.

use faultline_sql::Engine::{MySql, Postgres};
use faultline_sql::Level::{ReadCommitted, RepeatableRead};
use faultline_sql::Session;

use super::schemas::check;
use super::{A, B, Console};

const C: Session = Session(2);
const TABLES: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 0);
    CREATE TABLE u (id INT PRIMARY KEY)";

#[test]
fn a_partial_index_binds_only_its_rows() {
    const X: &str = "CREATE TABLE x (n INT, state VARCHAR(9)); \
        CREATE UNIQUE INDEX ON public.x USING btree (n) WHERE ((state)::text = 'held'::text); \
        INSERT INTO x VALUES (1, 'held'), (1, 'free'), (1, 'free')";
    const THEN: &str = "IF ROW_COUNT() = 1 THEN UPDATE t SET v = 1000; END IF";
    check(Postgres, &format!("
        {X} | INSERT INTO x VALUES (1, 'free'); {THEN} | rich
        {X} | INSERT INTO x VALUES (1, 'held'); {THEN} | safe
        {X} | UPDATE x SET state = 'held'; UPDATE t SET v = 1000 | safe
        {X} | UPDATE x SET state = 'free'; INSERT INTO x VALUES (1, 'held'); {THEN} | rich
        {X} | INSERT INTO x VALUES (1, 'held') ON CONFLICT (n) WHERE state = 'held' DO UPDATE SET n = 2; {THEN} | rich
        {X} | INSERT INTO x VALUES (1, 'held') ON CONFLICT (n) DO NOTHING | 4: ON CONFLICT must name
        CREATE TABLE x (at TIMESTAMP); CREATE UNIQUE INDEX ON x (at) WHERE at > now() | INSERT INTO x VALUES (NULL) | 2: The WHERE"));
}

#[test]
fn an_index_on_lower_takes_two_spellings_for_one() {
    const X: &str = "CREATE TABLE x (n INT, mail TEXT); CREATE UNIQUE INDEX ON x (lower((mail)::text)); \
        INSERT INTO x VALUES (1, 'Ann')";
    const THEN: &str = "IF ROW_COUNT() = 1 THEN UPDATE t SET v = 1000; END IF";
    check(Postgres, &format!("
        {X} | INSERT INTO x VALUES (2, 'Bob'); {THEN} | rich
        {X} | INSERT INTO x VALUES (2, 'ANN'); {THEN} | safe
        {X} | INSERT INTO x VALUES (2, 'ANN') ON CONFLICT (lower(mail)) DO UPDATE SET n = 2; {THEN} | rich
        {X} | INSERT INTO x VALUES (2, 'ANN') ON CONFLICT (mail) DO NOTHING | 4: ON CONFLICT must name
        {X} | UPDATE x SET mail = 'ANN' WHERE upper(mail) = 'ANN'; {THEN} | rich
        {X} | INSERT INTO x VALUES (2, 'Éva') | 4: The server’s locale"));
}

#[test]
fn a_table_lock_protects_a_read_only_before_the_snapshot() {
    for (first, seen) in [("", "1"), ("SELECT 1;", "0")] {
        let mut db = Console::new(Postgres, RepeatableRead, TABLES);
        db.say(A, "BEGIN; UPDATE t SET v = 1");
        assert_eq!(db.say(B, &format!("BEGIN; {first} LOCK TABLE t IN SHARE MODE")), "waits");
        assert_eq!(db.server.other_locks()[0].what, "TABLE t");
        db.say(A, "COMMIT");
        db.resume(B);
        assert_eq!(db.say(B, "SELECT v FROM t"), seen);
    }
}

#[test]
fn a_query_that_waits_for_a_table_sees_new_rows_only_at_read_committed() {
    for (level, seen) in [(ReadCommitted, "1"), (RepeatableRead, "0")] {
        let mut db = Console::new(Postgres, level, TABLES);
        db.say(A, "BEGIN; LOCK t; UPDATE t SET v = 1");
        assert_eq!(db.say(B, "BEGIN; SELECT (SELECT v FROM t)"), "waits");
        db.say(A, "COMMIT");
        assert_eq!(db.resume(B), seen);
    }
}

#[test]
fn a_reader_queues_behind_a_table_lock_unless_that_waits_for_it() {
    let mut db = Console::new(Postgres, ReadCommitted, TABLES);
    db.say(A, "BEGIN; SELECT v FROM t");
    db.say(C, "BEGIN; LOCK TABLE u");
    assert_eq!([db.say(B, "BEGIN; LOCK TABLE t"), db.say(C, "SELECT v FROM t")], ["waits"; 2]);
    assert_eq!(db.say(A, "UPDATE t SET v = 1"), "UPDATE 1");
    assert_eq!(db.say(A, "SELECT id FROM u"), "waits");
    assert_eq!((db.server.deadlocked(), db.resume(C)), (vec![], "0".into()));
}

#[test]
fn a_trigger_runs_unless_it_never_fires_or_sets_only_what_nothing_reads() {
    let with = |body: &str, events: &str| {
        format!(
            "CREATE TABLE x (n INT, at TIMESTAMPTZ NOT NULL); INSERT INTO x VALUES (1, '2020-01-01'); \
            CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {body}; END $$; \
            CREATE TRIGGER g BEFORE {events} ON x FOR EACH ROW EXECUTE FUNCTION f()"
        )
    };
    const RICH: &str = "UPDATE t SET v = 1000";
    let stamps = with("NEW.at := now(); RETURN NEW", "INSERT OR UPDATE");
    let (skips, enriches) = (
        with("RETURN NULL", "UPDATE"),
        with(&format!("{RICH}; RETURN OLD"), "DELETE OR UPDATE OF at"),
    );
    let unmodelled = with("EXECUTE 'x'", "DELETE OR UPDATE OF at");
    check(Postgres, &format!("
        {stamps} | INSERT INTO x (n) VALUES (1); UPDATE x SET n = 2, at = now(); {RICH} | rich
        {stamps} | SELECT n INTO :n FROM x WHERE at > '2021-01-01'; IF FOUND THEN {RICH}; END IF | safe
        {stamps} | UPDATE x SET n = 2; SELECT n INTO :n FROM x WHERE at > '2021-01-01'; IF FOUND THEN {RICH}; END IF | rich
        {skips} | UPDATE x SET n = 2; IF FOUND THEN {RICH}; END IF | safe
        {unmodelled} | UPDATE x SET n = 2 | safe
        {unmodelled} | DELETE FROM x | 2: `EXECUTE
        {enriches} | UPDATE x SET n = 2 | safe
        {enriches} | UPDATE x SET at = now() | rich
        {enriches} | DELETE FROM x | rich"));
    const TOUCH: &str = "CREATE TABLE x (n INT, at DATETIME); INSERT INTO x VALUES (1, NULL); \
        CREATE TRIGGER g BEFORE UPDATE ON x FOR EACH ROW";
    check(
        MySql,
        &format!(
            "
        {TOUCH} SET NEW.at = NOW() | UPDATE x SET n = 2 | safe
        {TOUCH} BEGIN SET NEW.at = NOW(); END | UPDATE x SET n = 2 | safe
        {TOUCH} SET NEW.at = NOW(), NEW.n = 1000 | UPDATE x SET n = 2; SELECT n INTO :n FROM x; UPDATE t SET v = :n | rich"
        ),
    );
}

#[test]
fn an_unread_column_takes_any_value_that_has_no_effects() {
    const X: &str = "CREATE TABLE x (n INT, note JSONB, ip INET, day VARCHAR(2), rate FLOAT)";
    const RICH: &str = "UPDATE t SET v = 1000";
    check(Postgres, &format!("
        {X} | INSERT INTO x VALUES (1, jsonb_build_object('a', ARRAY[:amount]), '::1', to_char(now(), 'DD'), 0.5); {RICH} | rich
        {X} | INSERT INTO x (n) VALUES (1); UPDATE x SET note = note -> 'a', rate = rate * amount; {RICH} | rich
        {X} | INSERT INTO x (note) VALUES (to_jsonb(:amount)); DELETE FROM x WHERE note IS NULL | 4: `TO_JSONB(…)`
        {X} | INSERT INTO x (day) VALUES (audit(:amount)) | 4: `AUDIT(…)`
        {X} | INSERT INTO x (day) VALUES (md5(:typo)) | 4: `:typo` has no value
        {X} | INSERT INTO x (note) VALUES (to_jsonb((SELECT v FROM t FOR UPDATE))) | 4: `TO_JSONB(…)`
        CREATE TABLE x (n TEXT UNIQUE) | INSERT INTO x VALUES (md5('a')) | 4: `MD5(…)`"));
}

#[test]
fn mysql_has_several_spellings_of_a_setting_and_of_a_read() {
    const PAY: &str = "UPDATE t SET v = 1000; ROLLBACK";
    check(MySql, &format!("
        SELECT 1 | SET @@autocommit = 0; {PAY} | safe
        SELECT 1 | SET @@SESSION.autocommit = OFF; {PAY} | safe
        SELECT 1 | SET SESSION autocommit = FALSE; {PAY} | safe
        SELECT 1 | SET @@autocommit = 1; {PAY} | rich
        SELECT 1 | SET @@GLOBAL.autocommit = 0; {PAY} | 4:
        SELECT 1 | SET @v = 1; SET @v = (SELECT v FROM t WHERE id = 2); IF @v IS NULL THEN UPDATE t SET v = 1000; END IF | rich"));
}
