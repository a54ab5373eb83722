//! Ranks the lessons for a query.

use std::cmp::Reverse;
use std::sync::{Arc, LazyLock};

use faultline_engine::catalog;
use faultline_engine::words::Lang;
use faultline_kernel::sorted;
use faultline_lessons::{Lesson, chapters};

use super::query::{NormalizedText, Query};
use super::{tables, topics};

/// A lesson's texts in both languages, ready to be searched.
struct Indexed {
    id: &'static str,
    is_core: bool,
    titles: [NormalizedText; 2],
    /// Title and subtitle.
    heading: NormalizedText,
    /// The heading with the names of protocol and chapter.
    subject: NormalizedText,
    teaser: NormalizedText,
    parts: Vec<NormalizedText>,
}

/// The search index of all lessons, with the core lessons first.
static INDEX: LazyLock<Vec<Indexed>> = LazyLock::new(|| {
    let mut index: Vec<_> = chapters::all().filter_map(Indexed::of).collect();
    sorted::sort_by_key(&mut index, |lesson| !lesson.is_core);
    index
});

impl Indexed {
    fn of(listed: &chapters::Listed) -> Option<Indexed> {
        let (lesson, chapter) =
            (faultline_lessons::find(listed.id)?, chapters::position(listed.id)?.chapter);
        let subject = lesson.subject().entry;
        let (_, protocol) = catalog::entries().find(|(entry, _)| std::ptr::eq(*entry, subject))?;
        let heading =
            Lang::ALL.map(|lang| [lesson.title(lang), listed.subtitle.say(lang)]).concat();
        let names = [protocol.title, chapter.title].map(|name| [name.en, name.zh]).concat();
        let parts = lesson.script.task.parts.iter();
        Some(Indexed {
            id: listed.id,
            is_core: listed.is_core,
            titles: Lang::ALL.map(|lang| NormalizedText::of(&[lesson.title(lang)])),
            heading: NormalizedText::of(&heading),
            subject: NormalizedText::of(&[heading, names, vec![protocol.id]].concat()),
            teaser: NormalizedText::of(&Lang::ALL.map(|lang| lesson.teaser(lang))),
            parts: parts
                .map(|part| NormalizedText::of(&Lang::ALL.map(|lang| part.text.say(lang))))
                .collect(),
        })
    }
}

/// Lists the lessons that match, the best first.
pub(super) fn lessons(query: &Query) -> Vec<&'static Arc<Lesson>> {
    let meaning = query.with_synonyms();
    let ranks = [
        by_text(&|lesson| lesson.titles.contains(&query.text)),
        introductions(query),
        only_lessons_of_protocols(query),
        by_topic(&|name| Query::new(name).is_in(&meaning)),
        by_text(&|lesson| query.is_in(&lesson.heading)),
        by_text(&|lesson| query.is_in(&lesson.subject)),
        by_topic(&|name| query.is_among(&[name])),
        by_text(&|lesson| query.is_in(&lesson.teaser)),
        by_text(&|lesson| lesson.parts.iter().any(|part| query.is_in(part))),
    ]
    .concat();
    let first_mentions = ranks.iter().enumerate().filter(|(at, id)| !ranks[..*at].contains(id));
    first_mentions.filter_map(|(_, id)| faultline_lessons::find(id)).collect()
}

/// Lists the few lessons whose covers share most keywords with a sentence, and at least two.
pub(super) fn nearest_lessons(query: &Query) -> Vec<&'static Arc<Lesson>> {
    const OFFERED: usize = 4;
    let mut hits = Vec::new();
    for word in query.keywords() {
        let ids = by_text(&|lesson| lesson.subject.has(&word) || lesson.teaser.has(&word));
        // Ignore a word that appears on too many covers to tell lessons apart.
        if ids.len() <= INDEX.len() / 3 {
            hits.extend(ids.into_iter().map(|id| (id, word.clone())));
        }
    }
    let shared = |id: &str| -> Vec<&str> {
        hits.iter().filter(|(hit, _)| *hit == id).map(|(_, word)| word.as_str()).collect()
    };
    let mut ids = by_text(&|lesson| match shared(lesson.id)[..] {
        [] | [_] => false,
        // Two pairs of characters that overlap are one word, such as 一致性.
        [one, next] => one.split_once(' ').is_none_or(|(_, last)| !next.starts_with(last)),
        _ => true,
    });
    sorted::sort_by_key(&mut ids, |id| Reverse(shared(id).len()));
    ids.into_iter().take(OFFERED).filter_map(faultline_lessons::find).collect()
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

/// Lists the lesson of each protocol that the query names, if the protocol has only one lesson.
/// Such a match ranks above any symptom in the query.
fn only_lessons_of_protocols(query: &Query) -> Vec<&'static str> {
    let named = catalog::entries().filter(|(entry, _)| query.mentions(entry.id));
    named
        .map(|(entry, _)| by_topic(&|name| name == entry.id))
        .filter(|ids| ids.len() == 1)
        .flatten()
        .collect()
}

fn by_text(matches: &dyn Fn(&Indexed) -> bool) -> Vec<&'static str> {
    INDEX.iter().filter(|lesson| matches(lesson)).map(|lesson| lesson.id).collect()
}

/// Lists the lessons of the matching topics. Longer names are more specific, so "lock stuck" ranks
/// above "stuck".
fn by_topic(matches: &dyn Fn(&str) -> bool) -> Vec<&'static str> {
    let longest = |names: &str| names.split(", ").filter(|name| matches(name)).map(str::len).max();
    let mut topics: Vec<_> =
        topics::ALL.iter().filter_map(|(names, ids)| Some((longest(names)?, *ids))).collect();
    sorted::sort_by_key(&mut topics, |(length, _)| Reverse(*length));
    topics.into_iter().flat_map(|(_, ids)| ids).copied().collect()
}
