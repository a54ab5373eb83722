//! Requests.

use std::fmt;

use super::lines::{Lines, line};
use super::{Bytes, Key};

/// A command of memcached's text protocol, classic or meta.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    /// Reads items. Missing keys are left out of the reply.
    Get(Vec<Key>),
    /// Reads items together with their `cas` numbers.
    Gets(Vec<Key>),
    /// Stores an item, whether or not the key exists.
    Set(Key, Content),
    /// Stores an item only if the key does not exist.
    Add(Key, Content),
    /// Replaces an item only if it still has this `cas` number.
    Cas(Key, Content, u64),
    /// Removes an item.
    Delete(Key),
    /// Increments a number, which wraps around at 2⁶⁴. It does not create a missing item.
    Incr(Key, u64),
    /// Decrements a number, but not below 0.
    Decr(Key, u64),
    /// Sets an item's time to live, given as in [`Content::exptime`].
    Touch(Key, i32),
    /// `mg`: reads an item. The flags choose what the reply contains.
    MetaGet(Key, Vec<Flag>),
    /// `ms`: stores an item, as the flags direct.
    MetaSet(Key, Bytes, Vec<Flag>),
    /// `md`: removes an item, or marks it as stale with [`Flag::Invalidate`].
    MetaDelete(Key, Vec<Flag>),
}

/// The value and metadata that `set`, `add` or `cas` stores.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Content {
    /// The data to store.
    pub value: Bytes,
    /// A number that the server stores for the client, and does not interpret.
    pub client_flags: u32,
    /// The time to live in seconds, or 0 for no expiry. A value above 30 days is a Unix timestamp.
    pub exptime: i32,
}

/// An option of a meta command. Each command ignores the flags that do not apply to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Flag {
    /// `v`: return the value.
    Value,
    /// `c`: return the `cas` number.
    Cas,
    /// `f`: return the client's flags.
    ClientFlags,
    /// `t`: return the seconds left.
    Ttl,
    /// `N`, for `mg`: on a miss, create an empty item with this time to live, and give the client the right to fill it.
    Vivify(i32),
    /// `R`, for `mg`: ask for the right to refresh the item if fewer than this many seconds remain.
    Recache(i32),
    /// `T`: set the time to live.
    Exptime(i32),
    /// `F`, for `ms`: store these client flags with the item.
    SetClientFlags(u32),
    /// `C`, for `ms` and `md`: act only if the item still has this `cas` number.
    IfCas(u64),
    /// `I`: for `md`, mark the item as stale instead of deleting it. For `ms` with `C`, also accept an older `cas`
    /// number, but then mark the item as stale.
    Invalidate,
}

impl fmt::Display for Flag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Value => f.write_str("v"),
            Self::Cas => f.write_str("c"),
            Self::ClientFlags => f.write_str("f"),
            Self::Ttl => f.write_str("t"),
            Self::Vivify(exptime) => write!(f, "N{exptime}"),
            Self::Recache(exptime) => write!(f, "R{exptime}"),
            Self::Exptime(exptime) => write!(f, "T{exptime}"),
            Self::SetClientFlags(flags) => write!(f, "F{flags}"),
            Self::IfCas(cas) => write!(f, "C{cas}"),
            Self::Invalidate => f.write_str("I"),
        }
    }
}

impl Flag {
    pub(super) fn exptime(&self) -> Option<i32> {
        if let Self::Exptime(exptime) = self { Some(*exptime) } else { None }
    }

    pub(super) fn client_flags(&self) -> Option<u32> {
        if let Self::SetClientFlags(flags) = self { Some(*flags) } else { None }
    }

    pub(super) fn if_cas(&self) -> Option<u64> {
        if let Self::IfCas(cas) = self { Some(*cas) } else { None }
    }
}

impl Request {
    /// Encodes the request in memcached's text protocol.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.lines().to_bytes()
    }

    fn lines(&self) -> Lines {
        let line = line(&self.words());
        match self {
            Self::Set(_, Content { value, .. })
            | Self::Add(_, Content { value, .. })
            | Self::Cas(_, Content { value, .. }, _)
            | Self::MetaSet(_, value, _) => Lines(vec![line, value.clone()]),
            _ => Lines(vec![line]),
        }
    }

    fn words(&self) -> Vec<Bytes> {
        match self {
            Self::Get(keys) => [&["get".into()], keys.as_slice()].concat(),
            Self::Gets(keys) => [&["gets".into()], keys.as_slice()].concat(),
            Self::Set(key, content) => content.words("set", key),
            Self::Add(key, content) => content.words("add", key),
            Self::Cas(key, content, cas) => {
                [content.words("cas", key), vec![cas.to_string().into()]].concat()
            }
            Self::Delete(key) => vec!["delete".into(), key.clone()],
            Self::Incr(key, by) => vec!["incr".into(), key.clone(), by.to_string().into()],
            Self::Decr(key, by) => vec!["decr".into(), key.clone(), by.to_string().into()],
            Self::Touch(key, exptime) => {
                vec!["touch".into(), key.clone(), exptime.to_string().into()]
            }
            Self::MetaGet(key, flags) => with_flags(vec!["mg".into(), key.clone()], flags),
            Self::MetaSet(key, value, flags) => {
                with_flags(vec!["ms".into(), key.clone(), value.len().to_string().into()], flags)
            }
            Self::MetaDelete(key, flags) => with_flags(vec!["md".into(), key.clone()], flags),
        }
    }
}

impl Content {
    fn words(&self, command: &str, key: &Key) -> Vec<Bytes> {
        let numbers =
            [self.client_flags.to_string(), self.exptime.to_string(), self.value.len().to_string()];
        [command.into(), key.clone()].into_iter().chain(numbers.map(Bytes::from)).collect()
    }
}

fn with_flags(mut words: Vec<Bytes>, flags: &[Flag]) -> Vec<Bytes> {
    words.extend(flags.iter().map(|flag| Bytes::from(flag.to_string())));
    words
}

/// Prints the request on one line with the value last, such as `set balance:alice 0 30 6 100.00`.
impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.lines().fmt(f)
    }
}
