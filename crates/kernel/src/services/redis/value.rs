//! What a key holds.

use std::fmt;
use std::hash::{Hash, Hasher};

use faultline_resp::Bytes;

/// A string, a list, or a hash of integers. For other hashes and for sets, see
/// [`Keyspace::fields`](super::Keyspace::fields) and [`Keyspace::members`](super::Keyspace::members).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    String(Bytes),
    /// The elements from left to right. A list is never empty, because Redis deletes the key with the last element.
    List(Vec<Bytes>),
    /// The fields and their integer values, in insertion order. A hash is never empty.
    Hash(Vec<(Bytes, i64)>),
}

impl Value {
    /// Returns the name of the value's type, as `TYPE` reports it.
    pub(super) fn kind(&self) -> &'static str {
        match self {
            Value::String(_) => "string",
            Value::List(_) => "list",
            Value::Hash(_) => "hash",
        }
    }
}

/// Hashes a string as just its bytes, so that fingerprints in shared links from releases without lists stay valid.
impl Hash for Value {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Value::String(value) => value.hash(hasher),
            // A string's hash starts with its length, which can never equal these tags.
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

/// Prints a list's elements, or a hash's `field=number` pairs, separated by spaces.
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
