//! Decides which values a recording may show, and numbers the others.
//!
//! A value is *foreign* unless it is a short number, stands in the source, came from the simulation, or is a word of Redis or
//! the bank. Any foreign value may be a secret.

use std::collections::BTreeSet;

use faultline_kernel::services::redis::modelled_commands;
use faultline_python_calls::{Data, Reply};

use crate::program::http::{PLACEHOLDER, is_bank_word};

/// The options of Redis, usual addresses and content types, and the simulation's own error messages.
const WORDS: &str = "nx|xx|gt|lt|ex|px|exat|pxat|keepttl|left|right|sync|async|ifeq|ifne|ifdeq|ifdne|\
    localhost|127.0.0.1|6379|api.stripe.com|v1|application/json|application/x-www-form-urlencoded|\
    no answer from the bank|[Errno 104] Connection reset by peer";

pub(super) struct Placeholders {
    source: String,
    /// What the simulation has given to the program, such as orders and random tokens.
    given: BTreeSet<String>,
    /// The foreign values so far. Each has the number of its position, from 1.
    pub(super) foreign: Vec<Vec<u8>>,
    /// The foreign values that get no placeholder, or `None` for all of them.
    kept: Option<BTreeSet<Vec<u8>>>,
}

impl Placeholders {
    pub(super) fn new(source: &str, kept: Option<BTreeSet<Vec<u8>>>) -> Placeholders {
        Placeholders { source: source.into(), given: BTreeSet::new(), foreign: Vec::new(), kept }
    }

    /// Hides what is foreign in a value. The parts of a name such as `lock:42` count one by one, so that Lua can join
    /// them.
    pub(super) fn hide(&mut self, value: &[u8]) -> Vec<u8> {
        if is_short_number(value) {
            value.into()
        } else if value.iter().all(|byte| byte.is_ascii_graphic() && !b"\"'\\".contains(byte)) {
            map_pieces(value, b":", |part| self.hide_whole(part))
        } else {
            self.hide_whole(value)
        }
    }

    /// Returns one placeholder for all of `text`, unless it may be shown.
    pub(super) fn hide_whole(&mut self, text: &[u8]) -> Vec<u8> {
        // A value stays foreign even if the simulation gives it out later: equal values must stay equal.
        let at = match self.foreign.iter().position(|known| known == text) {
            Some(at) => at,
            None if str::from_utf8(text).is_ok_and(|text| self.is_public(text)) => {
                return text.into();
            }
            None => {
                self.foreign.push(text.into());
                self.foreign.len() - 1
            }
        };
        if self.is_kept(text) { text.into() } else { format!("{PLACEHOLDER}{}}}", at + 1).into() }
    }

    fn is_kept(&self, value: &[u8]) -> bool {
        self.kept.as_ref().is_none_or(|kept| kept.contains(value))
    }

    fn is_public(&self, text: &str) -> bool {
        let in_source = |text: &str| self.source.contains(text);
        let surrounds = |given: &String| {
            text.split_once(given).is_some_and(|(left, right)| in_source(left) && in_source(right))
        };
        let is_text = |word: &str| word.eq_ignore_ascii_case(text);
        let is_word =
            WORDS.split('|').any(is_text) || modelled_commands().any(is_text) || is_bank_word(text);
        !text.contains(PLACEHOLDER)
            && (is_word || in_source(text.trim()) || self.given.iter().any(surrounds))
    }

    /// Turns a reply of the simulation into the one that the real program gets.
    pub(super) fn reveal(&mut self, reply: &Reply) -> Reply {
        match reply {
            Reply::Value(data) => Reply::Value(self.reveal_data(data)),
            Reply::Raise { .. } => reply.clone(),
        }
    }

    fn reveal_data(&mut self, data: &Data) -> Data {
        match data {
            Data::List(items) => {
                Data::List(items.iter().map(|item| self.reveal_data(item)).collect())
            }
            Data::Bytes(bytes) => Data::Bytes(self.reveal_text(bytes)),
            Data::Str(text) => {
                self.given.extend(spellings(text));
                Data::Str(String::from_utf8_lossy(&self.reveal_text(text.as_bytes())).into())
            }
            Data::Int(number) => {
                self.given.insert(number.to_string());
                data.clone()
            }
            _ => data.clone(),
        }
    }

    fn reveal_text(&self, text: &[u8]) -> Vec<u8> {
        let real = |number: &[u8]| {
            let number: usize = str::from_utf8(number).ok()?.parse().ok()?;
            self.foreign.get(number.checked_sub(1)?).filter(|value| !self.is_kept(value))
        };
        map_enclosed(text, &[(PLACEHOLDER, "}")], |[open, number, close], _| {
            real(number).cloned().unwrap_or_else(|| [open, number, close].concat())
        })
    }
}

/// Text with more digits may be a PIN or the number of a card.
fn is_short_number(value: &[u8]) -> bool {
    const MOST_DIGITS: usize = 5;
    value.iter().filter(|byte| byte.is_ascii_digit()).count() <= MOST_DIGITS
        && str::from_utf8(value).is_ok_and(|text| {
            text.trim().parse::<f64>().is_ok() && !text.contains(char::is_alphabetic)
        })
}

/// Lists a text and, for a random token, the UUIDs that programs make of it.
fn spellings(text: &str) -> Vec<String> {
    let (32, Ok(bits)) = (text.len(), u128::from_str_radix(text, 16)) else {
        return vec![text.into()];
    };
    let version_4 = format!("{:032x}", bits & !(0xf << 76 | 0b11 << 62) | 4 << 76 | 0b10 << 62);
    let hyphenated =
        |hex: &str| [&hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..]].join("-");
    vec![text.into(), hyphenated(text), hyphenated(&version_4), version_4]
}

/// Rewrites the pieces between any of the `separators`.
pub(super) fn map_pieces(
    text: &[u8],
    separators: &[u8],
    mut rewrite: impl FnMut(&[u8]) -> Vec<u8>,
) -> Vec<u8> {
    let is_separator = |byte: &u8| separators.contains(byte);
    let piece = |piece: &[u8]| {
        let ends = piece.last().is_some_and(is_separator);
        let (piece, separator) = piece.split_at(piece.len() - usize::from(ends));
        [&rewrite(piece), separator].concat()
    };
    text.split_inclusive(is_separator).flat_map(piece).collect()
}

/// Rewrites each stretch between a pair of `marks`. `rewrite` gets the opening mark, the inside and the closing mark,
/// and the text that follows. Between quotes, a backslash escapes.
pub(super) fn map_enclosed(
    mut text: &[u8],
    marks: &[(&str, &str)],
    mut rewrite: impl FnMut([&[u8]; 3], &[u8]) -> Vec<u8>,
) -> Vec<u8> {
    let mut result = Vec::new();
    while let Some((first, rest)) = text.split_first() {
        let Some((open, close)) = marks.iter().find(|(open, _)| text.starts_with(open.as_bytes()))
        else {
            result.push(*first);
            text = rest;
            continue;
        };
        let mut end = open.len();
        while end < text.len() && !text[end..].starts_with(close.as_bytes()) {
            end += if open == close && text[end] == b'\\' { 2 } else { 1 };
        }
        let (end, after) = (end.min(text.len()), (end + close.len()).min(text.len()));
        let stretch = [open.as_bytes(), &text[open.len()..end], &text[end..after]];
        text = &text[after..];
        result.extend(rewrite(stretch, text));
    }
    result
}

/// Changes a string or bytes.
pub(super) fn rewrite(data: &mut Data, change: impl FnOnce(&[u8]) -> Vec<u8>) {
    match data {
        Data::Str(text) => *text = String::from_utf8_lossy(&change(text.as_bytes())).into(),
        Data::Bytes(bytes) => *bytes = change(bytes),
        _ => {}
    }
}
