//! Variables, and the scopes in which a name is looked up.

use std::borrow::Cow;
use std::cell::RefCell;
use std::rc::Rc;

use crate::python::names::Names;
use crate::python::value::{Marker, Value};
use crate::python::{Interpreter, Run, builtins};

/// In one scope or object. They are searched one by one.
pub(super) const MOST_NAMES: usize = 500;

pub(super) type Env<'p> = Rc<Scope<'p>>;

/// Names and their values, in the order in which they were first set.
#[derive(Default)]
pub(super) struct Variables<'p>(RefCell<Vec<Variable<'p>>>);

struct Variable<'p> {
    tag: u32,
    name: Cow<'p, str>,
    value: Value<'p>,
}

/// Sums up a name, so that most others are told from it by one comparison.
fn tag(name: &str) -> u32 {
    let bytes = name.as_bytes();
    let at = |at: usize| bytes.get(at).copied().unwrap_or(0);
    let len = bytes.len();
    u32::from_le_bytes([len as u8, at(0), at(len / 2), at(len.wrapping_sub(1))])
}

fn position(all: &[Variable], name: &str) -> Option<usize> {
    let tag = tag(name);
    all.iter().position(|it| it.tag == tag && it.name == name)
}

impl<'p> Variables<'p> {
    pub(super) fn with_capacity(count: usize) -> Variables<'p> {
        Variables(RefCell::new(Vec::with_capacity(count)))
    }

    pub(super) fn get(&self, name: &str) -> Option<Value<'p>> {
        let all = self.0.borrow();
        position(&all, name).map(|at| all[at].value.clone())
    }

    pub(super) fn has(&self, name: &str) -> bool {
        position(&self.0.borrow(), name).is_some()
    }

    pub(super) fn set(&self, name: impl Into<Cow<'p, str>>, value: Value<'p>) {
        let (name, mut all) = (name.into(), self.0.borrow_mut());
        match position(&all, &name) {
            Some(at) => all[at].value = value,
            None => all.push(Variable { tag: tag(&name), name, value }),
        }
    }

    /// Returns whether it was there.
    pub(super) fn remove(&self, name: &str) -> bool {
        let mut all = self.0.borrow_mut();
        position(&all, name).map(|at| all.remove(at)).is_some()
    }

    pub(super) fn take(&self) -> Variables<'p> {
        Variables(self.0.take().into())
    }

    pub(super) fn all(&self) -> Vec<(Cow<'p, str>, Value<'p>)> {
        self.0.borrow().iter().map(|it| (it.name.clone(), it.value.clone())).collect()
    }
}

pub(super) struct Scope<'p> {
    pub variables: Variables<'p>,
    pub parent: Option<Env<'p>>,
    /// See [`crate::python::modules`].
    pub file: u8,
    pub kind: Kind<'p>,
}

pub(super) enum Kind<'p> {
    Module,
    Class,
    Function(Rc<Names<'p>>),
    Comprehension,
}

impl<'p> Scope<'p> {
    pub(super) fn of_module(builtins: Option<&Env<'p>>, file: u8) -> Env<'p> {
        let (variables, parent) = (Variables::default(), builtins.cloned());
        Rc::new(Scope { variables, parent, file, kind: Kind::Module })
    }

    pub(super) fn inside(parent: &Env<'p>, kind: Kind<'p>) -> Env<'p> {
        let count = if let Kind::Function(names) = &kind { names.local.len() } else { 0 };
        let variables = Variables::with_capacity(count.min(16));
        Rc::new(Scope { variables, parent: Some(Rc::clone(parent)), file: parent.file, kind })
    }

    pub(super) fn is_module(&self) -> bool {
        matches!(self.kind, Kind::Module)
    }

    /// Lists this scope and those around it, from the innermost out.
    pub(super) fn outwards(&self) -> impl Iterator<Item = &Scope<'p>> {
        std::iter::successors(Some(self), |scope| scope.parent.as_deref())
    }

    pub(super) fn is_local(&self, name: &str) -> bool {
        matches!(&self.kind, Kind::Function(names) if names.local.contains(&name))
    }

    /// Finds where a name belongs: `global` and `nonlocal` say so.
    pub(super) fn home(&self, name: &str) -> &Scope<'p> {
        let found = match &self.kind {
            Kind::Function(names) if names.global.contains(&name) => {
                self.outwards().find(|scope| scope.is_module())
            }
            Kind::Function(names) if names.nonlocal.contains(&name) => {
                self.outwards().find(|scope| scope.is_local(name))
            }
            _ => None,
        };
        found.unwrap_or(self)
    }
}

impl<'p> Interpreter<'p> {
    pub(super) fn look_up(&mut self, name: &str, env: &Env<'p>) -> Run<'p> {
        let mut scope = &**env;
        loop {
            // What is inside a class does not see the names of the class.
            let is_hidden = matches!(scope.kind, Kind::Class) && !std::ptr::eq(scope, &**env);
            if !is_hidden && let Some(value) = scope.variables.get(name) {
                return Ok(value);
            }
            if scope.is_local(name) {
                return self.unbound(name, std::ptr::eq(scope, &**env));
            }
            let home = scope.home(name);
            scope = match &scope.parent {
                Some(_) if !std::ptr::eq(home, scope) => home,
                Some(parent) => parent,
                None => break,
            };
        }
        match builtins::native(name) {
            Some(name) => Ok(Value::Native(name)),
            None if name == "NotImplemented" => Ok(Value::Marker(Marker::NotImplemented)),
            None if builtins::is_lacking(name) => self.unsupported(name),
            None => self.fail("NameError", format!("name '{name}' is not defined")),
        }
    }

    /// Fails for a variable of a function that has no value yet.
    pub(super) fn unbound<T>(&mut self, name: &str, is_own: bool) -> Run<'p, T> {
        let (class, kind, rest) = match is_own {
            true => ("UnboundLocalError", "local", ""),
            false => ("NameError", "free", " in enclosing scope"),
        };
        let why = "where it is not associated with a value";
        self.fail(class, format!("cannot access {kind} variable '{name}' {why}{rest}"))
    }

    pub(super) fn set(&mut self, env: &Env<'p>, name: &'p str, value: Value<'p>) -> Run<'p, ()> {
        self.set_in(&env.home(name).variables, name.into(), value)
    }

    pub(super) fn set_in(
        &mut self,
        variables: &Variables<'p>,
        name: Cow<'p, str>,
        value: Value<'p>,
    ) -> Run<'p, ()> {
        variables.set(name, value);
        if variables.0.borrow().len() > MOST_NAMES {
            return self.unsupported(format!("a scope or object with over {MOST_NAMES} names"));
        }
        Ok(())
    }
}
