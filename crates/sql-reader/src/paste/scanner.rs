//! Tells code from strings and comments, in text that the lexer cannot read yet.

use super::super::lexer::{is_in_word, plain};
use super::Engine;

/// In a mask, a byte of a string, a quoted name or a routine's body.
pub(super) const QUOTED: char = '\'';
/// In a mask, a byte of a comment. It counts as white space.
pub(super) const COMMENT: char = '\x0c';

#[derive(Clone)]
enum Within {
    Code,
    Quotes(char),
    /// The text that ends the span, and the span's mask.
    Span(String, char),
}

#[derive(Clone)]
pub(super) struct Scanner {
    engine: Engine,
    within: Within,
    /// Whether MySQL's `DELIMITER` has made dollars the end of a statement.
    dollars_delimit: bool,
}

impl Scanner {
    pub(super) fn new(engine: Engine) -> Scanner {
        Scanner { engine, within: Within::Code, dollars_delimit: false }
    }

    pub(super) fn is_in_code(&self) -> bool {
        matches!(self.within, Within::Code)
    }

    /// Returns `text` with all but its code hidden. Every byte keeps its place.
    pub(super) fn mask(&mut self, text: &str) -> String {
        let mut mask = String::new();
        while mask.len() < text.len() {
            let rest = &text[mask.len()..];
            match self.step(rest) {
                (length, None) => mask += &rest[..length],
                (length, Some(hidden)) => mask.extend(std::iter::repeat_n(hidden, length)),
            }
        }
        mask
    }

    /// Passes the next piece. Returns its length, and its mask unless it is code.
    pub(super) fn step(&mut self, rest: &str) -> (usize, Option<char>) {
        let mut letters = rest.chars();
        let Some(first) = letters.next() else { return (0, None) };
        match self.within {
            Within::Code => self.step_in_code(first, rest),
            Within::Quotes(quote)
                if first == '\\' && self.engine == Engine::MySql && quote != '`' =>
            {
                (1 + letters.next().map_or(0, char::len_utf8), Some(QUOTED))
            }
            Within::Quotes(quote) => {
                if first == quote || !quote.is_ascii() && plain(first) == plain(quote) {
                    self.within = Within::Code;
                }
                (first.len_utf8(), Some(QUOTED))
            }
            Within::Span(ref end, mask) if rest.starts_with(end) => {
                let length = end.len();
                self.within = Within::Code;
                (length, Some(mask))
            }
            Within::Span(_, mask) => (first.len_utf8(), Some(mask)),
        }
    }

    fn step_in_code(&mut self, first: char, rest: &str) -> (usize, Option<char>) {
        const SPANS: [(&str, &str, char); 2] = [("/*", "*/", COMMENT), ("<!--", "-->", COMMENT)];
        let line = || rest.lines().next().unwrap_or(rest);
        let word = |text: &str| text.len() - text.trim_start_matches(is_in_word).len();
        let span = if first == '$' && !self.dollars_delimit {
            let tag = rest.get(..word(&rest[1..]) + 2).filter(|tag| tag.ends_with('$'));
            tag.map(|tag| (tag, tag, QUOTED))
        } else {
            SPANS.into_iter().find(|(start, ..)| rest.starts_with(start))
        };
        if let Some((start, end, mask)) = span {
            self.within = Within::Span(end.to_owned(), mask);
            (start.len(), Some(mask))
        } else if rest.starts_with("--") || "#–—".contains(plain(first)) && !rest.starts_with("#{")
        {
            (line().len(), Some(COMMENT))
        } else if "'\"`".contains(plain(first)) {
            self.within = Within::Quotes(first);
            (first.len_utf8(), Some(QUOTED))
        } else {
            if rest[..word(rest)].eq_ignore_ascii_case("DELIMITER") {
                self.dollars_delimit = line().contains('$');
            }
            (word(rest).max(first.len_utf8()), None)
        }
    }
}

/// Splits a list at the commas outside its strings and brackets.
pub(super) fn items(list: &str, engine: Engine) -> Vec<&str> {
    let mask = Scanner::new(engine).mask(list);
    let (mut items, mut start, mut depth) = (Vec::new(), 0, 0);
    for (at, letter) in mask.char_indices() {
        match plain(letter) {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            ',' if depth == 0 => {
                items.push(list[start..at].trim());
                start = at + letter.len_utf8();
            }
            _ => {}
        }
    }
    let last = list[start..mask.trim_end().len()].trim();
    items.extend((!last.is_empty()).then_some(last));
    items
}
