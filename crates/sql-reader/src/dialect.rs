//! Syntax that only one server accepts. It chooses the engine that an answer is about.

use super::kind::only_owner;
use super::lexer::{self, Class, Lexeme, after, is_any, spelled};
use super::{Read, collation};
use faultline_sql::tree::{Engine, Refusal};

const POSTGRES: &str = "CREATE TYPE|CREATE SEQUENCE|CREATE EXTENSION|CREATE DOMAIN|CREATE POLICY|CREATE UNLOGGED|\
    AS IDENTITY|BIGSERIAL|SMALLSERIAL|JSONB|TIMESTAMPTZ|WITH TIME ZONE|WITHOUT TIME ZONE|DEFERRABLE|::|\
    ROW LEVEL SECURITY|LANGUAGE plpgsql|gen_random_uuid|CREATE COLLATION";
const MYSQL: &str = "AUTO_INCREMENT|ENGINE =|UNSIGNED|CHARSET|CHARACTER SET|TINYINT|MEDIUMINT|LONGTEXT|MEDIUMTEXT|\
    DATETIME|ON UPDATE CURRENT_TIMESTAMP";

/// The defaults that MySQL takes only in parentheses.
const COMPUTED_DEFAULTS: &str =
    "CURRENT_DATE CURRENT_TIME CURDATE CURTIME SYSDATE UTC_DATE UTC_TIMESTAMP UUID";

/// Finds a sign of one engine at the start of `rest`, a part of a `CREATE` or an `ALTER`. Returns its length too.
fn in_definition(before: &[Lexeme], rest: &[Lexeme]) -> Option<(Engine, usize)> {
    let listed = |phrases: &str| {
        phrases.split('|').find_map(|phrase| Some(rest.len() - after(rest, phrase)?.len()))
    };
    let follows = |words: &str| before.last().is_some_and(|last| is_any(last, words));
    let is_index = || before.iter().take(3).any(|word| word.is("INDEX"));
    match rest {
        [execute, kind, ..] if execute.is("EXECUTE") && is_any(kind, "FUNCTION PROCEDURE") => {
            Some((Engine::Postgres, 2))
        }
        [each, row, body, ..]
            if each.is("EACH") && row.is("ROW") && !is_any(body, "EXECUTE WHEN") =>
        {
            Some((Engine::MySql, 3))
        }
        [default, today, ..] if default.is("DEFAULT") && today.is("CURRENT_DATE") => {
            Some((Engine::Postgres, 2))
        }
        [name, ..] if name.class == Class::Quoted('`') => Some((Engine::MySql, 1)),
        [name, ..] if name.class == Class::Quoted('"') && follows("TABLE") => {
            Some((Engine::Postgres, 1))
        }
        [word, ..] if word.is("WHERE") && is_index() => Some((Engine::Postgres, 1)),
        // MySQL wants a second pair of parentheses around an expression.
        [call, open, _, _, ..] if is_any(call, "lower upper") && open.is("(") && is_index() => {
            let is_wrapped = matches!(before, [.., a, b] if is_any(a, "( ,") && b.is("("));
            (!is_wrapped).then_some((Engine::Postgres, 4))
        }
        [key, name, ..]
            if key.is("COLLATE")
                && name.text.ends_with("_ci")
                && collation::is_of_mysql(&name.text) =>
        {
            Some((Engine::MySql, 2))
        }
        // A column may have any name.
        _ if follows("( , ADD COLUMN TABLE") => None,
        _ => listed(POSTGRES)
            .map(|it| (Engine::Postgres, it))
            .or(listed(MYSQL).map(|it| (Engine::MySql, it))),
    }
}

/// Finds one engine's spelling of a value at the start of `rest`. Returns its length too.
fn in_expression(rest: &[Lexeme]) -> Option<(Engine, usize)> {
    match rest {
        [cast, ..] if cast.is("::") => Some((Engine::Postgres, 1)),
        [nulls, end, ..] if nulls.is("NULLS") && is_any(end, "FIRST LAST") => {
            Some((Engine::Postgres, 2))
        }
        [interval, length, ..] if interval.is("INTERVAL") => match length.class {
            Class::Number => Some((Engine::MySql, 2)),
            Class::Text if length.text.contains(char::is_alphabetic) => Some((Engine::Postgres, 2)),
            _ => None,
        },
        [name, ..] if name.is("make_interval") => Some((Engine::Postgres, 1)),
        [name, open, ..] if name.class == Class::Word && open.is("(") => {
            Some((only_owner(&name.text.to_lowercase())?, 1))
        }
        _ => None,
    }
}

fn signs(statement: &[Lexeme]) -> Vec<(Engine, &[Lexeme])> {
    let is_mysql_lock = statement.iter().any(|word| is_any(word, "READ WRITE"));
    let assigns = is_any(&statement[0], "SELECT UPDATE");
    let sign_at = |nth: usize| {
        let (before, rest) = statement.split_at(nth);
        let (engine, length) = match after(rest, "LOCK TABLE") {
            Some(_) if !is_mysql_lock => (Engine::Postgres, 2),
            _ if after(rest, "BY random (").is_some() => (Engine::Postgres, 4.min(rest.len())),
            _ if after(rest, "BY rand (").is_some() => (Engine::MySql, 4.min(rest.len())),
            _ if rest[0].sigil == '@' && assigns && after(&rest[1..], ":=").is_some() => {
                (Engine::MySql, 2)
            }
            _ if is_any(&statement[0], "CREATE ALTER") => in_definition(before, rest)?,
            _ => in_expression(rest)?,
        };
        Some((engine, &rest[..length]))
    };
    (0..statement.len()).filter_map(sign_at).collect()
}

/// Refuses a default that MySQL does not read.
pub(super) fn check_defaults(lexemes: &[Lexeme]) -> Read<()> {
    let is_bare = |pair: &&[Lexeme]| pair[0].is("DEFAULT") && is_any(&pair[1], COMPUTED_DEFAULTS);
    let tables = lexer::statements(lexemes).into_iter().filter(|statement| {
        after(statement, "CREATE TABLE").or(after(statement, "ALTER TABLE")).is_some()
    });
    let Some(pair) = tables.flat_map(|table| table.windows(2)).find(is_bare) else { return Ok(()) };
    Err(Refusal::new(
        "MySQL takes `{}` only with parentheses around the value, as in `DEFAULT (CURRENT_DATE)`. Add them.",
        "MySQL 要求 `{}` 的值写在括号里，例如 `DEFAULT (CURRENT_DATE)`。请加上括号。",
        &[&spelled(pair)],
    )
    .at(pair[0].line))
}

/// Says why a file is not meant for `engine`, if all its signs are the other's.
pub(super) fn foreign(lexemes: &[Lexeme], engine: Engine) -> Option<Refusal> {
    let parts = lexemes.split(|lexeme| matches!(lexeme.class, Class::Directive(_)));
    let mut signs: Vec<_> = parts.flat_map(lexer::statements).flat_map(signs).collect();
    if collation::is_created_in(lexemes) {
        signs.retain(|(_, sign)| !sign[0].is("COLLATE"));
    }
    let &(owner, sign) = signs.first().filter(|_| signs.iter().all(|it| it.0 != engine))?;
    let (en, zh) = match sign[0].class {
        Class::Quoted('`') => ("back quotes".to_owned(), "反引号".to_owned()),
        _ => (format!("`{}`", spelled(sign)), format!("写法 `{}`", spelled(sign))),
    };
    Some(Refusal::new(
        "{0} is left out, as it does not accept {1}’s {2} in line {4}.",
        "没有给出 {0} 的结果，因为它不接受第 {4} 行里 {1} 的{3}。",
        &[engine.name(), owner.name(), &en, &zh, &sign[0].line.to_string()],
    ))
}
