//! Matches whole words by their stems: "Raft" does not match "overdraft", but "charged" matches "charges".

use super::{index, synonyms};

/// Stop words, which are ignored unless the query has no other words.
const FILLERS: &str =
    "a an the is are was were be been has have got gets my our i we it of to do does how why what";

/// Further words that tell no lesson from another. Unlike fillers, they can be part of a topic's name.
const COMMON: &str = "in on at by for from with as and or but if when while that this these there not no can cannot \
    could should would will t s doesn don didn isn use using used get some sometimes any still only even me you issue bug \
    problem question error help its their they your which who all being about into than then so up way need must \
    possible seem properly something happen cause during between same";
/// The Chinese characters that stand between words rather than in them.
const PARTICLES: &str = "的了吗呢么怎什是在和与为何如问题这那我你也都还就吧";
/// The Chinese words that tell no lesson from another.
const COMMON_PAIRS: &str = "导致 出现 使用 一个 一下 时候 情况 没有 不会 可以 需要 之后 以后 关于 请教 处理 异常 报错 方法 方式";

/// A word, or a pair of Chinese characters, to look for in the lessons.
pub(super) struct Keyword {
    /// The keyword as a [`NormalizedText`] has it.
    pub(super) text: String,
    /// The part of the query that the keyword stands for.
    pub(super) typed: String,
    pub(super) is_synonym: bool,
}

/// A text in lower case, with one space before and after each word. Each Chinese character is a word.
#[derive(PartialEq)]
pub(super) struct NormalizedText(String);

impl NormalizedText {
    /// Joins and normalises texts, so that `Double-Spend`, `double spend` and `ｄｏｕｂｌｅ spend` are equal.
    pub(super) fn of(texts: &[&str]) -> NormalizedText {
        let mut plain = String::from(" ");
        for letter in texts.iter().flat_map(|text| text.chars().chain([' '])).map(narrow) {
            if letter.is_ascii_alphanumeric() {
                plain.push(letter.to_ascii_lowercase());
                continue;
            }
            if !plain.ends_with(' ') {
                plain.push(' ');
            }
            if letter.is_alphanumeric() {
                plain.extend([letter, ' ']);
            }
        }
        NormalizedText(plain)
    }

    /// Returns whether the text contains a word with the same stem as `word`.
    pub(super) fn has(&self, word: &str) -> bool {
        let wanted = stem(word);
        self.0.match_indices(&format!(" {wanted}")).any(|(at, _)| {
            let rest = &self.0[at + 1..];
            let ending = rest[wanted.len()..].find(' ').unwrap_or(0);
            stem(&rest[..wanted.len() + ending]) == wanted
        })
    }

    pub(super) fn has_prefix(&self, prefix: &str) -> bool {
        self.0.contains(&format!(" {prefix}"))
    }
}

fn narrow(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(letter as u32 - 0xFEE0).unwrap_or(letter),
        _ => letter,
    }
}

fn stem(word: &str) -> &str {
    let without = |ending, least| word.strip_suffix(ending).filter(|stem| stem.len() >= least);
    let mut endings =
        ["ying", "ing", "ions", "ion", "ies", "ied", "ed", "es", "e", "y"].into_iter();
    endings.find_map(|ending| without(ending, 4)).or(without("s", 3)).unwrap_or(word)
}

fn is_no_letter(letter: char) -> bool {
    !letter.is_ascii_alphabetic()
}

/// Splits a name such as `RedissonMultiLock` into its words, if it is no term itself but contains one.
fn spelled_out(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && words.ends_with(|last: char| last.is_ascii_lowercase()) {
            words.push(' ');
        }
        words.push(letter);
    }
    let is_term = |word: &str| index::is_term(&word.trim_matches(is_no_letter).to_lowercase());
    let has_term = || words.split(' ').any(|word| word.len() > 3 && is_term(word));
    if words != name && !is_term(name) && has_term() { words } else { name.to_owned() }
}

pub(super) struct Query {
    pub(super) text: NormalizedText,
    /// English words, and runs of Chinese characters.
    pub(super) words: Vec<String>,
    /// Whether words also match as prefixes, for a query that is still being typed.
    pub(super) is_unfinished: bool,
}

impl Query {
    pub(super) fn new(typed: &str) -> Query {
        let mut words = Vec::new();
        for piece in typed.split(|letter: char| !letter.is_alphanumeric()) {
            let plain = NormalizedText::of(&[piece]);
            let parts: Vec<_> = plain.0.split_whitespace().collect();
            let runs = parts.chunk_by(|one, next| !one.is_ascii() && !next.is_ascii());
            words.extend(runs.map(|run| run.join(" ")));
        }
        let counts = |word: &String| FILLERS.split(' ').all(|filler| filler != word);
        if words.iter().any(counts) {
            words.retain(counts);
        }
        Query { text: NormalizedText::of(&[typed]), words, is_unfinished: false }
    }

    /// Parses the user's input, replacing aliases with the names that the lessons use, and splitting names from code
    /// into their words.
    pub(super) fn typed(typed: &str) -> Query {
        let rename = |text: String, (other, ours): &(&str, &str)| text.replace(other, ours);
        let spelled_out = Vec::from_iter(typed.split_inclusive(is_no_letter).map(spelled_out));
        Query::new(&synonyms::OTHER_NAMES.iter().fold(spelled_out.concat().to_lowercase(), rename))
    }

    /// Lists the topic words for which the query has a synonym, each with that synonym: "again" gives "twice".
    fn synonyms(&self, with_negations: bool) -> Vec<(&'static str, &str)> {
        let is_typed = |phrase: &&str| self.text.has(NormalizedText::of(&[phrase]).0.trim());
        let as_typed = |phrase: &'static str| {
            let lower = phrase.to_lowercase();
            self.words.iter().find(|word| stem(word) == stem(&lower)).map_or(phrase, String::as_str)
        };
        (synonyms::ALL.iter().chain(with_negations.then_some(&synonyms::NEGATIONS)))
            .filter_map(|(word, phrases)| {
                Some((*word, as_typed(phrases.split(", ").find(is_typed)?)))
            })
            .collect()
    }

    /// Returns the query's text, plus the topic words for which it has a synonym.
    pub(super) fn with_synonyms(&self, with_negations: bool) -> NormalizedText {
        let words = self.synonyms(with_negations).into_iter().map(|(word, _)| word);
        NormalizedText::of(&Vec::from_iter([self.text.0.as_str()].into_iter().chain(words)))
    }

    /// Lists the English words, the synonyms, and all pairs of adjacent Chinese characters, since Chinese has no spaces
    /// between words.
    pub(super) fn keywords(&self) -> Vec<Keyword> {
        let mut keywords: Vec<Keyword> = Vec::new();
        let mut add = |text: String, typed: String, is_synonym: bool| {
            if keywords.iter().all(|keyword| keyword.text != text) {
                keywords.push(Keyword { text, typed, is_synonym });
            }
        };
        // A short number is mostly part of a version. A long one can be an error's code.
        let counts = |word: &&String| {
            let is_short_number = word.len() < 3 && word.parse::<u8>().is_ok();
            !is_short_number && COMMON.split(' ').all(|common| common != *word)
        };
        for word in self.words.iter().filter(counts) {
            let parts: Vec<_> = word.split(' ').collect();
            for run in parts.split(|part| PARTICLES.contains(part)) {
                // A character that is left over from a sentence is seldom a word.
                for pair in run.windows(parts.len().min(2)) {
                    if COMMON_PAIRS.split(' ').all(|common| common != pair.concat()) {
                        add(pair.join(" "), pair.concat(), false);
                    }
                }
            }
        }
        for (word, typed) in self.synonyms(true) {
            add(word.to_owned(), typed.to_owned(), true);
        }
        keywords
    }

    /// Returns the share of the typed words and Chinese characters that a lesson `has`.
    pub(super) fn share(&self, has: impl Fn(&str) -> bool) -> f32 {
        let keywords = self.keywords();
        let typed = keywords.iter().filter(|keyword| !keyword.is_synonym);
        let parts: Vec<_> = typed.flat_map(|keyword| keyword.text.split(' ')).collect();
        parts.iter().filter(|part| has(part)).count() as f32 / parts.len().max(1) as f32
    }

    /// Adds up the words' weights. A run of Chinese characters counts as one word for every two of them.
    pub(super) fn weighed_length(&self, weight: impl Fn(&str) -> f32) -> f32 {
        let length = |word: &String| (word.split(' ').count() as f32 / 2.0).max(1.0) * weight(word);
        self.words.iter().map(length).sum()
    }

    /// Tells whether a text has every word of the query.
    pub(super) fn is_in(&self, text: &NormalizedText) -> bool {
        self.words.iter().all(|word| text.has(word) || self.is_unfinished && text.has_prefix(word))
    }

    pub(super) fn is_among(&self, texts: &[&str]) -> bool {
        self.is_in(&NormalizedText::of(texts))
    }

    /// Tells whether the query has every word of a name, perhaps within a sentence.
    pub(super) fn mentions(&self, name: &str) -> bool {
        Query::new(name).is_in(&self.text)
    }
}
