//! The glossary, and where a text uses its terms. The page loads the `.terms` files with the lessons' texts.

use std::ops::Range;
use std::sync::OnceLock;

pub use super::glossary::Term;
use super::glossary::{self, BUILT_IN, Glossary};
use super::{Lang, Text};

pub const PROTOCOL: Text = Text::new("Protocol", "协议");
pub const GLOSSARY_TITLE: Text = Text::new("Glossary", "术语表");
pub const NOT_MODELLED: Text = Text::new("What is not modelled", "模型未包含的内容");

static GLOSSARY: OnceLock<Glossary> = OnceLock::new();

/// Takes the glossary from `lessons.txt`.
pub fn load(texts: &'static str) {
    if let Some(file) = texts.split('\x0c').find_map(|file| file.strip_prefix("glossary.terms\n")) {
        GLOSSARY.get_or_init(|| glossary::read(file));
    }
}

/// Takes the glossary that is compiled in. The page's program stays smaller by not calling this.
pub fn load_built_in() {
    GLOSSARY.get_or_init(|| glossary::read(BUILT_IN));
}

/// Returns the glossary. A browser has none until it is loaded.
fn glossary() -> Option<&'static Glossary> {
    if !cfg!(target_arch = "wasm32") {
        load_built_in();
    }
    GLOSSARY.get()
}

/// Lists the terms by chapter.
pub fn all() -> &'static [Term] {
    glossary().map_or(&[], |glossary| &glossary.terms)
}

/// Lists what the protocols do not model, by arena.
pub(super) fn limits() -> impl Iterator<Item = Text> {
    glossary().into_iter().flat_map(|glossary| &glossary.limits).copied()
}

/// A term at its place in a text.
#[derive(Clone, Debug)]
pub struct Mention {
    pub term: &'static Term,
    pub bytes: Range<usize>,
}

/// The spellings to look for in one script and language. A spelling paired with `None` only looks like a term.
pub struct TermSpellings(Vec<(&'static str, Option<&'static Term>)>);

impl TermSpellings {
    pub fn of(script: &str, lang: Lang) -> TermSpellings {
        let mut forms = Vec::new();
        for term in all().iter().filter(|term| term.fits(script)) {
            for form in term.forms.say(lang).split(", ").filter(|form| !form.is_empty()) {
                forms.push(
                    form.strip_prefix('!').map_or((form, Some(term)), |phrase| (phrase, None)),
                );
            }
        }
        TermSpellings(forms)
    }

    /// Finds the terms in a text, in order. Of spellings that begin at one place, the longest counts.
    pub fn mentions(&self, text: &str) -> Vec<Mention> {
        let (mut found, mut end) = (Vec::new(), 0);
        for (start, _) in text.char_indices() {
            if start < end || is_inside_word(text.as_bytes(), start) {
                continue;
            }
            let mut longest = None;
            for (form, term) in &self.0 {
                if let Some(length) = match_length(&text.as_bytes()[start..], form.as_bytes())
                    && start + length > end
                {
                    end = start + length;
                    longest = *term;
                }
            }
            if let Some(term) = longest {
                found.push(Mention { term, bytes: start..end });
            }
        }
        found
    }
}

/// Returns the length of `form` or its plural, if `text` begins with it. The match is case-sensitive only if `form`
/// begins with a capital letter.
fn match_length(text: &[u8], form: &[u8]) -> Option<usize> {
    let start = text.get(..form.len())?;
    let is_same =
        if form[0].is_ascii_uppercase() { start == form } else { start.eq_ignore_ascii_case(form) };
    let length = form.len() + usize::from(text.get(form.len()) == Some(&b's'));
    (is_same && !is_inside_word(text, length)).then_some(length)
}

/// Tells whether a place lies within a Latin word or a name such as `worker-a`.
fn is_inside_word(text: &[u8], at: usize) -> bool {
    let joins = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    text[..at].last().is_some_and(joins) && text.get(at).is_some_and(joins)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog;

    #[test]
    fn the_glossary_has_all_its_files() {
        let files = std::fs::read_dir("src/words/glossary").unwrap().map(|it| it.unwrap().path());
        for file in files.filter(|file| file.extension().is_some_and(|it| it == "terms")) {
            assert!(BUILT_IN.contains(&std::fs::read_to_string(&file).unwrap()), "{file:?}");
        }
    }

    #[test]
    fn every_limit_has_both_languages() {
        assert!(limits().count() > catalog::all().count());
        assert_eq!(limits().find(|limit| limit.zh.is_empty() || limit.en.contains("  ")), None);
    }

    fn found(protocol: &str, lang: Lang, text: &str) -> Vec<&'static str> {
        let mentions = TermSpellings::of(&format!("run {protocol}"), lang).mentions(text);
        mentions.iter().map(|mention| mention.term.name.en).collect()
    }

    #[test]
    fn a_word_has_the_sense_of_its_lesson() {
        let text = "Leases end with the term.";
        assert_eq!(found("lock/redis", Lang::En, text), ["lease"]);
        assert_eq!(found("cache/cache-aside", Lang::En, text), ["lease (memcached)"]);
        assert_eq!(found("agree/raft", Lang::En, text), ["lease (of a leader)", "term"]);
    }

    #[test]
    fn everyday_words_and_names_of_machines_are_no_terms() {
        for (protocol, lang, text) in [
            (
                "agree/raft",
                Lang::En,
                "In terms of logic, replica-a is determined to release the lock.",
            ),
            ("commit/tcc", Lang::En, "Please confirm the statement and watch the log."),
            ("commit/two-phase", Lang::Zh, "两家银行锁住账户。"),
            ("commit/two-phase", Lang::Zh, "worker-a 尚未决定是否对账户加锁。"),
        ] {
            assert_eq!(found(protocol, lang, text), [""; 0], "{text}");
        }
    }

    #[test]
    fn the_longest_spelling_counts() {
        assert_eq!(
            found("queue/celery", Lang::En, "a visibility timeout"),
            ["visibility time-out"]
        );
        assert_eq!(
            found("checkout/webhooks", Lang::Zh, "拿对账单来对账"),
            ["statement", "reconciliation"]
        );
    }

    #[test]
    fn no_spelling_has_two_senses_in_one_protocol() {
        for (entry, _) in catalog::entries() {
            for lang in Lang::ALL {
                let forms =
                    TermSpellings::of(&format!("run {}/{}", entry.arena.id, entry.id), lang).0;
                for (nth, (form, _)) in forms.iter().enumerate() {
                    assert!(
                        forms[..nth].iter().all(|(other, _)| other != form),
                        "{form} in {}",
                        entry.id
                    );
                }
            }
        }
    }

    #[test]
    fn every_term_is_listed_once_and_names_real_protocols() {
        let protocols: Vec<_> = catalog::entries()
            .map(|(entry, _)| format!("{}/{}", entry.arena.id, entry.id))
            .collect();
        for term in all() {
            assert_eq!(all().iter().filter(|it| it.name.en == term.name.en).count(), 1, "{term:?}");
            assert_eq!(term.forms.en.is_empty(), term.forms.zh.is_empty(), "{term:?}");
            for scope in term.scope.split(' ') {
                assert!(protocols.iter().any(|protocol| protocol.starts_with(scope)), "{term:?}");
            }
        }
    }
}
