//! The glossary: the field's terms, and what each protocol leaves out.

mod format;

use faultline_kernel::text::{Lang, Text, labelled};

pub use format::Term;
pub(super) use format::{Glossary, read};

pub(super) const BUILT_IN: &str = concat!(
    include_str!("0-basics.terms"),
    include_str!("1-retries.terms"),
    include_str!("2-transactions.terms"),
    include_str!("3-locks.terms"),
    include_str!("4-queues.terms"),
    include_str!("5-caches.terms"),
    include_str!("6-commit.terms"),
    include_str!("7-consensus.terms"),
    include_str!("not-modelled.terms"),
);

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
