//! Reads from the lexemes which tables, columns and variables statements use. It works without a schema.

use super::lexer::word;
use super::{Class, Lexeme, Statement, is_any, lexer};

/// A value's relation to a column. An earlier one says more about a fitting example.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    /// `WHERE id = ?`
    Key,
    /// `balance - ?` or `balance >= ?`
    Amount,
    /// `SET owner = ?`
    Assigned,
    /// The item of `VALUES` at this place.
    Inserted(usize),
}

/// Lists the tables after any of `keywords`, without their schemas.
pub(super) fn tables(statement: Statement, keywords: &str) -> Vec<String> {
    let table = |at: usize| {
        let follows = |words| at > 0 && is_any(&statement[at - 1], words);
        if follows("FOR KEY DO DISTINCT") || statement[at].is("INTO") && !follows("INSERT IGNORE") {
            return None;
        }
        let rest = &statement[at + 1..];
        match lexer::after(rest, "IF NOT EXISTS").or(lexer::after(rest, "ONLY")).unwrap_or(rest) {
            [_, dot, table, ..] if dot.is(".") => word(table),
            rest => word(rest.first()?).filter(|table| table != "dual"),
        }
    };
    (0..statement.len()).filter(|at| is_any(&statement[*at], keywords)).filter_map(table).collect()
}

pub(super) fn identifier(text: &str) -> String {
    text.replace(|letter| !lexer::is_in_word(letter), "_")
}

/// Names a transaction after its first write, or else its first read: `update_seats`.
pub(super) fn transaction_name(body: &[Statement]) -> Option<String> {
    ["INSERT UPDATE DELETE", "SELECT"].iter().find_map(|verbs| {
        body.iter().find_map(|statement| {
            let from = &statement[statement
                .iter()
                .position(|lexeme| is_any(lexeme, "SELECT INSERT UPDATE DELETE"))?..];
            let table = tables(from, "UPDATE INTO FROM").into_iter().next()?;
            is_any(&from[0], verbs)
                .then(|| identifier(&format!("{}_{table}", from[0].text.to_lowercase())))
        })
    })
}

/// Lists the variables that are read before anything sets them.
pub(super) fn parameters(body: &[Statement]) -> Vec<String> {
    let (mut parameters, mut known) = (Vec::new(), vec![lexer::ROW_COUNT_NAME.to_lowercase()]);
    for statement in body {
        let mut is_target = false;
        for lexeme in *statement {
            let name = lexeme.text.to_lowercase();
            if lexeme.class != Class::Variable {
                is_target = is_any(lexeme, "INTO SET") || is_target && lexeme.is(",");
            } else if !known.contains(&name) {
                parameters.extend((!is_target).then(|| name.clone()));
                known.push(name);
            }
        }
    }
    parameters
}

/// Finds what the value at a place is compared with, added to or taken from: `free` in `wanted > free`.
pub(super) fn counterpart(statement: Statement<'_>, at: usize) -> Option<&Lexeme> {
    match (&statement[..at], &statement[at + 1..]) {
        ([.., other, sign], _) if is_any(sign, "+ - < > <= >=") => Some(other),
        (_, [sign, _, dot, field, ..]) if is_any(sign, "< > <= >=") && dot.is(".") => Some(field),
        (_, [sign, other, ..]) if is_any(sign, "< > <= >=") => Some(other),
        _ => None,
    }
}

/// Returns the item of a query that a statement stores in a variable.
pub(super) fn source<'l>(statement: Statement<'l>, variable: &Lexeme) -> Option<Statement<'l>> {
    let is_it = |lexeme: &Lexeme| {
        lexeme.class == variable.class && lexeme.text.eq_ignore_ascii_case(&variable.text)
    };
    let list = |keywords| {
        let rest = statement.splitn(2, |lexeme| is_any(lexeme, keywords)).nth(1)?;
        rest.split(|lexeme| is_any(lexeme, "INTO FROM")).next()
    };
    let items = list("SELECT RETURNING")?;
    let Some(targets) = list("INTO") else {
        return statement
            .iter()
            .take_while(|lexeme| !lexeme.is("SELECT"))
            .any(is_it)
            .then_some(items);
    };
    let place =
        targets.split(|lexeme| lexeme.is(",")).position(|target| target.iter().any(is_it))?;
    let mut depth = 0;
    let ends_item = |lexeme: &Lexeme| {
        depth += i32::from(lexeme.is("(")) - i32::from(lexeme.is(")"));
        depth == 0 && lexeme.is(",")
    };
    items.split(ends_item).nth(place)
}

/// Finds the role of the value at a place, and its column if the statement names it.
pub(super) fn role(statement: Statement, at: usize) -> Option<(Role, Option<String>)> {
    let before = &statement[..at];
    let clause =
        before.iter().rposition(|lexeme| is_any(lexeme, "SET UPDATE VALUES WHERE ON IF WHEN"))?;
    match before {
        [.., column, sign] if sign.is("=") => {
            let is_stored = is_any(&before[clause], "SET UPDATE");
            Some((if is_stored { Role::Assigned } else { Role::Key }, word(column)))
        }
        [.., column, keyword, open] if keyword.is("IN") && open.is("(") => {
            Some((Role::Key, word(column)))
        }
        _ if before[clause].is("VALUES") => {
            let (mut depth, mut place) = (0, 0);
            for lexeme in &before[clause..] {
                depth += i32::from(lexeme.is("(")) - i32::from(lexeme.is(")"));
                place =
                    if depth == 0 { 0 } else { place + usize::from(depth == 1 && lexeme.is(",")) };
            }
            let head = before[..clause].rsplit(|lexeme| lexeme.is("INTO")).next()?;
            let column =
                head.iter().skip_while(|lexeme| !lexeme.is("(")).filter_map(word).nth(place);
            Some((Role::Inserted(place), column))
        }
        // A variable is often named after the column that it was read from.
        [.., read, sign]
            if read.class == Class::Variable && !read.is_positional() && is_any(sign, "+ -") =>
        {
            Some((Role::Amount, Some(read.text.to_lowercase())))
        }
        [.., column, sign] if is_any(sign, "+ - < > <= >=") => Some((Role::Amount, word(column))),
        _ => None,
    }
}
