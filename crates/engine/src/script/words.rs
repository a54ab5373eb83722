//! Reads the words of a line one by one. A text may continue on the following lines, and may have translations.

use std::ops::Range;

use faultline_kernel::text::{Lang, Said};

use super::error::{ErrorKind, ScriptError, Want};
use super::names::NamedItem;
use super::spelling::{Spelled, lines, spelled};

/// A word of a line. Its columns count characters from 1; the end is exclusive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Word<'t> {
    pub(super) text: &'t str,
    pub(super) columns: Range<u32>,
}

#[derive(Debug)]
pub(super) struct Line<'t> {
    /// The line number, counted from 1.
    number: u32,
    /// The line as it was typed.
    raw: &'t str,
    words: Vec<Spelled>,
    /// The name in brackets, such as `lease` in `say[lease]`.
    name: Option<String>,
    /// The indented lines that continue this line's text.
    below: Vec<&'t str>,
    translated: Vec<(Lang, String)>,
    /// The line numbers of each translation.
    translated_lines: Vec<Range<u32>>,
}

/// The words of a line, and how many of them were read.
#[derive(Clone, Debug)]
pub(super) struct Words<'t> {
    /// The line number, counted from 1.
    pub(super) line: u32,
    of: &'t Line<'t>,
    next: usize,
}

/// The first words of lines that contain free text. A text whose first word is in `LONG` may span several lines.
const TEXTS: [&str; 16] = [
    "title", "teaser", "task", "say", "slide", "try", "note", "ask", "choice", "right", "given",
    "because", "nudge", "goal", "fix", "vary",
];
const LONG: [&str; 9] = ["say", "slide", "try", "note", "given", "because", "nudge", "zh", "en"];

/// Splits a script into statements, each with its continuation lines and translations. Skips blank lines and comments.
pub(super) fn statements(text: &str, first_line: u32) -> Vec<Line<'_>> {
    let mut read: Vec<Line<'_>> = Vec::new();
    for (number, raw) in (first_line..).zip(lines(text)) {
        // A fix's lines may be indented, also below the translation of its title.
        let is_of_fix = matches!(&read[..], [.., title, last] if title.first() == "fix" && last.translates().is_some())
            && Line::of(number, raw)
                .is_some_and(|line| ["with", "answer", "because"].contains(&line.first()));
        match read.last_mut() {
            Some(open) if !is_of_fix && open.is_continued_by(raw) => open.below.push(raw.trim()),
            _ if is_fence(raw) => {}
            _ => read.extend(Line::of(number, raw)),
        }
    }
    let mut statements: Vec<Line<'_>> = Vec::with_capacity(read.len());
    for line in read {
        match (line.translates(), statements.last_mut()) {
            (Some(lang), Some(above)) if TEXTS.contains(&above.first()) => {
                above.translated.push((lang, unwrapped(line.words().tail(), &line.below)));
                above.translated_lines.push(line.own_lines());
            }
            _ => statements.push(line),
        }
    }
    statements
}

/// Returns whether a line is a Markdown code fence, which users may paste along with a script.
pub(super) fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// Joins wrapped lines into one text. An empty line begins a new paragraph.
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

/// Returns whether two lines are joined without a space between `end` and `start`. Chinese has no spaces between its
/// characters or beside its punctuation.
fn are_joined(end: char, start: char) -> bool {
    let is_sign = |c: char| matches!(c, '\u{3000}'..='\u{303f}' | '\u{ff00}'..='\u{ffef}');
    let is_chinese =
        |c: char| matches!(c, '\u{2e80}'..='\u{ffef}' | '“' | '”' | '‘' | '’' | '—' | '…');
    let is_quote = |c: char| is_chinese(c) && c < '\u{2e80}';
    is_sign(end)
        || is_sign(start)
        || (is_chinese(end) && is_chinese(start) && !(is_quote(end) && is_quote(start)))
}

/// Parses a line like `say[lease]` into its words and the name in brackets. The columns of the first word include the
/// name.
fn named(raw: &str) -> Option<(Vec<Spelled>, String)> {
    let (first, rest) = raw.split_once(['[', '［', '【'])?;
    let word = first.trim_start().to_ascii_lowercase();
    if word != "try" && word != "vary" {
        NamedItem::of(&word)?;
    }
    let (name, rest) = rest.split_once([']', '］', '】'])?;
    let width = name.chars().count() + 2;
    let mut words = spelled(&[first, &" ".repeat(width), rest].concat());
    words.first_mut()?.columns.end += width as u32;
    Some((words, name.trim().to_ascii_lowercase()))
}

impl<'t> Line<'t> {
    /// Splits a line into words. Returns `None` if it has only whitespace or a comment.
    pub(super) fn of(number: u32, raw: &'t str) -> Option<Line<'t>> {
        let (words, name) =
            named(raw).map_or_else(|| (spelled(raw), None), |(words, name)| (words, Some(name)));
        let (below, translated, translated_lines) = Default::default();
        let line = Line { number, raw, words, name, below, translated, translated_lines };
        (!line.words.is_empty()).then_some(line)
    }

    /// Returns the numbers of this line and of those that continue its text.
    pub(super) fn own_lines(&self) -> Range<u32> {
        let below = self.below.iter().rposition(|line| !line.is_empty()).map_or(0, |last| last + 1);
        self.number..self.number + 1 + below as u32
    }

    pub(super) fn translated_lines(&self) -> impl Iterator<Item = (Lang, &Range<u32>)> {
        self.translated.iter().map(|(lang, _)| *lang).zip(&self.translated_lines)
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

    fn is_continued_by(&self, raw: &str) -> bool {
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

    /// Tells whether the statement is a free text, such as `say`.
    pub(super) fn is_text(&self) -> bool {
        TEXTS.contains(&self.of.first())
    }

    /// Consumes the next word. At the end of the line, returns an error that asks for `want`.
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

    /// Returns the next word without consuming it, or an empty string at the end of the line.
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

    /// Returns the line as typed from the next word on, including any comment.
    pub(super) fn raw_rest(&self) -> &'t str {
        self.peek().map_or("", |word| self.raw_from(word.columns.start))
    }

    /// Returns the line as typed after its first word (`title `, `title:`), including any comment.
    pub(super) fn tail(&self) -> &'t str {
        let tail = self.of.words.first().map_or("", |word| self.raw_from(word.columns.end));
        tail.strip_prefix([':', '：', '=', '＝']).unwrap_or(tail).trim()
    }

    /// Returns the language if this line is a translation. Such a line is left over only if no text precedes it.
    pub(super) fn translates(&self) -> Option<Lang> {
        self.of.translates()
    }

    /// Returns the text `own` together with this line's continuation lines and translations.
    pub(super) fn said(&self, own: &str) -> Said {
        Said { own: unwrapped(own, &self.of.below), translated: self.of.translated.clone() }
    }

    fn raw_from(&self, column: u32) -> &'t str {
        let start = self.of.raw.char_indices().nth(column as usize - 1);
        start.map_or("", |(at, _)| self.of.raw[at..].trim_end())
    }

    /// Creates an error that says that `want` was expected instead of the next word.
    pub(super) fn expected(&self, want: Want) -> ScriptError {
        self.fail(ErrorKind::Expected { want, found: self.peek_text().to_string() })
    }

    /// Creates an error that says that `want` was expected instead of the word that was read last.
    pub(super) fn expected_back(&self, want: Want) -> ScriptError {
        let found = self.last().map_or("", |word| word.text).to_string();
        self.fail_back(ErrorKind::Expected { want, found })
    }

    /// Creates an error that points at the next word, or at the end of the line.
    pub(super) fn fail(&self, kind: ErrorKind) -> ScriptError {
        let end = self.of.words.last().map_or(1, |word| word.columns.end);
        let columns = self.peek().map_or(end..end + 1, |word| word.columns);
        self.fail_at(columns, kind)
    }

    /// Creates an error that points at the word that was read last.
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
