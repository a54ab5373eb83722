//! Replies.

use std::fmt;

use super::lines::{Lines, line};
use super::{Bytes, Key};

/// The server's answer to a [`Request`](super::Request).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    /// The items that `get` or `gets` found. Missing keys are left out.
    Values(Vec<Value>),
    /// `set`, `add` or `cas` stored the item.
    Stored,
    /// `add` failed because the key exists.
    NotStored,
    /// `cas` failed because the item has changed.
    Exists,
    /// A command that changes an item found no such key.
    NotFound,
    /// `delete` removed the item.
    Deleted,
    /// `touch` set the item's time to live.
    Touched,
    /// The value after `incr` or `decr`.
    Number(u64),
    /// `incr` or `decr` failed because the value is not an unsigned number.
    NonNumeric,
    /// A meta command succeeded and returns no value.
    Hd(Vec<Mark>),
    /// `mg` succeeded and returns the value.
    Va(Bytes, Vec<Mark>),
    /// `mg` found no such item.
    En,
    /// `ms` or `md` with the flag `C` failed because the item has changed.
    Ex,
    /// `md`, or `ms` with the flag `C`, found no such item.
    Nf,
}

/// An item as classic commands return it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value {
    /// The key that was asked for.
    pub key: Key,
    /// The stored data.
    pub value: Bytes,
    /// The number that the client stored with the item.
    pub client_flags: u32,
    /// The item's version, for a later `cas`. Only `gets` returns it.
    pub cas: Option<u64>,
}

/// A flag in the reply to `mg`, which describes the item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mark {
    /// `c`: the item's version.
    Cas(u64),
    /// `f`: the number that the client stored with the item.
    ClientFlags(u32),
    /// The seconds left, or none if the item never expires.
    Ttl(Option<u64>),
    /// `W`: this client has won the exclusive right to fill or refresh the item.
    Won,
    /// `X`: the item was invalidated, and its value is out of date.
    Stale,
    /// `Z`: the right to fill or refresh the item has already been given to a client.
    AlreadySent,
}

impl Reply {
    pub(super) const HD: Self = Self::Hd(Vec::new());

    /// Returns the flags of a reply to `mg`. Other replies have none.
    pub fn marks(&self) -> &[Mark] {
        match self {
            Self::Hd(marks) | Self::Va(_, marks) => marks,
            _ => &[],
        }
    }

    /// Encodes the reply in memcached's text protocol.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.lines().to_bytes()
    }

    fn lines(&self) -> Lines {
        let word = match self {
            Self::Values(values) => {
                let lines = values.iter().flat_map(|found| [found.line(), found.value.clone()]);
                return Lines(lines.chain(["END".into()]).collect());
            }
            Self::Va(value, marks) => {
                let head = ["VA".into(), value.len().to_string().into()];
                return Lines(vec![with_marks(&head, marks), value.clone()]);
            }
            Self::Hd(marks) => return Lines(vec![with_marks(&["HD".into()], marks)]),
            Self::Number(number) => return Lines(vec![number.to_string().into()]),
            Self::Stored => "STORED",
            Self::NotStored => "NOT_STORED",
            Self::Exists => "EXISTS",
            Self::NotFound => "NOT_FOUND",
            Self::Deleted => "DELETED",
            Self::Touched => "TOUCHED",
            Self::NonNumeric => "CLIENT_ERROR cannot increment or decrement non-numeric value",
            Self::En => "EN",
            Self::Ex => "EX",
            Self::Nf => "NF",
        };
        Lines(vec![word.into()])
    }
}

impl Value {
    fn line(&self) -> Bytes {
        let numbers = [Some(self.client_flags.into()), Some(self.value.len() as u64), self.cas];
        let numbers = numbers.into_iter().flatten().map(|number| number.to_string().into());
        line(&["VALUE".into(), self.key.clone()].into_iter().chain(numbers).collect::<Vec<_>>())
    }
}

fn with_marks(head: &[Bytes], marks: &[Mark]) -> Bytes {
    let marks = marks.iter().map(|mark| mark.to_string().into());
    line(&head.iter().cloned().chain(marks).collect::<Vec<_>>())
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cas(cas) => write!(f, "c{cas}"),
            Self::ClientFlags(flags) => write!(f, "f{flags}"),
            Self::Ttl(Some(seconds)) => write!(f, "t{seconds}"),
            Self::Ttl(None) => f.write_str("t-1"),
            Self::Won => f.write_str("W"),
            Self::Stale => f.write_str("X"),
            Self::AlreadySent => f.write_str("Z"),
        }
    }
}

/// Prints the reply on one line, such as `VA 6 c12 W 100.00`.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.lines().fmt(f)
    }
}
