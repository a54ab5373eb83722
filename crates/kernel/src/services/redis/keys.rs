//! Which words of a command are keys, and how one keyspace holds the keys of several databases.

use faultline_resp::{Bytes, Key};

/// Returns the name under which the keyspace stores `key` of database `db`. For example, the key `lock` of database 1
/// becomes `<db1>lock`. Keys of database 0 have no prefix.
pub fn key_in(db: u8, key: &[u8]) -> Key {
    if db == 0 { key.into() } else { [format!("<db{db}>").as_bytes(), key].concat().into() }
}

/// The positions of the keys among a command's arguments.
#[derive(Clone, Copy)]
pub(super) enum KeyPositions {
    /// No argument is a key. This includes `EVAL`, whose keys are handled in the commands that the script calls.
    NoKey,
    First,
    FirstTwo,
    All,
    AllButLast,
    /// The arguments alternate between keys and values.
    EveryOther,
}

impl KeyPositions {
    /// Returns the indices of the keys in a command of length `words`. The command's name has index 0.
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
