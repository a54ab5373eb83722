//! Small searches in the tree: variables, captures and imports.

use std::collections::BTreeSet;

use ruff_python_ast::statement_visitor::{self, StatementVisitor};
use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{ExceptHandler, Expr, Pattern, Stmt, StmtWith};

/// Calls a function with each statement, also inside of others.
pub(in super::super) fn each<'p>(body: &'p [Stmt], visit: &mut dyn FnMut(&'p Stmt)) {
    struct Each<'v, 'p>(&'v mut dyn FnMut(&'p Stmt));

    impl<'p> StatementVisitor<'p> for Each<'_, 'p> {
        fn visit_stmt(&mut self, statement: &'p Stmt) {
            self.0(statement);
            statement_visitor::walk_stmt(self, statement);
        }
    }
    Each(visit).visit_body(body);
}

#[derive(Default)]
struct Bound<'p> {
    names: BTreeSet<&'p str>,
    /// Declared `global` or `nonlocal`.
    outer: BTreeSet<&'p str>,
}

impl<'p> Visitor<'p> for Bound<'p> {
    fn visit_stmt(&mut self, statement: &'p Stmt) {
        match statement {
            Stmt::FunctionDef(it) => _ = self.names.insert(&it.name),
            Stmt::ClassDef(it) => _ = self.names.insert(&it.name),
            Stmt::Global(it) => self.outer.extend(it.names.iter().map(|it| it.as_str())),
            Stmt::Nonlocal(it) => self.outer.extend(it.names.iter().map(|it| it.as_str())),
            _ => visitor::walk_stmt(self, statement),
        }
    }

    fn visit_expr(&mut self, expression: &'p Expr) {
        match expression {
            Expr::Name(it) if it.ctx.is_store() => _ = self.names.insert(&it.id),
            _ => visitor::walk_expr(self, expression),
        }
    }

    fn visit_except_handler(&mut self, handler: &'p ExceptHandler) {
        let ExceptHandler::ExceptHandler(it) = handler;
        self.names.extend(it.name.as_deref());
        visitor::walk_except_handler(self, handler);
    }

    fn visit_pattern(&mut self, pattern: &'p Pattern) {
        let name = pattern.as_match_as().and_then(|it| it.name.as_ref());
        self.names.extend(name.map(|it| it.as_str()));
        visitor::walk_pattern(self, pattern);
    }
}

/// Lists the local variables of a function's body.
pub(super) fn variables(body: &[Stmt]) -> BTreeSet<&str> {
    let mut bound = Bound::default();
    bound.visit_body(body);
    &bound.names - &bound.outer
}

pub(super) fn captures(pattern: &Pattern) -> BTreeSet<&str> {
    let mut bound = Bound::default();
    bound.visit_pattern(pattern);
    bound.names
}

pub(super) fn is_self(expression: &Expr) -> bool {
    matches!(expression, Expr::Name(it) if it.id == "self" || it.id == "cls")
}

/// Returns `post` for `requests.post`.
pub(in super::super) fn last(expression: &Expr) -> &str {
    match expression {
        Expr::Name(it) => &it.id,
        Expr::Attribute(it) => &it.attr,
        _ => "",
    }
}

/// Tells whether a statement is a `try` whose `finally` begins by giving something back.
pub(super) fn ends_with_release(statement: &Stmt) -> bool {
    let first = statement.as_try_stmt().and_then(|it| it.finalbody.first()?.as_expr_stmt());
    let call = first.and_then(|it| it.value.as_call_expr());
    call.is_some_and(|it| matches!(last(&it.func), "release" | "close" | "put"))
}

/// Returns the exceptions that a `with suppress(…)` swallows.
pub(in super::super) fn suppressed(statement: &StmtWith) -> Option<&[Expr]> {
    let mut calls = statement.items.iter().filter_map(|it| it.context_expr.as_call_expr());
    calls.find(|it| last(&it.func) == "suppress").map(|it| &*it.arguments.args)
}

/// Lists the dotted names of all modules that the module `own` may import, with their lines.
#[cfg(not(target_arch = "wasm32"))]
pub(in super::super) fn imports(program: &super::Program, own: &str) -> Vec<(String, u32)> {
    use ruff_text_size::Ranged;

    let mut all = Vec::new();
    each(program.body.as_deref().unwrap_or_default(), &mut |statement| {
        let mut add = |name: String| {
            let ends = name.match_indices('.').map(|it| it.0).chain([name.len()]);
            let line = program.line_at(statement.start().into());
            all.extend(ends.map(|end| (name[..end].to_owned(), line)));
        };
        match statement {
            Stmt::Import(it) => it.names.iter().for_each(|it| add(it.name.to_string())),
            Stmt::ImportFrom(it) => {
                // A relative import starts from one of the packages around the module.
                let own: Vec<&str> = own.split('.').collect();
                for depth in if it.level == 0 { 0..=0 } else { 1..=own.len() } {
                    let from = own[..depth].iter().copied().chain(it.module.as_deref());
                    let from: String = from.map(|it| format!("{it}.")).collect();
                    it.names.iter().for_each(|it| add(format!("{from}{}", it.name)));
                }
            }
            _ => {}
        }
    });
    all
}
