//! Where each statement stands in a script's text, and which part of a lesson it belongs to. With this, an editor can
//! replace single statements and leave every other byte alone.

use std::ops::Range;

use faultline_kernel::text::Lang;

use super::error::Section;
use super::parse::section;
use super::spelling::lines;
use super::words::Words;
use super::{Show, VariationUse, sequel};

/// A statement, with the bytes of its lines. Each range includes its last line end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// The number of its first line, counted from 1.
    pub line: u32,
    /// The normalised words of its first line. There is at least one.
    pub words: Vec<String>,
    /// The name in brackets, such as `lease` in `say[lease]`.
    pub name: Option<String>,
    pub owner: Owner,
    /// The statement without its translations.
    pub own: Range<usize>,
    pub translated: Vec<(Lang, Range<usize>)>,
}

/// What a statement belongs to. Parts count from 0, through all runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A part's texts, picture, task, notes and variations.
    Part(usize),
    /// A part's question, with the cases that answer it.
    Question(usize),
    /// The script as a whole: its title, setup, rules, moves, goals, fixes, cure and expectations.
    Script,
}

impl Statement {
    /// Lists the statements of all runs of a valid script. Programs are left out.
    pub fn of_script(text: &str) -> Vec<Statement> {
        let body = text.strip_prefix('\u{feff}').unwrap_or(text);
        let offset = |line: &str| line.as_ptr().addr() - text.as_ptr().addr();
        let starts = Vec::from_iter(lines(body).map(offset));
        let start = |line: u32| starts.get(line as usize - 1).copied().unwrap_or(text.len());
        let bytes = |lines: &Range<u32>| start(lines.start)..start(lines.end);
        let (mut owners, mut statements) = (Owners::default(), Vec::new());
        for line in sequel::split(body).iter().flat_map(|run| &run.lines) {
            let mut words = line.words();
            let translated = line.translated_lines().map(|(lang, lines)| (lang, bytes(lines)));
            statements.push(Statement {
                line: words.line,
                name: words.name().map(str::to_owned),
                owner: owners.of(&words),
                own: bytes(&line.own_lines()),
                translated: translated.collect(),
                words: std::iter::from_fn(|| Some(words.take()?.text.to_owned())).collect(),
            });
        }
        statements
    }

    /// Returns the statement's first word.
    pub fn word(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    /// Returns the bytes of the statement and its translations.
    pub fn whole(&self) -> Range<usize> {
        self.own.start..self.translated.last().map_or(self.own.end, |(_, last)| last.end)
    }
}

/// Follows the parser from part to part. Unlike the parser it needs no protocol, so it also reads slides of plain text.
#[derive(Default)]
struct Owners<'t> {
    parts: usize,
    /// The first words of the last part's lines, until a move ends that part.
    open: Vec<&'t str>,
    /// The last part that has a `say` line, to which a `show` line belongs.
    said: usize,
    variation: Option<VariationUse>,
    is_in_fix: bool,
}

impl<'t> Owners<'t> {
    fn of(&mut self, line: &Words<'t>) -> Owner {
        let (word, last) = (line.peek_text(), self.parts.saturating_sub(1));
        let begun = VariationUse::read(line).and_then(Result::ok);
        self.variation = begun.or(self.variation.filter(|open| open.has_line(word)));
        match self.variation {
            Some(VariationUse::Aside) => return Owner::Part(last),
            Some(VariationUse::Answer) => return Owner::Question(last),
            Some(VariationUse::Goal | VariationUse::Window) => return Owner::Script,
            None => {}
        }
        self.is_in_fix =
            matches!(word, "fix" | "with" | "answer") || word == "because" && self.is_in_fix;
        match word {
            _ if self.is_in_fix => Owner::Script,
            "goal" | "attack" | "remains" => Owner::Script,
            "choice" | "right" | "given" | "judged" | "because" => Owner::Question(last),
            "ask" => Owner::Question(self.join(word, &["ask"])),
            "say" => {
                self.said = self.join(word, &["say", "ask"]);
                Owner::Part(self.said)
            }
            "slide" | "try" => Owner::Part(self.join(word, &[word])),
            "note" => Owner::Part(self.join(word, &[])),
            _ if Show::read(line).is_some() => Owner::Part(self.said),
            _ => {
                if matches!(section(word), Section::Run | Section::Moves) {
                    self.open.clear();
                }
                Owner::Script
            }
        }
    }

    /// Adds a line to the open part, or begins a part if that has one of the `rivals`. Returns the part's index.
    fn join(&mut self, word: &'t str, rivals: &[&str]) -> usize {
        if self.open.is_empty() || self.open.iter().any(|other| rivals.contains(other)) {
            self.open.clear();
            self.parts += 1;
        }
        self.open.push(word);
        self.parts - 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_statement_has_its_lines_and_its_part() {
        let text = "\u{feff}run lock/none\r\nSay[one] One,\r\n  and more.\r\n\r\nzh 一。\r\n# Aside\r\nask total\r\n\
            try[goal] Break it.\r\nbecause So.\r\nplay 1s\r\nnote Two.";
        let all = Statement::of_script(text);
        let found = Vec::from_iter(all.iter().map(|one| (one.owner, &text[one.whole()])));
        let expected = [
            (Owner::Script, "run lock/none\r\n"),
            (Owner::Part(0), "Say[one] One,\r\n  and more.\r\n\r\nzh 一。\r\n"),
            (Owner::Question(0), "ask total\r\n"),
            (Owner::Script, "try[goal] Break it.\r\n"),
            (Owner::Script, "because So.\r\n"),
            (Owner::Script, "play 1s\r\n"),
            (Owner::Part(1), "note Two."),
        ];
        assert_eq!(found, expected);
        assert_eq!(&text[all[1].own.clone()], "Say[one] One,\r\n  and more.\r\n");
    }
}
