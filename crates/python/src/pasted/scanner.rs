//! Tells code from strings and comments, in text that a parser would refuse.

/// Where a line begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    Statement,
    Brackets,
    String,
}

/// Finds where each line begins.
pub(super) fn places(lines: &[String]) -> Vec<Place> {
    let mut scanner = Scanner::default();
    let place = |line: &String| {
        let place = scanner.place();
        scanner.read(line, |_, _| ());
        place
    };
    lines.iter().map(place).collect()
}

pub(super) fn is_in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_' || !letter.is_ascii()
}

/// Something that has begun and not ended yet.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Bracket,
    String {
        quotes: &'static str,
        has_fields: bool,
    },
    /// The expression in the braces of an f-string.
    Field,
    /// The rest of a field, after its colon.
    Format,
}

/// A reader of lines that remembers what is open between them.
#[derive(Default)]
pub(super) struct Scanner {
    /// The innermost last.
    open: Vec<Open>,
    /// How many of them are strings.
    strings: usize,
}

impl Scanner {
    /// Where the next line begins.
    pub(super) fn place(&self) -> Place {
        match self.open[..] {
            [] => Place::Statement,
            _ if self.strings == 0 => Place::Brackets,
            _ => Place::String,
        }
    }

    /// Visits each letter of a line, with whether it is code. The fields of an f-string count as string.
    pub(super) fn read(&mut self, line: &str, mut visit: impl FnMut(char, bool)) {
        let (mut at, mut is_continued) = (0, false);
        while at < line.len() {
            let (before, rest) = line.split_at(at);
            let is_code = self.strings == 0 && !rest.starts_with('#');
            is_continued = rest == "\\";
            let letters = match self.open.last() {
                Some(&Open::String { quotes, has_fields }) => self.string(rest, quotes, has_fields),
                Some(Open::Format) => self.format(rest),
                _ => self.code(before, rest),
            };
            for letter in rest.chars().take(letters) {
                visit(letter, is_code);
                at += letter.len_utf8();
            }
        }
        // An apostrophe in prose opens no string beyond its line.
        let is_short = |open: &Open| matches!(open, Open::String { quotes: "'" | "\"", .. });
        if !is_continued && self.open.last().is_some_and(is_short) {
            self.close();
        }
    }

    /// Reads the start of `rest`, and returns how many letters that took. So do the next two.
    fn code(&mut self, before: &str, rest: &str) -> usize {
        let mut all_quotes = ["'''", "\"\"\"", "'", "\""].into_iter();
        if let Some(quotes) = all_quotes.find(|quotes| rest.starts_with(quotes)) {
            let prefix = before[before.trim_end_matches(is_in_name).len()..].to_ascii_lowercase();
            let has_fields = ["f", "fr", "rf", "t", "tr", "rt"].contains(&prefix.as_str());
            self.open.push(Open::String { quotes, has_fields });
            self.strings += 1;
            return quotes.len();
        }
        match (rest.as_bytes(), self.open.last_mut()) {
            ([b'#', ..], _) => return usize::MAX,
            ([b'(' | b'[' | b'{', ..], _) => self.open.push(Open::Bracket),
            ([b')' | b']' | b'}', ..], _) => self.close(),
            ([b':', ..], Some(field @ Open::Field)) => *field = Open::Format,
            _ => {}
        }
        1
    }

    fn string(&mut self, rest: &str, quotes: &str, has_fields: bool) -> usize {
        match rest.as_bytes() {
            _ if rest.starts_with(quotes) => {
                self.close();
                quotes.len()
            }
            [b'\\', b'\\' | b'\'' | b'"', ..] | [b'{', b'{', ..] => 2,
            [b'{', ..] if has_fields => self.format(rest),
            _ => 1,
        }
    }

    fn format(&mut self, rest: &str) -> usize {
        match rest.as_bytes() {
            [b'{', ..] => self.open.push(Open::Field),
            [b'}', ..] => self.close(),
            _ => {}
        }
        1
    }

    fn close(&mut self) {
        if let Some(Open::String { .. }) = self.open.pop() {
            self.strings -= 1;
        }
    }
}
