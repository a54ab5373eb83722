//! Puts values in the place of `$1`, `?` and `%s`: those of a comment `-- values:`, or else those of the log.
//!
//! Positions count from 1 in each statement, as they do for a driver.

use std::ops::Range;

use faultline_kernel::text::Short;

use super::super::lexer::{self, Class, Lexeme, directive, is_in_word, plain};
use super::super::{refuse, tokens};
use super::bound::{Bound, numbered};
use super::scanner::{COMMENT, QUOTED, Scanner, items};
use super::{Engine, Origins, Read, is_among};
use faultline_sql::tree::{Datum, MAX_SQL_BYTES};

struct Placeholder {
    place: Range<usize>,
    /// Its number or its name.
    key: String,
    /// The spelling for the lexer, if it gets no value here.
    unbound: String,
}

#[derive(Default)]
struct Statement<'t> {
    placeholders: Vec<Placeholder>,
    last_line: u32,
    /// The lists of its comments `-- values:`.
    lists: Vec<&'t str>,
}

/// Tells whether a `%` after this code is the remainder.
fn is_operand(code: &str) -> bool {
    const KEYWORDS: &str = "SELECT WHERE AND OR NOT BETWEEN IN LIKE LIMIT OFFSET FIRST CASE WHEN THEN ELSE IF HAVING INTERVAL";
    code.ends_with([')', '?', '}', QUOTED])
        || code.ends_with(is_in_word) && !is_among(code, KEYWORDS)
}

/// Returns the length of the placeholder that `rest` begins with, and its number or name if it has one.
fn placeholder<'t>(rest: &'t str, previous: &str) -> Option<(usize, &'t str)> {
    let tail = rest.strip_prefix(['?', '$', '%'])?;
    let word = |text: &'t str| &text[..text.len() - text.trim_start_matches(is_in_word).len()];
    let digits = tail.bytes().take_while(u8::is_ascii_digit).count();
    match &rest[..1] {
        "?" => Some((1 + digits, &tail[..digits])),
        "$" if digits > 0 => Some((1 + digits, &tail[..digits])),
        "%" if is_operand(previous) => None,
        "%" if word(tail) == "s" => Some((2, "")),
        "%" => {
            let name = word(tail.strip_prefix('(')?);
            tail[1 + name.len()..].starts_with(")s").then_some((name.len() + 4, name))
        }
        _ => None,
    }
}

fn values_list(comment: &str) -> Option<&str> {
    let (word, list) = comment.strip_prefix("--")?.split_once([':', '：'])?;
    word.trim().eq_ignore_ascii_case("values").then_some(list.trim_end_matches(';'))
}

/// Finds the statements. A comment belongs to the last one with placeholders that has code in its line.
fn statements<'t>(text: &'t str, engine: Engine, origins: &mut Origins) -> Vec<Statement<'t>> {
    let (mut all, mut open) = (Vec::new(), Statement::default());
    let (mut scanner, mut at, mut line, mut previous) = (Scanner::new(engine), 0, 1, "");
    while at < text.len() {
        let found = if scanner.is_in_code() { placeholder(&text[at..], previous) } else { None };
        let (length, mask) =
            found.map_or_else(|| scanner.step(&text[at..]), |(length, _)| (length, None));
        let piece = &text[at..at + length];
        if let Some((_, key)) = found {
            let unbound = match piece {
                "%s" => "?".to_owned(),
                _ if piece.starts_with('%') => format!(":{key}"),
                _ => piece.to_owned(),
            };
            let key = if key.is_empty() {
                (open.placeholders.len() + 1).to_string()
            } else {
                key.to_owned()
            };
            open.placeholders.push(Placeholder { place: at..at + length, key, unbound });
            origins.placeholders.push(line);
        } else if let Some(list) = values_list(piece) {
            let mut in_line =
                all.iter_mut().chain([&mut open]).filter(|statement| statement.last_line == line);
            match in_line.rfind(|statement| !statement.placeholders.is_empty()) {
                Some(statement) => {
                    statement.lists.push(list);
                    origins.values.push(line);
                }
                None => origins.stray_values.push(line),
            }
        }
        if mask != Some(COMMENT) && !piece.trim().is_empty() {
            (open.last_line, previous) = (line, if mask.is_some() { "'" } else { piece });
        }
        if mask.is_none() && piece.chars().map(plain).eq([';'])
            || mask == Some(COMMENT) && directive(piece).is_some()
        {
            all.push(std::mem::take(&mut open));
        }
        line += piece.matches('\n').count() as u32;
        at += length;
    }
    all.push(open);
    all.retain(|statement| !statement.placeholders.is_empty());
    all
}

/// Checks an item of `-- values:`. A column there would turn the application's stale value into a fresh one.
fn expression(item: &str, engine: Engine) -> Read<String> {
    let lexemes = lexer::lexemes(item, engine).unwrap_or_default();
    let is_foreign = |(nth, lexeme): (usize, &Lexeme)| match lexeme.class {
        Class::Word if lexemes.get(nth + 1).is_some_and(|next| next.is("(")) => false,
        Class::Word => !is_among(&lexeme.text, "NULL TRUE FALSE CURRENT_TIMESTAMP"),
        Class::Quoted(_) => true,
        _ => lexeme.is(";") || lexeme.is_positional(),
    };
    if lexemes.is_empty() || lexemes.iter().enumerate().any(is_foreign) {
        return refuse(
            "`{}` is not a value. Write variables with a colon and text in single quotes, as in `-- values: :balance - 80, 'paid'`.",
            "`{}` 不是一个值。变量前要加冒号，文本要用单引号，例如 `-- values: :balance - 80, 'paid'`。",
            &[&Short(item).to_string()],
        );
    }
    Ok(if lexemes.len() == 1 { item.to_owned() } else { format!("({item})") })
}

fn literal(value: &Datum, engine: Engine) -> String {
    match value {
        Datum::Text(text) => {
            let backslash = if engine == Engine::MySql { "\\\\" } else { "\\" };
            format!("'{}'", text.replace('\'', "''").replace('\\', backslash))
        }
        _ => value.literal(),
    }
}

impl Statement<'_> {
    /// Returns the SQL for each placeholder.
    fn values(&self, logged: Option<&Bound>, engine: Engine) -> Read<Vec<String>> {
        let mut keys: Vec<&str> = Vec::new();
        for Placeholder { key, .. } in &self.placeholders {
            keys.extend((!keys.contains(&key.as_str())).then_some(key.as_str()));
        }
        let given = if !self.lists.is_empty() {
            let items = self.lists.iter().flat_map(|list| items(list, engine));
            let mut given = numbered(
                items.map(|item| expression(item, engine).map(Some)).collect::<Read<Vec<_>>>()?,
            );
            if keys.iter().all(|key| key.parse::<usize>().is_err()) {
                given.iter_mut().zip(&keys).for_each(|(item, name)| item.0 = name.to_string());
            }
            given
        } else if let Some(logged) = logged {
            // The user may have replaced `$1` by an expression. After replacing a `?`, the others would shift.
            let may_shift = self.placeholders.iter().any(|placeholder| placeholder.unbound == "?");
            logged
                .iter()
                .filter(|(key, _)| may_shift || keys.contains(&key.as_str()))
                .map(|(key, value)| {
                    (key.clone(), value.as_ref().map(|value| literal(value, engine)))
                })
                .collect()
        } else {
            return Ok(self
                .placeholders
                .iter()
                .map(|placeholder| placeholder.unbound.clone())
                .collect());
        };
        if given.len() != keys.len() {
            return refuse(
                "This statement needs one value for each placeholder. It has {}, and gets {}. List them at the end of its line, after `-- values:`.",
                "这条语句的每个占位符都需要一个值：占位符有 {} 个，值有 {} 个。请在行末的 `-- values:` 后面列出它们。",
                &[&keys.len().to_string(), &given.len().to_string()],
            );
        }
        let value = |Placeholder { key, .. }: &Placeholder| match given
            .iter()
            .find(|(known, _)| known == key)
        {
            // `$1` can repeat, and so multiply a long value.
            Some((_, Some(value)))
                if value.len() * (self.placeholders.len() - keys.len()) > MAX_SQL_BYTES =>
            {
                Err(tokens::too_deep())
            }
            Some((_, Some(value))) => Ok(value.clone()),
            _ => refuse(
                "The value of placeholder {} is missing or cannot be read. List all values at the end of the line, after `-- values:`.",
                "占位符 {} 的值缺失或无法识别。请在行末的 `-- values:` 后面列出所有的值。",
                &[key],
            ),
        };
        self.placeholders.iter().map(value).collect()
    }
}

pub(super) fn filled(
    text: &str,
    bound: &[(u32, Bound)],
    engine: Engine,
    origins: &mut Origins,
) -> Read<String> {
    let (mut sql, mut copied) = (String::new(), 0);
    for statement in statements(text, engine, origins) {
        let logged =
            bound.iter().find(|(line, _)| *line == statement.last_line).map(|(_, values)| values);
        let values =
            statement.values(logged, engine).map_err(|refusal| refusal.at(statement.last_line))?;
        for (Placeholder { place, .. }, value) in statement.placeholders.iter().zip(values) {
            sql += &text[copied..place.start];
            if value == text[place.clone()] {
                sql += &value;
            } else {
                let gap = |is_needed| if is_needed { " " } else { "" };
                sql.extend([
                    gap(sql.ends_with(is_in_word)),
                    &value,
                    gap(text[place.end..].starts_with(is_in_word)),
                ]);
            }
            copied = place.end;
        }
    }
    Ok(sql + &text[copied..])
}
