//! Numbers as memcached reads them, with C's `strtoull` and its siblings.

/// A whole number, perhaps with white space before it, and with white space and anything else after it.
pub(super) fn number(text: &[u8]) -> Option<i128> {
    let text = text.trim_ascii_start();
    let end = text.iter().position(|byte| byte.is_ascii_whitespace() || *byte == 0);
    std::str::from_utf8(&text[..end.unwrap_or(text.len())]).ok()?.parse().ok()
}

pub(super) fn unsigned(number: i128) -> Option<u64> {
    u64::try_from(number).ok()
}

/// Read with 64 bits, of which the lower half is kept.
pub(super) fn unsigned_32(number: i128) -> Option<u32> {
    Some(unsigned(number)? as u32)
}

/// The same with a sign.
pub(super) fn signed_32(number: i128) -> Option<i32> {
    Some(i64::try_from(number).ok()? as i32)
}
