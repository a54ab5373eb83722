//! `LIKE`: `%` stands for any text, and `_` for one character.

use super::run::Attempt;
use crate::tree::{Collation, Refusal};

/// Matches a text with a pattern. A collation compares one character at a time here, so `ß` is not `ss`.
pub(super) fn is_like(
    text: &str,
    pattern: &str,
    escape: Option<char>,
    collation: Collation,
) -> Attempt<bool> {
    let key = |letter: char| collation.key(letter.encode_utf8(&mut [0; 4]));
    let text: Vec<String> = text.chars().map(key).collect();
    // For each length, whether the pattern so far matches that much of the text.
    let mut matched = vec![false; text.len() + 1];
    matched[0] = true;
    let mut signs = pattern.chars();
    while let Some(sign) = signs.next() {
        let wanted = match sign {
            _ if Some(sign) == escape => match signs.next() {
                Some(escaped) => Some(key(escaped)),
                None => return Err(Refusal::unmodelled(&format!("LIKE '{pattern}'")).into()),
            },
            '%' => {
                let shortest = matched.iter().position(|&is_match| is_match);
                matched[shortest.unwrap_or(text.len() + 1)..].fill(true);
                continue;
            }
            '_' => None,
            _ => Some(key(sign)),
        };
        for (nth, letter) in text.iter().enumerate().rev() {
            matched[nth + 1] = matched[nth] && wanted.as_ref().is_none_or(|own| own == letter);
        }
        matched[0] = false;
    }
    Ok(matched[text.len()])
}
