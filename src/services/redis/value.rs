//! What a key holds.

use std::fmt;
use std::hash::{Hash, Hasher};

use super::bytes::Bytes;
use super::integer::parse_integer;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    String(Bytes),
    /// From left to right. It is never empty: Redis removes the key with the last element.
    List(Vec<Bytes>),
    /// Fields and their values, the oldest first. It is never empty either.
    Hash(Vec<(Bytes, Bytes)>),
    /// Sorted, and never empty.
    Set(Vec<Bytes>),
}

impl Value {
    /// As `TYPE` says it.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Value::String(_) => "string",
            Value::List(_) => "list",
            Value::Hash(_) => "hash",
            Value::Set(_) => "set",
        }
    }
}

/// A string hashes as its bytes, and a counter in a hash as its number: links have fingerprints from before there was more.
impl Hash for Value {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Value::String(value) => value.hash(hasher),
            // No string has these lengths.
            Value::List(items) => (usize::MAX, items).hash(hasher),
            Value::Hash(fields) => {
                let counters =
                    fields.iter().map(|(field, value)| Some((field, parse_integer(value)?)));
                match counters.collect::<Option<Vec<_>>>() {
                    Some(counters) => (usize::MAX - 1, counters).hash(hasher),
                    None => (usize::MAX - 2, fields).hash(hasher),
                }
            }
            Value::Set(members) => (usize::MAX - 3, members).hash(hasher),
        }
    }
}

impl From<Bytes> for Value {
    fn from(value: Bytes) -> Self {
        Value::String(value)
    }
}

/// The elements of a list or a set stand between spaces, and so do the fields of a hash, each with its value.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::String(value) => value.fmt(f),
            Value::List(items) | Value::Set(items) => {
                let words = items.iter().map(Bytes::to_string).collect::<Vec<_>>();
                f.write_str(&words.join(" "))
            }
            Value::Hash(fields) => {
                let words = fields.iter().map(|(field, value)| format!("{field}={value}"));
                f.write_str(&words.collect::<Vec<_>>().join(" "))
            }
        }
    }
}
