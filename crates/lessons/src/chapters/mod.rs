//! The chapters, which put the lessons in teaching order. They need none of the lessons' texts, which the page loads late.

mod contents;

use faultline_arenas::Arena;
use faultline_engine::words::Text;

use crate::scripts;

pub use contents::CHAPTERS;

#[derive(Debug, PartialEq)]
pub struct Chapter {
    /// The chapter's name in stored sessions.
    pub id: &'static str,
    pub title: Text,
    /// The chapter's point, in one sentence.
    pub line: Text,
    /// The arenas whose protocols belong here. A lesson may run in the arena of another chapter.
    pub arenas: &'static [&'static Arena],
    pub cover: Cover,
    /// The core lessons, then the further ones.
    pub lessons: &'static [Listed],
}

/// A chapter's picture: a close-up of the damage in one of its lessons.
#[derive(Debug, PartialEq)]
pub struct Cover {
    pub lesson: &'static str,
    /// The machines on the left and on the right.
    pub machines: [&'static [&'static str]; 2],
}

/// A lesson as its chapter lists it.
#[derive(Debug, PartialEq)]
pub struct Listed {
    pub id: &'static str,
    /// The lesson's subject, in the field's usual terms.
    pub subtitle: Text,
    pub is_core: bool,
}

/// A lesson's place in its chapter. Core lessons and further ones are counted apart: "core lesson 3/5".
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    pub chapter: &'static Chapter,
    /// The lesson's number, from 1.
    pub number: usize,
    pub count: usize,
    pub is_core: bool,
}

impl Chapter {
    /// Returns the chapter's number, from 1.
    pub fn number(&self) -> usize {
        CHAPTERS.iter().take_while(|chapter| chapter.id != self.id).count() + 1
    }

    /// Returns the id of the chapter's review.
    pub fn review(&self) -> &'static str {
        scripts::find(&[crate::REVIEW_PREFIX, self.id].concat()).map_or("", |script| script.id)
    }

    /// Lists the core lessons, or the further ones.
    pub fn level(&self, is_core: bool) -> impl Iterator<Item = &'static Listed> + use<> {
        self.lessons.iter().filter(move |lesson| lesson.is_core == is_core)
    }
}

/// Finds a lesson's place. Recipes and the user's own lessons have none.
pub fn position(id: &str) -> Option<Position> {
    CHAPTERS.iter().find_map(|chapter| {
        let is_core = chapter.lessons.iter().find(|lesson| lesson.id == id)?.is_core;
        let number = chapter.level(is_core).position(|lesson| lesson.id == id)? + 1;
        Some(Position { chapter, number, count: chapter.level(is_core).count(), is_core })
    })
}

/// Finds the chapter that a review belongs to.
pub fn examined_by(id: &str) -> Option<&'static Chapter> {
    CHAPTERS.iter().find(|chapter| id.strip_prefix(crate::REVIEW_PREFIX) == Some(chapter.id))
}

/// Returns the chapter's review if it comes next: `id` is a core lesson, all later core lessons of its chapter are
/// `done`, and the review is not.
pub fn review_after(id: &str, done: &[String]) -> Option<&'static str> {
    let Position { chapter, number, is_core, .. } = position(id)?;
    let is_done = |id: &str| done.iter().any(|done| done == id);
    let is_last = is_core && chapter.level(true).skip(number).all(|later| is_done(later.id));
    (is_last && !is_done(chapter.review())).then(|| chapter.review())
}

/// Lists the lessons of all chapters, in order.
pub fn all() -> impl Iterator<Item = &'static Listed> + Clone {
    CHAPTERS.iter().flat_map(|chapter| chapter.lessons)
}

/// Chooses the lesson to take after `id`, among those that are not `done`.
///
/// A further lesson leads through the rest of its chapter. Otherwise the core comes first, from here on and then from
/// the beginning. Somebody who has done everything goes through the lessons again in order.
pub fn after(id: &str, done: &[String]) -> Option<&'static str> {
    let Position { chapter, number, is_core, .. } = position(id)?;
    let is_new = |lesson: &&Listed| !done.iter().any(|done| done == lesson.id);
    let mut later = all().skip_while(|lesson| lesson.id != id).skip(1);
    let mut new = later.clone().chain(all().take_while(|lesson| lesson.id != id)).filter(is_new);
    let next = (chapter.level(is_core).skip(number).find(is_new))
        .or_else(|| new.clone().find(|lesson| lesson.is_core))
        .or_else(|| all().find(|lesson| is_core && lesson.id != id && is_new(lesson)))
        .or_else(|| new.next())
        .or_else(|| later.find(|lesson| lesson.is_core == is_core));
    next.map(|lesson| lesson.id)
}

#[cfg(test)]
mod tests {
    use faultline_arenas::ARENAS;

    use super::*;
    use crate::LESSONS;

    fn sorted(ids: impl Iterator<Item = &'static str>) -> Vec<&'static str> {
        let mut ids: Vec<_> = ids.collect();
        ids.sort_unstable();
        ids
    }

    #[test]
    fn every_lesson_is_in_exactly_one_chapter() {
        let listed = all().map(|lesson| lesson.id);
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
            assert_eq!(position(chapter.cover.lesson).unwrap().chapter.id, chapter.id);
        }
    }

    #[test]
    fn core_and_further_lessons_are_counted_apart() {
        let place =
            |id| position(id).map(|at| (at.chapter.number(), at.number, at.count, at.is_core));
        assert_eq!(place("the-lock-that-expired"), Some((3, 4, 7, true)));
        assert_eq!(place("an-hour-ahead"), Some((4, 3, 3, false)));
        assert_eq!(place("the-owner-died"), None);
    }
}
