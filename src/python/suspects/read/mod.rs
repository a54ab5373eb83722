//! Reads the statements of a file into a graph.

mod calls;
mod definitions;
mod expressions;
mod names;

use std::collections::{BTreeMap, BTreeSet};

use ruff_python_ast::{ExceptHandler, Expr, ExprList, ExprTuple, Stmt, StmtIf, StmtTry, StmtWith};
use ruff_text_size::Ranged;

use super::File;
use super::graph::{ATTRIBUTES, Function, Graph, How, Id, Kind, Mark, Site, address};
use super::taint;
use super::vocabulary::{CHARGES, NETWORK_ERRORS, OPTIONS, is_in, server, source};
use crate::python::coverage::asks_for_main;
use crate::python::program::Program;
#[cfg(not(target_arch = "wasm32"))]
pub(super) use names::imports;
pub(super) use names::{each, last, suppressed};

struct Reader<'g, 'p> {
    graph: &'g mut Graph<'p>,
    program: &'p Program,
    helpers: &'p [File],
    site: Site,
    /// The functions around the statement, with their variables.
    scopes: Vec<(usize, BTreeSet<&'p str>)>,
    guards: Vec<Id>,
    /// The dotted names of what was imported from libraries.
    libraries: BTreeMap<&'p str, String>,
    /// The methods so far, while the body of a class is read.
    methods: Option<Vec<(&'p str, usize)>>,
}

/// Reads a program and its helpers. They share their global names.
pub(super) fn read<'p>(program: &'p Program, helpers: &'p [File]) -> Graph<'p> {
    let mut graph = Graph { functions: vec![Function::default()], ..Graph::default() };
    let files = helpers.iter().map(|it| (&it.program, it.imported_at));
    for (program, line) in [(program, 0)].into_iter().chain(files) {
        let mut reader = Reader {
            graph: &mut graph,
            program,
            helpers,
            site: Site { line, statement_line: line, is_in_helper: line > 0, ..Site::default() },
            scopes: Vec::new(),
            guards: Vec::new(),
            libraries: BTreeMap::new(),
            methods: None,
        };
        match &program.body {
            Ok(body) => {
                // A function may stand above the import that it uses.
                names::each(body, &mut |it| reader.import(it));
                reader.block(body);
            }
            Err(_) => {
                let unread = reader.add(Kind::Computed, Vec::new());
                graph.loaders.push(unread);
            }
        }
    }
    graph
}

impl<'p> Reader<'_, 'p> {
    fn add(&mut self, kind: Kind, inputs: Vec<Id>) -> Id {
        self.graph.add(kind, inputs, self.site)
    }

    fn line(&self, part: &impl Ranged) -> u32 {
        if self.site.is_in_helper {
            self.site.line
        } else {
            self.program.line_at(part.start().into())
        }
    }

    fn variable(&mut self, name: &'p str) -> Id {
        let owner = self.scopes.iter().rfind(|it| it.1.contains(name)).map_or(0, |it| it.0);
        let symbol = self.graph.symbol(owner, name);
        self.graph.lasting.extend((owner == 0 || owner != self.site.function).then_some(symbol));
        symbol
    }

    fn write(&mut self, target: Id, value: Id, how: How) {
        self.graph.write(target, value, how, self.site, &self.guards);
    }

    /// Notes that the writes from `first` on are of `False` or `None`, if they are.
    fn note_nothing(&mut self, first: usize, value: Option<&Expr>) {
        let nothing = match value {
            None | Some(Expr::NoneLiteral(_)) => Some(true),
            Some(Expr::BooleanLiteral(it)) if !it.value => Some(false),
            _ => None,
        };
        self.graph.writes[first..].iter_mut().for_each(|it| it.nothing = nothing);
    }

    fn bind(&mut self, name: &'p str, value: Id) {
        if self.methods.is_some() || self.site.is_in_helper && self.scopes.is_empty() {
            let attribute = self.graph.symbol(ATTRIBUTES, name);
            self.write(attribute, value, How::Assigns);
        }
        if self.methods.as_ref().is_none_or(|all| all.iter().all(|it| it.0 != name)) {
            let variable = self.variable(name);
            self.write(variable, value, How::Assigns);
        }
    }

    fn assign(&mut self, target: &'p Expr, value: Id) {
        match target {
            Expr::Name(it) => self.bind(&it.id, value),
            Expr::Attribute(it) if is_in(OPTIONS, &it.attr) && self.path(target).is_some() => {}
            Expr::Attribute(it) => {
                let attribute = self.graph.symbol(ATTRIBUTES, &it.attr);
                let object = self.value(&it.value);
                self.write(attribute, value, How::Assigns);
                self.graph.local_fields.insert(self.graph.nodes.len() - 1, object);
                if !names::is_self(&it.value) {
                    let value = self.add(Kind::Computed, vec![value]);
                    self.write(object, value, How::Mutates);
                }
            }
            Expr::Subscript(it) => {
                let (object, field) = (self.value(&it.value), self.field(&it.slice, value));
                // A list has only so many places.
                let node = &self.graph.nodes[field];
                let index =
                    node.inputs.first().filter(|_| field != value && node.kind == Kind::Collection);
                self.graph.partial.extend(index.copied());
                self.write(object, field, How::Mutates);
            }
            Expr::Tuple(ExprTuple { elts, .. }) | Expr::List(ExprList { elts, .. }) => {
                let all = self.add(Kind::Copy, vec![value]);
                self.graph.spread_out.push(all);
                // Beside a star, a name may get one letter of a text.
                let has_star = elts.iter().any(Expr::is_starred_expr);
                for (at, name) in elts.iter().enumerate() {
                    let item =
                        self.add(if has_star { Kind::Piece } else { Kind::Item }, vec![value]);
                    self.graph.unpacked.extend((!has_star).then_some((item, at, elts.len())));
                    self.assign(name, item);
                }
            }
            Expr::Starred(it) => self.assign(&it.value, value),
            _ => {}
        }
    }

    fn import(&mut self, statement: &'p Stmt) {
        let (from, aliases, is_relative) = match statement {
            Stmt::Import(it) => (None, &it.names, false),
            Stmt::ImportFrom(it) => (it.module.as_ref(), &it.names, it.level > 0),
            _ => return,
        };
        for alias in aliases {
            let whole = from.map_or(alias.name.to_string(), |it| format!("{it}.{}", alias.name));
            let first = alias.name.split('.').next().unwrap_or_default();
            let name = alias.asname.as_ref().map_or(first, |it| it.as_str());
            let package = whole.split('.').next();
            self.graph.uses_stripe |= package == Some("stripe");
            if is_relative || self.helpers.iter().any(|it| it.name.split('.').next() == package) {
                if name != first {
                    let original = self.graph.symbol(0, first);
                    let renamed = self.graph.symbol(0, name);
                    self.graph.nodes[renamed].inputs.push(original);
                }
            } else if name == "*" {
                let everything = self.add(Kind::Computed, Vec::new());
                let is_known = server(&whole).is_some() || source(&whole) != 0;
                self.graph.nodes[everything].site.line = self.line(statement);
                self.graph.loaders.extend(is_known.then_some(everything));
            } else {
                let (symbol, server) = (self.graph.symbol(0, name), server(&whole));
                let charges = server == Some(Mark::Bank) && is_in(CHARGES, &alias.name);
                self.graph.nodes[symbol].marks.extend(server);
                self.graph.nodes[symbol].marks.extend(charges.then_some(Mark::Charge));
                let is_whole = from.is_some() || alias.asname.is_some();
                self.libraries.insert(name, if is_whole { whole } else { first.into() });
            }
        }
    }

    fn block(&mut self, body: &'p [Stmt]) {
        let outside = self.site;
        for (at, statement) in body.iter().enumerate() {
            if statement.is_with_stmt() || body.get(at + 1).is_some_and(names::ends_with_release) {
                self.graph.released.insert(address(statement));
            }
            let line = self.line(statement);
            self.site =
                Site { line, statement_line: line, statement: address(statement), ..outside };
            self.graph.statements.insert(address(statement), self.site);
            self.statement(statement);
        }
        self.site = outside;
    }

    fn branch(&mut self, body: &'p [Stmt]) {
        let outside = std::mem::replace(&mut self.site.is_in_branch, true);
        self.block(body);
        self.site.is_in_branch = outside;
    }

    /// Adds a condition to those around the next statements.
    fn guard(&mut self, test: &'p Expr, body: &[Stmt]) -> Id {
        let value = self.value(test);
        let end = self.program.line_at(test.end().into());
        let is_one_line =
            body.first().is_some_and(|it| self.program.line_at(it.start().into()) == end);
        let kind = if is_one_line { Kind::Choice(taint::SAMPLED) } else { Kind::Guard };
        let guard = self.graph.add(kind, vec![value], Site { line: self.line(test), ..self.site });
        self.graph.conditions.entry(self.site.statement).or_default().push(guard);
        self.guards.push(guard);
        value
    }

    fn statement(&mut self, statement: &'p Stmt) {
        let guards = self.guards.len();
        match statement {
            Stmt::FunctionDef(it) => self.define(it),
            Stmt::ClassDef(it) => self.class(it),
            Stmt::Return(it) => self.give_back(it.value.as_deref()),
            Stmt::Assign(it) => self.assign_all(&it.targets, &it.value),
            Stmt::AnnAssign(it) => {
                it.value
                    .iter()
                    .for_each(|to| self.assign_all(std::slice::from_ref(&it.target), to));
            }
            Stmt::AugAssign(it) => {
                let new = self.operation(&it.target, it.op, &it.value);
                self.assign(&it.target, new);
            }
            Stmt::Delete(it) => {
                let nothing = self.add(Kind::Computed, Vec::new());
                self.graph.nodes[nothing].source = taint::COUNT;
                it.targets.iter().for_each(|target| self.assign(target, nothing));
            }
            Stmt::If(it) => self.choose(it),
            Stmt::While(it) => {
                let test = self.guard(&it.test, &it.body);
                self.graph.endless.push(test);
                [&it.body, &it.orelse].into_iter().for_each(|body| self.branch(body));
            }
            Stmt::For(it) => {
                let all = self.guard(&it.iter, &[]);
                let item = self.add(Kind::Piece, vec![all]);
                [item, self.guards[guards]]
                    .into_iter()
                    .for_each(|it| self.graph.nodes[it].source |= taint::TURN);
                self.assign(&it.target, item);
                self.block(&it.body);
                self.branch(&it.orelse);
            }
            Stmt::Match(it) => {
                let subject = self.guard(&it.subject, &[]);
                let matched = self.add(Kind::Matched, vec![subject]);
                self.graph.nodes[self.guards[guards]].inputs.push(matched);
                for case in &it.cases {
                    names::captures(&case.pattern)
                        .into_iter()
                        .for_each(|it| self.bind(it, subject));
                    case.guard.iter().for_each(|test| _ = self.guard(test, &case.body));
                    self.branch(&case.body);
                }
            }
            Stmt::With(it) => self.within(it),
            Stmt::Try(it) => self.attempt(it),
            Stmt::Raise(it) => {
                it.exc.iter().for_each(|it| _ = self.value(it));
                self.graph.functions[self.site.function].raises = true;
            }
            Stmt::Assert(it) => {
                let test = self.guard(&it.test, std::slice::from_ref(statement));
                self.graph.partial.push(test);
                self.graph.functions[self.site.function].raises = true;
            }
            Stmt::Expr(it) => _ = self.value(&it.value),
            _ => {}
        }
        self.guards.truncate(guards);
    }

    /// Reads a block that an exception may leave. Returns the condition whether one does.
    fn fallible(&mut self, body: &'p [Stmt], may_be_local: bool) -> Id {
        let (guard, first) = (self.add(Kind::Guard, Vec::new()), self.graph.nodes.len());
        self.graph.nodes[guard].source = taint::UNSTEADY;
        self.guards.push(guard);
        self.block(body);
        self.guards.pop();
        let may_raise = |it: &Id| {
            matches!(
                self.graph.nodes[*it].kind,
                Kind::Narrowed | Kind::Aspect | Kind::Choice(_) | Kind::Guard
            )
        };
        let calls = self.graph.calls.iter().map(|it| it.node).filter(|it| *it >= first);
        let causes = (first..self.graph.nodes.len()).filter(may_raise).chain(calls);
        let causes =
            self.graph.add(Kind::Causes, causes.filter(|_| may_be_local).collect(), self.site);
        self.graph.nodes[guard].inputs.push(causes);
        self.graph.conditions.insert(self.site.statement, vec![guard]);
        guard
    }

    /// Tells whether only a server can make a handler for these exceptions run.
    fn is_remote(&self, classes: Option<&Expr>) -> bool {
        match classes {
            Some(Expr::Tuple(all)) => all.iter().all(|it| self.is_remote(Some(it))),
            _ => (classes.and_then(|it| self.path(it)))
                .is_some_and(|it| server(&it).is_some() || is_in(NETWORK_ERRORS, &it)),
        }
    }

    fn within(&mut self, it: &'p StmtWith) {
        for item in &it.items {
            let value = self.value(&item.context_expr);
            item.optional_vars.iter().for_each(|target| self.assign(target, value));
        }
        match names::suppressed(it) {
            Some(classes) => {
                _ = self.fallible(&it.body, !classes.iter().all(|it| self.is_remote(Some(it))))
            }
            None => self.block(&it.body),
        }
    }

    fn attempt(&mut self, it: &'p StmtTry) {
        let handlers = || it.handlers.iter().map(|ExceptHandler::ExceptHandler(it)| it);
        let may_be_local = !handlers().all(|it| self.is_remote(it.type_.as_deref()));
        let raised = self.fallible(&it.body, may_be_local);
        for handler in handlers() {
            let error = self.add(Kind::Copy, Vec::new());
            self.graph.nodes[error].source = taint::ANSWER;
            handler.name.iter().for_each(|name| self.bind(name, error));
            let own = self.add(Kind::Copy, vec![raised]);
            self.guards.push(own);
            self.branch(&handler.body);
            self.guards.pop();
        }
        self.guards.push(raised);
        self.block(&it.orelse);
        self.guards.pop();
        self.block(&it.finalbody);
    }

    fn assign_all(&mut self, targets: &'p [Expr], expression: &'p Expr) {
        if let ([Expr::Tuple(names)], Expr::Tuple(values)) = (targets, expression)
            && names.len() == values.len()
            && !names.iter().chain(values).any(Expr::is_starred_expr)
        {
            let pairs = names.iter().zip(values);
            return pairs
                .for_each(|(name, value)| self.assign_all(std::slice::from_ref(name), value));
        }
        let (value, first) = (self.value(expression), self.graph.writes.len());
        targets.iter().for_each(|target| self.assign(target, value));
        self.note_nothing(first, Some(expression));
    }

    fn give_back(&mut self, expression: Option<&'p Expr>) {
        let inputs = expression.map(|it| self.value(it)).into_iter().collect();
        let value = self.add(Kind::Copy, inputs);
        self.write(self.graph.functions[self.site.function].result, value, How::Returns);
        self.note_nothing(self.graph.writes.len() - 1, expression);
    }

    fn choose(&mut self, it: &'p StmtIf) {
        if !asks_for_main(&it.test) {
            self.guard(&it.test, &it.body);
            // Each branch gets a guard of its own, so that none is taken for shared.
            self.arm(&it.body);
        }
        for clause in &it.elif_else_clauses {
            clause.test.iter().for_each(|test| _ = self.guard(test, &clause.body));
            self.arm(&clause.body);
        }
    }

    fn arm(&mut self, body: &'p [Stmt]) {
        let outside = self.guards.clone();
        let own = self.graph.conditions.get(&self.site.statement).cloned().unwrap_or_default();
        self.guards.retain(|it| !own.contains(it));
        let all = self.add(Kind::Copy, own);
        self.guards.push(all);
        self.branch(body);
        self.guards = outside;
    }
}
