//! The user-facing text in every language: sentences about steps, events and laws.

pub mod anomaly;
pub mod compare;
pub mod experiment;
pub mod explore;
pub mod fix;
pub mod gesture;
mod glossary;
pub mod grid;
pub mod narrate;
pub mod repair;
pub mod report;
pub mod rush;
pub mod stage;
pub mod survey;
pub mod terms;
pub mod transcript;
pub mod trials;
mod warnings;
pub mod what_if;
pub mod why;

pub use faultline_kernel::text::{self, Lang, Text};
use text::is_chinese;

/// Puts values into a sentence that is given in both languages.
pub fn say(lang: Lang, en: &'static str, zh: &'static str, values: &[&str]) -> String {
    text::fill(Text::new(en, zh).say(lang), values)
}

/// Returns the first pair of a Chinese character and an adjacent Latin letter or digit, if any. The style guide
/// requires a space between them.
pub fn unspaced(text: &str) -> Option<String> {
    let is_latin = |one: char| one.is_ascii_alphanumeric();
    let pairs = text.chars().zip(text.chars().skip(1));
    let mut glued = pairs.filter(|(one, next)| {
        (is_chinese(*one) && is_latin(*next)) || (is_latin(*one) && is_chinese(*next))
    });
    glued.next().map(|(one, next)| format!("{one}{next}"))
}

pub fn not_modelled(lang: Lang) -> Vec<&'static str> {
    terms::limits().map(|limit| limit.say(lang)).collect()
}

/// Lists the glossary's terms, each with its explanation.
pub fn glossary(lang: Lang) -> Vec<(&'static str, &'static str)> {
    terms::all().iter().map(|term| (term.name.say(lang), term.meaning.say(lang))).collect()
}
