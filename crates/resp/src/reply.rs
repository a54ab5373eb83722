//! Replies.

use std::fmt;

use super::bytes::Bytes;

/// A reply in RESP2, Redis's wire format.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    /// A short fixed word, such as `OK`.
    Status(Bytes),
    /// An error message. Its first word is the error code, usually `ERR`.
    Error(Bytes),
    Integer(i64),
    /// A byte string, or nil if `None`.
    Bulk(Option<Bytes>),
    Array(Vec<Reply>),
    /// Nil in place of an array.
    NoArray,
}

impl Reply {
    pub const NIL: Self = Self::Bulk(None);

    pub fn ok() -> Self {
        Self::Status("OK".into())
    }

    pub fn bulk(value: impl Into<Bytes>) -> Self {
        Self::Bulk(Some(value.into()))
    }

    /// Creates an error reply with the code `ERR`.
    pub fn error(text: impl AsRef<[u8]>) -> Self {
        Self::Error([b"ERR ", &one_line(text.as_ref())[..]].concat().into())
    }

    /// Returns the bytes if the reply is a bulk string other than nil.
    pub fn as_bulk(&self) -> Option<&Bytes> {
        if let Self::Bulk(value) = self { value.as_ref() } else { None }
    }

    /// Makes an array of bulk strings, such as the words of a command.
    pub fn texts(all: &[Bytes]) -> Self {
        Self::Array(all.iter().cloned().map(Self::bulk).collect())
    }

    pub fn is_error(&self) -> bool {
        matches!(self, Self::Error(_))
    }

    /// Returns the message of the first *gap* in this reply or in a nested one. A gap is an error that reports a
    /// feature that is not modelled, or a limit of Faultline's own. It aborts a script, which cannot catch it.
    pub fn gap(&self) -> Option<String> {
        match self {
            // Real Redis errors do not contain the word "Faultline".
            Self::Error(text) => {
                let text = String::from_utf8_lossy(text.strip_prefix(b"ERR ")?);
                text.contains("Faultline").then(|| format!("in Redis, {text}"))
            }
            Self::Array(items) => items.iter().find_map(Self::gap),
            _ => None,
        }
    }

    pub fn count(count: usize) -> Self {
        Self::Integer(i64::try_from(count).unwrap_or(i64::MAX))
    }

    pub fn wrong_type() -> Self {
        Self::Error("WRONGTYPE Operation against a key holding the wrong kind of value".into())
    }

    pub fn syntax_error() -> Self {
        Self::error("syntax error")
    }

    pub fn not_an_integer() -> Self {
        Self::error("value is not an integer or out of range")
    }

    pub fn invalid_expire_time(command: &str) -> Self {
        Self::error(format!("invalid expire time in '{command}' command"))
    }

    pub fn wrong_arity(command: &str) -> Self {
        Self::error(format!("wrong number of arguments for '{command}' command"))
    }

    /// Creates the error for a write to a replica.
    pub fn read_only() -> Self {
        Self::Error("READONLY You can't write against a read only replica.".into())
    }

    /// Creates the error for a feature of Redis that this model lacks. `gap` recognises it.
    pub fn not_modelled(what: &str) -> Self {
        Self::error(format!("'{what}' is not modelled by Faultline"))
    }

    /// Creates the error for exceeding a limit that Faultline has and Redis does not. `gap` recognises it.
    pub fn too_much(what: &str) -> Self {
        Self::error(format!("{what}, which is more than Faultline allows"))
    }

    fn write_indented(&self, f: &mut fmt::Formatter<'_>, indent: usize) -> fmt::Result {
        match self {
            Self::Status(text) => f.write_str(&String::from_utf8_lossy(text)),
            Self::Error(text) => write!(f, "(error) {}", String::from_utf8_lossy(text)),
            Self::Integer(number) => write!(f, "(integer) {number}"),
            Self::Bulk(None) | Self::NoArray => f.write_str("(nil)"),
            Self::Bulk(Some(value)) => value.write_quoted(f),
            Self::Array(items) if items.is_empty() => f.write_str("(empty array)"),
            Self::Array(items) => write_items(f, items, indent),
        }
    }
}

/// Trims line breaks from both ends of `text` and replaces the others with spaces, as Redis does. A line break would
/// end the reply on the wire.
pub fn one_line(text: &[u8]) -> Bytes {
    let is_break = |byte: &u8| matches!(byte, b'\r' | b'\n');
    let start = text.iter().position(|byte| !is_break(byte)).unwrap_or(text.len());
    let end = text.iter().rposition(|byte| !is_break(byte)).map_or(start, |last| last + 1);
    let line = text[start..end].iter().map(|byte| if is_break(byte) { b' ' } else { *byte });
    line.collect::<Vec<u8>>().into()
}

fn write_items(f: &mut fmt::Formatter<'_>, items: &[Reply], indent: usize) -> fmt::Result {
    let width = items.len().to_string().len();
    for (index, item) in items.iter().enumerate() {
        if index > 0 {
            write!(f, "\n{:indent$}", "")?;
        }
        write!(f, "{:>width$}) ", index + 1)?;
        item.write_indented(f, indent + width + 2)?;
    }
    Ok(())
}

/// Prints the reply as redis-cli does: `OK`, `(nil)`, `(integer) 1`, `"value"`, `(error) ERR ...`.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write_indented(f, 0)
    }
}

impl Reply {
    pub fn to_resp(&self) -> Vec<u8> {
        let mut out = Vec::new();
        self.write_resp(&mut out);
        out
    }

    fn write_resp(&self, out: &mut Vec<u8>) {
        match self {
            Self::Status(text) => out.extend_from_slice(&[b"+", &**text, b"\r\n"].concat()),
            Self::Error(text) => out.extend_from_slice(&[b"-", &**text, b"\r\n"].concat()),
            Self::Integer(number) => out.extend_from_slice(format!(":{number}\r\n").as_bytes()),
            Self::Bulk(None) => out.extend_from_slice(b"$-1\r\n"),
            Self::Bulk(Some(value)) => write_bulk(out, value),
            Self::NoArray => out.extend_from_slice(b"*-1\r\n"),
            Self::Array(items) => {
                out.extend_from_slice(format!("*{}\r\n", items.len()).as_bytes());
                items.iter().for_each(|item| item.write_resp(out));
            }
        }
    }
}

fn write_bulk(out: &mut Vec<u8>, bytes: &[u8]) {
    out.extend_from_slice(format!("${}\r\n", bytes.len()).as_bytes());
    out.extend_from_slice(bytes);
    out.extend_from_slice(b"\r\n");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replies_print_as_redis_cli_shows_them() {
        assert_eq!(Reply::ok().to_string(), "OK");
        assert_eq!(Reply::NIL.to_string(), "(nil)");
        assert_eq!(Reply::Integer(1).to_string(), "(integer) 1");
        assert_eq!(Reply::bulk("a \"b\"").to_string(), r#""a \"b\"""#);
        assert_eq!(Reply::syntax_error().to_string(), "(error) ERR syntax error");
        let nested =
            Reply::Array(vec![Reply::Integer(7), Reply::Array(vec![Reply::ok(), Reply::NIL])]);
        assert_eq!(nested.to_string(), "1) (integer) 7\n2) 1) OK\n   2) (nil)");
        assert_eq!(Reply::Array(Vec::new()).to_string(), "(empty array)");
    }

    #[test]
    fn errors_never_contain_a_line_break() {
        assert_eq!(Reply::error("\r\na\r\nb\n"), Reply::Error("ERR a  b".into()));
        assert_eq!(Reply::error("\r\n"), Reply::Error("ERR ".into()));
    }
}
