//! One call of a recipe's transaction, as an application runs it. It does no input or output.
//!
//! `BEGIN` goes with the next statement. A write outside a transaction takes two steps, because
//! others can act between it and its automatic commit. An error rolls back, unlocks and ends the call.

mod checks;
mod gist;
mod outcome;
mod snapshot;
mod trail;

pub use checks::Check;
use faultline_kernel::Rare;
pub use gist::Finding;
pub use outcome::Outcome;
use snapshot::Snapshots;
pub use trail::{Lookup, Trail};

use super::server::{Answer, Failure, Fault, Server, Session, Unhashed};
use super::tree::{
    Action, Contention, Datum, Engine, Expr, Kept, Program, ROW_COUNT, Recipe, Refusal, Returned,
    Sql, Step,
};

/// The step that a call takes next.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Next {
    /// A statement, with the `BEGIN` or `SET` before it. Only the last can wait.
    Send(Vec<Sql>),
    Lock(String),
    Unlock(String),
    /// The call is over. Its connection should be closed, which releases its advisory locks.
    End(Ending),
    Refused(Refusal),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ending {
    /// At least one transaction committed.
    Committed,
    /// The call gave up by its own `ROLLBACK` or `RETURN`, and wrote nothing.
    RolledBack,
    Failed(Failure),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Running,
    /// A write outside a transaction is done, and its commit comes next.
    Committing,
    /// The call rolls back what is open; after a failure it also unlocks.
    Closing(Option<Failure>),
    Ended(Ending),
    Refused(Refusal),
    /// The [snapshot] is taken, and its statement comes next. The call's other fields change with that statement's answer.
    Snapshotted,
}

/// The progress of one `-- run:` line.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    program: usize,
    at: usize,
    phase: Phase,
    variables: Vec<Option<Datum>>,
    /// The `BEGIN` and `SET` that go with the next statement.
    deferred: Vec<Sql>,
    /// Whether the server has a transaction open; a deferred `BEGIN` does not count.
    is_open: bool,
    autocommits: bool,
    has_committed: bool,
    /// The step with which the last transaction began, or 0 if nothing was committed before it.
    begun_at: Unhashed<usize>,
    redis_locks: Vec<String>,
    snapshots: Snapshots,
    /// `None` unless the triggers of the statement at hand have just ended.
    returned: Rare<Option<Returned>>,
    /// Whether the open transaction ends with the statement that [entered](Step::Enter) it.
    is_autocommit: Rare<bool>,
    outcome: Rare<Outcome>,
}

impl Recipe {
    /// Starts a call, up to its first step.
    pub fn call(&self, call: usize) -> Call {
        let mut call = self.unstarted(call);
        call.advance(self);
        call
    }

    /// Makes a whole call while no other is under way. `pick` [decides](Server::decide) where the order of rows is open.
    pub(crate) fn run_alone(
        &self,
        call: usize,
        server: &mut Server,
        session: Session,
        pick: &mut dyn FnMut(&Server, usize) -> usize,
    ) -> Result<(Ending, Outcome), Refusal> {
        let mut call = self.call(call);
        loop {
            match call.next(self) {
                Next::Send(statements) => {
                    let answer = server.execute_all(session, &statements);
                    let answer = server.decide(answer, pick);
                    call.hear(self, &answer.ok_or_else(|| Refusal::unmodelled("LOCK"))?);
                }
                Next::Lock(_) | Next::Unlock(_) => call.locked(self),
                Next::End(ending) => return Ok((ending, call.outcome.0)),
                Next::Refused(refusal) => return Err(refusal),
            }
        }
    }

    fn unstarted(&self, call: usize) -> Call {
        let variables = vec![None; self.programs.get(call).map_or(0, |it| it.variables.len())];
        Call::new(call, variables, Phase::Running)
    }
}

impl Call {
    fn new(program: usize, variables: Vec<Option<Datum>>, phase: Phase) -> Call {
        Call {
            program,
            at: 0,
            phase,
            variables,
            deferred: Vec::new(),
            is_open: false,
            autocommits: true,
            has_committed: false,
            begun_at: Unhashed(0),
            redis_locks: Vec::new(),
            snapshots: Snapshots::default(),
            returned: Rare(None),
            is_autocommit: Rare(false),
            outcome: Rare::default(),
        }
    }

    pub fn next(&self, recipe: &Recipe) -> Next {
        let mut next = self.whole_step(recipe);
        if let Next::Send(batch) = &mut next {
            let last = batch.len() - 1;
            if self.has_only_snapshot() {
                *batch = vec![batch[last].clone()];
            } else if self.snapshot_comes_first(batch) {
                batch[last] = Sql::snapshot(batch[last].line());
            }
        }
        next
    }

    /// Returns the next step as if a snapshot were never a step of its own.
    fn whole_step(&self, recipe: &Recipe) -> Next {
        let line = self.line(recipe).unwrap_or(0);
        let implied = |action, text| Sql::implied(action, text, line);
        let named = |name, next: fn(String) -> Next| {
            self.lock_name(recipe, name)
                .map_or_else(|refusal| Next::Refused(refusal.at(line)), next)
        };
        match (&self.phase, self.step(recipe)) {
            (Phase::Ended(ending), _) => Next::End(ending.clone()),
            (Phase::Refused(refusal), _) => Next::Refused(refusal.clone()),
            (Phase::Committing, _) => Next::Send(vec![implied(Action::Commit, "COMMIT")]),
            (Phase::Closing(_), _) => match self.redis_locks.last() {
                Some(name) if !self.is_open => Next::Unlock(name.clone()),
                _ => Next::Send(vec![implied(Action::Rollback, "ROLLBACK")]),
            },
            (Phase::Running | Phase::Snapshotted, Some(Step::Send(command, _))) => {
                let (mut sql, mut batch) =
                    (Sql::new(command, &self.variables), self.deferred.clone());
                (sql.returned, sql.is_autocommit) = (self.returned.clone(), self.is_autocommit);
                if self.implies_begin(&sql) {
                    batch.push(Sql::begin(line));
                }
                batch.push(sql);
                Next::Send(batch)
            }
            (Phase::Running, Some(Step::Lock(name))) => named(name, Next::Lock),
            (Phase::Running, Some(Step::Unlock(name))) => named(name, Next::Unlock),
            (Phase::Running | Phase::Snapshotted, _) => Next::End(Ending::RolledBack),
        }
    }

    /// Returns the line of the next step. An implied commit or rollback has that of its cause.
    pub fn line(&self, recipe: &Recipe) -> Option<u32> {
        let steps = &self.program(recipe)?.steps;
        match &self.phase {
            Phase::Ended(_) => None,
            Phase::Refused(refusal) => Some(refusal.line),
            _ => steps.get(self.at).or(steps.last()).map(|(line, _)| *line),
        }
    }

    /// Takes the answer to the last statement of [`Next::Send`], or to the first that failed.
    pub fn hear(&mut self, recipe: &Recipe, answer: &Answer) {
        self.take_answer(recipe, answer);
        self.advance(recipe);
    }

    fn take_answer(&mut self, recipe: &Recipe, answer: &Answer) {
        let Next::Send(batch) = self.whole_step(recipe) else { return };
        let Some(sql) = batch.last() else { return };
        if self.has_only_snapshot() {
            self.phase = Phase::Running;
        } else if matches!(answer, Answer::Rows(_)) && self.snapshot_comes_first(&batch) {
            self.phase = Phase::Snapshotted;
            return;
        }
        self.snapshots = self.snapshots.after(&batch);
        let commits_next = self.autocommits && self.implies_begin(sql);
        let ends = matches!(sql.command.action, Action::Commit | Action::Rollback);
        let was_open = self.is_open || batch.iter().any(|sql| sql.keyword() == "BEGIN");
        if self.has_committed && !self.is_open {
            self.begun_at.0 = self.at;
        }
        self.is_open = was_open && !ends;
        self.has_committed |= was_open && *answer == Answer::Done("COMMIT", None);
        self.is_autocommit.0 &= !ends;
        self.returned.0 = None;
        self.deferred.clear();
        match (answer, &self.phase) {
            (Answer::Refused(refusal), _) => self.phase = Phase::Refused(refusal.clone()),
            (_, Phase::Closing(_)) => {}
            (Answer::Failed(failure), _) => self.fail(recipe, sql, failure, commits_next),
            (_, Phase::Committing) => (self.phase, self.at) = (Phase::Running, self.at + 1),
            (Answer::Fires(fired), _) => {
                let triggers = &sql.command.triggers[fired.nth];
                for (slots, row) in [(&triggers.old, &fired.old), (&triggers.new, &fired.new)] {
                    for (nth, &slot) in slots.iter().enumerate() {
                        self.set(slot, row.as_ref().map_or(Datum::Null, |row| row[nth].clone()));
                    }
                }
                self.at = triggers.entry;
            }
            _ => {
                self.keep(recipe, answer);
                if commits_next {
                    self.phase = Phase::Committing;
                } else {
                    self.at += 1;
                }
            }
        }
    }

    /// Goes to a routine's handler for the error, or else ends the call.
    fn fail(&mut self, recipe: &Recipe, sql: &Sql, failure: &Failure, commits_next: bool) {
        let handles = |prefix: &String| failure.code().starts_with(prefix.as_str());
        let Some(nth) = sql.command.caught.iter().position(handles) else {
            self.phase = Phase::Closing(Some(failure.clone()));
            self.outcome = Rare::default();
            return;
        };
        self.outcome.0.caught = self.outcome.0.caught.max(Contention::of(failure.code()));
        self.is_open &= recipe.engine() == Engine::Postgres || failure.fault != Fault::Deadlock;
        self.at += 1 + nth;
        if failure.fault == Fault::ManyRowsInto {
            // MySQL has stored the first row by then.
            self.phase = Phase::Refused(Refusal::unmodelled("HANDLER + ERROR 1172").at(sql.line()));
        } else if commits_next && self.is_open {
            self.phase = Phase::Committing;
        } else {
            self.at += 1;
        }
    }

    /// Notes that [`Next::Lock`] or [`Next::Unlock`] is done.
    pub fn locked(&mut self, recipe: &Recipe) {
        match self.next(recipe) {
            Next::Lock(name) => self.redis_locks.push(name),
            Next::Unlock(name) => self.redis_locks.retain(|held| *held != name),
            _ => return,
        }
        self.at += usize::from(self.phase == Phase::Running);
        self.advance(recipe);
    }

    /// Returns the first step of the transaction in which a serialization failure or a deadlock has ended the call, if
    /// an earlier transaction had committed.
    pub fn aborted_at(&self) -> Option<usize> {
        let Phase::Ended(Ending::Failed(why)) = &self.phase else { return None };
        let Unhashed(step) = self.begun_at;
        (step > 0 && (why.is_serialization() || why.is_deadlock())).then_some(step)
    }

    /// Returns the step of the statement that the call sends next, if that is all that it sends.
    pub fn lone_step(&self) -> Option<usize> {
        (self.phase == Phase::Running && self.deferred.is_empty()).then_some(self.at)
    }

    /// Returns what the call has handed to its caller so far.
    pub fn outcome(&self) -> &Outcome {
        &self.outcome.0
    }

    /// Returns the error that is ending the call.
    pub fn failure(&self) -> Option<&Failure> {
        if let Phase::Closing(failure) = &self.phase { failure.as_ref() } else { None }
    }

    /// Tells whether an error or a refusal is ending the call.
    pub fn has_failed(&self) -> bool {
        matches!(self.phase, Phase::Closing(Some(_)) | Phase::Refused(_))
    }

    /// Lists the variables that `INTO` and `SET` have set so far.
    pub fn variables(&self, recipe: &Recipe) -> Vec<(String, Datum)> {
        let names = self.program(recipe).map_or(&[][..], |program| &program.variables);
        let named = names.iter().zip(&self.variables).skip(ROW_COUNT + 1);
        named.filter_map(|(name, value)| Some((name.clone(), value.clone()?))).collect()
    }

    fn program<'r>(&self, recipe: &'r Recipe) -> Option<&'r Program> {
        recipe.programs.get(self.program)
    }

    fn step<'r>(&self, recipe: &'r Recipe) -> Option<&'r Step> {
        self.program(recipe)?.steps.get(self.at).map(|(_, step)| step)
    }

    fn has_begun(&self) -> bool {
        self.is_open || self.deferred.iter().any(|sql| sql.keyword() == "BEGIN")
    }

    fn implies_begin(&self, sql: &Sql) -> bool {
        let is_manual = !self.autocommits
            && matches!(sql.command.action, Action::Select(_) | Action::Savepoint(_));
        !self.has_begun() && (sql.writes() || is_manual)
    }

    fn lock_name(&self, recipe: &Recipe, name: &Expr) -> Result<String, Refusal> {
        match recipe.schema.compute(name, &self.variables)? {
            Datum::Text(name) => Ok(name),
            value if value == Datum::Null || value.is_reading() => {
                Err(Refusal::unmodelled(&format!("redis_lock({value})")))
            }
            value => Ok(value.to_string()),
        }
    }

    fn set(&mut self, slot: usize, value: Datum) {
        if let Some(variable) = self.variables.get_mut(slot) {
            *variable = Some(value);
        }
    }

    /// Stores the count, and the first row for `INTO`, or all for a cursor. No row gives NULL, except in MySQL's `@name`.
    fn keep(&mut self, recipe: &Recipe, answer: &Answer) {
        let Some(Step::Send(command, into)) = self.step(recipe) else { return };
        let (count, rows) = match answer {
            Answer::Done(_, Some(count)) => (*count, &[][..]),
            Answer::Rows(rows) if command.kept == Kept::Last => {
                (rows.len() as u64, &rows[rows.len().saturating_sub(1)..])
            }
            Answer::Rows(rows) => (rows.len() as u64, &rows[..]),
            _ => return,
        };
        if self.program(recipe).is_some_and(|program| program.reads_row_count) {
            self.set(ROW_COUNT, Datum::whole(count.into()));
        }
        if command.is_returned {
            self.outcome.0.results.push(rows.to_vec());
        }
        if !rows.is_empty() || !command.sets_user_variables {
            let mut values = rows.iter().flatten().cloned();
            for &slot in into {
                self.variables[slot] =
                    values.next().or((!command.kept.is_cursor()).then_some(Datum::Null));
            }
        }
    }

    /// Runs up to the next step that others can notice.
    fn advance(&mut self, recipe: &Recipe) {
        while self.phase == Phase::Running {
            match self.step_alone(recipe) {
                Ok(true) => {}
                Ok(false) => return,
                Err(refusal) => {
                    self.phase = Phase::Refused(refusal.at(self.line(recipe).unwrap_or(0)))
                }
            }
        }
        let ending = match &self.phase {
            _ if self.is_open => return,
            Phase::Closing(Some(failure)) if self.redis_locks.is_empty() => {
                Ending::Failed(failure.clone())
            }
            Phase::Closing(None) if self.has_committed => Ending::Committed,
            Phase::Closing(None) => Ending::RolledBack,
            _ => return,
        };
        let ended = Call::new(self.program, Vec::new(), Phase::Ended(ending));
        *self = Call { begun_at: self.begun_at.clone(), outcome: self.outcome.clone(), ..ended };
    }

    /// Takes the next step if it needs no server. Returns whether it did.
    fn step_alone(&mut self, recipe: &Recipe) -> Result<bool, Refusal> {
        match self.step(recipe) {
            None | Some(Step::Return) => {
                self.deferred.clear();
                self.phase = Phase::Closing(None);
                return Ok(true);
            }
            Some(Step::Unless(condition, target)) => {
                if recipe.schema.compute(condition, &self.variables)?.truth() != Some(true) {
                    self.at = *target;
                    return Ok(true);
                }
            }
            Some(Step::Assign(slot, value)) => {
                self.set(*slot, recipe.schema.compute(value, &self.variables)?)
            }
            Some(Step::Enter) if !self.has_begun() => {
                self.deferred.push(Sql::begin(self.line(recipe).unwrap_or(0)));
                self.is_autocommit.0 = self.autocommits;
            }
            Some(Step::Leave) if self.is_autocommit.0 && self.is_open => {
                self.phase = Phase::Committing;
                return Ok(true);
            }
            Some(Step::Leave) if self.is_autocommit.0 => {
                self.deferred.retain(|sql| sql.keyword() != "BEGIN");
                self.is_autocommit.0 = false;
            }
            Some(Step::Resume(statement, row)) => {
                let value = |slot: &usize| self.variables[*slot].clone().unwrap_or(Datum::Null);
                self.returned.0 = Some(row.as_ref().map(|slots| slots.iter().map(value).collect()));
                self.at = *statement;
                if let Some(Step::Send(command, _)) = self.step(recipe) {
                    for &slot in command.triggers.iter().flat_map(|triggers| &triggers.locals) {
                        self.variables[slot] = None;
                    }
                }
                return Ok(true);
            }
            Some(Step::Output(values)) => {
                let row = values.iter().map(|value| recipe.schema.compute(value, &self.variables));
                self.outcome.0.results.push(vec![row.collect::<Result<_, _>>()?]);
            }
            Some(Step::Report(report)) => self.outcome.0.report(report),
            Some(Step::Refuse(refusal)) => return Err(refusal.clone()),
            Some(Step::Mutex | Step::Enter | Step::Leave) => {}
            Some(Step::Autocommit(true)) if self.has_begun() => {
                return Err(Refusal::unmodelled("BEGIN; SET autocommit = 1"));
            }
            Some(Step::Autocommit(is_on)) => self.autocommits = *is_on,
            Some(Step::Send(command, _)) => match command.action {
                Action::Begin { takes_snapshot: false, .. }
                | Action::SetTransaction { .. }
                | Action::SetLockTimeout { .. }
                | Action::SetSession(_) => {
                    self.deferred.push(Sql::new(command, &[]));
                }
                _ => return Ok(false),
            },
            Some(Step::Lock(_) | Step::Unlock(_)) => return Ok(false),
        }
        self.at += 1;
        Ok(true)
    }
}
