//! Sorts triggers into those that have to run, and those that cannot touch a race: they never fire, or only set columns
//! which nothing reads.

use std::ops::Range;

use super::super::super::program::reads_row_count;
use super::catalog::{Catalog, Code, Runs};
use super::evaluated::is_harmless;
use super::lexer::{self, Class, Lexeme, after, is_any, is_phrase};
use super::phrase::{
    after_any, begins, behind, compose, group, has, items, name, skip, unqualified, word, words,
};
use super::unread::Columns;
use super::usage::Usage;
use faultline_sql::tree::Engine;

/// The clauses of a `CREATE TRIGGER`.
pub(crate) struct Trigger<'l> {
    pub name: String,
    pub(super) table: usize,
    pub table_name: String,
    pub statement: &'l [Lexeme],
    pub line: u32,
    /// From `BEFORE` or `AFTER` up to `ON`.
    events: &'l [Lexeme],
    /// The table's name.
    target: &'l [Lexeme],
    /// All that follows the table.
    action: &'l [Lexeme],
    /// The lines of the setup in which it is in force. The last range reaches the calls, unless the setup drops it.
    lines: Vec<Range<u32>>,
    /// The columns of which an update must set one to fire it; `None` for any.
    watched: Option<Vec<String>>,
}

/// Lists the row triggers that can matter to the statements in `used`.
pub(crate) fn running_triggers<'l>(
    setup: &[&'l [Lexeme]],
    used: &[&[Lexeme]],
    engine: Engine,
) -> Vec<Trigger<'l>> {
    if !setup.iter().any(|statement| has(statement, "TRIGGER")) {
        return Vec::new();
    }
    let catalog = Catalog::of(setup, engine);
    let (usages, unread) = (catalog.usages(used), catalog.unread(used));
    let matters = |trigger: &Trigger| {
        let usage = &usages[trigger.table];
        trigger.for_each_row().is_some()
            && trigger.fires(&catalog, usage)
            && trigger.stamped(&catalog, &unread, used).is_none()
            && (usage.is_touched || catalog.reached(trigger.statement, &usages).is_some())
    };
    catalog.triggers().filter(matters).collect()
}

impl<'l> Catalog<'l> {
    pub(super) fn triggers(&self) -> impl Iterator<Item = Trigger<'l>> {
        let all = || self.code.iter().filter_map(|code| Trigger::of(code, self));
        all().map(move |mut trigger| {
            let has_before = || {
                all().any(|other| {
                    other.table == trigger.table
                        && other.is_before()
                        && other.is_for("UPDATE")
                        && other.for_each_row().is_some()
                        && other.is_in_force(None)
                })
            };
            // PostgreSQL also updates each generated column whose inputs are set. A `BEFORE` trigger could set any.
            let inputs =
                self.inputs_of(trigger.table, trigger.watched.as_deref().unwrap_or_default());
            if !inputs.is_empty() {
                trigger.watched = trigger
                    .watched
                    .clone()
                    .filter(|_| !has_before())
                    .map(|own| [own, inputs].concat());
            }
            trigger
        })
    }

    /// Lists the words in the expressions of those `columns` that are generated.
    fn inputs_of(&self, table: usize, columns: &[String]) -> Vec<String> {
        let fields =
            self.tables[table].fields.iter().filter(|field| columns.contains(&field.name.text));
        let expressions =
            fields.filter_map(|field| field.option("GENERATED ALWAYS AS").and_then(group));
        expressions.flat_map(|(expression, _)| words(expression)).collect()
    }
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
    pub(super) fn of(code: &Code<'l>, catalog: &Catalog) -> Option<Self> {
        let (Runs::With(table), statement) = (&code.runs, code.statement) else { return None };
        let (_, rest) = name(behind(statement, "TRIGGER")?)?;
        let on = rest.iter().position(|lexeme| lexeme.is("ON"))?;
        let (events, action) = (&rest[..on], name(&rest[on + 1..])?.1);
        let mut kinds = after_any(events, "BEFORE|AFTER")?.split(|lexeme| lexeme.is("OR"));
        let is_event = |event: &[Lexeme]| {
            matches!(after_any(event, "INSERT|UPDATE|DELETE|TRUNCATE"), Some([]))
                || begins(event, "UPDATE OF")
        };
        let mut trigger = Trigger {
            name: word(&statement[statement.len() - rest.len() - 1])?,
            table: *table,
            table_name: catalog.tables[*table].name.clone(),
            statement,
            line: statement[0].line,
            events,
            target: &rest[on + 1..rest.len() - action.len()],
            action,
            lines: Vec::new(),
            watched: behind(events, "UPDATE OF").map(words),
        };
        trigger.lines = trigger.lifetime(catalog);
        (code.title.starts_with("CREATE TRIGGER") && kinds.all(is_event)).then_some(trigger)
    }

    /// Finds the lines in which the trigger exists, and the session does not act as a replica's.
    fn lifetime(&self, catalog: &Catalog) -> Vec<Range<u32>> {
        let (mut lines, mut start) = (Vec::new(), None);
        let (mut exists, mut is_replica, mut is_taken) = (false, false, false);
        for statement in &catalog.statements {
            let line = statement[0].line;
            if exists && !is_replica {
                start.get_or_insert(line);
            } else if let Some(start) = start.take() {
                lines.push(start..line);
            }
            if statement.element_offset(&self.statement[0]).is_some() {
                exists = !is_taken || !has(statement, "TRIGGER IF NOT EXISTS");
            } else if begins(statement, "SET|RESET") && has(statement, "session_replication_role") {
                is_replica =
                    statement.last().is_some_and(|role| role.text.eq_ignore_ascii_case("replica"));
            } else if self.is_dropped_by(statement, catalog) {
                (exists, is_taken) = (false, false);
            } else if begins(statement, "CREATE") {
                let created = behind(statement, "TRIGGER").and_then(name);
                is_taken |= created.is_some_and(|(it, _)| unqualified(&it) == self.name);
            }
        }
        let end = catalog.statements.last().map_or(0, |last| last[0].line + 1);
        lines.extend(start.map(|start| start..end));
        lines.extend(exists.then_some(end..u32::MAX));
        lines
    }

    fn is_dropped_by(&self, statement: &[Lexeme], catalog: &Catalog) -> bool {
        let named = |start| after_any(statement, start).and_then(name);
        let is_own = |(dropped, rest): (String, &[Lexeme])| {
            let table = behind(rest, "ON").and_then(name).map(|(table, _)| catalog.table(&table));
            unqualified(&dropped) == self.name
                && table.is_none_or(|table| table == Some(self.table))
        };
        let is_own_function = |(dropped, rest): (String, &[Lexeme])| {
            has(rest, "CASCADE")
                && self.function().is_some_and(|(own, _)| own == unqualified(&dropped))
        };
        named("DROP TRIGGER|CREATE OR REPLACE TRIGGER").is_some_and(is_own)
            || named("DROP FUNCTION").is_some_and(is_own_function)
    }

    /// Tells whether the trigger is in force in a line of the setup, or else for the calls.
    pub(crate) fn is_in_force(&self, setup_line: Option<u32>) -> bool {
        self.lines.iter().any(|lines| lines.contains(&setup_line.unwrap_or(u32::MAX - 1)))
    }

    pub(crate) fn is(&self, other: &Trigger) -> bool {
        (self.line, self.table, &self.name) == (other.line, other.table, &other.name)
    }

    pub(crate) fn is_for(&self, event: &str) -> bool {
        has(self.events, event)
    }

    pub(crate) fn is_before(&self) -> bool {
        begins(self.events, "BEFORE")
    }

    /// Lists the columns after `UPDATE OF`.
    pub(super) fn listed_columns(&self) -> Vec<String> {
        words(
            behind(self.events, "UPDATE OF")
                .unwrap_or_default()
                .split(|word| word.is("OR"))
                .next()
                .unwrap_or_default(),
        )
    }

    /// Tells whether an update that sets a column can fire it.
    pub(crate) fn watches(&self, column: &str) -> bool {
        self.watched.as_ref().is_none_or(|all| all.iter().any(|own| own == column))
    }

    pub(crate) fn table_as_written(&self) -> &'l [Lexeme] {
        self.target
    }

    /// Returns what follows `FOR EACH ROW`, unless the trigger runs once for a statement, or only at `COMMIT`.
    fn for_each_row(&self) -> Option<&'l [Lexeme]> {
        let action = skip(self.action, "NOT DEFERRABLE|DEFERRABLE|INITIALLY IMMEDIATE");
        after_any(action, "FOR EACH ROW|FOR ROW")
    }

    /// Returns the condition of PostgreSQL's `WHEN`, or nothing.
    pub(crate) fn condition(&self) -> &'l [Lexeme] {
        let condition = self.for_each_row().and_then(|rest| group(after(rest, "WHEN")?));
        condition.map_or(&[], |(condition, _)| condition)
    }

    /// Returns the name and the arguments of PostgreSQL's function.
    pub(crate) fn function(&self) -> Option<(String, &'l [Lexeme])> {
        let (function, rest) = name(behind(self.action, "EXECUTE FUNCTION|EXECUTE PROCEDURE")?)?;
        Some((unqualified(&function).to_owned(), group(rest)?.0))
    }

    /// Returns the trigger that MySQL's `FOLLOWS` or `PRECEDES` names, and whether it is the former.
    pub(crate) fn neighbour(&self) -> Option<(String, bool)> {
        let [order, other, ..] = self.for_each_row()? else { return None };
        let name = word(other).unwrap_or_else(|| other.text.to_lowercase());
        is_any(order, "FOLLOWS PRECEDES").then(|| (name, order.is("FOLLOWS")))
    }

    /// Returns the statement that a trigger of MySQL runs.
    pub(crate) fn body(&self) -> &'l [Lexeme] {
        &self.for_each_row().unwrap_or_default()[if self.neighbour().is_some() { 2 } else { 0 }..]
    }

    /// Tells whether the transactions or the setup can fire it.
    pub(super) fn fires(&self, catalog: &Catalog, usage: &Usage) -> bool {
        let is_fired_by_calls = self.is_for("INSERT") && !usage.inserts.is_empty()
            || self.is_for("DELETE") && usage.has_deletes
            || self.is_for("UPDATE") && usage.assigned.iter().any(|column| self.watches(column));
        let mut writes = catalog.writes.iter().filter(|write| {
            write.table == self.table && self.is_in_force(Some(write.statement[0].line))
        });
        is_fired_by_calls && self.is_in_force(None)
            || writes.any(|write| {
                let verbs = ["INSERT", "UPDATE", "DELETE"].into_iter();
                begins(write.statement, "REPLACE")
                    || verbs.filter(|verb| self.is_for(verb)).any(|it| has(write.statement, it))
            })
    }

    /// Lists the columns that the trigger sets, if it does nothing else and no statement can tell.
    pub(super) fn stamped(
        &self,
        catalog: &Catalog,
        unread: &Columns,
        used: &[&[Lexeme]],
    ) -> Option<Vec<String>> {
        // MySQL's count of changed rows shows whether it has changed a value.
        if catalog.is_mysql
            && self.is_for("UPDATE")
            && used.iter().copied().flatten().any(reads_row_count)
        {
            return None;
        }
        let fields = &catalog.tables[self.table].fields;
        let is_required = |column: &str| {
            fields.iter().any(|it| it.name.text == column && it.has("NOT NULL|PRIMARY KEY"))
        };
        let may_be_null = |(column, value): &NewValue| {
            let mut sources =
                value.windows(3).filter(|it| it[1].is(".")).filter_map(|it| word(&it[2]));
            !begins(value, "COALESCE|IFNULL")
                && (has(value, "NULL|NULLIF")
                    || sources.any(|source| {
                        !is_required(&source) || source == *column && self.is_for("INSERT")
                    }))
        };
        let is_unseen = |set: &NewValue| {
            unread[self.table].contains(&set.0) && !(is_required(&set.0) && may_be_null(set))
        };
        self.only_sets(catalog)
            .filter(|_| self.assignments(catalog).iter().flatten().all(is_unseen))
    }

    /// Lists the columns of the new row that the trigger sets, if it does nothing else.
    pub(super) fn only_sets(&self, catalog: &Catalog) -> Option<Vec<String>> {
        Some(self.assignments(catalog)?.into_iter().map(|(column, _)| column).collect())
    }

    /// Lists those columns with their values.
    pub(super) fn assignments(&self, catalog: &Catalog) -> Option<Vec<NewValue>> {
        self.for_each_row().filter(|_| self.is_before() && !self.is_for("DELETE|TRUNCATE"))?;
        if catalog.is_mysql {
            return assigned_columns(self.body(), Engine::MySql);
        }
        let (function, arguments) = self.function().filter(|_| is_harmless(self.condition()))?;
        let runs = Runs::Named(function.clone());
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
            None if function == "moddatetime" => {
                let column = arguments.first()?;
                Some(vec![(
                    word(column).unwrap_or_else(|| column.text.clone()),
                    compose(column, "now()", &[]),
                )])
            }
            None => None,
        }
    }
}
