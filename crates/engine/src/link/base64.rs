//! URL-safe Base64 (RFC 4648, section 5), without padding.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Decoded {
    pub(super) bytes: Vec<u8>,
    /// Whether bits are left over. Then the text was cut off or changed.
    pub(super) has_rest: bool,
}

pub(super) fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes a text that may be truncated anywhere. Returns `None` if it contains invalid characters.
pub(super) fn decode(text: &str) -> Option<Decoded> {
    // A truncated link must still give its first bytes, which say how long it was. `A` is six zero bits.
    let whole_groups = format!("{text}{}", "A".repeat(text.len().next_multiple_of(4) - text.len()));
    let mut bytes = URL_SAFE_NO_PAD.decode(whole_groups).ok()?;
    bytes.truncate(text.len() * 3 / 4);
    Some(Decoded { has_rest: encode(&bytes) != text, bytes })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_examples_of_the_standard() {
        for (bytes, text) in
            [("", ""), ("f", "Zg"), ("fo", "Zm8"), ("foo", "Zm9v"), ("foob", "Zm9vYg")]
        {
            assert_eq!(encode(bytes.as_bytes()), text);
            let decoded = Decoded { bytes: bytes.into(), has_rest: false };
            assert_eq!(decode(text), Some(decoded));
        }
        assert_eq!(encode(&[0xfb, 0xff]), "-_8");
        assert_eq!(decode("Zg=="), None);
        assert_eq!(decode("Zh").map(|decoded| decoded.has_rest), Some(true));
    }
}
