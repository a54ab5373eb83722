//! The append-only file: changes of the keyspace are written to it, and replayed after a restart.
//!
//! Source: the Redis manual, "Redis persistence"; the format is that of Redis 7.0 between two rewrites.
//! Rewriting the file into a shorter one is not modelled, as it does not change the keyspace.

use super::Keyspace;
use super::bytes::Bytes;
use super::deadlines::Deadlines;
use super::effect::{Effect, Effects};
use super::reply::Reply;
use super::request::Request;
use super::resp::parse_reply;

/// `appendfsync`: when writes to the file become durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Appendfsync {
    /// Before the reply is sent: acknowledged writes are never lost.
    Always,
    /// Once a second: if the machine crashes, the last second is lost.
    Everysec,
    /// When the operating system decides.
    No,
}

impl Appendfsync {
    /// The longest time until a write is durable; `None` if that is before the reply. Linux writes back
    /// what is older than 30 s (`vm.dirty_expire_centisecs`).
    pub fn delay_ms(self) -> Option<u64> {
        match self {
            Self::Always => None,
            Self::Everysec => Some(1_000),
            Self::No => Some(30_000),
        }
    }
}

/// The end of the file that a server writes to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Appender {
    /// Whether the file has selected the database yet.
    selected: bool,
}

impl Appender {
    /// What to append for these effects. Only replicas are told what was published.
    pub fn append(&mut self, effects: &Effects, now_ms: u64) -> Vec<u8> {
        if effects.0.iter().all(|effect| effect.published().is_some()) {
            return Vec::new();
        }
        let select = (!self.selected).then(|| Request::words("SELECT 0"));
        self.selected = true;
        let mut told = effects.requests(now_ms);
        told.retain(|request| !request.arguments()[0].eq_ignore_ascii_case(b"PUBLISH"));
        select.into_iter().chain(told).flat_map(|r| r.to_resp()).collect()
    }
}

/// The file cannot be loaded: there is no command at this position. (A file that ends within a command
/// is not damaged: a crash can leave it so.)
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damaged {
    pub at: usize,
}

/// The effects in a file, and where its last complete command or transaction ends: Redis cuts off the
/// rest.
pub fn read(file: &[u8]) -> Result<(Vec<Effects>, usize), Damaged> {
    let (mut told, mut whole) = (Vec::new(), 0);
    let mut transaction: Option<Effects> = None;
    let mut at = 0;
    while let Some((words, length)) = command(&file[at..]).map_err(|_| Damaged { at })? {
        let name = words.first().map(|name| name.to_ascii_uppercase());
        match (name.as_deref(), &mut transaction) {
            (Some(b"MULTI"), None) => transaction = Some(Effects::default()),
            (Some(b"EXEC"), Some(_)) => told.extend(transaction.take()),
            (None | Some(b"MULTI" | b"EXEC"), _) => return Err(Damaged { at }),
            (Some(b"SELECT"), _) => {}
            (Some(_), Some(effects)) => effects.0.push(Effect::verbatim(&words)),
            (Some(_), None) => told.push(Effects(vec![Effect::verbatim(&words)])),
        }
        at += length;
        if transaction.is_none() {
            whole = at;
        }
    }
    Ok((told, whole))
}

/// The keyspace of a server that starts with this file. Keys that have expired meanwhile are still
/// there, until somebody looks them up.
pub fn load(file: &[u8], deadlines: &mut dyn Deadlines) -> Result<Keyspace, Damaged> {
    let mut keyspace = Keyspace::default();
    for effects in read(file)?.0 {
        keyspace.replay(deadlines, &effects);
    }
    Ok(keyspace)
}

/// The first command and its length; `None` if the bytes end within it. A request has the form of a
/// reply that is an array of byte strings.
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
