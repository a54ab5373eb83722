//! Judges the branches that only some orders, dates or counts take. A mistake in one may fail every try from then on.

use std::collections::BTreeSet;

use ruff_python_ast::Stmt;

use super::Reason;
use super::graph::{How, Id, Write, address};
use super::judge::Judge;
use super::read::each;
use super::taint;

/// Lists the bodies between which a statement chooses.
fn ways(statement: &Stmt) -> Vec<&[Stmt]> {
    match statement {
        Stmt::If(it) => [&it.body[..]]
            .into_iter()
            .chain(it.elif_else_clauses.iter().map(|it| &it.body[..]))
            .collect(),
        Stmt::Match(it) => it.cases.iter().map(|it| &it.body[..]).collect(),
        Stmt::For(it) => vec![&it.body, &it.orelse],
        Stmt::While(it) => vec![&it.body, &it.orelse],
        _ => Vec::new(),
    }
}

/// Tells whether a statement may run none of its [`ways`].
fn is_skippable(statement: &Stmt) -> bool {
    match statement {
        Stmt::If(it) => it.elif_else_clauses.iter().all(|it| it.test.is_some()),
        Stmt::Match(it) => {
            !it.cases.iter().any(|it| it.guard.is_none() && it.pattern.is_irrefutable())
        }
        _ => !ways(statement).is_empty(),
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
        let (mut bodies, mut inside, mut skippable) = (Vec::new(), BTreeSet::new(), Vec::new());
        for function in self.live.iter().map(|it| &graph.functions[*it]) {
            each(function.body, &mut |statement| {
                let mut conditions =
                    graph.conditions.get(&address(statement)).into_iter().flatten();
                if conditions.any(is_rare) {
                    bodies.extend(ways(statement));
                    skippable.extend(is_skippable(statement).then_some(statement));
                }
            });
        }
        bodies.iter().for_each(|body| inside.extend(body.iter().map(address)));
        let calls = graph.calls.iter().filter(|it| inside.contains(&self.site(it.node).statement));
        let called = graph.with_callees(calls.flat_map(|it| &it.runs).copied().collect());
        bodies.extend(called.iter().map(|it| graph.functions[*it].body));
        bodies.iter().for_each(|it| self.demand_all(it));
        skippable.into_iter().for_each(|it| self.skipped(it));
    }

    /// Reports a branch or a loop that alone gives a variable or a function its value. No line shows that it was skipped.
    fn skipped(&mut self, statement: &Stmt) {
        let graph = self.graph;
        let mut inside = BTreeSet::new();
        each(std::slice::from_ref(statement), &mut |it| _ = inside.insert(address(it)));
        // A condition always runs, and so does a `:=` in it.
        inside.retain(|it| *it != address(statement) || statement.is_for_stmt());
        let body = graph.functions[graph.site_of(address(statement)).function].body;
        let is_last = body.last().is_some_and(|it| std::ptr::eq(it, statement));
        let is_inside = |id: Id| inside.contains(&graph.nodes[id].site.statement);
        let values =
            || graph.writes.iter().filter(|it| it.how != How::Mutates && it.nothing != Some(true));
        let is_needed = |write: &&Write| {
            let mut readers =
                (0..graph.nodes.len()).filter(|it| graph.nodes[*it].inputs.contains(&write.target));
            (write.how == How::Assigns || write.how == How::Returns && is_last)
                && values().all(|it| it.target != write.target || is_inside(it.node))
                && readers.any(|it| !is_inside(it))
        };
        if let Some(write) = values().filter(|it| is_inside(it.node)).find(is_needed) {
            self.report(Reason::MayRaise, write.node);
        }
    }

    /// Demands the statements that run whenever a body does.
    fn demand_all(&mut self, body: &[Stmt]) {
        let graph = self.graph;
        for statement in body.iter().filter(|it| graph.may_fail(it)) {
            self.demand(Reason::Rare, self.graph.site_of(address(statement)));
            match statement {
                Stmt::With(it) => self.demand_all(&it.body),
                Stmt::Try(it) => self.demand_all(&it.body),
                _ => {}
            }
        }
    }
}
