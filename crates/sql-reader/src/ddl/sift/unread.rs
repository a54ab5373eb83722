//! Finds the columns that nothing reads. It goes by names, and in doubt takes a column to be read.

use super::super::super::stores::{Store, stores};
use super::catalog::Catalog;
use super::lexer::{Class, Lexeme, is_any};
use super::phrase::{begins, behind, has, name, word, words};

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
            let mut read = self.read_in(statement);
            if read.iter().filter(|name| *name == "*").count() == 1
                && let Some(fields) = self.fields_read(statement, used)
            {
                read.retain(|name| name != "*");
                read.extend(fields);
            }
            for table in self.tables_in(statement) {
                unread[table].retain(|name| !read.iter().any(|it| it == name || it == "*"));
            }
        }
        unread
    }

    /// Lists the fields that `used` reads of the record which a statement fills with `*`. `None` if any column may count.
    fn fields_read(&self, statement: &[Lexeme], used: &[&[Lexeme]]) -> Option<Vec<String>> {
        let query = behind(statement, "RETURNING").or(behind(statement, "SELECT"))?;
        let head = statement
            .windows(4)
            .find(|words| words[0].is("FOR") && begins(&words[2..], "IN SELECT"));
        let record =
            word(head.map(|words| &words[1..]).or(behind(query, "INTO STRICT|INTO"))?.first()?)?;
        let order = behind(query, "BY").unwrap_or_default();
        let mut keys = order.iter().take_while(|lexeme| !lexeme.is("LIMIT"));
        if !has(query, "* INTO|* FROM")
            || has(query, "DISTINCT|SELECT")
            || keys.any(|position| position.class == Class::Number)
        {
            return None;
        }
        // The fields of a table's row are filled by position, so only its own columns keep their names.
        let is_own_row = |of_type: &[Lexeme]| {
            let table = name(of_type).and_then(|(table, _)| self.table(&table));
            table.as_slice() == self.tables_in(statement) && !has(query, ", *|* ,")
        };
        let (mut fields, mut is_declared) = (Vec::new(), false);
        for other in used {
            for nth in (0..other.len()).filter(|&nth| word(&other[nth]).as_ref() == Some(&record)) {
                match (&other[..nth], &other[nth + 1..]) {
                    (_, [dot, field, ..]) if dot.is(".") => fields.push(word(field)?),
                    ([.., before], _) if is_any(before, "INTO STRICT RETURN FOR") => {}
                    (_, later) if begins(later, "RECORD") || is_own_row(later) => {
                        is_declared = true
                    }
                    _ => return None,
                }
            }
        }
        is_declared.then_some(fields)
    }

    /// Lists the names whose values a statement uses, and `*` if it takes whole rows.
    fn read_in(&self, statement: &[Lexeme]) -> Vec<String> {
        let stores = stores(statement, |name| self.columns_of(name));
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
