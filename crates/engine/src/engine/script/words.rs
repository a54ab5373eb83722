//! The words of a line, read one after the other. A text may go on below its line, and have translations.

use std::ops::Range;

use super::error::{ErrorKind, ScriptError, Want};
use super::names::Kind;
use super::spelling::{Spelled, lines, spelled};
use crate::text::{Lang, Said};

/// Columns count characters from 1; the end is not included.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Word<'t> {
    pub(super) text: &'t str,
    pub(super) columns: Range<u32>,
}

#[derive(Debug)]
pub(super) struct Line<'t> {
    /// Counted from 1.
    number: u32,
    /// As typed.
    raw: &'t str,
    words: Vec<Spelled>,
    /// The `lease` of `say[lease]`.
    name: Option<String>,
    /// Its text goes on in these lines, which are indented.
    below: Vec<&'t str>,
    translated: Vec<(Lang, String)>,
}

/// The words of a line, and how many of them were read.
#[derive(Clone, Debug)]
pub(super) struct Words<'t> {
    /// Counted from 1.
    pub(super) line: u32,
    of: &'t Line<'t>,
    next: usize,
}

/// The first words of lines that are texts. Those of `LONG` may go on below.
const TEXTS: [&str; 15] = [
    "title", "teaser", "task", "say", "slide", "try", "note", "ask", "choice", "right", "given",
    "because", "goal", "fix", "vary",
];
const LONG: [&str; 8] = ["say", "slide", "try", "note", "given", "because", "zh", "en"];

/// The lines of a script that say something, each with what belongs to it.
pub(super) fn statements(text: &str, first_line: u32) -> Vec<Line<'_>> {
    let mut read: Vec<Line<'_>> = Vec::new();
    for (number, raw) in (first_line..).zip(lines(text)) {
        // A fix's lines may be indented, also below the translation of its title.
        let is_of_fix = matches!(&read[..], [.., title, last] if title.first() == "fix" && last.translates().is_some())
            && Line::of(number, raw)
                .is_some_and(|line| ["with", "answer", "because"].contains(&line.first()));
        match read.last_mut() {
            Some(open) if !is_of_fix && open.goes_on(raw) => open.below.push(raw.trim()),
            _ if is_fence(raw) => {}
            _ => read.extend(Line::of(number, raw)),
        }
    }
    let mut statements: Vec<Line<'_>> = Vec::with_capacity(read.len());
    for line in read {
        match (line.translates(), statements.last_mut()) {
            (Some(lang), Some(above)) if TEXTS.contains(&above.first()) => {
                above.translated.push((lang, unwrapped(line.words().tail(), &line.below)));
            }
            _ => statements.push(line),
        }
    }
    statements
}

/// Tells whether a line opens or closes a block of Markdown, as one that was pasted along.
pub(super) fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// Lines that were wrapped become one again. An empty line begins a paragraph.
fn unwrapped(first: &str, below: &[&str]) -> String {
    let mut text = first.to_owned();
    let mut begins = false;
    for line in below {
        match (text.chars().next_back(), line.chars().next()) {
            (Some(_), None) => begins = true,
            (Some(_), _) if begins => text.push('\n'),
            (Some(end), Some(start)) if !are_joined(end, start) => text.push(' '),
            _ => {}
        }
        begins &= line.is_empty();
        text.push_str(line);
    }
    text
}

/// Chinese has no blanks between its characters, nor beside its punctuation.
fn are_joined(end: char, start: char) -> bool {
    let is_sign = |c: char| matches!(c, '\u{3000}'..='\u{303f}' | '\u{ff00}'..='\u{ffef}');
    let is_chinese =
        |c: char| matches!(c, '\u{2e80}'..='\u{ffef}' | '“' | '”' | '‘' | '’' | '—' | '…');
    let is_quote = |c: char| is_chinese(c) && c < '\u{2e80}';
    is_sign(end)
        || is_sign(start)
        || (is_chinese(end) && is_chinese(start) && !(is_quote(end) && is_quote(start)))
}

/// Reads the words and the name of a line that has one. The columns of its first word include the name.
fn named(raw: &str) -> Option<(Vec<Spelled>, String)> {
    let (first, rest) = raw.split_once(['[', '［', '【'])?;
    let word = first.trim_start().to_ascii_lowercase();
    if word != "try" && word != "vary" {
        Kind::of(&word)?;
    }
    let (name, rest) = rest.split_once([']', '］', '】'])?;
    let width = name.chars().count() + 2;
    let mut words = spelled(&[first, &" ".repeat(width), rest].concat());
    words.first_mut()?.columns.end += width as u32;
    Some((words, name.trim().to_ascii_lowercase()))
}

impl<'t> Line<'t> {
    /// `None` if there is nothing but blanks and a comment.
    pub(super) fn of(number: u32, raw: &'t str) -> Option<Line<'t>> {
        let (words, name) =
            named(raw).map_or_else(|| (spelled(raw), None), |(words, name)| (words, Some(name)));
        let (below, translated) = (Vec::new(), Vec::new());
        (!words.is_empty()).then_some(Line { number, raw, words, name, below, translated })
    }

    pub(super) fn words(&self) -> Words<'_> {
        Words { line: self.number, of: self, next: 0 }
    }

    pub(super) fn drop_first_word(&mut self) {
        self.words.remove(0);
    }

    fn first(&self) -> &str {
        self.words.first().map_or("", |word| &word.text)
    }

    fn translates(&self) -> Option<Lang> {
        Lang::ALL.into_iter().find(|lang| lang.short() == self.first())
    }

    fn goes_on(&self, raw: &str) -> bool {
        let indent = |line: &str| line.len() - line.trim_start().len();
        LONG.contains(&self.first()) && (raw.trim().is_empty() || indent(raw) > indent(self.raw))
    }
}

impl Spelled {
    fn word(&self) -> Word<'_> {
        Word { text: &self.text, columns: self.columns.clone() }
    }
}

impl<'t> Words<'t> {
    pub(super) fn peek(&self) -> Option<Word<'t>> {
        self.of.words.get(self.next).map(Spelled::word)
    }

    pub(super) fn name(&self) -> Option<&'t str> {
        self.of.name.as_deref()
    }

    /// `want` says what the word should be.
    pub(super) fn word(&mut self, want: Want) -> Result<Word<'t>, ScriptError> {
        self.take().ok_or_else(|| self.expected(want))
    }

    /// Checks that the line ends here.
    pub(super) fn end(&self) -> Result<(), ScriptError> {
        match self.peek() {
            None => Ok(()),
            Some(word) => Err(self.fail(ErrorKind::Extra { word: word.text.to_string() })),
        }
    }

    /// Empty at the end.
    pub(super) fn peek_text(&self) -> &'t str {
        self.peek().map_or("", |word| word.text)
    }

    pub(super) fn take(&mut self) -> Option<Word<'t>> {
        let word = self.peek();
        self.next += usize::from(word.is_some());
        word
    }

    pub(super) fn take_if(&mut self, text: &str) -> bool {
        let is = self.peek().is_some_and(|word| word.text == text);
        self.next += usize::from(is);
        is
    }

    pub(super) fn left(&self) -> usize {
        self.of.words.len() - self.next
    }

    /// Reads the remaining words, joined by single blanks.
    pub(super) fn rest(&mut self) -> Option<(String, Range<u32>)> {
        let rest = self.of.words.get(self.next..).filter(|rest| !rest.is_empty())?;
        let columns = rest.first()?.columns.start..rest.last()?.columns.end;
        let texts: Vec<&str> = rest.iter().map(|word| &*word.text).collect();
        self.next = self.of.words.len();
        Some((texts.join(" "), columns))
    }

    /// The line as typed, from the next word on, with comments.
    pub(super) fn raw_rest(&self) -> &'t str {
        self.peek().map_or("", |word| self.raw_from(word.columns.start))
    }

    /// The line as typed after its first word (`title `, `title:`), with comments.
    pub(super) fn tail(&self) -> &'t str {
        let tail = self.of.words.first().map_or("", |word| self.raw_from(word.columns.end));
        tail.strip_prefix([':', '：', '=', '＝']).unwrap_or(tail).trim()
    }

    /// Whether it is a translation, though no text stands above it.
    pub(super) fn translates(&self) -> Option<Lang> {
        self.of.translates()
    }

    /// The text of the line, which begins with `own`.
    pub(super) fn said(&self, own: &str) -> Said {
        Said { own: unwrapped(own, &self.of.below), translated: self.of.translated.clone() }
    }

    fn raw_from(&self, column: u32) -> &'t str {
        let start = self.of.raw.char_indices().nth(column as usize - 1);
        start.map_or("", |(at, _)| self.of.raw[at..].trim_end())
    }

    /// An error about the next word, which should be something else.
    pub(super) fn expected(&self, want: Want) -> ScriptError {
        self.fail(ErrorKind::Expected { want, found: self.peek_text().to_string() })
    }

    /// The same about the word that was read last.
    pub(super) fn expected_back(&self, want: Want) -> ScriptError {
        let found = self.last().map_or("", |word| word.text).to_string();
        self.fail_back(ErrorKind::Expected { want, found })
    }

    /// An error about the next word, or about the end of the line.
    pub(super) fn fail(&self, kind: ErrorKind) -> ScriptError {
        let end = self.of.words.last().map_or(1, |word| word.columns.end);
        let columns = self.peek().map_or(end..end + 1, |word| word.columns);
        self.fail_at(columns, kind)
    }

    /// An error about the word that was read last.
    pub(super) fn fail_back(&self, kind: ErrorKind) -> ScriptError {
        self.fail_at(self.last().map_or(1..2, |word| word.columns), kind)
    }

    fn last(&self) -> Option<Word<'t>> {
        self.next.checked_sub(1).and_then(|at| self.of.words.get(at)).map(Spelled::word)
    }

    pub(super) fn fail_at(&self, columns: Range<u32>, kind: ErrorKind) -> ScriptError {
        ScriptError { line: self.line, columns, kind }
    }
}
