//! Texts in every language, side by side, so that no translation is forgotten when one changes.

use std::fmt;

#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    serde::Serialize,
    serde::Deserialize,
)]
/// A language that Faultline speaks.
#[serde(rename_all = "lowercase")]
pub enum Lang {
    /// English, the default.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

impl Lang {
    /// All languages, in the order in which they are offered to the user.
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Zh];

    /// Returns the BCP 47 tag, for the page's `lang` attribute.
    pub const fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Zh => "zh-Hans",
        }
    }

    /// Returns the two-letter language code that scripts use.
    pub const fn short(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Zh => "zh",
        }
    }

    /// Returns the language's name in that language.
    pub const fn endonym(self) -> &'static str {
        match self {
            Lang::En => "English",
            Lang::Zh => "简体中文",
        }
    }

    /// Returns a label of one or two characters, for places where the language's name does not fit.
    pub const fn sign(self) -> &'static str {
        match self {
            Lang::En => "EN",
            Lang::Zh => "中",
        }
    }

    /// Returns the language for a browser's tag such as `zh-CN`, or `None` if it is not supported.
    pub fn of_tag(tag: &str) -> Option<Lang> {
        let primary = tag.split(['-', '_']).next()?.to_ascii_lowercase();
        match primary.as_str() {
            "en" => Some(Lang::En),
            "zh" => Some(Lang::Zh),
            _ => None,
        }
    }
}

/// The same text in every language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Text {
    /// The text in English.
    pub en: &'static str,
    /// The text in Simplified Chinese.
    pub zh: &'static str,
}

impl Text {
    /// Pairs an English text with its Chinese version.
    pub const fn new(en: &'static str, zh: &'static str) -> Text {
        Text { en, zh }
    }

    /// Returns the text in `lang`, with any placeholders unfilled.
    pub const fn say(self, lang: Lang) -> &'static str {
        match lang {
            Lang::En => self.en,
            Lang::Zh => self.zh,
        }
    }
}

/// A text in its author's language, with optional translations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Said {
    pub own: String,
    pub translated: Vec<(Lang, String)>,
}

impl Said {
    pub fn say(&self, lang: Lang) -> &str {
        let translated = self.translated.iter().find(|(known, _)| *known == lang);
        translated.map_or(&self.own, |(_, text)| text)
    }

    pub fn is_empty(&self) -> bool {
        self.own.is_empty()
    }
}

impl From<&str> for Said {
    fn from(own: &str) -> Said {
        Said { own: own.to_owned(), translated: Vec::new() }
    }
}

/// Fills the placeholders in `sentence`. `{}` takes the next value, and `{0}`, `{1}` and so on select a value by index.
pub fn fill(sentence: &str, values: &[impl AsRef<str>]) -> String {
    let mut filled = String::with_capacity(sentence.len() + 16);
    let (mut rest, mut next) = (sentence, 0);
    while let Some((before, after)) = rest.split_once('{') {
        let (place, after) = after.split_once('}').unwrap_or((after, ""));
        let nth = place.parse().unwrap_or(next);
        rest = push_value(&mut filled, before, values.get(nth).map_or("", AsRef::as_ref), after);
        next = nth + 1;
    }
    filled + rest
}

/// Appends the text `before` a placeholder and its `value`, and returns what remains of the text `after` it.
///
/// A Chinese template has spaces around a placeholder for a Latin name. They are dropped if the value is Chinese too.
#[inline(never)]
pub fn push_value<'t>(filled: &mut String, before: &str, value: &str, after: &'t str) -> &'t str {
    let joins =
        |left: &str, right: &str| left.ends_with(is_chinese) && right.starts_with(is_chinese);
    filled.push_str(before.strip_suffix(' ').filter(|text| joins(text, value)).unwrap_or(before));
    filled.push_str(value);
    after.strip_prefix(' ').filter(|text| joins(value, text)).unwrap_or(after)
}

/// Tells whether `letter` is a Chinese character. Punctuation is not.
pub fn is_chinese(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// Joins `label` and `value` with the language's colon, as in `law: holds`.
pub fn labelled(lang: Lang, label: &str, value: &str) -> String {
    fill(Text::new("{}: {}", "{}：{}").say(lang), &[label, value])
}

/// Removes a byte order mark and ends every line with LF, so that it does not matter how a file was saved.
pub fn with_plain_line_ends(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// Escapes text for HTML and SVG, also within attributes.
pub fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}

/// A wrapper that prints at most 40 characters of a text, for quoting a user's input in a message.
pub struct Short<'t>(pub &'t str);

impl fmt::Display for Short<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MOST: usize = 40;
        match self.0.char_indices().nth(MOST) {
            Some((at, _)) => write!(f, "{}…", &self.0[..at]),
            None => f.write_str(self.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_go_where_they_belong() {
        assert_eq!(fill("{} → {}.", &["a", "b"]), "a → b.");
        assert_eq!(fill("{}{}", &["a"]), "a");
        assert_eq!(fill("{1} ← {0}", &["a", "b"]), "b ← a");
        assert_eq!(fill("none", &["a"]), "none");
    }

    #[test]
    fn only_a_latin_value_stands_between_spaces_in_chinese() {
        assert_eq!(fill("让 {} 崩溃", &["bank"]), "让 bank 崩溃");
        assert_eq!(fill("让 {} 崩溃", &["协调者"]), "让协调者崩溃");
        assert_eq!(fill("{} {}", &["状态", "未决"]), "状态 未决");
    }
}
