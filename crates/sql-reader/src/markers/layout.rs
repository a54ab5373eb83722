//! Finds where a paste's setup ends and its transaction begins.

use super::super::paste::Origins;
use super::super::routine::Outline;
use super::{Class, Draft, Engine, Lexeme, Statement, is_any, lexer};

pub(super) fn begins(statement: Statement) -> bool {
    is_any(&statement[0], "BEGIN START")
        || statement[0].is("SET") && mentions(statement, "TRANSACTION autocommit")
}

pub(super) fn mentions(statement: Statement, words: &str) -> bool {
    statement.iter().any(|lexeme| is_any(lexeme, words))
}

/// Counts the statements of the setup. An `INSERT` of constants is a row until the transaction has begun.
pub(super) fn start(statements: &[Statement], origins: &Origins) -> usize {
    let defines = |statement: &Statement| is_any(&statement[0], "CREATE ALTER");
    let defined = statements.iter().rposition(defines).map_or(0, |last| last + 1);
    let rest = &statements[defined..];
    let is_work = |nth: &usize| {
        let (statement, verb) = (rest[*nth], &rest[*nth][0]);
        let has_variables = statement.iter().any(|lexeme| lexeme.class == Class::Variable);
        origins.is_from_application(statement)
            || is_any(verb, "IF CALL")
            || verb.is("SELECT") && !mentions(statement, "setval set_config")
            || is_any(verb, "INSERT UPDATE DELETE WITH")
                && (has_variables || mentions(statement, "WHERE"))
            || verb.is("UPDATE")
    };
    let opens = |statement: &Statement| begins(statement);
    let work = (0..rest.len()).find(is_work).or_else(|| rest.iter().rposition(opens));
    let Some(work) = work else { return statements.len() };
    let closed = rest[..work].iter().rposition(|statement| statement[0].is("COMMIT"));
    let from = closed.map_or(0, |commit| commit + 1);
    let mut start = rest[from..work].iter().position(opens).map_or(work, |begin| from + begin);
    let assigns = |statement: Statement| matches!(statement, [set, name, ..] if set.is("SET") && name.class == Class::Variable);
    while start > 0 && assigns(rest[start - 1]) {
        start -= 1;
    }
    defined + start
}

fn has_call(code: &[Lexeme], routine: &Outline) -> bool {
    code.windows(2).any(|pair| pair[0].text.eq_ignore_ascii_case(&routine.name) && pair[1].is("("))
}

fn calls(statement: Statement, routine: &Outline) -> bool {
    is_any(&statement[0], "SELECT CALL") && has_call(statement, routine)
}

/// Tells whether a statement calls any routine of the setup.
pub(super) fn is_example(statement: Statement, setup: &[Statement], engine: Engine) -> bool {
    setup.iter().filter_map(|it| Outline::of(it, engine)).any(|routine| calls(statement, &routine))
}

/// Chooses the routine that `body` only calls, perhaps with a look at the rows. Without a body, that is the last one
/// that writes or calls a routine, and that no other calls.
pub(super) fn routine(setup: &[Statement], body: &[Statement], engine: Engine) -> Option<Outline> {
    let all: Vec<_> = setup.iter().filter_map(|statement| Outline::of(statement, engine)).collect();
    let is_call = |statement: &&Statement| all.iter().any(|routine| calls(statement, routine));
    let (examples, others): (Vec<&Statement>, Vec<_>) = body.iter().partition(is_call);
    let only_looks = |it: &&Statement| it[0].is("SELECT") && !mentions(it, "INTO FOR LOCK");
    if !others.iter().all(only_looks) || examples.is_empty() && !others.is_empty() {
        return None;
    }
    let chosen = all.iter().rposition(|routine| match examples.first() {
        Some(call) => calls(call, routine),
        None => {
            let others = || all.iter().filter(|other| other.name != routine.name);
            let writes = |routine: &Outline| mentions(&routine.body, "INSERT UPDATE DELETE");
            !others().any(|other| has_call(&other.body, routine))
                && (writes(routine) || others().any(|other| has_call(&routine.body, other)))
        }
    });
    all.into_iter().nth(chosen?)
}

impl Draft {
    /// Breaks the first line that goes on where a comment has to go. Tells whether there was one.
    pub(super) fn make_room(
        &mut self,
        lexemes: &[Lexeme],
        statements: &[Statement],
        start: usize,
    ) -> Option<bool> {
        let engine = self.engine;
        let is_demo = routine(&statements[..start], &statements[start..], engine).is_some();
        for (nth, statement) in statements.iter().enumerate().skip(start.saturating_sub(1)) {
            let last = statement.last()?;
            let line = self.line(last.line)?;
            let is_shared = statements.get(nth + 1).is_some_and(|next| next[0].line == last.line);
            let needs_values = nth >= start && statement.iter().any(Lexeme::is_positional);
            if !(is_shared && (nth < start || is_demo || needs_values)
                || needs_values && line.contains("--"))
            {
                continue;
            }
            let before = lexemes.iter().take_while(|lexeme| !std::ptr::eq(*lexeme, last));
            let earlier =
                before.filter(|lexeme| lexeme.line == last.line && lexeme.is(";")).count();
            let ends = |at: &usize| {
                let head = lexer::lexemes(&line[..*at], engine).unwrap_or_default();
                head.iter().filter(|lexeme| lexeme.is(";")).count() > earlier
            };
            let end = line.match_indices(';').map(|(at, _)| at + 1).find(ends);
            if let Some(end) = end.filter(|end| *end < line.len()) {
                let rest = line.split_off(end).trim_start().to_owned();
                self.lines.insert(last.line as usize, rest);
                return Some(true);
            }
        }
        Some(false)
    }

    /// Finds a statement's first line, with the `Hibernate:` or `<update>` above it.
    pub(super) fn top_of(
        &self,
        first: Statement,
        previous: Option<Statement>,
        origins: &Origins,
    ) -> u32 {
        let floor = previous.and_then(<[Lexeme]>::last).map_or(0, |last| last.line);
        let introduces = |number: &u32| {
            let line = self.lines[*number as usize - 1].trim();
            line.ends_with(':') && origins.is_from_application(first) || line.starts_with('<')
        };
        (floor + 1..first[0].line).find(introduces).unwrap_or(first[0].line)
    }
}
