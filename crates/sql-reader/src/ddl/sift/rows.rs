//! The statements that fill the tables.

use super::super::super::kind::time;
use super::super::super::stores::stores;
use super::catalog::{Catalog, Runs};
use super::dump::dumped_time;
use super::lexer::{Class, Lexeme, spelled};
use super::phrase::{
    Phrase, after_any, begins, compose, group, has, items, like, name, skip, words,
};
use faultline_sql::tree::{Action, Datum, Expr, Insert, Source, Table, Type};

pub(super) struct Write<'l> {
    pub table: usize,
    pub statement: &'l [Lexeme],
    /// The columns that an `INSERT` lists, or else those that the table had so far.
    pub columns: Vec<String>,
    /// The values of `INSERT … VALUES`; empty for any other write.
    pub rows: Vec<Vec<&'l [Lexeme]>>,
    /// The part that can read: all but the rows, or all if these have a query.
    pub rest: &'l [Lexeme],
    /// Whether MySQL's `FOREIGN_KEY_CHECKS` is off.
    pub is_restored: bool,
}

/// Splits a write into its table and what follows that.
pub(crate) fn written(statement: &[Lexeme]) -> Option<(String, &[Lexeme])> {
    name(skip(after_any(statement, "INSERT|REPLACE|UPDATE|DELETE")?, "IGNORE|INTO|FROM"))
}

impl<'l> Catalog<'l> {
    pub(super) fn write(&mut self, statement: &'l [Lexeme]) -> Option<()> {
        let (name, rest) = written(statement)?;
        let Some(table) = self.target(&name, statement) else { return Some(()) };
        let draft = &self.tables[table];
        // Migrations mend rows that a new table does not have. Its statement triggers would still fire.
        let is_change =
            begins(statement, "UPDATE|DELETE") && (rest.is_empty() || begins(rest, "SET|WHERE"));
        if is_change
            && !draft.has_rows
            && self.code.iter().all(|code| code.runs != Runs::With(table))
        {
            return Some(());
        }
        // A trigger may fill any table.
        let fires = self
            .code
            .iter()
            .any(|code| code.runs == Runs::With(table) && has(code.statement, "AFTER|INSERT"));
        for (nth, draft) in self.tables.iter_mut().enumerate() {
            draft.has_rows |= fires || nth == table;
        }
        let draft = &self.tables[table];
        let all = || (draft.fields.iter().map(|field| field.name.text.clone()).collect(), rest);
        let (columns, source) =
            group(rest).map_or_else(all, |(list, source)| (words(list), source));
        // Rows are written anew, which would mend a missing comma between the names.
        let has_plain_list =
            group(rest).is_none_or(|(list, _)| items(list).iter().all(|name| name.len() <= 1));
        let (mut rows, mut rest) = (Vec::new(), statement);
        let keywords = if self.is_mysql { "VALUES|VALUE" } else { "VALUES" };
        let mut next = after_any(skip(source, "OVERRIDING SYSTEM VALUE"), keywords)
            .filter(|values| has_plain_list && !has(values, "SELECT"));
        while let Some((row, later)) = next.and_then(group) {
            rows.push(items(row));
            (rest, next) = (later, after_any(later, ","));
        }
        self.writes.push(Write {
            table,
            statement,
            columns,
            rows,
            rest,
            is_restored: self.is_restoring,
        });
        Some(())
    }

    /// Writes a statement for the table as it is modelled. `opaque` are the columns whose values are only stored.
    pub(super) fn plain_write(&self, write: &Write, table: &Table, opaque: &[String]) -> Phrase {
        let (Some(first), Some((_, rest))) = (write.rows.first(), written(write.statement)) else {
            return self.respelled(&with_stored_values(write.statement, opaque));
        };
        let at = &write.statement[0];
        let comma = like(at, Class::Sign, ",");
        let value = |(nth, value): (usize, &&[Lexeme])| {
            let column =
                table.columns.iter().find(|column| write.columns.get(nth) == Some(&column.name));
            match column {
                Some(column) if opaque.contains(&column.name) => stored(value),
                Some(column) => self.plain_value(value, &column.of_type),
                None => value.to_vec(),
            }
        };
        let row = |row: &Vec<&[Lexeme]>| {
            compose(
                at,
                "({})",
                &[&row.iter().enumerate().map(value).collect::<Vec<_>>().join(&comma)],
            )
        };
        let rows: Vec<Phrase> = write.rows.iter().map(row).collect();
        let count = if begins(rest, "(") { usize::MAX } else { first.len() };
        let columns: Vec<Phrase> = write
            .columns
            .iter()
            .take(count)
            .map(|name| vec![like(at, Class::Quoted('"'), name)])
            .collect();
        let head = &write.statement[..write.statement.len() - rest.len()];
        compose(
            at,
            "{} ({}) VALUES {}{}",
            &[head, &columns.join(&comma), &rows.join(&comma), write.rest],
        )
    }

    /// Tells whether this is a dump whose times have an offset from UTC.
    pub(super) fn has_local_times(&self) -> bool {
        let has_offset = |value: &Lexeme| {
            let zone = value.text.get(19..).and_then(|rest| rest.split_once(['+', '-']));
            dumped_time(&value.text).is_some_and(|(seconds, _)| time(seconds).is_some())
                && zone.is_some_and(|(_, offset)| offset != "00")
        };
        self.is_dump && self.writes.iter().flat_map(|write| write.statement).any(has_offset)
    }

    pub(super) fn plain_value(&self, value: &[Lexeme], of_type: &Type) -> Phrase {
        let mut value = self.respelled(value);
        // A dump has its times in the server's zone, in which the transactions' times are read too.
        if let ([time], Type::Timestamp { .. }, true) = (&mut value[..], of_type, self.is_dump)
            && let Some((seconds, _)) = dumped_time(&time.text)
        {
            time.text = seconds.to_owned();
        }
        value
    }
}

/// Turns the values that a `SET` gives to the `opaque` columns into text.
fn with_stored_values(statement: &[Lexeme], opaque: &[String]) -> Phrase {
    let mut plain = statement.to_vec();
    for store in stores(statement, |_| Some((0, Vec::new()))).iter().rev() {
        if let Some(start) = store.value.first().and_then(|first| statement.element_offset(first))
            && store.is_assignment
            && opaque.contains(&store.column)
        {
            plain.splice(start..start + store.value.len(), stored(store.value));
        }
    }
    plain
}

/// Turns any value into text.
pub(super) fn stored(value: &[Lexeme]) -> Phrase {
    let text = match value {
        [] => return Vec::new(),
        _ if begins(value, "NULL|DEFAULT") => return value[..1].to_vec(),
        [first, rest @ ..]
            if first.class == Class::Text && (rest.is_empty() || begins(rest, "::")) =>
        {
            first.text.clone()
        }
        _ => spelled(value),
    };
    // The model refuses letters whose collation it does not know, though nothing compares these.
    let is_cased = |letter: char| letter > 'ÿ' && (letter.is_lowercase() || letter.is_uppercase());
    vec![like(&value[0], Class::Text, &text.replace(is_cased, "…").replace(char::is_control, "…"))]
}

impl<'l> Write<'l> {
    /// Gives a dump's times their fractions back. The server has already rounded them for their columns.
    pub(super) fn restore_fractions(&self, action: &mut Action) {
        let Action::Insert(Insert { source: Source::Values(rows), .. }) = action else { return };
        for pair in rows.iter_mut().flatten().zip(self.rows.iter().flatten()) {
            if let (Some(Expr::Value(Datum::Time(time))), [given]) = pair
                && let Some((seconds, fraction)) = dumped_time(&given.text)
                && time == seconds
            {
                *time += fraction;
            }
        }
    }

    /// Lists the values that the rows have for a column. `None` if any may be the default.
    pub(super) fn values_of(&self, column: &str) -> Option<Vec<&'l [Lexeme]>> {
        if !begins(self.statement, "INSERT") {
            return (!has(self.statement, "DEFAULT")).then(Vec::new);
        }
        let place = self.columns.iter().position(|name| name == column)?;
        self.rows.first()?;
        self.rows
            .iter()
            .map(|row| row.get(place).copied().filter(|value| !begins(value, "DEFAULT")))
            .collect()
    }
}
