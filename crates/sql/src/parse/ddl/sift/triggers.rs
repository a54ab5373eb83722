//! The triggers that cannot touch a race: those that never fire, and those that only set columns which nothing reads.

use super::catalog::{Catalog, Code, Runs};
use super::evaluated::is_harmless;
use super::lexer::{self, Class, Lexeme, after, is_any, is_phrase};
use super::phrase::{
    after_any, begins, behind, compose, first_group, has, items, name, skip, unqualified, word,
    words,
};
use super::tree::Engine;
use super::usage::Usage;

/// The clauses of a `CREATE TRIGGER`.
pub(super) struct Trigger<'l> {
    pub table: usize,
    pub line: u32,
    /// From `BEFORE` or `AFTER` up to `ON`.
    events: &'l [Lexeme],
    /// All that follows the table.
    action: &'l [Lexeme],
}

/// A column of the new row, and its value.
type NewValue = (String, Vec<Lexeme>);

/// Reads `NEW.column = value`, if the value has no effects.
fn assigned_column(assignment: &[Lexeme]) -> Option<NewValue> {
    let [column, sign, value @ ..] = after(assignment, "NEW .")? else { return None };
    (is_any(sign, "= :=") && is_harmless(value)).then_some((word(column)?, value.to_vec()))
}

/// Lists the columns that a body sets, if it does nothing else.
fn assigned_columns(body: &[Lexeme], engine: Engine) -> Option<Vec<NewValue>> {
    let mut statements = lexer::statements(skip(body, "BEGIN"));
    statements.pop_if(|last| is_phrase(last, "END"));
    if engine == Engine::Postgres {
        statements.pop_if(|last| is_phrase(last, "RETURN NEW"))?;
    }
    statements.into_iter().flat_map(|it| items(skip(it, "SET"))).map(assigned_column).collect()
}

impl<'l> Trigger<'l> {
    pub(super) fn of(code: &Code<'l>) -> Option<Self> {
        let Runs::With(table) = code.runs else { return None };
        let (_, rest) = name(behind(code.statement, "TRIGGER")?)?;
        let on = rest.iter().position(|lexeme| lexeme.is("ON"))?;
        let (line, events, action) =
            (code.statement[0].line, &rest[..on], name(&rest[on + 1..])?.1);
        let mut kinds = after_any(events, "BEFORE|AFTER")?.split(|lexeme| lexeme.is("OR"));
        let is_event = |event: &[Lexeme]| {
            matches!(after_any(event, "INSERT|UPDATE|DELETE|TRUNCATE"), Some([]))
                || begins(event, "UPDATE OF")
        };
        (code.title.starts_with("CREATE TRIGGER") && kinds.all(is_event)).then_some(Trigger {
            table,
            line,
            events,
            action,
        })
    }

    pub(super) fn is(&self, other: &Trigger) -> bool {
        std::ptr::eq(self.events, other.events)
    }

    pub(super) fn is_for(&self, event: &str) -> bool {
        has(self.events, event)
    }

    /// Tells whether the transactions, or the setup below the trigger, can fire it.
    pub(super) fn fires(&self, catalog: &Catalog, usage: &Usage) -> bool {
        let columns = behind(self.events, "UPDATE OF").map(words);
        let is_watched = |column: &String| columns.as_ref().is_none_or(|all| all.contains(column));
        let mut later = catalog
            .writes
            .iter()
            .filter(|write| write.table == self.table && write.statement[0].line >= self.line);
        self.is_for("INSERT") && !usage.inserts.is_empty()
            || self.is_for("DELETE") && usage.has_deletes
            || self.is_for("UPDATE") && usage.assigned.iter().any(is_watched)
            || later.any(|write| {
                let verbs = ["INSERT", "UPDATE", "DELETE"].into_iter();
                begins(write.statement, "REPLACE")
                    || verbs.filter(|verb| self.is_for(verb)).any(|it| has(write.statement, it))
            })
    }

    /// Lists the columns of the new row that the trigger sets, if it does nothing else.
    pub(super) fn only_sets(&self, catalog: &Catalog) -> Option<Vec<String>> {
        Some(self.assignments(catalog)?.into_iter().map(|(column, _)| column).collect())
    }

    /// Lists those columns with their values.
    pub(super) fn assignments(&self, catalog: &Catalog) -> Option<Vec<NewValue>> {
        let is_early = begins(self.events, "BEFORE") && !self.is_for("DELETE|TRUNCATE");
        let action = after(self.action, "FOR EACH ROW").filter(|_| is_early)?;
        if catalog.is_mysql {
            return assigned_columns(action, Engine::MySql);
        }
        let (condition, call) = action.split_at(action.iter().position(|it| it.is("EXECUTE"))?);
        let (function, arguments) = name(after_any(call, "EXECUTE FUNCTION|EXECUTE PROCEDURE")?)
            .filter(|_| is_harmless(condition))?;
        let runs = Runs::Named(unqualified(&function).to_owned());
        match catalog.code.iter().rfind(|code| code.runs == runs) {
            Some(code) => {
                let value = |option: &str| behind(code.statement, option)?.first();
                let is = |option, text| {
                    value(option).is_some_and(|to| to.text.eq_ignore_ascii_case(text))
                };
                let body = value("AS").filter(|body| body.class == Class::Body)?;
                if !is("RETURNS", "trigger") || !is("LANGUAGE", "plpgsql") {
                    return None;
                }
                let mut lexemes = lexer::lexemes(&body.text, Engine::Postgres).ok()?;
                lexemes.iter_mut().for_each(|lexeme| lexeme.line += body.line - 1);
                assigned_columns(&lexemes, Engine::Postgres)
            }
            None if unqualified(&function) == "moddatetime" => {
                let column = first_group(arguments)?.0.first()?;
                Some(vec![(column.text.to_lowercase(), compose(column, "now()", &[]))])
            }
            None => None,
        }
    }
}
