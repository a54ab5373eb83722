//! Numbers as memcached reads them, with C's `strtoull` and its siblings.

/// Parses an integer. Skips leading white space, and ignores everything from the next white space or NUL on.
pub(super) fn number(text: &[u8]) -> Option<i128> {
    let text = text.trim_ascii_start();
    let end = text.iter().position(|byte| byte.is_ascii_whitespace() || *byte == 0);
    std::str::from_utf8(&text[..end.unwrap_or(text.len())]).ok()?.parse().ok()
}

pub(super) fn unsigned(number: i128) -> Option<u64> {
    u64::try_from(number).ok()
}

/// Truncates `number` to its low 32 bits, or returns `None` if it does not fit in a `u64`.
pub(super) fn unsigned_32(number: i128) -> Option<u32> {
    Some(unsigned(number)? as u32)
}

/// Truncates `number` to its low 32 bits, or returns `None` if it does not fit in an `i64`.
pub(super) fn signed_32(number: i128) -> Option<i32> {
    Some(i64::try_from(number).ok()? as i32)
}
