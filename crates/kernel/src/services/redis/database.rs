//! What a command works on: a keyspace with the deadlines of its keys.

use faultline_resp::{Bytes, Key, Reply};
use litemap::LiteMap;

use super::deadlines::Deadlines;
use super::effect::{Effect, Effects};
use super::entry::Entry;
use super::value::Value;

/// The origin of a command, which decides how expired keys are treated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// A client of a master. Looking up an expired key removes it, and the removal is replicated.
    Master,
    /// A user's program, which is a client of a master and has selected database `db`.
    Program { db: u8 },
    /// A client of a replica. Expired keys are hidden from it, but only the master removes them.
    Replica,
    /// The replication stream or the append-only file. Its commands also apply to expired keys.
    Replay,
}

/// A keyspace together with its deadlines. All commands access keys through it, so that no client sees an expired key.
pub(super) struct Database<'a> {
    values: &'a mut LiteMap<Key, Entry>,
    deadlines: &'a mut dyn Deadlines,
    role: Role,
    effects: Effects,
    /// Whether the running command has changed anything.
    changed: bool,
    /// The effect to replicate in place of the running command, if the command must be rewritten.
    propagated_as: Option<Effect>,
    weight_read: usize,
}

impl<'a> Database<'a> {
    pub(super) fn new(
        values: &'a mut LiteMap<Key, Entry>,
        deadlines: &'a mut dyn Deadlines,
        role: Role,
    ) -> Self {
        let effects = Effects::default();
        Self {
            values,
            deadlines,
            role,
            effects,
            changed: false,
            propagated_as: None,
            weight_read: 0,
        }
    }

    pub(super) fn role(&self) -> Role {
        self.role
    }

    pub(super) fn is_read_only(&self) -> bool {
        self.role == Role::Replica
    }

    pub(super) fn is_replaying(&self) -> bool {
        self.role == Role::Replay
    }

    /// Returns the entry at `key`, or `None` if it is missing or expired. A master removes an expired key
    /// (lazy expiry).
    pub(super) fn lookup(&mut self, key: &Key) -> Option<Entry> {
        if self.role != Role::Replay && self.deadlines.remaining_ms(key) == Some(0) {
            if self.role == Role::Replica {
                return None;
            }
            if self.values.remove(key).is_some() {
                self.effects.0.push(Effect::delete(key));
            }
            self.deadlines.clear(key);
        }
        let entry = self.values.get(key)?;
        self.weight_read = self.weight_read.wrapping_add(entry.weight());
        Some(entry.clone())
    }

    /// Returns the total [weight](Entry::weight) of the entries looked up. It measures work, as each lookup copies one.
    pub(super) fn weight_read(&self) -> usize {
        self.weight_read
    }

    pub(super) fn contains(&mut self, key: &Key) -> bool {
        self.lookup(key).is_some()
    }

    /// Returns the string at `key`, if any. Fails with `WRONGTYPE` if the key holds another type.
    pub(super) fn string(&mut self, key: &Key) -> Result<Option<Bytes>, Reply> {
        let Some(entry) = self.lookup(key) else { return Ok(None) };
        match entry.into_plain() {
            Some(Value::String(value)) => Ok(Some(value)),
            _ => Err(Reply::wrong_type()),
        }
    }

    /// Stores `value` at `key`, leaving the key's deadline unchanged.
    pub(super) fn store(&mut self, key: &Key, value: impl Into<Entry>) {
        self.changed = true;
        self.values.insert(key.clone(), value.into());
    }

    pub(super) fn remove(&mut self, key: &Key) {
        self.changed |= self.values.remove(key).is_some();
        self.deadlines.clear(key);
    }

    pub(super) fn remove_all(&mut self) {
        self.changed = true;
        for key in self.values.keys() {
            self.deadlines.clear(key);
        }
        self.values.clear();
    }

    /// Returns the time to live of an existing key, or `None` if it has no deadline.
    pub(super) fn remaining_ms(&self, key: &Key) -> Option<i64> {
        self.deadlines.remaining_ms(key).map(|ms| i64::try_from(ms).unwrap_or(i64::MAX))
    }

    /// Sets `key` to expire in `ms`. If `ms` is not positive, the key is expired but not yet removed.
    pub(super) fn expire_in(&mut self, key: &Key, ms: i64) {
        self.changed = true;
        self.deadlines.set(key, u64::try_from(ms).unwrap_or(0));
    }

    pub(super) fn persist(&mut self, key: &Key) {
        self.changed |= self.deadlines.remaining_ms(key).is_some();
        self.deadlines.clear(key);
    }

    /// Returns the current Unix time in milliseconds, or `None` if there is no wall clock.
    pub(super) fn unix_ms(&self) -> Option<i64> {
        self.deadlines.unix_ms().map(|ms| i64::try_from(ms).unwrap_or(i64::MAX))
    }

    /// Replicates `effect` in place of the running command, provided that the command changes something.
    pub(super) fn propagate_as(&mut self, effect: Effect) {
        self.propagated_as = Some(effect);
    }

    /// Replicates the running command, although it changes no key.
    pub(super) fn propagate(&mut self) {
        self.changed = true;
    }

    /// Records the command's effect, if it has changed anything.
    pub(super) fn end_command(&mut self, arguments: &[Bytes]) {
        let propagated_as = self.propagated_as.take();
        if std::mem::take(&mut self.changed) {
            self.effects.0.push(propagated_as.unwrap_or_else(|| Effect::verbatim(arguments)));
        }
    }

    pub(super) fn into_effects(self) -> Effects {
        self.effects
    }
}
