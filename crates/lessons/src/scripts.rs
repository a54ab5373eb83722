//! The scripts that come with Faultline: for the page, the command line and the tests. Each file in `scripts/`
//! shows a mistake, or what one costs, and its cure. Those that begin with a number are lessons.

use std::sync::OnceLock;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BuiltIn {
    /// As the command line and addresses write it.
    pub id: &'static str,
    /// What it runs: `lock/redis`.
    pub protocol: &'static str,
    /// The page's program has only that of its first lesson, and loads the others.
    pub text: &'static str,
}

/// In the order in which they are offered.
pub static BUILT_IN: &[BuiltIn] = include!(concat!(env!("OUT_DIR"), "/scripts.rs"));

pub fn find(id: &str) -> Option<&'static BuiltIn> {
    BUILT_IN.iter().find(|script| script.id == id)
}

/// The scripts that were loaded, each with its id.
static LOADED: OnceLock<Vec<(&str, &str)>> = OnceLock::new();

/// Takes `lessons.txt`, in which a form feed and the name of its file stand before each script. Returns whether it has
/// every text that this program lacks.
#[doc(hidden)]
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

#[doc(hidden)]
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
