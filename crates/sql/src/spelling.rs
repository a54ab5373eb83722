//! Statements and results as a person types and reads them in a real session.

use super::server::{Answer, Fault};
use super::tree::{Action, Datum, Engine, Expr, Recipe, Schema, Sql, Table};

/// The beginning of every stand-in for a random UUID. Zeros would be mistaken for the ids that people write.
pub const UUID_PREFIX: &str = "facade00-0000-4000-8000-";

/// Splits SQL at a separator outside quotes, and outside parentheses if these `group`.
pub fn split(sql: &str, separator: char, group: bool) -> Vec<&str> {
    let (mut quote, mut depth) = (None, 0);
    let is_break = |letter: char| {
        match (quote, letter) {
            (Some(open), _) if open == letter => quote = None,
            (None, '\'' | '"' | '`') => quote = Some(letter),
            (None, '(') if group => depth += 1,
            (None, ')') if group => depth -= 1,
            _ => {}
        }
        letter == separator && quote.is_none() && depth == 0
    };
    sql.split(is_break).filter(|piece| !piece.is_empty()).collect()
}

/// Gives a random UUID a form that a column of that type accepts.
pub fn concrete(value: &Datum) -> Datum {
    match value {
        Datum::Uuid(session, nth) => {
            Datum::Text(format!("{UUID_PREFIX}{:04}{nth:08}", session.wrapping_add(1)))
        }
        _ => value.clone(),
    }
}

/// Makes each `uuid-1-2` in a text [`concrete`], unless the file itself has that value.
pub fn concrete_in(text: &str, recipe: &Recipe) -> String {
    let respelled = |piece: &str| {
        let (session, rest) = piece.split_once('-')?;
        let after = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let nth = rest.strip_suffix(after)?;
        let random = Datum::Uuid(session.parse::<u32>().ok()?.wrapping_sub(1), nth.parse().ok()?);
        let Datum::Text(uuid) = concrete(&random) else { return None };
        (!is_written(&format!("uuid-{session}-{nth}"), recipe)).then(|| uuid + after)
    };
    let mut pieces = text.split("uuid-");
    let mut whole = pieces.next().unwrap_or_default().to_owned();
    whole.extend(pieces.map(|piece| respelled(piece).unwrap_or_else(|| format!("uuid-{piece}"))));
    whole
}

fn is_written(value: &str, recipe: &Recipe) -> bool {
    recipe.setup.iter().any(|command| Sql::new(command, &[]).to_string().contains(value))
        || recipe.programs.iter().any(|program| {
            program.title.contains(value)
                || program.listing.iter().any(|(_, line)| line.contains(value))
        })
}

/// Writes a statement so that the real server takes it, and gives `answer`.
pub fn statement(sql: &Sql, engine: Engine, answer: Option<&Answer>) -> String {
    let text = Sql { values: sql.values.iter().map(concrete).collect(), ..sql.clone() }.to_string();
    if engine == Engine::Postgres {
        return if text.contains('\n') { with_escape_strings(&text) } else { text } + ";";
    }
    let text = text.replace('\\', "\\\\").replace('\n', "\\n");
    let upper = text.to_ascii_uppercase();
    match (&sql.command.action, answer) {
        // MySQL has no END, ABORT or BEGIN TRANSACTION.
        (Action::Commit | Action::Rollback, _) => format!("{};", sql.keyword()),
        (Action::Begin { .. }, _) if upper.starts_with("BEGIN ") => {
            let modes = upper.replace("BEGIN", "").replace(" TRANSACTION", "").replace(" WORK", "");
            format!("START TRANSACTION{modes};")
        }
        // Without its INTO, the query would succeed.
        (Action::Select(query), Some(Answer::Failed(why))) if why.fault == Fault::ManyRowsInto => {
            format!("{text} INTO {};", vec!["@unused"; query.items.len()].join(", "))
        }
        _ => text + ";",
    }
}

/// Rewrites each string as PostgreSQL's `E'…'`, in which a line break fits on one line.
fn with_escape_strings(sql: &str) -> String {
    let (mut text, mut is_in_string) = (String::new(), false);
    for letter in sql.chars() {
        match letter {
            '\'' if !is_in_string && !text.ends_with('\'') => text += " E'",
            '\n' | '\\' if is_in_string => text.extend(letter.escape_default()),
            _ => text.push(letter),
        }
        is_in_string ^= letter == '\'';
    }
    text
}

/// Names the columns of a statement's result: by their alias, their name, or their expression.
pub fn columns(sql: &Sql, schema: &Schema) -> Vec<String> {
    let (keyword, items, tables) = match &sql.command.action {
        Action::Select(query) => {
            let joined = query.joins.iter().map(|join| join.table);
            ("SELECT", &query.items, query.from.into_iter().chain(joined).collect())
        }
        Action::Insert(insert) => ("RETURNING", &insert.returning, vec![insert.table]),
        Action::Change(change) => ("RETURNING", &change.returning, vec![change.table]),
        _ => return Vec::new(),
    };
    let tables = || tables.iter().map(|&table| &schema.tables[table]);
    let all_of = |table: &Table| -> Vec<String> {
        table.columns[..table.shown()].iter().map(|column| column.name.clone()).collect()
    };
    let mut names = Vec::new();
    for written in split(&list_after(&sql.to_string(), keyword), ',', true) {
        let mut row = tables().flat_map(|table| table.columns.iter().map(move |one| (table, one)));
        let source = match items.get(names.len()) {
            Some(Expr::Column(place)) => row.nth(*place),
            _ => None,
        };
        let unquoted = |alias: &str| alias.trim_matches(['"', '`', '\'']).to_owned();
        match (&split(written, ' ', true)[..], source) {
            (["*"], _) => names.extend(tables().flat_map(all_of)),
            ([star], Some((table, _))) if star.ends_with('*') => names.extend(all_of(table)),
            ([_], Some((_, column))) => names.push(column.name.clone()),
            ([_, alias], Some(_)) => names.push(unquoted(alias)),
            ([call, alias], _) if call.ends_with(')') && alias.starts_with(char::is_alphabetic) => {
                names.push(unquoted(alias));
            }
            ([.., word, alias], _) if word.eq_ignore_ascii_case("AS") => {
                names.push(unquoted(alias))
            }
            ([word], _) => names.push((*word).to_owned()),
            _ => names.push(format!("({})", written.trim())),
        }
    }
    // No names are better than names beside the wrong values.
    if names.len() == items.len() { names } else { Vec::new() }
}

/// Returns the list of expressions after `SELECT` or `RETURNING`.
fn list_after(sql: &str, keyword: &str) -> String {
    let is_among = |word: &str, all: &[&str]| all.iter().any(|one| word.eq_ignore_ascii_case(one));
    let list: Vec<&str> = split(sql, ' ', true)
        .into_iter()
        .skip_while(|word| !is_among(word, &[keyword]))
        .skip_while(|word| is_among(word, &[keyword, "DISTINCT", "ALL"]))
        .take_while(|word| !is_among(word, &["FROM", "WHERE", "HAVING", "ORDER", "LIMIT"]))
        .collect();
    list.join(" ")
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_line_break_in_a_string_is_escaped() {
        assert_eq!(super::with_escape_strings("SET a='it''s\n\\'"), r"SET a= E'it''s\n\\'");
    }
}
