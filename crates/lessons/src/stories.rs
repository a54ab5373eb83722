//! A protocol's story: the run that it opens on, and then its suggestions. `docs/writing-a-protocol.md` has the format.

use std::sync::OnceLock;

use faultline_engine::Script;
use faultline_engine::catalog::Entry;

/// The `.story` files, each after a form feed and its name. The page gets them with `lessons.txt` instead.
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/stories.txt"));

static LOADED: OnceLock<Vec<&str>> = OnceLock::new();

/// Keeps the `.story` files among `texts`. Only the first call has an effect.
pub fn load(texts: &'static str) {
    let story = |file: &'static str| {
        let (name, text) = file.split_once('\n')?;
        name.ends_with(".story").then_some(text)
    };
    LOADED.get_or_init(|| texts.split('\x0c').filter_map(story).collect());
}

/// Returns the text of a built-in protocol's story. In a browser there is none until [`load`] has run.
pub fn text(entry: &Entry) -> Option<&'static str> {
    if !BUILT_IN.is_empty() {
        load(BUILT_IN);
    }
    let first_line = format!("run {}/{}\n", entry.arena.id, entry.id);
    LOADED.get()?.iter().copied().find(|story| story.starts_with(&first_line))
}

/// Lists the scripts of a protocol's story, one for each paragraph.
pub fn scripts(entry: &Entry) -> impl Iterator<Item = Script> + use<> {
    let texts = text(entry).into_iter().flat_map(|story| story.split("\n\n"));
    texts.filter_map(|text| Script::parse(text).ok())
}

#[cfg(test)]
mod tests {
    use faultline_engine::catalog;

    use super::*;

    #[test]
    fn every_protocol_has_one_story() {
        for entry in catalog::all() {
            assert!(text(entry).is_some(), "{} needs a story", entry.id);
        }
        assert_eq!(LOADED.get().unwrap().len(), catalog::all().count());
    }
}
