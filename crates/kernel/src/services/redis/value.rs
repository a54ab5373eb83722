//! What a key holds.

use std::fmt;
use std::hash::{Hash, Hasher};

use super::bytes::Bytes;

/// A string, a list, or a hash of counters. For other hashes and for sets, see [`Keyspace::fields`](super::Keyspace::fields)
/// and [`Keyspace::members`](super::Keyspace::members).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    String(Bytes),
    /// From left to right. It is never empty: Redis removes the key with the last element.
    List(Vec<Bytes>),
    /// Fields and their numbers, the oldest first. It is never empty either.
    Hash(Vec<(Bytes, i64)>),
}

impl Value {
    /// As `TYPE` says it.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Value::String(_) => "string",
            Value::List(_) => "list",
            Value::Hash(_) => "hash",
        }
    }
}

/// A string hashes as its bytes: links have fingerprints from before there were lists.
impl Hash for Value {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Value::String(value) => value.hash(hasher),
            // No string has these lengths.
            Value::List(items) => (usize::MAX, items).hash(hasher),
            Value::Hash(fields) => (usize::MAX - 1, fields).hash(hasher),
        }
    }
}

impl From<Bytes> for Value {
    fn from(value: Bytes) -> Self {
        Value::String(value)
    }
}

/// The elements of a list stand between spaces, and so do the fields of a hash, each with its number.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::String(value) => value.fmt(f),
            Value::List(items) => {
                let words = items.iter().map(Bytes::to_string).collect::<Vec<_>>();
                f.write_str(&words.join(" "))
            }
            Value::Hash(fields) => {
                let words = fields.iter().map(|(field, number)| format!("{field}={number}"));
                f.write_str(&words.collect::<Vec<_>>().join(" "))
            }
        }
    }
}
