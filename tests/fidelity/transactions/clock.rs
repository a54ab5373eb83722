//! Times, sleeps, `READ ONLY` and lock timeouts.

use faultline_sql::{Abort, Answer, Engine, Level, Recipe, Session};
use faultline_sql_reader::{read, read_setup, read_statement};

use super::comparison::{Comparison, Difference, confirmed};
use super::real::{Real, Response};
use super::recipes::{Source, compare};

/// A setup, an empty line, and lines of statements.
const TIMES: &str = include_str!("../../data/sql/clock/times.txt");
const REPORT: &str = include_str!("../../data/sql/clock/report.sql");

pub(crate) fn times_and_modes_are_as_in_postgresql() {
    let real = &mut Real::start(Engine::Postgres);
    times(real);
    read_only_reports(real);
    lock_timeout(real, "SET LOCAL lock_timeout = '20ms'");
}

pub(crate) fn times_and_modes_are_as_in_mysql() {
    let real = &mut Real::start(Engine::MySql);
    times(real);
    lock_timeout(real, "SET innodb_lock_wait_timeout = 1");
}

pub(super) fn say(
    both: &mut Comparison,
    recipe: &Recipe,
    session: Session,
    statements: &str,
) -> Result<(), Difference> {
    statements.split(';').try_for_each(|text| {
        let forecast = both.forecast(session, &read_statement(recipe, text).expect(text));
        both.send(session, text, forecast).map(drop)
    })
}

fn times(real: &mut Real) {
    let ((setup, lines), engine) = (TIMES.split_once("\n\n").unwrap(), real.engine);
    let recipe = read_setup(setup, engine).unwrap();
    // Midnight can spoil one run.
    let run = confirmed(|| {
        let mut both = Comparison::start(real, &recipe, setup, Level::ReadCommitted);
        let lines =
            lines.lines().map(|line| line.split_once(" -- ").unwrap_or((line, engine.id())));
        lines
            .filter(|(_, owner)| *owner == engine.id())
            .try_for_each(|(line, _)| say(&mut both, &recipe, Session(0), line))
    });
    run.unwrap_or_else(|difference| panic!("{difference}"));
}

/// A report fails, or fails the pivot, only if its snapshot has the writer's commit.
fn read_only_reports(real: &mut Real) {
    let (recipe, source) = (read(REPORT, real.engine).unwrap(), Source::of(REPORT, real.engine));
    let statements = [
        ["BEGIN; SELECT v FROM a", "UPDATE b SET v = 1; COMMIT"],
        ["BEGIN; UPDATE a SET v = 1", "COMMIT"],
        ["BEGIN READ ONLY; SELECT v FROM a", "SELECT v FROM b"],
    ];
    for order in [[0, 2, 1, 1, 0, 2], [0, 1, 1, 2, 0, 2], [0, 2, 2, 1, 1, 0], [0, 1, 1, 2, 2, 0]] {
        let mut both = Comparison::start(real, &recipe, &source.setup, Level::Serializable);
        let mut left = statements.map(IntoIterator::into_iter);
        for call in order {
            say(&mut both, &recipe, Session(call as u32), left[call].next().unwrap()).unwrap();
        }
    }
    if std::env::var_os("SQL_RUNS").is_some() {
        compare(real, &recipe, &source, Level::Serializable).unwrap();
    }
}

fn lock_timeout(real: &mut Real, set: &str) {
    const SETUP: &str = "CREATE TABLE t (v INT); INSERT INTO t VALUES (0)";
    const WRITE: &str = "UPDATE t SET v = 1";
    let (recipe, holder, waiter) =
        (read_setup(SETUP, real.engine).unwrap(), Session(0), Session(1));
    let mut both = Comparison::start(real, &recipe, SETUP, Level::ReadCommitted);
    say(&mut both, &recipe, holder, &format!("BEGIN; {WRITE}")).unwrap();
    say(&mut both, &recipe, waiter, &format!("BEGIN; {set}")).unwrap();
    assert_eq!(both.model.execute(waiter, &read_statement(&recipe, WRITE).unwrap()), None);
    let Answer::Failed(ours) = both.model.abort(waiter, Abort::LockTimeout) else {
        panic!("no error")
    };
    let mut theirs = real.send(waiter, WRITE).remove(&waiter);
    for _ in 0..200 {
        theirs = theirs.or_else(|| {
            std::thread::sleep(std::time::Duration::from_millis(50));
            real.send(holder, "SELECT 1").remove(&waiter)
        });
    }
    assert!(matches!(&theirs, Some(Response::Error(code)) if code == ours.code()), "{theirs:?}");
}
