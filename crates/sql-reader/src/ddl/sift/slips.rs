//! Finds slips in what the sieve passes over of the tables in use, and constants that do not fit their columns.
//!
//! Without it, `id INT PRIMRY KEY` would be a column of a type that is not modelled, and the key would be gone.

use super::super::super::stores::stores;
use super::super::super::uncomputed::{self, SetupNames, TypeFamily, name_parts};
use super::catalog::Catalog;
use super::draft::{Constraint, Draft, Field};
use super::identifier::stored_name;
use super::lexer::{Class, Lexeme, after, is_any, is_phrase, unexpected};
use super::lower::{line_of, no_column};
use super::phrase::{
    after_any, begins, behind, compose, first_group, group, has, items, outside, skip, word,
};
use super::respell::without_idle_clauses;
use super::{Findings, Read, tokens};
use faultline_sql::tree::Engine;

/// Checks the `statements` of `setup`, as far as the calls' statements in `used` need them.
pub(crate) fn slips(
    setup: &[Lexeme],
    statements: &[&[Lexeme]],
    used: &[&[Lexeme]],
    engine: Engine,
) -> Read<()> {
    let catalog = &Catalog::of(statements, engine);
    let (usages, mut findings) = (catalog.usages(used), Findings::default());
    let check = SlipCheck { catalog, engine, own: SetupNames::of(setup) };
    // A server has written a dump's definitions, in syntax that `sqlparser` may lack.
    let is_checked = |table: usize| usages[table].is_kept && !catalog.is_dump;
    for (_, draft) in catalog.tables.iter().enumerate().filter(|&(table, _)| is_checked(table)) {
        for field in &draft.fields {
            findings.take(check.column(draft, field), field.name.line);
        }
        for constraint in &draft.constraints {
            findings.take(check.constraint(draft, constraint), constraint.body[0].line);
        }
    }
    for trigger in catalog.triggers().filter(|on| is_checked(on.table)) {
        let draft = &catalog.tables[trigger.table];
        for column in trigger.listed_columns() {
            findings.take(field(draft, &column), trigger.line);
        }
        for (column, value) in trigger.assignments(catalog).unwrap_or_default() {
            findings.take(check.stored(draft, &column, &value, "new old"), trigger.line);
        }
    }
    for write in catalog.writes.iter().filter(|write| usages[write.table].is_kept) {
        let draft = &catalog.tables[write.table];
        let mut values = write.rows.iter().flat_map(|row| write.columns.iter().zip(row));
        let checked = values.try_for_each(|(column, value)| check.stored(draft, column, value, ""));
        findings.take(checked, write.statement[0].line);
    }
    for statement in used {
        findings.take(check.statement(statement), statement[0].line);
    }
    findings.verdict()
}

struct SlipCheck<'c> {
    catalog: &'c Catalog<'c>,
    engine: Engine,
    own: SetupNames,
}

fn field<'d>(draft: &'d Draft, name: &str) -> Read<&'d Field> {
    let known = || draft.fields.iter().map(|field| field.name.text.as_str()).collect::<Vec<_>>();
    let place = draft.place(name).ok_or_else(|| no_column(&draft.name, name, &known()))?;
    Ok(&draft.fields[place])
}

impl SlipCheck<'_> {
    /// Checks the casts and the stored constants of a call's statement. Lowering has checked the rest.
    fn statement(&self, statement: &[Lexeme]) -> Read<()> {
        for store in stores(statement, |name| self.catalog.columns_of(name)) {
            if let Ok(field) = field(&self.catalog.tables[store.table], &store.column) {
                self.constant(field, store.value)?;
            }
        }
        self.casts(statement)
    }

    fn constant(&self, field: &Field, value: &[Lexeme]) -> Read<()> {
        TypeFamily::check_constant(value, (&field.name.text, &field.of_type), self.engine)
    }

    fn casts(&self, sql: &[Lexeme]) -> Read<()> {
        for rest in (0..sql.len()).map(|nth| &sql[nth..]) {
            let in_cast = after(rest, "CAST")
                .and_then(group)
                .and_then(|(inner, _)| outside(inner).find_map(|nth| after(&inner[nth..], "AS")));
            if let Some(of_type) = after(rest, "::").or(in_cast) {
                self.own.after_type_name(of_type)?;
            }
        }
        Ok(())
    }

    fn stored(&self, draft: &Draft, column: &str, value: &[Lexeme], rows: &str) -> Read<()> {
        if !is_phrase(value, "DEFAULT") {
            self.value(draft, value, rows)?;
        }
        self.constant(field(draft, column)?, value)
    }

    /// Checks a value that may name the table's columns. `rows` are further names of its row.
    fn value(&self, draft: &Draft, value: &[Lexeme], rows: &str) -> Read<()> {
        let is_row =
            |name: &str| rows.split(' ').chain(draft.name.split('.')).any(|row| row == name);
        for operand in uncomputed::operands(value, self.engine, &self.own)? {
            for part in name_parts(&operand) {
                let name = stored_name(part, self.engine);
                let is_of_trigger = !rows.is_empty() && name.starts_with("tg_");
                if !is_row(&name) && !is_of_trigger {
                    field(draft, &name).map_err(|refusal| refusal.at(line_of(part)))?;
                }
            }
        }
        self.casts(value)
    }

    /// Checks the syntax of a piece of a definition, which `template` completes.
    fn parses(&self, template: &str, piece: &[Lexeme]) -> Read<()> {
        let plain = without_idle_clauses(&self.catalog.respelled(piece));
        let plain = uncomputed::with_plain_operators(&plain, self.engine);
        tokens::any_statement(&compose(&piece[0], template, &[&plain]), self.engine).map(drop)
    }

    fn column(&self, draft: &Draft, field: &Field) -> Read<()> {
        let end = field.of_type.iter().position(|lexeme| lexeme.is("AS"));
        let (of_type, computed) = field.of_type.split_at(end.unwrap_or(field.of_type.len()));
        self.own.check_type(of_type)?;
        for option in field.options.iter().map(Vec::as_slice).chain([computed]) {
            if let Some(value) = after(option, "DEFAULT") {
                self.stored(draft, &field.name.text, value, "")?;
            } else if let Some((value, rest)) =
                after_any(option, "GENERATED ALWAYS AS|AS").and_then(group)
            {
                self.value(draft, value, "")?;
                nothing_but(rest, "STORED|VIRTUAL|INVISIBLE")?;
            } else if let Some(rest) = after_any(option, IDENTITY) {
                nothing_but(group(rest).map_or(rest, |(_, later)| later), "INVISIBLE")?;
            } else if !option.is_empty() {
                self.parses("CREATE TABLE t (c INT {})", option)?;
            }
        }
        Ok(())
    }

    fn constraint(&self, draft: &Draft, constraint: &Constraint) -> Read<()> {
        let body = &constraint.body[..];
        let Some((inner, rest)) = first_group(body) else { return unexpected(body) };
        if !begins(body, CONSTRAINTS) {
            return unexpected(body);
        } else if begins(body, "CHECK") {
            self.value(draft, inner, "")?;
            return nothing_but(rest, "NOT VALID|NO INHERIT|NOT ENFORCED|ENFORCED");
        }
        items(inner).into_iter().try_for_each(|part| self.key_part(draft, part))?;
        if constraint.is_statement
            && let Some(condition) = behind(rest, "WHERE")
        {
            self.value(draft, condition, "")?;
        }
        if let Some((parent, keys)) = self.catalog.parent_of(constraint).zip(constraint.parent()) {
            keys.1.iter().try_for_each(|key| field(&self.catalog.tables[parent], key).map(drop))?;
        }
        if constraint.is_statement {
            self.parses("CREATE INDEX i ON t {}", &body[1..])
        } else if begins(body, "EXCLUDE") || has(body, "WITH PARSER") {
            Ok(())
        } else {
            self.parses("ALTER TABLE t ADD {}", body)
        }
    }

    /// Checks a column or an expression of a key, before its order, collation or operators.
    fn key_part(&self, draft: &Draft, part: &[Lexeme]) -> Read<()> {
        let is_end = |&nth: &usize| {
            is_any(&part[nth], "ASC DESC NULLS COLLATE WITH") || part[nth].text.ends_with("_ops")
        };
        match &part[..outside(part).skip(1).find(is_end).unwrap_or(part.len())] {
            // MySQL can index the first letters of a column.
            [name] | [name, _, Lexeme { class: Class::Number, .. }, _] => {
                field(draft, word(name).as_ref().unwrap_or(&name.text)).map(drop)
            }
            value => self.value(draft, value, ""),
        }
    }
}

const IDENTITY: &str = "GENERATED ALWAYS AS IDENTITY|GENERATED BY DEFAULT AS IDENTITY";
const CONSTRAINTS: &str = "PRIMARY KEY|FOREIGN KEY|UNIQUE|CHECK|EXCLUDE|KEY|INDEX|FULLTEXT|SPATIAL";

fn nothing_but(rest: &[Lexeme], phrases: &str) -> Read<()> {
    match skip(rest, phrases) {
        [] => Ok(()),
        stray => unexpected(stray),
    }
}
