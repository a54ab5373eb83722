//! The commands for lists, which queues are made of.
//!
//! Blocking commands never block here: on an empty list they reply as if they had timed out. [`super::waiting`]
//! implements the blocking.

use faultline_resp::{Bytes, Key, Reply};

use super::commands::{CommandResult, Invocation};
use super::database::Database;
use super::effect::Effect;
use super::integer::{integer, parse_integer};
use super::value::Value;

#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Left,
    Right,
}

impl End {
    fn named(word: &Bytes) -> Result<End, Reply> {
        match word {
            word if word.is_option("LEFT") => Ok(End::Left),
            word if word.is_option("RIGHT") => Ok(End::Right),
            _ => Err(Reply::syntax_error()),
        }
    }

    fn push(self, items: &mut Vec<Bytes>, item: Bytes) {
        match self {
            End::Left => items.insert(0, item),
            End::Right => items.push(item),
        }
    }

    /// Removes and returns the element at this end of `items`, which must not be empty.
    fn pop(self, items: &mut Vec<Bytes>) -> Bytes {
        items.remove(if self == End::Left { 0 } else { items.len() - 1 })
    }

    fn pop_command(self) -> &'static str {
        if self == End::Left { "LPOP" } else { "RPOP" }
    }
}

fn list(database: &mut Database<'_>, key: &Key) -> Result<Option<Vec<Bytes>>, Reply> {
    let Some(entry) = database.lookup(key) else { return Ok(None) };
    match entry.into_plain() {
        Some(Value::List(items)) => Ok(Some(items)),
        _ => Err(Reply::wrong_type()),
    }
}

/// Stores the list at `key`, or removes the key if the list is empty.
fn keep(database: &mut Database<'_>, key: &Key, items: Vec<Bytes>) {
    if items.is_empty() { database.remove(key) } else { database.store(key, Value::List(items)) }
}

/// `LPUSH key element [element ...]`
pub(super) fn lpush(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    push(database, call, End::Left)
}

/// `RPUSH key element [element ...]`
pub(super) fn rpush(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    push(database, call, End::Right)
}

/// Pushes the elements one at a time, so `LPUSH` leaves its last argument at the left end.
fn push(database: &mut Database<'_>, call: &Invocation<'_>, end: End) -> CommandResult {
    let key = &call.arguments[1];
    let mut items = list(database, key)?.unwrap_or_default();
    call.arguments[2..].iter().for_each(|item| end.push(&mut items, item.clone()));
    let length = Reply::count(items.len());
    keep(database, key, items);
    Ok(length)
}

/// `LPOP key [count]`
pub(super) fn lpop(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    pop(database, call, End::Left)
}

/// `RPOP key [count]`
pub(super) fn rpop(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    pop(database, call, End::Right)
}

fn pop(database: &mut Database<'_>, call: &Invocation<'_>, end: End) -> CommandResult {
    let most = match &call.arguments[2..] {
        [] => None,
        [most] => Some(how_many(most)?),
        _ => return Err(Reply::wrong_arity(call.name)),
    };
    let key = &call.arguments[1];
    let Some(mut items) = list(database, key)? else {
        return Ok(if most.is_some() { Reply::NoArray } else { Reply::NIL });
    };
    let taken = most.unwrap_or(1).min(items.len());
    if taken == 0 {
        return Ok(Reply::Array(Vec::new()));
    }
    let mut popped: Vec<Reply> = (0..taken).map(|_| Reply::bulk(end.pop(&mut items))).collect();
    keep(database, key, items);
    Ok(if most.is_some() { Reply::Array(popped) } else { popped.remove(0) })
}

fn how_many(argument: &Bytes) -> Result<usize, Reply> {
    parse_integer(argument)
        .and_then(|most| usize::try_from(most).ok())
        .ok_or_else(|| Reply::error("value is out of range, must be positive"))
}

/// `LLEN key`
pub(super) fn llen(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::count(list(database, &call.arguments[1])?.map_or(0, |items| items.len())))
}

/// Handles `LRANGE key start stop`. Both indices are inclusive, and a negative index counts from the end.
pub(super) fn lrange(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let [start, stop] = [integer(&call.arguments[2])?, integer(&call.arguments[3])?];
    let items = list(database, &call.arguments[1])?.unwrap_or_default();
    Ok(Reply::Array(between(&items, start, stop).map(Reply::bulk).collect()))
}

/// `LINDEX key index`
pub(super) fn lindex(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let Some(items) = list(database, &call.arguments[1])? else { return Ok(Reply::Bulk(None)) };
    let index = integer(&call.arguments[2])?;
    Ok(between(&items, index, index).next().map_or(Reply::Bulk(None), Reply::bulk))
}

/// `LTRIM key start stop`: keeps what `LRANGE` would return.
pub(super) fn ltrim(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let [start, stop] = [integer(&call.arguments[2])?, integer(&call.arguments[3])?];
    if let Some(items) = list(database, &call.arguments[1])? {
        let kept: Vec<Bytes> = between(&items, start, stop).cloned().collect();
        if kept.len() < items.len() {
            keep(database, &call.arguments[1], kept);
        }
    }
    Ok(Reply::ok())
}

/// Lists the items from `start` to `stop`, both included. A negative index counts from the end.
fn between(items: &[Bytes], start: i64, stop: i64) -> impl Iterator<Item = &Bytes> {
    let length = i64::try_from(items.len()).unwrap_or(i64::MAX);
    let place = |index: i64| if index < 0 { index.saturating_add(length) } else { index };
    let wanted = place(start)..=place(stop);
    (0..).zip(items).filter(move |(index, _)| wanted.contains(index)).map(|it| it.1)
}

/// Handles `LREM key count element`. Removes up to `abs(count)` occurrences, from the left if `count` is positive and
/// from the right if it is negative. A `count` of 0 removes all of them.
pub(super) fn lrem(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let [key, element] = [&call.arguments[1], &call.arguments[3]];
    let wanted = integer(&call.arguments[2])?;
    let Some(mut items) = list(database, key)? else {
        return Ok(Reply::Integer(0));
    };
    let (before, mut left) = (items.len(), wanted.unsigned_abs());
    let mut stays = |item: &Bytes| {
        let goes = item == element && (wanted == 0 || left > 0);
        left -= u64::from(goes && wanted != 0);
        !goes
    };
    if wanted < 0 {
        items.reverse();
        items.retain(&mut stays);
        items.reverse();
    } else {
        items.retain(&mut stays);
    }
    let removed = before - items.len();
    if removed > 0 {
        keep(database, key, items);
    }
    Ok(Reply::count(removed))
}

/// `LMOVE source destination LEFT | RIGHT LEFT | RIGHT`
pub(super) fn lmove(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let [from, to] = [End::named(&call.arguments[3])?, End::named(&call.arguments[4])?];
    shift(database, [&call.arguments[1], &call.arguments[2]], [from, to])
}

/// `RPOPLPUSH source destination`
pub(super) fn rpoplpush(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    shift(database, [&call.arguments[1], &call.arguments[2]], [End::Right, End::Left])
}

/// Moves one element from the source list to the destination list. They may be the same list, which allows rotating it.
fn shift(database: &mut Database<'_>, keys: [&Key; 2], [from, to]: [End; 2]) -> CommandResult {
    let [source, destination] = keys;
    let Some(mut items) = list(database, source)? else {
        return Ok(Reply::NIL);
    };
    list(database, destination)?;
    let item = from.pop(&mut items);
    if source == destination {
        to.push(&mut items, item.clone());
        keep(database, source, items);
    } else {
        keep(database, source, items);
        let mut items = list(database, destination)?.unwrap_or_default();
        to.push(&mut items, item.clone());
        keep(database, destination, items);
    }
    Ok(Reply::bulk(item))
}

/// `BLPOP key [key ...] timeout`
pub(super) fn blpop(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    pop_first(database, call, End::Left)
}

/// `BRPOP key [key ...] timeout`
pub(super) fn brpop(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    pop_first(database, call, End::Right)
}

/// Pops an element from the first of the given lists that is not empty.
fn pop_first(database: &mut Database<'_>, call: &Invocation<'_>, end: End) -> CommandResult {
    let (timeout, keys) = call.arguments[1..].split_last().ok_or_else(Reply::syntax_error)?;
    timeout_ms(timeout)?;
    for (key, as_sent) in keys.iter().zip(&call.as_sent[1..]) {
        if let Some(mut items) = list(database, key)? {
            let item = end.pop(&mut items);
            keep(database, key, items);
            database.propagate_as(Effect::verbatim(&[end.pop_command().into(), key.clone()]));
            return Ok(Reply::Array(vec![Reply::bulk(as_sent), Reply::bulk(item)]));
        }
    }
    Ok(Reply::NoArray)
}

/// `BLMOVE source destination LEFT | RIGHT LEFT | RIGHT timeout`
pub(super) fn blmove(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    End::named(&call.arguments[3])?;
    End::named(&call.arguments[4])?;
    timeout_ms(&call.arguments[5])?;
    let plain = [&["LMOVE".into()], &call.arguments[1..5]].concat();
    database.propagate_as(Effect::verbatim(&plain));
    let moved = lmove(database, call)?;
    Ok(if moved == Reply::NIL { Reply::NoArray } else { moved })
}

/// `BRPOPLPUSH source destination timeout`
pub(super) fn brpoplpush(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    timeout_ms(&call.arguments[3])?;
    let plain = [&["RPOPLPUSH".into()], &call.arguments[1..3]].concat();
    database.propagate_as(Effect::verbatim(&plain));
    let moved = rpoplpush(database, call)?;
    Ok(if moved == Reply::NIL { Reply::NoArray } else { moved })
}

/// Parses a time-out in seconds and returns it in milliseconds. 0 means no time-out.
pub(super) fn timeout_ms(argument: &Bytes) -> Result<u64, Reply> {
    let text = std::str::from_utf8(argument).ok();
    let seconds: Option<f64> = text.and_then(|text| text.parse().ok());
    let ms = seconds.filter(|seconds| !seconds.is_nan()).map(|seconds| (seconds * 1_000.0).ceil());
    let ms = ms.ok_or_else(|| Reply::error("timeout is not a float or out of range"))?;
    // In Redis, a time-out beyond `i64::MAX` overflows and is reported as negative.
    if ms < 0.0 || ms >= i64::MAX as f64 {
        return Err(Reply::error("timeout is negative"));
    }
    Ok(ms as u64)
}
