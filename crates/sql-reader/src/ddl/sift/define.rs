//! Defines a table that matters, piece by piece. A piece that is not modelled is refused, unless it has no effect.

use sqlparser::ast;

use super::catalog::not_modelled;
use super::draft::{Constraint, Field};
use super::identifier::exactly;
use super::lexer::{Class, Lexeme, after, spelled};
use super::lower::{Lower, Names, no_table};
use super::phrase::{Phrase, begins, compose, first_group, has, like, name, word, words};
use super::respell::without_idle_clauses;
use super::rows::stored;
use super::sequence::is_sequenced;
use super::{Read, Sieve, may_touch, tokens};
use crate::kind::Typing;
use faultline_sql::tree::{Collation, Engine, MAX_ROWS, Refusal};

impl Sieve<'_> {
    pub(super) fn is_mysql(&self) -> bool {
        self.definitions.schema.engine == Engine::MySql
    }

    /// Returns the model's place for the table at hand.
    fn newest(&self) -> usize {
        self.definitions.schema.tables.len() - 1
    }

    fn parsed(&self, at: &Lexeme, template: &str, part: &[Lexeme]) -> Read<ast::CreateTable> {
        match tokens::statement(&compose(at, template, &[part]), self.definitions.schema.engine) {
            Ok(ast::Statement::CreateTable(create)) => Ok(create),
            _ => Err(not_modelled(part)),
        }
    }

    pub(super) fn build(&mut self, table: usize) {
        let (catalog, draft) = (self.catalog, &self.catalog.tables[table]);
        let at = &draft.statement[0];
        self.definitions.open_table(draft.name.clone());
        let options = without_idle_clauses(&catalog.respelled(draft.options));
        let read = match has(&options, "PARTITION|INHERITS|SELECT") {
            true => Err(not_modelled(&options)),
            false => self.parsed(at, "CREATE TABLE t (c INT) {}", &options),
        };
        let read = read.and_then(|create| self.definitions.table_options(create));
        let (collation, start) =
            self.or_refuse(read, options.first().unwrap_or(at).line).unwrap_or_default();
        for field in &draft.fields {
            self.column(table, field, collation);
        }
        let place = self.newest();
        for trigger in
            catalog.triggers().filter(|trigger| trigger.table == table && trigger.is_before())
        {
            let (runs, own) =
                (self.routines.runs(&trigger), &mut self.definitions.schema.tables[place]);
            let is_stamp = self.stamps.iter().any(|(stamp, _)| stamp.is(&trigger));
            own.has_update_trigger |= (runs || is_stamp) && trigger.is_for("UPDATE");
            own.has_insert_trigger |= runs && trigger.is_for("INSERT");
        }
        if self.definitions.schema.tables[place].columns.len() < draft.fields.len() {
            return self.findings.spoiled.push(draft.name.clone());
        }
        if let Some(mut serial) = self.definitions.schema.tables[place].serial.take() {
            serial.start = start.unwrap_or(1);
            if self.takes_default(table, &draft.fields[serial.column]) || serial.follows {
                serial.start = self.or_refuse(catalog.start(table, &serial), at.line).unwrap_or(1);
            }
            self.definitions.schema.tables[place].serial = Some(serial);
        }
        draft.constraints.iter().for_each(|constraint| self.constraint(table, constraint));
    }

    fn takes_default(&self, table: usize, field: &Field) -> bool {
        let mut writes = self.catalog.writes.iter().filter(|write| write.table == table);
        self.usages[table].inserts.iter().any(|given| !given.contains(&field.name.text))
            || writes.any(|write| write.values_of(&field.name.text).is_none())
    }

    /// Tells whether the values of a column can decide anything.
    fn is_needed(&self, table: usize, field: &Field) -> bool {
        let constraints = &self.catalog.tables[table].constraints;
        let has_key = constraints.iter().any(|constraint| begins(&constraint.body, "PRIMARY"));
        let counts = |constraint: &Constraint| {
            begins(&constraint.body, if has_key { "PRIMARY" } else { "UNIQUE" })
                || self.catalog.binds(table, constraint, self.usages)
        };
        // A computed column fails a write like a check, if it must not be negative or NULL.
        let (usage, sources) =
            (&self.usages[table], words(&[field.of_type.clone(), field.options.concat()].concat()));
        let is_unsigned =
            |other: &Field| sources.contains(&other.name.text) && other.has("UNSIGNED");
        let is_guard = field.has("AS (")
            && !(usage.inserts.is_empty() && usage.assigned.is_empty())
            && (field.has("UNSIGNED|NOT NULL")
                || self.catalog.tables[table].fields.iter().any(is_unsigned));
        is_guard
            || usage.read.contains(&field.name.text)
                && (field.has("AS (") || !self.unread[table].contains(&field.name.text))
            || constraints.iter().any(|constraint| {
                constraint.columns().contains(&field.name.text) && counts(constraint)
            })
    }

    fn column(&mut self, table: usize, field: &Field, collation: Collation) {
        let (at, is_needed) = (&field.name, self.is_needed(table, field));
        let collations = self.definitions.collations.len();
        let mut result = self.add_column(&self.plain_column(field, true), collation);
        if result.is_err() && !self.takes_default(table, field) {
            result = self.add_column(&self.plain_column(field, false), collation);
        }
        if !is_needed && result.is_ok() {
            let is_unnamed = !self.named.contains(&at.text);
            result = self.check_values(table, field).inspect_err(|_| self.remove_column());
            if is_unnamed || result.is_err() {
                self.definitions.collations.truncate(collations);
            }
        }
        let is_stamped =
            self.stamps.iter().any(|it| it.0.table == table && it.1.contains(&at.text));
        if is_stamped && result.is_ok() {
            self.remove_column();
            result = Err(not_modelled(std::slice::from_ref(at)));
        }
        let Err(refusal) = result else { return };
        let is_filled = is_stamped || field.has("AS (|SERIAL|BIGSERIAL|IDENTITY");
        let default = field.option("DEFAULT").map(stored);
        let default = default.or(is_filled.then(|| vec![like(at, Class::Text, "…")]));
        let template = if field.option("NOT NULL").is_some() && !is_stamped {
            "{} JSON NOT NULL DEFAULT {}"
        } else {
            "{} JSON DEFAULT {}"
        };
        let stand_in = compose(
            at,
            template,
            &[std::slice::from_ref(at), &default.unwrap_or_else(|| compose(at, "NULL", &[]))],
        );
        let is_stored = self.add_column(&stand_in, collation).is_ok();
        self.opaque[table].push(at.text.clone());
        if is_needed || !is_stored {
            self.findings.refusals.push(refusal.at(at.line));
            self.findings.spoiled.push(at.text.clone());
        } else if let Some((call, reached)) =
            self.catalog.risky_call(&field.options.concat(), self.usages)
        {
            self.findings.refusals.push(may_touch(&call.text, reached).at(call.line));
            self.findings.spoiled.push(at.text.clone());
        } else {
            self.passed.columns.push(format!("{}.{}", self.catalog.tables[table].name, at.text));
        }
    }

    fn plain_column(&self, field: &Field, has_default: bool) -> Phrase {
        let at = &field.name;
        let mut column = vec![at.clone()];
        column.extend(match name(&field.of_type) {
            Some((name, [])) => match self.catalog.labels(&name) {
                Some(labels) => compose(at, " ENUM({})", &[labels]),
                None => vec![like(at, Class::Word, &name)],
            },
            _ => field.of_type.clone(),
        });
        for option in &field.options {
            if is_sequenced(field) && begins(option, "DEFAULT|GENERATED") {
                column.extend(compose(at, " GENERATED BY DEFAULT AS IDENTITY", &[]));
            } else if has_default || !begins(option, "DEFAULT") {
                column.extend(self.catalog.respelled(option));
            }
        }
        column
    }

    fn add_column(&mut self, column: &[Lexeme], collation: Collation) -> Read<()> {
        let (place, create) =
            (self.newest(), self.parsed(&column[0], "CREATE TABLE t ({})", column)?);
        let width = self.definitions.schema.tables[place].columns.len();
        let result = self.definitions.add_columns(place, &create.columns, collation);
        if result.is_err() && self.definitions.schema.tables[place].columns.len() > width {
            self.remove_column();
        }
        result
    }

    fn remove_column(&mut self) {
        let Some(table) = self.definitions.schema.tables.last_mut() else { return };
        table.columns.pop();
        table.serial.take_if(|serial| serial.column == table.columns.len());
    }

    /// Tests whether the model can read the setup's values for the newest column.
    fn check_values(&self, table: usize, field: &Field) -> Read<()> {
        let (schema, names) = (&self.definitions.schema, Names::of_setup());
        let Some(column) = schema.tables[self.newest()].columns.last() else { return Ok(()) };
        let writes = self.catalog.writes.iter().filter(|write| write.table == table);
        for value in
            writes.filter_map(|write| write.values_of(&field.name.text)).flatten().take(MAX_ROWS)
        {
            let value = tokens::expression(
                &self.catalog.plain_value(value, &column.of_type),
                schema.engine,
            )?;
            Typing(schema).assigned(
                Lower::new(schema, &names).expr(&value)?,
                Typing(schema).kind(&column.of_type),
            )?;
        }
        Ok(())
    }

    fn constraint(&mut self, table: usize, constraint: &Constraint) {
        let (catalog, body, columns) = (self.catalog, &constraint.body, constraint.columns());
        let (usage, line) = (&self.usages[table], body[0].line);
        let is_foreign = begins(body, "FOREIGN");
        let binds = catalog.binds(table, constraint, self.usages)
            && !(is_foreign && constraint.is_inline && self.is_mysql());
        let parent = constraint.parent().map(|(parent, _)| parent);
        self.passed.parents.extend(
            parent.filter(|parent| catalog.is_elsewhere(parent) && usage.tests(constraint)),
        );
        let first_column =
            columns.iter().find(|column| catalog.tables[table].place(column).is_some());
        // InnoDB locks the entries of the index that it searches.
        let is_searched = self.is_mysql()
            && !begins(body, "CHECK|FULLTEXT|SPATIAL")
            && first_column.is_some_and(|column| usage.searched.contains(column));
        // Every update tests the checks, which an old row or one that calls a routine can fail.
        let may_fail = begins(body, "CHECK")
            && !usage.assigned.is_empty()
            && (has(body, "NOT VALID") || catalog.risky_call(body, self.usages).is_some());
        let opaque = columns.iter().find(|column| self.opaque[table].contains(column));
        let result = match (opaque, constraint.parent()) {
            (Some(column), _) if self.findings.spoiled.contains(column) => {
                return self.findings.spoiled.extend(
                    begins(body, "PRIMARY|UNIQUE").then(|| catalog.tables[table].name.clone()),
                );
            }
            (Some(_), _) => Err(not_modelled(body)),
            (_, Some((parent, _))) if binds && catalog.table(&parent).is_none() => {
                Err(no_table(&parent))
            }
            (_, Some(_)) if !binds => {
                self.keep_index_of(table, constraint);
                Err(not_modelled(body))
            }
            _ if binds && constraint.is_computed() => self.add_computed_index(constraint),
            _ => self.add_constraint(constraint.name.as_ref(), body),
        };
        let Err(refusal) = result else { return };
        let is_misspelled = first_column.is_none();
        if binds
            || may_fail
            || is_misspelled
            || begins(body, "PRIMARY")
            || is_searched && !is_foreign
        {
            self.findings.refusals.push(refusal.at(line));
            self.findings
                .spoiled
                .extend(begins(body, "PRIMARY|UNIQUE").then(|| "conflict".to_owned()));
        } else {
            let unnamed = || {
                format!(
                    "{} {}",
                    catalog.tables[table].name,
                    spelled(&body[..1 + usize::from(is_foreign)])
                )
            };
            self.passed
                .constraints
                .push(constraint.name.as_ref().map_or_else(unnamed, |name| name.text.clone()));
        }
    }

    /// Adds the index that MySQL makes for a foreign key, when the key itself is passed over.
    fn keep_index_of(&mut self, table: usize, foreign: &Constraint) {
        let mut others = self.catalog.tables[table].constraints.iter();
        let is_covered = others.any(|other| {
            begins(&other.body, "PRIMARY|UNIQUE|KEY|INDEX")
                && other.columns().starts_with(&foreign.columns())
        });
        if let Some((columns, _)) = first_group(&foreign.body)
            .filter(|_| self.is_mysql() && !foreign.is_inline && !is_covered)
        {
            let added = self.add_constraint(
                foreign.name.as_ref(),
                &compose(&foreign.body[0], "INDEX ({})", &[columns]),
            );
            self.or_refuse(added, foreign.body[0].line);
        }
    }

    fn add_computed_index(&mut self, Constraint { name, body, .. }: &Constraint) -> Read<()> {
        let plain = without_idle_clauses(&self.catalog.respelled(&body[1..]));
        let statement =
            compose(&body[0], "CREATE UNIQUE INDEX {} ON t {}", &[name.as_slice(), &plain]);
        match tokens::statement(&statement, self.definitions.schema.engine)? {
            ast::Statement::CreateIndex(create) => {
                self.definitions.create_index(self.newest(), &create)
            }
            _ => Err(not_modelled(body)),
        }
    }

    fn add_constraint(&mut self, name: Option<&Lexeme>, body: &[Lexeme]) -> Read<()> {
        let mut plain = without_idle_clauses(&self.catalog.respelled(body));
        if begins(body, "EXCLUDE") {
            return Err(Refusal::unmodelled("EXCLUDE"));
        } else if begins(body, "UNIQUE|INDEX") && has(body, "WHERE") {
            return Err(Refusal::unmodelled("CREATE INDEX … WHERE"));
        } else if let Some([]) = super::phrase::behind(&plain, "NOT VALID") {
            plain.truncate(plain.len() - 2);
        } else if let Some([method, rest @ ..]) =
            plain.get(1..).and_then(|rest| after(rest, "USING"))
            && method.text == "btree"
        {
            plain = [&plain[..1], rest].concat();
        }
        let (at, place) = (&body[0], self.newest());
        let create = self.parsed(at, "CREATE TABLE t ({})", &plain)?;
        let [mut constraint] =
            <[_; 1]>::try_from(create.constraints).map_err(|_| not_modelled(body))?;
        if let ast::TableConstraint::PrimaryKey(ast::PrimaryKeyConstraint { name: label, .. })
        | ast::TableConstraint::Unique(ast::UniqueConstraint { name: label, .. })
        | ast::TableConstraint::Check(ast::CheckConstraint { name: label, .. })
        | ast::TableConstraint::ForeignKey(ast::ForeignKeyConstraint { name: label, .. })
        | ast::TableConstraint::Index(ast::IndexConstraint { name: label, .. }) = &mut constraint
        {
            *label = name.and_then(word).map(|name| exactly(&name));
        }
        self.definitions.constrain(place, &constraint)
    }
}
