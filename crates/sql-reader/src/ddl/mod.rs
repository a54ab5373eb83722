//! The setup: tables in either dialect, and the statements that fill them.
//!
//! All definitions are read first, so the rows are written into the finished tables.

mod index;
mod sift;
mod table;

use sqlparser::ast;

pub(super) use index::index_filter;
pub(super) use sift::ignored::IgnoredReference;
pub(super) use sift::{
    Trigger, group, guards, is_harmless, items, name, outside, policies, running_triggers, slips,
    written,
};

use super::findings::Findings;
use super::identifier::stored_name;
use super::lexer::{self, Class, Lexeme, after, spelled};
use super::lower::{self, Names, simple, table_named};
use super::routine::Routines;
use super::{Read, collation, forbid, only_in, refuse, tokens, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{
    Action, Collation, Column, Command, Engine, Expr, ForeignKey, Index, MAX_ROWS, Recipe, Refusal,
    Schema, Shared, Source, Type,
};

/// A foreign key whose parent may not be complete yet.
struct Reference {
    table: usize,
    column: usize,
    constraint: ast::ForeignKeyConstraint,
    /// Whether it stands beside its column. MySQL 8.4 ignores it there.
    is_inline: bool,
}

struct Definitions {
    /// A table's first index has no columns until it gets a primary key.
    schema: Schema,
    references: Vec<Reference>,
    database_collation: Collation,
    /// Whether the setup has `CREATE COLLATION`, so that no name is one of MySQL's.
    has_own_collations: bool,
    /// For each table that was defined whole, the collation that a new column inherits.
    table_collations: Vec<Collation>,
    /// For each text column, its collation in MySQL and its line.
    collations: Vec<(Collation, u32)>,
}

/// Makes a recipe without calls: of the whole setup if the model can hold it, or else of what `used` needs.
pub(super) fn setup(
    routines: &Routines,
    used: &[&[Lexeme]],
    engine: Engine,
    findings: &mut Findings,
) -> Recipe {
    let lexemes = routines.other_setup();
    let statements = lexer::statements(&lexemes);
    // Only the sieve knows whether an index with a condition or an expression matters.
    let is_plain =
        |it: &Recipe| it.schema.tables.iter().flat_map(|it| &it.indexes).all(Index::is_plain);
    let whole = whole(&statements, engine).ok().filter(has_room).filter(is_plain);
    let mut recipe =
        whole.unwrap_or_else(|| sift::setup(&statements, routines, used, engine, findings));
    sift::mark_unread(&statements, used, recipe.schema_mut());
    let ignored = IgnoredReference::all(&statements, used, engine);
    recipe.passed_over.extend(ignored.iter().map(IgnoredReference::sentence));
    recipe
}

/// Tells whether the rows that a setup lists fit into its tables.
fn has_room(recipe: &Recipe) -> bool {
    let mut counts = vec![0; recipe.schema.tables.len()];
    for command in &recipe.setup {
        if let Action::Insert(insert) = &command.action
            && let Source::Values(rows) = &insert.source
        {
            counts[insert.table] += rows.len();
        }
    }
    counts.iter().all(|&count| count <= MAX_ROWS)
}

fn misplaced(statement: &[Lexeme]) -> Refusal {
    if statement.iter().any(|lexeme| lexeme.is("autocommit")) {
        return Refusal::new(
            "`{}` in the setup does not reach the calls, which have their own connections. Remove it. If they rely on it, make it the first statement of each transaction or procedure.",
            "初始化部分的 `{}` 对调用不起作用，因为每次调用都有自己的连接。请删掉它；如果调用依赖它，请把它写成每个事务或存储过程的第一条语句。",
            &[&spelled(statement)],
        )
        .at(statement[0].line);
    }
    Refusal::new(
        "`{}` belongs in a transaction. Put a `-- transaction:` line above it.",
        "`{}` 应当写在事务里。请在它上方加一行 `-- transaction:`。",
        &[&spelled(&statement[..statement.len().min(3)])],
    )
    .at(statement[0].line)
}

/// Reads a setup of which every part is modelled.
pub(super) fn whole(statements: &[&[Lexeme]], engine: Engine) -> Read<Recipe> {
    sift::forbid_skipped(statements, engine)?;
    let (mut definitions, mut others) = (Definitions::new(engine, statements), Vec::new());
    for &statement in statements {
        if !definitions.define(statement).map_err(|refusal| refusal.at(statement[0].line))? {
            let widths: Vec<usize> =
                definitions.schema.tables.iter().map(|table| table.columns.len()).collect();
            others.push((statement, widths));
        }
    }
    let mut findings = Findings::default();
    let schema = definitions.finish(&mut findings);
    findings.verdict()?;
    let mut setup = Vec::new();
    for (statement, widths) in others {
        let (command, _) = lower::command(&schema, &Names::of_setup(), statement, Some(&widths))?;
        if !matches!(
            command.action,
            Action::Insert(_) | Action::Change(_) | Action::Select(_) | Action::Commit
        ) {
            return Err(misplaced(statement));
        }
        setup.push(Shared::new(command));
    }
    Ok(recipe(schema, setup))
}

fn recipe(schema: Schema, setup: Vec<Shared<Command>>) -> Recipe {
    Recipe {
        schema: Shared::new(schema),
        setup,
        setup_programs: Vec::new(),
        programs: Vec::new(),
        nevers: Vec::new(),
        unused: Vec::new(),
        unused_reads: Vec::new(),
        logged_values: Vec::new(),
        passed_over: Vec::new(),
        assumption: None,
        foreign: None,
    }
}

/// Tells whether a collation of MySQL is modelled, and ignores case.
fn ignores_case(name: &str) -> bool {
    collation::named(name).is_some_and(Collation::ignores_case)
}

/// Recognises statements that change nothing that the model has.
fn is_without_effect(statement: &[Lexeme]) -> bool {
    let is_option = |it: &Lexeme| {
        let word = it.text.to_lowercase();
        ["default", "character", "set", "charset", "collate", "="].contains(&word.as_str())
            || word.starts_with("utf8") && (!word.contains('_') || ignores_case(&word))
    };
    let starts = [
        "CREATE DATABASE IF NOT EXISTS",
        "CREATE DATABASE",
        "USE",
        "SET NAMES",
        "CREATE EXTENSION IF NOT EXISTS",
        "CREATE EXTENSION",
    ];
    match starts.iter().find_map(|start| after(statement, start)) {
        Some([_, options @ ..]) => options.iter().all(is_option),
        _ => after(statement, "COMMENT ON").is_some_and(
            |rest| matches!(rest, [.., is, text] if is.is("IS") && text.class == Class::Text),
        ),
    }
}

impl Definitions {
    fn new(engine: Engine, statements: &[&[Lexeme]]) -> Definitions {
        let schema = Schema {
            engine,
            collation: Collation::Exact,
            timing: Default::default(),
            dates: Vec::new(),
            has_table_locks: false,
            tables: Vec::new(),
            enums: Vec::new(),
        };
        Definitions {
            schema,
            references: Vec::new(),
            database_collation: collation::of_database(statements),
            has_own_collations: statements
                .iter()
                .any(|statement| collation::is_created_in(statement)),
            table_collations: Vec::new(),
            collations: Vec::new(),
        }
    }

    /// Reads a definition. Returns false for a statement of another kind.
    fn define(&mut self, statement: &[Lexeme]) -> Read<bool> {
        let starts =
            |phrases: &[&str]| phrases.iter().any(|phrase| after(statement, phrase).is_some());
        if is_without_effect(statement) {
            return Ok(true);
        } else if let Some([name, rest @ ..]) = after(statement, "CREATE TYPE")
            && let Some([labels @ .., close]) = after(rest, "AS ENUM (")
            && close.is(")")
            && labels.iter().all(|label| label.class == Class::Text || label.is(","))
        {
            let labels = labels
                .iter()
                .filter(|label| label.class == Class::Text)
                .map(|label| label.text.clone());
            self.schema.enums.extend(lexer::word(name).zip(Some(labels.collect())));
            return Ok(true);
        } else if !starts(&[
            "CREATE TABLE",
            "CREATE INDEX",
            "CREATE UNIQUE INDEX",
            "ALTER TABLE",
            "DROP TABLE",
        ]) {
            return Ok(false);
        }
        match tokens::statement(statement, self.schema.engine)? {
            ast::Statement::CreateTable(create) => self.create_table(create)?,
            ast::Statement::CreateIndex(create) => {
                self.create_index(table_named(&self.schema, &create.table_name)?, &create)?
            }
            ast::Statement::AlterTable(ast::AlterTable {
                name,
                if_exists: _,
                only: _,
                operations,
                location: None,
                on_cluster: None,
                table_type: None,
                end_token: _,
            }) => {
                let table = table_named(&self.schema, &name)?;
                operations.iter().try_for_each(|operation| self.alter(table, operation))?;
            }
            // Before a table exists, this only makes a script repeatable.
            ast::Statement::Drop { if_exists: true, names, .. }
                if names.iter().all(|name| table_named(&self.schema, name).is_err()) => {}
            _ => return unmodelled(spelled(statement)),
        }
        Ok(true)
    }

    fn create_index(&mut self, table: usize, create: &ast::CreateIndex) -> Read<()> {
        let ast::CreateIndex {
            name,
            table_name: _,
            using,
            columns,
            unique,
            concurrently: _,
            r#async,
            if_not_exists: _,
            include,
            nulls_distinct,
            with,
            predicate,
            index_options,
            alter_options,
        } = create;
        forbid(&[
            (predicate.is_some() && !unique, "CREATE INDEX … WHERE"),
            (!include.is_empty(), "INCLUDE"),
            (*nulls_distinct == Some(false), "NULLS NOT DISTINCT"),
            (*r#async || !with.is_empty() || !alter_options.is_empty(), "CREATE INDEX … WITH"),
        ])?;
        let name = name.as_ref().map(simple).transpose()?;
        if index::is_computed(create) {
            return self.add_computed_index(table, name, create);
        }
        let columns = self.index_columns(table, columns, using.as_ref(), index_options)?;
        self.add_index(table, name, columns, *unique);
        Ok(())
    }

    fn alter(&mut self, table: usize, operation: &ast::AlterTableOperation) -> Read<()> {
        match operation {
            ast::AlterTableOperation::AddConstraint { constraint, not_valid: false } => {
                self.constrain(table, constraint)
            }
            ast::AlterTableOperation::AddColumn {
                column_keyword: _,
                if_not_exists: _,
                column_def,
                column_position: None,
            } => self.add_columns(
                table,
                std::slice::from_ref(column_def),
                self.table_collations[table],
            ),
            _ => unmodelled(operation),
        }
    }

    fn finish(mut self, findings: &mut Findings) -> Schema {
        for Reference { table, column, constraint, is_inline } in
            std::mem::take(&mut self.references)
        {
            let name = constraint.foreign_table.0.last().and_then(|part| part.as_ident());
            if name.is_some_and(|name| findings.is_spoiled(&stored_name(name, self.schema.engine)))
            {
                continue;
            }
            let found = self.foreign_key(table, column, &constraint);
            let Some(foreign) = findings.take(found, name.map_or(0, lower::line_of)) else {
                continue;
            };
            let is_mysql = self.schema.engine == Engine::MySql;
            if is_mysql && is_inline {
                continue;
            } else if is_mysql
                && self.schema.tables[table]
                    .indexes
                    .iter()
                    .all(|index| index.columns.first() != Some(&column))
            {
                self.add_index(table, constraint.name.as_ref(), vec![column], false);
            }
            self.schema.tables[table].foreign_keys.push(foreign);
        }
        if self.schema.engine == Engine::MySql {
            let all = self.collations.iter().map(|(collation, _)| *collation);
            self.schema.collation = all.reduce(Collation::beside).unwrap_or_default();
            let mut pairs = self.collations.windows(2);
            if let Some(pair) =
                pairs.find(|pair| pair[0].0.ignores_case() != pair[1].0.ignores_case())
            {
                findings.refusals.push(Refusal::new(
                    "Some text columns ignore case and others do not. That is not modelled: give all the same COLLATE.",
                    "有的文本列区分大小写，有的不区分，模型不支持。请让所有列使用相同的 COLLATE。",
                    &[],
                ).at(pair[1].1));
            }
        }
        for table in &mut self.schema.tables {
            let is_empty = table.indexes[1..].iter().any(|index| index.columns.is_empty());
            findings.take(forbid(&[(is_empty, "INDEX ()")]), 0);
            if self.schema.engine == Engine::MySql {
                // MySQL keeps unique indexes first, and takes one without NULLs for a missing key.
                let columns = &table.columns;
                let allows_null =
                    |index: &Index| index.columns.iter().any(|&it| !columns[it].is_required);
                table.indexes[1..]
                    .sort_by_key(|index| (!index.is_unique, index.is_unique && allows_null(index)));
                if table.key().is_empty()
                    && table.indexes.get(1).is_some_and(|it| it.is_unique && !allows_null(it))
                {
                    table.indexes.remove(0);
                }
            }
            if table.key().is_empty() {
                table.indexes[0].columns.push(table.columns.len());
                let of_type = Type::Integer { min: 1, max: i128::MAX };
                table.columns.push(Column {
                    name: String::new(),
                    of_type,
                    is_required: true,
                    default: Expr::NULL,
                    is_stamped: false,
                    is_unread: false,
                });
                table.has_hidden_key = true;
            }
        }
        self.schema
    }

    /// Finds the table that a foreign key refers to. Its actions never fire: a parent's key neither
    /// changes nor goes.
    fn foreign_key(
        &self,
        table: usize,
        column: usize,
        constraint: &ast::ForeignKeyConstraint,
    ) -> Read<ForeignKey> {
        let ast::ForeignKeyConstraint {
            name: _,
            index_name: _,
            columns: _,
            foreign_table,
            referred_columns,
            on_delete: _,
            on_update: _,
            match_kind: _,
            characteristics,
        } = constraint;
        let timing = characteristics.map(|stated| stated.to_string()).unwrap_or_default();
        forbid(&[(timing.contains("ENFORCED"), &timing)])?;
        if !timing.is_empty() {
            only_in(Engine::Postgres, self.schema.engine, "DEFERRABLE")?;
        }
        let is_deferred = timing.contains("INITIALLY DEFERRED");
        let parent = table_named(&self.schema, foreign_table)?;
        let kind = |table: usize, column: usize| {
            Typing(&self.schema).kind(&self.schema.tables[table].columns[column].of_type)
        };
        let (columns, indexes) =
            (&self.schema.tables[parent].columns, &self.schema.tables[parent].indexes);
        let is_meant =
            |(nth, index): &(usize, &Index)| match (&index.columns[..], &referred_columns[..]) {
                ([_], []) => *nth == 0,
                ([key], [name]) => {
                    index.is_unique
                        && index.is_plain()
                        && stored_name(name, self.schema.engine) == columns[*key].name
                }
                _ => false,
            };
        match indexes.iter().enumerate().find(is_meant) {
            Some((index, key)) => {
                let common =
                    Typing(&self.schema).common(kind(table, column), kind(parent, key.columns[0]));
                common.map_err(|refusal| {
                    refusal.within(format_args!("REFERENCES {foreign_table}"))
                })?;
                Ok(ForeignKey { column, parent, index, is_deferred })
            }
            _ => refuse(
                "A foreign key is modelled only if it refers to a primary or unique key of one column. Remove this one if it has no part in the race.",
                "模型只支持引用单列主键或唯一键的外键。如果这个外键与竞态无关，请删掉它。",
                &[],
            ),
        }
    }
}
