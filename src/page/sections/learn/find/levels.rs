//! Finds the levels of Repair the code.

use faultline_lessons::levels::{self, Level};

use super::Found;
use super::query::Query;
use crate::page::sections::learn::repair::TITLE;

/// Lists the levels whose title has the query's words, and the level of the best lesson found.
#[inline(never)]
pub(crate) fn find_levels(words: &str, found: &Found) -> Vec<&'static Level> {
    let query = Query::typed(words);
    let is_meant = |level: &&Level| {
        let titles = [TITLE.en, TITLE.zh, level.title.en, level.title.zh];
        !query.words.is_empty() && query.is_among(&titles)
            || found.lessons.first().is_some_and(|lesson| lesson.id == level.lesson)
    };
    levels::all().iter().filter(is_meant).collect()
}

#[cfg(test)]
mod tests {
    use faultline_engine::words::Lang;

    use super::*;
    use crate::page::sections::learn::find::find;

    fn ids(words: &str) -> Vec<&'static str> {
        find_levels(words, &find(words, Lang::En)).iter().map(|level| level.id).collect()
    }

    #[test]
    fn levels_are_found_by_their_title_and_by_their_lesson() {
        assert_eq!([ids("repair the code").len(), ids("修复代码").len()], [6, 6]);
        assert!(ids("the refund that never came").contains(&"undo"));
        assert_eq!(ids("2PC"), ["two-phase"]);
        assert!(ids("Raft").is_empty() && ids("?").is_empty());
    }
}
