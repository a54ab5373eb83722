//! A Redis server as a pure state machine: request in, reply out.
//!
//! # What it models
//! Strings with times to live (for locks, counters and caches), lists (for queues), hashes and sets. The model answers
//! exactly as Redis 7.0 does: the same replies, the same error texts, the same precedence among errors. The commands
//! are those of [`modelled_commands`]. As in Redis, `EVAL` runs a script in [`lua`] as one atomic step, and `EXEC` does
//! the same for the requests queued since `MULTI`. `tests/fidelity/redis/mod.rs` compares the model with a real server.
//!
//! Source: the Redis manual (<https://redis.io/docs/latest/commands/>), and where that is silent the
//! behaviour of `redis-server` 7.0.15.
//!
//! # Time
//! A [`Keyspace`] holds no times. The caller provides [`Deadlines`], which know how long each key has
//! left: timers of a simulated node, or a [`Calendar`] beside a real clock. A key is gone when its time
//! is up, whether a timer says so ([`Keyspace::expire`]) or a command finds it first. Redis keeps a key
//! for the very millisecond in which it is due, and shows it with 0 ms left; here no time left means
//! gone, which is the only consistent reading for durations.
//!
//! # What it does not model
//! Other types, subscriptions over the network, snapshots on disk, eviction and access control. Scripts have no random
//! numbers, coroutines, `bit`, `cjson`, `cmsgpack` or `struct`. Only the `session` of a user's program has `WATCH` and
//! databases other than 0. Real commands that this model lacks are refused with an error that says so; nothing is
//! answered wrongly. Without a wall clock, options that take a Unix time are refused too.
//!
//! # Reading order
//! [`Request`] and [`Reply`]; [`Deadlines`]; the commands, one function each, in `strings`, `lists`, `hashes`, `sets`,
//! `expiry`, `generic` and `eval`; [`waiting`], for the clients of an empty list; [`channels`], for those who
//! subscribe; [`resp`], the wire format; [`connection`] and `transaction`, what a server answers apart from its
//! keyspace; `effect`, what a command changed, which is what [`append_only`] files and [`replication`] consist of.

pub mod append_only;
pub mod channels;
mod commands;
pub mod connection;
mod database;
mod deadlines;
pub(crate) mod effect;
mod entry;
mod eval;
mod expiry;
mod generic;
mod hashes;
mod inline;
mod integer;
mod keys;
mod lifetime;
mod lists;
pub mod lua;
pub mod replication;
mod request;
pub mod resp;
pub mod script_cache;
pub mod scripts;
mod session;
mod sets;
mod strings;
mod transaction;
mod value;
pub mod waiting;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use litemap::LiteMap;

pub use commands::modelled_commands;
use database::{Database, Role};
pub use deadlines::{Calendar, Deadlines};
use deadlines::{SOME_DAY, WithUnixTime};
pub use effect::{Effect, Effects};
use entry::Entry;
pub use faultline_resp::{Bytes, Key, Reply};
pub use keys::key_in;
pub use request::Request;
pub use scripts::Script;
pub use session::Session;
pub use value::Value;

/// The keys of a Redis server and their values, without deadlines.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Keyspace {
    values: LiteMap<Key, Entry>,
}

impl Keyspace {
    /// Answers a request as Redis does.
    pub fn execute(&mut self, deadlines: &mut dyn Deadlines, request: &Request) -> Reply {
        self.perform(deadlines, request).0
    }

    /// Answers a request, and returns its effects.
    pub fn perform(
        &mut self,
        deadlines: &mut dyn Deadlines,
        request: &Request,
    ) -> (Reply, Effects) {
        self.run(deadlines, request, Role::Master)
    }

    /// Answers a request of a replica's client, who can only read and sees no expired keys.
    pub fn read(&mut self, deadlines: &mut dyn Deadlines, request: &Request) -> Reply {
        self.run(deadlines, request, Role::Replica).0
    }

    /// Applies effects from a master or from the append-only file. Does not remove expired keys: the master removes
    /// them later, and replicates that.
    pub fn replay(&mut self, deadlines: &mut dyn Deadlines, effects: &Effects) {
        let now = deadlines.unix_ms();
        let mut dated = WithUnixTime { deadlines, now_ms: now.unwrap_or(SOME_DAY) };
        for effect in &effects.0 {
            let request = effect.request(dated.now_ms);
            // The command succeeded on the master, so it cannot fail here.
            self.run(&mut dated, &request, Role::Replay);
        }
    }

    fn run(
        &mut self,
        deadlines: &mut dyn Deadlines,
        request: &Request,
        role: Role,
    ) -> (Reply, Effects) {
        let mut database = Database::new(&mut self.values, deadlines, role);
        let answer = commands::run(&mut database, request.arguments());
        (answer.unwrap_or_else(|error| error), database.into_effects())
    }

    /// Removes an expired key and returns whether it existed. The caller must clear the key's deadline.
    pub fn expire(&mut self, key: &Key) -> bool {
        self.values.remove(key).is_some()
    }

    /// Returns the string at `key`, even if it has expired. This is for display; clients use `GET`.
    pub fn get(&self, key: &[u8]) -> Option<&Bytes> {
        match self.values.get(key)?.plain()? {
            Value::String(value) => Some(value),
            _ => None,
        }
    }

    /// Returns the list at `key`, even if it has expired.
    pub fn list(&self, key: &[u8]) -> Option<&[Bytes]> {
        match self.values.get(key)?.plain()? {
            Value::List(items) => Some(items),
            _ => None,
        }
    }

    /// Returns the hash at `key` if all its values are integers, even if it has expired.
    pub fn hash(&self, key: &[u8]) -> Option<&[(Bytes, i64)]> {
        match self.values.get(key)?.plain()? {
            Value::Hash(fields) => Some(fields),
            _ => None,
        }
    }

    /// Lists the fields of any hash with their values, the oldest first.
    pub fn fields(&self, key: &[u8]) -> Option<Vec<(Bytes, Bytes)>> {
        self.values.get(key)?.fields()
    }

    /// Lists the members of a set, sorted.
    pub fn members(&self, key: &[u8]) -> Option<&[Bytes]> {
        self.values.get(key)?.members()
    }

    /// Returns all keys in order, with their values. A set appears as a list of its members. A hash with a non-integer
    /// value appears as a list of alternating fields and values, as in `HGETALL`.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &Value)> {
        self.values.iter().map(|(key, entry)| (key, entry.view()))
    }

    /// Returns all keys in order, with their values in printable form.
    pub fn shown(&self) -> impl Iterator<Item = (&Key, &impl std::fmt::Display)> {
        self.values.iter()
    }

    pub fn len(&self) -> usize {
        self.values.len()
    }

    pub fn is_empty(&self) -> bool {
        self.values.is_empty()
    }
}
