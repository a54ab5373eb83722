//! Finds the name that a typo meant.

use super::lexer::{Lexeme, spelled};
use super::{Read, refuse, unmodelled};

const VERBS: [&str; 7] = ["SELECT", "INSERT", "UPDATE", "DELETE", "BEGIN", "COMMIT", "ROLLBACK"];

/// Returns the closest other name. It may differ in one of four letters, and in two at most.
pub(super) fn meant<'k>(word: &str, known: impl IntoIterator<Item = &'k str>) -> Option<&'k str> {
    let allowed = 1..=(word.chars().count() / 4).min(2);
    let scored = known.into_iter().map(|name| (strsim::osa_distance(word, name), name));
    scored.min().filter(|(edits, _)| allowed.contains(edits)).map(|(_, name)| name)
}

/// Refuses a statement that begins with no modelled keyword.
pub(super) fn unknown_statement<T>(statement: &[Lexeme]) -> Read<T> {
    let first = statement.first().map_or("", |first| &first.text);
    match meant(&first.to_uppercase(), VERBS) {
        Some(verb) => refuse(
            "No statement begins with `{}`. Did you mean `{}`?",
            "没有以 `{}` 开头的语句。是不是想写 `{}`？",
            &[first, verb],
        ),
        None => unmodelled(spelled(statement)),
    }
}
