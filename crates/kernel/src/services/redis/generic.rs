//! Counters, and commands for keys of any type.

use faultline_resp::{Bytes, Reply};

use super::commands::{CommandResult, Invocation};
use super::database::Database;
use super::integer::{integer, parse_integer};

/// `INCR key`
pub(super) fn incr(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    add(database, &call.arguments[1], 1)
}

/// `DECR key`
pub(super) fn decr(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    add(database, &call.arguments[1], -1)
}

/// `INCRBY key increment`
pub(super) fn incrby(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let increment = integer(&call.arguments[2])?;
    add(database, &call.arguments[1], increment)
}

/// `DECRBY key decrement`
pub(super) fn decrby(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let increment = integer(&call.arguments[2])?
        .checked_neg()
        .ok_or_else(|| Reply::error("decrement would overflow"))?;
    add(database, &call.arguments[1], increment)
}

/// Adds `increment` to the integer at `key`, and keeps its deadline. A missing key counts as 0.
fn add(database: &mut Database<'_>, key: &Bytes, increment: i64) -> CommandResult {
    let value = match database.string(key)? {
        Some(value) => parse_integer(&value).ok_or_else(Reply::not_an_integer)?,
        None => 0,
    };
    let sum = sum(value, increment)?;
    database.store(key, Bytes::from(sum));
    Ok(Reply::Integer(sum))
}

pub(super) fn sum(value: i64, increment: i64) -> Result<i64, Reply> {
    value
        .checked_add(increment)
        .ok_or_else(|| Reply::error("increment or decrement would overflow"))
}

/// Handles `DEL key [key ...]` and `UNLINK key [key ...]`, which return the number of keys deleted.
pub(super) fn del(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    count(call, |key| {
        let existed = database.contains(key);
        database.remove(key);
        existed
    })
}

/// `EXISTS key [key ...]`: a key named twice counts twice.
pub(super) fn exists(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    count(call, |key| database.contains(key))
}

fn count(call: &Invocation<'_>, mut counts: impl FnMut(&Bytes) -> bool) -> CommandResult {
    let total: i64 = call.arguments[1..].iter().map(|key| i64::from(counts(key))).sum();
    Ok(Reply::Integer(total))
}

/// `TYPE key`
pub(super) fn r#type(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let value = database.lookup(&call.arguments[1]);
    Ok(Reply::Status(value.map_or("none", |value| value.kind()).into()))
}

/// `FLUSHALL [SYNC | ASYNC]`
pub(super) fn flushall(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    match &call.arguments[1..] {
        [] => {}
        [mode] if mode.is_option("SYNC") || mode.is_option("ASYNC") => {}
        _ => return Err(Reply::syntax_error()),
    }
    database.remove_all();
    Ok(Reply::ok())
}

/// `PING [message]`
pub(super) fn ping(_: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    match &call.arguments[1..] {
        [] => Ok(Reply::Status("PONG".into())),
        [message] => Ok(Reply::bulk(message)),
        _ => Err(Reply::wrong_arity(call.name)),
    }
}

/// `ECHO message`
pub(super) fn echo(_: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::bulk(&call.arguments[1]))
}
