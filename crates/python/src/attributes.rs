//! Reads and sets attributes.

use std::borrow::Cow;
use std::rc::Rc;

use crate::classes::{Class, class_behind, docstring};
use crate::modules::{self, BUILTINS, PROGRAM};
use crate::names::{is_special, words};
use crate::scopes::Variables;
use crate::value::{Body, Function, Marker, Object, Value};
use crate::{Interpreter, Run, Stop, hints, methods};

/// The special names that the program may set on a function or an object: nothing depends on them.
const DESCRIPTIVE: &[&str] =
    words! { __name__ __qualname__ __module__ __doc__ __wrapped__ __cause__ };

/// The special names that mean something else here than in CPython.
const HIDDEN: &[&str] = words! {
    __annotations__ __dataclass_fields__ __frozen__ __metaclass__ __native__ __unique__ __abstract__ __generic__
    __await__
};

/// Attributes that some of CPython's exceptions have, and ours lack.
const OF_EXCEPTIONS: &[&str] = words! {
    add_note args characters_written code encoding end end_lineno end_offset filename filename2 lineno msg name obj object
    offset path print_file_and_line reason start text value
};

impl<'p> Interpreter<'p> {
    pub(super) fn attribute(&mut self, of: &Value<'p>, name: &str) -> Run<'p> {
        match self.find_attribute(of, name)? {
            Some(value) => Ok(value),
            None => self.missing(of, name),
        }
    }

    /// Looks up an attribute for `hasattr`, or `getattr` with a default. Our modules know what they ask for; the
    /// program is told that there is none only if that is sure.
    pub(super) fn optional_attribute(
        &mut self,
        of: &Value<'p>,
        name: &str,
    ) -> Run<'p, Option<Value<'p>>> {
        let found = match self.file() {
            PROGRAM => self.attribute(of, name).map(Some),
            _ => self.find_attribute(of, name),
        };
        match found {
            Err(Stop::Raise(error)) if self.is_builtin_error(&error, "AttributeError") => Ok(None),
            found => found,
        }
    }

    fn find_attribute(&mut self, of: &Value<'p>, name: &str) -> Run<'p, Option<Value<'p>>> {
        if name.starts_with('_') && self.file() == PROGRAM && is_hidden(of, name) {
            return Ok(None);
        }
        Ok(match (of, name) {
            (_, "__class__") => Some(self.type_of(of)?),
            (Value::Object(object), _) => return self.attribute_of_object(of, object, name),
            (Value::Class(class), "__name__") => Some(Value::str(class.name)),
            (Value::Class(class), "__qualname__") if class.is_at_top => {
                Some(Value::str(class.name))
            }
            (Value::Class(class), "__bases__") if self.file() != PROGRAM => {
                // Bases that other bases bring along are left out.
                let all = &class.ancestors;
                let is_direct =
                    |base: &&Rc<Class<'p>>| all.iter().filter(|it| it.is(base)).count() == 1;
                Some(self.tuple(all.iter().filter(is_direct).cloned().map(Value::Class).collect())?)
            }
            (Value::Class(class), "__dict__") if self.file() != PROGRAM => {
                Some(self.copy_of(&class.attributes)?)
            }
            (Value::Class(class), _) => match class.find(name) {
                None if !is_special(name) => {
                    return self.call_special(of, "__getattr__", &[Value::str(name)]);
                }
                found => return self.bind_to(of, found),
            },
            (Value::Super(it), _) => {
                let lineage = class_behind(&it.1).into_iter().flat_map(|class| class.lineage());
                let mut later = lineage.skip_while(|class| !std::ptr::eq(*class, &*it.0)).skip(1);
                return self.bind_to(&it.1, later.find_map(|class| class.attributes.get(name)));
            }
            (Value::Function(function), _) => return self.attribute_of_function(function, name),
            (Value::Method(method), "__self__") => Some(method.0.clone()),
            (Value::Method(method), _) => return self.attribute_of_function(&method.1, name),
            (Value::Property(getter, setter), "__isabstractmethod__") => {
                let mut both = setter.iter().chain([getter]);
                Some(Value::Bool(both.any(|function| function.attributes.has(name))))
            }
            (Value::Native(function), "__name__") => Some(Value::str(function)),
            (Value::Module(module), _) => match module.variables.get(name) {
                None => return self.part_of_module(module.file, name),
                found => found,
            },
            (Value::Marker(Marker::Typing), _) => self.name_of_typing(name)?,
            _ => {
                methods::find(of, name).map(|name| Value::NativeMethod(Rc::new((of.clone(), name))))
            }
        })
    }

    fn attribute_of_object(
        &mut self,
        of: &Value<'p>,
        object: &Object<'p>,
        name: &str,
    ) -> Run<'p, Option<Value<'p>>> {
        if let Some(own) = object.attributes.get(name) {
            return Ok(Some(own));
        }
        if name == "__dict__" && has_exact_dict(object) {
            return self.copy_of(&object.attributes).map(Some);
        }
        let in_class = match object.class.find(name) {
            None => self.part_of_class(&object.class, name)?,
            found => found,
        };
        let found = match self.bind_to(of, in_class) {
            Ok(None) if is_special(name) => return Ok(None),
            Ok(None) => Ok(None),
            Err(Stop::Raise(error)) if self.is_builtin_error(&error, "AttributeError") => {
                Err(Stop::Raise(error))
            }
            found => return found,
        };
        let Some(fallback) = self.special(of, "__getattr__")? else { return found };
        let name = self.str(name)?;
        self.nested(|run| run.call(&fallback, vec![name], vec![])).map(Some)
    }

    /// Makes a `__dict__`, which cannot be changed here.
    fn copy_of(&mut self, attributes: &Variables<'p>) -> Run<'p> {
        let pairs = attributes.all().into_iter().map(|(name, it)| (Value::str(&name), it));
        let copy = self.dict(pairs.collect())?;
        if let Value::Dict(table) = &copy {
            table.is_copy.set(true);
        }
        Ok(copy)
    }

    fn attribute_of_function(
        &mut self,
        function: &Function<'p>,
        name: &str,
    ) -> Run<'p, Option<Value<'p>>> {
        if let Some(own) = function.attributes.get(name) {
            return Ok(Some(own));
        }
        Ok(match (name, function.body) {
            ("__name__", _) => Some(Value::str(function.name)),
            ("__dict__", _) if self.file() != PROGRAM => Some(self.copy_of(&function.attributes)?),
            _ if function.env.file != PROGRAM => None,
            ("__qualname__", _) if function.env.is_module() => Some(Value::str(function.name)),
            ("__module__", _) => Some(Value::str(modules::name_of(PROGRAM))),
            ("__doc__", Body::Block(body)) => {
                Some(docstring(body).map_or(Ok(Value::None), |text| self.str(text))?)
            }
            ("__doc__", Body::Lambda(_)) => Some(Value::None),
            _ => None,
        })
    }

    /// Fails for an attribute that was not found: with an `AttributeError` if CPython has none either.
    fn missing<T>(&mut self, of: &Value<'p>, name: &str) -> Run<'p, T> {
        let class = class_behind(of);
        let is_sure = !is_special(name)
            && match of {
                Value::Class(class) => class.is_fully_known() && name != "mro",
                Value::Generator(_) => false,
                _ => of.is_fully_known() && !methods::is_lacking(of, name),
            }
            && !class.is_some_and(|class| class.is_exception() && OF_EXCEPTIONS.contains(&name));
        let owner = owner(of);
        if !is_sure {
            let instead = hints::instead_of_attribute(owner);
            return self.gap(format!("{owner}.{name} is not simulated; {instead}"));
        }
        let whose = match of {
            Value::Class(_) => format!("type object '{owner}'"),
            _ => format!("'{owner}' object"),
        };
        self.fail("AttributeError", format!("{whose} has no attribute '{name}'"))
    }

    pub(super) fn set_attribute(
        &mut self,
        of: &Value<'p>,
        name: Cow<'p, str>,
        value: Value<'p>,
    ) -> Run<'p, ()> {
        let by_us = self.file() != PROGRAM;
        if !by_us {
            self.check_frozen(of, &name)?;
        }
        let is_plain = by_us || !is_special(&name) || DESCRIPTIVE.contains(&&*name);
        let variables = match of {
            Value::Object(object) => match object.class.find(&name) {
                Some(Value::Property(_, Some(setter))) => {
                    return self.enter(&setter, vec![of.clone(), value], vec![]).map(|_| ());
                }
                Some(Value::Property(..)) if object.class.file == PROGRAM => {
                    let why = format!("property '{name}' of '{}' object has no setter", owner(of));
                    return self.fail("AttributeError", why);
                }
                Some(Value::Property(..)) => None,
                _ if !is_plain || object.class.ancestors.is_empty() => None,
                _ if by_us || object.class.file == PROGRAM || object.class.is_exception() => {
                    Some(&object.attributes)
                }
                _ if object.class.is_thread_local() => Some(&object.attributes),
                // The real library might read a new attribute, and ours would not.
                _ => {
                    Some(&object.attributes).filter(|all| all.has(&name) && !name.starts_with('_'))
                }
            },
            Value::Function(function) if is_plain && (by_us || function.env.file != BUILTINS) => {
                Some(&function.attributes)
            }
            Value::Class(class) if by_us && class.file != BUILTINS => Some(&class.attributes),
            Value::Class(class) if class.file == PROGRAM => {
                self.check_special(&name)?;
                Some(&class.attributes)
            }
            Value::Module(module) if by_us => Some(&module.variables),
            Value::None if !is_special(&name) => return self.missing(of, &name),
            _ => None,
        };
        match variables {
            Some(variables) => self.set_in(variables, name, value),
            None => self.unsupported(format!("setting {}.{name}", owner(of))),
        }
    }

    /// Lets a frozen dataclass or an enum refuse that the program changes an attribute.
    fn check_frozen(&mut self, of: &Value<'p>, name: &str) -> Run<'p, ()> {
        let Some(refuse) = self.special(of, "__frozen__")? else { return Ok(()) };
        self.call_unasked(&refuse, vec![Value::str(name)]).map(|_| ())
    }

    /// Turns what a class has into an attribute of its object, or of the class itself.
    fn bind_to(&mut self, of: &Value<'p>, found: Option<Value<'p>>) -> Run<'p, Option<Value<'p>>> {
        let Some(found) = found else { return Ok(None) };
        let method = |of: Value<'p>, function| Value::Method(Rc::new((of, function)));
        Ok(Some(match (found, of) {
            (Value::StaticMethod(function), _) => Value::Function(function),
            (Value::ClassMethod(function), Value::Object(object)) => {
                method(Value::Class(Rc::clone(&object.class)), function)
            }
            (Value::ClassMethod(function), _) => method(of.clone(), function),
            // A built-in function gets no `self`, even if ours is written in Python.
            (Value::Function(function), Value::Object(_)) if function.env.parent.is_some() => {
                method(of.clone(), function)
            }
            (Value::Property(getter, _), Value::Object(_)) => {
                self.hold(of);
                self.enter(&getter, vec![of.clone()], vec![])?
            }
            (found, _) => found,
        }))
    }

    /// Finds a method such as `__eq__`, if the class of an object or the metaclass of a class has it.
    pub(super) fn special(&mut self, of: &Value<'p>, name: &str) -> Run<'p, Option<Value<'p>>> {
        match of {
            Value::Object(object) => self.bind_to(of, object.class.find(name)),
            Value::Class(class) => {
                Ok(match class.metaclass().and_then(|meta| meta.attributes.get(name)) {
                    Some(Value::Function(method)) => {
                        Some(Value::Method(Rc::new((of.clone(), method))))
                    }
                    _ => None,
                })
            }
            _ => Ok(None),
        }
    }

    /// Calls a method such as `__eq__`, if there is one.
    pub(super) fn call_special(
        &mut self,
        of: &Value<'p>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        let method = self.special(of, name)?;
        method.map(|method| self.call_unasked(&method, arguments.to_vec())).transpose()
    }
}

/// Whether its attributes are those that CPython has in its `__dict__`, by the same names.
fn has_exact_dict(object: &Object) -> bool {
    object.class.file == PROGRAM
        && object.class.is_fully_known()
        && !object.class.is_exception()
        && object.attributes.all().iter().all(|(name, _)| !name.starts_with("__"))
}

/// Whether a name that starts with `_` is one of our own making, which means something else in CPython or nothing.
fn is_hidden(of: &Value, name: &str) -> bool {
    match class_behind(of) {
        _ if is_special(name) => HIDDEN.contains(&name),
        Some(class) => class.file > BUILTINS && !class.is_exception() && !class.is_thread_local(),
        None => matches!(of, Value::Module(_)),
    }
}

/// Names what stands before the dot.
fn owner<'p>(of: &Value<'p>) -> &'p str {
    match of {
        Value::Module(module) => modules::name_of(module.file),
        _ if class_behind(of).is_some_and(|class| class.is_thread_local()) => "_thread._local",
        Value::Class(class) => class.name,
        Value::Native(name) => name,
        _ => of.type_name(),
    }
}
