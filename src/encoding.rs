//! Files as Windows saves them: PowerShell writes UTF-16, Notepad puts a byte order mark before UTF-8.

/// Converts UTF-16 to UTF-8, and strips a byte order mark.
/// Other encodings are returned unchanged, for the caller to reject.
pub(crate) fn as_utf8(bytes: Vec<u8>) -> Vec<u8> {
    let unit: fn([u8; 2]) -> u16 = match *bytes {
        [0xef, 0xbb, 0xbf, ..] => return bytes[3..].to_vec(),
        // Without a byte order mark, the zero byte of an ASCII character shows the byte order.
        [0xff, 0xfe, ..] | [_, 0, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] | [0, _, ..] => u16::from_be_bytes,
        _ => return bytes,
    };
    let units = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]]));
    let letters = char::decode_utf16(units).map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER));
    letters.skip_while(|c| *c == '\u{feff}').collect::<String>().into_bytes()
}

/// Decodes a file that is not UTF-8 by what its first two lines declare, as in `# -*- coding: gbk -*-` (PEP 263).
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn as_declared(bytes: Vec<u8>) -> Vec<u8> {
    if str::from_utf8(&bytes).is_ok() {
        return bytes;
    }
    let head = String::from_utf8_lossy(&bytes);
    let comments = head.lines().take(2).filter(|line| line.trim_start().starts_with('#'));
    let mut declared = comments.filter_map(|line| {
        let name =
            line.split_once("coding")?.1.strip_prefix([':', '='])?.split_whitespace().next()?;
        let name = name.to_ascii_lowercase().replace("cp936", "gbk").replace("latin-1", "latin1");
        encoding_rs::Encoding::for_label(name.as_bytes())
    });
    let encoding = declared.next();
    let text =
        encoding.and_then(|it| it.decode_without_bom_handling_and_without_replacement(&bytes));
    text.map(|text| text.into_owned().into_bytes()).unwrap_or(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_encoding_of_windows_is_read() {
        const TEXT: &str = "title 锁过期 🔒\r\nrun lock/none\r\n";
        let units = || TEXT.encode_utf16();
        let little: Vec<u8> = units().flat_map(u16::to_le_bytes).collect();
        let big: Vec<u8> = units().flat_map(u16::to_be_bytes).collect();
        for saved in [
            TEXT.into(),
            [&b"\xef\xbb\xbf"[..], TEXT.as_bytes()].concat(),
            [b"\xff\xfe", &little[..]].concat(),
            [b"\xfe\xff", &big[..]].concat(),
            little,
            big,
        ] {
            assert_eq!(String::from_utf8(as_utf8(saved)).as_deref(), Ok(TEXT));
        }
        assert_eq!(
            as_utf8(b"\xcb\xf8".to_vec()),
            b"\xcb\xf8",
            "GB 18030 is for the reader to refuse"
        );
    }
}
