//! Compares the modelled database with PostgreSQL, using several sessions, and with SQLite where one
//! connection is enough.
//!
//! Needs PostgreSQL's server and `sqlite3`.

use std::collections::BTreeSet;
use std::thread;
use std::time::Duration;

use faultline_sql::{Condition, Isolation, Locking, Reply, Session, Statement, Value};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

mod comparison;
pub(crate) mod prepared;
mod random_statements;
pub(crate) mod real_postgres;
mod real_sqlite;
mod unspecified;

use comparison::{Comparison, Model, SESSIONS};
use random_statements::{SCHEMA, about_a_lock, about_notes, about_rows, about_transactions};
use real_postgres::RealPostgres;
use unspecified::is_unspecified;

/// The seed, unless `SQL_FIDELITY_SEED` names another.
const SEED: u64 = 1;
const STEPS: usize = 20_000;
/// The session that does not wait for ever, and how long it does.
const IMPATIENT: Session = Session(0);
const LOCK_TIMEOUT_MS: u64 = 10;
/// How long a session waits before it looks for a deadlock.
const DEADLOCK_TIMEOUT: Duration = Duration::from_millis(30);

fn seed() -> u64 {
    std::env::var("SQL_FIDELITY_SEED").map_or(SEED, |seed| seed.parse().expect("a number"))
}

fn random_statement(rng: &mut Pcg64Mcg, comparison: &Comparison, session: Session) -> Statement {
    let nobody_in_transaction = (0..SESSIONS).all(|number| {
        let session = Session(number);
        !comparison.is_in_transaction(session) && !comparison.model.waits(session)
    });
    let in_transaction = comparison.is_in_transaction(session);
    let about_itself = match (in_transaction, comparison.failed.contains(&session)) {
        (true, true) => 7,
        (true, false) => 1,
        (false, _) => 4,
    };
    match rng.random_range(0..10) {
        dice if dice < about_itself => about_transactions(rng, in_transaction),
        9 if nobody_in_transaction => about_notes(rng),
        7.. if in_transaction => about_a_lock(rng),
        _ => about_rows(rng),
    }
}

/// The real server's scheduler decides which of several waits ends first, and on a busy machine it may
/// do so in an order that the comparison does not foresee. A difference in the model would come again.
/// So a first difference is only printed, and the same statements must pass a second time.
pub(crate) fn interleaved_transactions_are_answered_as_postgresql_answers() {
    let once = || interleave(&RealPostgres::start(DEADLOCK_TIMEOUT));
    if std::panic::catch_unwind(once).is_err() {
        eprintln!("a difference from PostgreSQL, see above; once more");
        once();
    }
}

fn interleave(server: &RealPostgres) {
    let mut comparison = Comparison::with(server);
    comparison.ask(IMPATIENT, &Statement::SetLockTimeout(LOCK_TIMEOUT_MS));
    let mut rng = Pcg64Mcg::seed_from_u64(seed());
    let mut asked = 0;
    while asked < STEPS {
        let session = Session(rng.random_range(0..SESSIONS));
        if comparison.model.waits(session) {
            continue;
        }
        let statement = random_statement(&mut rng, &comparison, session);
        if is_unspecified(&comparison, session, &statement) {
            continue;
        }
        comparison.ask(session, &statement);
        comparison.settle();
        asked += 1;
    }
    for kind in [
        "INSERT 0 1",
        "UPDATE 0",
        "UPDATE 1",
        "DELETE 0",
        "DELETE 1",
        "SELECT 0",
        "SELECT 1 ",
        "COMMIT",
        "ROLLBACK",
        "ERROR 23505: duplicate key value violates unique constraint ",
        "ERROR 23502: null value in column ",
        "ERROR 25P02: current transaction is aborted, commands ignored until end of transaction block",
        "ERROR 40001: could not serialize access due to concurrent update",
        "ERROR 40001: could not serialize access due to concurrent delete",
        "ERROR 40P01: deadlock detected",
        "ERROR 55P03: could not obtain lock on row in relation ",
        "ERROR 55P03: canceling statement due to lock timeout",
    ] {
        assert!(
            comparison.seen.contains_key(kind),
            "no reply began so: {kind}\n{:#?}",
            comparison.seen
        );
    }
}

/// The first session in a deadlock to have waited for a second looks for it, and is the victim: the one
/// that waited first or, if that one has looked in vain before, the one that closed the cycle.
pub(crate) fn a_deadlock_ends_for_who_looks_first() {
    let patient = Duration::from_secs(1);
    let server = RealPostgres::start(patient);
    let row = |name: &str| vec![Condition::Is("name", name.into())];
    let lock = |name| Statement::Select("locks", row(name), Locking::ForUpdate);
    let (one, other) = (Session(1), Session(2));
    for (pause, victim) in [(patient / 3, one), (patient * 2, other)] {
        let mut comparison = Comparison::with(&server);
        for name in ["a", "b"] {
            let values = vec![name.into(), Value::Null, 0.into()];
            comparison.ask(one, &Statement::Insert("locks", values));
        }
        for (session, name) in [(one, "a"), (other, "b")] {
            comparison.ask(session, &Statement::Begin(Isolation::ReadCommitted));
            comparison.ask(session, &lock(name));
        }
        comparison.ask(one, &lock("b"));
        thread::sleep(pause);
        comparison.ask(other, &lock("a"));
        let looks = comparison.model.first_to_look(patient);
        assert_eq!(looks, Some(victim));
        comparison.settle();
        assert_eq!(comparison.failed, BTreeSet::from([victim]));
        for session in [one, other] {
            comparison.ask(session, &Statement::Rollback);
        }
        for statement in ["DROP TABLE locks, seats, notes", "DROP SEQUENCE fence"] {
            comparison.monitor.ask(statement);
        }
    }
}

/// As workers take jobs from a table: each gets another row, until none is left.
pub(crate) fn everybody_gets_the_first_row_that_nobody_has_locked() {
    let server = RealPostgres::start(DEADLOCK_TIMEOUT);
    let mut comparison = Comparison::with(&server);
    for id in [1, 2] {
        comparison.ask(Session(0), &Statement::Insert("seats", vec![id.into(), Value::Null]));
    }
    let first = Statement::Select("seats", Vec::new(), Locking::First);
    for worker in [1, 2, 3].map(Session) {
        comparison.ask(worker, &Statement::Begin(Isolation::ReadCommitted));
        comparison.ask(worker, &first);
    }
    comparison.ask(Session(1), &Statement::Rollback);
    comparison.ask(Session(3), &first);
}

pub(crate) fn a_connection_that_ends_lets_go() {
    let server = RealPostgres::start(DEADLOCK_TIMEOUT);
    let mut comparison = Comparison::with(&server);
    let (owner, waiter) = (Session(1), Session(2));
    let lock = Statement::Insert("locks", vec!["order-42".into(), Value::Null, 0.into()]);
    let mine = vec![Condition::Is("name", "order-42".into())];
    let select = Statement::Select("locks", mine, Locking::ForUpdate);
    comparison.ask(owner, &lock);
    comparison.ask(owner, &Statement::Begin(Isolation::ReadCommitted));
    comparison.ask(owner, &select);
    comparison.ask(waiter, &select);
    assert_eq!(comparison.model.database.waits_for(waiter), Some(owner));
    // The server learns of the end of a connection at once, and rolls back.
    comparison.wires[owner.0 as usize] = server.connect();
    let replies = comparison.model.disconnect(owner);
    assert_eq!(replies.len(), 1, "the waiter has the row");
    comparison.hold(&replies);
}

pub(crate) fn one_connection_is_answered_as_sqlite_answers() {
    let mut rng = Pcg64Mcg::seed_from_u64(seed());
    let mut model = Model::new();
    let mut statements = Vec::new();
    let session = Session(1);
    while statements.len() < STEPS {
        let in_transaction = model.database.is_idle_in_transaction(session);
        let statement = match rng.random_range(0..10) {
            0 => about_transactions(&mut rng, in_transaction),
            1..3 => about_notes(&mut rng),
            _ => about_rows(&mut rng),
        };
        let Some(sql) = real_sqlite::in_sqlite(&statement, in_transaction) else { continue };
        let mut after = model.clone();
        let reply = after.execute(session, &statement).remove(0).1;
        // A statement that fails ends PostgreSQL's transaction, and not SQLite's.
        if in_transaction && matches!(reply, Reply::Error(_)) {
            continue;
        }
        model = after;
        statements.push((sql, reply));
    }
    real_sqlite::compare(&SCHEMA[..3], &statements);
}
