//! Finds, cuts and makes runs of lexemes.

use super::super::lexer::{self, Class, Lexeme, after};
pub(super) use super::super::lexer::{is_any, unexpected};
use super::Read;
use faultline_sql::tree::Engine;

pub(super) type Phrase<'l> = &'l [Lexeme];

pub(super) fn begins(phrase: Phrase, words: &str) -> bool {
    phrase.first().is_some_and(|first| is_any(first, words))
}

pub(super) fn mentions(phrase: Phrase, words: &str) -> bool {
    phrase.iter().any(|lexeme| is_any(lexeme, words))
}

/// Passes `words` if they come next, and tells whether they did.
pub(super) fn eat(rest: &mut Phrase, words: &str) -> bool {
    after(rest, words).map(|later| *rest = later).is_some()
}

pub(super) fn expect(rest: &mut Phrase, words: &str) -> Read<()> {
    if eat(rest, words) { Ok(()) } else { unexpected(rest) }
}

/// Finds the first of `words` outside parentheses and `CASE`. A semicolon ends the search.
pub(super) fn find(phrase: Phrase, words: &str) -> Option<usize> {
    let mut depth = 0;
    phrase.iter().take_while(|lexeme| !lexeme.is(";")).position(|lexeme| {
        let is_found = depth <= 0 && is_any(lexeme, words);
        depth += i32::from(is_any(lexeme, "( [ CASE")) - i32::from(is_any(lexeme, ") ] END"));
        is_found
    })
}

/// Returns what is before and after the lexeme that [`find`] finds.
pub(super) fn cut<'l>(phrase: Phrase<'l>, words: &str) -> Option<(Phrase<'l>, Phrase<'l>)> {
    find(phrase, words).map(|nth| (&phrase[..nth], &phrase[nth + 1..]))
}

/// Takes the lexemes before `word`, and passes that too.
pub(super) fn until<'l>(rest: &mut Phrase<'l>, word: &str) -> Read<Phrase<'l>> {
    let Some((before, later)) = cut(rest, word) else { return unexpected(rest) };
    *rest = later;
    Ok(before)
}

pub(super) fn list<'l>(mut phrase: Phrase<'l>, separator: &str) -> Vec<Phrase<'l>> {
    let mut items = Vec::new();
    while !phrase.is_empty() {
        let item;
        (item, phrase) = cut(phrase, separator).unwrap_or((phrase, &[]));
        items.push(item);
    }
    items
}

/// Returns the name that a lexeme spells. MySQL's `@name` keeps its sign, as it is not `name`.
pub(super) fn name_of(lexeme: &Lexeme) -> Option<String> {
    match lexeme.class {
        Class::Variable if lexeme.is_user_variable => Some(format!("@{}", lexeme.text)),
        Class::Variable => Some(lexeme.text.clone()),
        _ => lexer::word(lexeme),
    }
}

/// Takes a name, with its dots.
pub(super) fn path(rest: &mut Phrase) -> Read<String> {
    let mut parts = Vec::new();
    while parts.is_empty() || eat(rest, ".") {
        let Some(part) = rest.first().and_then(name_of) else { return unexpected(rest) };
        parts.push(part);
        *rest = &rest[1..];
    }
    Ok(parts.join("."))
}

/// Splits text that begins on `line` of the file.
pub(crate) fn lexed(text: &str, line: u32, engine: Engine) -> Read<Vec<Lexeme>> {
    let above = line.saturating_sub(1);
    let mut lexemes = lexer::lexemes(text, engine).map_err(|mut refusal| {
        refusal.line += above;
        refusal
    })?;
    lexemes.retain(|lexeme| !matches!(lexeme.class, Class::Directive(_)));
    lexemes.iter_mut().for_each(|lexeme| lexeme.line += above);
    Ok(lexemes)
}

/// Puts `parts` in the places of `{}` in SQL that a routine implies.
pub(crate) fn written(template: &str, parts: &[Phrase], line: u32) -> Vec<Lexeme> {
    let mut lexemes = Vec::new();
    for (nth, piece) in template.split("{}").enumerate() {
        lexemes.extend(lexed(piece, line, Engine::Postgres).unwrap_or_default());
        if let Some([first, rest @ ..]) = parts.get(nth) {
            lexemes.push(Lexeme { follows_space: piece.ends_with(' '), ..first.clone() });
            lexemes.extend_from_slice(rest);
        }
    }
    lexemes
}

/// Makes a variable that stands in the place of a lexeme.
pub(super) fn variable(name: &str, place: &Lexeme) -> Lexeme {
    Lexeme {
        class: Class::Variable,
        text: name.to_owned(),
        is_user_variable: false,
        sigil: ':',
        ..place.clone()
    }
}
