//! The collations that decide which texts are equal.

use serde::{Deserialize, Serialize};

/// The letters from U+00C0 to U+00FF without case and accents, as most collations have them.
const PLAIN_LETTERS: &str = "aaaaaaæceeeeiiiiðnooooo×øuuuuyþßaaaaaaæceeeeiiiiðnooooo÷øuuuuyþy";

/// A collation's rules for ASCII, the letters of Latin-1, and emoji. Any other character equals only itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Collation {
    /// PostgreSQL's, and those of MySQL that end in `_bin` or `_cs`.
    Exact,
    /// MySQL's default.
    #[default]
    Unicode9,
    Unicode4,
    General,
    Swedish,
    /// Several of the above. The default stands in for them.
    Mixed,
    /// Any other `_ci` collation, such as a language's. The default stands in for it.
    Unlisted,
}

impl Collation {
    pub fn ignores_case(self) -> bool {
        self != Collation::Exact
    }

    /// Returns the collation for a schema that has columns of both.
    pub fn beside(self, other: Collation) -> Collation {
        match (self, other) {
            _ if self == other => self,
            (Collation::Unlisted, _) | (_, Collation::Unlisted) => Collation::Unlisted,
            _ => Collation::Mixed,
        }
    }

    /// Returns the one form of all texts that equal this one.
    pub fn key(self, text: &str) -> String {
        use Collation::{Exact, General, Mixed, Swedish, Unicode4, Unicode9, Unlisted};
        let rules = if matches!(self, Mixed | Unlisted) { Unicode9 } else { self };
        let mut key = String::with_capacity(text.len());
        for letter in text.chars() {
            match (rules, letter) {
                (Exact, _) | (Swedish, 'ÿ') => key.push(letter),
                (Unicode9 | Unicode4, 'ß') => key.push_str("ss"),
                (Unicode9, 'æ' | 'Æ') => key.push_str("ae"),
                (Unicode9, 'ø' | 'Ø') => key.push('o'),
                (Unicode9 | Swedish, 'ð' | 'Ð') => key.push('d'),
                (General, 'ß') => key.push('s'),
                (Unicode4 | General, '\u{10000}'..) => key.push(char::REPLACEMENT_CHARACTER),
                (Swedish, 'ü' | 'Ü') => key.push('y'),
                (Swedish, 'å' | 'Å' | '[') => key.push('å'),
                (Swedish, 'ä' | 'Ä' | 'æ' | 'Æ' | '\\') => key.push('æ'),
                (Swedish, 'ö' | 'Ö' | ']') => key.push('ö'),
                (_, 'À'..='ÿ') => key.extend(PLAIN_LETTERS.chars().nth(letter as usize - 0xC0)),
                _ => key.push(letter.to_ascii_lowercase()),
            }
        }
        key
    }
}
