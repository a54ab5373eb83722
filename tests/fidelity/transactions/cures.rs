//! Partial indexes, indexes on `lower()`, table locks and triggers that are passed over, beside PostgreSQL.

use faultline_sql::{Engine, Level, Session};
use faultline_sql_reader::{read, read_setup};

use super::Real;
use super::clock::say;
use super::comparison::{Comparison, confirmed};
use super::recipes::{Source, compare};

const PARTIAL: &str = include_str!("../../data/sql/cures/partial-unique.sql");
const LOWER: &str = include_str!("../../data/sql/cures/lower-unique.sql");
const LOCK: &str = include_str!("../../data/sql/cures/lock-table.sql");

/// A payment waits for a deposit. With the trigger it is tested after that wait; without, it fails before.
const TRIGGER: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT CHECK (v >= 0), mark TEXT);
    INSERT INTO t VALUES (1, 0, 'seen');
    CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.mark = 'seen'; RETURN NEW; END $$;
    CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f();
    -- transaction: add(amount)
    UPDATE t SET v = v + :amount WHERE id = 1;
    -- run: add(5)
    -- run: add(-5)";

/// Compares every interleaving at each level. Returns the errors and broken rules of each.
fn agree(real: &mut Real, text: &str) -> [String; 3] {
    let (recipe, source) = (read(text, real.engine).unwrap(), Source::of(text, real.engine));
    Level::ALL.map(|level| {
        let compared = compare(real, &recipe, &source, level);
        let (_, found) = compared.unwrap_or_else(|difference| panic!("{text}\n{difference}"));
        Vec::from_iter(found).join(" ")
    })
}

pub(crate) fn unique_indexes_with_conditions_and_cases_are_as_in_postgresql() {
    const HOLD: &str = "INSERT INTO holds (seat, guest, state) VALUES (7, :guest, 'held')";
    const SIGN_UP: &str = "INSERT INTO users (email, bonus) VALUES (:email, 10)";
    let real = &mut Real::start(Engine::Postgres);
    for text in [PARTIAL, LOWER, &LOWER.replace("lower(", "upper(")] {
        assert_eq!(agree(real, text), ["23505"; 3]);
    }
    for body in [
        format!("{HOLD} ON CONFLICT (seat) WHERE state = 'held' DO UPDATE SET guest = :guest"),
        format!("{HOLD}; UPDATE holds SET state = 'released' WHERE seat = 7 AND state = 'held'"),
        format!(
            "IF :guest = 1 THEN UPDATE holds SET state = 'held' WHERE id = 1; ELSE {HOLD}; END IF"
        ),
        format!("BEGIN; SELECT id FROM holds WHERE seat = 7 AND state = 'held'; {HOLD}; COMMIT"),
    ] {
        agree(real, &PARTIAL.replace(HOLD, &body));
    }
    for body in [
        format!("{SIGN_UP} ON CONFLICT (lower(email)) DO UPDATE SET bonus = users.bonus + 1"),
        format!(
            "BEGIN; SELECT id FROM users WHERE lower(email) = lower(:email); {SIGN_UP}; COMMIT"
        ),
    ] {
        agree(real, &LOWER.replace(SIGN_UP, &body));
    }
    assert_eq!(agree(real, TRIGGER), ["23514", "23514 40001", "23514 40001"]);
}

pub(crate) fn table_locks_are_as_in_postgresql() {
    let real = &mut Real::start(Engine::Postgres);
    for (old, new, found) in [
        ("EXCLUSIVE", "EXCLUSIVE", [""; 3]),
        ("EXCLUSIVE", "SHARE", ["40P01"; 3]),
        ("MODE", "MODE NOWAIT", ["55P03"; 3]),
        ("BEGIN;", "BEGIN; SELECT 1;", ["", "40001", "40001"]),
        ("EXCLUSIVE", "ROW EXCLUSIVE", ["overdraft", "40001", "40001"]),
    ] {
        assert_eq!(agree(real, &LOCK.replace(old, new)), found, "{new}");
    }
    let modes = "ACCESS SHARE,ROW SHARE,ROW EXCLUSIVE,SHARE UPDATE EXCLUSIVE,SHARE,SHARE ROW EXCLUSIVE,EXCLUSIVE,\
        ACCESS EXCLUSIVE";
    let locks = modes.split(',').map(|mode| format!("LOCK TABLE t IN {mode} MODE"));
    let others = ["SELECT v FROM t", "SELECT v FROM t FOR SHARE", "INSERT INTO u VALUES (1)"];
    for held in locks.clone() {
        for asked in locks.clone().chain(others.map(String::from)) {
            let steps = [(0, &*held), (1, &asked), (0, "UPDATE t SET v = 1"), (0, "COMMIT")];
            let level = if others.contains(&&*asked) { &Level::ALL[..2] } else { &Level::ALL[..1] };
            level.iter().for_each(|&level| type_in(real, level, &steps));
        }
    }
    // The reader 2 queues behind 1, which waits for 0. Once 0 waits for 2, the server lets 2 go first.
    let (read, lock) = ("SELECT v FROM t", "LOCK TABLE t");
    let steps = [
        (0, read),
        (2, "LOCK TABLE u"),
        (1, lock),
        (2, read),
        (0, "SELECT id FROM u"),
        (2, "COMMIT"),
    ];
    type_in(real, Level::ReadCommitted, &steps);
}

/// Types statements into sessions that have begun a transaction. One that waits gets no more.
fn type_in(real: &mut Real, level: Level, steps: &[(u32, &str)]) {
    const SETUP: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 0);
        CREATE TABLE u (id INT PRIMARY KEY REFERENCES t (id))";
    let recipe = read_setup(SETUP, Engine::Postgres).unwrap();
    let compared = confirmed(|| {
        let mut both = Comparison::start(real, &recipe, SETUP, level);
        for &(session, sql) in [(0, "BEGIN"), (1, "BEGIN"), (2, "BEGIN")].iter().chain(steps) {
            if !both.waits(Session(session)) {
                say(&mut both, &recipe, Session(session), sql)?;
            }
        }
        Ok(())
    });
    compared.unwrap_or_else(|difference| panic!("{difference}"));
}
