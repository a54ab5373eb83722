//! The metaclasses of `abc` and `enum`. A program can use them, but not write its own.
//!
//! A class keeps its metaclass in the attribute `__metaclass__`, so subclasses inherit it and the digest covers it.
//! The metaclass's special methods, such as `__iter__`, apply to the class. Two differ from CPython's: `__defined__`
//! completes each new class of the program, and `__call__` returns `NotImplemented` to have an object made as usual.

use std::rc::Rc;

use ruff_python_ast::StmtClassDef;
use ruff_python_ast::visitor::Visitor;

use crate::classes::Class;
use crate::modules::PROGRAM;
use crate::names::Names;
use crate::scopes::Env;
use crate::value::Value;
use crate::{Interpreter, Run};

pub(crate) const METACLASS: &str = "__metaclass__";

/// The attribute of an enum that names the built-in type among its bases.
pub(crate) const NATIVE: &str = "__native__";

impl<'p> Class<'p> {
    pub(crate) fn metaclass(&self) -> Option<Rc<Class<'p>>> {
        match self.find(METACLASS)? {
            Value::Class(metaclass) => Some(metaclass),
            _ => None,
        }
    }
}

impl<'p> Value<'p> {
    /// Returns the `str` or `int` that a member of an enum with such a base is.
    pub(crate) fn mixed_in(&self) -> Option<Value<'p>> {
        let Value::Object(object) = self else { return None };
        object.class.find(NATIVE).and_then(|_| object.attributes.get("_value_"))
    }

    /// Replaces such a member with its `str` or `int`.
    pub(crate) fn plain(&self) -> Value<'p> {
        self.mixed_in().unwrap_or_else(|| self.clone())
    }
}

impl<'p> Interpreter<'p> {
    /// Finds the metaclass of a new class, which its bases and its keyword must agree on.
    pub(crate) fn metaclass_of(
        &mut self,
        definition: &'p StmtClassDef,
        ancestors: &[Rc<Class<'p>>],
        env: &Env<'p>,
    ) -> Run<'p, Option<Rc<Class<'p>>>> {
        let mut all: Vec<_> = ancestors.iter().filter_map(|class| class.metaclass()).collect();
        for keyword in definition.keywords() {
            match (keyword.arg.as_deref(), self.eval(&keyword.value, env)?) {
                (Some("metaclass"), Value::Class(class)) if class.attributes.has("__defined__") => {
                    all.push(class);
                }
                _ => return self.unsupported("a class with this metaclass or other keywords"),
            }
        }
        if all.iter().any(|class| !Rc::ptr_eq(class, &all[0])) {
            return self.unsupported("a class that is both an enum and an ABC");
        }
        Ok(all.pop())
    }

    /// Returns the class that stands in for `str` or `int` among the bases of an enum.
    pub(crate) fn mixin(
        &mut self,
        native: &str,
        last_base: Option<&Value<'p>>,
    ) -> Run<'p, Rc<Class<'p>>> {
        if let ("str" | "int", Some(Value::Class(last))) = (native, last_base)
            && last.find("__unique__").is_some()
            && let Some(Value::Module(module)) = self.module("enum")?
            && let Some(Value::Class(mixin)) = module.variables.get(&format!("_{native}"))
        {
            return Ok(mixin);
        }
        self.unsupported(format!("a subclass of {native}"))
    }

    /// Lets the metaclass, if there is one, complete a new class of the program.
    pub(crate) fn complete_class(
        &mut self,
        class: &Value<'p>,
        definition: &'p StmtClassDef,
    ) -> Run<'p, ()> {
        let Value::Class(own) = class else { return Ok(()) };
        let (PROGRAM, Some(complete)) = (own.file, self.special(class, "__defined__")?) else {
            return Ok(());
        };
        // An enum refuses this, but sees only the last value.
        let mut names = Names::default();
        names.visit_body(&definition.body);
        self.spend(names.local.len().pow(2) / 16)?;
        for (at, name) in names.local.iter().enumerate() {
            let has_setter = matches!(own.attributes.get(name), Some(Value::Property(_, Some(_))));
            if names.local[..at].contains(name) && !has_setter {
                return self.unsupported(format!("defining {name} twice in {}", own.name));
            }
        }
        self.call(&complete, vec![], vec![]).map(|_| ())
    }
}
