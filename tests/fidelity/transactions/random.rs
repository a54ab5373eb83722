//! Random transactions in random interleavings. A seed decides the level, the sessions and their SQL.

use std::collections::{BTreeMap, VecDeque};

use faultline_sql::{Answer, Engine, Level, Session};
use faultline_sql_reader::{read_setup, read_statement};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use super::comparison::{Comparison, Difference, confirmed};
use super::random_sql::{self, Generator};
use super::real::Real;

/// The number of runs, unless `SQL_RUNS` names another.
const RUNS: u64 = 300;

/// Counts of events, such as an error code.
type Seen = BTreeMap<&'static str, usize>;

fn number(variable: &str) -> Option<u64> {
    std::env::var(variable).ok().map(|number| number.parse().expect("a number"))
}

/// Compares the runs from the seed `SQL_FIDELITY_SEED` on. A full set must have every `expected` event.
pub(super) fn compare(real: &mut Real, expected: &[&str]) {
    let (first, runs) =
        (number("SQL_FIDELITY_SEED").unwrap_or(1), number("SQL_RUNS").unwrap_or(RUNS));
    let (mut seen, mut differing) = (Seen::new(), Vec::new());
    for seed in first..first + runs {
        match confirmed(|| run(real, seed)) {
            Ok(events) => events.into_iter().for_each(|event| *seen.entry(event).or_default() += 1),
            Err(difference) => {
                println!("seed {seed}, {difference}");
                differing.push(seed);
            }
        }
    }
    // The last run may have ended while a statement waited.
    real.reset("", Level::ReadCommitted);
    println!(
        "{}: {} of {runs} runs agree; {seen:?}",
        real.engine.name(),
        runs - differing.len() as u64
    );
    assert!(differing.is_empty(), "the model differs with the seeds {differing:?}");
    if runs >= RUNS {
        assert!(seen.get("a refusal").is_none_or(|refusals| refusals * 20 < seen["an answer"]));
        for event in expected {
            assert!(seen.contains_key(event), "no run had {event}");
        }
    }
}

fn run(real: &mut Real, seed: u64) -> Result<Vec<&'static str>, Difference> {
    let (engine, mut rng) = (real.engine, Pcg64Mcg::seed_from_u64(seed));
    let setup = random_sql::setup(engine);
    let recipe = read_setup(&setup, engine).expect("a setup that the model reads");
    let mut comparison = Comparison::start(real, &recipe, &setup, Level::ALL[seed as usize % 3]);
    let mut generator = Generator::new(engine, &mut rng);
    let sessions = if seed.is_multiple_of(4) { 3 } else { 2 };
    let mut scripts: Vec<VecDeque<String>> =
        (0..sessions).map(|_| generator.script().into()).collect();

    // InnoDB purges deleted index entries at a time of its own, but never while a snapshot needs them.
    if engine == Engine::MySql {
        for text in [
            "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            "START TRANSACTION WITH CONSISTENT SNAPSHOT",
        ] {
            let sql = read_statement(&recipe, text).expect("a statement that the model reads");
            comparison.send(
                Session(sessions),
                text,
                comparison.forecast(Session(sessions), &sql),
            )?;
        }
    }

    let mut events = Vec::new();
    loop {
        let is_ready = |it: &Session| !comparison.waits(*it) && !scripts[it.0 as usize].is_empty();
        let ready: Vec<_> = (0..sessions).map(Session).filter(is_ready).collect();
        if ready.is_empty() {
            break;
        }
        let session = ready[rng.random_range(0..ready.len())];
        let text = scripts[session.0 as usize].pop_front().expect("a statement");
        let sql = read_statement(&recipe, &text).unwrap_or_else(|it| panic!("{text}: {it:?}"));
        let forecast = comparison.forecast(session, &sql);
        if forecast.is_race {
            events.push("an end before a race");
            break;
        } else if forecast.is_refused() {
            events.push("a refusal");
            continue;
        }
        for answer in comparison.send(session, &text, forecast)?.into_values() {
            events.push(if let Answer::Failed(failure) = answer {
                failure.code()
            } else {
                "an answer"
            });
        }
        events.extend(comparison.waits(session).then_some("a wait"));
    }
    comparison.check_tables().map(|()| events)
}
