//! The methods of strings, bytes, lists, sets and dicts.

use std::cell::RefCell;
use std::rc::Rc;

use crate::python::calls::Named;
use crate::python::operators::equal;
use crate::python::value::{Dict, List, Value};
use crate::python::{Interpreter, Run};

type Pairs<'p> = RefCell<Vec<(Value<'p>, Value<'p>)>>;

pub(super) fn exists(of: &Value, name: &str) -> bool {
    let known: &[&str] = match of {
        Value::Str(_) => &[
            "count",
            "encode",
            "endswith",
            "find",
            "format",
            "isdigit",
            "join",
            "lower",
            "lstrip",
            "partition",
            "replace",
            "rsplit",
            "rstrip",
            "split",
            "startswith",
            "strip",
            "upper",
            "zfill",
        ],
        Value::Bytes(_) => &["decode", "hex"],
        Value::List(_) => &[
            "append", "clear", "copy", "count", "extend", "index", "insert", "pop", "remove",
            "reverse", "sort",
        ],
        Value::Set(_) => &["add", "clear", "copy", "discard", "remove", "update"],
        Value::Dict(_) => {
            &["clear", "copy", "get", "items", "keys", "pop", "setdefault", "update", "values"]
        }
        Value::Decorated("property", _) => &["setter"],
        _ => &[],
    };
    known.contains(&name)
}

/// Counts from the end if it is negative.
pub(super) fn index(at: i64, len: usize) -> Option<usize> {
    let at = if at < 0 { at + len as i64 } else { at };
    usize::try_from(at).ok().filter(|at| *at < len)
}

pub(super) fn set(items: Vec<Value>) -> Value {
    let mut unique: Vec<Value> = Vec::new();
    for item in items {
        if !unique.iter().any(|known| equal(known, &item)) {
            unique.push(item);
        }
    }
    Value::Set(Rc::new(RefCell::new(unique)))
}

pub(super) fn insert<'p>(dict: &Pairs<'p>, key: Value<'p>, value: Value<'p>) {
    let mut dict = dict.borrow_mut();
    match dict.iter_mut().find(|(known, _)| equal(known, &key)) {
        Some((_, old)) => *old = value,
        None => dict.push((key, value)),
    }
}

pub(super) fn remove<'p>(dict: &Pairs<'p>, key: &Value<'p>) -> Option<Value<'p>> {
    let at = dict.borrow().iter().position(|(known, _)| equal(known, key))?;
    Some(dict.borrow_mut().remove(at).1)
}

pub(super) fn look_up<'p>(dict: &Pairs<'p>, key: &Value<'p>) -> Option<Value<'p>> {
    dict.borrow().iter().find(|(known, _)| equal(known, key)).map(|(_, value)| value.clone())
}

impl<'p> Interpreter<'p> {
    pub(super) fn native_method(
        &mut self,
        of: &Value<'p>,
        name: &str,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        // Collections are searched from one end to the other.
        self.spend(match of {
            Value::List(_) if name == "append" || (name == "pop" && arguments.is_empty()) => 0,
            Value::List(items) | Value::Set(items) => items.borrow().len(),
            Value::Dict(items) => items.borrow().len(),
            _ => 0,
        })?;
        match of {
            Value::Str(text) => self.method_of_str(text, name, &arguments, &named),
            Value::Bytes(bytes) if name == "decode" => {
                Ok(Value::str(String::from_utf8_lossy(bytes)))
            }
            Value::Bytes(bytes) => {
                Ok(Value::str(bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>()))
            }
            Value::List(list) => self.method_of_list(list, name, arguments, named),
            Value::Set(set) => self.method_of_set(set, name, arguments),
            Value::Dict(dict) => self.method_of_dict(dict, name, arguments, named),
            _ => self.fail("NotImplementedError", format!("{name}() is not simulated")),
        }
    }

    fn method_of_str(
        &mut self,
        text: &str,
        name: &str,
        arguments: &[Value<'p>],
        named: &Named<'p>,
    ) -> Run<'p> {
        match name {
            "format" => return Ok(Value::str(self.braces(text, arguments, named)?)),
            "join" => {
                let mut parts = Vec::new();
                for part in self.items(arguments.first().unwrap_or(&Value::None))? {
                    let Value::Str(part) = part else {
                        let why = format!("join() needs strings, {} found", part.type_name());
                        return self.fail("TypeError", why);
                    };
                    parts.push(part);
                }
                self.room(parts.iter().map(|part| part.len() + text.len()).sum())?;
                return Ok(Value::str(parts.join(text)));
            }
            "startswith" | "endswith" if matches!(arguments.first(), Some(Value::Tuple(_))) => {
                for one in self.items(&arguments[0])? {
                    if let yes @ Value::Bool(true) =
                        self.method_of_str(text, name, &[one], named)?
                    {
                        return Ok(yes);
                    }
                }
                return Ok(Value::Bool(false));
            }
            _ => {}
        }
        let strings = arguments
            .iter()
            .map(|value| if let Value::Str(text) = value { Some(&**text) } else { None });
        let strings: Vec<Option<&str>> = strings.collect();
        let most = match arguments.get(1) {
            Some(Value::Int(most)) => usize::try_from(*most).ok(),
            _ => None,
        };
        let all = |parts: Vec<&str>| Value::list(parts.into_iter().map(Value::str).collect());
        let chars = |set: &str, char: char| {
            if set.is_empty() { char.is_whitespace() } else { set.contains(char) }
        };
        Ok(match (name, &strings[..]) {
            ("encode", _) => Value::Bytes(text.as_bytes().into()),
            ("lower", []) => Value::str(text.to_lowercase()),
            ("upper", []) => Value::str(text.to_uppercase()),
            ("isdigit", []) => {
                Value::Bool(!text.is_empty() && text.chars().all(|char| char.is_ascii_digit()))
            }
            ("strip" | "lstrip" | "rstrip", [] | [Some(_)]) => {
                let set = strings.first().copied().flatten().unwrap_or("");
                let mut rest = text;
                if name != "rstrip" {
                    rest = rest.trim_start_matches(|char| chars(set, char));
                }
                if name != "lstrip" {
                    rest = rest.trim_end_matches(|char| chars(set, char));
                }
                Value::str(rest)
            }
            ("split" | "rsplit", []) => all(text.split_whitespace().collect()),
            ("split", [Some(by), ..]) if !by.is_empty() => match most {
                Some(most) => all(text.splitn(most + 1, by).collect()),
                None => all(text.split(by).collect()),
            },
            ("rsplit", [Some(by), ..]) if !by.is_empty() => match most {
                Some(most) => {
                    let mut parts: Vec<&str> = text.rsplitn(most + 1, by).collect();
                    parts.reverse();
                    all(parts)
                }
                None => all(text.split(by).collect()),
            },
            ("partition", [Some(by)]) => {
                let (left, right) = text.split_once(by).unwrap_or((text, ""));
                let middle = if text.contains(by) { by } else { "" };
                Value::tuple(vec![Value::str(left), Value::str(middle), Value::str(right)])
            }
            ("replace", [Some(from), Some(to)]) => {
                self.room(text.len().saturating_mul(to.len().max(1)))?;
                Value::str(text.replace(from, to))
            }
            ("startswith", [Some(part)]) => Value::Bool(text.starts_with(part)),
            ("endswith", [Some(part)]) => Value::Bool(text.ends_with(part)),
            ("count", [Some(part)]) => Value::Int(text.matches(part).count() as i64),
            ("find", [Some(part)]) => {
                let at = text.find(part).map(|at| text[..at].chars().count() as i64);
                Value::Int(at.unwrap_or(-1))
            }
            ("zfill", [None]) => {
                let width = if let Value::Int(width) = arguments[0] { width.max(0) } else { 0 };
                Value::str(self.format(&Value::str(text), &format!("0={width}"))?)
            }
            _ => {
                return self.fail(
                    "NotImplementedError",
                    format!("this use of str.{name} is not simulated"),
                );
            }
        })
    }

    fn method_of_list(
        &mut self,
        list: &List<'p>,
        name: &str,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        let position = |one: &Value<'p>| list.borrow().iter().position(|known| equal(known, one));
        match (name, &arguments[..]) {
            ("append", [one]) => list.borrow_mut().push(one.clone()),
            ("extend", [more]) => {
                let more = self.items(more)?;
                self.room(list.borrow().len() + more.len())?;
                list.borrow_mut().extend(more);
            }
            ("insert", [Value::Int(at), one]) => {
                let len = list.borrow().len() as i64;
                let at = if *at < 0 { (at + len).max(0) } else { (*at).min(len) };
                list.borrow_mut().insert(at as usize, one.clone());
            }
            ("pop", [] | [Value::Int(_)]) => {
                let at = if let Some(Value::Int(at)) = arguments.first() { *at } else { -1 };
                let at = index(at, list.borrow().len());
                return match at {
                    Some(at) => Ok(list.borrow_mut().remove(at)),
                    None => self.fail("IndexError", "pop index out of range"),
                };
            }
            ("remove" | "index", [one]) => {
                let Some(at) = position(one) else {
                    return self.fail("ValueError", format!("list.{name}(x): x not in list"));
                };
                if name == "index" {
                    return Ok(Value::Int(at as i64));
                }
                list.borrow_mut().remove(at);
            }
            ("count", [one]) => {
                let count = list.borrow().iter().filter(|known| equal(known, one)).count();
                return Ok(Value::Int(count as i64));
            }
            ("clear", []) => list.borrow_mut().clear(),
            ("copy", []) => return Ok(Value::list(list.borrow().clone())),
            ("reverse", []) => list.borrow_mut().reverse(),
            ("sort", []) => {
                let option = |name: &str| {
                    named.iter().find(|(known, _)| &**known == name).map(|(_, it)| it.clone())
                };
                let items = list.borrow().clone();
                let sorted = self.sort(items, option("key"), option("reverse"))?;
                *list.borrow_mut() = sorted;
            }
            _ => return self.fail("TypeError", format!("list.{name}() takes other arguments")),
        }
        Ok(Value::None)
    }

    fn method_of_set(
        &mut self,
        items: &List<'p>,
        name: &str,
        arguments: Vec<Value<'p>>,
    ) -> Run<'p> {
        let position = |one: &Value<'p>| items.borrow().iter().position(|known| equal(known, one));
        match (name, &arguments[..]) {
            ("add", [one]) if position(one).is_none() => items.borrow_mut().push(one.clone()),
            ("add", [_]) => {}
            ("update", [more]) => {
                for one in self.items(more)? {
                    self.method_of_set(items, "add", vec![one])?;
                }
            }
            ("discard" | "remove", [one]) => match position(one) {
                Some(at) => _ = items.borrow_mut().remove(at),
                None if name == "discard" => {}
                None => return Err(self.key_error(one)),
            },
            ("clear", []) => items.borrow_mut().clear(),
            ("copy", []) => return Ok(set(items.borrow().clone())),
            _ => return self.fail("TypeError", format!("set.{name}() takes other arguments")),
        }
        Ok(Value::None)
    }

    fn method_of_dict(
        &mut self,
        dict: &Dict<'p>,
        name: &str,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        let otherwise = arguments.get(1).cloned();
        Ok(match (name, &arguments[..]) {
            ("get", [key] | [key, _]) => look_up(dict, key).or(otherwise).unwrap_or(Value::None),
            ("pop", [key] | [key, _]) => match remove(dict, key).or(otherwise) {
                Some(value) => value,
                None => return Err(self.key_error(key)),
            },
            ("setdefault", [key] | [key, _]) => match look_up(dict, key) {
                Some(value) => value,
                None => {
                    let value = otherwise.unwrap_or(Value::None);
                    insert(dict, key.clone(), value.clone());
                    value
                }
            },
            ("items", []) => {
                let pair = |(key, value): &(Value<'p>, Value<'p>)| {
                    Value::tuple(vec![key.clone(), value.clone()])
                };
                Value::list(dict.borrow().iter().map(pair).collect())
            }
            ("keys", []) => Value::list(dict.borrow().iter().map(|(key, _)| key.clone()).collect()),
            ("values", []) => {
                Value::list(dict.borrow().iter().map(|(_, value)| value.clone()).collect())
            }
            ("update", [] | [Value::Dict(_)]) => {
                if let Some(Value::Dict(more)) = arguments.first() {
                    let more = more.borrow().clone();
                    more.into_iter().for_each(|(key, value)| insert(dict, key, value));
                }
                named.into_iter().for_each(|(name, value)| insert(dict, Value::Str(name), value));
                Value::None
            }
            ("clear", []) => {
                dict.borrow_mut().clear();
                Value::None
            }
            ("copy", []) => Value::dict(dict.borrow().clone()),
            _ => return self.fail("TypeError", format!("dict.{name}() takes other arguments")),
        })
    }
}
