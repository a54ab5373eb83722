//! Which statements of the program have run, so that a verdict can list those that never did.

use std::collections::BTreeSet;

use ruff_python_ast::statement_visitor::{self, StatementVisitor};
use ruff_python_ast::{CmpOp, Expr, Stmt};
use ruff_text_size::Ranged;

use crate::Data;
use crate::Program;

/// The part of the program that has run since the last reply.
#[derive(Default)]
pub(super) struct Coverage {
    /// Where the statements start in the text.
    begun: BTreeSet<u32>,
    pub has_loaded: bool,
    /// The environment variables that were looked for.
    pub unset: BTreeSet<String>,
}

impl Coverage {
    pub(super) fn begin(&mut self, statement: &Stmt) {
        if runs(statement) {
            self.begun.insert(statement.start().into());
        }
    }

    /// Makes the last arguments of a call: `["ran", line, …]`, `["lines", line, …]` if the file was loaded, and
    /// `["unset", name, …]` if it has looked for environment variables.
    pub(super) fn lists(&self, program: &Program) -> Vec<Data> {
        let list = |name: &str, starts: &BTreeSet<u32>| {
            let lines: BTreeSet<u32> = starts.iter().map(|start| program.line_at(*start)).collect();
            let lines = lines.into_iter().map(|line| Data::Int(line.into()));
            Data::List([Data::Str(name.into())].into_iter().chain(lines).collect())
        };
        let mut lists = vec![list("ran", &self.begun)];
        if let (true, Ok(body)) = (self.has_loaded, &program.body) {
            let mut all = Coverage::default();
            all.visit_body(body);
            lists.push(list("lines", &all.begun));
        }
        if !self.unset.is_empty() {
            let names = ["unset"].into_iter().chain(self.unset.iter().map(String::as_str));
            lists.push(Data::List(names.map(|name| Data::Str(name.into())).collect()));
        }
        lists
    }
}

impl StatementVisitor<'_> for Coverage {
    fn visit_stmt(&mut self, statement: &Stmt) {
        match statement {
            Stmt::If(it) if asks_for_main(&it.test) => {
                it.elif_else_clauses.iter().for_each(|clause| self.visit_body(&clause.body));
            }
            _ => {
                self.begin(statement);
                statement_visitor::walk_stmt(self, statement);
            }
        }
    }
}

/// Tells statements from docstrings and declarations.
fn runs(statement: &Stmt) -> bool {
    match statement {
        Stmt::Expr(it) => !it.value.is_string_literal_expr(),
        Stmt::If(it) => !asks_for_main(&it.test),
        Stmt::Global(_) | Stmt::Nonlocal(_) => false,
        _ => true,
    }
}

/// Recognises `__name__ == "__main__"`.
fn asks_for_main(test: &Expr) -> bool {
    let Expr::Compare(it) = test else { return false };
    matches!(
        it.as_single(),
        Some((Expr::Name(name), CmpOp::Eq, Expr::StringLiteral(text)))
            if name.id.as_str() == "__name__" && text.value.to_str() == "__main__"
    )
}
