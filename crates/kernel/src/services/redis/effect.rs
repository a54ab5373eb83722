//! The effects of commands, as Redis writes them to its append-only file and to its replicas.
//!
//! Redis does not propagate what a client sent, but what it did, so that replaying it gives the same
//! keyspace. `SET k v EX 10` becomes `SET k v PXAT date`, and a script becomes its commands. A key
//! found expired becomes a `DEL` before the command that found it. (Redis 7.0, as its append-only file
//! shows; `tests/fidelity/redis` compares.)

use std::fmt;

use super::bytes::{Bytes, Key};
use super::commands;
use super::request::Request;

/// A command with the same effect wherever it is replayed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Effect {
    words: Vec<Bytes>,
    /// A date to insert, if the original command had none.
    date: Option<Date>,
}

/// Stored as the time left, since a keyspace knows no dates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Date {
    /// Its position among the words.
    place: usize,
    left_ms: i64,
}

impl Effect {
    pub(super) fn verbatim(words: &[Bytes]) -> Self {
        Self { words: words.to_vec(), date: None }
    }

    /// `DEL key`
    pub(super) fn delete(key: &Key) -> Self {
        Self { words: vec!["DEL".into(), key.clone()], date: None }
    }

    /// `SET key value`
    pub(super) fn set(key: &Key, value: &Bytes) -> Self {
        Self { words: vec!["SET".into(), key.clone(), value.clone()], date: None }
    }

    /// `SET key value PXAT date`
    pub(super) fn set_until(key: &Key, value: &Bytes, left_ms: i64) -> Self {
        let words = vec!["SET".into(), key.clone(), value.clone(), "PXAT".into()];
        Self { words, date: Some(Date { place: 4, left_ms }) }
    }

    /// `PEXPIREAT key date [condition ...]`
    pub(super) fn expire_at(key: &Key, left_ms: i64, conditions: &[Bytes]) -> Self {
        let words = [&["PEXPIREAT".into(), key.clone()], conditions].concat();
        Self { words, date: Some(Date { place: 2, left_ms }) }
    }

    /// `PERSIST key`
    pub(super) fn persist(key: &Key) -> Self {
        Self { words: vec!["PERSIST".into(), key.clone()], date: None }
    }

    /// The channel and the message, if this is no change of a key but something published.
    pub fn published(&self) -> Option<(&Bytes, &Bytes)> {
        match &self.words[..] {
            [name, channel, message] if name.eq_ignore_ascii_case(b"PUBLISH") => {
                Some((channel, message))
            }
            _ => None,
        }
    }

    /// Whether this changed a key, as `WATCH` sees it. `existed` is of the time before.
    pub(super) fn touches(&self, key: &Key, existed: bool) -> bool {
        let Some(name) = self.words.first() else { return false };
        match name.to_ascii_lowercase().as_slice() {
            b"flushall" => existed,
            b"del" | b"unlink" if !existed => false,
            _ => commands::names(self.request(0).arguments(), key),
        }
    }

    /// The time left until the date that the command contains, if any.
    pub fn left_ms(&self) -> Option<i64> {
        self.date.map(|date| date.left_ms)
    }

    /// The same effect, with this much time left.
    pub fn with_left_ms(mut self, left_ms: i64) -> Self {
        self.date = self.date.map(|date| Date { left_ms, ..date });
        self
    }

    /// The command at the time `now_ms`.
    pub fn request(&self, now_ms: u64) -> Request {
        let mut words = self.words.clone();
        if let Some(Date { place, left_ms }) = self.date {
            words.insert(place, now_ms.saturating_add_signed(left_ms).to_string().into());
        }
        Request::new(words)
    }
}

/// As typed at a prompt, with the time left in place of a date.
impl fmt::Display for Effect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (n, word) in self.words.iter().enumerate() {
            if let Some(date) = self.date.filter(|date| date.place == n) {
                write!(f, " {:+}ms", date.left_ms)?;
            }
            if n > 0 {
                f.write_str(" ")?;
            }
            write!(f, "{word}")?;
        }
        match self.date {
            Some(date) if date.place == self.words.len() => write!(f, " {:+}ms", date.left_ms),
            _ => Ok(()),
        }
    }
}

/// The effects of one command or script: propagated as a whole, between `MULTI` and `EXEC` if there are
/// several.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Effects(pub Vec<Effect>);

impl Effects {
    /// A key was removed because it had expired.
    pub fn of_expiry(key: &Key) -> Self {
        Self(vec![Effect::delete(key)])
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The commands to propagate at the time `now_ms`.
    pub fn requests(&self, now_ms: u64) -> Vec<Request> {
        let told = self.0.iter().map(|effect| effect.request(now_ms));
        if self.0.len() < 2 {
            return told.collect();
        }
        let word = |word: &str| std::iter::once(Request::new([word]));
        word("MULTI").chain(told).chain(word("EXEC")).collect()
    }
}

/// Prints the commands, with the time left in place of dates.
impl fmt::Display for Effects {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.as_slice() {
            [one] => one.fmt(f),
            several => {
                f.write_str("MULTI; ")?;
                several.iter().try_for_each(|effect| write!(f, "{effect}; "))?;
                f.write_str("EXEC")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_effect_prints_with_what_is_left_until_its_date() {
        let [key, value] = [Bytes::from("k"), Bytes::from("v")];
        assert_eq!(Effect::set_until(&key, &value, 500).to_string(), "SET k v PXAT +500ms");
        let expiry = Effect::expire_at(&key, -1, &["NX".into()]);
        assert_eq!(expiry.to_string(), "PEXPIREAT k -1ms NX");
        assert_eq!(expiry.request(1000).to_string(), "PEXPIREAT k 999 NX");
    }

    #[test]
    fn several_effects_are_told_between_multi_and_exec() {
        let [a, b] = [Effect::delete(&"a".into()), Effect::delete(&"b".into())];
        let told = |effects: Vec<Effect>| {
            let requests = Effects(effects).requests(0);
            requests.iter().map(Request::to_string).collect::<Vec<_>>()
        };
        assert_eq!(told(vec![a.clone()]), ["DEL a"]);
        assert_eq!(told(vec![a, b]), ["MULTI", "DEL a", "DEL b", "EXEC"]);
    }
}
