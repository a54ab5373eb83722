//! Finds lessons, levels, recipes, protocols, terms and tables that match the user's query.

mod index;
pub(crate) mod known;
pub(crate) mod levels;
mod query;
pub(crate) mod ranking;
mod subjects;
mod synonyms;
mod tables;
#[cfg(test)]
mod tests;
pub(crate) mod topics;

use std::sync::Arc;

use faultline_engine::catalog::{self, Entry, Name};
use faultline_engine::script::nearest;
use faultline_engine::words::{Lang, terms};
use faultline_kernel::sorted;
use faultline_lessons::chapters::Chapter;
use faultline_lessons::reading_paths::{READING_PATHS, ReadingPath};
use faultline_lessons::{AS_PUBLISHED, Lesson};

use known::Known;
use query::{NormalizedText, Query};
use ranking::Ranking;

#[derive(Default)]
pub(crate) struct Found {
    /// Products that are not simulated themselves, each with the name that matched.
    pub known: Vec<(&'static Known, &'static str)>,
    pub lessons: Vec<&'static Arc<Lesson>>,
    pub recipes: Vec<&'static Arc<Lesson>>,
    pub protocols: Vec<(&'static Entry, &'static Name)>,
    /// Glossary terms, each with its meaning.
    pub terms: Vec<(&'static str, &'static str)>,
    /// A spelling suggestion, if nothing matched.
    pub meant: Option<&'static str>,
}

/// Finds the items that match `words` in any language, and the lessons about a symptom, best match first.
pub(crate) fn find(words: &str, lang: Lang) -> Found {
    find_with_reasons(words, lang).0
}

/// Finds the same as [`find`], and also returns why each lesson matches.
pub(crate) fn find_with_reasons(words: &str, lang: Lang) -> (Found, Ranking) {
    let mut query = Query::typed(words);
    if query.words.is_empty() {
        return Default::default();
    }
    let mut ranking = ranking::rank(&query);
    let mut found = search(&query, lang);
    if found.is_empty() {
        query.is_unfinished = true;
        found = search(&query, lang);
    }
    // Nothing has all words of a sentence, so look for the names in it.
    if found.terms.is_empty() || !tables::asked_for(&query).is_empty() {
        found.terms = terms_mentioned(&query, lang);
    }
    if found.protocols.is_empty() {
        let is_named = |(_, name): &(&Entry, &Name)| {
            let title = NormalizedText::of(&[name.title.en, name.title.zh]);
            ranking.rare_words.iter().any(|word| word.is_ascii() && title.has(word))
        };
        found.protocols = catalog::entries().filter(is_named).collect();
    }
    found.lessons = ranking.matches.iter().map(|found| found.lesson).collect();
    found.meant = if found.is_empty() { meant(&words.to_lowercase()) } else { None };
    let names = found.known.iter().flat_map(|(known, _)| known.names).copied();
    let names = Vec::from_iter(
        names
            .chain(find_paths(words).iter().map(|path| path.names))
            .chain(found.protocols.iter().map(|(_, name)| name.title.en))
            .chain(found.terms.iter().map(|(name, _)| *name)),
    );
    let explained = NormalizedText::of(&names);
    ranking.unknown_words.retain(|word| !explained.has(word));
    (found, ranking)
}

/// Tells whether the words are a name of the manual.
pub(crate) fn asks_for_manual(words: &str) -> bool {
    let query = Query::typed(words);
    !query.words.is_empty()
        && query.is_among(&["user manual docs documentation tutorial help 使用手册 文档 教程 帮助"])
}

/// Finds the built-in script of the figure that these words name, such as `Fig. 8`.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn find_figure(words: &str) -> Option<&'static str> {
    let is_typed = |name| Query::new(name).words == Query::new(words).words;
    topics::FIGURES.iter().find(|(names, _)| names.split(", ").any(is_typed)).map(|(_, id)| *id)
}

/// Finds the reading paths that these words name.
pub(crate) fn find_paths(words: &str) -> Vec<&'static ReadingPath> {
    let query = Query::typed(words);
    let is_named = |path: &&ReadingPath| path.names.split(", ").any(|name| query.mentions(name));
    READING_PATHS.iter().filter(is_named).collect()
}

/// Finds the chapters whose tables compare what these words name.
pub(crate) fn find_tables(words: &str) -> Vec<&'static Chapter> {
    tables::asked_for(&Query::typed(words))
}

/// Lists the glossary terms that `query` mentions, with their meanings.
fn terms_mentioned(query: &Query, lang: Lang) -> Vec<(&'static str, &'static str)> {
    let is_mentioned = |name: &&str| !name.is_empty() && query.mentions(name);
    (terms::all().iter())
        .filter(|term| [term.name.en, term.name.zh, term.also.en].iter().any(is_mentioned))
        .map(|term| (term.name.say(lang), term.meaning.say(lang)))
        .collect()
}

/// Finds the items other than lessons that have all words of the query.
fn search(query: &Query, lang: Lang) -> Found {
    // The last word of a product's name is often a common one: "queue" does not ask for Solid Queue.
    let is_asked_for = |name: &&&str| {
        let first = if query.words.len() == 1 { name.split(' ').next() } else { None };
        // A concept needs its full name: "cache" does not ask for cache penetration.
        let is_product = name.starts_with(|letter: char| letter.is_ascii_uppercase());
        query.mentions(name) || is_product && query.is_among(&[first.unwrap_or(name)])
    };
    let product = |known: &'static Known| Some((known, *known.names.iter().find(is_asked_for)?));
    let is_described = |(entry, name): &(&Entry, &Name)| {
        let texts = [name.title, entry.gloss, entry.arena.title].map(|text| [text.en, text.zh]);
        query.is_among(&[texts.as_flattened(), &[entry.id]].concat())
    };
    let mut protocols: Vec<_> = catalog::entries().filter(is_described).collect();
    sorted::sort_by_key(&mut protocols, |(entry, name)| {
        !query.is_among(&[name.title.en, name.title.zh, entry.id])
    });
    let is_on_cover = |recipe: &&Arc<Lesson>| {
        query.is_among(
            Lang::ALL.map(|lang| [recipe.title(lang), recipe.teaser(lang)]).as_flattened(),
        )
    };
    Found {
        known: known::ALL.iter().filter_map(product).collect(),
        lessons: Vec::new(),
        recipes: AS_PUBLISHED.iter().filter(is_on_cover).collect(),
        protocols,
        terms: (terms::all().iter())
            .filter(|term| {
                query.is_among(&[term.name.en, term.name.zh, term.also.en, term.also.zh])
            })
            .map(|term| (term.name.say(lang), term.meaning.say(lang)))
            .collect(),
        meant: None,
    }
}

impl Found {
    pub(crate) fn is_empty(&self) -> bool {
        self.known.is_empty()
            && self.lessons.is_empty()
            && self.recipes.is_empty()
            && self.protocols.is_empty()
            && self.terms.is_empty()
    }
}

fn meant(wanted: &str) -> Option<&'static str> {
    let names = known::ALL.iter().flat_map(|it| it.names).copied();
    let ids = catalog::entries().flat_map(|(entry, name)| [entry.id, name.title.en]);
    let all: Vec<_> = names.chain(ids).map(|name| (name.to_lowercase(), name)).collect();
    let found = nearest(wanted.trim(), all.iter().map(|(lower, _)| lower.as_str()))?;
    all.iter().find(|(lower, _)| lower == found).map(|(_, name)| *name)
}
