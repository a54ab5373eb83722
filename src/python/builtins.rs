//! The functions that Python has without an import.

use std::cell::RefCell;
use std::rc::Rc;

use ruff_python_ast::Operator;

use crate::python::calls::Named;
use crate::python::generators::Consumer;
use crate::python::operators::LONGEST;
use crate::python::value::{Function, List, Value};
use crate::python::{Interpreter, Run, Stop, methods};

const NATIVE: [&str; 44] = [
    "_digest",
    "_contextmanager",
    "_host",
    "abs",
    "all",
    "any",
    "bool",
    "bytes",
    "callable",
    "classmethod",
    "dict",
    "enumerate",
    "filter",
    "float",
    "getattr",
    "hasattr",
    "id",
    "int",
    "isinstance",
    "issubclass",
    "iter",
    "len",
    "list",
    "map",
    "max",
    "min",
    "next",
    "object",
    "open",
    "print",
    "property",
    "range",
    "repr",
    "reversed",
    "round",
    "set",
    "setattr",
    "sorted",
    "staticmethod",
    "str",
    "sum",
    "tuple",
    "type",
    "zip",
];

pub(super) fn native(name: &str) -> Option<&'static str> {
    NATIVE.iter().find(|known| **known == name).copied()
}

impl<'p> Interpreter<'p> {
    pub(super) fn native(
        &mut self,
        name: &'static str,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        let option = |name: &str| {
            named.iter().find(|(known, _)| &**known == name).map(|(_, value)| value.clone())
        };
        let Some(one) = arguments.first().cloned() else {
            return match name {
                "str" => Ok(Value::str("")),
                "int" => Ok(Value::Int(0)),
                "float" => Ok(Value::Float(0.0)),
                "bool" => Ok(Value::Bool(false)),
                "list" => Ok(Value::list(vec![])),
                "tuple" => Ok(Value::tuple(vec![])),
                "set" => Ok(methods::set(vec![])),
                "dict" => Ok(Value::dict(
                    named.into_iter().map(|(name, value)| (Value::Str(name), value)).collect(),
                )),
                "object" => self.fail("NotImplementedError", "object() is not simulated"),
                "print" => {
                    self.printed += "\n";
                    Ok(Value::None)
                }
                _ => self.fail("TypeError", format!("{name}() needs an argument")),
            };
        };
        let two = arguments.get(1).cloned();
        Ok(match name {
            "print" => {
                let separator = match option("sep") {
                    Some(separator) => self.text(&separator)?,
                    None => " ".into(),
                };
                let mut texts = Vec::new();
                for value in &arguments {
                    texts.push(self.text(value)?);
                }
                let end = match option("end") {
                    Some(end) => self.text(&end)?,
                    None => "\n".into(),
                };
                self.printed += &(texts.join(&separator) + &end);
                Value::None
            }
            "len" => match self.special(&one, "__len__")? {
                Some(method) => self.call_unasked(&method, vec![])?,
                None if matches!(one, Value::Generator(_)) => {
                    return self.fail("TypeError", "object of type 'generator' has no len()");
                }
                None => Value::Int(self.items(&one)?.len() as i64),
            },
            "str" => Value::str(self.text(&one)?),
            "repr" => Value::str(self.repr(&one)?),
            "bool" => Value::Bool(self.truth(&one)?),
            "int" => self.int(&one, two.as_ref())?,
            "float" => self.float(&one)?,
            "bytes" => match &one {
                Value::Str(text) => Value::Bytes(text.as_bytes().into()),
                Value::Bytes(_) => one,
                _ => {
                    return self
                        .fail("NotImplementedError", "this use of bytes() is not simulated");
                }
            },
            "abs" => match &one {
                Value::Int(number) if *number != i64::MIN => Value::Int(number.abs()),
                Value::Float(number) => Value::Float(number.abs()),
                _ => return self.fail("TypeError", "bad operand type for abs()"),
            },
            "round" => match (&one, two) {
                (Value::Int(_), _) => one,
                (Value::Float(number), Some(Value::Int(digits))) => {
                    // Decimal digits decide, as in Python: 2.675 is a little less than it looks.
                    let rounded = format!("{number:.*}", digits.clamp(0, 300) as usize);
                    Value::Float(rounded.parse().unwrap_or(*number))
                }
                (Value::Float(number), _) => Value::Int(number.round_ties_even() as i64),
                _ => return self.fail("TypeError", "round() needs a number"),
            },
            "range" => self.range(&arguments)?,
            "list" => Value::list(self.items(&one)?),
            "tuple" => Value::tuple(self.items(&one)?),
            "set" => {
                let items = self.items(&one)?;
                self.unique(items)?
            }
            "reversed" => Value::list(self.items(&one)?.into_iter().rev().collect()),
            "sorted" => {
                let items = self.items(&one)?;
                Value::list(self.sort(items, option("key"), option("reverse"))?)
            }
            "min" | "max" => {
                let items = if arguments.len() == 1 { self.items(&one)? } else { arguments };
                let reverse = Some(Value::Bool(name == "max"));
                let first = self.sort(items, option("key"), reverse)?.into_iter().next();
                match first.or_else(|| option("default")) {
                    Some(found) => found,
                    None => {
                        return self
                            .fail("ValueError", format!("{name}() arg is an empty sequence"));
                    }
                }
            }
            "dict" => {
                let made = RefCell::new(Vec::new());
                match &one {
                    Value::Dict(from) => made.borrow_mut().extend(from.borrow().iter().cloned()),
                    pairs => {
                        for pair in self.items(pairs)? {
                            match &self.items(&pair)?[..] {
                                [key, value] => methods::insert(&made, key.clone(), value.clone()),
                                _ => return self.fail("ValueError", "dict() needs pairs"),
                            }
                        }
                    }
                }
                named
                    .into_iter()
                    .for_each(|(name, value)| methods::insert(&made, Value::Str(name), value));
                Value::dict(made.take())
            }
            "sum" => {
                let mut sum = two.unwrap_or(Value::Int(0));
                for item in self.items(&one)? {
                    sum = self.binary(Operator::Add, &sum, &item)?;
                }
                sum
            }
            "any" | "all" => {
                let wanted = name == "any";
                if let Value::Generator(generator) = &one {
                    return match self.generate(generator, Consumer::Find(wanted)) {
                        Ok(()) => Ok(Value::Bool(!wanted)),
                        Err(Stop::Close(_)) => Ok(Value::Bool(wanted)),
                        Err(stop) => Err(stop),
                    };
                }
                for item in self.items(&one)? {
                    if self.truth(&item)? == wanted {
                        return Ok(Value::Bool(wanted));
                    }
                }
                Value::Bool(!wanted)
            }
            "enumerate" => {
                let Value::Int(from @ -1_000_000..=1_000_000) =
                    two.or_else(|| option("start")).unwrap_or(Value::Int(0))
                else {
                    return self.fail(
                        "TypeError",
                        "enumerate() starts with a number up to a million here",
                    );
                };
                let items = self.items(&one)?.into_iter().zip(from..);
                Value::list(
                    items.map(|(item, at)| Value::tuple(vec![Value::Int(at), item])).collect(),
                )
            }
            "zip" => {
                let mut columns = Vec::new();
                for argument in &arguments {
                    columns.push(self.items(argument)?);
                }
                let shortest = columns.iter().map(Vec::len).min().unwrap_or(0);
                let row = |at: usize| {
                    Value::tuple(columns.iter().map(|column| column[at].clone()).collect())
                };
                Value::list((0..shortest).map(row).collect())
            }
            "map" | "filter" => {
                let items = self.items(&two.unwrap_or(Value::None))?;
                self.hold(&Value::list(items.clone()));
                let found = List::default();
                self.hold(&Value::List(Rc::clone(&found)));
                for (at, item) in items.into_iter().enumerate() {
                    let mark = self.mark();
                    self.hold(&Value::Int(at as i64));
                    let value = self.call(&one, vec![item.clone()], vec![])?;
                    if name == "map" {
                        found.borrow_mut().push(value);
                    } else if self.truth(&value)? {
                        found.borrow_mut().push(item);
                    }
                    self.reset(mark);
                }
                Value::List(found)
            }
            "type" => self.type_of(&one),
            "isinstance" => Value::Bool(self.is_a(&one, &two.unwrap_or(Value::None))),
            "issubclass" => match (&one, &two) {
                (Value::Class(class), Some(Value::Class(other))) => Value::Bool(class.is(other)),
                _ => return self.fail("TypeError", "issubclass() needs two classes"),
            },
            "callable" => Value::Bool(match &one {
                Value::Function(_) | Value::Method(_) | Value::Class(_) => true,
                Value::Native(_) | Value::NativeMethod(_) => true,
                Value::Object(object) => object.class.find("__call__").is_some(),
                _ => false,
            }),
            "hasattr" | "getattr" => {
                let Some(Value::Str(attribute)) = &two else {
                    return self.fail("TypeError", format!("{name}() needs a name"));
                };
                let missing = self.class_of("builtins", "AttributeError")?;
                match (self.attribute(&one, attribute), arguments.get(2)) {
                    (Ok(_), _) if name == "hasattr" => Value::Bool(true),
                    (Err(Stop::Raise(error)), _)
                        if name == "hasattr" && self.is_a(&error, &missing) =>
                    {
                        Value::Bool(false)
                    }
                    (Err(Stop::Raise(error)), Some(otherwise)) if self.is_a(&error, &missing) => {
                        otherwise.clone()
                    }
                    (result, _) => result?,
                }
            }
            "setattr" => {
                let (Some(Value::Str(attribute)), Some(value)) = (&two, arguments.get(2)) else {
                    return self.fail("TypeError", "setattr() needs a name and a value");
                };
                self.set_attribute(&one, attribute, value.clone())?;
                Value::None
            }
            "property" | "staticmethod" | "classmethod" => match one {
                Value::Function(function) => Value::Decorated(name, function),
                other => other,
            },
            "_digest" => {
                use sha2::Digest;
                let (Value::Str(kind), Some(Value::Bytes(data))) = (&one, &two) else {
                    return self.fail("TypeError", "_digest() needs a name and bytes");
                };
                Value::Bytes(match &**kind {
                    "md5" => md5::compute(data).0[..].into(),
                    "sha1" => sha1_smol::Sha1::from(data).digest().bytes()[..].into(),
                    "sha256" => sha2::Sha256::digest(data)[..].into(),
                    _ => sha2::Sha512::digest(data)[..].into(),
                })
            }
            "_contextmanager" => match one {
                Value::Function(function) => {
                    Value::Function(Rc::new(Function { manages: true, ..(*function).clone() }))
                }
                _ => return self.fail("TypeError", "contextmanager needs a function"),
            },
            _ => return self.fail("NotImplementedError", format!("{name}() is not simulated")),
        })
    }

    fn int(&mut self, of: &Value<'p>, base: Option<&Value<'p>>) -> Run<'p> {
        let text = match of {
            Value::Int(_) => return Ok(of.clone()),
            Value::Bool(yes) => return Ok(Value::Int((*yes).into())),
            Value::Float(number) if number.abs() < 9e18 => return Ok(Value::Int(*number as i64)),
            Value::Float(_) => return self.too_large(),
            Value::Str(text) => text.to_string(),
            Value::Bytes(bytes) => String::from_utf8_lossy(bytes).into_owned(),
            _ => {
                let why = format!(
                    "int() argument must be a string or a number, not '{}'",
                    of.type_name()
                );
                return self.fail("TypeError", why);
            }
        };
        let base = if let Some(Value::Int(base @ 2..=36)) = base { *base as u32 } else { 10 };
        match i64::from_str_radix(text.trim(), base) {
            Ok(number) => Ok(Value::Int(number)),
            Err(_) => {
                let text = self.repr(of)?;
                self.fail(
                    "ValueError",
                    format!("invalid literal for int() with base {base}: {text}"),
                )
            }
        }
    }

    fn float(&mut self, of: &Value<'p>) -> Run<'p> {
        let number = match of {
            Value::Int(number) => Some(*number as f64),
            Value::Bool(yes) => Some(f64::from(u8::from(*yes))),
            Value::Float(number) => Some(*number),
            Value::Str(text) => text.trim().parse().ok(),
            Value::Bytes(bytes) => String::from_utf8_lossy(bytes).trim().parse().ok(),
            _ => {
                let why = format!(
                    "float() argument must be a string or a number, not '{}'",
                    of.type_name()
                );
                return self.fail("TypeError", why);
            }
        };
        match number {
            Some(number) => Ok(Value::Float(number)),
            None => {
                let text = self.repr(of)?;
                self.fail("ValueError", format!("could not convert string to float: {text}"))
            }
        }
    }

    fn range(&mut self, arguments: &[Value<'p>]) -> Run<'p> {
        let (from, to, step) = match arguments {
            [Value::Int(to)] => (0, *to, 1),
            [Value::Int(from), Value::Int(to)] => (*from, *to, 1),
            [Value::Int(from), Value::Int(to), Value::Int(step)] if *step != 0 => {
                (*from, *to, *step)
            }
            _ => return self.fail("TypeError", "range() needs whole numbers"),
        };
        let numbers = std::iter::successors(Some(from), |at| at.checked_add(step));
        let numbers = numbers.take_while(|at| if step > 0 { *at < to } else { *at > to });
        let numbers: Vec<Value> = numbers.take(LONGEST + 1).map(Value::Int).collect();
        self.room(numbers.len())?;
        Ok(Value::list(numbers))
    }

    /// Equal items stay in their order.
    pub(super) fn sort(
        &mut self,
        items: Vec<Value<'p>>,
        key: Option<Value<'p>>,
        reverse: Option<Value<'p>>,
    ) -> Run<'p, Vec<Value<'p>>> {
        let reverse = self.truth(&reverse.unwrap_or(Value::None))?;
        let mut keyed = Vec::new();
        for item in items {
            let by = match &key {
                None | Some(Value::None) => item.clone(),
                Some(key) => self.call_unasked(key, vec![item.clone()])?,
            };
            keyed.push((by, item));
        }
        let mut failed = None;
        keyed.sort_by(|(a, _), (b, _)| {
            let (a, b) = if reverse { (b, a) } else { (a, b) };
            self.order(a, b).unwrap_or_else(|stop| {
                failed.get_or_insert(stop);
                std::cmp::Ordering::Equal
            })
        });
        failed.map_or(Ok(()), Err)?;
        Ok(keyed.into_iter().map(|(_, item)| item).collect())
    }
}
