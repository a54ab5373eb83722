//! Two forms of MySQL, written anew as the rest of the reader knows them: `@name := value` with `INTO`, and
//! `INSERT … SET` with `VALUES`.

use super::ddl::{items, outside};
use super::lexer::{self, Class, Lexeme, is_any, word};

/// Rewrites each statement of such a form. Where the order of evaluation would matter it stays, and is refused.
pub(super) fn respelled(lexemes: &[Lexeme]) -> Vec<Lexeme> {
    let is_end = |lexeme: &Lexeme| lexeme.is(";") || matches!(lexeme.class, Class::Directive(_));
    let mut all = Vec::new();
    for piece in lexemes.split_inclusive(is_end) {
        let end = piece.len() - usize::from(piece.last().is_some_and(is_end));
        let is_start = |&nth: &usize| {
            is_any(&piece[nth], "SELECT UPDATE INSERT")
                && (nth == 0 || is_any(&piece[nth - 1], "THEN ELSE BEGIN ROW"))
        };
        let start = (0..end).find(is_start);
        let rewrite = |start: usize| {
            let statement = &piece[start..end];
            Some((
                start,
                if statement[0].is("INSERT") {
                    with_values(statement)
                } else {
                    with_into(statement)
                }?,
            ))
        };
        match start.and_then(rewrite) {
            Some((start, statement)) => {
                all.extend([&piece[..start], &statement, &piece[end..]].concat())
            }
            None => all.extend_from_slice(piece),
        }
    }
    all
}

/// Makes a lexeme that the file does not have, on the line of another.
fn added(place: &Lexeme, class: Class, text: &str) -> Lexeme {
    let (follows_space, is_user_variable) = (text != "," && text != ")", class == Class::Variable);
    Lexeme { class, text: text.to_owned(), follows_space, is_user_variable, ..place.clone() }
}

fn with_values(insert: &[Lexeme]) -> Option<Vec<Lexeme>> {
    let set = outside(insert).find(|&nth| is_any(&insert[nth], "SET VALUES VALUE SELECT"))?;
    let rest = lexer::after(&insert[set..], "SET")?;
    let end = outside(rest).find(|&nth| rest[nth].is("ON")).unwrap_or(rest.len());
    let (mut columns, mut values) = (Vec::new(), Vec::new());
    for item in items(&rest[..end]) {
        let [column, sign, value @ ..] = item else { return None };
        columns.push(std::slice::from_ref(column));
        values.push(sign.is("=").then_some(value)?);
    }
    let sign = |text| added(&insert[set], Class::Sign, text);
    let [columns, values] = [columns, values].map(|list| {
        let mut list = list.join(&sign(","));
        list.iter_mut().take(1).for_each(|first| first.follows_space = false);
        [vec![sign("(")], list, vec![sign(")")]].concat()
    });
    let keyword = [added(&insert[set], Class::Word, "VALUES")];
    Some([&insert[..set], &columns, &keyword, &values, &rest[end..]].concat())
}

/// Finds the place of the first `@name :=`.
fn assignment(phrase: &[Lexeme]) -> Option<usize> {
    phrase.windows(2).position(|pair| pair[0].is_user_variable && pair[1].is(":="))
}

fn with_into(statement: &[Lexeme]) -> Option<Vec<Lexeme>> {
    assignment(statement)?;
    let is_query = statement[0].is("SELECT");
    let start = 1 + if is_query { 0 } else { statement.iter().position(|it| it.is("SET"))? };
    let is_end = |&nth: &usize| is_any(&statement[nth], "FROM WHERE ORDER LIMIT FOR LOCK INTO");
    let end = outside(statement).find(is_end).unwrap_or(statement.len());
    let made =
        |class, text: &str| Lexeme { is_implied: true, ..added(&statement[end - 1], class, text) };
    let joined =
        |parts: Vec<Vec<Lexeme>>| parts.join(&added(&statement[end - 1], Class::Sign, ","));
    let (mut kept, mut values, mut targets) = (Vec::new(), Vec::new(), Vec::new());
    let mut columns = Vec::new();
    for (nth, item) in items(statement.get(start..end)?).into_iter().enumerate() {
        let Some(place) = assignment(item) else {
            // `INTO` needs a variable for each column.
            targets.extend(is_query.then(|| vec![made(Class::Variable, &format!("column_{nth}"))]));
            columns.extend(item.iter().take_while(|it| !it.is("=")).last().and_then(word));
            kept.push(item.to_vec());
            continue;
        };
        let (before, target, mut rest) = (&item[..place], &item[place], item[place + 2..].to_vec());
        let is_same = |other: &&Lexeme| other.class == Class::Variable && other.text == target.text;
        let length = outside(&[&[made(Class::Sign, "(")], &rest[..]].concat()).next();
        let value = &rest[..length.map_or(rest.len(), |close| close - 1)];
        let is_whole = before.iter().all(|it| it.is("("))
            && rest.iter().skip(value.len()).all(|it| it.is(")"));
        let is_plain = before.iter().all(|it| !is_any(it, "CASE IF COALESCE IFNULL AND OR"))
            && value
                .iter()
                .all(|it| !it.is("SELECT") && word(it).is_none_or(|name| !columns.contains(&name)));
        if statement.iter().filter(is_same).count() > 1
            || !if is_query { is_whole } else { is_plain }
        {
            return None;
        }
        values.push(value.to_vec());
        targets.push(vec![Lexeme { follows_space: true, is_implied: true, ..target.clone() }]);
        columns.extend(item.iter().take_while(|it| !it.is("=")).last().and_then(word));
        rest.first_mut()?.follows_space = target.follows_space;
        // `SET id = (SELECT @id := id)` is a common spelling.
        let before =
            before.split_last().filter(|(last, _)| last.is("SELECT")).map_or(before, |it| it.1);
        kept.push([before, &rest].concat());
    }
    let into = [vec![made(Class::Word, "INTO")], joined(targets)].concat();
    let (head, kept, tail) = (&statement[..start], joined(kept), &statement[end..]);
    if lexer::after(tail, "INTO").is_some() || values.is_empty() {
        None
    } else if is_query {
        Some([head, &kept, &into, tail].concat())
    } else {
        let (filter, order) = tail.split_at(
            outside(tail).find(|&nth| is_any(&tail[nth], "ORDER LIMIT")).unwrap_or(tail.len()),
        );
        let mut returning = [vec![made(Class::Word, "RETURNING")], joined(values)].concat();
        returning.iter_mut().for_each(|lexeme| lexeme.is_implied = true);
        Some([head, &kept, filter, &returning, &into, order].concat())
    }
}
