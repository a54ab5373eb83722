//! Variables, and the scopes in which a name is looked up.

use std::borrow::Cow;
use std::cell::RefCell;
use std::rc::Rc;

use crate::names::Names;
use crate::value::{Marker, Value};
use crate::{Interpreter, Run, builtins};

/// In one scope or object. They may be searched one by one.
pub(super) const MOST_NAMES: usize = 500;

pub(super) type Env<'p> = Rc<Scope<'p>>;

/// From this many variables, a search does not start at the first.
const MANY: usize = 8;
const SLOTS: usize = 128;

/// Names and their values, in the order in which they were first set.
#[derive(Default)]
pub(super) struct Variables<'p>(RefCell<Indexed<'p>>);

#[derive(Default)]
struct Indexed<'p> {
    all: Vec<Variable<'p>>,
    /// For each [slot](Tag::slot), no name of it comes before this position. Empty while there are few.
    starts: Vec<u16>,
}

impl Indexed<'_> {
    #[inline(always)]
    fn position(&self, name: &str, tag: Tag) -> Option<usize> {
        let all = &self.all[..];
        let mut at = if self.starts.is_empty() { 0 } else { self.starts[tag.slot()].into() };
        while at < all.len() {
            if all[at].tag.0 == tag.0 && is_same(&all[at].name, name) {
                return Some(at);
            }
            at += 1;
        }
        None
    }

    /// Notes the positions of the variables from `first` on.
    fn index(&mut self, first: usize) {
        let first = if self.starts.is_empty() { 0 } else { first };
        self.starts.resize(SLOTS, u16::MAX);
        for (at, variable) in self.all.iter().enumerate().skip(first) {
            let start = &mut self.starts[variable.tag.slot()];
            *start = (*start).min(at as u16);
        }
    }
}

struct Variable<'p> {
    tag: Tag,
    name: Cow<'p, str>,
    value: Value<'p>,
}

/// A summary of a name, which tells it from most others by one comparison.
#[derive(Clone, Copy)]
struct Tag(u32);

impl Tag {
    #[inline(always)]
    fn of(name: &str) -> Tag {
        let (bytes, len) = (name.as_bytes(), name.len());
        if len == 0 {
            return Tag(0);
        }
        Tag(u32::from_le_bytes([len as u8, bytes[0], bytes[len / 2], bytes[len - 1]]))
    }

    /// Spreads tags evenly below [`SLOTS`].
    #[inline(always)]
    fn slot(self) -> usize {
        (self.0.wrapping_mul(0x9E37_79B1) >> (u32::BITS - SLOTS.ilog2())) as usize
    }
}

/// Compares names that have the same tag, which has all letters of a short one.
#[inline(always)]
fn is_same(one: &str, other: &str) -> bool {
    one.len() == other.len() && (one.len() <= 3 || one == other)
}

/// Sums up names with a bit for the slot of each: a name whose bit is missing is not among them.
pub(super) fn slots_of<'n>(names: impl Iterator<Item = &'n &'n str>) -> u128 {
    names.fold(0, |slots, name| slots | 1 << Tag::of(name).slot())
}

impl<'p> Variables<'p> {
    pub(super) fn with_capacity(count: usize) -> Variables<'p> {
        Variables(RefCell::new(Indexed { all: Vec::with_capacity(count), starts: Vec::new() }))
    }

    pub(super) fn get(&self, name: &str) -> Option<Value<'p>> {
        self.find(name, Tag::of(name))
    }

    #[inline(always)]
    fn find(&self, name: &str, tag: Tag) -> Option<Value<'p>> {
        let own = self.0.borrow();
        Some(own.all[own.position(name, tag)?].value.clone())
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    pub(super) fn set(&self, name: impl Into<Cow<'p, str>>, value: Value<'p>) {
        let (name, mut own) = (name.into(), self.0.borrow_mut());
        let (tag, len) = (Tag::of(&name), own.all.len());
        if let Some(at) = own.position(&name, tag) {
            own.all[at].value = value;
            return;
        }
        own.all.push(Variable { tag, name, value });
        if len >= MANY {
            own.index(len);
        }
    }

    /// Returns whether it was there.
    pub(super) fn remove(&self, name: &str) -> bool {
        let mut own = self.0.borrow_mut();
        let Some(at) = own.position(name, Tag::of(name)) else { return false };
        own.all.remove(at);
        own.starts.clear();
        true
    }

    pub(super) fn take(&self) -> Variables<'p> {
        Variables(self.0.take().into())
    }

    pub(super) fn all(&self) -> Vec<(Cow<'p, str>, Value<'p>)> {
        self.0.borrow().all.iter().map(|it| (it.name.clone(), it.value.clone())).collect()
    }
}

pub(super) struct Scope<'p> {
    pub variables: Variables<'p>,
    pub parent: Option<Env<'p>>,
    /// See [`crate::modules`].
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
        let (mut scope, tag) = (&**env, Tag::of(name));
        loop {
            // What is inside a class does not see the names of the class.
            let is_hidden = matches!(scope.kind, Kind::Class) && !std::ptr::eq(scope, &**env);
            if !is_hidden && let Some(value) = scope.variables.find(name, tag) {
                if let Value::Marker(Marker::Refused) = value {
                    return self.gap(&self.refused[name]);
                }
                return Ok(value);
            }
            let mut home = scope;
            if matches!(&scope.kind, Kind::Function(names) if names.slots >> tag.slot() & 1 != 0) {
                if scope.is_local(name) {
                    return self.unbound(name, std::ptr::eq(scope, &**env));
                }
                home = scope.home(name);
            }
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
            None if !self.is_transfer && matches!(name, "north" | "south") => self.fail(
                "NameError",
                format!("name '{name}' is not defined; only a program with transfer(id) and no pay() is given it"),
            ),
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
        if variables.0.borrow().all.len() > MOST_NAMES {
            return self.unsupported(format!("a scope or object with over {MOST_NAMES} names"));
        }
        Ok(())
    }
}
