//! Matches whole words by their stems: "Raft" does not match "overdraft", but "charged" matches "charges".

use super::synonyms;

/// Stop words, which are ignored unless the query has no other words.
const FILLERS: &str =
    "a an the is are was were be been has have got gets my our i we it of to do does how why what";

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
}

fn narrow(letter: char) -> char {
    match letter {
        '！'..='～' => char::from_u32(letter as u32 - 0xFEE0).unwrap_or(letter),
        _ => letter,
    }
}

fn stem(word: &str) -> &str {
    let without = |ending, least| word.strip_suffix(ending).filter(|stem| stem.len() >= least);
    let mut endings = ["ying", "ing", "ies", "ied", "ed", "es", "e", "y"].into_iter();
    endings.find_map(|ending| without(ending, 4)).or(without("s", 3)).unwrap_or(word)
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

    /// Parses the user's input, replacing aliases with the names that the lessons use.
    pub(super) fn typed(typed: &str) -> Query {
        let rename = |text: String, (other, ours): &(&str, &str)| text.replace(other, ours);
        Query::new(&synonyms::OTHER_NAMES.iter().fold(typed.to_lowercase(), rename))
    }

    /// Returns the query's text plus each topic word for which it contains a synonym: "again" adds "twice".
    pub(super) fn with_synonyms(&self) -> NormalizedText {
        let mut texts = vec![self.text.0.as_str()];
        for (word, phrases) in synonyms::ALL {
            if phrases
                .split(", ")
                .any(|phrase| self.text.has(NormalizedText::of(&[phrase]).0.trim()))
            {
                texts.push(word);
            }
        }
        NormalizedText::of(&texts)
    }

    /// Lists the English words of four or more letters, and all pairs of adjacent Chinese
    /// characters, since Chinese has no spaces between words.
    pub(super) fn keywords(&self) -> Vec<String> {
        let mut keywords = Vec::new();
        for word in self.words.iter().filter(|word| word.len() > 3) {
            let parts: Vec<_> = word.split(' ').collect();
            keywords.extend(parts.windows(parts.len().min(2)).map(|pair| pair.join(" ")));
        }
        keywords
    }

    /// Tells whether a text has every word of the query.
    pub(super) fn is_in(&self, text: &NormalizedText) -> bool {
        let begins = |word| self.is_unfinished && text.0.contains(&format!(" {word}"));
        self.words.iter().all(|word| text.has(word) || begins(word))
    }

    pub(super) fn is_among(&self, texts: &[&str]) -> bool {
        self.is_in(&NormalizedText::of(texts))
    }

    /// Tells whether the query has every word of a name, perhaps within a sentence.
    pub(super) fn mentions(&self, name: &str) -> bool {
        Query::new(name).is_in(&self.text)
    }
}
