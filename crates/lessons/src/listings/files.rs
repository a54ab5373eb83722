//! The `.listing` files. The page's program has those of its first lesson, and loads the others with the lessons' texts.

use std::sync::OnceLock;

/// A file's name, such as `lock/redis`, and its text.
pub(super) type File = (&'static str, &'static str);

static BUILT_IN: &[File] = include!(concat!(env!("OUT_DIR"), "/listings.rs"));

static LOADED: OnceLock<Vec<File>> = OnceLock::new();

/// Takes the listings from `lessons.txt`, in which a form feed and its name stand before each.
pub fn load(texts: &'static str) {
    let files = texts.split('\x0c').filter_map(|file| file.split_once(".listing\n"));
    LOADED.get_or_init(|| files.collect());
}

pub(super) fn all() -> &'static [File] {
    LOADED.get().map_or(BUILT_IN, Vec::as_slice)
}
