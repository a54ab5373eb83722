//! The effects of commands, as Redis writes them to its append-only file and to its replicas.
//!
//! Redis propagates what a command did rather than what the client sent, so that a replay gives the same keyspace.
//! `SET k v EX 10` becomes `SET k v PXAT date`, and a script becomes its commands. If a command finds an expired key, a
//! `DEL` is propagated before it. Source: the append-only file of Redis 7.0, which `tests/fidelity/redis` compares with
//! this model's.

use std::fmt;

use faultline_resp::{Bytes, Key};

use super::commands;
use super::request::Request;

/// A command with the same effect wherever it is replayed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Effect {
    words: Vec<Bytes>,
    /// The expiry timestamp to insert into `words`, unless the command needs none or already contains it.
    date: Option<Date>,
}

/// An expiry timestamp in a command. It is stored as the time left, because a keyspace has no wall clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Date {
    /// The index at which the timestamp is inserted into the command's words.
    place: usize,
    left_ms: i64,
}

impl Effect {
    pub(super) fn verbatim(words: &[Bytes]) -> Self {
        Self { words: words.to_vec(), date: None }
    }

    /// Creates the effect `DEL key`.
    pub(super) fn delete(key: &Key) -> Self {
        Self { words: vec!["DEL".into(), key.clone()], date: None }
    }

    /// Creates the effect `SET key value`.
    pub(super) fn set(key: &Key, value: &Bytes) -> Self {
        Self { words: vec!["SET".into(), key.clone(), value.clone()], date: None }
    }

    /// Creates the effect `SET key value PXAT date`, with a date `left_ms` from now.
    pub(super) fn set_until(key: &Key, value: &Bytes, left_ms: i64) -> Self {
        let words = vec!["SET".into(), key.clone(), value.clone(), "PXAT".into()];
        Self { words, date: Some(Date { place: 4, left_ms }) }
    }

    /// Creates the effect `PEXPIREAT key date [condition ...]`, with a date `left_ms` from now.
    pub(super) fn expire_at(key: &Key, left_ms: i64, conditions: &[Bytes]) -> Self {
        let words = [&["PEXPIREAT".into(), key.clone()], conditions].concat();
        Self { words, date: Some(Date { place: 2, left_ms }) }
    }

    /// Creates the effect `PERSIST key`.
    pub(super) fn persist(key: &Key) -> Self {
        Self { words: vec!["PERSIST".into(), key.clone()], date: None }
    }

    /// Returns the channel and the message if this effect is a `PUBLISH`.
    pub fn published(&self) -> Option<(&Bytes, &Bytes)> {
        match &self.words[..] {
            [name, channel, message] if name.eq_ignore_ascii_case(b"PUBLISH") => {
                Some((channel, message))
            }
            _ => None,
        }
    }

    /// Returns whether `WATCH` counts this effect as a change of `key`. `existed` says whether the key existed before.
    pub(super) fn touches(&self, key: &Key, existed: bool) -> bool {
        let Some(name) = self.words.first() else { return false };
        match name.to_ascii_lowercase().as_slice() {
            b"flushall" => existed,
            b"del" | b"unlink" if !existed => false,
            _ => commands::names(self.request(0).arguments(), key),
        }
    }

    /// Returns the time left until the effect's expiry, if it stores a relative one.
    pub fn left_ms(&self) -> Option<i64> {
        self.date.map(|date| date.left_ms)
    }

    /// Replaces the time left until the effect's expiry, if it stores a relative one.
    pub fn with_left_ms(mut self, left_ms: i64) -> Self {
        self.date = self.date.map(|date| Date { left_ms, ..date });
        self
    }

    /// Converts the effect to a command, computing its expiry timestamp from the Unix time `now_ms`.
    pub fn request(&self, now_ms: u64) -> Request {
        let mut words = self.words.clone();
        if let Some(Date { place, left_ms }) = self.date {
            words.insert(place, now_ms.saturating_add_signed(left_ms).to_string().into());
        }
        Request::new(words)
    }
}

/// Prints the command with the time left in place of a timestamp, such as `SET k v PXAT +500ms`.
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
    /// Creates the `DEL` that is propagated when `key` expires.
    pub fn of_expiry(key: &Key) -> Self {
        Self(vec![Effect::delete(key)])
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the commands to propagate, computing their expiry timestamps from the Unix time `now_ms`.
    pub fn requests(&self, now_ms: u64) -> Vec<Request> {
        let commands = self.0.iter().map(|effect| effect.request(now_ms));
        if self.0.len() < 2 {
            return commands.collect();
        }
        let word = |word: &str| std::iter::once(Request::new([word]));
        word("MULTI").chain(commands).chain(word("EXEC")).collect()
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
        let commands = |effects: Vec<Effect>| {
            let requests = Effects(effects).requests(0);
            requests.iter().map(Request::to_string).collect::<Vec<_>>()
        };
        assert_eq!(commands(vec![a.clone()]), ["DEL a"]);
        assert_eq!(commands(vec![a, b]), ["MULTI", "DEL a", "DEL b", "EXEC"]);
    }
}
