//! Finds the columns that nothing reads. It goes by names, and in doubt takes a column to be read.

use super::super::super::stores::{Store, stores};
use super::catalog::Catalog;
use super::lexer::{Lexeme, is_any};
use super::phrase::{begins, has, word, words};

/// For each table, the names of some of its columns.
pub(super) type Columns = Vec<Vec<String>>;

impl Catalog<'_> {
    /// Lists the columns whose values decide nothing, in `used` or in the setup.
    pub(super) fn unread(&self, used: &[&[Lexeme]]) -> Columns {
        let mut unread: Columns = Vec::new();
        for draft in &self.tables {
            let bound = draft.constraints.iter().filter(|it| self.is_mysql || !it.is_index());
            let mut read: Vec<String> = bound.flat_map(|constraint| constraint.columns()).collect();
            for field in draft.fields.iter().filter(|field| field.has("AS (")) {
                read.extend(words(&[field.of_type.clone(), field.options.concat()].concat()));
            }
            let names = draft.fields.iter().map(|field| field.name.text.clone());
            unread.push(names.filter(|name| !read.contains(name)).collect());
        }
        let reading = self.writes.iter().filter(|it| it.rows.is_empty() || !it.rest.is_empty());
        for statement in used.iter().copied().chain(reading.map(|write| write.statement)) {
            let read = self.read_in(statement);
            for table in self.tables_in(statement) {
                unread[table].retain(|name| !read.iter().any(|it| it == name || it == "*"));
            }
        }
        unread
    }

    /// Lists the names whose values a statement uses, and `*` if it takes whole rows.
    fn read_in(&self, statement: &[Lexeme]) -> Vec<String> {
        let stores = stores(statement, |name| {
            let table = self.table(name)?;
            Some((table, self.tables[table].fields.iter().map(|it| it.name.text.clone()).collect()))
        });
        // Without INTO, nothing comes of a query's values.
        let is_shown =
            begins(statement, "SELECT") && !has(statement, "INTO|DISTINCT|GROUP|HAVING|ORDER");
        let shown = statement.iter().take_while(|it| is_shown && !is_any(it, "FROM (")).count();
        let name_at = |nth: usize| {
            let lexeme = &statement[nth];
            let is_star = nth > 0 && is_any(&statement[nth - 1], "SELECT DISTINCT RETURNING . ,");
            let name = word(lexeme).or_else(|| (lexeme.is("*") && is_star).then(|| "*".into()))?;
            let is_in = |phrase: &[Lexeme]| phrase.element_offset(lexeme).is_some();
            let is_stored = |it: &Store| it.column == name && (is_in(it.target) || is_in(it.value));
            (!stores.iter().any(is_stored)).then_some(name)
        };
        (shown..statement.len()).filter_map(name_at).collect()
    }
}
