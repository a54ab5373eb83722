//! A simple text format: each field is its length in bytes, a colon, its text and a newline.
//!
//! Sessions of version 2 are stored in it.

use std::str::FromStr;

/// A sequential reader of fields. Its methods return `None` if the text is malformed or has ended.
#[derive(Clone)]
pub struct Reader<'a> {
    rest: &'a str,
    at: usize,
}

impl<'a> Reader<'a> {
    pub fn new(text: &'a str) -> Reader<'a> {
        Reader { rest: text, at: 0 }
    }

    /// Returns the number of bytes read so far.
    pub fn position(&self) -> usize {
        self.at
    }

    pub fn text(&mut self) -> Option<&'a str> {
        let (length, rest) = self.rest.split_once(':')?;
        let size: usize = length.parse().ok()?;
        let field = rest.get(..size)?;
        self.rest = rest.get(size..)?.strip_prefix('\n')?;
        self.at += length.len() + size + 2;
        Some(field)
    }

    pub fn number<T: FromStr>(&mut self) -> Option<T> {
        self.text()?.parse().ok()
    }

    /// Reads an empty field as `None`, and one with a leading `=` as `Some`.
    pub fn option(&mut self) -> Option<Option<&'a str>> {
        let field = self.text()?;
        if field.is_empty() { Some(None) } else { field.strip_prefix('=').map(Some) }
    }

    /// Reads a count, and then that many items. Returns `None` if the remaining text is too short.
    pub fn list<T>(&mut self, mut read: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        let count: usize = self.number().filter(|count| *count <= self.rest.len())?;
        (0..count).map(|_| read(self)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_written_is_read() {
        let text = "9:两行\n3:\n1:7\n0:\n1:=\n";
        let mut reader = Reader::new(text);
        assert_eq!(reader.text(), Some("两行\n3:"));
        assert_eq!(reader.number(), Some(7));
        assert_eq!(reader.option(), Some(None));
        assert_eq!(reader.option(), Some(Some("")));
        assert_eq!(reader.position(), text.len());
        assert_eq!(reader.text(), None);
    }

    #[test]
    fn nonsense_is_nothing() {
        for text in ["", ":", "9:short\n", "-1:x\n", "1:é\n", "1:xy\n", "99999999999999999999:x\n"]
        {
            assert_eq!(Reader::new(text).text(), None, "{text:?}");
        }
        assert!(Reader::new("9:999999999\n").list(Reader::text).is_none());
    }
}
