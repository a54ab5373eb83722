//! The append-only file: changes of the keyspace are written to it, and replayed after a restart.
//!
//! Source: the Redis manual, "Redis persistence"; the format is that of Redis 7.0 between two rewrites.
//! Rewriting the file into a shorter one is not modelled, as it does not change the keyspace.

use faultline_resp::{Bytes, Reply};

use super::Keyspace;
use super::deadlines::Deadlines;
use super::effect::{Effect, Effects};
use super::request::Request;
use super::resp::parse_reply;

/// The `appendfsync` setting, which decides when writes to the append-only file become durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Appendfsync {
    /// Syncs before each reply, so acknowledged writes are never lost.
    Always,
    /// Syncs once a second, so a crash of the machine can lose the last second of writes.
    Everysec,
    /// Leaves syncing to the operating system.
    No,
}

impl Appendfsync {
    /// Returns the longest time until a write is durable, or `None` if it is durable before the reply. For `No`, this
    /// is the 30 s after which Linux writes dirty pages back (`vm.dirty_expire_centisecs`).
    pub fn delay_ms(self) -> Option<u64> {
        match self {
            Self::Always => None,
            Self::Everysec => Some(1_000),
            Self::No => Some(30_000),
        }
    }
}

/// An encoder of effects for the append-only file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Appender {
    /// Whether `SELECT 0` has been written yet.
    selected: bool,
}

impl Appender {
    /// Returns the bytes to append for `effects`. Leaves out `PUBLISH`, which is sent only to replicas.
    pub fn append(&mut self, effects: &Effects, now_ms: u64) -> Vec<u8> {
        if effects.0.iter().all(|effect| effect.published().is_some()) {
            return Vec::new();
        }
        let select = (!self.selected).then(|| Request::words("SELECT 0"));
        self.selected = true;
        let mut requests = effects.requests(now_ms);
        requests.retain(|request| !request.arguments()[0].eq_ignore_ascii_case(b"PUBLISH"));
        select.into_iter().chain(requests).flat_map(|r| r.to_resp()).collect()
    }
}

/// The error for an append-only file that has no valid command at byte `at`. A truncated last command is not an error,
/// because a crash can cause it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damaged {
    pub at: usize,
}

/// Parses an append-only file. Returns its effects, and the offset at which its last complete command or transaction
/// ends. Redis truncates the file there.
pub fn read(file: &[u8]) -> Result<(Vec<Effects>, usize), Damaged> {
    let (mut batches, mut whole) = (Vec::new(), 0);
    let mut transaction: Option<Effects> = None;
    let mut at = 0;
    while let Some((words, length)) = command(&file[at..]).map_err(|_| Damaged { at })? {
        let name = words.first().map(|name| name.to_ascii_uppercase());
        match (name.as_deref(), &mut transaction) {
            (Some(b"MULTI"), None) => transaction = Some(Effects::default()),
            (Some(b"EXEC"), Some(_)) => batches.extend(transaction.take()),
            (None | Some(b"MULTI" | b"EXEC"), _) => return Err(Damaged { at }),
            (Some(b"SELECT"), _) => {}
            (Some(_), Some(effects)) => effects.0.push(Effect::verbatim(&words)),
            (Some(_), None) => batches.push(Effects(vec![Effect::verbatim(&words)])),
        }
        at += length;
        if transaction.is_none() {
            whole = at;
        }
    }
    Ok((batches, whole))
}

/// Rebuilds a keyspace by replaying `file`. Keys that have expired in the meantime remain until they are looked up.
pub fn load(file: &[u8], deadlines: &mut dyn Deadlines) -> Result<Keyspace, Damaged> {
    let mut keyspace = Keyspace::default();
    for effects in read(file)?.0 {
        keyspace.replay(deadlines, &effects);
    }
    Ok(keyspace)
}

/// Returns the first command and its length in bytes, or `None` if it is incomplete. Uses the parser of replies, as a
/// command is encoded like an array of bulk strings.
fn command(bytes: &[u8]) -> Result<Option<(Vec<Bytes>, usize)>, ()> {
    let word = |item| match item {
        Reply::Bulk(Some(word)) => Ok(word),
        _ => Err(()),
    };
    match parse_reply(bytes) {
        Ok(Some((Reply::Array(items), length))) => {
            let words = items.into_iter().map(word).collect::<Result<_, ()>>()?;
            Ok(Some((words, length)))
        }
        Ok(None) if bytes.first().is_none_or(|&first| first == b'*') => Ok(None),
        _ => Err(()),
    }
}
