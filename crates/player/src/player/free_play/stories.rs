//! Reads a protocol's story: the run that it opens on, and its suggestions, the classic failure first.
//!
//! Each paragraph of a `.story` file is a whole script. A test checks that a suggestion meets its `expect` lines.

use faultline_engine::Script;
use faultline_engine::catalog::Entry;
use faultline_lessons::stories::scripts;

pub(super) fn opening(entry: &Entry) -> Option<Script> {
    scripts(entry).next()
}

pub fn suggestions(entry: &Entry) -> impl Iterator<Item = Script> + use<> {
    scripts(entry).skip(1)
}

#[cfg(test)]
mod tests {
    use faultline_engine::catalog;

    use super::*;

    #[test]
    fn every_script_of_a_story_parses_and_runs_its_own_protocol() {
        for entry in catalog::all() {
            for text in faultline_lessons::stories::text(entry).unwrap().split("\n\n") {
                let script = Script::parse(text).unwrap_or_else(|why| panic!("{text}\n{why}"));
                let named = script.setup.entry;
                assert_eq!((named.arena, named.id), (entry.arena, entry.id));
            }
        }
    }
}
