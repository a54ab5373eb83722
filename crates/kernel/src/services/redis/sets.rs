//! The commands for sets, which programs use to record the work that they have already done.

use faultline_resp::{Bytes, Key, Reply};

use super::commands::{CommandResult, Invocation};
use super::database::Database;
use super::entry::Entry;

/// Returns the members of the set at `key`. A missing key counts as an empty set.
fn set(database: &mut Database<'_>, key: &Key) -> Result<Vec<Bytes>, Reply> {
    let Some(entry) = database.lookup(key) else { return Ok(Vec::new()) };
    entry.members().map(<[Bytes]>::to_vec).ok_or_else(Reply::wrong_type)
}

/// Handles `SADD key member [member ...]` and `SREM key member [member ...]`, which return the number of members added
/// or removed. Removing the last member deletes the key.
pub(super) fn change(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let mut members = set(database, key)?;
    let before = members.len();
    for member in &call.arguments[2..] {
        match (call.name, members.binary_search(member)) {
            ("sadd", Err(place)) => members.insert(place, member.clone()),
            ("srem", Ok(place)) => drop(members.remove(place)),
            _ => {}
        }
    }
    let changed = members.len().abs_diff(before);
    if members.is_empty() {
        database.remove(key);
    } else if changed > 0 {
        database.store(key, Entry::of_members(members));
    }
    Ok(Reply::count(changed))
}

/// `SISMEMBER key member`
pub(super) fn sismember(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::Integer(set(database, &call.arguments[1])?.contains(&call.arguments[2]).into()))
}

/// `SCARD key`
pub(super) fn scard(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::count(set(database, &call.arguments[1])?.len()))
}

/// `SMEMBERS key`. Redis promises no order, and clients make a set of the reply.
pub(super) fn smembers(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    Ok(Reply::Array(set(database, &call.arguments[1])?.into_iter().map(Reply::bulk).collect()))
}
