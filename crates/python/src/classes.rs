//! Defines classes, and makes their objects.

use std::cell::Cell;
use std::rc::Rc;

use ruff_python_ast::{Expr, Stmt, StmtClassDef};
use ruff_text_size::Ranged;

use crate::calls::Named;
use crate::metaclasses::{METACLASS, NATIVE};
use crate::modules::{self, BUILTINS, PROGRAM};
use crate::names::{is_special, words};
use crate::scopes::{Env, Kind, Scope, Variables};
use crate::value::{Marker, Object, Value};
use crate::{Interpreter, Run, builtins, operators};

const MOST_ANCESTORS: usize = 30;

/// The attribute that marks a class with type parameters.
const GENERIC: &str = "__generic__";

/// With those of [`operators`], the special names that a class of the program may have. Each is used as in CPython,
/// or can be reached only through a gap.
const SPECIAL: &[&str] = words! {
    __init__ __post_init__ __call__ __getattr__ __enter__ __exit__ __aenter__ __aexit__ __doc__ __str__ __repr__
    __format__ __bool__ __len__ __hash__ __eq__ __ne__ __lt__ __le__ __gt__ __ge__ __iter__ __next__ __contains__
    __getitem__ __setitem__ __delitem__ __int__ __float__ __abs__ __round__ __neg__ __pos__ __invert__
};

pub(super) struct Class<'p> {
    pub name: &'p str,
    /// In the order in which attributes are looked up. The last is `object`.
    pub ancestors: Vec<Rc<Class<'p>>>,
    pub attributes: Variables<'p>,
    pub file: u8,
    pub offset: u32,
    /// Whether the program defines it outside of any function or class, so that its name is its full name.
    pub is_at_top: bool,
}

impl<'p> Class<'p> {
    /// Lists the class and its ancestors.
    pub(super) fn lineage(&self) -> impl Iterator<Item = &Class<'p>> {
        [self].into_iter().chain(self.ancestors.iter().map(|class| &**class))
    }

    pub(super) fn find(&self, name: &str) -> Option<Value<'p>> {
        self.lineage().find_map(|class| class.attributes.get(name))
    }

    pub(super) fn is(&self, other: &Class<'p>) -> bool {
        self.lineage().any(|class| std::ptr::eq(class, other))
    }

    pub(super) fn is_builtin(&self, name: &str) -> bool {
        self.lineage().any(|class| class.file == BUILTINS && class.name == name)
    }

    pub(super) fn is_exception(&self) -> bool {
        self.is_builtin("BaseException")
    }

    /// Whether it is `threading.local`, whose objects have only the attributes that the program gives them.
    pub(super) fn is_thread_local(&self) -> bool {
        self.name == "_local" && modules::name_of(self.file) == "threading.local"
    }

    /// Whether no part of it stands in for a class of a library, which has more than ours.
    pub(super) fn is_fully_known(&self) -> bool {
        self.lineage().all(|class| {
            class.file == PROGRAM
                || (class.file == BUILTINS && !class.name.starts_with('_'))
                || (class.name == "ABC" && modules::name_of(class.file) == "abc")
                || class.is_thread_local()
        })
    }
}

/// Orders the ancestors of a class by the C3 algorithm. None if its bases contradict each other.
fn linearize<'p>(bases: &[Rc<Class<'p>>]) -> Option<Vec<Rc<Class<'p>>>> {
    let lineage = |base: &Rc<Class<'p>>| [std::slice::from_ref(base), &base.ancestors].concat();
    if let [base] = bases {
        return Some(lineage(base));
    }
    let mut lines: Vec<_> = bases.iter().map(lineage).chain([bases.to_vec()]).collect();
    let mut merged = Vec::new();
    while lines.iter().any(|line| !line.is_empty()) {
        let later = || lines.iter().flat_map(|line| line.iter().skip(1));
        let mut heads = lines.iter().filter_map(|line| line.first());
        let next = Rc::clone(heads.find(|head| !later().any(|class| Rc::ptr_eq(class, head)))?);
        lines.iter_mut().for_each(|line| line.retain(|class| !Rc::ptr_eq(class, &next)));
        merged.push(next);
    }
    Some(merged)
}

pub(super) fn docstring(body: &[Stmt]) -> Option<&str> {
    Some(body.first()?.as_expr_stmt()?.value.as_string_literal_expr()?.value.to_str())
}

impl<'p> Interpreter<'p> {
    #[inline(never)]
    pub(super) fn define_class(&mut self, it: &'p StmtClassDef, env: &Env<'p>) -> Run<'p, ()> {
        let decorators = self.decorators(&it.decorator_list, env)?;
        let ancestors = self.ancestors(it, env)?;
        let metaclass = self.metaclass_of(it, &ancestors, env)?;
        let body = Scope::inside(env, Kind::Class);
        self.scopes.push(Rc::clone(&body));
        self.block(&it.body, &body)?;
        let attributes = body.variables.take();
        if env.file == PROGRAM {
            attributes.all().iter().try_for_each(|(name, _)| self.check_special(name))?;
            attributes
                .set("__doc__", docstring(&it.body).map_or(Ok(Value::None), |it| self.str(it))?);
            self.annotate(&it.body, &attributes)?;
        }
        if attributes.has("__eq__") && !attributes.has("__hash__") {
            attributes.set("__hash__", Value::None);
        }
        if it.bases().iter().any(Expr::is_subscript_expr) {
            attributes.set(GENERIC, Value::None);
        }
        if let Some(metaclass) = metaclass {
            attributes.set(METACLASS, Value::Class(metaclass));
        }
        let (name, file, offset) = (it.name.as_str(), env.file, it.start().into());
        let is_at_top = file == PROGRAM && env.is_module();
        let class = Class { name, ancestors, attributes, file, offset, is_at_top };
        let class = self.keep(8 + class.ancestors.len(), Value::Class(Rc::new(class)))?;
        // For `super()`.
        body.variables.set("__class__", class.clone());
        self.complete_class(&class, it)?;
        let class = self.decorate(class, decorators)?;
        self.set(env, &it.name, class)
    }

    /// Refuses a special method that would never be called.
    pub(super) fn check_special(&self, name: &str) -> Run<'p, ()> {
        if is_special(name) && !SPECIAL.contains(&name) && !operators::is_method(name) {
            return self.unsupported(format!("a class with {name}"));
        }
        Ok(())
    }

    fn ancestors(&mut self, it: &'p StmtClassDef, env: &Env<'p>) -> Run<'p, Vec<Rc<Class<'p>>>> {
        let (given, mut bases) = (self.bases(it, env)?, Vec::new());
        for base in given.iter().cloned() {
            match base {
                Value::Class(base) if env.file != PROGRAM || can_be_subclassed(&base) => {
                    bases.push(base);
                }
                Value::Class(base) => {
                    return self.unsupported(format!("a subclass of {}", base.name));
                }
                Value::Native(name) => bases.push(self.mixin(name, given.last())?),
                _ => return self.unsupported("this base class"),
            }
        }
        if let (true, Some(Value::Class(root))) =
            (bases.is_empty(), self.builtins.variables.get("object"))
        {
            bases.push(root);
        }
        let count: usize = bases.iter().map(|base| 1 + base.ancestors.len()).sum();
        if count > MOST_ANCESTORS {
            return self.unsupported("a class with so many ancestors");
        }
        self.spend(count * bases.len())?;
        linearize(&bases).map(Ok).unwrap_or_else(|| {
            self.fail("TypeError", "Cannot create a consistent method resolution order (MRO)")
        })
    }

    /// Computes the bases. Type parameters are not looked at: `Generic[T]` is left out, and `Step[T]` is `Step`.
    fn bases(&mut self, it: &'p StmtClassDef, env: &Env<'p>) -> Run<'p, Vec<Value<'p>>> {
        let mut bases = Vec::new();
        for base in it.bases() {
            let Expr::Subscript(generic) = base else {
                bases.extend(self.eval_all(std::slice::from_ref(base), env)?);
                continue;
            };
            let name = &self.program.clean[generic.value.range()];
            match self.eval_and_hold(&generic.value, env)? {
                Value::Marker(Marker::Annotation) if name.ends_with("Generic") => {}
                Value::Class(class) if class.attributes.has(GENERIC) => {
                    bases.push(Value::Class(class))
                }
                _ => return self.unsupported("this base class"),
            }
        }
        Ok(bases)
    }

    /// Sets `__annotations__`, with the text of each annotation.
    fn annotate(&mut self, body: &'p [Stmt], attributes: &Variables<'p>) -> Run<'p, ()> {
        let mut pairs = Vec::new();
        for it in body.iter().filter_map(Stmt::as_ann_assign_stmt) {
            if let Expr::Name(name) = &*it.target {
                let program = self.program;
                pairs
                    .push((Value::str(&name.id), self.str(&program.clean[it.annotation.range()])?));
            }
        }
        attributes.set("__annotations__", self.dict(pairs)?);
        Ok(())
    }

    pub(super) fn object(&mut self, class: &Rc<Class<'p>>, arguments: &[Value<'p>]) -> Run<'p> {
        let attributes = Variables::default();
        if class.is_exception() {
            attributes.set("args", self.tuple(arguments.to_vec())?);
        }
        let object = Object { class: Rc::clone(class), attributes, line: Cell::new(0) };
        self.keep(4, Value::Object(Rc::new(object)))
    }

    #[inline(never)]
    pub(super) fn make(
        &mut self,
        class: &Rc<Class<'p>>,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        if let Some(call) = self.special(&Value::Class(Rc::clone(class)), "__call__")? {
            match self.call(&call, arguments.clone(), named.clone())? {
                Value::Marker(Marker::NotImplemented) => {}
                made => return Ok(made),
            }
        }
        let object = self.object(class, &arguments)?;
        let owner = class.lineage().find(|class| class.attributes.has("__init__"));
        let has_init = owner.is_some_and(|owner| !owner.ancestors.is_empty());
        let Some(init) = self.special(&object, "__init__")?.filter(|_| has_init) else {
            if arguments.is_empty() && named.is_empty() {
                return Ok(object);
            }
            let why = format!("{}() takes no arguments", class.name);
            return self.mismatch("passing arguments to", &[&object], why);
        };
        self.hold(&object);
        match self.call(&init, arguments, named)? {
            Value::None => Ok(object),
            other => {
                let why = format!("__init__() should return None, not '{}'", other.type_name());
                self.fail("TypeError", why)
            }
        }
    }

    /// `super()`
    #[inline(never)]
    pub(super) fn implicit_super(&mut self, env: &Env<'p>) -> Run<'p> {
        let class = env.outwards().find_map(|scope| scope.variables.get("__class__"));
        let first = if let Kind::Function(names) = &env.kind { names.first } else { None };
        match (class, first.and_then(|name| env.variables.get(name))) {
            (Some(class), Some(of)) => self.explicit_super(&class, &of),
            _ => self.unsupported("super() outside a method"),
        }
    }

    /// `super(class, of)`
    pub(super) fn explicit_super(&mut self, class: &Value<'p>, of: &Value<'p>) -> Run<'p> {
        match (class, class_behind(of)) {
            (Value::Class(class), Some(actual)) if actual.is(class) => {
                Ok(Value::Super(Rc::new((Rc::clone(class), of.clone()))))
            }
            _ => self.unsupported("super() with an object of another class"),
        }
    }

    /// `type(value)`
    pub(super) fn type_of(&self, value: &Value<'p>) -> Run<'p> {
        match value {
            Value::Object(object) => Ok(Value::Class(Rc::clone(&object.class))),
            Value::Class(class) if class.is_fully_known() && class.metaclass().is_none() => {
                Ok(Value::Native("type"))
            }
            Value::Range(_) | Value::View(..) => Ok(Value::Native(value.native_type())),
            _ if value.is_fully_known() || self.file() > BUILTINS => {
                Ok(Value::Native(value.native_type()))
            }
            _ => self.unsupported_call("type", std::slice::from_ref(value)),
        }
    }

    /// `isinstance(value, of)`
    pub(super) fn is_instance(&mut self, value: &Value<'p>, of: &Value<'p>) -> Run<'p, bool> {
        match value {
            Value::Object(object) => self.is_subclass(&Value::Class(Rc::clone(&object.class)), of),
            Value::Class(class) if let Some(metaclass) = class.metaclass() => Ok(self
                .is_subclass(&Value::Class(metaclass), of)?
                || self.is_subclass(&Value::Native("type"), of)?),
            _ => self.is_subclass(&Value::Native(value.native_type()), of),
        }
    }

    /// `issubclass(class, of)`, where `class` is known to be one.
    pub(super) fn is_subclass(&mut self, class: &Value<'p>, of: &Value<'p>) -> Run<'p, bool> {
        match (class, of) {
            (_, Value::Tuple(all)) => {
                for of in all.iter() {
                    if self.nested(|run| run.is_subclass(class, of))? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            (Value::Class(class), Value::Class(of)) => Ok(class.is(of)),
            (_, Value::Class(of)) => Ok(of.ancestors.is_empty()),
            (Value::Native("bool"), Value::Native("int")) => Ok(true),
            (Value::Class(class), _) if let Some(native) = class.find(NATIVE) => {
                self.is_subclass(&native, of)
            }
            (_, Value::Native(of)) if builtins::is_type(of) => {
                Ok(matches!(class, Value::Native(class) if class == of))
            }
            _ => self.unsupported(format!("a {} in place of a class", of.type_name())),
        }
    }
}

/// A subclass could override a method that the real library calls and ours does not.
fn can_be_subclassed(class: &Class) -> bool {
    class.is_fully_known()
        || class.is_exception()
        || class.metaclass().is_some()
        || class.find("_can_be_subclassed").is_some()
}

/// Returns the class of an object, or the class itself.
pub(super) fn class_behind<'v, 'p>(value: &'v Value<'p>) -> Option<&'v Rc<Class<'p>>> {
    match value {
        Value::Object(object) => Some(&object.class),
        Value::Class(class) => Some(class),
        _ => None,
    }
}
