//! Finds what matches a query in either language: lessons and protocols by their rank, and all else by its name.

mod index;
mod query;
mod tables;
mod terms;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;
use std::sync::Arc;

use faultline_engine::catalog::{self, Entry, Name};
use faultline_engine::script::nearest;
use faultline_engine::words::terms as glossary;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::sorted;
use faultline_lessons::Lesson;
use faultline_lessons::chapters::{self, Chapter};
use faultline_lessons::levels::{self, Level};
use faultline_lessons::queries::{self, Nearest};
use faultline_lessons::reading_paths::{READING_PATHS, ReadingPath};

use super::repair;
use index::{Document, index, mistakes_of};
use query::Query;
use terms::Terms;

/// The symptoms that the finder offers.
pub(crate) const SYMPTOMS: &[Text] = &[
    Text::new("charged twice", "重复扣款"),
    Text::new("balance below zero", "余额为负"),
    Text::new("lost order", "掉单"),
    Text::new("payment stuck", "支付卡住"),
    Text::new("job ran twice", "任务重复执行"),
    Text::new("two leaders", "脑裂"),
];

/// To fit, a document needs this score, and this many times the score of the subjects that we lack.
const FITS: f32 = 0.6;
const ABOVE_NONE: f32 = 1.5;
/// The share of the best score that a lesson needs to be listed, and that a recipe or protocol needs.
const CLOSE: f32 = 0.4;
const VERY_CLOSE: f32 = 0.8;

/// What a query finds, the best first.
#[derive(Default)]
pub(crate) struct Found {
    /// What is not simulated itself, each with the name that matched.
    pub(crate) nearest: Vec<(Nearest, &'static str)>,
    pub(crate) paths: Vec<&'static ReadingPath>,
    pub(crate) tables: Vec<&'static Chapter>,
    pub(crate) lessons: Vec<LessonMatch>,
    pub(crate) recipes: Vec<&'static Arc<Lesson>>,
    pub(crate) protocols: Vec<(&'static Entry, &'static Name)>,
    pub(crate) levels: Vec<&'static Level>,
    /// Glossary terms, each with its meaning.
    pub(crate) terms: Vec<(&'static str, &'static str)>,
    pub(crate) is_manual: bool,
    /// Whether even the best lesson only shares words with the query.
    pub(crate) is_weak: bool,
    pub(crate) unknown_words: Vec<String>,
    /// A name that is spelt almost like the query, if that is unknown.
    pub(crate) meant: Option<&'static str>,
}

/// A lesson that was found, and why.
pub(crate) struct LessonMatch {
    pub(crate) lesson: &'static Arc<Lesson>,
    /// The query's words that the lesson has.
    pub(crate) words: Vec<String>,
    /// The lesson's mistake, if the query names it.
    pub(crate) mistake: Option<Text>,
}

pub(crate) fn find(typed: &str, lang: Lang) -> Found {
    if typed.trim().is_empty() {
        return Found::default();
    }
    let (terms, query) = (Terms::of(&[typed]), Query::new(typed));
    let mut found = ranked(&query);
    let named = |names: &'static str| names.split(", ").find(|name| terms.mentions(name));
    found.nearest.extend(queries::nearest().iter().filter_map(|it| Some((*it, named(it.names)?))));
    found.paths.extend(READING_PATHS.iter().filter(|path| named(path.names).is_some()));
    found.tables = tables::asked_for(&terms);
    found.is_manual = is_example(typed, "manual");
    found.is_weak &= found.paths.is_empty() && found.tables.is_empty();

    let best = found.lessons.first().filter(|_| !found.is_weak).map(|best| best.lesson.id);
    found.levels.extend(levels::all().iter().filter(|level| {
        best == Some(level.lesson)
            || terms.is_among(&[repair::TITLE.en, repair::TITLE.zh, level.title.en, level.title.zh])
    }));
    for term in glossary::all() {
        let names = [term.name.en, term.name.zh, term.also.en, term.also.zh];
        if query.terms().is_among(&names) || names.iter().any(|name| terms.mentions(name)) {
            found.terms.push((term.name.say(lang), term.meaning.say(lang)));
        }
    }

    let names =
        found.nearest.iter().map(|it| it.0.names).chain(found.paths.iter().map(|it| it.names));
    let explained = Terms::of(&Vec::from_iter(names.chain(found.terms.iter().map(|it| it.0))));
    found.unknown_words = query.unknown_words();
    found.unknown_words.retain(|word| !explained.mentions(word));
    found.meant = found.unknown_words.first().and_then(|_| meant(typed));
    found
}

/// Finds the lessons, recipes and protocols. One that has the query as its title or as an example comes first.
fn ranked(query: &Query) -> Found {
    let terms = query.terms();
    let (scores, exact) = (index().scores(&terms), index().exactly(&terms));
    let none = scores.iter().find(|it| matches!(it.0, Document::None)).map_or(0.0, |it| it.1);
    let best = scores.iter().map(|it| it.1).fold(0.0, f32::max);
    let mut order = Vec::from_iter(0..scores.len());
    sorted::sort_by_key(&mut order, |at| Reverse((exact.contains(at), scores[*at].1.to_bits())));

    let mut found = Found { is_weak: true, ..Found::default() };
    for at in order {
        let ((document, score), is_exact) = (scores[at], exact.contains(&at));
        let (words, fits) = (query.words_in(at), is_exact || score > FITS.max(none * ABOVE_NONE));
        let is_very_close = is_exact || fits && score >= best * VERY_CLOSE;
        match document {
            Document::Lesson(lesson) if chapters::position(lesson.id).is_some() => {
                if is_exact
                    || score >= best * CLOSE && (fits || !words.is_empty() || !found.is_weak)
                {
                    let is_named = |name: &Text| terms.mentions(name.en) || terms.mentions(name.zh);
                    let mistake = mistakes_of(lesson).find(is_named);
                    found.lessons.push(LessonMatch { lesson, words, mistake });
                    found.is_weak &= !fits;
                }
            }
            Document::Lesson(recipe) if is_very_close => found.recipes.push(recipe),
            Document::Protocol(entry, name)
                if is_very_close || terms.is_among(&[name.title.en, name.title.zh, entry.id]) =>
            {
                found.protocols.push((entry, name));
            }
            _ => {}
        }
    }
    found
}

fn is_example(typed: &str, id: &str) -> bool {
    let typed = Terms::of(&[typed]);
    queries::of(id).iter().any(|example| Terms::of(&[example]) == typed)
}

/// Finds the built-in script of the figure that these words name, such as `Fig. 8`.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn find_figure(typed: &str) -> Option<&'static str> {
    ["figure-7", "figure-8"].into_iter().find(|id| is_example(typed, id))
}

fn meant(typed: &str) -> Option<&'static str> {
    let products = queries::nearest().into_iter().flat_map(|it| it.names.split(", "));
    let names = products.chain(catalog::entries().flat_map(|(it, name)| [it.id, name.title.en]));
    let names = names.chain(glossary::all().iter().map(|term| term.name.en));
    let (typed, mut all) = (
        typed.trim().to_lowercase(),
        Vec::from_iter(names.map(|name| (name.to_lowercase(), name))),
    );
    // A slip is seldom in the first letter, and of two equally near names the earlier one wins.
    sorted::sort_by_key(&mut all, |(lower, _)| {
        usize::from(lower.chars().next() != typed.chars().next())
    });
    let found = nearest(&typed, all.iter().map(|(lower, _)| lower.as_str()))?;
    all.iter().find(|(lower, _)| lower == found).map(|(_, name)| *name)
}
