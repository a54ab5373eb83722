//! Normalises what people type and what their editors turn it into: `Run：lock/redis`, `set fencing=off`,
//! `worker-a → bank`, `for 40 seconds`. All script parsers work on the normalised words. Free texts stay as typed.

use std::ops::Range;

/// A normalised word. Its columns count characters of the line as typed, from 1; the end is exclusive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Spelled {
    pub(super) text: String,
    pub(super) columns: Range<u32>,
}

/// Splits a line, or an argument such as `--set fencing=off`, into normalised words.
pub fn words(text: &str) -> Vec<String> {
    spelled(text).into_iter().map(|word| word.text).collect()
}

/// The characters that end a line, besides `\n`.
pub(super) const ENDS: [char; 6] = ['\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

/// Splits a text into lines, accepting any kind of line ending.
pub(super) fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.split('\n').flat_map(move |line| line.strip_suffix('\r').unwrap_or(line).split(ENDS))
}

/// Splits a line into normalised words, up to a comment. A `#` before a digit does not start a comment (`#2` is a
/// position), except at the start of the line.
pub(super) fn spelled(raw: &str) -> Vec<Spelled> {
    let typed: Vec<(u32, char)> =
        (1..).zip(raw.chars().map(plain)).filter(|(_, c)| *c != INVISIBLE).collect();
    let at = |nth: usize| typed.get(nth).map_or(' ', |(_, c)| *c);
    let mut words = Splitter::default();
    let mut nth = 0;
    while let Some(&(column, c)) = typed.get(nth) {
        if c.is_ascii_alphanumeric() {
            words.push(c, column);
            nth += 1;
            continue;
        }
        let is_number = |by: usize| at(nth + by).is_ascii_digit();
        let in_number = || nth > 0 && at(nth - 1).is_ascii_digit() && is_number(1);
        // A timer's name can have colons: `expiry-lock:order:42`.
        let in_name = c == ':' && words.is_after("fire") && at(nth + 1) != ' ';
        if let Some((arrow, length)) = arrow(&typed[nth..]) {
            words.end();
            let end = typed[nth + length - 1].0 + 1;
            words.all.push(Spelled { text: arrow.into(), columns: column..end });
            nth += length;
            continue;
        }
        match c {
            '#' if is_number(1) && !words.is_empty() => {
                words.end();
                words.push(c, column);
            }
            '#' => break,
            ',' | ':' if in_number() => words.push(c, column),
            ':' if in_name => words.push(c, column),
            ' ' | ',' | ':' | ';' | '=' => words.end(),
            QUOTE => {
                words.open(column);
            }
            c => words.push(c, column),
        }
        nth += 1;
    }
    words.end();
    times(words.all)
}

const QUOTE: char = '"';
/// The placeholder for all zero-width and joining characters, which are ignored.
const INVISIBLE: char = '\u{200b}';

/// Normalises a character, usually to its lower-case ASCII equivalent.
pub(super) fn plain(c: char) -> char {
    match c {
        'a'..='z' | '0'..='9' | ' ' => c,
        // Full width, as Chinese and Japanese keyboards type them.
        '\u{ff01}'..='\u{ff5e}' => plain(char::from((u32::from(c) - 0xfee0) as u8)),
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{ad}' => INVISIBLE,
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe63}' => '-',
        '\'' | '`' | '‘' | '’' | '‚' | '“' | '”' | '„' | '«' | '»' | '「' | '」' | '『' | '』' => {
            QUOTE
        }
        '、' => ',',
        '。' => '.',
        '⟶' | '➔' | '➜' | '⇒' => '→',
        '⟷' | '⇔' => '↔',
        c if c.is_whitespace() => ' ',
        c => c.to_ascii_lowercase(),
    }
}

/// Recognises an arrow at the start of `typed`, such as `->`, `-->`, `=>`, `→` or `<->`. Returns its normal form and
/// the number of characters typed.
fn arrow(typed: &[(u32, char)]) -> Option<(&'static str, usize)> {
    let at = |nth: usize| typed.get(nth).map_or(' ', |(_, c)| *c);
    match at(0) {
        '→' => return Some(("->", 1)),
        '↔' => return Some(("<->", 1)),
        _ => {}
    }
    let head = usize::from(at(0) == '<');
    let shaft = typed[head..].iter().take_while(|(_, c)| matches!(c, '-' | '=')).count();
    let is_arrow = shaft > 0 && at(head + shaft) == '>';
    is_arrow.then_some((if head == 1 { "<->" } else { "->" }, head + shaft + 1))
}

#[derive(Default)]
struct Splitter {
    all: Vec<Spelled>,
    current: Option<Spelled>,
}

impl Splitter {
    fn is_empty(&self) -> bool {
        self.all.is_empty() && self.current.is_none()
    }

    fn is_after(&self, word: &str) -> bool {
        self.all.iter().any(|one| one.text == word)
    }

    fn open(&mut self, column: u32) -> &mut Spelled {
        let word = self
            .current
            .get_or_insert_with(|| Spelled { text: String::new(), columns: column..column });
        word.columns.end = column + 1;
        word
    }

    fn push(&mut self, c: char, column: u32) {
        self.open(column).text.push(c);
    }

    fn end(&mut self) {
        if let Some(mut word) = self.current.take() {
            word.text.truncate(word.text.trim_end_matches('.').len());
            self.all.extend(Some(word).filter(|word| !word.text.is_empty()));
        }
    }
}

/// Joins each duration into one word: `for 40 seconds` becomes `40s`.
fn times(words: Vec<Spelled>) -> Vec<Spelled> {
    let mut all: Vec<Spelled> = Vec::new();
    for mut word in words {
        let last = all.last().map_or("", |last| &last.text);
        let begins_with_digit = word.text.starts_with(|c: char| c.is_ascii_digit());
        let joined = match unit(&word.text) {
            Some(unit) if is_number(last) => Some(format!("{last}{unit}")),
            _ if begins_with_digit && matches!(last, "for" | "by") => Some(time(&word.text)),
            _ => None,
        };
        match all.last_mut().zip(joined) {
            Some((last, text)) => {
                *last = Spelled { text, columns: last.columns.start..word.columns.end };
            }
            None => {
                word.text = time(&word.text);
                all.push(word);
            }
        }
    }
    all
}

fn is_number(text: &str) -> bool {
    let digits = text.trim_start_matches(['+', '-']);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
}

/// Normalises the unit of a duration: `40sec` becomes `40s`. Returns other words unchanged.
fn time(word: &str) -> String {
    let at = word.find(|c: char| !matches!(c, '0'..='9' | '.' | '+' | '-')).unwrap_or(word.len());
    let (number, rest) = word.split_at(at);
    match unit(rest) {
        Some(unit) if is_number(number) => format!("{number}{unit}"),
        _ => word.into(),
    }
}

fn unit(word: &str) -> Option<&'static str> {
    Some(match word {
        "us" | "µs" | "μs" | "微秒" => "us",
        "ms" | "msec" | "millisecond" | "milliseconds" | "毫秒" => "ms",
        "s" | "sec" | "secs" | "second" | "seconds" | "秒" => "s",
        "m" | "min" | "mins" | "minute" | "minutes" | "分" | "分钟" => "m",
        "h" | "hr" | "hrs" | "hour" | "hours" | "小时" => "h",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(raw: &str) -> String {
        spelled(raw).into_iter().map(|word| word.text).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_comment_is_not_an_ordinal() {
        assert_eq!(texts("drop a -> b #2 # twice"), "drop a -> b #2");
        assert_eq!(texts("pause worker-a 40s# asleep"), "pause worker-a 40s");
        assert_eq!(texts("when bank charges#2 crash bank"), "when bank charges #2 crash bank");
        assert_eq!(texts("#2 is a comment"), "");
    }

    #[test]
    fn what_means_the_same_is_spelled_alike() {
        for (plain, typed) in [
            (
                "set fencing off",
                &["set fencing=off", "Set Fencing：OFF", "set “fencing”, 'off';"][..],
            ),
            (
                "run lock/redis",
                &[
                    "RUN: lock/redis",
                    "\u{feff}run\u{a0}`lock/redis`",
                    "ｒｕｎ　ｌｏｃｋ／ｒｅｄｉｓ",
                ],
            ),
            (
                "drop worker-a -> bank",
                &["drop worker-a->bank", "drop worker‑a → bank", "drop worker-a --> bank."],
            ),
            ("cut a <-> b 5s", &["cut a<->b for 5s", "cut a ↔ b ５秒", "cut\ta <=> b for 5 sec"]),
            ("jump bank -10s", &["jump bank −10s", "jump bank -10 seconds"]),
            ("play 12 steps", &["play 12 steps", "Play １２ steps。"]),
            ("delay a -> b 1.5s", &["delay a -> b by 1.5 s"]),
            ("balance alice 1,50", &["balance alice 1，50"]),
        ] {
            for typed in typed {
                assert_eq!(texts(typed), plain, "{typed}");
            }
        }
    }

    #[test]
    fn columns_point_at_what_was_typed() {
        let words = spelled("é  “ab”→for 3 s");
        let columns: Vec<_> = words.into_iter().map(|word| (word.text, word.columns)).collect();
        let at = |text: &str, columns| (text.to_string(), columns);
        assert_eq!(columns, [at("é", 1..2), at("ab", 4..8), at("->", 8..9), at("3s", 9..16)]);
    }

    #[test]
    fn every_program_ends_its_lines() {
        for text in ["a\nb\n", "a\r\nb\r\n", "a\rb\r", "a\u{2028}b\u{2028}"] {
            assert_eq!(lines(text).take(2).collect::<Vec<_>>(), ["a", "b"], "{text:?}");
        }
    }
}
