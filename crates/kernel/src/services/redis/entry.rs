//! A key's content as the keyspace stores it. [`Value`] is public and cannot gain variants, so sets and general hashes
//! are stored as lists with a type tag.

use std::fmt;
use std::hash::{Hash, Hasher};

use faultline_resp::Bytes;

use super::integer::parse_integer;
use super::value::Value;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry {
    value: Value,
    meaning: Representation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Representation {
    Plain,
    /// A hash with at least one non-integer value. The list alternates between fields and their values.
    Fields,
    /// A set. The list is sorted.
    Members,
}

impl Entry {
    pub(super) fn of_fields(fields: Vec<(Bytes, Bytes)>) -> Entry {
        let counters =
            fields.iter().map(|(field, value)| Some((field.clone(), parse_integer(value)?)));
        if let Some(counters) = counters.collect() {
            return Value::Hash(counters).into();
        }
        let items = fields.into_iter().flat_map(<[Bytes; 2]>::from).collect();
        Entry { value: Value::List(items), meaning: Representation::Fields }
    }

    pub(super) fn of_members(sorted: Vec<Bytes>) -> Entry {
        Entry { value: Value::List(sorted), meaning: Representation::Members }
    }

    /// Returns the stored value. A set, or a hash with a non-integer value, appears as a list.
    pub(super) fn view(&self) -> &Value {
        &self.value
    }

    /// Returns the value if it is a string, a list or a hash of integers.
    pub(super) fn plain(&self) -> Option<&Value> {
        (self.meaning == Representation::Plain).then_some(&self.value)
    }

    pub(super) fn into_plain(self) -> Option<Value> {
        (self.meaning == Representation::Plain).then_some(self.value)
    }

    /// Lists the fields of any hash with their values, the oldest first.
    pub(super) fn fields(&self) -> Option<Vec<(Bytes, Bytes)>> {
        match (&self.value, self.meaning) {
            (Value::Hash(counters), _) => {
                Some(counters.iter().map(|(field, it)| (field.clone(), (*it).into())).collect())
            }
            (Value::List(items), Representation::Fields) => {
                Some(items.as_chunks::<2>().0.iter().cloned().map(Into::into).collect())
            }
            _ => None,
        }
    }

    pub(super) fn members(&self) -> Option<&[Bytes]> {
        match (&self.value, self.meaning) {
            (Value::List(members), Representation::Members) => Some(members),
            _ => None,
        }
    }

    /// Estimates the cost of copying the entry, where one list element costs 1.
    pub(super) fn weight(&self) -> usize {
        match &self.value {
            Value::String(text) => text.len() / 256,
            Value::List(items) => items.len(),
            // Each number is turned into text and back.
            Value::Hash(counters) => 8 * counters.len(),
        }
    }

    /// Returns the name of the entry's type, as `TYPE` reports it.
    pub(super) fn kind(&self) -> &'static str {
        match self.meaning {
            Representation::Plain => self.value.kind(),
            Representation::Fields => "hash",
            Representation::Members => "set",
        }
    }
}

/// Hashes a plain entry exactly like its value, so that the fingerprints in shared links to runs stay valid.
impl Hash for Entry {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        // A string's hash starts with its length, which can never equal these tags.
        match self.meaning {
            Representation::Plain => self.value.hash(hasher),
            Representation::Fields => (usize::MAX - 2, &self.value).hash(hasher),
            Representation::Members => (usize::MAX - 3, &self.value).hash(hasher),
        }
    }
}

impl From<Value> for Entry {
    fn from(value: Value) -> Self {
        Entry { value, meaning: Representation::Plain }
    }
}

impl From<Bytes> for Entry {
    fn from(value: Bytes) -> Self {
        Value::String(value).into()
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(fields) = self.fields() else { return self.value.fmt(f) };
        let words = fields.iter().map(|(field, value)| format!("{field}={value}"));
        f.write_str(&words.collect::<Vec<_>>().join(" "))
    }
}
