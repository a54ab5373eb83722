//! The levels of Repair the code: short programs with one mistake each.
//!
//! They are written in `levels.txt`, which the page loads with the lessons' texts.

use std::sync::OnceLock;

use faultline_arenas::program::Language;
use faultline_kernel::text::{Lang, Text};

const BUILT_IN: Option<&str> = if cfg!(all(target_arch = "wasm32", feature = "browser")) {
    None
} else {
    Some(include_str!("levels.txt"))
};

static FILE: OnceLock<LevelFile> = OnceLock::new();

struct LevelFile {
    /// The lines before the first level.
    help: &'static str,
    levels: Vec<Level>,
}

/// A program to repair, with its texts.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Level {
    /// The level's name in addresses, sessions and hand-ins.
    pub id: &'static str,
    /// The id of the lesson about the mistake. Its Fix it judges a level that is not a transfer.
    pub lesson: &'static str,
    pub language: Language,
    pub title: Text,
    pub goal: Text,
    pub hints: [Text; 2],
    /// The reason why any repair that passes works, a paragraph each.
    pub works: Vec<Text>,
    /// The reason why our solution works.
    pub because: Text,
    /// The program with the mistake.
    pub start: &'static str,
    pub solution: &'static str,
    /// The value of a transfer's setting `calls`. It is empty for other levels.
    pub calls: &'static str,
    /// Whether a transfer is also checked against banks that refuse.
    pub has_refusals: bool,
}

/// Takes the levels from `lessons.txt`.
#[inline(never)]
pub fn load(texts: &'static str) {
    if let Some(text) = texts.split('\x0c').find_map(|file| file.strip_prefix("levels.txt\n")) {
        read_once(text);
    }
}

fn read_once(text: &'static str) -> &'static LevelFile {
    FILE.get_or_init(|| {
        let mut blocks = text.split("\nlevel ");
        let help = blocks.next().unwrap_or_default();
        LevelFile { help, levels: blocks.filter_map(Level::read).collect() }
    })
}

fn file() -> Option<&'static LevelFile> {
    BUILT_IN.map(read_once).or(FILE.get())
}

/// Lists the levels in order. The page has none until they are loaded.
pub fn all() -> &'static [Level] {
    file().map_or(&[], |file| &file.levels)
}

pub fn find(id: &str) -> Option<&'static Level> {
    all().iter().find(|level| level.id == id)
}

/// Describes everything that a transfer can call, one item a line.
pub fn transfer_help(lang: Lang) -> String {
    help_for("own", lang)
}

fn help_for(id: &str, lang: Lang) -> String {
    let mut lines = Vec::new();
    for text in texts(file().map_or("", |file| file.help), "\nhelp ") {
        if let Some((ids, english)) = text.en.split_once(": ")
            && ids.split(' ').any(|listed| listed == id)
        {
            lines.push(Text::new(english, text.zh).say(lang));
        }
    }
    lines.join("\n")
}

/// Lists the rest of each line that follows `keyword`, with the Chinese on the next line if there is any.
fn texts(block: &'static str, keyword: &'static str) -> impl Iterator<Item = Text> {
    block.split(keyword).skip(1).map(|rest| {
        let mut lines = rest.lines();
        let english = lines.next().unwrap_or_default();
        Text::new(english, lines.next().and_then(|line| line.strip_prefix("zh ")).unwrap_or(""))
    })
}

impl Level {
    fn read(block: &'static str) -> Option<Level> {
        let (head, programs) = block.split_once("\nstart\n")?;
        let (start, solution) = programs.split_once("solution\n")?;
        let text = |keyword| texts(head, keyword).next();
        let word = |keyword| text(keyword).map_or("", |text| text.en);
        let mut hints = texts(head, "\nhint ");
        Some(Level {
            id: head.lines().next()?,
            lesson: word("\nlesson "),
            language: if word("\nlanguage ") == "sql" { Language::Sql } else { Language::Python },
            title: text("\ntitle ")?,
            goal: text("\ngoal ")?,
            hints: [hints.next()?, hints.next()?],
            works: texts(head, "\nworks ").collect(),
            because: text("\nbecause ")?,
            start,
            solution,
            calls: word("\ncalls "),
            has_refusals: word("\nrefusals ") != "off",
        })
    }

    pub fn is_transfer(&self) -> bool {
        !self.calls.is_empty()
    }

    /// Describes the level's calls and rules, one item a line, with code in backticks.
    pub fn help(&self, lang: Lang) -> String {
        help_for(self.id, lang)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn levels_keep_the_ids_that_links_and_hand_ins_use() {
        let ids: Vec<_> = all().iter().map(|level| level.id).collect();
        assert_eq!(ids, ["double-spend", "expired-lock", "retry", "time-out", "undo", "two-phase"]);
    }

    #[test]
    fn each_level_is_short_and_has_a_lesson_and_both_languages() {
        for level in all() {
            assert!(crate::find(level.lesson).is_some(), "{}", level.id);
            assert!((8..=13).contains(&level.start.lines().count()), "{}", level.id);
            let head = [level.title, level.goal, level.because, level.works[0]];
            for text in head.iter().chain(&level.hints).chain(&level.works) {
                assert!(!text.zh.is_ascii(), "{}", text.en);
            }
            assert!(level.help(Lang::Zh).split('\n').all(|line| !line.is_ascii()), "{}", level.id);
        }
    }

    #[test]
    fn the_help_names_the_bank_calls_of_the_solution_and_no_others() {
        for call in [".debit(", ".credit(", ".undo(", ".prepare(", ".commit(", ".rollback("] {
            for lang in Lang::ALL {
                assert!(transfer_help(lang).contains(call));
                for level in all() {
                    let is_named = level.help(lang).contains(call);
                    assert_eq!(is_named, level.solution.contains(call), "{} {call}", level.id);
                }
            }
        }
    }
}
