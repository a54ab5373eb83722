//! Turns a user's file into text, in the same way on the page and on the command line.
//!
//! A file is UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it. Nothing is guessed or replaced.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use serde::{Deserialize, Serialize};

/// The reason why a file has given no text. Lines are counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadError {
    /// The browser could not read the file.
    #[serde(rename = "Unreadable")]
    Unreadable,
    #[serde(rename = "TooLarge")]
    TooLarge {
        #[serde(rename = "most_mb")]
        most_mb: usize,
    },
    #[serde(rename = "NotUtf8")]
    NotUtf8 {
        #[serde(rename = "line")]
        line: usize,
    },
    #[serde(rename = "NotUtf16")]
    NotUtf16 {
        #[serde(rename = "line")]
        line: usize,
    },
    #[serde(rename = "ZeroByte")]
    ZeroByte {
        #[serde(rename = "line")]
        line: usize,
    },
}

/// Decodes a file, and drops its byte order mark.
pub fn decode(bytes: &[u8]) -> Result<String, ReadError> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => utf8(rest),
    }?;
    // English text in UTF-16 is also valid UTF-8, with a zero after each letter.
    match text.split_once('\0') {
        Some((before, _)) => Err(ReadError::ZeroByte { line: line_after(before.as_bytes()) }),
        None => Ok(text),
    }
}

fn utf8(bytes: &[u8]) -> Result<String, ReadError> {
    let text = str::from_utf8(bytes).map(str::to_owned);
    text.map_err(|why| ReadError::NotUtf8 { line: line_after(&bytes[..why.valid_up_to()]) })
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, ReadError> {
    let (pairs, odd_byte) = bytes.as_chunks();
    let invalid = |before: &str| ReadError::NotUtf16 { line: line_after(before.as_bytes()) };
    let mut text = String::new();
    for letter in char::decode_utf16(pairs.iter().copied().map(unit)) {
        text.push(letter.map_err(|_| invalid(&text))?);
    }
    if odd_byte.is_empty() { Ok(text) } else { Err(invalid(&text)) }
}

fn line_after(start: &[u8]) -> usize {
    start.split(|byte| *byte == b'\n').count()
}

impl ReadError {
    pub fn say(self, lang: Lang) -> String {
        const UNREADABLE: Text = Text::new(
            "The browser could not read that file. Copy it to this device, and open it again.",
            "浏览器无法读取这个文件。请把它复制到本机，再打开一次。",
        );
        const TOO_LARGE: Text =
            Text::new("That file is too large: the limit is {} MB.", "文件太大：上限是 {} MB。");
        const NOT_UTF8: Text = Text::new(
            "Line {} is not UTF-8 text. Save the file as UTF-8.",
            "第 {} 行不是 UTF-8 编码。请把文件另存为 UTF-8。",
        );
        const NOT_UTF16: Text = Text::new(
            "The file is marked as UTF-16, but line {} is damaged or cut off. Save it again as UTF-8.",
            "文件标记为 UTF-16，但第 {} 行已损坏或不完整。请重新保存为 UTF-8。",
        );
        const ZERO_BYTE: Text = Text::new(
            "Line {} has a zero byte: the file is binary, or UTF-16 without a byte order mark. Save it as UTF-8 text.",
            "第 {} 行含有空字节：这是二进制文件，或是不带 BOM 的 UTF-16。请另存为 UTF-8 文本。",
        );
        let (text, number) = match self {
            ReadError::Unreadable => return UNREADABLE.say(lang).into(),
            ReadError::TooLarge { most_mb } => (TOO_LARGE, most_mb),
            ReadError::NotUtf8 { line } => (NOT_UTF8, line),
            ReadError::NotUtf16 { line } => (NOT_UTF16, line),
            ReadError::ZeroByte { line } => (ZERO_BYTE, line),
        };
        fill(text.say(lang), &[number.to_string()])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn in_utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn utf8_and_marked_utf16_are_read() {
        const TEXT: &str = "title 锁过期 🔒\r\nrun lock/none\r\n";
        let marked = format!("\u{feff}{TEXT}");
        for saved in [
            TEXT.into(),
            in_utf16(&marked, u16::to_le_bytes),
            in_utf16(&marked, u16::to_be_bytes),
            marked.into(),
        ] {
            assert_eq!(decode(&saved).as_deref(), Ok(TEXT));
        }
    }

    #[test]
    fn any_other_file_is_refused_with_its_cause_and_line() {
        let marked = in_utf16("\u{feff}run\n🔒", u16::to_le_bytes);
        for (saved, why) in [
            (&b"# coding: gbk\n# \xcb\xf8"[..], ReadError::NotUtf8 { line: 2 }),
            (b"\xef\xbb\xbfcaf\xe9", ReadError::NotUtf8 { line: 1 }),
            (&marked[..marked.len() - 2], ReadError::NotUtf16 { line: 2 }),
            (&marked[..5], ReadError::NotUtf16 { line: 1 }),
            (&in_utf16("run", u16::to_le_bytes), ReadError::ZeroByte { line: 1 }),
            (&in_utf16("run", u16::to_be_bytes), ReadError::ZeroByte { line: 1 }),
            (b"\xff\xfe\0\0r\0\0\0", ReadError::ZeroByte { line: 1 }), // UTF-32
        ] {
            assert_eq!(decode(saved), Err(why), "{saved:?}");
        }
    }
}
