//! What is not modelled is refused, by its name and line.

use faultline_kernel::text::Lang;
use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::{Level, MAX_ROWS, MAX_SQL_BYTES, Refusal};
use faultline_sql_reader::read;

use super::calls::file_with;
use super::search::verdict;

#[track_caller]
pub(super) fn assert_refused(engine: Engine, text: &str, line: u32, words: &str) {
    let result: Result<String, Refusal> =
        read(text, engine).and_then(|recipe| verdict(&recipe, Level::RepeatableRead, 1000));
    let refusal = result.expect_err(text);
    assert!(
        refusal.say(Lang::En).contains(words) && refusal.line == line,
        "{refusal:?} for {text}"
    );
    assert!(!refusal.say(Lang::Zh).is_ascii());
}

/// Checks lines of `SQL => words`, each as the body of a transaction.
#[track_caller]
fn check(engines: &[Engine], cases: &str) {
    const MORE: &str = "CREATE TABLE u (id INT PRIMARY KEY, t INT, name TEXT, at TIMESTAMP, FOREIGN KEY (t) REFERENCES t (id));
        CREATE INDEX u_t ON u (t); INSERT INTO u VALUES (1, 1, 'a', NOW());\n-- transaction";
    for &engine in engines {
        for (body, words) in cases.lines().filter_map(|line| line.trim().split_once(" => ")) {
            assert_refused(engine, &file_with(body).replace("-- transaction", MORE), 5, words);
        }
    }
}

#[test]
fn statements_and_clauses_that_are_not_modelled() {
    check(
        &Engine::ALL,
        "
        LOCK TABLES t WRITE => take `GET_LOCK`
        MERGE INTO t USING u ON 1 = 1 => MERGE
        REPLACE INTO t VALUES (1, 1) => REPLACE
        WITH x AS (DELETE FROM u) SELECT 1 => between BEGIN and COMMIT
        CREATE TABLE late (id INT) => CREATE TABLE
        CALL pay_out(1) => can call `redis_lock`, `redis_unlock`
        SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED => READ UNCOMMITTED
        BEGIN READ ONLY DEFERRABLE => DEFERRABLE
        COMMIT AND CHAIN => AND CHAIN
        SELECT 1 UNION SELECT 2 => UNION
        SELECT v FROM t LIMIT 1 OFFSET 1 => OFFSET
        SELECT SUM(v) OVER () FROM t => OVER
        SELECT STDDEV(v) FROM t => STDDEV
        SELECT * FROM (SELECT 1) x => FROM (SELECT
        SELECT 1 FROM t RIGHT JOIN u ON 1 = 1 => RIGHT JOIN
        SELECT 1 FROM t JOIN u ON u.t = t.id FOR UPDATE => JOIN … FOR UPDATE
        SELECT /*+ NO_INDEX(t) */ 1 => NO_INDEX
        SELECT 1 FROM u WHERE name ILIKE 'a%' => ILIKE
        UPDATE t SET v = 1 FROM u => UPDATE … FROM
        UPDATE t SET id = 2 => primary key
        UPDATE t SET v = (SELECT COUNT(*) FROM u WHERE u.t = t.id) => correlated
        DELETE FROM t => foreign key",
    );
}

#[test]
fn mistakes_are_told_with_their_remedy() {
    check(
        &Engine::ALL,
        "
        SELECT v FROM wallets => no table `wallets`
        UPDATE t SET balance = 1 => It has: id, v
        UPDATE t SET v = fee => write `:fee`
        UPDATE t SET v = :sum => `:sum` has no value
        UPDATE t SET v = ? WHERE id = ? => placeholder
        UPDATE t SET v = $2 => placeholder
        UPDATE t SET v = 1 COMMIT => at `COMMIT`
        SELECT 'open => never closed
        SELECT v INTO balance FROM t => `INTO :balance`
        SELECT * INTO :v FROM t => one variable for each
        SELECT v INTO :amount FROM t => is a parameter
        SELECT id FROM t, u => ambiguous
        SELECT v, COUNT(*) FROM t => GROUP BY
        SELECT 1 FROM t WHERE SUM(v) > 0 => HAVING
        SELECT 1 FROM u WHERE name = 1 => In `name = 1`, TEXT and
        INSERT INTO t VALUES (1, 2, 3) => one value for each
        INSERT INTO t (v) VALUES (1) => `id` is NOT NULL
        IF EXISTS (SELECT 1) THEN RETURN; END IF => run in the client
        IF :amount > 0 THEN SELECT 1; => no END IF
        ELSE SELECT 1 => has no IF
        BEGIN; BEGIN; COMMIT => already open",
    );
}

#[test]
fn clauses_of_the_other_engine() {
    check(
        &[Postgres],
        "
        INSERT IGNORE INTO t VALUES (1, 1) => PostgreSQL has no `INSERT IGNORE`
        SELECT SUM(v) FROM t FOR UPDATE => PostgreSQL has no
        SELECT GET_LOCK('a', 1) => `-- mysql`
        SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; BEGIN; COMMIT => right after BEGIN",
    );
    check(
        &[MySql],
        "
        INSERT INTO t VALUES (1, 1) ON CONFLICT DO NOTHING => MySQL has no `ON CONFLICT`
        UPDATE t SET v = 1 RETURNING v => RETURNING
        SELECT v FROM t FOR NO KEY UPDATE => FOR NO KEY UPDATE
        BEGIN ISOLATION LEVEL SERIALIZABLE; COMMIT => MySQL has no
        UPDATE t SET v = (SELECT MAX(v) FROM t) => while the statement writes",
    );
}

#[test]
fn results_that_the_model_cannot_know() {
    check(
        &Engine::ALL,
        "
        SELECT 1 FROM u WHERE at = NOW() => NOW()
        SELECT at + 1 FROM u => moved by an interval
        SELECT DATE(NOW() + INTERVAL '1' HOUR) = CURRENT_DATE => depends on the clock
        SELECT NOW() + INTERVAL '1' MONTH > NOW() + INTERVAL '29' DAY => depends on the clock
        SELECT NOW() + INTERVAL '9000' YEAR => not modelled
        SELECT v / 0 FROM t => divides 100 by zero
        SELECT 99999999999999999999999 * 99999999999999999999999 => too large",
    );
    check(&[Postgres], "SELECT gen_random_uuid() < gen_random_uuid() => UUID()");
    check(
        &[MySql],
        "
        SELECT 1 FROM u WHERE name < UUID() => UUID()
        SELECT 1 FROM u WHERE t > 0 FOR UPDATE => query plan
        SELECT MAX(id) FROM u FOR UPDATE => query plan
        UPDATE t SET v = 1 WHERE id < 1 OR id > 5 => query plan
        INSERT INTO t SELECT 5, v FROM t JOIN u ON u.t = t.id => query plan
        UPDATE u SET at = NOW(); IF ROW_COUNT() = 0 THEN RETURN; END IF => depends on the clock",
    );
}

#[test]
fn definitions_that_are_not_modelled() {
    for (setup, words) in [
        ("CREATE TABLE x (v DOUBLE)", "exact type"),
        ("CREATE TABLE x (v INT) ENGINE=MyISAM", "MyISAM"),
        ("CREATE TABLE x (v INT) PARTITION BY v", "PARTITION BY"),
        ("CREATE TABLE x (v INT, w INT GENERATED ALWAYS AS (v + 1) STORED)", "GENERATED"),
        ("CREATE TABLE x (v INT, UNIQUE (v) DEFERRABLE)", "DEFERRABLE"),
        ("CREATE TABLE x (v INT, FOREIGN KEY (v) REFERENCES t (v))", "unique key of one column"),
        ("CREATE TABLE t (v INT)", "twice"),
        ("CREATE UNIQUE INDEX i ON t (abs(v))", "plain UNIQUE|column of its own"),
        ("CREATE TRIGGER x BEFORE UPDATE ON t", "CREATE TRIGGER"),
        ("DROP TABLE IF EXISTS t", "DROP TABLE"),
        ("BEGIN", "`-- transaction:`"),
        ("INSERT INTO t VALUES (1, 1)", "This statement fails"),
    ] {
        let body = if setup.contains("TABLE x") {
            "INSERT INTO x VALUES (1); SELECT v INTO :v FROM x"
        } else {
            "UPDATE t SET v = 1"
        };
        let text = file_with(body).replace("-- transaction", &format!("{setup};\n-- transaction"));
        for (engine, words) in [MySql, Postgres].into_iter().zip(words.split('|').cycle()) {
            assert_refused(engine, &text, 2, words);
        }
    }
}

#[test]
fn incomplete_files() {
    for (from, to, line, words) in [
        ("-- transaction: pay(amount)", "", 0, "No transaction is marked"),
        ("-- run: pay(80)", "", 0, "Nothing calls"),
        ("-- never: rich", "", 6, "belongs to no transaction"),
        ("pay(amount)", "Alice pays", 2, "name and its parameters"),
        ("pay(80)", "play(80)", 4, "The file has: pay"),
        ("pay(80)", "pay(80, 1)", 4, "one argument for each"),
        ("pay(80)", "pay(alice)", 4, "quoted text"),
        ("pay(80)", "pay(80)\nSELECT 1;", 5, "belongs to no transaction"),
        ("SELECT 1", "BEGIN; SELECT 1", 2, "Add COMMIT"),
        ("v > 999", "v > 0", 6, "already finds (1, 100)"),
        ("v > 999", "v > 999 FOR UPDATE", 5, "exactly one SELECT"),
    ] {
        assert_refused(Postgres, &file_with("SELECT 1").replace(from, to), line, words);
    }
}

#[test]
fn a_triggers_function_is_not_offered_as_a_call() {
    const TOUCH: &str = "CREATE TABLE t (n INT);
        CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;";
    const PAY: &str = "CREATE FUNCTION pay() RETURNS void LANGUAGE sql AS $$ DELETE FROM t $$;";
    assert_refused(Postgres, TOUCH, 0, "No transaction is marked");
    assert_refused(Postgres, &format!("{TOUCH} {PAY}"), 0, "The file has: pay.");
}

#[test]
fn limits_are_stated() {
    let rows: Vec<String> = (2..=MAX_ROWS + 1).map(|id| format!("({id}, 0)")).collect();
    for (body, line, words) in [
        (" ".repeat(MAX_SQL_BYTES), 0, "192 KiB"),
        (format!("SELECT 1{}", "\n-- run: pay(1)".repeat(4)), 8, "at most 4"),
        (format!("INSERT INTO t VALUES {}", rows.join(", ")), 3, "more than 100 rows"),
        (format!("SELECT {}1{}", "(".repeat(11), ")".repeat(11)), 3, "10 levels"),
        (format!("SELECT 1{}", " + 1".repeat(5000)), 3, "too long"),
        (format!("SELECT {}1", "NOT ".repeat(100)), 3, "cannot be read"),
        (format!("SELECT 1{}", " BETWEEN 0 AND 2".repeat(30)), 3, "too long"),
        ("SELECT 1;".repeat(201), 3, "at most 200 statements"),
        ("IF TRUE THEN ".repeat(11), 3, "10 levels"),
    ] {
        assert_refused(MySql, &file_with(&body), line, words);
    }
    read(&file_with(&"SELECT 1;".repeat(200)), MySql).unwrap();
    let longest = file_with(&format!("SELECT 1{}", "+1".repeat(79)));
    assert_eq!(verdict(&read(&longest, MySql).unwrap(), Level::Serializable, 10).unwrap(), "safe");
}
