//! A client's connection: bytes in, bytes out.

use super::parse::{DataBlock, Stop, parse};
use super::{Cache, Deadlines};

/// The maximum length of an unfinished line, in bytes, beyond which the connection closes. `get` and `gets` have the
/// higher limit `MOST_KEYS_BYTES`.
const LONGEST_LINE: usize = 2048;
const MOST_KEYS_BYTES: usize = 1 << 20;

#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Connection {
    unread: Vec<u8>,
    /// The number of bytes still to discard from the last request's value, which was already read or was rejected.
    to_skip: usize,
    closed: bool,
}

impl Connection {
    /// Answers every request that has arrived completely.
    pub fn receive(
        &mut self,
        bytes: &[u8],
        cache: &mut Cache,
        deadlines: &mut dyn Deadlines,
    ) -> Vec<u8> {
        self.unread.extend_from_slice(bytes);
        let (mut output, mut read) = (Vec::new(), 0);
        while !self.closed {
            let skipped = self.to_skip.min(self.unread.len() - read);
            self.to_skip -= skipped;
            read += skipped;
            let unread = &self.unread[read..];
            let Some(end) = unread.iter().position(|byte| *byte == b'\n') else {
                self.closed = is_too_long(unread);
                break;
            };
            let line = &unread[..end];
            let line = if end > 1 { line.strip_suffix(b"\r").unwrap_or(line) } else { line };
            let line = line.split(|byte| *byte == 0).next().unwrap_or_default();
            let words: Vec<&[u8]> =
                line.split(|byte| *byte == b' ').filter(|word| !word.is_empty()).collect();
            let mut data = DataBlock { arrived: &unread[end + 1..], length: 0 };
            let reply = match parse(&words, &mut data) {
                Ok(request) => cache.execute(deadlines, &request).to_bytes(),
                Err(Stop::Incomplete) => break,
                Err(Stop::Close) => {
                    self.closed = true;
                    break;
                }
                Err(Stop::Answer(answer)) => format!("{answer}\r\n").into_bytes(),
                Err(Stop::TooLarge(key)) => {
                    key.into_iter().for_each(|key| cache.forget(deadlines, &key));
                    b"SERVER_ERROR object too large for cache\r\n".to_vec()
                }
            };
            if !(is_quiet(&words) && reply != b"ERROR\r\n") {
                output.extend(reply);
            }
            read += end + 1;
            self.to_skip = data.length;
        }
        self.unread.drain(..read);
        output
    }

    pub fn is_closed(&self) -> bool {
        self.closed
    }
}

fn is_too_long(line: &[u8]) -> bool {
    let asks_for_keys = line.starts_with(b"get ") || line.starts_with(b"gets ");
    line.len() > if asks_for_keys { MOST_KEYS_BYTES } else { LONGEST_LINE }
}

/// Returns whether `words` is a classic write command with `noreply`, which suppresses even its errors.
fn is_quiet(words: &[&[u8]]) -> bool {
    let never = [&b"get"[..], b"gets", b"mg", b"ms", b"md"];
    words.len() > 2 && words.ends_with(&[b"noreply"]) && !never.contains(&words[0])
}
