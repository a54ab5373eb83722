//! Values that decide nothing, such as a message for the caller. They are checked but not computed, so they may
//! use JSON and formatting that the model lacks.

use sqlparser::ast;

use super::super::identifier::stored_name;
use super::super::lexer::{Class, Lexeme, blank};
use super::super::lower::line_of;
use super::super::{ddl, tokens, uncomputed};
use super::builder::{Builder, RESULT};
use super::calls::HAS_ROW;
use super::cursors::Cursor;
use super::header::Language;
use super::phrase::{Phrase, begins, find, is_any, list, name_of, unexpected, until, written};
use super::results::RESULTS;
use super::syntax::{Query, Statement};
use super::{Read, unmodelled};

/// The words before a parenthesis that neither read nor change a table or a lock.
const HARMLESS: &str = "AND OR NOT IN WHEN THEN ELSE CASE EXISTS ROW VALUES ARRAY CAST CONVERT FROM \
    NUMERIC DECIMAL CHAR VARCHAR COALESCE IFNULL NULLIF IF GREATEST LEAST ABS ROUND FLOOR CEIL \
    CONCAT CONCAT_WS FORMAT LOWER UPPER TRIM LPAD LEFT SUBSTRING LENGTH TO_CHAR DATE_FORMAT EXTRACT NOW \
    CLOCK_TIMESTAMP LAST_INSERT_ID PG_NOTIFY TO_JSON TO_JSONB ROW_TO_JSON JSON_OBJECT JSON_ARRAY \
    JSON_BUILD_OBJECT JSONB_BUILD_OBJECT JSON_BUILD_ARRAY JSONB_BUILD_ARRAY";

/// Lists the queries in an unread value, with their `EXISTS`: they can still lock and conflict.
/// Refuses whatever else could have an effect.
pub(super) fn queries(value: Phrase) -> Read<Vec<Phrase>> {
    let (mut queries, mut rest) = (Vec::new(), value);
    while let [first, later @ ..] = rest {
        let query = if first.is("EXISTS") { later } else { rest };
        if begins(query, "(") && begins(&query[1..], "SELECT WITH") {
            let mut after = &query[1..];
            until(&mut after, ")")?;
            queries.push(&rest[..rest.len() - after.len()]);
            rest = after;
            continue;
        } else if is_any(first, "SELECT INSERT UPDATE DELETE PERFORM COMMIT ROLLBACK RETURN RAISE")
        {
            // A semicolon is missing.
            return unexpected(rest);
        } else if matches!(first.class, Class::Word | Class::Quoted(_))
            && begins(later, "(")
            && !is_any(first, HARMLESS)
        {
            return unmodelled(format!("{}(…)", first.text));
        }
        rest = later;
    }
    Ok(queries)
}

/// The items of `GET DIAGNOSTICS` that are not modelled.
const DIAGNOSTICS: &str = "RETURNED_SQLSTATE MESSAGE_TEXT MYSQL_ERRNO NUMBER COLUMN_NAME CONSTRAINT_NAME TABLE_NAME \
    SCHEMA_NAME PG_DATATYPE_NAME PG_CONTEXT PG_EXCEPTION_DETAIL PG_EXCEPTION_HINT PG_EXCEPTION_CONTEXT";

pub(super) fn is_diagnostic(value: Phrase) -> bool {
    matches!(value, [item] if is_any(item, DIAGNOSTICS))
}

/// Tells whether a phrase reads a table, at any depth.
pub(super) fn has_table(phrase: Phrase) -> bool {
    phrase.windows(2).any(|pair| pair[1].is("FROM") && !pair[0].is("DISTINCT"))
}

/// Tells whether a value is a query without its `SELECT`, which PL/pgSQL allows.
pub(super) fn has_from(value: Phrase) -> bool {
    find(value, "FROM").is_some() && find(value, "DISTINCT").is_none()
}

impl Builder<'_> {
    /// Lists the names and constants in a value, outside its queries. Refuses it if it is no expression.
    fn operands(&self, value: Phrase) -> Read<Vec<ast::Expr>> {
        if value.is_empty() {
            return Ok(Vec::new());
        }
        let mut plain = value.to_vec();
        for query in queries(value).unwrap_or_default() {
            let Some(start) = value.element_offset(&query[0]) else { continue };
            let in_array = usize::from(start > 0 && value[start - 1].is("ARRAY"));
            blank(&mut plain[start - in_array..start + query.len()]);
            plain.splice(start..start + 3, written("(NULL)", &[], query[0].line));
        }
        uncomputed::operands(&plain, self.schema.engine, &self.routines.setup_names)
    }

    /// Refuses an unread value that is no expression, or names an unknown variable. Its queries are lowered elsewhere.
    pub(super) fn check_unread(&self, value: Phrase) -> Read<()> {
        let is_implied = |name: &str| {
            self.header.language == Language::PlPgSql
                && ["found", "sqlerrm", "sqlstate"].contains(&name)
        };
        for operand in self.operands(value)? {
            let parts = uncomputed::name_parts(&operand);
            let name = parts
                .iter()
                .map(|part| stored_name(part, self.schema.engine))
                .collect::<Vec<_>>()
                .join(".");
            if !parts.is_empty() && !is_implied(&name) {
                self.check_declared(&name).map_err(|refusal| refusal.at(line_of(&parts[0])))?;
            }
        }
        let mut marked =
            value.iter().filter(|name| name.class == Class::Variable && !name.is_user_variable);
        marked.try_for_each(|variable| self.check_declared(&variable.text))
    }
}

impl Builder<'_> {
    /// Tells whether a statement that is not modelled is sure to be no typing mistake.
    pub(super) fn is_well_formed(&self, statement: &Statement) -> bool {
        let is_value = |value: Phrase| self.operands(value).is_ok();
        match statement {
            Statement::Sql(Query { sql, .. }) | Statement::Open(Cursor { query: sql, .. }) => {
                tokens::any_statement(sql, self.schema.engine).is_ok()
            }
            Statement::Assign(_, value) | Statement::Output(value) | Statement::Return(value) => {
                is_value(value)
            }
            Statement::If(branches, ..) => branches.iter().all(|(test, _)| is_value(test)),
            _ => true,
        }
    }

    /// Puts NULL in the place of each function's call in a result, if nothing reads it.
    pub(super) fn without_unread_items(&self, query: &Query) -> Option<Vec<Lexeme>> {
        let sql = &query.sql;
        let (start, end) = match find(sql, "RETURNING") {
            Some(nth) => (nth + 1, sql.len()),
            None => (1, find(sql, "FROM").unwrap_or(sql.len())),
        };
        let items = list(&sql[start..end], ",");
        let names_items =
            sql.windows(2).any(|pair| pair[0].is("BY") && pair[1].class == Class::Number);
        let is_plain =
            (start > 1 || begins(sql, "SELECT")) && !names_items && find(sql, "DISTINCT").is_none();
        if !is_plain || ![0, items.len()].contains(&query.into.len()) {
            return None;
        }
        let plain = items.into_iter().enumerate().map(|(nth, item)| {
            let value = find(item, "AS").map_or(item, |end| &item[..end]);
            let is_passed = query.into.get(nth).is_none_or(|name| !self.needed.has(name))
                && value.iter().any(|lexeme| lexeme.is("("))
                && ddl::is_harmless(value)
                && uncomputed::operands(value, self.schema.engine, &self.routines.setup_names)
                    .is_ok();
            if is_passed { written(" NULL", &[], item[0].line) } else { item.to_vec() }
        });
        let plain = plain.collect::<Vec<_>>().join(&written(",", &[], sql[0].line)[..]);
        Some([&sql[..start], &plain, &sql[end..]].concat())
    }
}

impl Query {
    /// Lists the values of a statement that only hands them to the caller, without their labels.
    pub(super) fn output_values(&self) -> Read<Vec<Phrase<'_>>> {
        let ends_value = |last| {
            is_any(last, ") ]")
                || last.class != Class::Sign
                    && !is_any(last, "IS NOT AND OR FROM LIKE ZONE DIV MOD")
        };
        let unlabelled = ddl::items(&self.sql[1..]).into_iter().map(|item| match item {
            [] => unexpected(&self.sql),
            [value @ .., word, _] if word.is("AS") => Ok(value),
            [.., last, label]
                if ends_value(last) && name_of(label).is_some() && !label.is("END") =>
            {
                Ok(&item[..item.len() - 1])
            }
            _ => Ok(item),
        });
        unlabelled.collect()
    }

    /// Returns the items of a `SELECT` that has no other clause.
    pub(super) fn bare_items(&self) -> Option<Phrase<'_>> {
        let is_bare = begins(&self.sql, "SELECT VALUES")
            && find(&self.sql, "FROM WHERE HAVING LIMIT UNION").is_none();
        is_bare.then(|| &self.sql[1..])
    }

    /// Tells whether the statement only hands values to the caller.
    pub(super) fn is_output(&self) -> bool {
        self.into.is_empty()
            && self.bare_items().is_some_and(|items| queries(items).is_ok_and(|all| all.is_empty()))
    }
}

/// The names that a statement or a branch depends on.
#[derive(Default)]
pub(super) struct Needed(Vec<String>);

impl Needed {
    /// Starts from the names that the code around the statements wants.
    pub(super) fn of<'n>(
        statements: &[&Statement],
        wanted: impl Iterator<Item = &'n String>,
    ) -> Needed {
        let (mut needed, mut known) = (Needed(wanted.cloned().collect()), None);
        needed.0.sort();
        while known.replace(needed.0.len()) != Some(needed.0.len()) {
            for statement in statements.iter().rev() {
                let read = match statement {
                    Statement::Sql(query)
                        if !query.is_output()
                            || needed.has(RESULTS)
                            || query.is_returned && needed.has(HAS_ROW) =>
                    {
                        vec![&query.sql[..]]
                    }
                    Statement::Open(cursor) => vec![&cursor.query[..]],
                    Statement::If(branches, ..) => {
                        branches.iter().map(|(test, _)| &test[..]).collect()
                    }
                    Statement::Assign(name, value) if needed.has(name) => vec![&value[..]],
                    Statement::Return(value) if needed.has(RESULT) => vec![&value[..]],
                    Statement::Assign(_, value)
                    | Statement::Output(value)
                    | Statement::Return(value) => queries(value).unwrap_or(vec![value]),
                    _ => Vec::new(),
                };
                for name in read.into_iter().flatten().filter_map(name_of) {
                    if let Err(place) = needed.0.binary_search(&name) {
                        needed.0.insert(place, name);
                    }
                }
            }
        }
        needed
    }

    /// Tells whether a variable is needed. A field is, if its record is.
    pub(super) fn has(&self, name: &str) -> bool {
        name.split('.')
            .any(|part| self.0.binary_search_by(|known| known.as_str().cmp(part)).is_ok())
    }
}
