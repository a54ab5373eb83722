//! Finds what an application does, but its pasted statements do not show.
//!
//! A log has `SET balance = 20` for `balance - 80`, and none of the application's checks. Two runs of it look serial.

use std::ops::RangeInclusive;

use super::super::lexer::{self, Class, Lexeme, after};
use super::{Origins, Read};
use faultline_sql::tree::{Decimal, Expr, Program, Recipe, Refusal, Step};

fn has(lexemes: &[Lexeme], phrases: &[&str]) -> bool {
    (0..lexemes.len())
        .any(|nth| phrases.iter().any(|phrase| after(&lexemes[nth..], phrase).is_some()))
}

fn lines(lexemes: &[Lexeme]) -> RangeInclusive<u32> {
    let line = |lexeme: Option<&Lexeme>| lexeme.map_or(0, |lexeme| lexeme.line);
    line(lexemes.first())..=line(lexemes.last())
}

fn touches(lexemes: &[Lexeme], marked: &[u32]) -> bool {
    marked.iter().any(|line| lines(lexemes).contains(line))
}

/// Returns a read or a write without the `IF … THEN` before it.
fn sent(statement: &[Lexeme]) -> Option<&[Lexeme]> {
    let begins = |nth: &usize| {
        has(&statement[*nth..=*nth], &["SELECT", "INSERT", "UPDATE", "DELETE"])
            && (*nth == 0 || has(&statement[nth - 1..*nth], &["THEN", "ELSE"]))
    };
    (0..statement.len()).find(begins).map(|nth| &statement[nth..])
}

fn uses_any(step: &Step, variables: &[usize]) -> bool {
    let is_used_in = |value: &Expr| {
        value.any(&mut |part| matches!(part, Expr::Variable(slot) if variables.contains(slot)))
    };
    match step {
        Step::Send(command, _) => {
            command.text.iter().filter_map(|(_, slot)| *slot).any(|slot| variables.contains(&slot))
        }
        Step::Assign(_, value)
        | Step::Unless(value, _)
        | Step::Lock(value)
        | Step::Unlock(value) => is_used_in(value),
        Step::Output(values) => values.iter().any(is_used_in),
        Step::Resume(_, row) => row.iter().flatten().any(|slot| variables.contains(slot)),
        Step::Return
        | Step::Report(_)
        | Step::Autocommit(_)
        | Step::Mutex
        | Step::Enter
        | Step::Leave
        | Step::Refuse(_) => false,
    }
}

/// Tells whether a statement in `line` sets variables, and no later step uses any of them.
fn drops_variables(program: &Program, line: u32) -> bool {
    program.steps.iter().enumerate().any(|(nth, step)| match step {
        (own, Step::Send(_, into)) if *own == line && !into.is_empty() => {
            !program.steps[nth + 1..].iter().any(|(_, later)| uses_any(later, into))
        }
        _ => false,
    })
}

/// Tells whether a read's result is lost before a write. A locking read can be there for its lock alone.
fn is_unused(read: &[Lexeme], later: &[&[Lexeme]], is_pasted: bool, recipe: &Recipe) -> bool {
    let is_count = |lexeme: &Lexeme| lexeme.is("FOUND") || lexeme.text == lexer::ROW_COUNT_NAME;
    let is_used = match (has(read, &["INTO"]), has(read, &["FOR", "LOCK IN"])) {
        (true, true) => true,
        (true, false) => {
            !recipe.programs.iter().any(|program| drops_variables(program, read[0].line))
        }
        (false, locks) => locks && !is_pasted,
    };
    has(read, &["FROM"])
        && !is_used
        && !later.first().is_some_and(|next| next.iter().any(is_count))
        && later.iter().filter_map(|statement| sent(statement)).any(|sql| !sql[0].is("SELECT"))
}

/// Tells whether an `UPDATE` sets a column to a number, which some drivers quote.
fn sets_number(update: &[Lexeme]) -> bool {
    let set = update.iter().take_while(|lexeme| !lexeme.is("WHERE"));
    let set: Vec<_> = set.filter(|lexeme| !lexeme.is("(") && !lexeme.is("-")).collect();
    set.iter().all(|lexeme| lexeme.class != Class::Variable)
        && set.windows(2).any(|pair| pair[0].is("=") && Decimal::parse(&pair[1].text).is_some())
}

impl Origins {
    /// Refuses a paste in which it is unclear which statements make a transaction.
    fn check_frame(&self, body: &[Lexeme], statements: &[&[Lexeme]]) -> Read<()> {
        let edges: Vec<_> =
            statements.iter().filter(|sql| has(sql, &["BEGIN", "COMMIT", "ROLLBACK"])).collect();
        let begins = |sql: &[Lexeme]| sql[0].is("BEGIN") && touches(sql, &self.logged);
        if let Some(pair) = edges.windows(2).find(|pair| begins(pair[0]) && begins(pair[1])) {
            return Err(Refusal::new(
                "A second transaction begins before the first ends. Keep only the lines of one connection.",
                "上一个事务还没结束，又开始了一个事务。请只保留同一个连接的日志。",
                &[],
            )
            .at(pair[1][0].line));
        }
        if touches(body, &self.unframed)
            && statements.iter().filter_map(|statement| sent(statement)).count() > 1
            && !has(body, &["BEGIN", "START TRANSACTION", "SET autocommit"])
        {
            return Err(Refusal::new(
                "This paste does not show where its transaction begins and ends. Add the lines `BEGIN;` and `COMMIT;`. If each statement commits alone, put them around the last.",
                "粘贴的内容里看不出事务的起止。请加上 `BEGIN;` 和 `COMMIT;` 两行。如果每条语句都是自动提交的，就把它们加在最后一条的前后。",
                &[],
            )
            .at(*lines(body).start()));
        }
        Ok(())
    }

    /// Notes a transaction's gaps in `recipe`, which has its `never` queries already.
    pub(in super::super) fn note_gaps(&self, body: &[Lexeme], recipe: &mut Recipe) -> Read<()> {
        let statements = lexer::statements(body);
        self.check_frame(body, &statements)?;
        let is_pasted = [&self.logged, &self.unframed, &self.placeholders]
            .iter()
            .any(|marked| touches(body, marked));
        for (nth, statement) in statements.iter().enumerate() {
            let Some(sql @ [verb, ..]) = sent(statement) else { continue };
            if verb.is("SELECT")
                && (is_pasted || recipe.nevers.is_empty())
                && is_unused(sql, &statements[nth + 1..], is_pasted, recipe)
            {
                recipe.unused_reads.push(verb.line);
            } else if verb.is("UPDATE")
                && touches(sql, &self.logged)
                && !touches(sql, &self.values)
                && sets_number(sql)
            {
                recipe.logged_values.push(verb.line);
            }
        }
        Ok(())
    }
}
