//! The glossary: the field's terms, and what each protocol leaves out. `build.rs` generates `NOTES` from it.

mod format;

use faultline_kernel::text::{Lang, Text, labelled};

pub use format::{Glossary, Term, read};

/// The concatenated `.terms` files. Empty in the page's program, which loads them later.
pub const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/glossary.terms"));

impl Term {
    /// Returns the line "Also called" with the term's other names, if it has any.
    pub fn other_names(&self, lang: Lang) -> Option<String> {
        let names = self.also.say(lang);
        (!names.is_empty())
            .then(|| labelled(lang, Text::new("Also called", "也叫").say(lang), names))
    }

    /// Tells whether the word has this sense in one of the protocols that a script runs.
    pub fn fits(&self, script: &str) -> bool {
        self.scope.is_empty()
            || self.scope.split(' ').any(|protocol| script.contains(&format!("run {protocol}")))
    }
}
