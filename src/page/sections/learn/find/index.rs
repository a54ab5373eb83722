//! Ranks lessons and protocols by BM25, over their example queries and their own words.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use faultline_engine::catalog::{self, Entry, Name};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{Lesson, chapters, mistakes, queries};
use faultline_player::base::route::protocol_id;

use super::terms::{Terms, keywords, plain};

/// BM25's saturation of a term's count, and its normalisation by a document's length.
const K1: f32 = 2.0;
const B: f32 = 0.6;
/// The weight of a term in a lesson's paragraphs. Elsewhere it is 1.
const PARAGRAPH: f32 = 0.3;

#[derive(Clone, Copy)]
pub(super) enum Document {
    Lesson(&'static Arc<Lesson>),
    Protocol(&'static Entry, &'static Name),
    /// The subjects that nothing here covers.
    None,
}

#[derive(Default)]
pub(super) struct Index {
    /// Each document with its length.
    documents: Vec<(Document, f32)>,
    /// For each term, the documents that have it, with its count there.
    postings: HashMap<String, Vec<(usize, f32)>>,
    /// The terms of each title and example query, with its document.
    examples: Vec<(Terms, usize)>,
}

/// Returns the index, which is built on first use, and again once the example queries have come.
pub(super) fn index() -> &'static Index {
    static INDEXES: [OnceLock<Index>; 2] = [const { OnceLock::new() }; 2];
    INDEXES[usize::from(queries::are_loaded())].get_or_init(Index::new)
}

/// Lists the names of the mistakes that a lesson teaches.
pub(super) fn mistakes_of(lesson: &Lesson) -> impl Iterator<Item = Text> {
    let taught = mistakes::all().iter().filter(|it| it.lessons().any(|id| id == lesson.id));
    taught.map(|mistake| mistake.name())
}

impl Index {
    fn new() -> Index {
        let mut index = Index::default();
        let both = |texts: &[Text]| Vec::from_iter(texts.iter().flat_map(|it| [it.en, it.zh]));
        for lesson in faultline_lessons::with_recipes() {
            let listed = chapters::all().filter(|listed| listed.id == lesson.id);
            let names = Vec::from_iter(listed.map(|it| it.subtitle).chain(mistakes_of(lesson)));
            let words = [both(&names), Lang::ALL.map(|lang| lesson.teaser(lang)).into()].concat();
            let titles = Lang::ALL.map(|lang| lesson.title(lang));
            index.add(Document::Lesson(lesson), lesson.id, &titles, &words);
            for part in &lesson.script.task.parts {
                index.count(&Lang::ALL.map(|lang| part.text.say(lang)), PARAGRAPH);
            }
        }
        for (entry, name) in catalog::entries() {
            let (titles, words) = ([name.title.en, name.title.zh, entry.id], both(&[entry.gloss]));
            index.add(Document::Protocol(entry, name), &protocol_id(entry), &titles, &words);
        }
        let absent = Vec::from_iter(queries::nearest().iter().map(|nearest| nearest.names));
        index.add(Document::None, "none", &[], &absent);
        index
    }

    fn add(&mut self, document: Document, id: &str, titles: &[&str], words: &[&str]) {
        let (at, examples) = (self.documents.len(), [titles, &queries::of(id)].concat());
        self.documents.push((document, 0.0));
        self.examples.extend(examples.iter().map(|example| (Terms::keywords(example), at)));
        self.count(&[&examples, words].concat(), 1.0);
    }

    /// Adds texts to the last document.
    fn count(&mut self, texts: &[&str], weight: f32) {
        let at = self.documents.len() - 1;
        keywords(&plain(&texts.join(" ")), &mut |term, _| {
            self.documents[at].1 += weight;
            let postings = self.postings.entry(term.into_owned()).or_default();
            match postings.last_mut() {
                Some((last, count)) if *last == at => *count += weight,
                _ => postings.push((at, weight)),
            }
        });
    }

    pub(super) fn postings(&self, term: &str) -> &[(usize, f32)] {
        self.postings.get(term).map_or(&[], Vec::as_slice)
    }

    /// Returns a term's inverse document frequency.
    pub(super) fn rarity(&self, term: &str) -> f32 {
        let (all, having) = (self.documents.len() as f32, self.postings(term).len().max(1) as f32);
        (1.0 + (all - having + 0.5) / (having + 0.5)).ln()
    }

    /// Finds the commonest term that begins like an unfinished word.
    pub(super) fn completion(&self, start: &str) -> Option<&str> {
        let terms = self.postings.iter().filter(|(term, _)| term.starts_with(start));
        terms.max_by_key(|(term, postings)| (postings.len(), *term)).map(|(term, _)| term.as_str())
    }

    /// Scores each document. The scores are scaled, so that a long query has about those of a short one.
    pub(super) fn scores(&self, query: &Terms) -> Vec<(Document, f32)> {
        let mean = self.documents.iter().map(|it| it.1).sum::<f32>() / self.documents.len() as f32;
        let terms = query.0.iter().enumerate().filter(|(at, term)| !query.0[..*at].contains(term));
        let terms = Vec::from_iter(terms.map(|(_, term)| term));
        let scale = terms.iter().map(|term| self.rarity(term)).sum::<f32>().sqrt();
        let mut scores = Vec::from_iter(self.documents.iter().map(|it| (it.0, 0.0)));
        for term in terms {
            for &(at, count) in self.postings(term) {
                let saturated = count / (count + K1 * (1.0 - B + B * self.documents[at].1 / mean));
                scores[at].1 += self.rarity(term) * saturated / scale;
            }
        }
        scores
    }

    /// Lists the documents that have the query as a title or an example.
    pub(super) fn exactly(&self, query: &Terms) -> Vec<usize> {
        let is_same = |(example, _): &&(Terms, usize)| example == query && !query.0.is_empty();
        self.examples.iter().filter(is_same).map(|(_, at)| *at).collect()
    }
}
