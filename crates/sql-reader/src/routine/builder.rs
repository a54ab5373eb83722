//! Lowers a routine's body to the steps of one call.

use super::super::findings::Findings;
use super::super::kind::{self, Kind, Typed};
use super::super::lexer::{Lexeme, ROW_COUNT_NAME, spelled};
use super::super::lower::Names;
use super::super::uncomputed::TypeFamily;
use super::calls::{HAS_ROW, returned};
use super::condition::NO_RETURN;
use super::cursors::Opened;
use super::handlers::Frame;
use super::header::{Header, Language, Parameter};
use super::nesting::Context;
use super::phrase::{Phrase, begins, mentions, name_of};
use super::results::{RESULTS, Reported};
use super::syntax::{Body, Query, Statement, flattened};
use super::triggers::TriggerRow;
use super::unread::Needed;
use super::variables::{Record, Variable};
use super::{Read, Routines, refuse};
use crate::kind::Typing;
use faultline_sql::tree::{
    Cause, Datum, Engine, Expr, Program, ROW_COUNT, Refusal, Schema, Step, Type,
};

/// The most steps of a call. A `CONTINUE` handler is copied to each statement, a routine to each use, and a loop to each turn.
const MAX_STEPS: usize = 4000;

/// The variable for the value of a function that another calls.
pub(super) const RESULT: &str = "RETURN";

pub(crate) struct Builder<'b> {
    pub(crate) schema: &'b Schema,
    pub(crate) routines: &'b Routines<'b>,
    pub(super) header: &'b Header<'b>,
    pub(super) context: Context,
    /// The snapshot group of the statement at hand, if that calls functions.
    pub(super) snapshot_group: Option<usize>,
    pub(super) needed: Needed,
    pub(super) reported: Reported,
    /// The names in scope. Its variables have the same slots as `variables`.
    pub(crate) names: Names,
    pub(super) variables: Vec<Variable>,
    pub(super) records: Vec<Record>,
    pub(super) cursors: Vec<Opened>,
    /// `None` unless the routine runs as a trigger.
    pub(super) row: Option<TriggerRow>,
    /// The blocks around the statement at hand, from the outermost.
    pub(super) frames: Vec<Frame<'b>>,
    /// The jumps to the end of the statement at hand.
    pub(super) skips: Vec<usize>,
    /// The jumps to the end of a routine that runs within other code.
    pub(super) returns: Vec<usize>,
    pub(crate) steps: Vec<(u32, Step)>,
    pub(crate) line: u32,
    /// The lines of all the code that the steps come from.
    pub(crate) listing: Vec<(u32, String)>,
    pub(super) findings: Findings,
    /// Whether a refusal has left variables unknown, so that further ones would only follow from it.
    pub(super) is_lost: bool,
}

/// Lowers a `-- run:` line that gives `values` to a routine's parameters.
pub(super) fn program(
    schema: &Schema,
    routines: &Routines,
    header: &Header,
    values: &[Phrase],
    user: Option<&Lexeme>,
    listing: Vec<(u32, String)>,
    keeps_results: bool,
) -> Read<Program> {
    let (clash, mut body) = header.read_body(schema.engine, user)?;
    let mut wanted = routines.user_variables.clone();
    if keeps_results {
        wanted.extend(header.result_variables().into_iter().chain([RESULTS.to_owned()]));
        if let (Language::Sql, Some((_, Statement::Sql(last)))) = (header.language, body.last_mut())
        {
            last.is_returned = header.returns_one || header.returns_rows;
        }
    }
    let statements = flattened(&body);
    let needed = Needed::of(&statements, wanted.iter());
    let context = Context {
        stable_group: header.is_stable.then_some(0),
        user: user.cloned(),
        ..Context::default()
    };
    let mut builder = Builder::new(schema, routines, header, needed, context);
    (builder.names.clash, builder.listing) = (clash, listing);
    builder.add(ROW_COUNT_NAME, None);
    let mut arguments = Vec::new();
    for (parameter, value) in header.parameters.iter().zip(values) {
        arguments.push(
            builder.constant(parameter, value).map_err(|refusal| refusal.at(parameter.line))?,
        );
    }
    builder.begin(arguments, &statements)?;
    builder.run_body(&body)?;
    if header.is_function {
        builder.enclose(0, None);
    }
    std::mem::take(&mut builder.findings).verdict().map(|()| builder.finish(false))
}

impl<'b> Builder<'b> {
    pub(super) fn new(
        schema: &'b Schema,
        routines: &'b Routines,
        header: &'b Header,
        needed: Needed,
        mut context: Context,
    ) -> Self {
        context.active.push(header.name.clone());
        context.is_in_statement |= header.is_function;
        if header.is_definer {
            context.runs_as_owner = routines.has_owner_of_tables(&header.name);
        }
        Builder {
            schema,
            routines,
            header,
            context,
            snapshot_group: None,
            needed,
            reported: Reported::default(),
            names: Names::default(),
            variables: Vec::new(),
            records: Vec::new(),
            cursors: Vec::new(),
            row: None,
            frames: Vec::new(),
            skips: Vec::new(),
            returns: Vec::new(),
            steps: Vec::new(),
            line: 0,
            listing: Vec::new(),
            findings: Findings::default(),
            is_lost: false,
        }
    }

    /// Starts the steps of an application, whose statements may run routines and triggers.
    pub(crate) fn for_client(schema: &'b Schema, routines: &'b Routines) -> Self {
        let mut builder =
            Builder::new(schema, routines, &routines.client, Needed::default(), Context::default());
        builder.add(ROW_COUNT_NAME, None);
        builder
    }

    /// Makes the program, which has no title yet.
    pub(crate) fn finish(mut self, reads_row_count: bool) -> Program {
        let counts = |(_, step): &(u32, Step)| matches!(step, Step::Assign(_, value) | Step::Unless(value, _) if value.any(&mut |part| *part == Expr::Variable(ROW_COUNT)));
        self.listing.sort();
        self.listing.dedup();
        Program {
            title: String::new(),
            listing: self.listing,
            variables: self.variables.into_iter().map(|variable| variable.name).collect(),
            reads_row_count: reads_row_count || self.steps.iter().any(counts),
            is_declined: false,
            timing: self.names.timing.get(),
            steps: self.steps,
        }
    }

    pub(super) fn is_client(&self) -> bool {
        self.header.language == Language::Client
    }

    /// Tells whether a `-- run:` line calls the code at hand.
    pub(super) fn is_outermost(&self) -> bool {
        self.context.active.len() == 1
    }

    pub(super) fn is_postgres(&self) -> bool {
        self.schema.engine == Engine::Postgres
    }

    /// Tells whether the call is a transaction. In a procedure of MySQL, each statement is.
    pub(super) fn is_atomic(&self) -> bool {
        self.is_postgres() && !self.is_client() || self.context.is_in_statement
    }

    pub(crate) fn push(&mut self, step: Step) {
        self.steps.push((self.line, step));
    }

    /// Adds a jump that is taken unless `condition` holds. [`Builder::land`] gives it its target.
    pub(super) fn unless(&mut self, condition: Expr) -> usize {
        self.push(Step::Unless(condition, 0));
        self.steps.len() - 1
    }

    pub(super) fn jump(&mut self) -> usize {
        self.unless(Expr::NULL)
    }

    /// Makes jumps lead to the next step.
    pub(super) fn land(&mut self, jumps: &[usize]) {
        let next = self.steps.len();
        for &jump in jumps {
            if let (_, Step::Unless(_, target)) = &mut self.steps[jump] {
                *target = next;
            }
        }
    }

    /// Refuses a run in which `condition` holds at this step.
    pub(super) fn refuse_if(&mut self, condition: Expr, refusal: Refusal) {
        let miss = self.unless(condition);
        self.push(Step::Refuse(refusal));
        self.land(&[miss]);
    }

    /// Lets an application's whole number fit a parameter of any integer type, as its driver does.
    pub(super) fn as_sent(&self, (value, kind): Typed) -> Typed {
        (value, if kind.is_integer() && self.is_postgres() { Kind::SmallInt } else { kind })
    }

    /// Computes the argument of a `-- run:` line, if the routine needs it.
    fn constant(&mut self, parameter: &Parameter, value: Phrase) -> Read<Option<Typed>> {
        if !parameter.is_input {
            return Ok(None);
        } else if self.needed.has(&parameter.name) {
            return self.computed(value).map(|value| Some(self.as_sent(value)));
        }
        TypeFamily::check_constant(
            value,
            (&parameter.name, parameter.of_type),
            self.schema.engine,
        )?;
        self.check_unread(value).map(|()| None)
    }

    /// Declares the parameters with their `arguments`, and the result.
    pub(super) fn begin(
        &mut self,
        arguments: Vec<Option<Typed>>,
        statements: &[&Statement],
    ) -> Read<()> {
        self.reported = Reported::of(self.header, statements);
        for (parameter, value) in self.header.parameters.iter().zip(arguments) {
            self.line = parameter.line;
            self.parameter(parameter, value, statements)
                .map_err(|refusal| refusal.at(parameter.line))?;
        }
        for column in self
            .header
            .parameters
            .iter()
            .filter(|column| column.is_output && self.needed.has(HAS_ROW))
            .collect::<Vec<_>>()
        {
            self.declare_plain(&returned(&column.name), column.of_type)?;
        }
        match self.header.result_type {
            [] => Ok(()),
            of_type if self.needed.has(RESULT) => self.declare_plain(RESULT, of_type),
            of_type => self.check_type(of_type),
        }
    }

    /// Declares a parameter or the result. PostgreSQL drops the length and the precision of their types.
    fn declare_plain(&mut self, name: &str, of_type: Phrase) -> Read<()> {
        self.declare(name, of_type)?;
        match self.slot(name).and_then(|slot| self.variables[slot].of_type.as_mut()) {
            _ if self.schema.engine == Engine::MySql => {}
            Some(Type::Decimal { digits, .. }) => *digits = None,
            Some(Type::Text { max_chars }) => *max_chars = None,
            Some(Type::Char { length }) => *length = usize::MAX,
            _ => {}
        }
        Ok(())
    }

    fn parameter(
        &mut self,
        parameter: &Parameter,
        value: Option<Typed>,
        statements: &[&Statement],
    ) -> Read<()> {
        let name = &parameter.name;
        self.declare_plain(name, parameter.of_type)?;
        let Some(value) = value else { return Ok(()) };
        let slot = self.target(name)?;
        // PostgreSQL finds no routine for an argument that needs more than an implicit cast.
        if self.is_postgres() && self.variables[slot].of_type.is_some() {
            let passed = Typing(self.schema).coerced(
                value.clone(),
                self.names.variables[slot].1,
                kind::Context::Operand,
            );
            passed.map_err(|refusal| {
                refusal.within(format_args!("{}(… {name} …)", self.header.name))
            })?;
        }
        let changes = statements.iter().any(|statement| match statement {
            Statement::Assign(target, _) => target == name,
            Statement::Sql(query) if begins(&query.sql, "CALL") => {
                query.sql.iter().any(|word| name_of(word).as_ref() == Some(name))
            }
            Statement::Sql(Query { into, .. }) | Statement::Fetch(_, into, _) => {
                into.contains(name)
            }
            _ => false,
        });
        // `LIMIT` and timeouts need a number that is known now.
        if let (Expr::Value(fixed @ Datum::Number(number)), kind) = &value
            && kind.is_integer()
            && let Some(Type::Integer { min: min @ ..0, max }) = self.variables[slot].of_type
            && (min..=max).contains(&number.units)
            && !changes
            && (self.is_outermost() || !parameter.is_output)
        {
            let declared = self.names.variables[slot].1;
            self.forget(name);
            self.names.arguments.push((name.clone(), (fixed.clone(), Some(declared))));
            return Ok(());
        }
        self.assign(slot, value)
    }

    pub(super) fn run_body(&mut self, body: &'b Body) -> Read<()> {
        let lexemes = &self.header.body;
        let start = lexemes.iter().find(|lexeme| lexeme.is("BEGIN")).or(lexemes.first());
        self.line = start.map_or(self.line, |start| start.line);
        self.count_fixed(0)?;
        if self.is_outermost() && self.is_atomic() {
            self.imply("BEGIN")?;
        }
        // The call takes its snapshot before its first statement. That shows only at `LOCK TABLE`, or if a lock
        // can be released in between without the statement having waited for it.
        if self.is_postgres()
            && self.context.busy.is_empty()
            && mentions(lexemes, "pg_try_advisory_xact_lock pg_try_advisory_lock NOWAIT SKIP LOCK")
        {
            self.imply("SELECT 'snapshot'")?;
        }
        self.body(body);
        self.line = lexemes.last().map_or(self.line, |end| end.line);
        // A function that owes a value fails at its end.
        if self.header.needs_return() { self.raise(Some(NO_RETURN)) } else { self.end() }
    }

    /// Leaves the routine without an error.
    fn end(&mut self) -> Read<()> {
        if !self.is_outermost() {
            let jump = self.jump();
            self.returns.push(jump);
            return Ok(());
        } else if self.keeps_results() {
            self.return_variables()?;
        }
        if self.is_atomic() {
            self.imply("COMMIT")?;
        }
        self.push(Step::Return);
        Ok(())
    }

    /// Lowers statements, and notes their refusals.
    pub(super) fn body(&mut self, body: &'b Body) {
        for (line, statement) in body {
            if self.is_lost {
                return;
            }
            self.line = *line;
            let outer = std::mem::take(&mut self.skips);
            let lowered = self.statement(statement);
            if self.findings.take(lowered, self.line).is_none() {
                let is_new = |name: &String| self.slot(name).is_none();
                self.is_lost |= match statement {
                    Statement::Declare(..) | Statement::Open(_) => true,
                    Statement::Sql(Query { into, .. }) | Statement::Fetch(_, into, _) => {
                        into.iter().any(is_new)
                    }
                    _ => false,
                };
            }
            let skips = std::mem::replace(&mut self.skips, outer);
            self.land(&skips);
        }
    }

    fn statement(&mut self, statement: &'b Statement) -> Read<()> {
        if self.steps.len() > MAX_STEPS {
            self.is_lost = true;
            return refuse(
                "This routine is too long. Keep only the statements of the race.",
                "这个例程太长。请只保留与竞态有关的语句。",
                &[],
            );
        }
        self.note_report(statement);
        match statement {
            Statement::Declare(name, of_type) => self.declare(name, of_type),
            // A loop sets it, whether or not anything reads it.
            Statement::Assign(name, _) if name == "found" && self.slot(name).is_none() => Ok(()),
            Statement::Assign(name, value) => self.set(name, value),
            Statement::Repeat(turn) => {
                self.repeat(turn);
                Ok(())
            }
            Statement::Open(cursor) => self.open(cursor),
            Statement::Fetch(cursor, into, label) => {
                self.fetch_row(*cursor, into, label.as_deref())
            }
            Statement::Close(cursor) => self.close(*cursor),
            Statement::Sql(query) => self.query(query),
            Statement::Return(value) if value.is_empty() && self.header.needs_return() => refuse(
                "This RETURN needs a value, as the function returns `{}`.",
                "函数的返回类型是 `{}`，所以这个 RETURN 需要一个值。",
                &[&spelled(self.header.result_type)],
            ),
            Statement::Output(value) => self.output(value),
            Statement::Block(block) => self.block(block),
            Statement::Leave(label) => self.leave(label),
            Statement::Raise(state) => self.raise(state.as_deref()),
            Statement::Return(value) => {
                match self.row.clone() {
                    Some(row) => self.return_row(&row, value)?,
                    None if self.needed.has(RESULT) => self.set(RESULT, value)?,
                    None => self.output(value)?,
                }
                self.end()
            }
            Statement::If(branches, otherwise, operand) => {
                // Each test begins with the operand in brackets, whose functions run only once.
                let (result, mut is_sure) = (self.with_results(operand, true)?, true);
                for (test, body) in branches {
                    let test = &match operand.len() {
                        0 => test.clone(),
                        length => [&test[..1], &result, &test[1 + length..]].concat(),
                    };
                    self.line = test.first().map_or(self.line, |first| first.line);
                    match self.decided(test) {
                        Some(true) => {
                            if is_sure {
                                self.body(body)
                            } else {
                                self.branch(body)
                            }
                            return Ok(());
                        }
                        Some(false) => continue,
                        None => {}
                    }
                    let misses = self.test(test);
                    let misses = self.findings.take(misses, self.line).unwrap_or_default();
                    self.branch(body);
                    self.skip();
                    self.land(&misses);
                    is_sure = false;
                }
                if is_sure {
                    self.body(otherwise)
                } else {
                    self.branch(otherwise)
                }
                Ok(())
            }
        }
    }

    /// Lowers a branch. What is not modelled in it is refused only if a run takes it.
    fn branch(&mut self, body: &'b Body) {
        let (start, known) = (self.steps.len(), self.findings.refusals.len());
        let (context, depth) = (self.context.clone(), self.frames.len());
        self.body(body);
        // In a function or a trigger of MySQL, even a statement that does not run decides how the others lock.
        let may_wait = !self.is_lost && (self.is_postgres() || !context.is_in_statement);
        if let own @ [first, ..] = &self.findings.refusals[known..]
            && may_wait
            && own.iter().all(|refusal| refusal.cause == Cause::Unmodelled)
            && flattened(body).into_iter().all(|statement| self.is_well_formed(statement))
        {
            let refusal = (first.line, Step::Refuse(first.clone()));
            self.steps.splice(start..self.steps.len().min(start + 1), [refusal]);
            self.findings.refusals.truncate(known);
            self.frames.truncate(depth);
            self.context = context;
        }
    }

    /// Jumps to the end of the statement at hand.
    pub(super) fn skip(&mut self) {
        let jump = self.jump();
        self.skips.push(jump);
    }
}
