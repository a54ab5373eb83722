//! PostgreSQL's sequences, which become the serial columns that they feed.

use super::Read;
use super::catalog::Catalog;
use super::draft::Field;
use super::lexer::{self, Class, Lexeme};
use super::phrase::{begins, behind, group, has, items, name, number, unqualified, words};
use faultline_sql::tree::{Refusal, Serial};

/// The next value of a sequence.
#[derive(Clone, Copy)]
enum Next {
    Is(i128),
    /// `setval(…, MAX(id))`.
    AfterRows,
    /// The sequence does not count up by one, or its value is computed.
    Unknown,
}

/// Each change of a sequence: its name, its next value and the line.
#[derive(Default)]
pub(super) struct Sequences(Vec<(String, Next, u32)>);

fn next_of(options: &[Lexeme]) -> Option<Next> {
    let value = |option| behind(options, option).and_then(number);
    let is_odd = ["INCREMENT", "CACHE"]
        .into_iter()
        .any(|option| has(options, option) && value(option) != Some(1))
        || value("MAXVALUE").is_some_and(|most| most < i32::MAX.into());
    match behind(options, "RESTART|START") {
        _ if is_odd => Some(Next::Unknown),
        Some(start) => Some(number(start).map_or(Next::Unknown, Next::Is)),
        None => value("MINVALUE").map(Next::Is),
    }
}

/// Reads `'name'` or `pg_get_serial_sequence('table', 'column')`.
fn quoted_name(lexemes: &[Lexeme]) -> Option<String> {
    let texts = lexemes.iter().filter(|lexeme| lexeme.class == Class::Text);
    let inner = |text: &Lexeme| Some(name(&lexer::lexemes(&text.text, text.engine).ok()?)?.0);
    match texts.collect::<Vec<_>>()[..] {
        [sequence] => inner(sequence),
        // The column is no identifier here, so it keeps its case.
        [table, column] => Some(format!("{}_{}_seq", inner(table)?, column.text)),
        _ => None,
    }
}

impl Sequences {
    pub(super) fn define(&mut self, name: &str, options: &[Lexeme]) {
        self.0.extend(next_of(options).map(|next| (name.to_owned(), next, options[0].line)));
    }

    /// Reads the arguments of `setval`.
    pub(super) fn set(&mut self, call: &[Lexeme]) -> Option<()> {
        let (arguments, rest) = group(call)?;
        let arguments = items(arguments);
        let is_called = arguments.get(2).is_none_or(|flag| begins(flag, "true"));
        let next = match *arguments.get(1)? {
            value @ [_] => Next::Is(number(value)? + i128::from(is_called)),
            value if is_called && has(value, "MAX ( id )") && !has(call, "+|-|*|WHERE") => {
                Next::AfterRows
            }
            _ => Next::Unknown,
        };
        self.0.push((quoted_name(arguments[0])?, next, call[0].line));
        (!has(rest, "setval")).then_some(())
    }
}

/// Returns the sequence in `DEFAULT nextval(…)`.
fn drawn_from(field: &Field) -> Option<String> {
    let (function, call) = name(field.option("DEFAULT")?)?;
    let (argument, []) = group(call)? else { return None };
    quoted_name(argument).filter(|_| function == "nextval")
}

pub(super) fn is_sequenced(field: &Field) -> bool {
    drawn_from(field).is_some() || field.has("AS IDENTITY")
}

impl Catalog<'_> {
    fn sequence_of(&self, table: usize, field: &Field) -> String {
        let stated =
            field.option("GENERATED").and_then(|options| name(behind(options, "SEQUENCE NAME")?));
        let implied = || format!("{}_{}_seq", self.tables[table].name, field.name.text);
        drawn_from(field).or(stated.map(|(name, _)| name)).unwrap_or_else(implied)
    }

    /// Finds the first number that a serial column gives out.
    pub(super) fn start(&self, table: usize, serial: &Serial) -> Read<i128> {
        let (draft, field) = (&self.tables[table], &self.tables[table].fields[serial.column]);
        let sequence = self.sequence_of(table, field);
        let refusal = |line| Refusal::unmodelled(&format!("SEQUENCE {sequence}")).at(line);
        let mut fields = self.tables.iter().flat_map(|other| &other.fields);
        if fields.any(|other| {
            !std::ptr::eq(other, field) && drawn_from(other).as_ref() == Some(&sequence)
        }) {
            return Err(refusal(field.name.line));
        }
        let is_own = |name: &str| {
            name == sequence
                || name == unqualified(&sequence)
                    && self.table(unqualified(&draft.name)) == Some(table)
        };
        let stated = field.option("GENERATED").and_then(next_of).map(|next| (next, 0));
        let changes = self
            .sequences
            .0
            .iter()
            .filter(|(name, ..)| is_own(name))
            .map(|&(_, next, line)| (next, line));
        let mut start = serial.start;
        for (next, line) in stated
            .into_iter()
            .chain(changes)
            .chain(draft.restart.map(|(next, line)| (Next::Is(next), line)))
        {
            let earlier = self
                .writes
                .iter()
                .filter(|write| write.table == table && write.statement[0].line <= line);
            let given: Option<Vec<_>> =
                earlier.map(|write| write.values_of(&field.name.text)).collect();
            let given =
                given.filter(|values| values.iter().flatten().all(|value| words(value).is_empty()));
            start = match (next, given) {
                (Next::Is(next), Some(_)) => next,
                (Next::AfterRows, Some(given)) => {
                    given
                        .concat()
                        .into_iter()
                        .filter_map(number)
                        .max()
                        .ok_or_else(|| refusal(line))?
                        + 1
                }
                _ => return Err(refusal(line).at(field.name.line)),
            };
        }
        Ok(start)
    }
}
