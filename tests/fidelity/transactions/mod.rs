//! Compares the database that reads SQL as text with PostgreSQL and MySQL: the same rows, counts,
//! error codes, waits and final tables, at all three isolation levels.
//!
//! Needs PostgreSQL's server. `make fidelity` adds MySQL, and asks for more runs with `SQL_RUNS`.

pub(crate) mod choices;
pub(crate) mod clock;
pub(crate) mod collations;
mod comparison;
pub(crate) mod cures;
pub(crate) mod mysql_session;
pub(crate) mod names;
pub(crate) mod pasted;
pub(crate) mod printed;
mod random;
mod random_sql;
mod real;
mod real_mysql;
pub(crate) mod recipes;
pub(crate) mod routines;
pub(crate) mod schemas;
pub(crate) mod slips;
pub(crate) mod typing;
pub(crate) mod verdicts;

use faultline_sql::Engine;

pub(crate) use real::{Real, Response};

pub(crate) fn random_transactions_run_as_in_postgresql() {
    let expected = ["a wait", "23503", "23505", "23514", "25P02", "40001", "40P01", "55P03"];
    random::compare(&mut Real::start(Engine::Postgres), &expected);
}

pub(crate) fn random_transactions_run_as_in_mysql() {
    let expected = ["a wait", "1062", "1213", "1452", "3572", "3819"];
    random::compare(&mut Real::start(Engine::MySql), &expected);
}

pub(crate) fn every_interleaving_of_the_recipes_runs_as_in_postgresql() {
    recipes::compare_all(&mut Real::start(Engine::Postgres));
}

pub(crate) fn every_interleaving_of_the_recipes_runs_as_in_mysql() {
    recipes::compare_all(&mut Real::start(Engine::MySql));
}
