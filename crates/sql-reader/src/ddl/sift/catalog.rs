//! Sorts the statements of a setup by what they are about.

use super::draft::{Constraint, Draft};
use super::identifier::in_other_case;
use super::lexer::{Class, Lexeme, after, spelled, unreadable};
use super::lower::{defined_twice, find_table, no_table};
use super::phrase::{
    Phrase, after_any, begins, behind, compose, first_group, group, has, items, name, skip,
    unqualified, words,
};
use super::rows::Write;
use super::sequence::Sequences;
use super::taken::Taken;
use faultline_sql::tree::{Engine, Refusal};

const HOUSEKEEPING: &str = "GRANT|REVOKE|COMMENT ON|LOCK TABLES|UNLOCK TABLES|ANALYZE|VACUUM|FLUSH|SHOW|DESCRIBE|DESC|USE|\
    RESET|NOTIFY|REFRESH MATERIALIZED VIEW|ALTER DEFAULT PRIVILEGES|SECURITY LABEL|SET";
const IDLE_ACTIONS: &str = "OWNER TO|DISABLE KEYS|ENABLE KEYS|REPLICA IDENTITY|CLUSTER ON|SET (|COMMENT|VALIDATE CONSTRAINT";
const OBJECTS: &str = "TABLE|INDEX|SEQUENCE|TYPE|DOMAIN|VIEW|FUNCTION|PROCEDURE|AGGREGATE|TRIGGER|POLICY|RULE|EVENT|SCHEMA|\
    DATABASE|EXTENSION|ROLE|USER|PUBLICATION|STATISTICS|COLLATION|SERVER|TEXT SEARCH";
/// The words that can come first, if a definition does not begin with one of the objects.
const BEFORE_OBJECT: &str = "OR REPLACE|UNIQUE|UNLOGGED|TEMP|TEMPORARY|GLOBAL|LOCAL|MATERIALIZED|RECURSIVE|CONSTRAINT|\
    FULLTEXT|SPATIAL|FOREIGN|DEFINER|ALGORITHM|SQL SECURITY|CAST|OPERATOR|TRANSFORM|SUBSCRIPTION|ACCESS METHOD";
/// Parts of the settings that are meant for the transactions, or that change what the setup stores.
const WEIGHTY: [&str; 8] = [
    "transform_null_equals",
    "isolation",
    "transaction_read_only",
    "auto_increment",
    "insert_id",
    "storage_engine",
    "no_backslash",
    "ansi",
];

/// Code in the setup, which the model does not run.
pub(super) struct Code<'l> {
    /// Such as `CREATE TRIGGER audit`.
    pub title: String,
    pub statement: &'l [Lexeme],
    pub runs: Runs,
}

#[derive(PartialEq)]
pub(super) enum Runs {
    /// A trigger, a rule or a policy of this table.
    With(usize),
    /// A routine or a view of this name.
    Named(String),
    /// A `DO` block, a query or an event.
    Anyway,
}

#[derive(Default)]
pub(super) struct Catalog<'l> {
    pub statements: Vec<&'l [Lexeme]>,
    pub tables: Vec<Draft<'l>>,
    pub enums: Vec<(String, Phrase)>,
    pub sequences: Sequences,
    /// The names of the sequences, views and composite types.
    pub relations: Vec<String>,
    /// The refusal of a definition that `IF NOT EXISTS` may skip, for a reader that cannot leave it out.
    pub skipped: Option<Refusal>,
    pub is_mysql: bool,
    pub code: Vec<Code<'l>>,
    pub writes: Vec<Write<'l>>,
    /// Refusals that count only if their table matters.
    pub flaws: Vec<(usize, Refusal)>,
    pub refusals: Vec<Refusal>,
    /// The first words of the statements that change nothing that the model has.
    pub housekeeping: Vec<String>,
    /// Whether MySQL's `FOREIGN_KEY_CHECKS` is off.
    pub is_restoring: bool,
    /// Whether the setup has the opening of `pg_dump` or `mysqldump`.
    pub is_dump: bool,
    /// Whether MySQL's `NO_AUTO_VALUE_ON_ZERO` is on.
    pub keeps_zero: bool,
    /// A `BEGIN` or `SET autocommit` that no `COMMIT` has followed.
    pub open: Option<&'l [Lexeme]>,
}

pub(super) fn not_modelled(lexemes: &[Lexeme]) -> Refusal {
    Refusal::unmodelled(&spelled(lexemes)).at(lexemes.first().map_or(0, |first| first.line))
}

/// Finds a statement that a missing semicolon has joined to the one before it.
fn swallowed(statement: &[Lexeme]) -> Option<&[Lexeme]> {
    const STARTS: &str = "CREATE TABLE|CREATE UNIQUE|CREATE INDEX|CREATE TRIGGER|CREATE POLICY|CREATE RULE|CREATE OR|\
        ALTER TABLE|INSERT INTO|DELETE FROM";
    let is_update = |rest: &[Lexeme]| {
        after(rest, "UPDATE").and_then(name).is_some_and(|(_, rest)| begins(rest, "SET"))
    };
    let has_body = begins(statement, "WITH|SHOW")
        || statement[0].is("CREATE")
            && has(statement, "FUNCTION|PROCEDURE|TRIGGER|RULE|EVENT")
            && !begins(statement, "CREATE TABLE");
    let mut later = (1..statement.len()).map(|nth| &statement[nth..]);
    if has_body {
        None
    } else {
        later.find(|rest| rest[0].class == Class::Word && (begins(rest, STARTS) || is_update(rest)))
    }
}

/// Tells whether a setting changes what quoted text means: a zone other than UTC, or backslashes in PostgreSQL.
fn changes_literals(setting: &[Lexeme]) -> bool {
    let Some(value) = setting.last() else { return false };
    let is_among =
        |values: &str| values.split(' ').any(|known| value.text.eq_ignore_ascii_case(known));
    let is_utc =
        value.class == Class::Variable || is_among("UTC Etc/UTC GMT +00:00 0 DEFAULT LOCAL");
    has(setting, "TIME ZONE|timezone|time_zone") && !is_utc
        || has(setting, "standard_conforming_strings") && is_among("off false 0")
}

impl<'l> Catalog<'l> {
    pub(super) fn of(statements: &[&'l [Lexeme]], engine: Engine) -> Self {
        let mut catalog = Catalog { is_mysql: engine == Engine::MySql, ..Catalog::default() };
        catalog.statements = statements.to_vec();
        for &statement in statements {
            let mut rest = statement;
            while !rest.is_empty() {
                let next = swallowed(rest).unwrap_or_default();
                let own = &rest[..rest.len() - next.len()];
                if catalog.read(own).is_none() {
                    catalog.refusals.push(not_modelled(own));
                } else if let [first, ..] = next {
                    catalog.refusals.extend(
                        unreadable::<()>(&spelled(&next[..2]))
                            .err()
                            .map(|refusal| refusal.at(first.line)),
                    );
                }
                rest = next;
            }
        }
        catalog
    }

    pub(super) fn table(&self, name: &str) -> Option<usize> {
        find_table(&mut self.tables.iter().map(|table| table.name.as_str()), name)
    }

    /// Finds a table's place and the names of its columns.
    pub(super) fn columns_of(&self, name: &str) -> Option<(usize, Vec<String>)> {
        let table = self.table(name)?;
        Some((table, self.tables[table].fields.iter().map(|it| it.name.text.clone()).collect()))
    }

    pub(super) fn labels(&self, name: &str) -> Option<&[Lexeme]> {
        let place = find_table(&mut self.enums.iter().map(|(name, _)| name.as_str()), name)?;
        Some(&self.enums[place].1)
    }

    /// Tells whether a table that the file lacks is in another schema. Supabase's `auth.users` may have a namesake.
    pub(super) fn is_elsewhere(&self, name: &str) -> bool {
        self.table(name).is_none()
            && (name.starts_with("auth.")
                || name.contains('.') && self.table(unqualified(name)).is_none())
    }

    /// Finds the table that a statement is about. An unknown name is refused, as it may be a slip for one that matters.
    pub(super) fn target(&mut self, name: &str, statement: &[Lexeme]) -> Option<usize> {
        let table = self.table(name);
        let has_trigger = |other: &&[Lexeme]| {
            has(other, "TRIGGER")
                && behind(other, "ON")
                    .and_then(super::phrase::name)
                    .is_some_and(|(on, _)| on == name)
        };
        let is_idle = !begins(statement, "INSERT|UPDATE|DELETE")
            || begins(statement, "INSERT") && !self.statements.iter().any(has_trigger);
        if self.is_elsewhere(name) && is_idle {
            self.housekeeping.push(name.to_owned());
        } else if table.is_none() {
            let known = self.tables.iter().map(|table| table.name.as_str());
            let refusal = in_other_case(name, known).unwrap_or_else(|| no_table(name));
            self.refusals.push(refusal.at(statement[0].line));
        }
        table
    }

    fn pass(&mut self, start: &[Lexeme]) {
        self.housekeeping.push(spelled(start).to_uppercase());
    }

    /// Files a statement. `None` if it is of no known kind.
    fn read(&mut self, statement: &'l [Lexeme]) -> Option<()> {
        let says =
            |part: &str| statement.iter().any(|lexeme| lexeme.text.to_lowercase().contains(part));
        let is_setting = begins(statement, "SET|ALTER DATABASE|ALTER ROLE|ALTER USER")
            || statement[0].is("SELECT") && says("set_config");
        if is_setting
            && !matches!(after(statement, "SET default_storage_engine = InnoDB"), Some([]))
            && (WEIGHTY.into_iter().any(says)
                || changes_literals(statement)
                || (says("global") || says("persist")) && !says("gtid_purged"))
        {
            return None;
        } else if let Some([]) = after_any(statement, "BEGIN TRANSACTION|BEGIN|START TRANSACTION") {
            self.open = Some(statement);
        } else if let Some([]) = after_any(statement, "COMMIT|END") {
            self.open = None;
        } else if let Some(rest) = after_any(statement, HOUSEKEEPING) {
            if let Some(value) = behind(statement, "FOREIGN_KEY_CHECKS =") {
                self.is_restoring = value.first()?.text == "0";
            } else if matches!(behind(statement, "autocommit ="), Some([value, ..]) if value.text == "0" || value.is("OFF"))
            {
                self.open = Some(statement);
            }
            self.keeps_zero |= says("no_auto_value_on_zero");
            self.is_dump |= self.keeps_zero || says("standard_conforming_strings");
            self.pass(&statement[..statement.len() - rest.len()]);
        } else if is_setting && statement[0].is("SELECT") {
            self.is_dump = true;
            self.housekeeping.push("SET".to_owned());
        } else if let Some(call) = after_any(statement, "SELECT pg_catalog . setval|SELECT setval")
        {
            self.sequences.set(call)?;
        } else if begins(statement, "INSERT|REPLACE|UPDATE|DELETE") {
            self.write(statement)?;
        } else if begins(statement, "TRUNCATE") && self.writes.is_empty() {
            self.pass(&statement[..1]);
        } else if begins(statement, "DO|SELECT|CALL") {
            let title = spelled(
                &statement[..if statement[0].is("CALL") { statement.len().min(2) } else { 1 }],
            );
            self.code.push(Code { title, statement, runs: Runs::Anyway });
        } else {
            after_any(statement, "CREATE|ALTER|DROP")?;
            let place =
                (1..statement.len().min(20)).find(|&nth| begins(&statement[nth..], OBJECTS))?;
            if place > 1 && !begins(&statement[1..], BEFORE_OBJECT) {
                return None;
            }
            self.define(statement, &statement[place..])?;
        }
        Some(())
    }

    /// Files a `CREATE`, `ALTER` or `DROP`. `object` begins at the word for its kind.
    fn define(&mut self, statement: &'l [Lexeme], object: &'l [Lexeme]) -> Option<()> {
        let (verb, kind) = (statement[0].text.to_uppercase(), object[0].text.to_uppercase());
        let (own, rest) = name(&object[1..]).unwrap_or_default();
        let code = |runs| Code { title: format!("{verb} {kind} {own}"), statement, runs };
        let is_taken = begins(&object[1..], "IF NOT EXISTS")
            && match self.is_mysql {
                true => self.relations.contains(&own),
                false => self.taken(unqualified(&own), &own) != Taken::No,
            };
        if verb == "DROP" && begins(object, "SEQUENCE|VIEW|TYPE") {
            for (dropped, _) in items(&object[1..]).into_iter().filter_map(name) {
                self.relations.retain(|known| *known != dropped);
            }
        } else if verb == "CREATE"
            && (begins(object, "SEQUENCE|VIEW") || kind == "TYPE" && begins(rest, "AS ("))
        {
            self.relations.push(own.clone());
        }
        match (verb.as_str(), kind.as_str()) {
            ("CREATE", "SEQUENCE") if is_taken => self.pass(&statement[..2]),
            ("CREATE", "TABLE") if is_taken && self.table(&own).is_none() => {
                self.note_skipped(self.tables.len(), &own, statement, Taken::Perhaps);
                self.create_table(statement, own, rest);
            }
            ("ALTER", _)
                if matches!(behind(rest, "OWNER TO"), Some([_])) && items(rest).len() == 1 =>
            {
                self.housekeeping.push("OWNER TO".to_owned())
            }
            ("CREATE", "TABLE") => self.create_table(statement, own, rest),
            ("CREATE", "INDEX") => self.create_index(statement, &own)?,
            // A dump with `--clean` begins by dropping what it will create.
            ("ALTER", "TABLE") if self.tables.is_empty() && has(rest, "DROP") => {}
            ("ALTER", "TABLE") => self.alter_table(statement, &own, rest),
            ("CREATE" | "ALTER", "SEQUENCE") => self.sequences.define(&own, rest),
            ("CREATE", "TYPE") if begins(rest, "AS ENUM") => {
                self.enums.retain(|(known, _)| *known != own);
                let labels = first_group(rest)?.0;
                self.enums.push((own, labels.to_vec()));
                return items(labels).iter().all(|label| label.len() <= 1).then_some(());
            }
            ("CREATE", "TYPE") if !rest.is_empty() && !begins(rest, "AS (|AS RANGE|(") => {
                return None;
            }
            ("ALTER", "TYPE") => {
                let (label, beside) =
                    skip(after(rest, "ADD VALUE")?, "IF NOT EXISTS").split_first()?;
                let (_, list) = self.enums.iter_mut().find(|(known, _)| *known == own)?;
                let mut labels = items(list);
                let place = |label: &Lexeme| {
                    labels.iter().position(|own| matches!(own, [own] if own.text == label.text))
                };
                let nth = match beside {
                    _ if place(label).is_some() => return has(rest, "IF NOT EXISTS").then_some(()),
                    [] => labels.len(),
                    [side, other] if side.is("BEFORE") => place(other)?,
                    [side, other] if side.is("AFTER") => place(other)? + 1,
                    _ => return None,
                };
                labels.insert(nth, std::slice::from_ref(label));
                *list = labels.join(&compose(label, ",", &[])[..]);
            }
            ("CREATE", "VIEW" | "FUNCTION" | "PROCEDURE" | "AGGREGATE" | "DOMAIN") => {
                self.code.push(code(Runs::Named(unqualified(&own).to_owned())))
            }
            ("CREATE", "TRIGGER" | "POLICY" | "RULE") => {
                let (on, _) = name(behind(rest, if kind == "RULE" { "TO" } else { "ON" })?)?;
                let view = Runs::Named(unqualified(&on).to_owned());
                if self.table(&on).is_none() && self.code.iter().any(|known| known.runs == view) {
                    self.code.push(code(view));
                } else if let Some(table) = self.target(&on, statement) {
                    self.code.push(code(Runs::With(table)));
                }
            }
            ("CREATE" | "ALTER", "EVENT") => self.code.push(code(Runs::Anyway)),
            ("DROP", "TABLE") => self.flaw_all(&object[1..], statement),
            ("DROP", "INDEX") => {
                let on = after(rest, "ON").and_then(name).map(|(on, _)| on);
                let mut tables = self
                    .tables
                    .iter_mut()
                    .filter(|table| on.as_ref().is_none_or(|on| *on == table.name));
                let is_done = tables.any(|table| table.drop_constraint(unqualified(&own)));
                let may_be_unnamed =
                    self.tables.iter().any(|table| own.starts_with(&table.name)) || on.is_some();
                return (!begins(rest, ",") && (is_done || !may_be_unnamed)).then_some(());
            }
            ("DROP", "SCHEMA" | "DATABASE") if !self.tables.is_empty() => return None,
            ("DROP", "TYPE") if self.labels(&own).is_some() => return None,
            ("ALTER", _) if has(rest, "RENAME") => return None,
            ("ALTER", "DOMAIN") => self.code.push(code(Runs::Named(unqualified(&own).to_owned()))),
            // Tables without a collation of their own inherit this one.
            (_, "DATABASE" | "SCHEMA")
                if has(rest, "binary")
                    || behind(rest, "COLLATE").is_some_and(|value| {
                        skip(value, "=")
                            .first()
                            .is_none_or(|name| !super::super::ignores_case(&name.text))
                    }) =>
            {
                return None;
            }
            ("DROP", _) => self.pass(&statement[..1]),
            _ => self.housekeeping.push(format!("{verb} {kind}")),
        }
        Some(())
    }

    /// Refuses `sql` if any table among `names` matters.
    fn flaw_all(&mut self, names: &[Lexeme], sql: &[Lexeme]) {
        for table in self.tables_in(names) {
            self.flaws.push((table, not_modelled(sql)));
        }
    }

    /// Lists the tables that the lexemes may name.
    pub(super) fn tables_in(&self, lexemes: &[Lexeme]) -> Vec<usize> {
        let starts = (0..lexemes.len()).filter(|&nth| nth == 0 || !lexemes[nth - 1].is("."));
        let mut tables: Vec<usize> =
            starts.filter_map(|nth| self.table(&name(&lexemes[nth..])?.0)).collect();
        tables.sort_unstable();
        tables.dedup();
        tables
    }

    fn create_table(&mut self, statement: &'l [Lexeme], name: String, rest: &'l [Lexeme]) {
        if let Some(twin) = self.tables.iter().position(|table| table.name == name) {
            return self.flaws.push((twin, defined_twice(&name).at(statement[0].line)));
        }
        let (list, options) = group(rest).unwrap_or((&[], rest));
        if has(options, "INHERITS|PARTITION OF") {
            self.flaw_all(options, options);
        }
        let (fields, constraints) = (Vec::new(), Vec::new());
        let mut draft =
            Draft { name, statement, fields, constraints, options, restart: None, has_rows: false };
        for item in items(list) {
            if draft.add(item).is_none() {
                self.flaws.push((
                    self.tables.len(),
                    not_modelled(if item.is_empty() { statement } else { item }),
                ));
            }
        }
        if !begins(statement, "CREATE TABLE|CREATE UNLOGGED TABLE") {
            self.flaws.push((self.tables.len(), not_modelled(statement)));
        }
        self.tables.push(draft);
    }

    fn create_index(&mut self, statement: &'l [Lexeme], own: &str) -> Option<()> {
        let (on, rest) = name(behind(statement, "ON")?)?;
        let view = Runs::Named(unqualified(&on).to_owned());
        if (self.table(&on).is_some() || self.code.iter().all(|code| code.runs != view))
            && let Some(table) = self.target(&on, statement)
        {
            let name = statement
                .iter()
                .take_while(|lexeme| !lexeme.is("ON"))
                .last()
                .filter(|_| own != "on")
                .cloned();
            let draft = &self.tables[table];
            let is_there =
                draft.constraints.iter().any(|known| words(known.name.as_slice()) == [own]);
            let taken = match name.as_ref().filter(|_| has(statement, "IF NOT EXISTS")) {
                Some(_) if !self.is_mysql => self.taken(unqualified(own), &draft.name),
                Some(_) if is_there => Taken::Yes,
                _ => Taken::No,
            };
            if taken != Taken::No {
                self.note_skipped(table, own, statement, taken);
            } else {
                self.tables[table].constraints.push(Constraint {
                    name,
                    body: [&statement[1..2], rest].concat(),
                    is_inline: false,
                    is_statement: true,
                });
            }
        }
        Some(())
    }

    fn alter_table(&mut self, statement: &'l [Lexeme], name: &str, actions: &'l [Lexeme]) {
        let Some(table) = self.target(name, statement) else { return };
        for action in items(actions) {
            if let Some(rest) = after_any(action, IDLE_ACTIONS) {
                self.pass(
                    &action[..(action.len() - rest.len()).min(if action[0].is("SET") {
                        1
                    } else {
                        4
                    })],
                );
            } else if has(action, "ROW LEVEL SECURITY") {
                self.code.push(Code { title: spelled(action), statement, runs: Runs::With(table) });
            } else if self.tables[table].alter(action).is_none() {
                self.flaws.push((table, not_modelled(action).at(statement[0].line)));
                if let Some(others) =
                    behind(action, "ATTACH PARTITION|INHERIT|REFERENCES|WITH TABLE")
                {
                    self.flaw_all(others, action);
                } else if let Some((new, _)) =
                    after(action, "RENAME TO").and_then(super::phrase::name)
                {
                    self.tables[table].name = new;
                }
            }
        }
    }
}
