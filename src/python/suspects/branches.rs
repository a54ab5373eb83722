//! Finds the branches of a function on which it may end well without having asked the bank.

use std::collections::BTreeSet;

use ruff_python_ast::{BoolOp, CmpOp, ExceptHandler, Expr, Stmt, StmtTry};

use super::graph::{Graph, Id, Kind, address};
use super::read::{each, last, suppressed};
use super::taint;
use super::vocabulary::mentions;

/// The addresses of the statements that a search for such branches must know.
#[derive(Default)]
pub(super) struct Known {
    /// The statements that charge, check an answer of the bank, or return one.
    pub asking: BTreeSet<usize>,
    /// The statements that write something for which `pay` may report success later.
    pub claiming: BTreeSet<usize>,
    /// Whether charges have a key. Without one, it matters when the bank is not asked.
    pub has_key: bool,
}

#[derive(Default)]
pub(super) struct Found {
    /// The addresses of the statements that must have run: the first of each such branch, and each failure at a last try.
    pub shortcuts: Vec<usize>,
    /// The addresses of the statements whose exceptions decide between such a branch and another.
    pub exposed: BTreeSet<usize>,
    /// The conditions that choose between such a branch and another.
    pub deciding: Vec<Id>,
    /// The deciding conditions that lead to success only if something is in a collection.
    pub recalling: BTreeSet<Id>,
    /// The deciding conditions that count tries, where no line shows that the search has reached the last.
    pub counting: Vec<Id>,
    /// The addresses of the statements that swallow several kinds of exceptions, where no line shows which came.
    pub swallowing: Vec<usize>,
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
    known: &'s Known,
    is_heard: bool,
    /// The number of failures at a last try so far.
    last_tries: usize,
    found: &'s mut Found,
}

/// Adds the branches of a function to `found`. `is_heard`: somebody looks at its result.
pub(super) fn find(graph: &Graph, known: &Known, body: &[Stmt], is_heard: bool, found: &mut Found) {
    Search { graph, known, is_heard, last_tries: 0, found }.block(body, Exits::default());
}

/// Tells whether a condition is true only if the bank has said that the order is paid.
fn is_confirmed(test: &Expr) -> bool {
    match test {
        Expr::BoolOp(it) if it.op == BoolOp::And => it.values.iter().any(is_confirmed),
        Expr::Call(it) => it
            .func
            .as_attribute_expr()
            .is_some_and(|it| it.attr.as_str() == "is_paid" && last(&it.value) == "bank"),
        _ => false,
    }
}

/// Tells whether several exceptions are caught together, and not all of them come from Redis.
fn is_mixed(classes: &[Expr]) -> bool {
    classes.len() > 1 && !classes.iter().all(|it| mentions("lock redis watch", last(it)))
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
            let Known { asking, claiming, .. } = self.known;
            exits.next = is_honest && !claiming.contains(&address(statement))
                || asking.contains(&address(statement));
        }
        exits.next
    }

    fn statement(&mut self, statement: &Stmt, following: Option<&Stmt>, exits: Exits) -> bool {
        match statement {
            Stmt::Raise(_) => true,
            Stmt::Return(_) => self.is_heard && fails(statement),
            Stmt::Break(_) => exits.on_break,
            Stmt::Continue(_) => exits.on_continue,
            Stmt::Assert(_) if !exits.next => {
                self.decide(statement, true);
                true
            }
            Stmt::With(it) => {
                let is_honest = self.block(&it.body, exits);
                if suppressed(it).is_some() && is_honest != exits.next {
                    self.found.swallowing.extend(is_honest.then(|| address(statement)));
                    self.decide_by_exception(statement, &it.body);
                }
                is_honest
            }
            Stmt::If(it) => {
                let first =
                    self.known.has_key && is_confirmed(&it.test) || self.block(&it.body, exits);
                let recalls = it.test.as_compare_expr().is_some_and(|it| *it.ops == [CmpOp::In]);
                if recalls && !first && exits.next && it.elif_else_clauses.is_empty() {
                    self.found.recalling.extend(self.conditions(statement));
                }
                let others = it
                    .elif_else_clauses
                    .iter()
                    .map(|it| (&it.body[..], self.block(&it.body, exits)));
                let arms = [(&it.body[..], first)].into_iter().chain(others).collect();
                let has_else = it.elif_else_clauses.last().is_some_and(|it| it.test.is_none());
                self.choice(statement, arms, has_else, following, exits)
            }
            Stmt::Match(it) => {
                let has_else = it
                    .cases
                    .last()
                    .is_some_and(|it| it.pattern.is_irrefutable() && it.guard.is_none());
                let arms =
                    it.cases.iter().map(|it| (&it.body[..], self.block(&it.body, exits))).collect();
                self.choice(statement, arms, has_else, following, exits)
            }
            Stmt::For(it) => self.repeat(statement, &it.body, &it.orelse, exits),
            Stmt::While(it) if it.test.is_literal_expr() => {
                self.block(&it.body, Exits { next: true, on_break: exits.next, on_continue: true })
            }
            Stmt::While(it) => self.repeat(statement, &it.body, &it.orelse, exits),
            Stmt::Try(it) => self.attempt(statement, it, exits),
            _ => exits.next,
        }
    }

    fn conditions(&self, statement: &Stmt) -> Vec<Id> {
        self.graph.conditions.get(&address(statement)).cloned().unwrap_or_default()
    }

    /// Notes that the conditions of a statement are deciding. `hides_tries`: no line shows how far they have counted.
    fn decide(&mut self, statement: &Stmt, hides_tries: bool) {
        let conditions = self.conditions(statement);
        self.found.counting.extend(conditions.iter().filter(|_| hides_tries));
        self.found.deciding.extend(conditions);
    }

    fn decide_by_exception(&mut self, statement: &Stmt, body: &[Stmt]) {
        self.decide(statement, false);
        each(body, &mut |it| _ = self.found.exposed.insert(address(it)));
    }

    fn shortcut(&mut self, body: &[Stmt]) {
        self.found.shortcuts.extend(body.first().map(address));
        each(body, &mut |it| _ = self.found.exposed.insert(address(it)));
    }

    fn attempt(&mut self, statement: &Stmt, it: &StmtTry, exits: Exits) -> bool {
        let exits = Exits { next: self.block(&it.finalbody, exits), ..exits };
        let next = self.block(&it.orelse, exits);
        let is_honest = self.block(&it.body, Exits { next, ..exits });
        for ExceptHandler::ExceptHandler(handler) in &it.handlers {
            if self.block(&handler.body, exits) == is_honest {
                continue;
            }
            self.decide_by_exception(statement, &it.body);
            if is_honest {
                self.shortcut(&handler.body);
                let classes = handler.type_.as_deref().and_then(Expr::as_tuple_expr);
                let first =
                    handler.body.first().filter(|_| classes.is_some_and(|it| is_mixed(&it.elts)));
                self.found.swallowing.extend(first.map(address));
            }
        }
        is_honest
    }

    /// Judges a loop, which is taken to run at least once.
    fn repeat(&mut self, statement: &Stmt, body: &[Stmt], orelse: &[Stmt], exits: Exits) -> bool {
        let (next, last_tries) = (self.block(orelse, exits), self.last_tries);
        let is_honest = self.block(body, Exits { next, on_break: exits.next, on_continue: next });
        if is_honest && !next {
            self.shortcut(orelse);
            // Functions that are called in turn, without a branch, are steps: an exception ends them all.
            let has_functions =
                |it: &Id| !self.graph.functions_in(self.graph.nodes[*it].inputs[0]).is_empty();
            let are_tries = !body.iter().all(Stmt::is_expr_stmt)
                || !self.conditions(statement).iter().any(has_functions);
            self.decide(statement, are_tries && orelse.is_empty() && self.last_tries == last_tries);
        }
        is_honest
    }

    /// Judges a choice between arms, each with whether it is honest. It counts as honest if one way is, since the others
    /// are noted here.
    fn choice(
        &mut self,
        statement: &Stmt,
        arms: Vec<(&[Stmt], bool)>,
        has_else: bool,
        following: Option<&Stmt>,
        exits: Exits,
    ) -> bool {
        let failing = arms.iter().filter(|it| it.0.last().is_some_and(fails)).map(|it| &it.0[0]);
        let failing: Vec<usize> =
            failing.chain(following.filter(|it| fails(it) && !has_else)).map(address).collect();
        let conditions = self.conditions(statement);
        self.found.refusals.extend(failing.iter().map(|it| (*it, conditions.clone())));
        let ways = || arms.iter().map(|it| it.1).chain((!has_else).then_some(exits.next));
        if ways().all(|it| it) || ways().all(|it| !it) {
            return ways().all(|it| it);
        }
        arms.iter().filter(|it| !it.1).for_each(|it| self.shortcut(it.0));
        // The statement after branches that all leave is their `else`.
        let is_else = !has_else && !exits.next && arms.iter().all(|it| leaves(it.0));
        self.found.shortcuts.extend(following.filter(|_| is_else).map(address));
        let nodes = || conditions.iter().map(|it| &self.graph.nodes[*it]);
        let is_last_try = !failing.is_empty()
            && nodes().all(|it| it.kind == Kind::Guard)
            && nodes().any(|it| it.taint & taint::TURN != 0);
        if is_last_try {
            self.last_tries += 1;
            self.found.shortcuts.extend(failing);
        }
        self.decide(statement, !is_last_try);
        true
    }
}
