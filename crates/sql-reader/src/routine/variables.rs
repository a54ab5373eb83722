//! A routine's variables and their types. A record is one variable for each field, such as `row.balance`.

use sqlparser::ast;

use super::super::kind::{Kind, Typed};
use super::super::lexer::{self, Class, Lexeme, ROW_COUNT_NAME, after, is_phrase, spelled};
use super::super::lower::{defined_twice, find_table};
use super::super::{column, domains, tokens};
use super::builder::Builder;
use super::phrase::{Phrase, begins, cut, eat, is_any, name_of, path, variable, written};
use super::{Read, refuse, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{Expr, Op, Refusal, Step, Table, Type};

/// The routine's own `ROW_COUNT`, which does not follow every statement that is sent.
pub(super) const COUNT: &str = "ROW_COUNT";

pub(super) struct Variable {
    pub name: String,
    /// `None` if the variable takes any value as it is.
    pub of_type: Option<Type>,
}

pub(super) struct Record {
    pub name: String,
    /// Whether its fields are a table's, and not those of the last query.
    pub is_row: bool,
}

fn undeclared<T>(name: &str) -> Read<T> {
    refuse(
        "`{}` is not a declared variable. Declare it, or check its spelling.",
        "`{}` 不是已声明的变量。请先声明，或检查拼写。",
        &[name],
    )
}

impl<'b> Builder<'b> {
    pub(super) fn slot(&self, name: &str) -> Option<usize> {
        self.names.variables.iter().position(|(known, _)| known == name)
    }

    pub(crate) fn add(&mut self, name: &str, of_type: Option<Type>) -> usize {
        let kind = of_type.as_ref().map_or(Kind::Any, |known| Typing(self.schema).kind(known));
        self.names.variables.push((name.to_owned(), kind));
        self.variables.push(Variable { name: name.to_owned(), of_type });
        self.variables.len() - 1
    }

    /// Adds a variable that a run shows by `name`, and that no code can name.
    pub(super) fn hidden(&mut self, name: String) -> usize {
        let slot = self.add("", None);
        self.variables[slot].name = name;
        slot
    }

    /// Finds or adds a variable that needs no declaration.
    pub(super) fn implicit(&mut self, name: &str) -> usize {
        self.slot(name).unwrap_or_else(|| self.add(name, None))
    }

    pub(super) fn record(&self, name: &str) -> Option<&Record> {
        self.records.iter().find(|record| record.name == name)
    }

    pub(super) fn fields(&self, record: &str) -> Vec<usize> {
        let is_field = |slot: &usize| {
            self.names.variables[*slot].0.split_once('.').is_some_and(|(owner, _)| owner == record)
        };
        (0..self.variables.len()).filter(is_field).collect()
    }

    /// Ends the scope of a variable or a record.
    pub(super) fn forget(&mut self, name: &str) {
        for slot in self.fields(name).into_iter().chain(self.slot(name)) {
            self.names.variables[slot].0.clear();
        }
        self.records.retain(|record| record.name != name);
    }

    /// Finds the variable that a statement assigns to.
    pub(super) fn target(&mut self, name: &str) -> Read<usize> {
        let name = if self.is_client() { name.trim_start_matches('@') } else { name };
        match self.slot(name) {
            Some(slot) => Ok(slot),
            None if name.starts_with('@') || self.is_client() => Ok(self.add(name, None)),
            None if self.record(name).is_some() => unmodelled(format!("{name} := …")),
            None => undeclared(name),
        }
    }

    fn table(&self, name: &str) -> Option<&'b Table> {
        let mut names = self.schema.tables.iter().map(|table| table.name.as_str());
        self.schema.tables.get(find_table(&mut names, name.trim_start_matches("public."))?)
    }

    pub(super) fn declare(&mut self, name: &str, of_type: Phrase) -> Read<()> {
        let is_argument = self.names.arguments.iter().any(|(known, _)| known == name);
        if is_argument || self.slot(name).is_some() || self.record(name).is_some() {
            return Err(defined_twice(name));
        }
        let (mut rest, scalar) = (of_type, self.scalar(of_type));
        let table = self.table(&path(&mut rest)?);
        if let Some(table) = table
            && (rest.is_empty() && scalar.is_err() || is_phrase(rest, "% ROWTYPE"))
        {
            self.records.push(Record { name: name.to_owned(), is_row: true });
            for column in &table.columns[..table.shown()] {
                self.add(&format!("{name}.{}", column.name), Some(column.of_type.clone()));
            }
        } else if is_phrase(of_type, "RECORD") {
            self.records.push(Record { name: name.to_owned(), is_row: false });
        } else if self.needed.has(name) {
            self.add(name, Some(scalar?));
        } else if scalar.is_err()
            && domains::has_constraint(&lexer::statements(self.routines.setup), of_type)
        {
            return Err(domains::may_reject(name, of_type));
        } else {
            self.check_type(of_type)?;
            self.add(name, None);
        }
        Ok(())
    }

    /// Refuses a type that does not exist. It need not be modelled.
    pub(super) fn check_type(&self, of_type: Phrase) -> Read<()> {
        let mut rest = of_type;
        let name = path(&mut rest)?;
        if !begins(rest, "%") {
            self.routines.setup_names.check_type(of_type)
        } else if is_phrase(rest, "% TYPE") && self.check_declared(&name).is_ok() {
            Ok(())
        } else {
            self.scalar(of_type).map(drop)
        }
    }

    /// Refuses a name that is no variable, record or field.
    pub(super) fn check_declared(&self, name: &str) -> Read<()> {
        let is_known = |name: &str| {
            // The fields of a type that is not modelled are unknown.
            let owner = name.split('.').next().unwrap_or(name);
            self.slot(name).or(self.slot(owner)).is_some()
                || self.record(name).is_some()
                || self.names.arguments.iter().any(|(argument, _)| argument == name)
        };
        let parameter = name.strip_prefix(&format!("{}.", self.header.name));
        if is_known(name) || parameter.is_some_and(is_known) { Ok(()) } else { undeclared(name) }
    }

    fn scalar(&self, of_type: Phrase) -> Read<Type> {
        let mut rest = of_type;
        let name = path(&mut rest)?;
        let copied = || match name.rsplit_once('.') {
            Some((table, name)) => {
                let column = self.table(table)?.columns.iter().find(|column| column.name == name);
                Some(column?.of_type.clone())
            }
            None => self.variables[self.slot(&name)?].of_type.clone(),
        };
        if begins(rest, "% [") {
            let found = is_phrase(rest, "% TYPE").then(copied).flatten();
            return found.map_or_else(|| unmodelled(spelled(of_type)), Ok);
        }
        let (bare, charset) = cut(of_type, "CHARSET").unwrap_or((of_type, &[]));
        let is_unicode = matches!(charset, [name] if is_any(name, "utf8 utf8mb3 utf8mb4"));
        // Some dumps quote the names of types.
        let mut of_type = if is_unicode && !bare.is_empty() { bare } else { of_type }.to_vec();
        of_type[0].class = Class::Word;
        match tokens::expression(
            &written("CAST(NULL AS {})", &[&of_type], self.line),
            self.schema.engine,
        ) {
            Ok(ast::Expr::Cast { data_type, .. }) => column::value_type(&data_type, self.schema),
            _ => unmodelled(spelled(&of_type)),
        }
    }

    /// Converts a value to the type of a variable, as an assignment does.
    pub(super) fn converted(&mut self, slot: usize, value: Typed) -> Read<Expr> {
        let (kind, Variable { name, of_type }) =
            (&mut self.names.variables[slot].1, &self.variables[slot]);
        let quoted = |refusal: Refusal| refusal.within(format_args!("{name} := …"));
        let Some(of_type) = of_type.clone() else {
            let earlier = if self.needed.has(name) { *kind } else { Kind::Any };
            *kind = Typing(self.schema).common(earlier, value.1).map_err(quoted)?;
            return Ok(value.0);
        };
        let is_kept = match of_type {
            Type::Bool | Type::Opaque | Type::Uuid => value.1 == *kind,
            Type::Timestamp { .. } => value.1.is_time(),
            Type::Text { max_chars: None } => value.1.is_text() || value.1 == Kind::Uuid,
            _ => matches!(of_type, Type::Decimal { digits: None, .. }),
        };
        let value = Typing(self.schema).assigned(value, *kind).map_err(quoted)?;
        Ok(if is_kept { value } else { Expr::Apply(Op::Cast(of_type), vec![value]) })
    }

    pub(super) fn assign(&mut self, slot: usize, value: Typed) -> Read<()> {
        let value = self.converted(slot, value)?;
        if value != Expr::Variable(slot) {
            self.push(Step::Assign(slot, value));
        }
        Ok(())
    }

    /// Marks the variables that cannot be columns: `row.field`, `routine.parameter` and `@name`.
    pub(super) fn resolved(&mut self, mut rest: Phrase) -> Read<Vec<Lexeme>> {
        if self.is_client() {
            return Ok(rest.to_vec());
        }
        let mut lexemes: Vec<Lexeme> = Vec::new();
        while let [first, later @ ..] = rest {
            let is_qualified = lexemes.last().is_some_and(|last| last.is("."));
            let name = name_of(first).filter(|_| !is_qualified).unwrap_or_default();
            let is_record = self.record(&name).is_some();
            let member = after(later, ".").and_then(<[Lexeme]>::first).and_then(name_of);
            rest = later;
            if let Some(member) = member
                && (is_record || name == self.header.name && self.table(&name).is_none())
            {
                let name = if is_record { format!("{name}.{member}") } else { member };
                if is_record {
                    self.target(&name).map_err(|refusal| refusal.at(first.line))?;
                }
                lexemes.push(variable(&name, first));
                rest = &later[2..];
            } else if is_record
                && let Some([other, later @ ..]) = after(rest, ". * IS DISTINCT FROM")
                && let Some((other, later)) = name_of(other).zip(after(later, ". *"))
                && self.row.is_some()
                && self.record(&other).is_some()
            {
                lexemes.extend(written(" (FALSE", &[], first.line));
                for (one, other) in self.fields(&name).into_iter().zip(self.fields(&other)) {
                    let [one, other] =
                        [one, other].map(|slot| [variable(&self.variables[slot].name, first)]);
                    lexemes.extend(written(
                        " OR ({} IS DISTINCT FROM {})",
                        &[&one, &other],
                        first.line,
                    ));
                }
                lexemes.extend(written(")", &[], first.line));
                rest = later;
            } else if is_record && (eat(&mut rest, "IS NULL") || eat(&mut rest, "IS NOT NULL")) {
                // Either test must hold for every field.
                lexemes.extend(written(" (TRUE", &[], first.line));
                for slot in self.fields(&name) {
                    let field = [variable(&self.variables[slot].name, first)];
                    lexemes.extend(written(
                        " AND {} {}",
                        &[&field, &later[..later.len() - rest.len()]],
                        first.line,
                    ));
                }
                lexemes.extend(written(")", &[], first.line));
            } else if name == "found" && self.slot(&name).is_some() {
                lexemes.push(variable(&name, first));
            } else if name == ROW_COUNT_NAME {
                lexemes.push(variable(COUNT, first));
            } else if name.starts_with('@') {
                if self.slot(&name).is_none() {
                    return refuse(
                        "The routine reads `{}` before it sets it. Make it a parameter.",
                        "例程在给 `{}` 赋值之前就读取了它。请把它改成参数。",
                        &[&name],
                    );
                }
                lexemes.push(variable(&name, first));
            } else {
                lexemes.push(first.clone());
            }
        }
        Ok(lexemes)
    }
}
