//! Writes statements, and puts them into a script's text.

use std::ops::Range;

use faultline_engine::script::{Statement, words};
use faultline_kernel::sorted;

/// An invisible character that the parser takes for a word. It stands for a text that is still empty, and keeps a text
/// from being read as anything else.
pub(super) const BLANK: char = '\u{34f}';

/// Returns a typed text as a script can hold it: a line for each paragraph, without blanks around it.
pub(super) fn paragraphs(text: &str) -> Vec<String> {
    let lines = text.split(['\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}']);
    let plain = |line: &str| line.replace(BLANK, "").replace(char::is_control, " ").trim().into();
    lines.map(plain).filter(|line: &String| !line.is_empty()).collect()
}

/// Writes the statement that begins with `head` and has these paragraphs. Only some statements may have several.
pub(super) fn statement(head: &str, paragraphs: &[String]) -> String {
    let (first, rest) = paragraphs.split_first().map_or(("", &[][..]), |(one, rest)| (one, rest));
    // A question's text begins at its first word, and neither a sign nor `#` is one.
    let is_lost =
        first.is_empty() || head.starts_with("ask") && !first.starts_with(char::is_alphanumeric);
    let mut lines = format!("{head} ");
    lines.extend(is_lost.then_some(BLANK));
    lines += first;
    for paragraph in rest {
        lines += "\n\n    ";
        lines.extend((words(paragraph) == ["program"]).then_some(BLANK));
        lines += paragraph;
    }
    lines
}

/// Returns `word` with the name that `statement` has in brackets.
pub(super) fn named(word: &str, statement: &Statement) -> String {
    statement.name.as_ref().map_or_else(|| word.to_owned(), |name| format!("{word}[{name}]"))
}

/// Changes to whole lines of a text. All offsets are those of the original.
pub(super) struct Patch<'t> {
    source: &'t str,
    changes: Vec<(Range<usize>, String)>,
}

impl<'t> Patch<'t> {
    pub(super) fn of(source: &'t str) -> Patch<'t> {
        Patch { source, changes: Vec::new() }
    }

    /// Puts `lines` in place of `range`. They get the indentation of what stands there, or else they would continue the
    /// text above them, or the line below would continue theirs.
    pub(super) fn replace(mut self, range: Range<usize>, lines: &str) -> Patch<'t> {
        let below = self.source[range.start..].lines().find(|line| !line.trim().is_empty());
        let indent = below.map_or("", |line| &line[..line.len() - line.trim_start().len()]);
        let end = if self.source.contains("\r\n") { "\r\n" } else { "\n" };
        let mut text = String::new();
        for line in lines.lines() {
            text.extend([if line.is_empty() { "" } else { indent }, line, end]);
        }
        self.changes.push((range, text));
        self
    }

    pub(super) fn insert(self, at: usize, lines: &str) -> Patch<'t> {
        self.replace(at..at, lines)
    }

    pub(super) fn remove(self, statement: &Statement) -> Patch<'t> {
        self.replace(statement.whole(), "")
    }

    pub(super) fn apply(mut self) -> String {
        sorted::sort_by_key(&mut self.changes, |(range, _)| (range.start, range.end));
        let (mut text, mut done) = (String::new(), 0);
        for (range, lines) in &self.changes {
            text += &self.source[done..range.start.max(done)];
            // The script's last line may lack its end.
            if range.start == self.source.len() && !lines.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            text += lines;
            done = range.end.max(done);
        }
        text + &self.source[done..]
    }
}
