//! Which words of a command are keys, and how one keyspace holds the keys of several databases.

use super::bytes::{Bytes, Key};

/// The name under which a keyspace keeps a key of the database `db`: `<db1>lock` for `lock` in database 1.
pub fn key_in(db: u8, key: &[u8]) -> Key {
    if db == 0 { key.into() } else { [format!("<db{db}>").as_bytes(), key].concat().into() }
}

/// The places of a command's keys among the words after its name.
#[derive(Clone, Copy)]
pub(super) enum Keys {
    /// A script has none either: the commands that it calls have.
    NoKey,
    First,
    FirstTwo,
    All,
    AllButLast,
    /// Each is followed by its value.
    EveryOther,
}

impl Keys {
    /// Counts the command's name as place 0.
    pub(super) fn places(self, words: usize) -> impl Iterator<Item = usize> {
        let (end, step) = match self {
            Self::NoKey => (0, 1),
            Self::First => (2, 1),
            Self::FirstTwo => (3, 1),
            Self::All => (words, 1),
            Self::AllButLast => (words - 1, 1),
            Self::EveryOther => (words, 2),
        };
        (1..end).step_by(step)
    }

    /// Renames the keys of a command for the database `db`.
    pub(super) fn in_database(self, db: u8, words: &[Bytes]) -> Vec<Bytes> {
        let mut words = words.to_vec();
        for place in self.places(words.len()) {
            words[place] = key_in(db, &words[place]);
        }
        words
    }
}
