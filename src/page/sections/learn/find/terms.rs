//! Splits a text into terms: the stems of English words, and Chinese characters alone and in pairs.

use std::borrow::Cow;
use std::ops::Range;

use rust_stemmers::{Algorithm, Stemmer};

/// Returns a text in lower case, with `２ＰＣ` as `2pc`.
pub(super) fn plain(text: &str) -> String {
    let narrow = |letter: char| match letter {
        '！'..='～' => char::from_u32(letter as u32 - 0xFEE0).unwrap_or(letter),
        _ => letter,
    };
    text.chars().map(|letter| narrow(letter).to_ascii_lowercase()).collect()
}

/// The words, and the Chinese characters, that say nothing about a subject.
const STOP_WORDS: &str = "a an the i we our my us you it its is are was were be been do does did to of in on at for and \
    or with that this how what why when which should can as by from has have had get gets got so but if s t";
const PARTICLES: [char; 8] = ['的', '了', '吗', '呢', '怎', '什', '么', '何'];

/// Calls `each` with those terms of a [`plain`] text that can rank it, and their places in it.
pub(super) fn keywords(text: &str, each: &mut dyn FnMut(Cow<str>, Range<usize>)) {
    let stop_words = Vec::from_iter(STOP_WORDS.split(' '));
    split(text, &mut |term, place| {
        if !stop_words.contains(&&text[place.clone()]) && !term.contains(PARTICLES) {
            each(term, place);
        }
    });
}

/// Calls `each` with the terms of a [`plain`] text, and their places in it.
fn split(text: &str, each: &mut dyn FnMut(Cow<str>, Range<usize>)) {
    let stemmer = Stemmer::create(Algorithm::English);
    let (mut word, mut character) = (None, None);
    for (at, letter) in text.char_indices().chain([(text.len(), ' ')]) {
        if letter.is_ascii_alphanumeric() {
            word.get_or_insert(at);
        } else if let Some(start) = word.take() {
            each(stemmer.stem(&text[start..at]), start..at);
        }
        let here = (!letter.is_ascii() && letter.is_alphanumeric()).then_some(at);
        for start in here.into_iter().flat_map(|at| character.into_iter().chain([at])) {
            let place = start..at + letter.len_utf8();
            each(text[place.clone()].into(), place);
        }
        character = here;
    }
}

/// The terms of some texts, to match names by: "Raft" is not in "overdraft", but "charged" is in "charges".
#[derive(PartialEq)]
pub(super) struct Terms(pub(super) Vec<String>);

impl Terms {
    pub(super) fn of(texts: &[&str]) -> Terms {
        let mut terms = Vec::new();
        split(&plain(&texts.join(" ")), &mut |term, _| terms.push(term.into_owned()));
        Terms(terms)
    }

    pub(super) fn keywords(text: &str) -> Terms {
        let mut terms = Vec::new();
        keywords(&plain(text), &mut |term, _| terms.push(term.into_owned()));
        Terms(terms)
    }

    fn is_within(&self, other: &Terms) -> bool {
        !self.0.is_empty() && self.0.iter().all(|term| other.0.contains(term))
    }

    /// Tells whether `texts` have each of these terms.
    pub(super) fn is_among(&self, texts: &[&str]) -> bool {
        self.is_within(&Terms::of(texts))
    }

    /// Tells whether these have each term of a name, perhaps within a sentence.
    pub(super) fn mentions(&self, name: &str) -> bool {
        Terms::of(&[name]).is_within(self)
    }
}
