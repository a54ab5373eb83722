//! The commands for hashes. Fields stay in the order in which they came, as in Redis's small hashes; in large ones
//! Redis has no defined order.

use faultline_resp::{Bytes, Key, Reply};

use super::commands::{CommandResult, Invocation};
use super::database::Database;
use super::entry::Entry;
use super::generic::sum;
use super::integer::{integer, parse_integer};

type Fields = Vec<(Bytes, Bytes)>;

/// Returns the fields and values of the hash at `key`. A missing key counts as an empty hash.
fn hash(database: &mut Database<'_>, key: &Key) -> Result<Fields, Reply> {
    let Some(entry) = database.lookup(key) else { return Ok(Vec::new()) };
    entry.fields().ok_or_else(Reply::wrong_type)
}

fn value_of(fields: &Fields, field: &Bytes) -> Option<Bytes> {
    fields.iter().find(|(known, _)| known == field).map(|(_, value)| value.clone())
}

fn named_value(database: &mut Database<'_>, call: &Invocation<'_>) -> Result<Option<Bytes>, Reply> {
    Ok(value_of(&hash(database, &call.arguments[1])?, &call.arguments[2]))
}

/// Writes `pairs` (alternating fields and values) to a hash, and keeps its deadline. Returns the number of new fields.
fn put(database: &mut Database<'_>, key: &Key, pairs: &[Bytes]) -> CommandResult {
    let mut fields = hash(database, key)?;
    let before = fields.len();
    for [field, value] in pairs.as_chunks().0 {
        match fields.iter_mut().find(|(known, _)| known == field) {
            Some((_, old)) => *old = value.clone(),
            None => fields.push((field.clone(), value.clone())),
        }
    }
    let added = fields.len() - before;
    database.store(key, Entry::of_fields(fields));
    Ok(Reply::count(added))
}

/// `HSET key field value [field value ...]`
pub(super) fn hset(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    put(database, &call.arguments[1], call.pairs_from(2)?)
}

/// `HMSET key field value [field value ...]`
pub(super) fn hmset(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    hset(database, call).map(|_| Reply::ok())
}

/// `HSETNX key field value`
pub(super) fn hsetnx(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    if named_value(database, call)?.is_some() {
        Ok(Reply::Integer(0))
    } else {
        hset(database, call)
    }
}

/// `HINCRBY key field increment`: a missing field counts as 0.
pub(super) fn hincrby(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let increment = integer(&call.arguments[3])?;
    let number = named_value(database, call)?.map_or(Some(0), |value| parse_integer(&value));
    let sum = sum(number.ok_or_else(|| Reply::error("hash value is not an integer"))?, increment)?;
    put(database, &call.arguments[1], &[call.arguments[2].clone(), sum.into()])?;
    Ok(Reply::Integer(sum))
}

/// Handles `HDEL key field [field ...]`. Deleting the last field deletes the key.
pub(super) fn hdel(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let mut fields = hash(database, key)?;
    let before = fields.len();
    fields.retain(|(field, _)| !call.arguments[2..].contains(field));
    let removed = before - fields.len();
    if fields.is_empty() {
        database.remove(key);
    } else if removed > 0 {
        database.store(key, Entry::of_fields(fields));
    }
    Ok(Reply::count(removed))
}

/// `HGET key field`
pub(super) fn hget(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::Bulk(named_value(database, call)?))
}

/// `HMGET key field [field ...]`
pub(super) fn hmget(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let fields = hash(database, &call.arguments[1])?;
    let values = call.arguments[2..].iter().map(|field| Reply::Bulk(value_of(&fields, field)));
    Ok(Reply::Array(values.collect()))
}

/// `HEXISTS key field`
pub(super) fn hexists(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::Integer(named_value(database, call)?.is_some().into()))
}

/// `HLEN key`
pub(super) fn hlen(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::count(hash(database, &call.arguments[1])?.len()))
}

/// `HGETALL key`, `HKEYS key` and `HVALS key`
pub(super) fn list(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let mut items = Vec::new();
    for (field, value) in hash(database, &call.arguments[1])? {
        if call.name != "hvals" {
            items.push(Reply::bulk(field));
        }
        if call.name != "hkeys" {
            items.push(Reply::bulk(value));
        }
    }
    Ok(Reply::Array(items))
}
