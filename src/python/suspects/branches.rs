//! Finds the branches of a function on which it may end well without having asked the bank.

use std::collections::BTreeSet;

use ruff_python_ast::{ExceptHandler, Expr, Stmt};

use super::graph::{Graph, Id, Kind, address};
use super::read::last;

#[derive(Default)]
pub(super) struct Found {
    /// The addresses of the first statements of such branches.
    pub shortcuts: Vec<usize>,
    /// The conditions that choose between such a branch and another.
    pub deciding: Vec<Id>,
    /// Those of them whose shortcut has no line of its own.
    pub hidden: Vec<Id>,
    /// The addresses of the `with suppress(…)` after which the function may end well.
    pub swallowing: Vec<usize>,
    /// The sequences of the `for` loops that are such a shortcut if they are empty.
    pub sequences: Vec<Id>,
    /// The first statements of the branches that end in a failure, with their conditions.
    pub refusals: Vec<(usize, Vec<Id>)>,
}

/// Whether each way out of a block is honest: it asks the bank, fails, or returns what a server has said.
#[derive(Clone, Copy, Default)]
struct Exits {
    next: bool,
    on_break: bool,
    on_continue: bool,
}

struct Search<'s, 'p> {
    graph: &'s Graph<'p>,
    asking: &'s BTreeSet<usize>,
    is_heard: bool,
    found: Found,
}

/// `asking` has the addresses of the statements that charge, check an answer or return one. `is_heard`: somebody looks
/// at the result of the function.
pub(super) fn find(
    graph: &Graph,
    asking: &BTreeSet<usize>,
    body: &[Stmt],
    is_heard: bool,
) -> Found {
    let mut search = Search { graph, asking, is_heard, found: Found::default() };
    search.block(body, Exits::default());
    search.found
}

fn leaves(body: &[Stmt]) -> bool {
    matches!(
        body.last(),
        Some(Stmt::Return(_) | Stmt::Raise(_) | Stmt::Continue(_) | Stmt::Break(_))
    )
}

fn fails(statement: &Stmt) -> bool {
    match statement {
        Stmt::Return(it) => {
            matches!(it.value.as_deref(), Some(Expr::BooleanLiteral(it)) if !it.value)
        }
        _ => statement.is_raise_stmt(),
    }
}

impl Search<'_, '_> {
    /// Returns whether a block is honest.
    fn block(&mut self, body: &[Stmt], mut exits: Exits) -> bool {
        for (at, statement) in body.iter().enumerate().rev() {
            let is_honest = self.statement(statement, body.get(at + 1), exits);
            exits.next = is_honest || self.asking.contains(&address(statement));
        }
        exits.next
    }

    fn statement(&mut self, statement: &Stmt, following: Option<&Stmt>, exits: Exits) -> bool {
        match statement {
            Stmt::Raise(_) => true,
            Stmt::Return(_) => self.is_heard && fails(statement),
            Stmt::Break(_) => exits.on_break,
            Stmt::Continue(_) => exits.on_continue,
            Stmt::With(it) => {
                let is_honest = self.block(&it.body, exits);
                let mut calls = it.items.iter().filter_map(|it| it.context_expr.as_call_expr());
                if is_honest && !exits.next && calls.any(|it| last(&it.func) == "suppress") {
                    self.found.swallowing.push(address(statement));
                }
                is_honest
            }
            Stmt::If(it) => {
                let others = it.elif_else_clauses.iter().map(|it| &it.body[..]);
                let has_else = it.elif_else_clauses.last().is_some_and(|it| it.test.is_none());
                let arms = [&it.body[..]].into_iter().chain(others).collect();
                self.choice(statement, arms, has_else, following, exits)
            }
            Stmt::Match(it) => {
                let has_else = it
                    .cases
                    .last()
                    .is_some_and(|it| it.pattern.is_irrefutable() && it.guard.is_none());
                let arms = it.cases.iter().map(|it| &it.body[..]).collect();
                self.choice(statement, arms, has_else, following, exits)
            }
            Stmt::For(it) => self.repeat(statement, &it.body, &it.orelse, exits),
            Stmt::While(it) if it.test.is_literal_expr() => {
                self.block(&it.body, Exits { next: true, on_break: exits.next, on_continue: true })
            }
            Stmt::While(it) => self.repeat(statement, &it.body, &it.orelse, exits),
            Stmt::Try(it) => {
                let exits = Exits { next: self.block(&it.finalbody, exits), ..exits };
                let next = self.block(&it.orelse, exits);
                let is_honest = self.block(&it.body, Exits { next, ..exits });
                for ExceptHandler::ExceptHandler(handler) in &it.handlers {
                    if !self.block(&handler.body, exits) && is_honest {
                        self.found.shortcuts.extend(handler.body.first().map(address));
                    }
                }
                is_honest
            }
            _ => exits.next,
        }
    }

    fn conditions(&self, statement: &Stmt) -> Vec<Id> {
        self.graph.conditions.get(&address(statement)).cloned().unwrap_or_default()
    }

    /// Judges a loop, which is taken to run at least once.
    fn repeat(&mut self, statement: &Stmt, body: &[Stmt], orelse: &[Stmt], exits: Exits) -> bool {
        let next = self.block(orelse, exits);
        let is_honest = self.block(body, Exits { next, on_break: exits.next, on_continue: next });
        if is_honest && !next {
            let conditions = self.conditions(statement);
            self.found.shortcuts.extend(orelse.first().map(address));
            match (statement, orelse) {
                (Stmt::While(_), []) => self.found.hidden.extend(&conditions),
                (_, []) => self.found.sequences.extend(&conditions),
                _ => {}
            }
            self.found.deciding.extend(conditions);
        }
        is_honest
    }

    /// Judges a choice. It counts as honest if one way is, since the others are noted here.
    fn choice(
        &mut self,
        statement: &Stmt,
        arms: Vec<&[Stmt]>,
        has_else: bool,
        following: Option<&Stmt>,
        exits: Exits,
    ) -> bool {
        let honest: Vec<bool> = arms.iter().map(|it| self.block(it, exits)).collect();
        for arm in arms.iter().filter(|it| it.last().is_some_and(fails)) {
            self.found.refusals.push((address(&arm[0]), self.conditions(statement)));
        }
        let next = following.filter(|it| fails(it) && !has_else);
        self.found.refusals.extend(next.map(|it| (address(it), self.conditions(statement))));
        if !honest.contains(&true) && (has_else || !exits.next) {
            return false;
        }
        let conditions = self.conditions(statement);
        let shortcuts = arms.iter().zip(&honest).filter(|it| !it.1);
        let mut shortcuts: Vec<&Stmt> = shortcuts.filter_map(|it| it.0.first()).collect();
        let skips = !has_else && !exits.next;
        if skips || !shortcuts.is_empty() {
            // The statement after branches that all leave is their `else`.
            let instead = following.filter(|_| skips && arms.iter().all(|it| leaves(it)));
            shortcuts.extend(instead);
            let is_hidden =
                |it: &&Id| skips && instead.is_none() || self.graph.nodes[**it].kind != Kind::Guard;
            self.found.hidden.extend(conditions.iter().filter(is_hidden));
            self.found.shortcuts.extend(shortcuts.into_iter().map(address));
            self.found.deciding.extend(conditions);
        }
        true
    }
}
