//! Takes statements apart without parsing them, so that syntax which does not matter cannot block.

pub(super) use super::lexer::word;
use super::lexer::{self, Class, Lexeme, after};
use faultline_sql::tree::Engine;

pub(super) type Phrase = Vec<Lexeme>;

/// Returns what follows the first of the `|`-separated `phrases` that the lexemes begin with.
pub(super) fn after_any<'l>(lexemes: &'l [Lexeme], phrases: &str) -> Option<&'l [Lexeme]> {
    phrases.split('|').find_map(|phrase| after(lexemes, phrase))
}

pub(super) fn begins(lexemes: &[Lexeme], phrases: &str) -> bool {
    after_any(lexemes, phrases).is_some()
}

/// Passes any number of optional phrases.
pub(super) fn skip<'l>(mut lexemes: &'l [Lexeme], phrases: &str) -> &'l [Lexeme] {
    while let Some(rest) = after_any(lexemes, phrases) {
        lexemes = rest;
    }
    lexemes
}

/// Returns what follows the first of the phrases, wherever it stands.
pub(super) fn behind<'l>(lexemes: &'l [Lexeme], phrases: &str) -> Option<&'l [Lexeme]> {
    (0..lexemes.len()).find_map(|nth| after_any(&lexemes[nth..], phrases))
}

pub(super) fn has(lexemes: &[Lexeme], phrases: &str) -> bool {
    behind(lexemes, phrases).is_some()
}

/// Lists the places outside brackets. Of a pair of brackets, the closing one counts.
pub(crate) fn outside(lexemes: &[Lexeme]) -> impl Iterator<Item = usize> {
    let mut depth = 0;
    (0..lexemes.len()).filter(move |&nth| {
        let lexeme = &lexemes[nth];
        depth += i32::from(lexeme.is("(") || lexeme.is("["));
        depth -= i32::from(lexeme.is(")") || lexeme.is("]"));
        depth == 0
    })
}

/// Splits a list at its own commas.
pub(crate) fn items(list: &[Lexeme]) -> Vec<&[Lexeme]> {
    let mut start = 0;
    let ends = outside(list).filter(|&nth| list[nth].is(",")).chain([list.len()]);
    ends.map(|end| &list[std::mem::replace(&mut start, end + 1)..end]).collect()
}

/// Splits `(inner) rest`.
pub(crate) fn group(lexemes: &[Lexeme]) -> Option<(&[Lexeme], &[Lexeme])> {
    after_any(lexemes, "(|[")?;
    let end = outside(lexemes).next()?;
    Some((&lexemes[1..end], &lexemes[end + 1..]))
}

pub(super) fn first_group(lexemes: &[Lexeme]) -> Option<(&[Lexeme], &[Lexeme])> {
    group(&lexemes[lexemes.iter().position(|lexeme| lexeme.is("("))?..])
}

pub(super) fn words(lexemes: &[Lexeme]) -> Vec<String> {
    lexemes.iter().filter_map(word).collect()
}

/// Reads a name with its schema, unless that is `public`.
pub(crate) fn name(lexemes: &[Lexeme]) -> Option<(String, &[Lexeme])> {
    match skip(lexemes, "IF NOT EXISTS|IF EXISTS|ONLY|CONCURRENTLY") {
        [schema, dot, own, rest @ ..] if dot.is(".") => {
            let full = format!("{}.{}", word(schema)?, word(own)?);
            Some((full.trim_start_matches("public.").to_owned(), rest))
        }
        [own, rest @ ..] => Some((word(own)?, rest)),
        [] => None,
    }
}

pub(super) fn unqualified(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or(name)
}

pub(super) fn number(lexemes: &[Lexeme]) -> Option<i128> {
    skip(lexemes, "WITH|BY|=").first()?.text.parse::<i64>().ok().map(i128::from)
}

/// Makes a lexeme on the line of another.
pub(super) fn like(other: &Lexeme, class: Class, text: &str) -> Lexeme {
    Lexeme { class, text: text.to_owned(), follows_space: true, ..other.clone() }
}

/// Writes SQL on the line of `at`, with `parts` in place of each `{}`.
pub(super) fn compose(at: &Lexeme, template: &str, parts: &[&[Lexeme]]) -> Phrase {
    let mut phrase = Phrase::new();
    for (nth, piece) in template.split("{}").enumerate() {
        let lexemes = lexer::lexemes(piece, Engine::Postgres).unwrap_or_default();
        phrase.extend(lexemes.into_iter().map(|lexeme| Lexeme { line: at.line, ..lexeme }));
        phrase.extend_from_slice(parts.get(nth).copied().unwrap_or_default());
    }
    phrase
}
