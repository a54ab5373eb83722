//! PostgreSQL's `LOCK TABLE`.

use super::ddl::{items, name};
use super::lexer::{Lexeme, after, is_any, is_phrase, spelled, unreadable};
use super::lower::{find_table, no_table};
use super::{Read, unmodelled};
use faultline_sql::tree::{Action, Engine, Schema, TableMode};

/// Reads `LOCK [TABLE] names [IN mode MODE] [NOWAIT]`; `None` if the statement is something else.
pub(super) fn action(schema: &Schema, statement: &[Lexeme]) -> Read<Option<Action>> {
    let Some(rest) = after(statement, "LOCK TABLE").or(after(statement, "LOCK")) else {
        return Ok(None);
    };
    let is_of_mysql = rest.last().is_some_and(|last| is_any(last, "READ WRITE"));
    if is_of_mysql || schema.engine == Engine::MySql {
        return unmodelled(spelled(statement));
    }
    let waits = !rest.last().is_some_and(|last| last.is("NOWAIT"));
    let rest = &rest[..rest.len() - usize::from(!waits)];
    let (names, clause) =
        rest.split_at(rest.iter().position(|it| it.is("IN")).unwrap_or(rest.len()));
    let mut modes = TableMode::ALL.into_iter();
    let named = modes.find(|(_, name, _)| is_phrase(clause, &format!("IN {name} MODE")));
    let mode = match named {
        Some((mode, ..)) => mode,
        None if clause.is_empty() => TableMode::AccessExclusive,
        None => return unreadable(&spelled(clause)),
    };
    let mut locks = Vec::new();
    for item in items(names) {
        let Some((name, [])) = name(item) else { return unreadable(&spelled(statement)) };
        let table = find_table(&mut schema.tables.iter().map(|it| it.name.as_str()), &name);
        locks.push((table.ok_or_else(|| no_table(&name))?, mode));
    }
    Ok(Some(Action::LockTables { locks, waits }))
}
