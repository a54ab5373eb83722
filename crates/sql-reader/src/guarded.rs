//! The `DO` blocks with which a migration of PostgreSQL makes its definitions safe to repeat.

use super::ddl::group;
use super::lexer::{self, Class, Lexeme, after, is_any, word};
use super::routine::{lexed, written};
use faultline_sql::tree::Engine;

type Phrase<'l> = &'l [Lexeme];

/// Puts the definitions of each such block in its place, if their names are new. Any other block stays.
pub(super) fn unwrapped(lexemes: &[Lexeme]) -> Vec<Lexeme> {
    let setup = lexemes.iter().take_while(|it| !matches!(it.class, Class::Directive(_))).count();
    let mut all = Vec::new();
    for statement in lexemes[..setup].split_inclusive(|lexeme| lexeme.is(";")) {
        match definitions(statement, &all) {
            Some(definitions) => all.extend(definitions),
            None => all.extend_from_slice(statement),
        }
    }
    [&all, &lexemes[setup..]].concat()
}

fn definitions(statement: Phrase, earlier: Phrase) -> Option<Vec<Lexeme>> {
    let [body, _] = after(statement, "DO").filter(|rest| rest.len() == 2)? else { return None };
    let body = (body.class == Class::Body)
        .then(|| lexed(&body.text, body.line, Engine::Postgres))?
        .ok()?;
    let (mut all, mut guard, mut is_handler) = (earlier.to_vec(), None, false);
    for mut sentence in lexer::statements(after(&body, "BEGIN")?) {
        if let Some(test) = after(sentence, "IF NOT EXISTS") {
            let (test, rest) = group(test).filter(|_| guard.is_none())?;
            let is_catalog = |name: String| name.starts_with("pg_") || name == "information_schema";
            let is_plain = !test.iter().any(|it| is_any(it, "OR IN NOT count LIKE <> !="));
            (is_plain && test.iter().filter_map(word).any(is_catalog)).then_some(())?;
            (guard, sentence) = (Some(test), after(rest, "THEN")?);
        } else if let Some([error, rest @ ..]) =
            after(sentence, "EXCEPTION WHEN").or(after(sentence, "WHEN"))
        {
            word(error)?.starts_with("duplicate_").then_some(())?;
            (is_handler, sentence) = (true, after(rest, "THEN")?);
        }
        if lexer::is_phrase(sentence, "END IF") {
            guard.take()?;
        } else if !["END", "NULL"].iter().any(|idle| lexer::is_phrase(sentence, idle))
            && after(sentence, "RAISE NOTICE").is_none()
        {
            is_new(sentence, guard, &all).filter(|_| !is_handler)?;
            all.extend(written("{};", &[sentence], sentence[sentence.len() - 1].line));
        }
    }
    Some(all.split_off(earlier.len()))
}

/// The endings of the names that PostgreSQL gives to constraints and indexes, each with the word that makes one.
const GENERATED: [(&str, &str); 6] = [
    ("_pkey", "PRIMARY"),
    ("_key", "UNIQUE"),
    ("_fkey", "REFERENCES"),
    ("_check", "CHECK"),
    ("_excl", "EXCLUDE"),
    ("_idx", "INDEX"),
];

/// Tells whether a statement may make something that gets `name` from the server, such as `orders_total_check`.
fn may_generate(statement: Phrase, name: &str) -> bool {
    let name = name.to_lowercase();
    let is_made = |(end, key): &(&str, &str)| {
        name.trim_end_matches(char::is_numeric).ends_with(end)
            && statement.iter().any(|it| it.is(key))
    };
    GENERATED.iter().any(is_made)
        && statement.iter().filter_map(word).any(|table| name.starts_with(&(table + "_")))
}

/// Returns `Some` if a statement defines what nothing `earlier` has named, and its `guard` asks for just that.
fn is_new(statement: Phrase, guard: Option<Phrase>, earlier: Phrase) -> Option<()> {
    if after(statement, "ALTER PUBLICATION").is_some() {
        return Some(());
    }
    let is_kind = |kind: &Lexeme| is_any(kind, "TYPE INDEX TRIGGER POLICY CONSTRAINT COLUMN");
    let adds = statement.iter().any(|it| it.is("ADD")) && !statement.iter().any(|it| it.is("DROP"));
    (statement.first()?.is("CREATE") || after(statement, "ALTER TABLE").is_some() && adds)
        .then_some(())?;
    let kind = statement.iter().take(12).take_while(|it| !it.is("(")).position(is_kind)?;
    let rest = &statement[kind + 1..];
    let name = match after(rest, "IF NOT EXISTS").unwrap_or(rest) {
        [_, dot, name, ..] if dot.is(".") => name,
        rest => rest.first()?,
    };
    let is_name = |lexeme: &Lexeme| lexeme.text.eq_ignore_ascii_case(&name.text);
    // Of a column, only the statements about its table can tell.
    let table = &statement[kind.saturating_sub(2)];
    let is_about = |other: &Phrase| {
        !statement[kind].is("COLUMN")
            || other.iter().any(|it| it.text.eq_ignore_ascii_case(&table.text))
    };
    let mut others = earlier.split(|it| it.is(";")).filter(is_about);
    let is_named = others.any(|it| it.iter().any(is_name) || may_generate(it, &name.text));
    (!is_named && guard.is_none_or(|test| test.iter().any(is_name))).then_some(())
}
