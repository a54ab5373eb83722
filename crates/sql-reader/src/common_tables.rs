//! PostgreSQL's `WITH`, where it only names a part of one statement. That part is put in the place of its name.

use super::ddl::{group, items, outside};
use super::lexer::{Class, Lexeme, after, is_any, word};
use super::routine::written;

type Phrase<'l> = &'l [Lexeme];

/// Rewrites each statement whose `WITH` can go. Any other stays, and is refused.
pub(super) fn inlined(mut rest: Phrase) -> Vec<Lexeme> {
    let mut all: Vec<Lexeme> = Vec::new();
    while let [first, later @ ..] = rest {
        let is_end = |it: &Lexeme| is_any(it, "; LOOP") || matches!(it.class, Class::Directive(_));
        let is_start =
            all.last().is_none_or(|last| is_end(last) || is_any(last, "THEN ELSE BEGIN QUERY IN"));
        if is_start
            && first.is("WITH")
            && let (statement, later) =
                rest.split_at(rest.iter().position(is_end).unwrap_or(rest.len()))
            && let Some(mut plain) = without_definitions(&statement[1..])
        {
            (plain[0].line, plain[0].follows_space) = (first.line, true);
            all.extend(plain);
            rest = later;
        } else {
            all.push(first.clone());
            rest = later;
        }
    }
    all
}

/// Removes the definitions of a `WITH`, beginning with the last.
fn without_definitions(definitions: Phrase) -> Option<Vec<Lexeme>> {
    let (name, rest) = (word(definitions.first()?)?, after(&definitions[1..], "AS")?);
    let (part, rest) = group(after(rest, "MATERIALIZED").unwrap_or(rest))?;
    let main = match after(rest, ",") {
        Some(further) => without_definitions(further)?,
        None => rest.to_vec(),
    };
    let is_name = |lexeme: &Lexeme| word(lexeme).as_ref() == Some(&name);
    let plain = match part.first()? {
        first if first.is("SELECT") => as_subquery(part, &main, &is_name)?,
        _ => as_statement(part, &main, &is_name)?,
    };
    // Any other mention, as in `RETURNING next.id`, needs the table.
    let count = |phrase: Phrase| phrase.iter().filter(|lexeme| is_name(lexeme)).count();
    (count(&plain) == count(part)).then_some(plain)
}

fn clause(statement: Phrase, words: &str) -> Option<usize> {
    outside(statement).find(|&nth| is_any(&statement[nth], words))
}

/// Turns `WITH done AS (UPDATE … RETURNING …) SELECT * FROM done` into that write.
fn as_statement(
    write: Phrase,
    main: Phrase,
    is_name: &dyn Fn(&Lexeme) -> bool,
) -> Option<Vec<Lexeme>> {
    let [name] = after(main, "SELECT * FROM")? else { return None };
    clause(write, "RETURNING").filter(|_| is_name(name)).map(|_| write.to_vec())
}

/// Puts a query of one column where a write looks for its rows: in `(SELECT id FROM next)`, or `FROM next WHERE id = next.id`.
fn as_subquery(
    query: Phrase,
    main: Phrase,
    is_name: &dyn Fn(&Lexeme) -> bool,
) -> Option<Vec<Lexeme>> {
    let [item] = items(&query[1..clause(query, "FROM")?])[..] else { return None };
    let (column, line) = (word(item.last()?)?, query[0].line);
    let is_column = |lexeme: &Lexeme| word(lexeme).as_ref() == Some(&column);
    let filter = clause(main, "WHERE").filter(|_| is_any(&main[0], "UPDATE DELETE"))?;
    let end = clause(main, "RETURNING").unwrap_or(main.len());
    let (head, conditions) = (&main[..filter], main.get(filter + 1..end)?);
    clause(conditions, "OR").is_none().then_some(())?;
    let (condition, tail) =
        main[filter + 1..].split_at(clause(conditions, "AND").unwrap_or(conditions.len()));
    let is_key = |key: Phrase| {
        matches!(key, [_] | [_, _, _]) && key.iter().all(|it| it.is(".") || word(it).is_some())
    };
    let (head, key, test) = match (head, condition) {
        (_, [key @ .., test, open, select, own, from, name, close])
            if is_name(name)
                && is_column(own)
                && is_any(test, "= IN")
                && [(open, "("), (select, "SELECT"), (from, "FROM"), (close, ")")]
                    .iter()
                    .all(|(lexeme, text)| lexeme.is(text)) =>
        {
            (head, key, &*test.text)
        }
        ([head @ .., from, source], [key @ .., sign, name, dot, own])
            if is_any(from, "FROM USING")
                && is_name(source)
                && sign.is("=")
                && is_name(name)
                && dot.is(".")
                && is_column(own) =>
        {
            // Without a table's name, `*` has the query's column too, and that column is ambiguous.
            let is_bare = |pair: &[Lexeme]| {
                is_column(&pair[1]) && !pair[0].is(".")
                    || pair[1].is("*") && is_any(&pair[0], "RETURNING ,")
            };
            ((!main.windows(2).any(is_bare)).then_some(head)?, key, "IN")
        }
        _ => return None,
    };
    let filter = written(&format!(" WHERE {{}} {test} ({{}})"), &[key, query], line);
    is_key(key).then(|| [head, &filter, tail].concat())
}
