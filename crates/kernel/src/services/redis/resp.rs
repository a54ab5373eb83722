//! RESP2, Redis's wire format (<https://redis.io/docs/latest/develop/reference/protocol-spec/>).
//!
//! [`RequestParser`] is the server's side: it takes bytes in chunks of any size and returns requests, or Redis's error
//! for invalid input. [`parse_reply`] is the client's side. Neither allocates memory for data that has not arrived, so
//! a short message cannot cause a large allocation.
//!
//! Redis allows 512 MB per argument and 2^31 arguments. Our limits are [`MAX_BULK`], the lowest that
//! Redis can be configured to (`proto-max-bulk-len`), and `MAX_REQUEST`. The errors are the same.

use std::fmt;

use faultline_resp::{Bytes, Reply};

use super::inline;
use super::integer::parse_integer;
use super::request::Request;

/// The longest argument, in bytes.
pub const MAX_BULK: usize = 1 << 20;
/// The largest request: the length of its arguments, plus [`ARGUMENT_OVERHEAD`] for each. Redis closes
/// a connection that exceeds its own limit (`client-query-buffer-limit`) without an answer.
pub(crate) const MAX_REQUEST: usize = 16 << 20;
/// The approximate memory that an argument uses in addition to its content, in bytes.
pub(crate) const ARGUMENT_OVERHEAD: usize = 64;
/// The longest inline command or length line.
const MAX_LINE: usize = 64 * 1024;
const MAX_DEPTH: usize = 16;

/// The error for input that is not a valid request. The connection must then be closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtocolError {
    /// The number of arguments is invalid or too large.
    InvalidMultibulkLength,
    /// The length of an argument is invalid or too large.
    InvalidBulkLength,
    /// An argument begins with this byte instead of `$`.
    ExpectedBulk(u8),
    /// The line with the number of arguments is too long.
    TooBigMultibulkCount,
    /// The line with the length of an argument is too long.
    TooBigBulkCount,
    /// An inline command is too long.
    TooBigInlineRequest,
    /// Quotes in an inline command do not balance.
    UnbalancedQuotes,
    /// The request exceeds `MAX_REQUEST`.
    TooBigRequest,
}

impl ProtocolError {
    /// Returns the error reply to send before closing the connection.
    pub fn reply(self) -> Reply {
        Reply::error(self.text())
    }

    /// Returns the error message as bytes, because it may quote a byte that is not valid UTF-8.
    fn text(self) -> Vec<u8> {
        let reason: &[u8] = match self {
            Self::InvalidMultibulkLength => b"invalid multibulk length",
            Self::InvalidBulkLength => b"invalid bulk length",
            Self::ExpectedBulk(byte) => &[b"expected '$', got '", &[byte][..], b"'"].concat(),
            Self::TooBigMultibulkCount => b"too big mbulk count string",
            Self::TooBigBulkCount => b"too big bulk count string",
            Self::TooBigInlineRequest => b"too big inline request",
            Self::UnbalancedQuotes => b"unbalanced quotes in request",
            Self::TooBigRequest => b"too big request",
        };
        [b"Protocol error: ", reason].concat()
    }
}

impl fmt::Display for ProtocolError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&String::from_utf8_lossy(&self.text()))
    }
}

impl std::error::Error for ProtocolError {}

#[derive(Clone, Debug, Default)]
pub struct RequestParser {
    buffer: Vec<u8>,
    /// The start of the unread bytes.
    start: usize,
    multibulk: Option<Multibulk>,
    failure: Option<ProtocolError>,
}

/// A request with arguments still to come.
#[derive(Clone, Debug)]
struct Multibulk {
    missing: usize,
    arguments: Vec<Bytes>,
    /// The length of the current argument, once known.
    length: Option<usize>,
    size: usize,
}

impl RequestParser {
    pub fn feed(&mut self, bytes: &[u8]) {
        self.buffer.drain(..self.start);
        self.start = 0;
        self.buffer.extend_from_slice(bytes);
    }

    /// Returns the next request, or `None` if more bytes are needed. After an error, every call returns that error.
    pub fn next_request(&mut self) -> Result<Option<Request>, ProtocolError> {
        if let Some(failure) = self.failure {
            return Err(failure);
        }
        let found = self.find_request();
        self.failure = found.as_ref().err().copied();
        found
    }

    fn find_request(&mut self) -> Result<Option<Request>, ProtocolError> {
        loop {
            let complete = match (&self.multibulk, self.unread().first()) {
                (Some(_), _) => self.read_arguments()?,
                (None, None) => None,
                (None, Some(b'*')) => match self.read_argument_count()? {
                    true => continue,
                    false => None,
                },
                (None, Some(_)) => self.read_inline()?,
            };
            match complete {
                // Redis ignores empty requests.
                Some(arguments) if arguments.is_empty() => {}
                complete => return Ok(complete.map(Request::new)),
            }
        }
    }

    fn unread(&self) -> &[u8] {
        &self.buffer[self.start..]
    }

    fn read_inline(&mut self) -> Result<Option<Vec<Bytes>>, ProtocolError> {
        let unread = self.unread();
        let Some(length) = find(b'\n', unread) else {
            return wait_unless_too_long(unread, ProtocolError::TooBigInlineRequest);
        };
        let line = &unread[..length];
        let words = inline::split(line.strip_suffix(b"\r").unwrap_or(line));
        self.start += length + 1;
        words.map(Some).ok_or(ProtocolError::UnbalancedQuotes)
    }

    /// Reads `*count`. Returns whether the line was complete.
    fn read_argument_count(&mut self) -> Result<bool, ProtocolError> {
        let Some(line) = self.read_length_line(ProtocolError::TooBigMultibulkCount)? else {
            return Ok(false);
        };
        let count = parse_integer(&line[1..])
            .filter(|count| *count <= i64::from(i32::MAX))
            .ok_or(ProtocolError::InvalidMultibulkLength)?;
        // A negative count is an empty request.
        let missing = usize::try_from(count).unwrap_or(0);
        self.multibulk = Some(Multibulk { missing, arguments: Vec::new(), length: None, size: 0 });
        Ok(true)
    }

    fn read_arguments(&mut self) -> Result<Option<Vec<Bytes>>, ProtocolError> {
        while let Some(length) = self.next_argument_length()? {
            let Some(argument) =
                self.unread().get(..length + 2).map(|bytes| Bytes::from(&bytes[..length]))
            else {
                return Ok(None);
            };
            // Like Redis, this ignores the two bytes after an argument.
            self.start += length + 2;
            let Some(multibulk) = &mut self.multibulk else {
                return Ok(None);
            };
            multibulk.arguments.push(argument);
            multibulk.missing -= 1;
            multibulk.length = None;
        }
        let is_complete = self.multibulk.as_ref().is_some_and(|multibulk| multibulk.missing == 0);
        let complete = if is_complete { self.multibulk.take() } else { None };
        Ok(complete.map(|multibulk| multibulk.arguments))
    }

    /// Returns the length of the current argument, or `None` if no argument is left or its length has not arrived.
    fn next_argument_length(&mut self) -> Result<Option<usize>, ProtocolError> {
        match &self.multibulk {
            Some(Multibulk { length: Some(length), .. }) => return Ok(Some(*length)),
            Some(Multibulk { missing: 1.., .. }) => {}
            _ => return Ok(None),
        }
        let Some(line) = self.read_length_line(ProtocolError::TooBigBulkCount)? else {
            return Ok(None);
        };
        let first = line.first().copied().unwrap_or(b'\r');
        if first != b'$' {
            return Err(ProtocolError::ExpectedBulk(first));
        }
        let length = parse_integer(&line[1..])
            .and_then(|length| usize::try_from(length).ok())
            .filter(|length| *length <= MAX_BULK)
            .ok_or(ProtocolError::InvalidBulkLength)?;
        self.announce(length)
    }

    fn announce(&mut self, length: usize) -> Result<Option<usize>, ProtocolError> {
        let Some(multibulk) = &mut self.multibulk else {
            return Ok(None);
        };
        multibulk.size += length + ARGUMENT_OVERHEAD;
        if multibulk.size > MAX_REQUEST {
            return Err(ProtocolError::TooBigRequest);
        }
        multibulk.length = Some(length);
        Ok(multibulk.length)
    }

    /// Takes a line that ends with a carriage return and any other byte, as Redis does for lengths.
    fn read_length_line(
        &mut self,
        too_big: ProtocolError,
    ) -> Result<Option<Vec<u8>>, ProtocolError> {
        let unread = self.unread();
        let Some(length) = find(b'\r', unread) else {
            return wait_unless_too_long(unread, too_big);
        };
        if unread.len() < length + 2 {
            return Ok(None);
        }
        let line = unread[..length].to_vec();
        self.start += length + 2;
        Ok(Some(line))
    }
}

/// Returns the index of `end`, or `None` if it is missing or a NUL comes first, because Redis uses C's `strchr`.
fn find(end: u8, bytes: &[u8]) -> Option<usize> {
    bytes.iter().position(|&byte| byte == end || byte == 0).filter(|&at| bytes[at] == end)
}

fn wait_unless_too_long<T>(
    unread: &[u8],
    error: ProtocolError,
) -> Result<Option<T>, ProtocolError> {
    if unread.len() > MAX_LINE { Err(error) } else { Ok(None) }
}

impl Request {
    pub fn to_resp(&self) -> Vec<u8> {
        Reply::texts(self.arguments()).to_resp()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidReply;

impl fmt::Display for InvalidReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("not a RESP2 reply")
    }
}

impl std::error::Error for InvalidReply {}

/// Returns the first reply in `bytes` and its encoded length, or `None` if it is incomplete.
pub fn parse_reply(bytes: &[u8]) -> Result<Option<(Reply, usize)>, InvalidReply> {
    let mut rest = bytes;
    let reply = take_reply(&mut rest, MAX_DEPTH)?;
    Ok(reply.map(|reply| (reply, bytes.len() - rest.len())))
}

fn take_reply(rest: &mut &[u8], depth: usize) -> Result<Option<Reply>, InvalidReply> {
    let Some(end) = rest.windows(2).position(|pair| pair == b"\r\n") else {
        return Ok(None);
    };
    let (line, after) = (&rest[..end], &rest[end + 2..]);
    let (kind, text) = line.split_first().ok_or(InvalidReply)?;
    *rest = after;
    let number = || parse_integer(text).ok_or(InvalidReply);
    match kind {
        b'+' => Ok(Some(Reply::Status(text.into()))),
        b'-' => Ok(Some(Reply::Error(text.into()))),
        b':' => Ok(Some(Reply::Integer(number()?))),
        b'$' if number()? == -1 => Ok(Some(Reply::NIL)),
        b'*' if number()? == -1 => Ok(Some(Reply::NoArray)),
        b'$' => take_bulk(rest, usize::try_from(number()?).map_err(|_| InvalidReply)?),
        b'*' => take_array(rest, number()?, depth),
        _ => Err(InvalidReply),
    }
}

fn take_bulk(rest: &mut &[u8], length: usize) -> Result<Option<Reply>, InvalidReply> {
    let end = length.checked_add(2).ok_or(InvalidReply)?;
    let Some((bulk, after)) = rest.split_at_checked(end) else {
        return Ok(None);
    };
    *rest = after;
    let value = bulk.strip_suffix(b"\r\n").ok_or(InvalidReply)?;
    Ok(Some(Reply::bulk(value)))
}

fn take_array(rest: &mut &[u8], length: i64, depth: usize) -> Result<Option<Reply>, InvalidReply> {
    if length < 0 {
        return Err(InvalidReply);
    }
    let depth = depth.checked_sub(1).ok_or(InvalidReply)?;
    // No capacity reserved: an array may announce more items than will come.
    let mut items = Vec::new();
    for _ in 0..length {
        match take_reply(rest, depth)? {
            Some(item) => items.push(item),
            None => return Ok(None),
        }
    }
    Ok(Some(Reply::Array(items)))
}
