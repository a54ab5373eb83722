//! The lessons' texts, ready to be searched.

use std::sync::{Arc, LazyLock};

use faultline_engine::catalog;
use faultline_engine::words::{Lang, Text, terms};
use faultline_kernel::sorted;
use faultline_lessons::{Lesson, chapters, mistakes};

use super::query::NormalizedText;
use super::{subjects, topics};

/// The weight of a word in a lesson's paragraphs. Every other text weighs more.
pub(super) const PARAGRAPH: f32 = 1.0;

/// A lesson's texts in both languages.
pub(super) struct IndexedLesson {
    pub(super) lesson: &'static Arc<Lesson>,
    is_core: bool,
    /// The ids of the lesson's chapter and protocol.
    pub(super) chapter: &'static str,
    pub(super) protocol: &'static str,
    pub(super) titles: [NormalizedText; 2],
    /// The names of the mistakes that the lesson teaches.
    pub(super) mistakes: Vec<Text>,
    /// The texts, each with what a word in it counts, the weightiest first.
    fields: [(f32, NormalizedText); 5],
}

/// All lessons, the core lessons first.
pub(super) static INDEX: LazyLock<Vec<IndexedLesson>> = LazyLock::new(|| {
    let mut index: Vec<_> = chapters::all().filter_map(IndexedLesson::of).collect();
    sorted::sort_by_key(&mut index, |lesson| !lesson.is_core);
    index
});

/// Tells whether a word belongs to the field: whether the name of a topic, mistake, product or glossary term has it.
pub(super) fn is_term(word: &str) -> bool {
    static NAMES: LazyLock<NormalizedText> = LazyLock::new(|| {
        let texts = (mistakes::all().iter().map(|mistake| mistake.name()))
            .chain(catalog::entries().map(|(_, name)| name.title))
            .chain(terms::all().iter().flat_map(|term| [term.name, term.also]));
        let names = (texts.flat_map(|text| [text.en, text.zh]))
            .chain(topics::ALL.iter().map(|(names, _)| *names))
            .chain(subjects::names());
        // A separator keeps the end of one Chinese name and the start of the next from forming a word.
        let names = names.flat_map(|names| names.split([',', ' '])).flat_map(|name| [name, "0"]);
        NormalizedText::of(&Vec::from_iter(names))
    });
    NAMES.has(word)
}

impl IndexedLesson {
    fn of(listed: &chapters::Listed) -> Option<IndexedLesson> {
        let (lesson, chapter) =
            (faultline_lessons::find(listed.id)?, chapters::position(listed.id)?.chapter);
        let subject = lesson.subject().entry;
        let (_, protocol) = catalog::entries().find(|(entry, _)| std::ptr::eq(*entry, subject))?;
        let taught =
            mistakes::all().iter().filter(|mistake| mistake.lessons().any(|id| id == listed.id));
        let mistakes: Vec<_> = taught.map(|mistake| mistake.name()).collect();
        let both = |texts: &[Text]| -> Vec<&str> {
            texts.iter().flat_map(|text| [text.en, text.zh]).collect()
        };
        let titles = Lang::ALL.map(|lang| lesson.title(lang));
        let heading = [&titles[..], &both(&[listed.subtitle]), &both(&mistakes)].concat();
        let names = [both(&[protocol.title, chapter.title]), vec![protocol.id]].concat();
        let topics = topics::ALL.iter().filter(|(_, ids)| ids.contains(&listed.id));
        let parts = lesson.script.task.parts.iter();
        let parts = parts.flat_map(|part| Lang::ALL.map(|lang| part.text.say(lang)));
        Some(IndexedLesson {
            lesson,
            is_core: listed.is_core,
            chapter: chapter.id,
            protocol: protocol.id,
            titles: titles.map(|title| NormalizedText::of(&[title])),
            mistakes,
            fields: [
                (4.0, NormalizedText::of(&heading)),
                (3.0, NormalizedText::of(&names)),
                (2.0, NormalizedText::of(&Vec::from_iter(topics.map(|(names, _)| *names)))),
                (2.0, NormalizedText::of(&Lang::ALL.map(|lang| lesson.teaser(lang)))),
                (PARAGRAPH, NormalizedText::of(&Vec::from_iter(parts))),
            ],
        })
    }

    /// Returns the weight of the weightiest text that `matches`, or 0.
    pub(super) fn weight(&self, matches: &dyn Fn(&NormalizedText) -> bool) -> f32 {
        self.fields.iter().find(|(_, text)| matches(text)).map_or(0.0, |(weight, _)| *weight)
    }
}
