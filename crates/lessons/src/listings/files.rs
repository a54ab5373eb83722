//! The `.listing` files.
//! The first lesson's listings are compiled into the page, which loads the others with the lessons' texts.

use std::sync::OnceLock;

/// A file's name, such as `lock/redis`, and its text.
pub(super) type File = (&'static str, &'static str);

static BUILT_IN: &[File] = include!(concat!(env!("OUT_DIR"), "/listings.rs"));

static LOADED: OnceLock<Vec<File>> = OnceLock::new();

/// Loads the listings from `lessons.txt`, where each follows a form feed and its name.
pub fn load(texts: &'static str) {
    let files = texts.split('\x0c').filter_map(|file| file.split_once(".listing\n"));
    LOADED.get_or_init(|| files.collect());
}

pub(super) fn all() -> &'static [File] {
    LOADED.get().map_or(BUILT_IN, Vec::as_slice)
}
