//! Reads a protocol's story: the run that it opens on, and its suggestions, the classic failure first.
//!
//! Each paragraph of a `.story` file is a whole script. A test checks that a suggestion meets its `expect` lines.

use faultline_engine::Script;
use faultline_engine::catalog::Entry;

/// Lists the texts of the story's scripts, starting with the opening run.
fn scripts(entry: &Entry) -> impl Iterator<Item = &'static str> + use<> {
    entry.story().into_iter().flat_map(|story| story.split("\n\n"))
}

pub(super) fn opening(entry: &Entry) -> Option<Script> {
    Script::parse(scripts(entry).next()?).ok()
}

pub(crate) fn suggestions(entry: &Entry) -> impl Iterator<Item = Script> + use<> {
    scripts(entry).skip(1).filter_map(|text| Script::parse(text).ok())
}

/// Lists the names of the settings that the classic failure sets differently from the opening run.
pub(super) fn mistakes(entry: &Entry) -> Vec<&'static str> {
    let mut scripts = scripts(entry);
    let opening = scripts.next().unwrap_or_default();
    let classic = scripts.next().unwrap_or_default();
    let added = classic.lines().filter(|line| opening.lines().all(|other| other != *line));
    added.filter_map(|line| line.strip_prefix("set ")?.split(' ').next()).collect()
}

#[cfg(test)]
mod tests {
    use faultline_engine::catalog;

    use super::*;

    #[test]
    fn every_script_of_a_story_parses_and_runs_its_own_protocol() {
        for entry in catalog::all() {
            for text in scripts(entry) {
                let script = Script::parse(text).unwrap_or_else(|why| panic!("{text}\n{why}"));
                let named = script.setup.entry;
                assert_eq!((named.arena, named.id), (entry.arena, entry.id));
            }
        }
    }
}
