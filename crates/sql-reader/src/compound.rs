//! Finds the ends of statements that have semicolons inside: routines, triggers and events.

use super::lexer::{Class, Lexeme, after, is_any};
use super::{Read, refuse};

/// Splits text that begins with MySQL's `DELIMITER` command into the new delimiter and the rest.
pub(super) fn delimiter(text: &str) -> Option<(&str, &str)> {
    let (word, rest) = text.split_at_checked("DELIMITER".len())?;
    let rest =
        word.eq_ignore_ascii_case("DELIMITER").then(|| rest.trim_start_matches([' ', '\t']))?;
    let later = rest.trim_start_matches(|sign: char| "$/;|&%^#@!~\\".contains(sign));
    (later.len() < rest.len()).then(|| rest.split_at(rest.len() - later.len()))
}

/// Splits text that begins with `$$` or `$tag$` into what is quoted and the rest.
pub(super) fn dollar_quoted(text: &str) -> Read<Option<(&str, &str)>> {
    let is_in_tag = |letter: char| letter.is_alphanumeric() || letter == '_';
    let tagged = text.strip_prefix('$').filter(|tag| !tag.starts_with(char::is_numeric));
    let Some(rest) = tagged.and_then(|tag| tag.trim_start_matches(is_in_tag).strip_prefix('$'))
    else {
        return Ok(None);
    };
    let quote = &text[..text.len() - rest.len()];
    match rest.split_once(quote) {
        None => refuse(
            "The quote {} is never closed. Close it.",
            "引号 {} 没有闭合。请补上另一半。",
            &[quote],
        ),
        parts => Ok(parts),
    }
}

/// Splits the end of `label:BEGIN`, which looks like the variable `:begin`.
pub(super) fn split_label(lexemes: &mut Vec<Lexeme>) {
    if let [.., label, last] = &mut lexemes[..]
        && (label.class, last.class) == (Class::Word, Class::Variable)
        && !last.follows_space
        && ["begin", "loop", "while", "repeat"].contains(&last.text.as_str())
    {
        let word = Lexeme { class: Class::Word, ..last.clone() };
        (last.class, last.text) = (Class::Sign, ":".to_owned());
        lexemes.push(word);
    }
}

/// Returns a `CREATE` from its word `FUNCTION`, `PROCEDURE`, `TRIGGER` or `EVENT` on.
pub(super) fn created(statement: &[Lexeme]) -> Option<&[Lexeme]> {
    let rest = after(statement, "CREATE OR REPLACE").or(after(statement, "CREATE"))?;
    // The longest is `DEFINER = 'user' @ 'host'`.
    let skipped = if after(rest, "DEFINER").is_some() { 5 } else { 0 };
    let is_kind = |word: &Lexeme| {
        ["FUNCTION", "PROCEDURE", "TRIGGER", "EVENT"].iter().any(|kind| word.is(kind))
    };
    Some(&rest[rest.iter().take(skipped + 1).position(is_kind)?..])
}

/// Counts the lexemes before the semicolon that ends the first statement.
pub(super) fn statement_length(lexemes: &[Lexeme]) -> usize {
    let is_compound = created(lexemes).is_some();
    // The body of a trigger can be an `IF` without `BEGIN`. The `IF`s then count as its blocks.
    let (mut blocks, mut counts_ifs) = (0, false);
    for (nth, lexeme) in lexemes.iter().enumerate() {
        let is_before = |word: &&str| lexemes.get(nth + 1).is_some_and(|next| next.is(word));
        if lexeme.is(";") && blocks <= 0 {
            return nth;
        } else if !is_compound || nth == 0 || lexemes[nth - 1].is(".") {
            continue;
        } else if lexeme.is("IF") && is_any(&lexemes[nth - 1], "ROW THEN ELSE ; END") {
            counts_ifs |= lexemes[nth - 1].is("ROW");
            blocks += if lexemes[nth - 1].is("END") { -1 } else { 1 } * i32::from(counts_ifs);
        } else if lexeme.is("BEGIN") && ![";", ",", "=", ")", "WORK"].iter().any(is_before) {
            blocks += 1;
        } else if lexeme.is("END") && (lexemes[nth - 1].is(";") || lexemes[nth - 1].is("BEGIN")) {
            blocks -= i32::from(!["IF", "CASE", "LOOP", "WHILE", "REPEAT"].iter().any(is_before));
        }
    }
    lexemes.len()
}
