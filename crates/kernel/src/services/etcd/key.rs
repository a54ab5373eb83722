//! Keys and their events.

use std::fmt;
use std::sync::Arc;

pub type Key = Arc<str>;

/// A version of the whole store. It starts at 1, and each transaction that changes a key adds 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Revision(pub u64);

impl Revision {
    pub fn next(self) -> Revision {
        Revision(self.0 + 1)
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LeaseId(pub u64);

/// Prints as etcdctl does, in hexadecimal digits.
impl fmt::Display for LeaseId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}", self.0)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyValue {
    pub key: Key,
    pub value: Key,
    /// The revision at which the key was created.
    pub create_revision: Revision,
    /// The revision at which the key was last written.
    pub mod_revision: Revision,
    /// The number of writes to the key, including the one that created it.
    pub version: u64,
    pub lease: Option<LeaseId>,
}

/// One key, or all keys with a prefix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Keys {
    One(Key),
    Prefix(Key),
}

impl Keys {
    pub fn contains(&self, key: &str) -> bool {
        match self {
            Keys::One(one) => **one == *key,
            Keys::Prefix(prefix) => key.starts_with(&**prefix),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    Put(KeyValue),
    /// The key was deleted, either by a client or because its lease ended.
    Delete {
        key: Key,
        mod_revision: Revision,
    },
}

impl Event {
    pub fn key(&self) -> &Key {
        match self {
            Event::Put(pair) => &pair.key,
            Event::Delete { key, .. } => key,
        }
    }

    pub fn revision(&self) -> Revision {
        match self {
            Event::Put(pair) => pair.mod_revision,
            Event::Delete { mod_revision, .. } => *mod_revision,
        }
    }
}
