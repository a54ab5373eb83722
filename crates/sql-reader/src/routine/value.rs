//! The expressions of `IF`, assignments and `RETURN`. One that needs the server becomes a `SELECT`.

use super::super::kind::Typed;
use super::super::lexer::{Lexeme, spelled};
use super::super::lower::Lower;
use super::super::tokens;
use super::builder::Builder;
use super::phrase::{Phrase, begins, cut, find, is_any, list, mentions, until, variable, written};
use super::variables::COUNT;
use super::{Read, refuse, unmodelled, unread};
use crate::kind::Typing;
use faultline_sql::tree::{Datum, Enclosing, Expr, Step};

const LOCK_FUNCTIONS: &str =
    "pg_try_advisory_xact_lock pg_try_advisory_lock pg_advisory_unlock GET_LOCK RELEASE_LOCK";
const SERVER_FUNCTIONS: &str = "gen_random_uuid uuid_generate_v4 UUID LAST_INSERT_ID";

/// The words after which a part of an expression may never be evaluated.
const LAZY: &str = "AND OR THEN ,";

/// The variable for the result of an expression's `SELECT`.
const RESULT: &str = "(SELECT)";

fn find_call(value: Phrase, functions: &str) -> Option<usize> {
    value.windows(2).position(|pair| is_any(&pair[0], functions) && pair[1].is("("))
}

fn refuse_lazy<T>() -> Read<T> {
    refuse(
        "A part of this expression takes a lock, and may be skipped. Give it an IF of its own.",
        "这个表达式里有一部分会加锁，但不一定会执行。请把它单独写成一个 IF。",
        &[],
    )
}

/// Adds `FOR SHARE` to subqueries. Outside a `SELECT`, a procedure of MySQL locks what they read, at every level.
fn sharing(value: Phrase, line: u32) -> Read<Vec<Lexeme>> {
    // For each open parenthesis, whether it has a query, and whether that lacks a lock.
    let (mut lexemes, mut open, mut is_lazy) = (Vec::new(), Vec::new(), false);
    for (nth, lexeme) in value.iter().enumerate() {
        let inner = &value[nth + 1..];
        if lexeme.is("(") {
            let query =
                cut(inner, ")").map(|(query, _)| query).filter(|query| begins(query, "SELECT"));
            if is_lazy && query.is_some() {
                return refuse_lazy();
            }
            open.push(query.map(|query| find(query, "FOR LOCK").is_none()));
        } else if lexeme.is(")") && open.pop() == Some(Some(true)) {
            lexemes.extend(written(" FOR SHARE", &[], line));
        }
        is_lazy |= is_any(lexeme, LAZY) && open.iter().all(Option::is_none);
        lexemes.push(lexeme.clone());
    }
    Ok(lexemes)
}

/// Writes the query for a value. MySQL's `SET` takes `shared_locks` on what it reads.
pub(in super::super) fn query_for(value: Phrase, shared_locks: bool) -> Read<Vec<Lexeme>> {
    let line = value.first().map_or(0, |first| first.line);
    let value = if shared_locks { sharing(value, line)? } else { value.to_vec() };
    Ok(written("SELECT {}", &[&value], line))
}

impl Builder<'_> {
    pub(super) fn needs_server(&self, value: Phrase) -> bool {
        mentions(value, "SELECT")
            || unread::has_table(value)
            || find_call(value, SERVER_FUNCTIONS).or(find_call(value, LOCK_FUNCTIONS)).is_some()
            || self.routines.is_called_in(value)
    }

    /// Lowers an expression that needs no server.
    pub(super) fn computed(&mut self, value: Phrase) -> Read<Typed> {
        let expr = tokens::expression(&self.resolved(value)?, self.schema.engine)?;
        if !self.is_postgres() && mentions(value, "||") {
            return unmodelled("||");
        }
        Lower { is_client: true, ..Lower::new(self.schema, &self.names) }.expr(&expr)
    }

    /// Sets PostgreSQL's `ROW_COUNT` for an expression with a query, which counts as one row. `FOUND` stays.
    fn count_query(&mut self, value: Phrase) {
        if self.is_postgres()
            && mentions(value, "SELECT")
            && let Some(slot) = self.slot(COUNT)
        {
            self.push(Step::Assign(slot, Expr::Value(Datum::whole(1))));
        }
    }

    /// Asks the server for a value, and keeps it in a variable.
    fn fetch(&mut self, value: Phrase, slot: usize) -> Read<Typed> {
        let (mut command, kinds) = self.lowered(&written("SELECT {}", &[value], self.line))?;
        if !self.is_postgres() && !self.is_atomic() {
            let locking = written("SELECT {}", &[&sharing(value, self.line)?], self.line);
            (command, _) = self.lowered(&locking).or_else(|_| refuse(
"MySQL locks what a query in IF or SET reads, and this query's locks are not modelled. `SELECT … INTO` reads without them.",
"MySQL 会给 IF 或 SET 里的查询读到的行加锁，而模型不支持这条查询的锁。`SELECT … INTO` 不会加这些锁。", &[]))?;
        }
        if !self.is_postgres() && self.context.is_in_statement {
            command.enclosing = Some(Enclosing { is_expression: true, ..Enclosing::default() });
        }
        command.snapshot_group = self.snapshot_group.filter(|_| unread::has_table(value));
        self.send(command, &kinds, vec![slot])?;
        Ok((Expr::Variable(slot), self.names.variables[slot].1))
    }

    /// Lowers any expression. The server's answer goes into `slot`, if that is given.
    pub(super) fn value(&mut self, value: Phrase, slot: Option<usize>) -> Read<Typed> {
        let value = &self.with_results(value, true)?[..];
        if let Some(start) = find_call(value, LOCK_FUNCTIONS) {
            let (before, mut rest) = (&value[..start], &value[start + 2..]);
            if mentions(before, LAZY) {
                return refuse_lazy();
            }
            until(&mut rest, ")")?;
            let result = self.implicit(RESULT);
            self.fetch(&value[start..value.len() - rest.len()], result)?;
            self.computed(&[before, &[variable(RESULT, &value[start])], rest].concat())
        } else if self.needs_server(value) {
            let slot = slot.unwrap_or_else(|| self.implicit(RESULT));
            self.fetch(value, slot)
        } else {
            self.computed(value)
        }
    }

    /// Tests a condition, and returns the jumps that are taken if it does not hold.
    pub(super) fn test(&mut self, condition: Phrase) -> Read<Vec<usize>> {
        self.count_query(condition);
        match self.routines.is_called_in(condition) {
            true => self.with_one_snapshot(|builder| builder.test_parts(condition)),
            false => self.test_parts(condition),
        }
    }

    fn test_parts(&mut self, condition: Phrase) -> Read<Vec<usize>> {
        // A server stops at the part that decides, and so takes fewer locks. PostgreSQL's queries share a snapshot.
        let queries = condition.iter().filter(|word| word.is("SELECT")).count();
        let is_split = self.needs_server(condition)
            && (queries <= 1 || !self.is_postgres())
            && find(condition, "BETWEEN XOR").is_none();
        let parts = |whole, word| if is_split { list(whole, word) } else { vec![whole] };
        let (mut hits, mut misses) = (Vec::new(), Vec::new());
        for alternative in parts(condition, "OR") {
            if !misses.is_empty() {
                hits.push(self.jump());
                self.land(&std::mem::take(&mut misses));
            }
            for part in parts(alternative, "AND") {
                let start = self.steps.len();
                let holds = Typing(self.schema).condition(self.value(part, None)?);
                let holds = holds.map_err(|refusal| refusal.within(spelled(part)))?;
                self.mark_condition(start, &holds);
                misses.push(self.unless(holds));
            }
        }
        self.land(&hits);
        Ok(misses)
    }

    /// Marks the query from a step on, if any, whose value is the whole condition.
    fn mark_condition(&mut self, start: usize, condition: &Expr) {
        for (_, step) in &mut self.steps[start..] {
            if let Step::Send(command, into) = step
                && matches!(into[..], [slot] if *condition == Expr::Variable(slot))
                && let Some(command) = command.get_mut()
            {
                command.is_condition = true;
            }
        }
    }

    pub(super) fn set(&mut self, name: &str, value: Phrase) -> Read<()> {
        self.count_query(value);
        // A name that is not declared could be a setting of the server.
        let owner = name.split('.').next().unwrap_or(name);
        if self.record(owner).is_none() {
            self.target(owner)?;
        }
        let value = &self.with_results(value, self.needed.has(name))?[..];
        if self.needed.has(name) || unread::queries(value).is_err() || unread::has_from(value) {
            let slot = self.target(name)?;
            if self.passes_over(slot, value)? {
                return Ok(());
            }
            let value = self.value(value, Some(slot))?;
            if value.0 != Expr::Variable(slot) {
                self.assign(slot, value)?;
            }
        } else if !unread::is_diagnostic(value) {
            self.check_declared(name)?;
            self.output(value)?;
        }
        if name.starts_with('@') { self.count_fixed(0) } else { Ok(()) }
    }

    /// Runs the queries in a value that nothing reads, and checks the rest.
    pub(super) fn output(&mut self, value: Phrase) -> Read<()> {
        self.count_query(value);
        let value = &self.with_results(value, false)?[..];
        for query in unread::queries(value)? {
            self.value(query, None)?;
        }
        self.check_unread(value)
    }
}
