//! The chapters, which put the lessons in teaching order. They need none of the lessons' texts, which the page loads late.

mod contents;

pub(crate) use contents::CHAPTERS;

use crate::protocols::Arena;
use crate::text::Text;

#[derive(Debug, PartialEq)]
pub(crate) struct Chapter {
    /// The chapter's name in stored sessions.
    pub id: &'static str,
    pub title: Text,
    /// The chapter's point, in one sentence.
    pub line: Text,
    /// The arenas whose protocols belong here. A lesson may run in the arena of another chapter.
    pub arenas: &'static [&'static Arena],
    /// The lesson whose run is the chapter's picture.
    pub cover: &'static str,
    /// The core lessons, then the further ones.
    pub lessons: &'static [Listed],
}

/// A lesson as its chapter lists it.
#[derive(Debug, PartialEq)]
pub(crate) struct Listed {
    pub id: &'static str,
    /// The lesson's subject, in the field's usual terms.
    pub subtitle: Text,
    pub is_core: bool,
}

/// A lesson's place in its chapter. Core lessons and further ones are counted apart: "lesson 3 of 5".
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Position {
    pub chapter: &'static Chapter,
    /// Counted from 1.
    pub number: usize,
    pub count: usize,
    pub is_core: bool,
}

impl Chapter {
    /// Returns the chapter's number, from 1.
    pub(crate) fn number(&self) -> usize {
        CHAPTERS.iter().take_while(|chapter| chapter.id != self.id).count() + 1
    }

    /// Lists the core lessons, or the further ones.
    pub(crate) fn level(&self, is_core: bool) -> impl Iterator<Item = &'static Listed> + use<> {
        self.lessons.iter().filter(move |lesson| lesson.is_core == is_core)
    }
}

/// Finds a lesson's place. Recipes and the user's own lessons have none.
pub(crate) fn position(id: &str) -> Option<Position> {
    CHAPTERS.iter().find_map(|chapter| {
        let is_core = chapter.lessons.iter().find(|lesson| lesson.id == id)?.is_core;
        let number = chapter.level(is_core).position(|lesson| lesson.id == id)? + 1;
        Some(Position { chapter, number, count: chapter.level(is_core).count(), is_core })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lessons::LESSONS;
    use crate::protocols::ARENAS;

    fn sorted(ids: impl Iterator<Item = &'static str>) -> Vec<&'static str> {
        let mut ids: Vec<_> = ids.collect();
        ids.sort_unstable();
        ids
    }

    #[test]
    fn every_lesson_is_in_exactly_one_chapter() {
        let listed = CHAPTERS.iter().flat_map(|chapter| chapter.lessons).map(|lesson| lesson.id);
        assert_eq!(sorted(listed), sorted(LESSONS.iter().map(|lesson| lesson.id)));
    }

    #[test]
    fn every_arena_is_in_exactly_one_chapter() {
        let listed = CHAPTERS.iter().flat_map(|chapter| chapter.arenas).map(|arena| arena.id);
        assert_eq!(sorted(listed), sorted(ARENAS.iter().map(|arena| arena.id)));
    }

    #[test]
    fn a_chapter_begins_with_its_core_and_pictures_one_of_its_lessons() {
        for chapter in CHAPTERS {
            assert!(chapter.lessons[0].is_core, "{}", chapter.id);
            assert!(chapter.lessons.is_sorted_by_key(|lesson| !lesson.is_core), "{}", chapter.id);
            assert_eq!(position(chapter.cover).unwrap().chapter.id, chapter.id);
        }
    }

    #[test]
    fn core_and_further_lessons_are_counted_apart() {
        let place =
            |id| position(id).map(|at| (at.chapter.number(), at.number, at.count, at.is_core));
        assert_eq!(place("the-lock-that-expired"), Some((3, 3, 5, true)));
        assert_eq!(place("an-hour-ahead"), Some((4, 2, 2, false)));
        assert_eq!(place("the-owner-died"), None);
    }
}
