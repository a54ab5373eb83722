//! Schemas as tools write them: keeps what can affect the transactions, and passes over the rest.
//!
//! `catalog` sorts the statements into a `draft` of each table, its `rows`, and code. `usage` finds what the
//! transactions need. `define` hands that to the model, and `passed` lists what is left. `slips` checks that a
//! server would accept it, and `guards` that no type in it can reject a write.

mod catalog;
mod define;
mod draft;
mod evaluated;
mod guards;
pub(super) mod ignored;
mod passed;
mod phrase;
mod policies;
mod respell;
mod rows;
mod sequence;
mod slips;
mod taken;
mod triggers;
mod unread;
mod usage;

use catalog::{Catalog, Code, Runs};
pub(crate) use evaluated::is_harmless;
use faultline_sql::tree::{Collation, Command, Engine, MAX_ROWS, Recipe, Refusal, Schema, Shared};
pub(crate) use guards::guards;
use lexer::Lexeme;
use passed::Passed;
use phrase::{begins, has, words};
pub(crate) use phrase::{group, items, name, outside};
pub(crate) use policies::policies;
use rows::Write;
pub(crate) use rows::written;
pub(crate) use slips::slips;
pub(crate) use triggers::{Trigger, running_triggers};
use unread::Columns;
use usage::Usage;

use super::super::findings::Findings;
use super::super::routine::Routines;
use super::super::{Read, dump, identifier, lexer, lower, tokens};
use super::{Definitions, misplaced, recipe};

struct Sieve<'s> {
    catalog: &'s Catalog<'s>,
    usages: &'s [Usage],
    routines: &'s Routines<'s>,
    /// Every name in the transactions and the `never` queries.
    named: Vec<String>,
    definitions: Definitions,
    /// For each table, the columns whose values are only stored.
    opaque: Columns,
    unread: Columns,
    /// The triggers that only set unread columns, each with these.
    stamps: Vec<(Trigger<'s>, Vec<String>)>,
    passed: Passed,
    findings: &'s mut Findings,
}

fn may_touch(title: &str, table: &str) -> Refusal {
    Refusal::new(
        "`{}` may affect `{}`, and is not modelled. Write out what it does, or remove it.",
        "`{}` 可能影响表 `{}`，而模型不支持它。请把它的作用直接写成语句，或者删掉它。",
        &[title, table],
    )
}

/// Refuses a setup in which the server may skip a definition, because its name is taken.
pub(super) fn forbid_skipped(statements: &[&[Lexeme]], engine: Engine) -> Read<()> {
    if !statements.iter().any(|statement| has(statement, "IF NOT EXISTS")) {
        return Ok(());
    }
    Catalog::of(statements, engine).skipped.map_or(Ok(()), Err)
}

/// Marks the columns that neither `used` nor the setup reads.
pub(super) fn mark_unread(statements: &[&[Lexeme]], used: &[&[Lexeme]], schema: &mut Schema) {
    let catalog = Catalog::of(statements, schema.engine);
    let unread = catalog.unread(used);
    for table in &mut schema.tables {
        let Some(draft) = catalog.table(&table.name) else { continue };
        for column in &mut table.columns {
            column.is_unread = unread[draft].contains(&column.name);
        }
    }
}

/// Reads what the statements in `used` need of a setup. The recipe must not run if `findings` gets a refusal.
pub(super) fn setup(
    statements: &[&[Lexeme]],
    routines: &Routines,
    used: &[&[Lexeme]],
    engine: Engine,
    findings: &mut Findings,
) -> Recipe {
    let mut catalog = Catalog::of(statements, engine);
    let uncalled = catalog.code.len();
    // The setup may call these too.
    catalog.code.extend(routines.called_definitions().map(|(name, statement)| Code {
        title: name.to_owned(),
        statement,
        runs: Runs::Named(name.to_owned()),
    }));
    let catalog = &catalog;
    let usages = &catalog.usages(used);
    findings.refusals.extend(catalog.refusals.iter().cloned().chain(catalog.open.map(misplaced)));
    for (table, flaw) in catalog.flaws.iter().filter(|(table, _)| usages[*table].is_kept) {
        findings.refusals.push(flaw.clone());
        findings.spoiled.push(catalog.tables[*table].name.clone());
    }
    let unread = catalog.unread(used);
    let stamp =
        |trigger| Trigger::stamped(&trigger, catalog, &unread, used).map(|set| (trigger, set));
    let stamps =
        catalog.triggers().filter(|trigger| !routines.runs(trigger)).filter_map(stamp).collect();
    let mut sieve = Sieve {
        unread,
        stamps,
        catalog,
        usages,
        routines,
        named: used.iter().flat_map(|statement| words(statement)).collect(),
        definitions: Definitions::new(engine, statements),
        opaque: vec![Vec::new(); usages.len()],
        passed: Passed { housekeeping: catalog.housekeeping.clone(), ..Passed::default() },
        findings,
    };
    let texts = |labels: &[Lexeme]| {
        labels.iter().filter(|label| !label.is(",")).map(|label| label.text.clone()).collect()
    };
    let enums = catalog.enums.iter().map(|(name, labels)| (name.clone(), texts(labels)));
    sieve.definitions.schema.enums = enums.collect();
    sieve.definitions.schema.timing.is_local = catalog.has_local_times();
    if engine == Engine::MySql {
        sieve.definitions.schema.collation = Collation::default();
    }
    for (table, draft) in catalog.tables.iter().enumerate() {
        if !usages[table].is_kept {
            sieve.passed.tables.push(draft.name.clone());
            continue;
        }
        sieve.build(table);
        sieve.judge_evaluated(table, used);
        sieve
            .passed
            .unlogged
            .extend(begins(draft.statement, "CREATE UNLOGGED").then(|| draft.name.clone()));
    }
    catalog.code[..uncalled].iter().for_each(|code| sieve.judge(code, used));
    let definitions = std::mem::replace(&mut sieve.definitions, Definitions::new(engine, &[]));
    let mut schema = definitions.finish(sieve.findings);
    let rows = catalog.writes.iter().filter_map(|write| sieve.fill(&schema, write)).collect();
    // A dump gives values even to a column that is GENERATED ALWAYS, so this comes after the rows.
    for table in schema.tables.iter_mut().filter(|_| engine == Engine::Postgres) {
        if let Some((serial, draft)) = table.serial.as_mut().zip(catalog.table(&table.name)) {
            serial.forbids_values =
                catalog.tables[draft].fields[serial.column].has("GENERATED ALWAYS");
        }
    }
    Recipe { passed_over: sieve.passed.sentences(), ..recipe(schema, rows) }
}

impl Sieve<'_> {
    fn or_refuse<T>(&mut self, read: Read<T>, line: u32) -> Option<T> {
        self.findings.take(read, line)
    }

    /// Refuses code that may affect a table that matters, and passes over any other.
    fn judge(&mut self, code: &Code, used: &[&[Lexeme]]) {
        let (catalog, line) = (self.catalog, code.statement[0].line);
        let is_idle = |trigger: Trigger| {
            let is_stamp = self.stamps.iter().any(|(stamp, _)| stamp.is(&trigger));
            is_stamp || !trigger.fires(catalog, &self.usages[trigger.table])
        };
        let reached = match &code.runs {
            Runs::Named(name) if self.routines.reaches(name) => return,
            _ if Trigger::of(code, catalog).is_some_and(|trigger| self.routines.runs(&trigger)) => {
                return;
            }
            // `policies` refuses those that can bind a call.
            _ if code.is_row_security() || Trigger::of(code, catalog).is_some_and(is_idle) => None,
            Runs::With(table) if self.usages[*table].is_touched => {
                Some(catalog.tables[*table].name.as_str())
            }
            Runs::With(table) => {
                let fires = code.title.starts_with("CREATE TRIGGER")
                    || code.title.starts_with("CREATE RULE");
                let is_written = catalog
                    .writes
                    .iter()
                    .any(|write| write.table == *table && write.statement[0].line >= line);
                (fires && is_written)
                    .then(|| catalog.reached(code.statement, self.usages))
                    .flatten()
            }
            Runs::Named(name) => {
                let reads = |statement: &&[Lexeme]| {
                    (0..statement.len()).any(|nth| {
                        let source =
                            phrase::after_any(&statement[nth..], "FROM|JOIN|UPDATE|INSERT INTO")
                                .and_then(phrase::name);
                        source.is_some_and(|(source, _)| {
                            phrase::unqualified(&source) == name && catalog.table(&source).is_none()
                        })
                    })
                };
                if code.title.starts_with("CREATE VIEW") && used.iter().any(reads) {
                    self.findings.refusals.push(Refusal::unmodelled(&code.title).at(line));
                    self.findings.spoiled.push(name.clone());
                }
                None
            }
            Runs::Anyway
                if begins(code.statement, "SELECT")
                    && has(code.statement, "FROM")
                    && !has(code.statement, "INTO|setval|nextval") =>
            {
                catalog.risky_call(code.statement, self.usages).map(|(_, table)| table)
            }
            Runs::Anyway => catalog.reached(code.statement, self.usages),
        };
        match reached {
            Some(table) => self.findings.refusals.push(may_touch(&code.title, table).at(line)),
            None => self.passed.code.push(code.title.trim_start_matches("CREATE ").to_owned()),
        }
    }

    /// Lowers a write of the setup, if its table matters.
    fn fill(&mut self, schema: &Schema, write: &Write) -> Option<Shared<Command>> {
        let (catalog, line) = (self.catalog, write.statement[0].line);
        let draft = &catalog.tables[write.table];
        let defaults = draft
            .fields
            .iter()
            .filter(|field| write.values_of(&field.name.text).is_none())
            .filter_map(|field| field.option("DEFAULT"));
        if let Some((call, table)) = defaults
            .chain([write.statement])
            .find_map(|phrase| catalog.risky_call(phrase, self.usages))
        {
            return self.or_refuse(Err(may_touch(&call.text, table)), call.line);
        }
        let table = schema.tables.iter().find(|table| table.name == draft.name)?;
        let ids = table
            .serial
            .as_ref()
            .and_then(|serial| write.values_of(&table.columns[serial.column].name));
        if self.findings.is_spoiled(&draft.name) || self.findings.follows(write.rest) {
            return None;
        } else if write.rows.len() > MAX_ROWS {
            return self.or_refuse(Err(Refusal::too_many_rows(&table.name)), line);
        } else if catalog.keeps_zero
            && ids.into_iter().flatten().any(|id| phrase::number(id) == Some(0))
        {
            return self.or_refuse(Err(Refusal::unmodelled("NO_AUTO_VALUE_ON_ZERO")), line);
        }
        let plain = catalog.plain_write(write, table, &self.opaque[write.table]);
        let (mut command, _) =
            self.or_refuse(lower::command(schema, &lower::Names::of_setup(), &plain, None), line)?;
        let mut foreign_keys =
            draft.constraints.iter().filter(|constraint| begins(&constraint.body, "FOREIGN"));
        command.is_restored = write.is_restored || foreign_keys.any(|key| key.body[0].line > line);
        write.restore_fractions(&mut command.action);
        Some(Shared::new(command))
    }
}
