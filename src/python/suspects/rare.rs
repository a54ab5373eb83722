//! Judges the branches that only some orders, dates or counts take. A mistake in one may fail every try from then on.

use std::collections::BTreeSet;

use ruff_python_ast::{Expr, Stmt};

use super::Reason;
use super::graph::{Id, address};
use super::judge::Judge;
use super::read::{each, last};
use super::taint;
use super::vocabulary::{NEVER_FAIL, is_in};

/// Tells whether an expression only names or prints values.
fn is_plain(expression: &Expr) -> bool {
    match expression {
        Expr::FString(it) => {
            let mut fields = it.value.elements().filter_map(|it| it.as_interpolation());
            fields.all(|it| is_plain(&it.expression))
        }
        Expr::Attribute(it) => it.value.is_name_expr(),
        _ => expression.is_name_expr() || expression.is_literal_expr(),
    }
}

/// Tells whether a statement may fail unexpectedly. Other rules judge those that leave.
fn may_fail(statement: &Stmt) -> bool {
    match statement {
        Stmt::Expr(it) => !it.value.as_call_expr().map_or(is_plain(&it.value), |call| {
            is_in(NEVER_FAIL, last(&call.func)) && call.arguments.args.iter().all(is_plain)
        }),
        Stmt::Assign(it) => !is_plain(&it.value),
        Stmt::Pass(_) | Stmt::Break(_) | Stmt::Continue(_) | Stmt::Global(_) => false,
        Stmt::Return(_) | Stmt::Raise(_) => false,
        _ => true,
    }
}

impl Judge<'_, '_> {
    pub(super) fn rare_branches(&mut self) {
        let graph = self.graph;
        // A time that the program remembers may grow old.
        let is_rare = |id: &Id| {
            graph.nodes[*id].is_lasting()
                || self.has(*id, taint::CLOCK) && self.has(*id, taint::STORED)
        };
        let (mut bodies, mut inside) = (Vec::new(), BTreeSet::new());
        for function in self.live.iter().map(|it| &graph.functions[*it]) {
            each(function.body, &mut |statement| {
                let mut conditions =
                    graph.conditions.get(&address(statement)).into_iter().flatten();
                if let Some(it) = statement.as_if_stmt().filter(|_| conditions.any(is_rare)) {
                    bodies.push(&it.body[..]);
                    bodies.extend(it.elif_else_clauses.iter().map(|it| &it.body[..]));
                }
            });
        }
        bodies.iter().for_each(|body| inside.extend(body.iter().map(address)));
        let calls = graph.calls.iter().filter(|it| inside.contains(&self.site(it.node).statement));
        let called = graph.with_callees(calls.flat_map(|it| &it.runs).copied().collect());
        bodies.extend(called.iter().map(|it| graph.functions[*it].body));
        bodies.iter().for_each(|it| self.demand_all(it));
    }

    /// Demands the statements that run whenever a body does.
    fn demand_all(&mut self, body: &[Stmt]) {
        for statement in body.iter().filter(|it| may_fail(it)) {
            self.demand(Reason::Rare, self.graph.site_of(address(statement)));
            match statement {
                Stmt::With(it) => self.demand_all(&it.body),
                Stmt::Try(it) => self.demand_all(&it.body),
                _ => {}
            }
        }
    }
}
