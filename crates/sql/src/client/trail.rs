//! The lines that a call runs in one step, and the variables that they set.
//!
//! A [`Call`] remembers neither, as that would tell equal states apart. So a view takes the step again on a copy.

use super::{Call, Phase};
use crate::server::Answer;
use crate::tree::{Action, Busy, Expr, Op, ROW_COUNT, Recipe, Select, Sql, Step};

/// One step of a call, as its listing shows it.
#[derive(Debug, Default)]
pub struct Trail {
    /// Whether the call has begun in this step, without variables.
    pub is_first: bool,
    /// The numbers of the lines that ran, in order.
    pub lines: Vec<u32>,
    pub assignments: Vec<Assignment>,
}

/// A variable with its new value.
#[derive(Debug)]
pub struct Assignment {
    pub line: u32,
    pub name: String,
    pub value: String,
    /// The query that gave the value, if asking again can tell whether it is still true.
    pub lookup: Option<Lookup>,
}

/// A column in the first row of a query.
#[derive(Clone, Debug, PartialEq)]
pub struct Lookup {
    pub(crate) query: Sql,
    pub(crate) column: usize,
}

impl Trail {
    /// Follows a call from its start to its first statement.
    pub fn of_start(recipe: &Recipe, call: usize) -> Trail {
        Trail { is_first: true, ..Trail::default() }.advanced(recipe, recipe.unstarted(call))
    }

    /// Lists the statement that a call sends next, after the `BEGIN` or `SET` that goes with it.
    pub fn of_sending(recipe: &Recipe, call: &Call) -> Trail {
        let mut trail = Trail::default();
        if !call.has_only_snapshot() && matches!(call.step(recipe), Some(Step::Send(..))) {
            for step in call.deferred.iter().filter_map(|sql| sql.command.step) {
                trail.run(recipe, call, step);
            }
        }
        trail.run(recipe, call, call.at);
        trail
    }

    /// Follows a call from the database's answer to its next statement.
    pub fn of_answer(recipe: &Recipe, before: &Call, answer: &Answer) -> Trail {
        let (mut trail, mut call) = (Trail::default(), before.clone());
        call.take_answer(recipe, answer);
        if let (Phase::Running | Phase::Snapshotted, Some(Step::Send(command, into))) =
            (&before.phase, before.step(recipe))
            && !call.has_only_snapshot()
            && let Answer::Rows(_) | Answer::Done(_, Some(_)) = answer
        {
            let query = Sql::new(command, &before.variables);
            let is_lookup = !command.kept.is_cursor()
                && matches!(&command.action, Action::Select(select) if is_repeatable(select));
            if !command.sets_user_variables || *answer != Answer::Rows(Vec::new()) {
                for (column, slot) in into.iter().enumerate() {
                    let lookup = is_lookup.then(|| Lookup { query: query.clone(), column });
                    trail.assign(recipe, &call, before.at, *slot, lookup);
                }
            }
            // Beside a query's values, its count would be taken for that of the next write.
            let has_values = matches!(command.action, Action::Select(_)) && !into.is_empty();
            if command.is_counted && !has_values {
                trail.assign(recipe, &call, before.at, ROW_COUNT, None);
            }
        }
        trail.advanced(recipe, call)
    }

    /// Follows a call from a lock or an unlock in Redis to its next statement.
    pub fn of_locking(recipe: &Recipe, before: &Call) -> Trail {
        Trail::default().advanced(recipe, Call { at: before.at + 1, ..before.clone() })
    }

    /// Adds the steps that need no server.
    fn advanced(mut self, recipe: &Recipe, mut call: Call) -> Trail {
        while call.phase == Phase::Running {
            let (at, step) = (call.at, call.step(recipe));
            if !matches!(call.step_alone(recipe), Ok(true)) {
                break;
            }
            // A `BEGIN` runs when it is sent, and the jump over an `ELSE` is no statement.
            let is_jump = matches!(step, Some(Step::Unless(test, _)) if *test == Expr::NULL);
            if !is_jump && !matches!(step, None | Some(Step::Send(..) | Step::Enter | Step::Leave))
            {
                self.run(recipe, &call, at);
            }
            if let Some(Step::Assign(slot, _)) = step {
                self.assign(recipe, &call, at, *slot, None);
            }
        }
        self
    }

    /// Adds all lines of a step: its first, and the code between that and the next step.
    fn run(&mut self, recipe: &Recipe, call: &Call, step: usize) {
        let program = &recipe.programs[call.program];
        let Some(&(first, _)) = program.steps.get(step).or(program.steps.last()) else { return };
        let next = program.steps.get(step + 1).map_or(u32::MAX, |(line, _)| *line);
        for (line, text) in program.listing.iter().filter(|(line, _)| *line >= first) {
            let code = text.split("--").next().unwrap_or_default().trim().to_ascii_uppercase();
            if *line > first && (*line >= next || code.starts_with("END IF")) {
                return;
            }
            if !code.is_empty() && !self.lines.contains(line) {
                self.lines.push(*line);
            }
            if code.ends_with(';') {
                return;
            }
        }
    }

    fn assign(
        &mut self,
        recipe: &Recipe,
        call: &Call,
        step: usize,
        slot: usize,
        lookup: Option<Lookup>,
    ) {
        let program = &recipe.programs[call.program];
        let Some(value) = call.variables[slot].as_ref().map(ToString::to_string) else { return };
        let name = if slot == ROW_COUNT { "ROW_COUNT" } else { &program.variables[slot] }.into();
        self.assignments.push(Assignment { line: program.steps[step].0, name, value, lookup });
    }
}

/// Tells whether the rows alone decide a query's result, and neither locks nor the session.
fn is_repeatable(query: &Select) -> bool {
    let mut varies = |part: &Expr| match part {
        Expr::Query(_, inner) => !is_repeatable(inner),
        _ => matches!(part, Expr::Apply(Op::LastInsertId | Op::Random, _)),
    };
    let mut parts = query.expressions().into_iter().chain(query.joins.iter().map(|join| &join.on));
    query.busy != Busy::SkipLocked && !parts.any(|part| part.any(&mut varies))
}
