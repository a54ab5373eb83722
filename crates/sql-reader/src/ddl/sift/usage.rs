//! Finds out what matters. It goes by names alone, and in doubt takes a name to be used.

use super::catalog::{Catalog, Runs};
use super::draft::Constraint;
use super::lexer::{Class, Lexeme, is_in_word};
use super::phrase::{begins, behind, group, has, unqualified, word, words};
use super::rows::written;

/// The ways in which statements use one table.
#[derive(Clone, Default)]
pub(super) struct Usage {
    /// Whether a statement names the table.
    pub is_touched: bool,
    /// Whether it is touched, or a foreign key makes it matter.
    pub is_kept: bool,
    pub has_deletes: bool,
    /// The columns that each `INSERT` surely gives a value.
    pub inserts: Vec<Vec<String>>,
    pub assigned: Vec<String>,
    /// The names whose values may count.
    pub read: Vec<String>,
    /// The names that may choose an index.
    pub searched: Vec<String>,
}

impl Usage {
    /// Tells whether a statement can make the server test a constraint anew.
    pub(super) fn tests(&self, constraint: &Constraint) -> bool {
        !self.inserts.is_empty()
            || constraint.columns().iter().any(|column| self.assigned.contains(column))
    }
}

/// Lists the words of code, also those in its strings.
fn all_words(code: &[Lexeme]) -> Vec<String> {
    let parts =
        code.iter().flat_map(|lexeme| lexeme.text.split(|letter: char| !is_in_word(letter)));
    parts.filter(|part| !part.is_empty()).map(str::to_lowercase).collect()
}

impl Catalog<'_> {
    pub(super) fn usages(&self, statements: &[&[Lexeme]]) -> Vec<Usage> {
        let mut usages = vec![Usage::default(); self.tables.len()];
        statements.iter().for_each(|statement| self.note(statement, &mut usages));
        let mut waiting: Vec<_> = self
            .writes
            .iter()
            .filter(|write| write.rows.is_empty() || !write.rest.is_empty())
            .collect();
        loop {
            self.follow_foreign_keys(&mut usages);
            // A write of the setup that reads, or that can cascade, needs what it names like a transaction.
            let count = waiting.len();
            waiting.retain(|write| {
                let is_insert = begins(write.statement, "INSERT") && !has(write.rest, "UPDATE");
                let matters = usages[write.table].is_kept
                    || !is_insert
                        && (self.cascades(write.table, write.statement)
                            || self
                                .tables_in(write.statement)
                                .iter()
                                .any(|&table| usages[table].is_kept));
                if matters {
                    self.note(write.statement, &mut usages);
                }
                !matters
            });
            if waiting.len() == count {
                return usages;
            }
        }
    }

    pub(super) fn parent_of(&self, constraint: &Constraint) -> Option<usize> {
        self.table(&constraint.parent()?.0)
    }

    fn cascades(&self, table: usize, write: &[Lexeme]) -> bool {
        let actions = if begins(write, "DELETE|REPLACE") {
            "DELETE CASCADE|DELETE SET"
        } else {
            "UPDATE CASCADE|UPDATE SET"
        };
        let mut constraints = self.tables.iter().flat_map(|child| &child.constraints);
        constraints.any(|constraint| {
            self.parent_of(constraint) == Some(table) && has(&constraint.body, actions)
        })
    }

    fn note(&self, statement: &[Lexeme], usages: &mut [Usage]) {
        // An ORM selects every column. Without INTO, nothing comes of the values.
        let is_shown = begins(statement, "SELECT") && !has(statement, "INTO|DISTINCT");
        let list = statement
            .iter()
            .take_while(|lexeme| is_shown && !lexeme.is("FROM") && !lexeme.is("("))
            .count();
        for table in self.tables_in(statement) {
            let usage = &mut usages[table];
            (usage.is_touched, usage.is_kept) = (true, true);
            usage.read.extend(words(&statement[list..]));
            usage.searched.extend(words(
                behind(statement, "WHERE|JOIN|ORDER BY|GROUP BY").unwrap_or_default(),
            ));
        }
        for write in (0..statement.len()).map(|nth| &statement[nth..]) {
            let Some((table, rest)) =
                written(write).and_then(|(name, rest)| Some((self.table(&name)?, rest)))
            else {
                continue;
            };
            let (usage, fields) = (&mut usages[table], &self.tables[table].fields);
            usage.has_deletes |= begins(write, "DELETE|REPLACE");
            if write[0].is("INSERT") {
                let listed = group(rest)
                    .filter(|(list, _)| !begins(list, "SELECT"))
                    .map(|(list, _)| words(list));
                if listed.is_none() {
                    usage.read.extend(fields.iter().map(|field| field.name.text.clone()));
                }
                usage.inserts.push(listed.unwrap_or_default());
            }
            if has(rest, "DEFAULT") {
                usage.inserts.push(Vec::new());
            }
            let Some(set) = behind(rest, "SET|KEY UPDATE") else { continue };
            let clause = super::phrase::outside(set).take_while(|&nth| !set[nth].is("WHERE"));
            usage.assigned.extend(
                clause
                    .filter(|&nth| begins(&set[nth + 1..], "="))
                    .filter_map(|nth| word(&set[nth])),
            );
            let computed = fields.iter().filter(|field| field.has("ON UPDATE|AS ("));
            usage.assigned.extend(computed.map(|field| field.name.text.clone()));
        }
    }

    /// Keeps the parents in which a write looks for a key, and the children that can stop a write or follow it.
    fn follow_foreign_keys(&self, usages: &mut [Usage]) {
        for (child, draft) in self.tables.iter().enumerate() {
            for constraint in &draft.constraints {
                if let Some(parent) =
                    self.parent_of(constraint).filter(|_| self.binds(child, constraint, usages))
                {
                    (usages[child].is_kept, usages[parent].is_kept) = (true, true);
                }
            }
        }
    }

    /// Tells whether a constraint can fail a statement or make it wait.
    pub(super) fn binds(&self, table: usize, constraint: &Constraint, usages: &[Usage]) -> bool {
        let own = &usages[table];
        let Some(((_, keys), parent)) = constraint.parent().zip(self.parent_of(constraint)) else {
            let is_elsewhere =
                constraint.parent().is_some_and(|(parent, _)| self.is_elsewhere(&parent));
            return !constraint.is_index() && !is_elsewhere && own.tests(constraint);
        };
        let parent = &usages[parent];
        own.tests(constraint)
            || parent.has_deletes
            || keys.iter().any(|key| parent.assigned.contains(key))
            || parent.is_touched && !own.assigned.is_empty()
    }

    /// Names a table that matters and that `code` may reach, through routines, views, cascades and triggers.
    pub(super) fn reached(&self, code: &[Lexeme], usages: &[Usage]) -> Option<&str> {
        let kept = || {
            self.tables
                .iter()
                .zip(usages)
                .filter(|(_, usage)| usage.is_kept)
                .map(|(table, _)| table)
        };
        let (mut open, mut unseen) = (vec![code], self.code.iter().collect::<Vec<_>>());
        while let Some(code) = open.pop() {
            let said = all_words(code);
            let says = |name: &str| {
                let mut parts = unqualified(name)
                    .split(|letter: char| !letter.is_alphanumeric() && letter != '_');
                parts.all(|part| part.is_empty() || said.contains(&part.to_lowercase()))
            };
            let is_dynamic = said.windows(2).any(|pair| {
                pair[0] == "execute" && !["function", "procedure", "on"].contains(&pair[1].as_str())
            }) || says("setval")
                || says("restart")
                || says("cascade") && (says("truncate") || says("drop"))
                || says("alter") && says("type")
                || says("drop") && says("index");
            let mut constraints = self.tables.iter().flat_map(|table| &table.constraints);
            let cascades = said.windows(2).any(|pair| pair == ["delete", "from"])
                && constraints.any(|key| {
                    has(&key.body, "DELETE CASCADE|DELETE SET")
                        && key.parent().is_some_and(|(parent, _)| says(&parent))
                });
            if let Some(table) =
                kept().find(|table| says(&table.name)).or(kept().find(|_| is_dynamic || cascades))
            {
                return Some(&table.name);
            }
            unseen.retain(|other| {
                let is_called = match &other.runs {
                    Runs::Named(name) => says(name),
                    Runs::With(table) => says(&self.tables[*table].name),
                    Runs::Anyway => false,
                };
                open.extend(is_called.then_some(other.statement));
                !is_called
            });
        }
        None
    }

    /// Finds a call of one of the setup's routines that may reach a table that matters.
    pub(super) fn risky_call<'p>(
        &self,
        phrase: &'p [Lexeme],
        usages: &[Usage],
    ) -> Option<(&'p Lexeme, &str)> {
        let calls =
            phrase.windows(2).filter(|pair| pair[1].is("(") && pair[0].class != Class::Sign);
        let mut own = calls.filter(|pair| {
            let called = Runs::Named(word(&pair[0]).unwrap_or_default());
            self.code.iter().any(|code| code.runs == called)
        });
        own.find_map(|pair| Some((&pair[0], self.reached(&pair[..1], usages)?)))
    }
}
