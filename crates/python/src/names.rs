//! Which names a function assigns to. Python decides that before the function runs: to read one of them
//! before it has a value is a mistake, even if the module has the same name.

use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{Alias, ExceptHandler, Expr, ExprContext, Stmt};

use crate::scopes::slots_of;
use crate::value::{Body, Function};

/// Makes a list of names from words.
macro_rules! words {
    ($($word:ident)*) => { &[$(stringify!($word)),*] };
}
pub(super) use words;

/// Finds a name in a list of words. The page is built for size, where an iterator would cost a call for each word.
pub(super) fn find(mut words: &[&'static str], name: &str) -> Option<&'static str> {
    while let [word, rest @ ..] = words {
        if word.len() == name.len() && word.as_bytes()[0] == name.as_bytes()[0] && *word == name {
            return Some(word);
        }
        words = rest;
    }
    None
}

/// Recognises names like `__init__`.
pub(super) fn is_special(name: &str) -> bool {
    name.starts_with("__") && name.ends_with("__")
}

#[derive(Default)]
pub(super) struct Names<'p> {
    pub local: Vec<&'p str>,
    pub global: Vec<&'p str>,
    pub nonlocal: Vec<&'p str>,
    /// A summary of these three: see [`slots_of`].
    pub slots: u128,
    /// The parameter that `super()` takes for the object.
    pub first: Option<&'p str>,
    /// Whether it is a generator.
    pub yields: bool,
}

impl<'p> Names<'p> {
    pub(super) fn of(function: &Function<'p>) -> Names<'p> {
        let mut names = Names::default();
        if let Some(parameters) = function.parameters {
            names.local.extend(parameters.iter().map(|it| it.name().as_str()));
            let first = parameters.posonlyargs.first().or(parameters.args.first());
            names.first = first.map(|it| it.name().as_str());
        }
        match function.body {
            Body::Block(body) | Body::Async(body) => names.visit_body(body),
            Body::Lambda(body) => names.visit_expr(body),
        }
        names.local.sort_unstable();
        names.local.dedup();
        names.local.retain(|name| !names.global.contains(name) && !names.nonlocal.contains(name));
        names.slots = slots_of(names.local.iter().chain(&names.global).chain(&names.nonlocal));
        names
    }
}

impl<'p> Visitor<'p> for Names<'p> {
    fn visit_stmt(&mut self, statement: &'p Stmt) {
        match statement {
            // Their bodies have names of their own.
            Stmt::FunctionDef(it) => self.local.push(&it.name),
            Stmt::ClassDef(it) => self.local.push(&it.name),
            Stmt::Global(it) => self.global.extend(it.names.iter().map(|name| name.as_str())),
            Stmt::Nonlocal(it) => self.nonlocal.extend(it.names.iter().map(|name| name.as_str())),
            _ => visitor::walk_stmt(self, statement),
        }
    }

    fn visit_expr(&mut self, expression: &'p Expr) {
        match expression {
            Expr::Lambda(_)
            | Expr::ListComp(_)
            | Expr::SetComp(_)
            | Expr::DictComp(_)
            | Expr::Generator(_) => return,
            Expr::Name(it) if it.ctx != ExprContext::Load => self.local.push(&it.id),
            Expr::Yield(_) | Expr::YieldFrom(_) => self.yields = true,
            _ => {}
        }
        visitor::walk_expr(self, expression);
    }

    fn visit_except_handler(&mut self, handler: &'p ExceptHandler) {
        let ExceptHandler::ExceptHandler(it) = handler;
        self.local.extend(it.name.as_ref().map(|name| name.as_str()));
        visitor::walk_except_handler(self, handler);
    }

    fn visit_alias(&mut self, alias: &'p Alias) {
        let name = alias.asname.as_ref().unwrap_or(&alias.name).as_str();
        self.local.extend(name.split('.').next());
    }
}
