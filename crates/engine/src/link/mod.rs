//! Links: a script packed into the fragment of a URL.
//!
//! ```text
//! run-<base64url, no padding>, of:
//!   4 bytes   the total length, little-endian
//!   2 bytes   a checksum of the length, which tells a truncated link from a changed one
//!   1 byte    the version of this format
//!   1 byte    the length of the next field
//!   n bytes   the version of Faultline that made the link
//!   16 bytes  the fingerprint of the last world, big-endian
//!   n bytes   the script's text, deflated
//!   n bytes   what people can see of the run's end; older links have nothing here, and older versions read past it
//!   8 bytes   a checksum of all before, little-endian: the first 64 bits of XXH3
//! ```
//!
//! The format of the first three fields and of the last never changes, so that a link in a later format can be
//! distinguished from a damaged one.

mod base64;
mod end;

use std::fmt;

use faultline_kernel::Fingerprint;
use faultline_kernel::text::{Lang, Text, fill};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};
use xxhash_rust::xxh3::xxh3_64;

use crate::script::{MOST_BYTES, Script, ScriptErrors};

pub use end::{End, Visible};

pub const PREFIX: &str = "run-";

const FORMAT: u8 = 1;

/// The version of Faultline.
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The maximum length of a link's Base64 text. It fits the largest script, even without compression.
const MOST_CHARACTERS: usize = MOST_BYTES / 2 * 3;

/// The size of the header in bytes: the length, the length's checksum and the format version.
const FRAME: usize = 4 + 2 + 1;
const CHECKSUM: usize = 8;
const FINGERPRINT: usize = 16;

/// The highest compression level.
const EFFORT: u8 = 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    /// The script's text, including comments.
    pub text: String,
    /// The outcome of the run when the link was made.
    pub end: End,
    /// The version of Faultline that made the link.
    pub made_by: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    NotALink,
    Truncated,
    Damaged,
    TooLarge,
    OtherFormat(u8),
}

impl Shared {
    pub fn script(&self) -> Result<Script, ScriptErrors> {
        Script::parse(&self.text)
    }
}

/// Packs a script and the outcome of its run into a URL fragment. The only error is [`LinkError::TooLarge`].
pub fn pack(text: &str, end: &End) -> Result<String, LinkError> {
    if text.len() > MOST_BYTES {
        return Err(LinkError::TooLarge);
    }
    pack_deflated(&compress_to_vec(text.as_bytes(), EFFORT), end)
}

/// Makes a link like [`pack`], from a text that the browser has already compressed.
pub fn pack_deflated(deflated: &[u8], end: &End) -> Result<String, LinkError> {
    let version = VERSION.as_bytes();
    let seen = end.seen.as_ref().map_or_else(Vec::new, Visible::to_bytes);
    let length = FRAME + 1 + version.len() + FINGERPRINT + deflated.len() + seen.len() + CHECKSUM;
    let length = u32::try_from(length).map_err(|_| LinkError::TooLarge)?.to_le_bytes();
    let mut bytes = Vec::new();
    bytes.extend(length);
    bytes.extend(length_checksum(length));
    bytes.push(FORMAT);
    bytes.push(u8::try_from(version.len()).unwrap_or(u8::MAX));
    bytes.extend(version);
    bytes.extend(end.fingerprint.0.to_be_bytes());
    bytes.extend(deflated);
    bytes.extend(seen);
    bytes.extend(xxh3_64(&bytes).to_le_bytes());
    Ok(format!("{PREFIX}{}", base64::encode(&bytes)))
}

/// Wraps a text as deflate without compressing it (RFC 1951, section 3.2.4: stored blocks).
pub fn stored(text: &str) -> Vec<u8> {
    let mut rest = text.as_bytes();
    let mut bytes = Vec::new();
    loop {
        let (block, after) = rest.split_at(rest.len().min(usize::from(u16::MAX)));
        rest = after;
        let length = u16::try_from(block.len()).unwrap_or(u16::MAX);
        bytes.push(u8::from(rest.is_empty()));
        bytes.extend(length.to_le_bytes());
        bytes.extend((!length).to_le_bytes());
        bytes.extend(block);
        if rest.is_empty() {
            return bytes;
        }
    }
}

/// Decodes a link, given as a fragment or as a whole URL.
pub fn unpack(link: &str) -> Result<Shared, LinkError> {
    let link = link.trim();
    let fragment = link.rsplit_once('#').map_or(link, |(_, fragment)| fragment);
    let packed = fragment.strip_prefix(PREFIX).ok_or(LinkError::NotALink)?;
    if packed.len() > MOST_CHARACTERS {
        return Err(LinkError::TooLarge);
    }
    let decoded = base64::decode(packed).ok_or(LinkError::Damaged)?;
    let (format, content) = unframe(&decoded)?;
    if format != FORMAT {
        return Err(LinkError::OtherFormat(format));
    }
    read(content)
}

/// Checks that a link is complete; returns the version of its format, and its content.
fn unframe(decoded: &base64::Decoded) -> Result<(u8, &[u8]), LinkError> {
    let bytes = &decoded.bytes[..];
    let (length, rest) = bytes.split_first_chunk::<4>().ok_or(LinkError::Truncated)?;
    let checksum = rest.first_chunk::<2>().ok_or(LinkError::Truncated)?;
    if *checksum != length_checksum(*length) {
        return Err(LinkError::Damaged);
    }
    let length = u32::from_le_bytes(*length) as usize;
    if bytes.len() < length {
        return Err(LinkError::Truncated);
    }
    if bytes.len() > length || decoded.has_rest {
        return Err(LinkError::Damaged);
    }
    let (framed, checksum) = bytes.split_last_chunk::<CHECKSUM>().ok_or(LinkError::Damaged)?;
    if xxh3_64(framed).to_le_bytes() != *checksum {
        return Err(LinkError::Damaged);
    }
    let content = framed.get(FRAME..).ok_or(LinkError::Damaged)?;
    Ok((framed[FRAME - 1], content))
}

fn read(content: &[u8]) -> Result<Shared, LinkError> {
    let (length, rest) = content.split_first().ok_or(LinkError::Damaged)?;
    let (version, rest) = rest.split_at_checked(usize::from(*length)).ok_or(LinkError::Damaged)?;
    let (fingerprint, deflated) =
        rest.split_first_chunk::<FINGERPRINT>().ok_or(LinkError::Damaged)?;
    let (inflated, rest) = inflate(deflated)?;
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).map_err(|_| LinkError::Damaged);
    let fingerprint = Fingerprint(u128::from_be_bytes(*fingerprint));
    Ok(Shared {
        text: text(inflated)?,
        end: End { fingerprint, seen: Visible::from_bytes(rest) },
        made_by: text(version.to_vec())?,
    })
}

/// Decompresses a deflate stream. Also returns the bytes that follow the stream.
fn inflate(deflated: &[u8]) -> Result<(Vec<u8>, &[u8]), LinkError> {
    let mut bytes = vec![0; MOST_BYTES];
    let flags = TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
    let state = &mut DecompressorOxide::new();
    let (status, read, written) = decompress(state, deflated, &mut bytes, 0, flags);
    match status {
        TINFLStatus::Done => {
            bytes.truncate(written);
            Ok((bytes, deflated.get(read..).unwrap_or_default()))
        }
        TINFLStatus::HasMoreOutput => Err(LinkError::TooLarge),
        _ => Err(LinkError::Damaged),
    }
}

fn length_checksum(length: [u8; 4]) -> [u8; 2] {
    let [first, second, ..] = xxh3_64(&length).to_le_bytes();
    [first, second]
}

impl LinkError {
    /// Describes the error and how to fix it. The English text starts in lower case and has no full stop.
    pub(crate) fn say(&self, lang: Lang) -> String {
        let say = |en, zh, values: &[&str]| fill(Text::new(en, zh).say(lang), values);
        match self {
            LinkError::NotALink => say(
                "this is not a link to a run: it does not contain '#{}'; copy the whole address",
                "这不是运行的链接：这样的链接里有“#{}”。请复制完整的网址。",
                &[PREFIX],
            ),
            LinkError::Truncated => say(
                "the end of the link is missing: copy the whole address, or ask for the script as a file",
                "链接的末尾缺失。请复制完整的网址，或向对方索要脚本。",
                &[],
            ),
            LinkError::Damaged => say(
                "the link is damaged: ask for it again, or for the script as a file",
                "链接内容已损坏。请对方再发一次，或索要脚本。",
                &[],
            ),
            LinkError::TooLarge => say(
                "the script is larger than {} KiB: share a shorter run, or the script as a file",
                "脚本超过 {} KiB。请分享更短的运行，或直接发送脚本。",
                &[&(MOST_BYTES / 1024).to_string()],
            ),
            LinkError::OtherFormat(format) => say(
                "the link has format {}, but this version only reads format {}: reload the page to get the latest version",
                "链接的格式是第 {} 版，当前页面只能读第 {} 版。请刷新页面以获得最新版本。",
                &[&format.to_string(), &FORMAT.to_string()],
            ),
        }
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::En))
    }
}

impl std::error::Error for LinkError {}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "run lock/none\n\nat 0s submit order 42\n\nplay until quiet\n";

    /// An end without a visible outcome, as in the earliest links.
    const BARE: End = End { fingerprint: Fingerprint(7 << 64), seen: None };

    fn packed() -> String {
        pack(TEXT, &BARE).unwrap()
    }

    /// Builds a link with a valid header and checksum around arbitrary content.
    fn framed(format: u8, content: &[u8]) -> String {
        let length = ((FRAME + content.len() + CHECKSUM) as u32).to_le_bytes();
        let mut bytes = length.to_vec();
        bytes.extend(length_checksum(length));
        bytes.push(format);
        bytes.extend(content);
        bytes.extend(xxh3_64(&bytes).to_le_bytes());
        format!("{PREFIX}{}", base64::encode(&bytes))
    }

    fn content(version: &str, text: &[u8]) -> Vec<u8> {
        let mut content = vec![version.len() as u8];
        content.extend(version.as_bytes());
        content.extend(7u128.to_be_bytes());
        content.extend(compress_to_vec(text, EFFORT));
        content
    }

    #[test]
    fn a_link_holds_its_text() {
        for link in [packed(), format!("https://example.org/page#{} \n", packed())] {
            let shared = unpack(&link).unwrap();
            assert_eq!(shared.text, TEXT);
            assert_eq!(shared.end, BARE);
        }
    }

    #[test]
    fn a_link_that_was_not_made_small_holds_its_text() {
        for text in [String::new(), TEXT.to_owned(), TEXT.repeat(2000)] {
            let link = pack_deflated(&stored(&text), &BARE).unwrap();
            assert_eq!(unpack(&link).unwrap().text, text);
        }
    }

    #[test]
    fn a_link_that_is_cut_off_says_so() {
        let link = packed();
        for end in PREFIX.len()..link.len() {
            assert_eq!(unpack(&link[..end]), Err(LinkError::Truncated), "after {end}");
        }
    }

    #[test]
    fn another_version_is_told_from_damage() {
        assert_eq!(unpack(&framed(9, b"whatever")), Err(LinkError::OtherFormat(9)));
        let shared = unpack(&framed(FORMAT, &content("99.0.0", TEXT.as_bytes()))).unwrap();
        assert_eq!((shared.text.as_str(), shared.made_by.as_str()), (TEXT, "99.0.0"));
    }

    #[test]
    fn a_bomb_does_not_go_off() {
        let bomb = framed(FORMAT, &content(VERSION, &vec![b'#'; 8 << 20]));
        assert_eq!(unpack(&bomb), Err(LinkError::TooLarge));
        assert_eq!(pack(&"#".repeat(MOST_BYTES + 1), &BARE), Err(LinkError::TooLarge));
        let largest = "#".repeat(MOST_BYTES);
        let link = pack(&largest, &BARE).unwrap();
        assert_eq!(unpack(&link).unwrap().text, largest);
    }

    #[test]
    fn nonsense_in_a_whole_frame_is_damage() {
        for content in [&b""[..], b"\xff", b"\x01v", &content(VERSION, b"\xff\xfe")] {
            assert_eq!(unpack(&framed(FORMAT, content)), Err(LinkError::Damaged));
        }
    }

    /// Released versions inflate what follows the fingerprint, and stop where the text ends.
    #[test]
    fn older_versions_read_what_now_follows_the_text() {
        let run = Script::parse(TEXT).unwrap().play().timeline;
        let link = pack(TEXT, &End::of(&run)).unwrap();
        let decoded = base64::decode(&link[PREFIX.len()..]).unwrap();
        let (_, content) = unframe(&decoded).unwrap();
        let deflated = &content[1 + VERSION.len() + FINGERPRINT..];
        let text = miniz_oxide::inflate::decompress_to_vec_with_limit(deflated, MOST_BYTES);
        assert_eq!(text.unwrap(), TEXT.as_bytes());
    }

    #[test]
    fn only_what_people_see_tells_two_ends_apart() {
        let run = Script::parse(TEXT).unwrap().play().timeline;
        let of = |end: &End| unpack(&pack(TEXT, end).unwrap()).unwrap().end;
        let end = End::of(&run);
        assert_eq!(of(&end), end);
        let renamed = End { fingerprint: Fingerprint(7), ..end };
        assert!(!of(&renamed).differs_from(&run));
        assert!(!of(&BARE).differs_from(&run), "nobody knows");
        for other in [
            "run lock/none\nat 0s submit order 42\nplay 3 steps\n",
            "run lock/none\nset ask-again 1s\nat 0s submit order 42\nplay until quiet\n",
        ] {
            assert!(of(&renamed).differs_from(&Script::parse(other).unwrap().play().timeline));
        }
    }
}
