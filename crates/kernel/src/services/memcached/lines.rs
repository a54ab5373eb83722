//! The text that requests and replies consist of.

use std::fmt;

use super::Bytes;

pub(super) struct Lines(pub(super) Vec<Bytes>);

impl Lines {
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        self.0.iter().flat_map(|line| [line, &b"\r\n"[..]].concat()).collect()
    }
}

/// Prints the lines as one line, separated by spaces.
impl fmt::Display for Lines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&String::from_utf8_lossy(&line(&self.0)))
    }
}

pub(super) fn line(words: &[Bytes]) -> Bytes {
    let words: Vec<&[u8]> = words.iter().map(|word| &**word).collect();
    words.join(&b' ').into()
}
