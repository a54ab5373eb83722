//! The built-in scripts, for the page, the command line and the tests. Most files in `scripts/`
//! show a mistake, or its cost, and its cure. Files whose names begin with a number are lessons.

use std::sync::OnceLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BuiltIn {
    /// The script's name on the command line and in addresses.
    pub id: &'static str,
    /// The protocol that the script runs, such as `lock/redis`.
    pub protocol: &'static str,
    /// The script's text. In the page it is empty except for the first lesson, as the other texts are loaded later.
    pub text: &'static str,
}

/// The built-in scripts, in the order in which they are offered.
pub static BUILT_IN: &[BuiltIn] = include!(concat!(env!("OUT_DIR"), "/scripts.rs"));

pub fn find(id: &str) -> Option<&'static BuiltIn> {
    BUILT_IN.iter().find(|script| script.id == id)
}

/// The scripts that were loaded, each with its id.
static LOADED: OnceLock<Vec<(&str, &str)>> = OnceLock::new();

/// Loads the scripts from `lessons.txt`, where each follows a form feed and its file name.
/// Returns `false`, and loads nothing, if a built-in script is missing.
pub fn load(file: &'static str) -> bool {
    let is_in_number = |letter: char| letter.is_ascii_digit() || letter == '-';
    let scripts = file.split('\x0c').filter_map(|script| script.split_once(".script\n"));
    let all: Vec<_> = scripts.map(|it| (it.0.trim_start_matches(is_in_number), it.1)).collect();
    let is_whole = BUILT_IN.iter().all(|wanted| all.iter().any(|it| it.0 == wanted.id));
    if is_whole {
        LOADED.get_or_init(|| all);
    }
    is_whole
}

pub fn are_loaded() -> bool {
    LOADED.get().is_some() || BUILT_IN.iter().all(|it| !it.text.is_empty())
}

impl BuiltIn {
    /// Returns the text, which is empty while it has not been loaded.
    pub(crate) fn source(&self) -> &'static str {
        if !self.text.is_empty() {
            return self.text;
        }
        LOADED.get().into_iter().flatten().find(|it| it.0 == self.id).map_or(self.text, |it| it.1)
    }
}
