//! Reads a program, and finds the mistakes that Python reports before it runs anything.

use std::collections::BTreeMap;

use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{Expr, Parameters, PySourceType, Stmt, StmtFor, StmtWith};
use ruff_text_size::{Ranged, TextSize};

use crate::{gaps, nesting, pasted, syntax_errors};

pub(super) struct Program {
    pub text: String,
    /// The text that was read, with the same lines.
    pub clean: String,
    /// The offsets where its lines end.
    line_ends: Vec<u32>,
    pub body: Result<Vec<Stmt>, Unreadable>,
}

/// The reason why a program cannot start.
pub(super) struct Unreadable {
    pub why: String,
    pub offset: u32,
    /// Whether CPython would run it.
    pub is_gap: bool,
}

impl Program {
    pub(super) fn new(text: &str) -> Program {
        let clean = pasted::clean(text);
        let line_ends = clean.match_indices('\n').map(|(at, _)| at as u32).collect();
        Program { text: text.into(), line_ends, body: read(&clean), clean }
    }

    /// Lines count from 1.
    pub(super) fn line_at(&self, offset: u32) -> u32 {
        1 + self.line_ends.partition_point(|end| *end < offset) as u32
    }
}

fn read(text: &str) -> Result<Vec<Stmt>, Unreadable> {
    if let Some(offset) = nesting::too_deep(text) {
        let why = "this is nested too deeply: put parts of it into variables or functions".into();
        return Err(Unreadable { why, offset, is_gap: true });
    }
    let parsed = ruff_python_parser::parse_unchecked_source(text, PySourceType::Python);
    if let Some(error) = parsed.errors().first() {
        let (why, offset) = syntax_errors::explain(text, error, parsed.tokens());
        return Err(Unreadable { why, offset, is_gap: false });
    }
    let body: Vec<Stmt> = parsed.into_syntax().body.into_iter().collect();
    let mut check = Check::default();
    check.visit_body(&body);
    check.found.map_or(Ok(()), Err)?;
    Ok(body)
}

/// What surrounds a statement.
#[derive(Clone, Copy, Default)]
struct Around {
    function: bool,
    /// Whether the innermost function is an `async def`.
    is_async: bool,
    /// Whether this is a generator expression, which an `await` would make asynchronous.
    generator: bool,
    a_loop: bool,
    /// Where the innermost class starts.
    class: Option<TextSize>,
}

/// The checks that CPython's compiler makes, and the parser does not.
#[derive(Default)]
struct Check<'p> {
    around: Around,
    /// The class that uses each name like `__secret`. Python renames them class by class, which shows only if
    /// a name is used in two places.
    private: BTreeMap<&'p str, Option<TextSize>>,
    found: Option<Unreadable>,
}

impl<'p> Check<'p> {
    fn report(&mut self, at: TextSize, why: &str, is_gap: bool) {
        self.found.get_or_insert_with(|| Unreadable { why: why.into(), offset: at.into(), is_gap });
    }

    fn inside(&mut self, around: Around, body: &'p [Stmt]) {
        let outside = std::mem::replace(&mut self.around, around);
        self.visit_body(body);
        self.around = outside;
    }

    fn visit_loop(&mut self, head: &'p Expr, body: &'p [Stmt], orelse: &'p [Stmt]) {
        self.visit_expr(head);
        self.inside(Around { a_loop: true, ..self.around }, body);
        self.visit_body(orelse);
    }

    fn visit_name(&mut self, name: &'p str, at: TextSize) {
        let class = self.around.class;
        let is_private = name.starts_with("__") && !name.ends_with("__");
        if is_private && *self.private.entry(name).or_insert(class) != class {
            self.report(at, &gaps::not_simulated(format!("sharing the private name {name}")), true);
        }
    }
}

impl<'p> Visitor<'p> for Check<'p> {
    fn visit_stmt(&mut self, statement: &'p Stmt) {
        let (around, at) = (self.around, statement.start());
        match statement {
            Stmt::FunctionDef(it) => {
                self.visit_name(&it.name, at);
                self.visit_parameters(&it.parameters);
                self.inside(
                    Around { function: true, is_async: it.is_async, a_loop: false, ..around },
                    &it.body,
                );
            }
            Stmt::ClassDef(it) => {
                self.inside(Around { class: Some(at), ..Around::default() }, &it.body);
            }
            Stmt::For(StmtFor { is_async: true, .. })
            | Stmt::With(StmtWith { is_async: true, .. })
                if !around.is_async =>
            {
                self.report(at, "`async` needs an `async def` around it", false);
            }
            Stmt::For(it) => self.visit_loop(&it.iter, &it.body, &it.orelse),
            Stmt::While(it) => self.visit_loop(&it.test, &it.body, &it.orelse),
            Stmt::Break(_) | Stmt::Continue(_) if !around.a_loop => {
                self.report(at, "'break' or 'continue' outside loop", false);
            }
            Stmt::Return(_) | Stmt::Nonlocal(_) if !around.function => {
                self.report(at, "'return' or 'nonlocal' outside function", false);
            }
            _ => visitor::walk_stmt(self, statement),
        }
    }

    fn visit_expr(&mut self, expression: &'p Expr) {
        let (around, at) = (self.around, expression.start());
        match expression {
            Expr::Name(it) => self.visit_name(&it.id, at),
            Expr::Attribute(it) => self.visit_name(&it.attr, at),
            Expr::Yield(_) | Expr::YieldFrom(_) if !self.around.function => {
                self.report(at, "'yield' outside function", false);
            }
            Expr::Await(_) if around.generator => {
                self.report(at, &gaps::not_simulated("`await` in a generator expression"), true);
            }
            Expr::Await(_) if !around.is_async => {
                self.report(at, "`await` needs an `async def` around it", false);
            }
            Expr::Generator(_) => self.around.generator = true,
            Expr::Lambda(_) => self.around.is_async = false,
            _ => {}
        }
        visitor::walk_expr(self, expression);
        self.around = around;
    }

    fn visit_parameters(&mut self, parameters: &'p Parameters) {
        let mut names: Vec<&str> = parameters.iter().map(|it| it.name().as_str()).collect();
        names.sort_unstable();
        if names.windows(2).any(|pair| pair[0] == pair[1]) {
            self.report(parameters.start(), "duplicate argument in function definition", false);
        }
        visitor::walk_parameters(self, parameters);
    }
}
