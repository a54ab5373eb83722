//! The names of a lesson's parts, for addresses.

use super::Lesson;

impl Lesson {
    /// Returns the name of a part, from 1. The cover has none.
    pub(crate) fn part_name(&self, number: usize) -> String {
        if number == 0 { String::new() } else { number.to_string() }
    }

    pub(crate) fn part_named(&self, name: &str) -> Option<usize> {
        name.parse().ok()
    }

    /// Finds the part that had this number in released links and sessions.
    pub(crate) fn released_part(&self, number: usize) -> usize {
        number
    }
}
