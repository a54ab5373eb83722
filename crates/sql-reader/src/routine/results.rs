//! What a call hands to its caller.
//!
//! A call that only reads is lowered a second time, so that its results are computed. Of any other call, only the
//! statements that shape its result are marked, and only after a handler could have caught the error of a race. The
//! marks that a run passes then show whether the caller can tell it from a success.

use super::super::lexer::spelled;
use super::Read;
use super::builder::{Builder, RESULT};
use super::header::{Header, Language};
use super::phrase::{Phrase, name_of};
use super::syntax::{Body, Handler, Query, Statement, flattened};
use super::unread::Needed;
use faultline_sql::tree::{Command, Contention, Expr, Program, Step};

/// The name that code needs if its caller's results are computed.
pub(super) const RESULTS: &str = "(results)";

/// Lowers a call, with its results if it only reads and the model can compute them.
pub(crate) fn with_results_of_reads(lower: impl Fn(bool) -> Read<Program>) -> Read<Program> {
    let plain = lower(false)?;
    if !plain.only_reads() || plain.commands().any(Command::takes_what_is_free) {
        return Ok(plain);
    }
    let refusals = |program: &Program| {
        program.steps.iter().filter(|(_, step)| matches!(step, Step::Refuse(_))).count()
    };
    Ok(lower(true).ok().filter(|full| refusals(full) <= refusals(&plain)).unwrap_or(plain))
}

impl Header<'_> {
    /// Names the variables that the caller gets when the routine ends.
    pub(super) fn result_variables(&self) -> Vec<String> {
        let outputs: Vec<String> = self.outputs().map(str::to_owned).collect();
        if self.language == Language::Sql || self.returns_rows {
            Vec::new()
        } else if outputs.is_empty() && self.returns_one && !self.result_type.is_empty() {
            vec![RESULT.to_owned()]
        } else {
            outputs
        }
    }
}

/// The variables of a routine whose values reach its caller.
#[derive(Default)]
pub(super) struct Reported(Vec<String>);

impl Reported {
    pub(super) fn of(header: &Header, statements: &[&Statement]) -> Reported {
        let (mut reported, mut known) =
            (Reported(header.outputs().map(str::to_owned).collect()), None);
        while known.replace(reported.0.len()) != Some(reported.0.len()) {
            for statement in statements {
                for name in reported.value(statement).into_iter().flatten().filter_map(name_of) {
                    if !reported.0.contains(&name) {
                        reported.0.push(name);
                    }
                }
            }
        }
        reported
    }

    /// Returns the value with which a statement shapes what the caller gets.
    fn value<'s>(&self, statement: &'s Statement) -> Option<Phrase<'s>> {
        let reaches = |name: &str| {
            name.starts_with('@')
                || name.split('.').any(|part| self.0.iter().any(|own| own == part))
        };
        match statement {
            Statement::Return(value) if !value.is_empty() => Some(value),
            Statement::Sql(query) if query.is_returned || query.is_output() => Some(&query.sql),
            Statement::Assign(name, value) if reaches(name) => Some(value),
            _ => None,
        }
    }

    fn text(&self, statement: &Statement) -> Option<String> {
        let value = spelled(self.value(statement)?);
        Some(if let Statement::Assign(name, _) = statement {
            format!("{name} := {value}")
        } else {
            value
        })
    }

    /// Tells whether a handler catches the error of a race, and then answers nothing, or just what `body` always does.
    pub(super) fn is_hidden_by(&self, handler: &Handler, body: &Body) -> bool {
        let texts = |body| -> Vec<String> {
            flattened(body).into_iter().filter_map(|statement| self.text(statement)).collect()
        };
        let usual = texts(body);
        let is_usual = |own: &String| !usual.is_empty() && usual.iter().all(|text| text == own);
        handler.conditions.iter().any(|condition| Contention::is_caught_by(&condition.prefix))
            && !flattened(&handler.body).iter().any(|own| matches!(own, Statement::Raise(_)))
            && texts(&handler.body).iter().all(is_usual)
    }
}

impl Builder<'_> {
    /// Has the results of an application's statements computed.
    pub(crate) fn keep_results(&mut self) {
        self.needed = Needed::of(&[], [RESULTS.to_owned()].iter());
    }

    pub(crate) fn keeps_results(&self) -> bool {
        self.needed.has(RESULTS)
    }

    /// Tells whether a query's rows are among the call's results. A procedure of MySQL sends all that it does not keep.
    pub(super) fn returns(&self, query: &Query) -> bool {
        let is_sent = !self.is_postgres() && !self.context.is_in_statement;
        self.keeps_results() && query.into.is_empty() && (query.is_returned || is_sent)
    }

    /// Tells whether a statement calls functions for their effects alone, as `PERFORM` does.
    pub(super) fn discards(&self, query: &Query) -> bool {
        self.header.language == Language::PlPgSql
            && query.bare_items().is_some()
            && query.into.is_empty()
            && !query.is_returned
    }

    /// Hands over the value of `RETURN`, or the `OUT` parameters.
    pub(super) fn return_variables(&mut self) -> Read<()> {
        let mut values = Vec::new();
        for name in self.header.result_variables() {
            values.push(Expr::Variable(self.target(&name)?));
        }
        if !values.is_empty() {
            self.push(Step::Output(values));
        }
        Ok(())
    }

    /// Marks a statement that shapes what the caller gets.
    pub(super) fn note_report(&mut self, statement: &Statement) {
        if self.row.is_none()
            && !self.context.is_discarded
            && let Some(text) = self.reported.text(statement)
            && self.commands(0).any(Command::catches_contention)
        {
            self.push(Step::Report(Some(text)));
        }
    }

    /// Marks an error that the code raises for its caller.
    pub(crate) fn note_error(&mut self) {
        if self.commands(0).any(|command| command.catches_contention() || command.is_returned) {
            self.push(Step::Report(None));
        }
    }
}
