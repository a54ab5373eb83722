//! Statements that begin, shape and end transactions. They are fixed phrases, read word by word.

use super::lexer::{Class, Lexeme, after, is_phrase, spelled, word};
use super::{Read, only_in, refuse, unmodelled};
use faultline_sql::tree::{Action, Decimal, Engine, Level};

fn after_any<'l>(lexemes: &'l [Lexeme], phrases: &[&str]) -> Option<&'l [Lexeme]> {
    phrases.iter().find_map(|phrase| after(lexemes, phrase))
}

fn level(lexemes: &[Lexeme]) -> Option<(Level, &[Lexeme])> {
    let rest = after(lexemes, "ISOLATION LEVEL")?;
    Level::ALL.into_iter().find_map(|level| Some((level, after(rest, level.name())?)))
}

/// Refuses the words that are left, by their name.
fn leftover<T>(rest: &[Lexeme]) -> Read<T> {
    if after_any(rest, &["SELECT", "INSERT", "UPDATE", "DELETE", "SET", "IF", "CALL"]).is_some() {
        return refuse("This statement needs a `;` at its end.", "这条语句末尾缺少 `;`。", &[]);
    }
    unmodelled(spelled(after(rest, "ISOLATION LEVEL").unwrap_or(rest)))
}

fn begin(mut rest: &[Lexeme], engine: Engine) -> Read<Action> {
    let (mut chosen, mut takes_snapshot, mut is_read_only) = (None, false, None);
    while !rest.is_empty() {
        rest = if let Some((level, rest)) = level(rest) {
            only_in(Engine::Postgres, engine, "BEGIN ISOLATION LEVEL")?;
            chosen = Some(level);
            rest
        } else if let Some(rest) = after(rest, "WITH CONSISTENT SNAPSHOT") {
            only_in(Engine::MySql, engine, "WITH CONSISTENT SNAPSHOT")?;
            takes_snapshot = true;
            rest
        } else if let Some(rest) = after(rest, "READ ONLY") {
            is_read_only = Some(true);
            rest
        } else if let Some(rest) = after(rest, "READ WRITE") {
            is_read_only = Some(false);
            rest
        } else {
            after(rest, ",").map_or_else(|| leftover(rest), Ok)?
        };
    }
    Ok(Action::Begin { level: chosen, takes_snapshot, is_read_only })
}

/// Reads the modes of `SET TRANSACTION`, which are those of PostgreSQL's `BEGIN`.
fn set_transaction(modes: &[Lexeme]) -> Read<Action> {
    match begin(modes, Engine::Postgres)? {
        Action::Begin { level, is_read_only, .. } if level.is_some() || is_read_only.is_some() => {
            Ok(Action::SetTransaction { level, is_read_only })
        }
        _ => leftover(modes),
    }
}

/// Reads the value of `lock_timeout` or `innodb_lock_wait_timeout` as milliseconds.
fn millis(value: &Lexeme, engine: Engine) -> Option<u32> {
    if value.is("DEFAULT") {
        return Some(0);
    }
    let count = value.text.trim_end_matches(char::is_alphabetic);
    let (unit, count) = (&value.text[count.len()..], Decimal::parse(count.trim())?);
    let length = match (engine, unit) {
        // MySQL raises 0 to one second.
        (Engine::MySql, "") if value.class == Class::Number && count.scale == 0 => {
            return Some(u32::try_from(count.units.max(1)).ok()?.saturating_mul(1000));
        }
        (Engine::Postgres, "" | "ms") if value.class != Class::Variable => 1,
        (Engine::Postgres, "s") => 1000,
        (Engine::Postgres, "min") => 60_000,
        (Engine::Postgres, "h") => 3_600_000,
        _ => return None,
    };
    Decimal { units: count.units.checked_mul(length)?, ..count }.rescaled(0)?.units.try_into().ok()
}

/// Reads a statement that limits the waits for locks; `None` if it is something else.
fn lock_timeout(lexemes: &[Lexeme], engine: Engine) -> Read<Option<Action>> {
    let Some([name, rest @ ..]) = after_any(lexemes, &["SET LOCAL", "SET SESSION", "SET", "RESET"])
    else {
        return Ok(None);
    };
    let owner = match name {
        _ if name.is("lock_timeout") => Engine::Postgres,
        _ if name.is("innodb_lock_wait_timeout") => Engine::MySql,
        _ => return Ok(None),
    };
    only_in(owner, engine, &name.text)?;
    let millis = match after_any(rest, &["=", "TO"]) {
        Some([value]) => millis(value, engine),
        _ => is_phrase(lexemes, "RESET lock_timeout").then_some(0),
    };
    let Some(millis) = millis else { return unmodelled(spelled(lexemes)) };
    Ok(Some(Action::SetLockTimeout { millis, is_local: lexemes[1].is("LOCAL") }))
}

/// Reads a statement of transaction control; `None` if it is something else.
pub(super) fn action(lexemes: &[Lexeme], engine: Engine) -> Read<Option<Action>> {
    let set_session = |rest| match level(rest) {
        Some((level, [])) => Ok(Some(Action::SetSession(level))),
        _ if is_phrase(rest, "READ ONLY") => unmodelled("SET SESSION … READ ONLY"),
        _ => leftover(rest),
    };
    let named = |phrases, action: fn(String) -> Action| match after_any(lexemes, phrases)? {
        [name] => word(name).map(action),
        _ => None,
    };
    let ends = |words| {
        after_any(lexemes, words).is_some_and(|rest| {
            rest.is_empty() || is_phrase(rest, "WORK") || is_phrase(rest, "TRANSACTION")
        })
    };
    if let Some(rest) =
        after_any(lexemes, &["BEGIN WORK", "BEGIN TRANSACTION", "BEGIN", "START TRANSACTION"])
    {
        begin(rest, engine).map(Some)
    } else if let Some(rest) = after(lexemes, "SET TRANSACTION") {
        set_transaction(rest).map(Some)
    } else if let Some(rest) = after(lexemes, "SET SESSION TRANSACTION") {
        // PostgreSQL reads these words as a plain SET TRANSACTION.
        if engine == Engine::MySql { set_session(rest) } else { set_transaction(rest).map(Some) }
    } else if let Some(rest) = after(lexemes, "SET SESSION CHARACTERISTICS AS TRANSACTION") {
        only_in(Engine::Postgres, engine, "SET SESSION CHARACTERISTICS")?;
        set_session(rest)
    } else if let Some(action) = lock_timeout(lexemes, engine)? {
        Ok(Some(action))
    } else if ends(&["COMMIT", "END"]) {
        Ok(Some(Action::Commit))
    } else if ends(&["ROLLBACK", "ABORT"]) {
        Ok(Some(Action::Rollback))
    } else {
        Ok(named(&["SAVEPOINT"], Action::Savepoint)
            .or_else(|| named(&["ROLLBACK TO SAVEPOINT", "ROLLBACK TO"], Action::RollbackTo))
            .or_else(|| named(&["RELEASE SAVEPOINT", "RELEASE"], Action::Release)))
    }
}
