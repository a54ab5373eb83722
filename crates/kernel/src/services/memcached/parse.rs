//! Parses memcached's text protocol, with the same error messages and the same precedence among them.

use super::number::{number, signed_32, unsigned, unsigned_32};
use super::{Bytes, Content, Flag, Key, Request};

const LONGEST_KEY: usize = 250;
/// The maximum size of a value, in bytes. It approximates memcached's default of 1 MB, which includes key and metadata.
const LONGEST_VALUE: usize = (1 << 20) - 512;
/// The maximum number of words in a meta command, including its name.
const MOST_WORDS: usize = 19;

const BAD_FORMAT: &str = "CLIENT_ERROR bad command line format";
const BAD_TOKEN: &str = "CLIENT_ERROR bad token in command line format";
const DELETE_USAGE: &str = "CLIENT_ERROR bad command line format.  Usage: delete <key> [noreply]";

const COMMANDS_NOT_MODELLED: &str = " append cache_memlimit flush_all gat gats lru lru_crawler ma \
    me mn prepend replace slabs stats verbosity watch ";
const FLAGS_NOT_MODELLED: &[u8] = b"bhklqsuDJLMOP";

/// The reason why parsing produced no request to execute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Stop {
    /// The value has not arrived yet.
    Incomplete,
    Answer(String),
    /// The value is too large. If a key is given, its item must be removed, because the old value is now out of date.
    TooLarge(Option<Key>),
    Close,
}

pub(super) type Parsed<T> = Result<T, Stop>;
type Word<'a> = &'a [u8];

fn refuse<T>(error: &str) -> Parsed<T> {
    Err(Stop::Answer(error.to_owned()))
}

fn not_modelled<T>(what: &[u8]) -> Parsed<T> {
    let what = String::from_utf8_lossy(what);
    Err(Stop::Answer(format!("SERVER_ERROR '{what}' is not modelled by Faultline")))
}

/// The input that follows a command line, where a storage command has its value.
pub(super) struct DataBlock<'a> {
    pub(super) arrived: &'a [u8],
    /// The number of bytes that belong to the request, including those that have not arrived yet.
    pub(super) length: usize,
}

impl DataBlock<'_> {
    fn value(&mut self, length: usize, key_to_forget: Option<&Key>) -> Parsed<Bytes> {
        self.length = length + 2;
        if length > LONGEST_VALUE {
            return Err(Stop::TooLarge(key_to_forget.cloned()));
        }
        let block = self.arrived.get(..self.length).ok_or(Stop::Incomplete)?;
        match block.strip_suffix(b"\r\n") {
            Some(value) => Ok(value.into()),
            None => refuse("CLIENT_ERROR bad data chunk"),
        }
    }
}

pub(super) fn parse(words: &[Word], data: &mut DataBlock) -> Parsed<Request> {
    let [name, operands @ ..] = words else { return refuse("ERROR") };
    match (*name, operands.len()) {
        (b"get", 1..) => Ok(Request::Get(keys(operands)?)),
        (b"gets", 1..) => Ok(Request::Gets(keys(operands)?)),
        (b"set" | b"add", 4 | 5) | (b"cas", 5 | 6) => store(name, operands, data),
        (b"delete", 1..=3) => delete(operands),
        (b"incr", 2 | 3) => Ok(Request::Incr(key(operands[0])?, delta(operands[1])?)),
        (b"decr", 2 | 3) => Ok(Request::Decr(key(operands[0])?, delta(operands[1])?)),
        (b"touch", 2 | 3) => {
            let (key, exptime) = (key(operands[0])?, number(operands[1]).and_then(signed_32));
            exptime.map_or_else(
                || refuse("CLIENT_ERROR invalid exptime argument"),
                |exptime| Ok(Request::Touch(key, exptime)),
            )
        }
        (b"mg", 1..) => meta_get(operands),
        (b"ms", 1..) => meta_set(operands, data),
        (b"md", 1..) => meta_delete(operands),
        (b"version", _) => refuse("VERSION 1.6.18"),
        (b"quit", _) => Err(Stop::Close),
        _ if is_one_of(name, COMMANDS_NOT_MODELLED) => not_modelled(name),
        // memcached hangs up on browsers that were tricked into talking to it.
        _ if operands.last().is_some_and(|last| last.starts_with(b"HTTP/")) => Err(Stop::Close),
        _ => refuse("ERROR"),
    }
}

fn is_one_of(name: Word, names: &str) -> bool {
    names.split(' ').any(|known| !known.is_empty() && known.as_bytes() == name)
}

fn key(word: Word) -> Parsed<Key> {
    if word.len() > LONGEST_KEY { refuse(BAD_FORMAT) } else { Ok(word.into()) }
}

fn keys(words: &[Word]) -> Parsed<Vec<Key>> {
    words.iter().map(|word| key(word)).collect()
}

fn delta(word: Word) -> Parsed<u64> {
    let delta = number(word).and_then(unsigned);
    delta.map_or_else(|| refuse("CLIENT_ERROR invalid numeric delta argument"), Ok)
}

fn length(word: Word) -> Parsed<usize> {
    let length = number(word).and_then(signed_32).filter(|length| *length <= i32::MAX - 2);
    let length = length.and_then(|length| usize::try_from(length).ok());
    length.map_or_else(|| refuse(BAD_FORMAT), Ok)
}

/// Parses `set` or `add` with `key flags exptime length`, or `cas`, which also takes the expected `cas` number.
fn store(name: Word, operands: &[Word], data: &mut DataBlock) -> Parsed<Request> {
    let bad = || Stop::Answer(BAD_FORMAT.to_owned());
    let key = key(operands[0])?;
    let client_flags = number(operands[1]).and_then(unsigned_32).ok_or_else(bad)?;
    let exptime = number(operands[2]).and_then(signed_32).ok_or_else(bad)?;
    let length = length(operands[3])?;
    let mut content = |key_to_forget: Option<&Key>| {
        Ok(Content { value: data.value(length, key_to_forget)?, client_flags, exptime })
    };
    Ok(match name {
        b"cas" => {
            let cas = number(operands[4]).and_then(unsigned).ok_or_else(bad)?;
            let content = content(None)?;
            Request::Cas(key, content, cas)
        }
        b"add" => Request::Add(key, content(None)?),
        _ => {
            let content = content(Some(&key))?;
            Request::Set(key, content)
        }
    })
}

/// Parses `delete`. Old versions of memcached took a time after the key, so a 0 is still accepted there.
fn delete(operands: &[Word]) -> Parsed<Request> {
    match operands[1..] {
        [] | [b"0"] | [b"noreply"] | [b"0", b"noreply"] => Ok(Request::Delete(key(operands[0])?)),
        _ => refuse(DELETE_USAGE),
    }
}

fn meta_get(operands: &[Word]) -> Parsed<Request> {
    let key = key(operands[0])?;
    if operands.len() >= MOST_WORDS {
        return refuse("CLIENT_ERROR options flags are too long");
    }
    Ok(Request::MetaGet(key, flags(&operands[1..])?))
}

/// Parses `ms`. If a flag is invalid, the value that follows is skipped.
fn meta_set(operands: &[Word], data: &mut DataBlock) -> Parsed<Request> {
    let key = key(operands[0])?;
    let length_at = operands.get(1).map_or_else(|| refuse(BAD_FORMAT), Ok)?;
    if operands.len() >= MOST_WORDS {
        return refuse("CLIENT_ERROR options flags too long");
    }
    let length = length(length_at)?;
    data.length = length + 2;
    let flags = flags(&operands[2..])?;
    if flags.contains(&Flag::Cas) {
        return not_modelled(b"ms c");
    }
    let value = data.value(length, Some(&key))?;
    Ok(Request::MetaSet(key, value, flags))
}

fn meta_delete(operands: &[Word]) -> Parsed<Request> {
    let key = key(operands[0])?;
    if operands.len() >= MOST_WORDS {
        return refuse("CLIENT_ERROR options flags too long");
    }
    match flags(&operands[1..]) {
        Err(Stop::Answer(error)) if error.starts_with("CLIENT") => {
            refuse("CLIENT_ERROR invalid or duplicate flag")
        }
        flags => Ok(Request::MetaDelete(key, flags?)),
    }
}

fn flags(words: &[Word]) -> Parsed<Vec<Flag>> {
    let mut flags = Vec::new();
    let mut error = None;
    for (nth, word) in words.iter().enumerate() {
        let letter = word[0];
        if letter >= 127 || words[..nth].iter().any(|earlier| earlier[0] == letter) {
            return refuse("CLIENT_ERROR duplicate flag");
        }
        let number = number(&word[1..]);
        let flag = match letter {
            b'v' => Some(Flag::Value),
            b'c' => Some(Flag::Cas),
            b'f' => Some(Flag::ClientFlags),
            b't' => Some(Flag::Ttl),
            b'I' => Some(Flag::Invalidate),
            b'N' => number.and_then(signed_32).map(Flag::Vivify),
            b'R' => number.and_then(signed_32).map(Flag::Recache),
            b'T' => number.and_then(signed_32).map(Flag::Exptime),
            b'F' => number.and_then(unsigned_32).map(Flag::SetClientFlags),
            b'C' => number.and_then(unsigned).map(Flag::IfCas),
            _ if FLAGS_NOT_MODELLED.contains(&letter) => return not_modelled(&[letter]),
            _ => return refuse("CLIENT_ERROR invalid flag"),
        };
        match flag {
            Some(flag) => flags.push(flag),
            None if letter == b'F' => error = error.or(Some(BAD_FORMAT)),
            None => error = Some(BAD_TOKEN),
        }
    }
    error.map_or(Ok(flags), refuse)
}
