//! A table as its `CREATE` and `ALTER` statements leave it, in pieces that are not parsed yet.

use super::lexer::{Class, Lexeme, after};
use super::phrase::{
    Phrase, after_any, begins, behind, compose, first_group, group, has, like, name, number,
    outside, skip, unqualified, word, words,
};

/// The words that begin an option of a column.
const OPTIONS: &str = "NOT NULL|NULL|DEFAULT|CONSTRAINT|PRIMARY KEY|UNIQUE|CHECK|REFERENCES|GENERATED|AUTO_INCREMENT|\
    COMMENT|COLLATE|ON UPDATE CURRENT_TIMESTAMP|ON UPDATE NOW";

pub(super) struct Field {
    pub name: Lexeme,
    pub of_type: Phrase,
    pub options: Vec<Phrase>,
}

impl Field {
    pub(super) fn option(&self, phrases: &str) -> Option<&[Lexeme]> {
        self.options.iter().find_map(|option| after_any(option, phrases))
    }

    pub(super) fn has(&self, phrases: &str) -> bool {
        has(&self.of_type, phrases) || self.options.iter().any(|option| has(option, phrases))
    }
}

/// A key, an index, a check or an exclusion.
pub(super) struct Constraint {
    pub name: Option<Lexeme>,
    /// As in `CREATE TABLE`, from its keyword on. Never empty.
    pub body: Phrase,
    /// Whether it stood beside its column.
    pub is_inline: bool,
    /// Whether `CREATE INDEX` made it.
    pub is_statement: bool,
}

impl Constraint {
    /// Lists the words that may be columns of its own table.
    pub(super) fn columns(&self) -> Vec<String> {
        let Some((inner, rest)) = first_group(&self.body) else { return Vec::new() };
        [words(inner), words(behind(rest, "WHERE").unwrap_or_default())].concat()
    }

    /// Returns the table and the columns that a foreign key refers to.
    pub(super) fn parent(&self) -> Option<(String, Vec<String>)> {
        let (parent, rest) = name(behind(after(&self.body, "FOREIGN KEY")?, "REFERENCES")?)?;
        Some((parent, group(rest).map(|(columns, _)| words(columns)).unwrap_or_default()))
    }

    /// Tells whether this is a `CREATE UNIQUE INDEX` with a condition or an expression.
    pub(super) fn is_computed(&self) -> bool {
        let parts =
            first_group(&self.body).filter(|_| self.is_statement && begins(&self.body, "UNIQUE"));
        parts.is_some_and(|(list, rest)| has(list, "(") || has(rest, "WHERE"))
    }

    pub(super) fn is_index(&self) -> bool {
        begins(&self.body, "KEY|INDEX|FULLTEXT|SPATIAL")
    }
}

pub(super) struct Draft<'l> {
    pub name: String,
    pub statement: &'l [Lexeme],
    pub fields: Vec<Field>,
    pub constraints: Vec<Constraint>,
    pub options: &'l [Lexeme],
    /// The value of a later `AUTO_INCREMENT =`, and its line.
    pub restart: Option<(i128, u32)>,
    pub has_rows: bool,
}

/// Tells a constraint from a column, which in PostgreSQL may be named `key` or `index`.
fn is_constraint(item: &[Lexeme]) -> bool {
    let lists_columns = |rest: &[Lexeme]| {
        begins(rest, "USING")
            || matches!(group(rest), Some(([first, ..], _)) if first.is("(") || word(first).is_some())
    };
    begins(item, "CONSTRAINT|PRIMARY KEY|FOREIGN KEY|UNIQUE|CHECK")
        || after_any(item, "KEY|INDEX|EXCLUDE|FULLTEXT|SPATIAL").is_some_and(|rest| {
            let rest = skip(rest, "KEY|INDEX");
            lists_columns(rest) || rest.get(1..).is_some_and(lists_columns)
        })
}

impl Draft<'_> {
    pub(super) fn place(&self, column: &str) -> Option<usize> {
        self.fields.iter().position(|field| field.name.text == column)
    }

    /// Adds a column or a constraint. `None` if it is neither.
    pub(super) fn add(&mut self, item: &[Lexeme]) -> Option<()> {
        if !is_constraint(item) {
            let field = self.field(item)?;
            self.fields.push(field);
            return Some(());
        }
        let (name, body) = match after(item, "CONSTRAINT") {
            Some(body) if is_constraint(body) => (None, body),
            Some(named) => (named.first(), named.get(1..)?),
            None => (None, item),
        };
        let own = after_any(body, "UNIQUE KEY|UNIQUE INDEX|KEY|INDEX").and_then(<[Lexeme]>::first);
        let name = name.or(own.filter(|own| word(own).is_some())).cloned();
        first_group(body)?;
        self.constraints.push(Constraint {
            name,
            body: body.to_vec(),
            is_inline: false,
            is_statement: false,
        });
        Some(())
    }

    /// Reads a column, and moves its constraints to the table.
    fn field(&mut self, item: &[Lexeme]) -> Option<Field> {
        let [first, _, ..] = item else { return None };
        if first.is("LIKE") || outside(item).skip(2).any(|nth| begins(&item[nth..], "AFTER|FIRST"))
        {
            return None;
        }
        let column = [like(first, Class::Quoted('"'), &word(first)?)];
        let is_start = |&nth: &usize| {
            nth > 1
                && begins(&item[nth..], OPTIONS)
                && !begins(&item[nth - 1..], "NOT|DEFAULT|SET|BY")
        };
        let starts: Vec<usize> = outside(item).filter(is_start).chain([item.len()]).collect();
        let (mut options, mut label) = (Vec::new(), None);
        for option in starts.windows(2).map(|pair| &item[pair[0]..pair[1]]) {
            let name = label.take();
            let body = if let Some([name]) = after(option, "CONSTRAINT") {
                label = Some(name.clone());
                continue;
            } else if let Some(rest) = after_any(option, "PRIMARY KEY|UNIQUE KEY|UNIQUE") {
                compose(first, "{} ({}){}", &[&option[..option.len() - rest.len()], &column, rest])
            } else if begins(option, "REFERENCES") {
                compose(first, "FOREIGN KEY ({}){}", &[&column, option])
            } else if begins(option, "CHECK") {
                option.to_vec()
            } else {
                options.push(option.to_vec());
                continue;
            };
            self.constraints.push(Constraint { name, body, is_inline: true, is_statement: false });
        }
        let [name] = column;
        Some(Field { name, of_type: item[1..starts[0]].to_vec(), options })
    }

    /// Applies one action of `ALTER TABLE`. `None` if it is not modelled.
    pub(super) fn alter(&mut self, action: &[Lexeme]) -> Option<()> {
        if let Some(item) = after_any(action, "ADD COLUMN|ADD") {
            let is_there = begins(item, "IF NOT EXISTS") && self.place(&name(item)?.0).is_some();
            if !is_there {
                self.add(skip(item, "IF NOT EXISTS"))?;
            }
        } else if let Some(value) = after(action, "AUTO_INCREMENT") {
            self.restart = Some((number(value)?, action[0].line));
        } else if let Some(item) = after_any(action, "MODIFY COLUMN|MODIFY") {
            let new = self.field(item)?;
            let place = self.place(&new.name.text)?;
            let old = std::mem::replace(&mut self.fields[place], new);
            // The rows go into the finished table, so they would get the new default.
            return (!self.has_rows
                || !old.has("DEFAULT") && self.fields[place].has("AUTO_INCREMENT"))
            .then_some(());
        } else if let Some(rest) = after_any(action, "ALTER COLUMN|ALTER") {
            let (column, change) = name(rest)?;
            self.alter_column(self.place(&column)?, change)?;
        } else if let Some(rest) =
            after_any(action, "DROP CONSTRAINT|DROP FOREIGN KEY|DROP INDEX|DROP KEY|DROP CHECK")
        {
            let (label, _) = name(rest)?;
            // The server names other constraints after their table.
            let is_absent =
                begins(rest, "IF EXISTS") && !label.starts_with(unqualified(&self.name));
            return (self.drop_constraint(&label) || is_absent).then_some(());
        } else {
            let (column, _) = name(after_any(action, "DROP COLUMN|DROP")?)?;
            let is_bound =
                self.constraints.iter().any(|constraint| constraint.columns().contains(&column));
            if self.has_rows || is_bound {
                return None;
            }
            self.fields.remove(self.place(&column)?);
        }
        Some(())
    }

    fn alter_column(&mut self, place: usize, change: &[Lexeme]) -> Option<()> {
        let field = &mut self.fields[place];
        if begins(change, "SET STATISTICS|SET STORAGE|SET COMPRESSION") {
            return Some(());
        } else if self.has_rows {
            return None;
        } else if let Some(rest) = after_any(change, "TYPE|SET DATA TYPE") {
            field.of_type = rest.split(|lexeme| lexeme.is("USING")).next()?.to_vec();
            return Some(());
        }
        let option = after_any(change, "SET|ADD|DROP")?;
        let kind =
            ["DEFAULT", "NOT NULL", "GENERATED"].into_iter().find(|kind| begins(option, kind))?;
        field.options.retain(|older| !begins(older, kind));
        field.options.extend((!change[0].is("DROP")).then(|| option.to_vec()));
        Some(())
    }

    /// Removes the constraint of a name, if there is exactly one.
    pub(super) fn drop_constraint(&mut self, label: &str) -> bool {
        let is_named = |constraint: &Constraint| {
            constraint.name.as_ref().and_then(word).as_deref() == Some(label)
        };
        let is_one = self.constraints.iter().filter(|constraint| is_named(constraint)).count() == 1;
        self.constraints.retain(|constraint| !(is_one && is_named(constraint)));
        is_one
    }
}
