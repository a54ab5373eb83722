//! Ranks the lessons for a query.
//!
//! Each keyword that a lesson has adds to its score: the more, the fewer lessons have it, and more in a heading than in
//! a paragraph. No keyword is required, so a further word never empties the result. A topic whose name the query has
//! in full adds to its lessons, most to the first. The sum counts for more, the more of the query a lesson has, and
//! for each of the query's subjects that the lesson is about.

use std::cmp::Reverse;
use std::sync::Arc;

use faultline_engine::catalog;
use faultline_engine::words::Text;
use faultline_kernel::sorted;
use faultline_lessons::Lesson;

use super::index::{self, INDEX, IndexedLesson, PARAGRAPH};
use super::query::{Keyword, NormalizedText, Query};
use super::subjects::{self, Subjects};
use super::{tables, topics};

/// The number of lessons up to which a term is rare.
const RARE: usize = 8;
/// The share of the best score that a lesson needs, unless it has a rare term.
const CLOSE_ENOUGH: f32 = 0.3;
/// The score that a topic adds to its first lesson, for each word of its name.
const TOPIC: f32 = 20.0;
/// The factor for each of the query's subjects that a lesson is about.
const SUBJECT: f32 = 1.7;
/// The weight of a synonym, as a share of that of a typed word.
const SYNONYM: f32 = 0.75;
/// The weight of an everyday word, as a share of that of a term. Few lessons have "build", yet it tells nothing.
const EVERYDAY: f32 = 0.3;
/// The sum of its terms' rarities above which a lesson is close. One term alone never reaches it.
const CONVINCING: f32 = 6.5;

/// A lesson that was found, and why.
pub(crate) struct LessonMatch {
    pub(crate) lesson: &'static Arc<Lesson>,
    /// The query's words that the lesson has, as they were typed.
    pub(crate) words: Vec<String>,
    /// The lesson's mistake, if its name has one of the rare terms.
    pub(crate) mistake: Option<Text>,
}

/// The lessons for a query, the best first, and what is known of its words.
#[derive(Default)]
pub(crate) struct Ranking {
    pub(crate) matches: Vec<LessonMatch>,
    /// Whether even the best lesson only shares words with the query.
    pub(crate) is_weak: bool,
    pub(super) rare_words: Vec<String>,
    /// The English words that no lesson has.
    pub(crate) unknown_words: Vec<String>,
}

pub(super) fn rank(query: &Query) -> Ranking {
    let keywords =
        Vec::from_iter(query.keywords().into_iter().map(|it| WeighedKeyword::of(it, query)));
    let candidates = candidates(query, &keywords);
    let is_unknown = |word: &&WeighedKeyword| {
        let mut readings = keywords.iter().filter(|it| it.keyword.typed == word.keyword.typed);
        word.keyword.text.is_ascii() && readings.all(|reading| reading.lessons == 0)
    };
    let text = |word: &WeighedKeyword| word.keyword.text.clone();
    Ranking {
        is_weak: candidates.first().is_some_and(|best| !best.is_close(query)),
        matches: candidates.iter().map(Candidate::explained).collect(),
        rare_words: keywords.iter().filter(|word| word.is_rare()).map(text).collect(),
        unknown_words: keywords.iter().filter(is_unknown).map(text).collect(),
    }
}

/// Lists the lessons that are worth showing, the best first.
fn candidates<'a>(query: &Query, keywords: &'a [WeighedKeyword]) -> Vec<Candidate<'a>> {
    let (topics, subjects) = (topic_scores(query), Subjects::of(query));
    let leading = [figures(query), introductions(query), only_lessons_of_protocols(query)].concat();
    let candidate = |(at, indexed): (usize, &'static IndexedLesson)| {
        let found = keywords.iter().map(|word| (word, word.weights[at]));
        let found: Vec<_> = found.filter(|(_, weight)| *weight > 0.0).collect();
        let sum: f32 = found.iter().map(|(word, weight)| weight * word.rarity()).sum();
        let breadth = (1.0 + found.iter().map(|(word, _)| word.rarity()).sum::<f32>()).sqrt();
        let score =
            (topics[at].score + sum) * breadth * SUBJECT.powi(subjects.count(indexed) as i32);
        let nth = leading.iter().position(|id| *id == indexed.lesson.id).map(|nth| nth + 1);
        let rank = if indexed.titles.contains(&query.text) { Some(0) } else { nth };
        Candidate { indexed, found, topic: topics[at].clone(), score, rank }
    };
    let mut all: Vec<_> = INDEX.iter().enumerate().map(candidate).collect();
    let best = all.iter().map(|it| it.score).fold(f32::MIN_POSITIVE, f32::max);
    all.retain(|it| it.score >= best * CLOSE_ENOUGH || it.is_asked_for(query));
    sorted::sort_by_key(&mut all, |it| {
        (it.rank.unwrap_or(usize::MAX), Reverse((it.score * 100.0) as u32))
    });
    all
}

/// A keyword with its weight in each lesson of the index.
struct WeighedKeyword {
    keyword: Keyword,
    weights: Vec<f32>,
    /// The number of lessons that have the keyword.
    lessons: usize,
    is_term: bool,
}

impl WeighedKeyword {
    fn of(keyword: Keyword, query: &Query) -> WeighedKeyword {
        let weigh = |matches: &dyn Fn(&NormalizedText) -> bool| {
            Vec::from_iter(INDEX.iter().map(|lesson| lesson.weight(matches)))
        };
        let mut weights = weigh(&|text| text.has(&keyword.text));
        let may_be_unfinished = query.words.last() == Some(&keyword.text);
        if may_be_unfinished && weights.iter().all(|weight| *weight == 0.0) {
            weights = weigh(&|text| text.has_prefix(&keyword.text));
        }
        let lessons = weights.iter().filter(|weight| **weight > 0.0).count();
        WeighedKeyword { is_term: index::is_term(&keyword.text), keyword, weights, lessons }
    }

    fn is_rare(&self) -> bool {
        (1..=RARE).contains(&self.lessons) && self.is_term && !self.keyword.is_synonym
    }

    /// Returns the inverse document frequency, lowered for a synonym and for an everyday word.
    fn rarity(&self) -> f32 {
        let rarity = (1.0 + INDEX.len() as f32 / (self.lessons as f32 + 1.0)).ln();
        match self {
            _ if self.keyword.is_synonym => rarity * SYNONYM,
            _ if self.is_term => rarity,
            _ => rarity * EVERYDAY,
        }
    }
}

/// A lesson, and how it matches the query.
struct Candidate<'a> {
    indexed: &'static IndexedLesson,
    /// The keywords that the lesson has, each with its weight there.
    found: Vec<(&'a WeighedKeyword, f32)>,
    topic: TopicScore,
    score: f32,
    /// The lesson's rank whatever the scores, if the query is its title or names what it introduces.
    rank: Option<usize>,
}

impl Candidate<'_> {
    fn is_asked_for(&self, query: &Query) -> bool {
        let is_named = |name: &Text| query.mentions(name.en) || query.mentions(name.zh);
        self.rank.is_some()
            || self.indexed.mistakes.iter().any(is_named)
            || self.found.iter().any(|(word, _)| word.is_rare())
    }

    /// Tells whether the lesson is about what the query asks. A product's name alone does not show that: the rest of
    /// the query may be about installing it.
    fn is_close(&self, query: &Query) -> bool {
        // A term that only a paragraph mentions is no evidence.
        let terms = self.found.iter().filter(|(word, weight)| word.is_term && *weight > PARAGRAPH);
        let evidence: f32 = terms.map(|(word, _)| word.rarity()).sum();
        let has = |part: &str| self.found.iter().any(|(word, _)| word.keyword.typed.contains(part));
        let has_most = (evidence > 0.0 || self.rank.is_some()) && query.share(has) > 0.5;
        self.topic.is_symptom || evidence > CONVINCING || has_most
    }

    fn explained(&self) -> LessonMatch {
        let mut words: Vec<String> = Vec::new();
        for Keyword { typed, .. } in self.found.iter().map(|(word, _)| &word.keyword) {
            let first = typed.chars().next().filter(|letter| !letter.is_ascii());
            let is_listed = words.iter().any(|word| word.contains(typed));
            match (words.last_mut(), first) {
                _ if is_listed => {}
                // Pairs of characters that overlap are one word, such as 一致性.
                (Some(last), Some(first)) if last.ends_with(first) => {
                    last.extend(typed.chars().skip(1))
                }
                _ => words.push(typed.clone()),
            }
        }
        let is_named = |name: &&Text| {
            let name = NormalizedText::of(&[name.en, name.zh]);
            self.found.iter().any(|(word, _)| word.is_rare() && name.has(&word.keyword.text))
        };
        let mistake = self.indexed.mistakes.iter().find(is_named).copied();
        LessonMatch { lesson: self.indexed.lesson, words, mistake }
    }
}

/// A lesson's score from the topics that a query names.
#[derive(Clone, Default)]
struct TopicScore {
    /// The score of the best topic. Longer names are more specific, so "lock stuck" adds more than "stuck".
    score: f32,
    /// Whether the query names a symptom, such as "lock stuck", and not only a subject, such as "Raft".
    is_symptom: bool,
}

/// Returns the topics' score for each lesson of the index.
fn topic_scores(query: &Query) -> Vec<TopicScore> {
    let (meaning, surely) = (query.with_synonyms(true), query.with_synonyms(false));
    let mut scores = vec![TopicScore::default(); INDEX.len()];
    let weight = |word: &str| if query.text.has(word) { 1.0 } else { SYNONYM };
    for (names, ids) in topics::ALL {
        for name in names.split(", ").map(Query::new).filter(|name| name.is_in(&meaning)) {
            let score = TOPIC * name.weighed_length(weight);
            let is_symptom = name.is_in(&surely) && !subjects::is_name(&name);
            for (best, indexed) in scores.iter_mut().zip(INDEX.iter()) {
                if let Some(nth) = ids.iter().position(|id| *id == indexed.lesson.id) {
                    best.score = best.score.max(score / (1.0 + nth as f32));
                    best.is_symptom |= is_symptom;
                }
            }
        }
    }
    scores
}

/// Lists the lessons of the figures that a query names.
fn figures(query: &Query) -> Vec<&'static str> {
    let is_named = |names: &str| names.split(", ").any(|name| query.mentions(name));
    topics::FIGURES.iter().filter(|(names, _)| is_named(names)).map(|(_, id)| *id).collect()
}

/// Lists the introductory lessons for a query that consists of one name, or that compares several names.
fn introductions(query: &Query) -> Vec<&'static str> {
    let compares = !tables::asked_for(query).is_empty();
    let is_asked_for =
        |name: &str| Query::new(name).words == query.words || compares && query.mentions(name);
    let named =
        topics::INTRODUCTIONS.iter().filter(|(names, _)| names.split(", ").any(is_asked_for));
    named.map(|(_, id)| *id).collect()
}

/// Lists the lesson of each protocol that the query names, if the protocol has only one. That outranks any symptom.
fn only_lessons_of_protocols(query: &Query) -> Vec<&'static str> {
    let is_named =
        |name: &str| catalog::all().any(|entry| entry.id == name) && query.mentions(name);
    let named =
        topics::ALL.iter().filter(|(names, ids)| ids.len() == 1 && names.split(", ").any(is_named));
    named.map(|(_, ids)| ids[0]).collect()
}
