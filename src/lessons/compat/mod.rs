//! Released items that Faultline itself no longer uses.
#![allow(deprecated, reason = "they use each other")]

pub mod walk;

use super::{Lecture, find, released};

const LINK: &str = "lesson-";

impl Lecture {
    /// Writes this page as the fragment of an address, with its released number. A part that is newer than those
    /// numbers gets that of the part before it.
    #[deprecated(note = "addresses name their part, as in `learn/the-herd/damage`")]
    pub fn link(&self) -> Option<String> {
        let lesson = self.lesson();
        let numbers = (1..).take_while(|number| released::part(lesson.id, *number).is_some());
        let numbers = 0..=numbers.last().unwrap_or(self.count());
        let pages = numbers.map(|number| (lesson.released_part(number), number));
        let (_, number) = pages.filter(|(page, _)| *page <= self.number()).max()?;
        (!lesson.is_own()).then(|| format!("{LINK}{}-{number}", lesson.id))
    }

    /// Reads the lesson's id from such a link, and the number that its page has today.
    #[deprecated(note = "`Act::Follow` opens every address")]
    pub fn linked(fragment: &str) -> Option<(&str, usize)> {
        let (id, number) = fragment.strip_prefix(LINK)?.rsplit_once('-')?;
        let number = number.parse().ok()?;
        Some((id, find(id).map_or(number, |lesson| lesson.released_part(number))))
    }
}
