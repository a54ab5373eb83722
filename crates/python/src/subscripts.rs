//! Reads, sets and deletes items, and cuts slices.

use crate::value::{Marker, Value};
use crate::{Interpreter, Run};

/// Counts from the end if it is negative.
pub(super) fn index(at: i128, len: usize) -> Option<usize> {
    let at = if at < 0 { at + len as i128 } else { at };
    usize::try_from(at).ok().filter(|at| *at < len)
}

/// Picks what `items[from:to:step]` has. The step is not 0.
fn cut<T: Clone>(items: &[T], from: Option<i128>, to: Option<i128>, step: i128) -> Vec<T> {
    let len = items.len() as i128;
    // Backwards, a slice ends before the item 0.
    let shift = i128::from(step < 0);
    let bound = |at: i128| {
        ((if at < 0 { at + len } else { at }).clamp(-shift, len - shift) + shift) as usize
    };
    let (low, high) = if step > 0 { (from, to) } else { (to, from) };
    let (low, high) = (low.map_or(0, bound), high.map_or(items.len(), bound));
    let part = items[low..high.max(low)].iter().cloned();
    let stride = usize::try_from(step.unsigned_abs()).unwrap_or(usize::MAX);
    if step > 0 { part.step_by(stride).collect() } else { part.rev().step_by(stride).collect() }
}

impl<'p> Interpreter<'p> {
    /// `of[key]`
    pub(super) fn item(&mut self, of: &Value<'p>, key: &Value<'p>) -> Run<'p> {
        match of {
            Value::Dict(table) => match self.get(table, key)? {
                Some(value) => Ok(value),
                None => self.fail_with("KeyError", vec![key.clone()]),
            },
            Value::Str(text) => {
                let at = self.position_in(of, key, "string index")?;
                if text.is_ascii() {
                    return Ok(Value::str(&text[at..=at]));
                }
                self.spend_on_text(at)?;
                self.str(String::from_iter(text.chars().nth(at)))
            }
            Value::Bytes(bytes) => {
                Ok(Value::Int(bytes[self.position_in(of, key, "index")?].into()))
            }
            Value::Tuple(items) => Ok(items[self.position_in(of, key, "tuple index")?].clone()),
            Value::List(items) => {
                let at = self.position_in(of, key, "list index")?;
                Ok(items.borrow()[at].clone())
            }
            Value::Range(range) => {
                let at = self.position_in(of, key, "range object index")?;
                Ok(range.get(at as i128).map_or(Value::None, Value::Int))
            }
            Value::Marker(Marker::Annotation)
            | Value::Native("list" | "dict" | "set" | "frozenset" | "tuple" | "type") => {
                Ok(Value::Marker(Marker::Annotation))
            }
            _ => self.item_of_object(of, "__getitem__", vec![key.clone()], "is not subscriptable"),
        }
    }

    /// `of[key] = value`
    pub(super) fn set_item(
        &mut self,
        of: &Value<'p>,
        key: Value<'p>,
        value: Value<'p>,
    ) -> Run<'p, ()> {
        match of {
            Value::Dict(table) => self.insert(table, key, value)?,
            Value::List(items) => {
                let at = self.position_in(of, &key, "list assignment index")?;
                items.borrow_mut()[at] = value;
            }
            _ => {
                let why = "does not support item assignment";
                self.item_of_object(of, "__setitem__", vec![key, value], why)?;
            }
        }
        Ok(())
    }

    /// `del of[key]`
    pub(super) fn delete_item(&mut self, of: &Value<'p>, key: &Value<'p>) -> Run<'p, ()> {
        match of {
            Value::Dict(table) if self.remove(table, key)?.is_some() => {}
            Value::Dict(_) => return self.fail_with("KeyError", vec![key.clone()]),
            Value::List(_) => {
                let at = self.position_in(of, key, "list assignment index")?;
                self.method(of, "pop", vec![Value::count(at)], vec![])?;
            }
            _ => {
                let why = "doesn't support item deletion";
                self.item_of_object(of, "__delitem__", vec![key.clone()], why)?;
            }
        }
        Ok(())
    }

    fn position_in(&mut self, of: &Value<'p>, key: &Value<'p>, what: &str) -> Run<'p, usize> {
        let Some(at) = key.plain().as_int() else {
            let (of, kind) = (of.type_name(), key.type_name());
            let why = format!("{of} indices must be integers or slices, not {kind}");
            return self.mismatch("an index of type", &[key], why);
        };
        match index(at, self.len(of)?) {
            Some(at) => Ok(at),
            None => self.fail("IndexError", format!("{what} out of range")),
        }
    }

    fn item_of_object(
        &mut self,
        of: &Value<'p>,
        method: &str,
        arguments: Vec<Value<'p>>,
        why: &str,
    ) -> Run<'p> {
        if let Some(method) = self.special(of, method)? {
            return self.call(&method, arguments, vec![]);
        }
        // CPython has one slot for both, and another exception if a class fills half of it.
        if method != "__getitem__" && matches!(of, Value::Object(_)) {
            return self.unsupported(format!("{}.{method}", of.type_name()));
        }
        self.mismatch("[] on", &[of], format!("'{}' object {why}", of.type_name()))
    }

    /// `of[from:to:step]`
    #[inline(never)]
    pub(super) fn slice(&mut self, of: &Value<'p>, [from, to, step]: [Option<i128>; 3]) -> Run<'p> {
        let step = step.unwrap_or(1);
        match of {
            Value::None | Value::Bool(_) | Value::Int(_) | Value::Float(_) => {
                self.item(of, &Value::None)
            }
            _ if step == 0 => self.unsupported("a slice with the step 0"),
            Value::Str(text) if text.is_ascii() => {
                self.spend_on_text(text.len() / 8)?;
                self.str(String::from_utf8_lossy(&cut(text.as_bytes(), from, to, step)))
            }
            Value::Str(text) => {
                self.spend_on_text(text.len())?;
                let letters: Vec<char> = text.chars().collect();
                self.str(String::from_iter(cut(&letters, from, to, step)))
            }
            Value::Bytes(bytes) => self.bytes(&cut(bytes, from, to, step)),
            Value::Tuple(items) => self.tuple(cut(items, from, to, step)),
            Value::List(items) => {
                let items = cut(&items.borrow(), from, to, step);
                self.list(items)
            }
            _ => self.unsupported(format!("a slice of a {}", of.type_name())),
        }
    }
}
