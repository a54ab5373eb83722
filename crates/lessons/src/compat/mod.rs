//! Released items that Faultline itself no longer uses.
#![allow(deprecated, reason = "they use each other")]

pub mod walk;

use std::sync::Arc;

use crate::scripts::BUILT_IN;
use crate::{LESSONS, Lesson, LessonState, find, released};

const LINK: &str = "lesson-";

/// Finds the lesson whose file comes next.
#[deprecated(note = "`State::lesson_after` follows the map")]
pub fn after(lesson: &Lesson) -> Option<&'static Arc<Lesson>> {
    let later = BUILT_IN.iter().skip_while(|script| script.id != lesson.id).skip(1);
    (later.filter_map(|script| find(script.id)).find(|next| !next.is_review()))
        .filter(|next| next.is_recipe() == lesson.is_recipe())
}

/// Returns the first lesson that is not `done`, starting at `here` or else at the last finished lesson.
#[deprecated(note = "`State::lesson_after` follows the map")]
pub fn next(done: &[String], here: Option<&Lesson>) -> &'static Arc<Lesson> {
    let is_open = |lesson: &&Arc<Lesson>| !done.iter().any(|id| id == lesson.id);
    let here = here.map(|lesson| lesson.id).or(done.last().map(String::as_str));
    let later = LESSONS.iter().skip_while(|lesson| here.is_some_and(|here| here != lesson.id));
    later.chain(LESSONS.iter()).find(is_open).unwrap_or(&LESSONS[0])
}

impl LessonState {
    /// Returns this page's URL fragment, with the part's released number.
    /// A part that was added later gets the number of the part before it.
    #[deprecated(note = "addresses name their part, as in `learn/the-herd/damage`")]
    pub fn link(&self) -> Option<String> {
        let lesson = self.lesson();
        let numbers = (1..).take_while(|number| released::part(lesson.id, *number).is_some());
        let numbers = 0..=numbers.last().unwrap_or(self.count());
        let pages = numbers.map(|number| (lesson.released_part(number), number));
        let (_, number) = pages.filter(|(page, _)| *page <= self.number()).max()?;
        (!lesson.is_own()).then(|| format!("{LINK}{}-{number}", lesson.id))
    }

    /// Parses a fragment from `link` into the lesson's id and the page's current number.
    #[deprecated(note = "`Act::Follow` opens every address")]
    pub fn linked(fragment: &str) -> Option<(&str, usize)> {
        let (id, number) = fragment.strip_prefix(LINK)?.rsplit_once('-')?;
        let number = number.parse().ok()?;
        Some((id, find(id).map_or(number, |lesson| lesson.released_part(number))))
    }
}
