//! Reads a `.terms` file; see `docs/glossary.md`.

use faultline_kernel::text::Text;

/// One sense of a word.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Term {
    pub name: Text,
    /// Other names that the field uses for the term.
    pub also: Text,
    pub meaning: Text,
    /// The comma-separated spellings that lessons mark as this term. An everyday word has none.
    pub forms: Text,
    /// Space-separated name prefixes of the protocols in whose lessons the word has this sense. Empty means all.
    pub scope: &'static str,
}

/// The contents of a `.terms` file.
pub(crate) struct Glossary {
    pub terms: Vec<Term>,
    /// The things that are not modelled.
    pub limits: Vec<Text>,
}

pub(crate) fn read(file: &'static str) -> Glossary {
    const NONE: Text = Text::new("", "");
    let (mut terms, mut limits) = (Vec::<Term>::new(), Vec::new());
    for (key, value) in file.lines().filter_map(|line| line.split_once(' ')) {
        let (en, zh) = value.split_once(" // ").unwrap_or((value, ""));
        let both = Text::new(en, zh);
        match (key, terms.last_mut()) {
            ("#", _) => {}
            ("limit", _) => limits.push(both),
            ("term", _) => {
                terms.push(Term { name: both, also: NONE, meaning: NONE, forms: NONE, scope: "" });
            }
            ("also", Some(term)) => term.also = both,
            ("marks", Some(term)) => term.forms = both,
            ("in", Some(term)) => term.scope = value,
            ("means", Some(term)) => term.meaning.en = value,
            ("zh", Some(term)) => term.meaning.zh = value,
            _ => debug_assert!(false, "not a line of the glossary: {key} {value}"),
        }
    }
    Glossary { terms, limits }
}
