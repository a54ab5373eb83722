//! Lowers a routine's body to the steps of one call.

use super::super::findings::Findings;
use super::super::kind::Kind;
use super::super::lexer::{ROW_COUNT_NAME, spelled};
use super::super::lower::{Clash, Names};
use super::super::tree::{Datum, Engine, Expr, Program, ROW_COUNT, Schema, Step, Type};
use super::super::uncomputed::{SetupNames, TypeFamily};
use super::handlers::Frame;
use super::header::{Header, Language, Parameter};
use super::phrase::{Phrase, eat, mentions};
use super::syntax::{self, Body, Statement, flattened};
use super::unread::Needed;
use super::variables::{Record, Variable};
use super::{Read, refuse};

/// The most steps of a call. A `CONTINUE` handler is copied to each statement.
const MAX_STEPS: usize = 1000;

pub(super) struct Builder<'b> {
    pub schema: &'b Schema,
    pub setup: Phrase<'b>,
    pub setup_names: SetupNames,
    pub header: &'b Header<'b>,
    pub needed: Needed,
    /// The names in scope. Its variables have the same slots as `variables`.
    pub names: Names,
    pub variables: Vec<Variable>,
    pub records: Vec<Record>,
    /// The blocks around the statement at hand, from the outermost.
    pub frames: Vec<Frame<'b>>,
    /// The jumps to the end of the statement at hand.
    pub skips: Vec<usize>,
    /// In a function of MySQL, the tables that any of its statements writes or locks for update.
    pub written: Vec<usize>,
    pub steps: Vec<(u32, Step)>,
    pub line: u32,
    findings: Findings,
    /// Whether a refusal has left variables unknown, so that further ones would only follow from it.
    pub is_lost: bool,
}

/// Lowers a call that gives `values` to the parameters.
pub(super) fn program(
    schema: &Schema,
    setup: Phrase,
    header: &Header,
    values: &[Phrase],
) -> Read<Program> {
    let mut lexemes = &header.body[..];
    let clash = match header.language {
        Language::MySql => Clash::Variable,
        Language::Sql => Clash::Column,
        _ if eat(&mut lexemes, "variable_conflict use_variable") => Clash::Variable,
        _ if eat(&mut lexemes, "variable_conflict use_column") => Clash::Column,
        Language::PlPgSql => Clash::Error,
    };
    let body = syntax::read(lexemes, schema.engine)?;
    let statements = flattened(&body);
    let build = |written| {
        let mut builder = Builder {
            schema,
            setup,
            setup_names: SetupNames::of(setup),
            header,
            needed: Needed::of(&statements),
            names: Names { clash, ..Names::default() },
            variables: Vec::new(),
            records: Vec::new(),
            frames: Vec::new(),
            skips: Vec::new(),
            written,
            steps: Vec::new(),
            line: 0,
            findings: Findings::default(),
            is_lost: false,
        };
        builder.add(ROW_COUNT_NAME, None);
        for (parameter, value) in header.parameters.iter().zip(values) {
            builder
                .parameter(parameter, value, &statements)
                .map_err(|refusal| refusal.at(parameter.line))?;
        }
        if !header.result_type.is_empty() {
            builder.check_type(header.result_type)?;
        }
        builder.call(&body)?;
        std::mem::take(&mut builder.findings).verdict().map(|()| builder)
    };
    let mut builder = build(Vec::new())?;
    if !builder.written.is_empty() {
        // A read depends on the writes below it, which only the first pass has found.
        builder = build(builder.written)?;
    }
    let Builder { names, variables, steps, .. } = builder;
    let reads_row_count = steps.iter().any(|(_, step)| {
        matches!(step, Step::Assign(_, value) | Step::Unless(value, _) if value.any(&mut |part| *part == Expr::Variable(ROW_COUNT)))
    });
    let timing = names.timing.get();
    let variables = variables.into_iter().map(|variable| variable.name).collect();
    Ok(Program {
        title: String::new(),
        listing: Vec::new(),
        variables,
        reads_row_count,
        timing,
        steps,
    })
}

impl<'b> Builder<'b> {
    pub(super) fn is_postgres(&self) -> bool {
        self.schema.engine == Engine::Postgres
    }

    /// Tells whether the call is a transaction. In a procedure of MySQL, each statement is.
    pub(super) fn is_atomic(&self) -> bool {
        self.is_postgres() || self.header.is_function
    }

    pub(super) fn push(&mut self, step: Step) {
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

    fn parameter(
        &mut self,
        parameter: &Parameter,
        value: Phrase,
        statements: &[&Statement],
    ) -> Read<()> {
        let name = &parameter.name;
        self.line = parameter.line;
        self.declare(name, parameter.of_type)?;
        // PostgreSQL drops the length and the precision of a parameter's type.
        match self.slot(name).and_then(|slot| self.variables[slot].of_type.as_mut()) {
            _ if self.schema.engine == Engine::MySql => {}
            Some(Type::Decimal { digits, .. }) => *digits = None,
            Some(Type::Text { max_chars }) => *max_chars = None,
            _ => {}
        }
        if value.is_empty() || !self.needed.has(name) {
            TypeFamily::check_constant(value, (name, parameter.of_type), self.schema.engine)?;
            return self.check_unread(value);
        }
        let (slot, value) = (self.target(name)?, self.computed(value)?);
        let changes = statements.iter().any(|statement| match statement {
            Statement::Assign(target, _) => target == name,
            Statement::Sql(query) => query.into.contains(name),
            _ => false,
        });
        // `LIMIT` and timeouts need a number that is known now.
        if let (Expr::Value(fixed @ Datum::Number(number)), Kind::Int) = &value
            && let Some(Type::Integer { min: min @ ..0, max }) = self.variables[slot].of_type
            && (min..=max).contains(&number.units)
            && !changes
        {
            self.forget(name);
            self.names.arguments.push((name.clone(), fixed.clone()));
            return Ok(());
        }
        self.assign(slot, value)
    }

    fn call(&mut self, body: &'b Body) -> Read<()> {
        let lexemes = &self.header.body;
        let start = lexemes.iter().find(|lexeme| lexeme.is("BEGIN")).or(lexemes.first());
        self.line = start.map_or(self.line, |start| start.line);
        self.count_fixed(0)?;
        if self.is_atomic() {
            self.imply("BEGIN")?;
        }
        // The call takes its snapshot before its first statement. That shows only at `LOCK TABLE`, or if a lock
        // can be released in between without the statement having waited for it.
        if self.is_postgres()
            && mentions(lexemes, "pg_try_advisory_xact_lock pg_try_advisory_lock NOWAIT SKIP LOCK")
        {
            self.imply("SELECT 'snapshot'")?;
        }
        self.body(body);
        self.line = lexemes.last().map_or(self.line, |end| end.line);
        // A function that owes a value fails at its end.
        if self.header.needs_return() {
            self.push(Step::Return);
            return Ok(());
        }
        self.statement(&Statement::Return)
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
                    Statement::Declare(..) => true,
                    Statement::Sql(query) => query.into.iter().any(is_new),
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
        match statement {
            Statement::Declare(name, of_type) => self.declare(name, of_type),
            Statement::Assign(name, value) => self.set(name, value),
            Statement::Sql(query) => self.query(query),
            Statement::Output(value) if value.is_empty() && self.header.needs_return() => refuse(
                "This RETURN needs a value, as the function returns `{}`.",
                "函数的返回类型是 `{}`，所以这个 RETURN 需要一个值。",
                &[&spelled(self.header.result_type)],
            ),
            Statement::Output(value) => self.output(value),
            Statement::Block(block) => self.block(block),
            Statement::Leave(label) => self.leave(label),
            Statement::Raise(state) => self.raise(state.as_deref()),
            Statement::Return => {
                if self.is_atomic() {
                    self.imply("COMMIT")?;
                }
                self.push(Step::Return);
                Ok(())
            }
            Statement::If(branches, otherwise) => {
                for (test, body) in branches {
                    self.line = test.first().map_or(self.line, |first| first.line);
                    let misses = self.test(test);
                    let misses = self.findings.take(misses, self.line).unwrap_or_default();
                    self.body(body);
                    self.skip();
                    self.land(&misses);
                }
                self.body(otherwise);
                Ok(())
            }
        }
    }

    /// Jumps to the end of the statement at hand.
    pub(super) fn skip(&mut self) {
        let jump = self.jump();
        self.skips.push(jump);
    }
}
