//! The names that `IF NOT EXISTS` finds taken. In PostgreSQL a schema's tables, indexes, sequences and views share them.

use super::catalog::Catalog;
use super::draft::{Constraint, Draft};
use super::identifier::MAX_NAME_BYTES;
use super::lexer::Lexeme;
use super::phrase::{begins, first_group, has, items, unqualified, word, words};
use faultline_sql::tree::Refusal;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Taken {
    No,
    Perhaps,
    Yes,
}

/// Returns the schema of a name with its dot, or nothing for `public`.
fn schema_of(name: &str) -> &str {
    &name[..name.len() - unqualified(name).len()]
}

/// Compares `name` with the one that the server makes up, and may shorten or number. An expression has no `columns`.
fn made_up(name: &str, table: &str, columns: Option<Vec<String>>, suffix: &str) -> Taken {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let whole =
        columns.map(|columns| [vec![table.to_owned()], columns].concat().join("_") + suffix);
    let is_like = match whole {
        Some(whole) if whole == name => return Taken::Yes,
        Some(whole) if whole.len() < MAX_NAME_BYTES => whole == stem,
        _ => stem.ends_with(suffix) && (stem.starts_with(table) || name.len() == MAX_NAME_BYTES),
    };
    if is_like { Taken::Perhaps } else { Taken::No }
}

impl Constraint {
    fn takes(&self, table: &str, name: &str) -> Taken {
        let parts = items(first_group(&self.body).unwrap_or_default().0);
        let is_plain = parts.iter().all(|part| part.len() == 1) && !has(&self.body, "INCLUDE");
        let columns = is_plain.then(|| words(&parts.concat()));
        match &self.name {
            _ if begins(&self.body, "CHECK|FOREIGN") => Taken::No,
            Some(own) if word(own).as_deref() == Some(name) => Taken::Yes,
            Some(_) => Taken::No,
            None if begins(&self.body, "PRIMARY") => {
                made_up(name, table, Some(Vec::new()), "_pkey")
            }
            None if begins(&self.body, "EXCLUDE") => made_up(name, table, columns, "_excl"),
            None => made_up(name, table, columns, if self.is_statement { "_idx" } else { "_key" }),
        }
    }
}

impl Draft<'_> {
    fn takes(&self, name: &str) -> Taken {
        let table = unqualified(&self.name);
        let serials =
            self.fields.iter().filter(|field| field.has("SERIAL|BIGSERIAL|SMALLSERIAL|IDENTITY"));
        serials
            .map(|field| made_up(name, table, Some(vec![field.name.text.clone()]), "_seq"))
            .chain(self.constraints.iter().map(|constraint| constraint.takes(table, name)))
            .fold(if name == table { Taken::Yes } else { Taken::No }, Taken::max)
    }
}

impl Catalog<'_> {
    /// Notes a definition that the server skips, for the answer. In doubt it is refused, if `table` matters.
    pub(super) fn note_skipped(
        &mut self,
        table: usize,
        name: &str,
        statement: &[Lexeme],
        taken: Taken,
    ) {
        let (line, refusal) = (
            statement[0].line,
            Refusal::new(
                "The name `{}` may be taken, and then IF NOT EXISTS skips this statement. Choose another name, or remove the statement.",
                "名字 `{}` 可能已被占用，那样 IF NOT EXISTS 会跳过这条语句。请换一个名字，或删掉这条语句。",
                &[name],
            ),
        );
        match taken {
            Taken::Yes => self.housekeeping.insert(0, format!("CREATE INDEX IF NOT EXISTS {name}")),
            _ => self.flaws.push((table, refusal.clone().at(line))),
        }
        self.skipped = Some(refusal.at(line));
    }

    /// Tells whether `name` is taken in the schema of `neighbour`.
    pub(super) fn taken(&self, name: &str, neighbour: &str) -> Taken {
        let schema = schema_of(neighbour);
        if self.relations.contains(&format!("{schema}{name}")) {
            return Taken::Yes;
        }
        let tables = self.tables.iter().enumerate();
        let answers =
            tables.filter(|(_, draft)| schema_of(&draft.name) == schema).map(|(table, draft)| {
                // A statement that is not modelled may have freed the name.
                let is_flawed = self.flaws.iter().any(|(flawed, _)| *flawed == table);
                draft.takes(name).min(if is_flawed { Taken::Perhaps } else { Taken::Yes })
            });
        answers.max().unwrap_or(Taken::No)
    }
}
