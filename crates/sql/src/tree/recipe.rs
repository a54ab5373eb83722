//! A whole file: the setup, the calls, and the queries that must never find a row.

use serde::{Deserialize, Serialize};

use super::{Action, Command, Engine, Expr, Refusal, Schema, Shared, Sql, Timing};

/// The variable that holds `ROW_COUNT()`.
pub const ROW_COUNT: usize = 0;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Step {
    /// A statement, and the variables for its first row.
    Send(Shared<Command>, Vec<usize>),
    Assign(usize, Expr),
    /// A jump to a later step, unless the condition is true.
    Unless(Expr, usize),
    Return,
    Lock(Expr),
    Unlock(Expr),
    Autocommit(bool),
    /// Takes or releases a mutex of the server's process. Each call has its own server, so it never waits.
    Mutex,
    /// The start of a statement with functions or triggers. Outside a transaction, it begins one.
    Enter,
    /// The end of that statement, which commits that transaction.
    Leave,
    /// The end of the triggers of the statement at this step, with the variables of the row that they return.
    Resume(usize, Option<Vec<usize>>),
    /// Code that is refused only if a run reaches it.
    Refuse(Refusal),
    /// A row that a call which only reads hands to its caller.
    Output(Vec<Expr>),
    /// The text of a statement that shapes what the caller gets, or `None` for an error that the code raises.
    Report(Option<String>),
}

/// A transaction with the arguments of one `-- run:` line in place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Program {
    pub title: String,
    pub listing: Vec<(u32, String)>,
    pub variables: Vec<String>,
    pub reads_row_count: bool,
    /// Whether its `-- run:` line says that it is meant to be declined.
    pub is_declined: bool,
    pub timing: Timing,
    /// The steps with their lines.
    pub steps: Vec<(u32, Step)>,
}

impl Program {
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.steps.iter().filter_map(|(_, step)| match step {
            Step::Send(command, _) => Some(&**command),
            _ => None,
        })
    }

    pub fn only_reads(&self) -> bool {
        !self.commands().any(Command::can_change)
    }
}

/// A query that must find no committed row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Never {
    pub name: String,
    /// The line on which the query begins.
    pub line: u32,
    pub query: Shared<Command>,
}

/// A file, read for one engine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipe {
    pub schema: Shared<Schema>,
    pub setup: Vec<Shared<Command>>,
    /// For each statement of the setup that has triggers, the steps that run it.
    pub setup_programs: Vec<Program>,
    pub programs: Vec<Program>,
    pub nevers: Vec<Never>,
    /// The lines and names of the transactions that no `-- run:` line calls.
    pub unused: Vec<(u32, String)>,
    /// The lines of the reads whose result nothing uses.
    pub unused_reads: Vec<u32>,
    /// The lines of a log that set a column to a fixed number.
    pub logged_values: Vec<u32>,
    /// Sentences about the parts of the setup that were left out.
    pub passed_over: Vec<Refusal>,
    /// The sentences that say what is assumed about the clock and the collation, where these count.
    pub assumption: Option<Refusal>,
    /// The sentence that says why an answer leaves this engine out, if the file has the other's syntax.
    pub foreign: Option<Refusal>,
}

impl Recipe {
    pub fn to_bytes(read: &Result<Recipe, Refusal>) -> Vec<u8> {
        postcard::to_vec(read).unwrap_or_default()
    }

    /// Restores what [`Recipe::to_bytes`] of the same build wrote. The tree is not checked again, so
    /// links and files must carry the SQL instead.
    pub fn from_bytes(bytes: &[u8]) -> Option<Result<Recipe, Refusal>> {
        postcard::from_bytes(bytes).ok()
    }

    pub fn engine(&self) -> Engine {
        self.schema.engine
    }

    /// Counts the `-- run:` lines.
    pub fn calls(&self) -> usize {
        self.programs.len()
    }

    /// Returns a call as its line has it, such as `withdraw(1, 80)`.
    pub fn title(&self, call: usize) -> &str {
        self.programs.get(call).map_or("", |program| &program.title)
    }

    /// Lists the lines of a call's transaction that are for this engine, with their numbers.
    pub fn listing(&self, call: usize) -> Vec<(u32, String)> {
        self.programs.get(call).map(|program| program.listing.clone()).unwrap_or_default()
    }

    /// Tells whether a call keeps any result in a variable, or looks at a row count.
    pub fn keeps_values(&self, call: usize) -> bool {
        self.programs[call].reads_row_count || self.programs[call].variables.len() > ROW_COUNT + 1
    }

    pub fn nevers(&self) -> &[Never] {
        &self.nevers
    }

    pub fn locks_in_redis(&self) -> bool {
        self.has_step(|step| matches!(step, Step::Lock(_)))
    }

    /// Finds the first line below `line` in which a call releases a lock in Redis.
    pub fn unlock_after(&self, call: usize, line: u32) -> Option<u32> {
        let mut steps = self.programs.get(call)?.steps.iter();
        Some(steps.find(|(own, step)| *own >= line && matches!(step, Step::Unlock(_)))?.0)
    }

    /// Tells whether a transaction chooses its isolation level, which then overrides the server's.
    pub fn sets_level(&self) -> bool {
        self.has_step(|step| {
            let Step::Send(command, _) = step else { return false };
            matches!(
                command.action,
                Action::Begin { level: Some(_), .. }
                    | Action::SetTransaction { level: Some(_), .. }
                    | Action::SetSession(_)
            )
        })
    }

    /// Tells whether a transaction reads a count that depends on MySQL's `CLIENT_FOUND_ROWS`.
    pub fn depends_on_found_rows(&self) -> bool {
        self.engine() == Engine::MySql
            && self.has_step(|step| {
                let Step::Send(command, _) = step else { return false };
                let set = match &command.action {
                    Action::Change(change) => Some(&change.set),
                    Action::Insert(insert) => insert.conflict.as_ref().map(|upsert| &upsert.set),
                    _ => None,
                };
                command.is_counted && set.is_some_and(|set| !set.is_empty())
            })
    }

    /// Lists the writes of a call, each with its step.
    pub fn writes(&self, call: usize) -> impl Iterator<Item = (usize, Sql)> {
        self.programs[call].steps.iter().enumerate().filter_map(|(nth, (_, step))| {
            let Step::Send(command, _) = step else { return None };
            Some((nth, Sql::new(command, &[]))).filter(|(_, sql)| sql.writes())
        })
    }

    /// Tells whether two steps of a call are one statement, of a trigger or a routine that is used in several places.
    pub fn are_copies(&self, call: usize, steps: [usize; 2]) -> bool {
        let [first, second] = steps.map(|step| &self.programs[call].steps[step].1);
        let (Step::Send(first, _), Step::Send(second, _)) = (first, second) else { return false };
        let words = |command: &Command| {
            command.text.iter().map(|(piece, _)| piece.clone()).collect::<String>()
        };
        steps[0] == steps[1] || first.line == second.line && words(first) == words(second)
    }

    pub fn schema_mut(&mut self) -> &mut Schema {
        self.schema.get_mut().expect("no server shares the tables while they are read")
    }

    /// Lists the statements of all calls.
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.programs.iter().flat_map(Program::commands)
    }

    fn has_step(&self, test: fn(&Step) -> bool) -> bool {
        self.programs.iter().any(|program| program.steps.iter().any(|(_, step)| test(step)))
    }
}
