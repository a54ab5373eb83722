//! The meaning of single statements. Whatever the model answers, the server must answer too; the model may refuse.

mod edges;
mod random;
mod table;

use faultline_sql::{Answer, Datum, Engine, Level, Recipe, Server, Session, Sql};
use faultline_sql_reader::{read_setup, read_statement};

use super::comparison::is_shown_as;
use super::real::{Real, Response};

pub(crate) fn every_row_of_the_table_is_as_in_postgresql() {
    table::compare(Beside::start(Engine::Postgres));
}

pub(crate) fn every_row_of_the_table_is_as_in_mysql() {
    table::compare(Beside::start(Engine::MySql));
}

pub(crate) fn random_expressions_and_files_are_as_in_postgresql() {
    random::compare(Beside::start(Engine::Postgres));
}

pub(crate) fn random_expressions_and_files_are_as_in_mysql() {
    random::compare(Beside::start(Engine::MySql));
}

/// The outcome of a statement on both sides.
#[derive(Clone, Copy, PartialEq)]
enum Outcome {
    /// The model refuses it as it is read, whatever the rows are.
    Unread,
    Refused,
    SameError,
    Same,
    Different,
}

/// The model and a real server, with the same edge values in their tables.
struct Beside {
    real: Real,
    recipe: Recipe,
    model: Server,
    differences: Vec<String>,
}

impl Beside {
    fn start(engine: Engine) -> Beside {
        let (mut real, setup) = (Real::start(engine), edges::setup(engine));
        real.reset(&setup, Level::ReadCommitted);
        real.ask(if engine == Engine::Postgres {
            "SET timezone = 'UTC'"
        } else {
            "SET time_zone = '+00:00'"
        });
        let recipe = read_setup(&setup, engine).expect("a setup that the model reads");
        let model = recipe.server(Level::ReadCommitted).expect("rows that the model stores");
        Beside { real, recipe, model, differences: Vec::new() }
    }

    fn engine(&self) -> Engine {
        self.real.engine
    }

    /// Runs a query on both sides.
    fn compare(&mut self, text: &str) -> Outcome {
        match read_statement(&self.recipe, text) {
            Ok(sql) => self.send(&sql, text).0,
            Err(_) => Outcome::Unread,
        }
    }

    /// Runs a write on both sides, compares what a query then finds, and rolls back.
    fn compare_write(&mut self, write: &str, query: &str) -> Outcome {
        if read_statement(&self.recipe, write).is_err() {
            return Outcome::Unread;
        }
        self.compare("BEGIN");
        let outcome = self.compare(write);
        if outcome == Outcome::Same && self.compare(query) == Outcome::Different {
            self.differences.push(format!("  after {write}"));
        }
        self.compare("ROLLBACK");
        outcome
    }

    fn send(&mut self, sql: &Sql, text: &str) -> (Outcome, Answer) {
        let ours = self.model.execute(Session(0), sql).expect("no lock to wait for");
        if matches!(ours, Answer::Refused(_)) {
            return (Outcome::Refused, ours);
        }
        let theirs = self.real.respond(text);
        let is_same_row = |(ours, theirs): (&Vec<Datum>, &Vec<String>)| {
            let is_same = |(value, text): (&Datum, &String)| match value {
                // These are two spellings of a whole DOUBLE PRECISION.
                Datum::Number(number) if text == "-0" || text.contains("e+") => {
                    text.parse() == Ok(number.units as f64)
                }
                // PostgreSQL's zeros after the point show when a number becomes text.
                Datum::Number(number) if self.engine() == Engine::Postgres => {
                    number.to_string() == *text
                }
                _ => is_shown_as(value, text),
            };
            ours.len() == theirs.len() && ours.iter().zip(theirs).all(is_same)
        };
        let outcome = match (&ours, &theirs) {
            (Answer::Failed(failure), Response::Error(code)) if failure.code() == code => {
                Outcome::SameError
            }
            (Answer::Done(_, count), Response::Count(real)) if count.unwrap_or(0) == *real => {
                Outcome::Same
            }
            (Answer::Rows(rows), Response::Rows(real))
                if rows.len() == real.len() && rows.iter().zip(real).all(is_same_row) =>
            {
                Outcome::Same
            }
            _ => {
                self.differences
                    .push(format!("{text}\n  the model: {ours}\n  the server: {theirs:?}"));
                Outcome::Different
            }
        };
        (outcome, ours)
    }

    fn assert_no_difference(&self) {
        assert!(
            self.differences.is_empty(),
            "{} differ:\n{}",
            self.differences.len(),
            self.differences.join("\n")
        );
    }
}
