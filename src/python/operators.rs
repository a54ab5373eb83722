//! Arithmetic, comparisons and subscripts.

use std::cell::Cell;
use std::cmp::Ordering;
use std::rc::Rc;

use ruff_python_ast::{CmpOp, Operator};

use crate::python::generators::Consumer;
use crate::python::value::{List, Value};
use crate::python::{Interpreter, Run, methods};

/// Longer texts and lists would fill the memory.
pub(super) const LONGEST: usize = 100_000;

/// What [`alike`] and [`order`] look at before they give up: values can contain themselves.
const MOST_COMPARED: u32 = 100_000;
const DEEPEST_COMPARED: u32 = 100;

fn as_float(value: &Value) -> Option<f64> {
    match value {
        Value::Bool(yes) => Some(f64::from(u8::from(*yes))),
        Value::Int(number) => Some(*number as f64),
        Value::Float(number) => Some(*number),
        _ => None,
    }
}

/// `is`
fn same<'p>(left: &Value<'p>, right: &Value<'p>) -> bool {
    match (left, right) {
        (Value::List(left), Value::List(right)) | (Value::Set(left), Value::Set(right)) => {
            Rc::ptr_eq(left, right)
        }
        (Value::Dict(left), Value::Dict(right)) => Rc::ptr_eq(left, right),
        (Value::Bool(left), Value::Bool(right)) => left == right,
        (Value::Bool(_), _) | (_, Value::Bool(_)) => false,
        (Value::Int(_), Value::Float(_)) | (Value::Float(_), Value::Int(_)) => false,
        _ => equal(left, right),
    }
}

/// `==`, without the `__eq__` of the program's classes.
pub(super) fn equal<'p>(left: &Value<'p>, right: &Value<'p>) -> bool {
    alike(left, right, 0, &Cell::new(MOST_COMPARED)).unwrap_or(false)
}

/// None if the values are nested too deeply.
fn alike<'p>(
    left: &Value<'p>,
    right: &Value<'p>,
    depth: u32,
    left_over: &Cell<u32>,
) -> Option<bool> {
    if depth > DEEPEST_COMPARED || left_over.get() == 0 {
        return None;
    }
    left_over.set(left_over.get() - 1);
    let alike = |left: &Value<'p>, right: &Value<'p>| alike(left, right, depth + 1, left_over);
    let all = |left: &[Value<'p>], right: &[Value<'p>]| {
        if left.len() != right.len() {
            return Some(false);
        }
        for (left, right) in left.iter().zip(right) {
            if !alike(left, right)? {
                return Some(false);
            }
        }
        Some(true)
    };
    Some(match (left, right) {
        (Value::Tuple(left), Value::Tuple(right)) => return all(left, right),
        (Value::List(left), Value::List(right)) => {
            return if Rc::ptr_eq(left, right) {
                Some(true)
            } else {
                all(&left.borrow(), &right.borrow())
            };
        }
        (Value::Dict(left), Value::Dict(right)) => {
            let (left, right) = (left.borrow(), right.borrow());
            if left.len() != right.len() {
                return Some(false);
            }
            for (key, value) in &*left {
                match right.iter().find(|(other, _)| equal(key, other)) {
                    Some((_, other)) if alike(value, other)? => {}
                    _ => return Some(false),
                }
            }
            true
        }
        (Value::None, Value::None) => true,
        (Value::Str(left), Value::Str(right)) => left == right,
        (Value::Bytes(left), Value::Bytes(right)) => left == right,
        (Value::Int(left), Value::Int(right)) => left == right,
        (Value::Set(left), Value::Set(right)) => {
            let (left, right) = (left.borrow(), right.borrow());
            left.len() == right.len()
                && left.iter().all(|one| right.iter().any(|other| equal(one, other)))
        }
        (Value::Class(left), Value::Class(right)) => Rc::ptr_eq(left, right),
        (Value::Object(left), Value::Object(right)) => Rc::ptr_eq(left, right),
        (Value::Function(left), Value::Function(right)) => Rc::ptr_eq(left, right),
        (Value::Native(left), Value::Native(right)) => left == right,
        _ => {
            matches!((as_float(left), as_float(right)), (Some(left), Some(right)) if left == right)
        }
    })
}

fn order<'p>(left: &Value<'p>, right: &Value<'p>, depth: u32) -> Option<Ordering> {
    if depth > DEEPEST_COMPARED {
        return None;
    }
    let all = |left: &[Value<'p>], right: &[Value<'p>]| {
        let differ = left.iter().zip(right).find(|(left, right)| !equal(left, right));
        differ.map_or(Some(left.len().cmp(&right.len())), |(left, right)| {
            order(left, right, depth + 1)
        })
    };
    match (left, right) {
        (Value::Str(left), Value::Str(right)) => Some(left.cmp(right)),
        (Value::Bytes(left), Value::Bytes(right)) => Some(left.cmp(right)),
        (Value::Int(left), Value::Int(right)) => Some(left.cmp(right)),
        (Value::Tuple(left), Value::Tuple(right)) => all(left, right),
        (Value::List(left), Value::List(right)) => all(&left.borrow(), &right.borrow()),
        _ => as_float(left)?.partial_cmp(&as_float(right)?),
    }
}

/// None if the result does not fit, or is no whole number.
fn whole(op: Operator, a: i64, b: i64) -> Option<i64> {
    // Python rounds down, Rust towards zero.
    let down =
        |a: i64, b: i64| Some(a.checked_div(b)? - i64::from(a % b != 0 && (a < 0) != (b < 0)));
    match op {
        Operator::Add => a.checked_add(b),
        Operator::Sub => a.checked_sub(b),
        Operator::Mult => a.checked_mul(b),
        Operator::FloorDiv => down(a, b),
        Operator::Mod => Some(a - down(a, b)? * b),
        Operator::Pow => a.checked_pow(b.try_into().ok()?),
        Operator::LShift => {
            a.checked_mul(1i64.checked_shl(b.try_into().ok()?).filter(|by| *by > 0)?)
        }
        Operator::RShift => Some(a >> b.clamp(0, 63)),
        Operator::BitOr => Some(a | b),
        Operator::BitAnd => Some(a & b),
        Operator::BitXor => Some(a ^ b),
        Operator::Div | Operator::MatMult => None,
    }
}

impl<'p> Interpreter<'p> {
    pub(super) fn too_large<T>(&mut self) -> Run<'p, T> {
        self.fail("OverflowError", "numbers beyond 64 bits are not simulated")
    }

    pub(super) fn binary(&mut self, op: Operator, left: &Value<'p>, right: &Value<'p>) -> Run<'p> {
        if let (Some(a), Some(b)) = (as_float(left), as_float(right)) {
            return self.calculate(op, left, right, a, b);
        }
        let len = |value: &Value<'p>| match value {
            Value::Str(text) => text.len(),
            Value::Bytes(bytes) => bytes.len(),
            Value::Tuple(items) => items.len(),
            Value::List(items) => items.borrow().len(),
            _ => 0,
        };
        self.room(match (op, right) {
            (Operator::Mult, Value::Int(count)) => {
                len(left).saturating_mul((*count).max(0) as usize)
            }
            _ => len(left) + len(right),
        })?;
        Ok(match (op, left, right) {
            (Operator::Add, Value::Str(a), Value::Str(b)) => Value::str([&**a, &**b].concat()),
            (Operator::Add, Value::Bytes(a), Value::Bytes(b)) => {
                Value::Bytes([&**a, &**b].concat().into())
            }
            (Operator::Add, Value::List(a), Value::List(b)) => {
                Value::list([&a.borrow()[..], &b.borrow()[..]].concat())
            }
            (Operator::Add, Value::Tuple(a), Value::Tuple(b)) => {
                Value::tuple([&a[..], &b[..]].concat())
            }
            (Operator::Mult, Value::Str(a), Value::Int(b)) => {
                Value::str(a.repeat((*b).max(0) as usize))
            }
            (Operator::Mult, Value::List(a), Value::Int(b)) => {
                let items = a.borrow();
                let count = (*b).max(0) as usize * items.len();
                Value::list(items.iter().cycle().take(count).cloned().collect())
            }
            (Operator::Mod, Value::Str(pattern), Value::Tuple(values)) => {
                Value::str(self.percent(pattern, values)?)
            }
            (Operator::Mod, Value::Str(pattern), value) => {
                Value::str(self.percent(pattern, std::slice::from_ref(value))?)
            }
            _ => {
                let (left, right) = (left.type_name(), right.type_name());
                let why = format!(
                    "unsupported operand type(s) for {}: '{left}' and '{right}'",
                    op.as_str()
                );
                return self.fail("TypeError", why);
            }
        })
    }

    fn calculate(
        &mut self,
        op: Operator,
        left: &Value<'p>,
        right: &Value<'p>,
        a: f64,
        b: f64,
    ) -> Run<'p> {
        if b == 0.0 && matches!(op, Operator::Div | Operator::FloorDiv | Operator::Mod) {
            return self.fail("ZeroDivisionError", "division by zero");
        }
        let is_float = |value: &Value| matches!(value, Value::Float(_));
        let stays_whole = op != Operator::Div && !(op == Operator::Pow && b < 0.0);
        if !is_float(left) && !is_float(right) && stays_whole {
            let int = |value: &Value| {
                if let Value::Int(number) = value {
                    *number
                } else {
                    as_float(value).map_or(0, |n| n as i64)
                }
            };
            return match whole(op, int(left), int(right)) {
                Some(number) => Ok(Value::Int(number)),
                None => self.too_large(),
            };
        }
        Ok(Value::Float(match op {
            Operator::Add => a + b,
            Operator::Sub => a - b,
            Operator::Mult => a * b,
            Operator::Div => a / b,
            Operator::FloorDiv => (a / b).floor(),
            Operator::Mod => a - b * (a / b).floor(),
            Operator::Pow => a.powf(b),
            _ => {
                return self
                    .fail("TypeError", format!("unsupported operand type(s) for {}", op.as_str()));
            }
        }))
    }

    pub(super) fn compare(
        &mut self,
        op: CmpOp,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Run<'p, bool> {
        Ok(match op {
            CmpOp::Eq => self.equal(left, right)?,
            CmpOp::NotEq => !self.equal(left, right)?,
            CmpOp::Is => same(left, right),
            CmpOp::IsNot => !same(left, right),
            CmpOp::In => self.contains(right, left)?,
            CmpOp::NotIn => !self.contains(right, left)?,
            CmpOp::Lt => self.order(left, right)?.is_lt(),
            CmpOp::LtE => self.order(left, right)?.is_le(),
            CmpOp::Gt => self.order(left, right)?.is_gt(),
            CmpOp::GtE => self.order(left, right)?.is_ge(),
        })
    }

    fn contains(&mut self, all: &Value<'p>, one: &Value<'p>) -> Run<'p, bool> {
        if let (Value::Str(text), Value::Str(part)) = (all, one) {
            return Ok(text.contains(&**part));
        }
        for item in self.items(all)? {
            if self.equal(one, &item)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn equal(&mut self, left: &Value<'p>, right: &Value<'p>) -> Run<'p, bool> {
        match self.special(left, "__eq__")? {
            Some(method) => {
                let value = self.call_unasked(&method, vec![right.clone()])?;
                self.truth(&value)
            }
            None => match alike(left, right, 0, &Cell::new(MOST_COMPARED)) {
                Some(alike) => Ok(alike),
                None => {
                    self.fail("RecursionError", "maximum recursion depth exceeded in comparison")
                }
            },
        }
    }

    pub(super) fn order(&mut self, left: &Value<'p>, right: &Value<'p>) -> Run<'p, Ordering> {
        match order(left, right, 0) {
            Some(order) => Ok(order),
            None => {
                let (left, right) = (left.type_name(), right.type_name());
                self.fail(
                    "TypeError",
                    format!("'<' not supported between instances of '{left}' and '{right}'"),
                )
            }
        }
    }

    pub(super) fn truth(&mut self, value: &Value<'p>) -> Run<'p, bool> {
        Ok(match value {
            Value::None => false,
            Value::Bool(yes) => *yes,
            Value::Int(number) => *number != 0,
            Value::Float(number) => *number != 0.0,
            Value::Str(text) => !text.is_empty(),
            Value::Bytes(bytes) => !bytes.is_empty(),
            Value::Tuple(items) => !items.is_empty(),
            Value::List(items) | Value::Set(items) => !items.borrow().is_empty(),
            Value::Dict(items) => !items.borrow().is_empty(),
            Value::Object(_) => {
                let method = self.special(value, "__bool__")?;
                match method
                    .map_or_else(|| self.special(value, "__len__"), |method| Ok(Some(method)))?
                {
                    Some(method) => {
                        let value = self.call_unasked(&method, vec![])?;
                        self.truth(&value)?
                    }
                    None => true,
                }
            }
            _ => true,
        })
    }

    /// All that a loop would go through.
    pub(super) fn items(&mut self, of: &Value<'p>) -> Run<'p, Vec<Value<'p>>> {
        Ok(match of {
            Value::List(items) | Value::Set(items) => items.borrow().clone(),
            Value::Tuple(items) => items.to_vec(),
            Value::Dict(items) => items.borrow().iter().map(|(key, _)| key.clone()).collect(),
            Value::Str(text) => text.chars().map(|char| Value::str(char.to_string())).collect(),
            Value::Bytes(bytes) => bytes.iter().map(|byte| Value::Int((*byte).into())).collect(),
            Value::Generator(generator) if !generator.function.manages => {
                let all = List::default();
                self.hold(&Value::List(Rc::clone(&all)));
                self.generate(generator, Consumer::Collect(Rc::clone(&all)))?;
                all.take()
            }
            _ => {
                return self
                    .fail("TypeError", format!("'{}' object is not iterable", of.type_name()));
            }
        })
    }

    /// `of[key]`
    pub(super) fn item(&mut self, of: &Value<'p>, key: &Value<'p>) -> Run<'p> {
        match (of, key) {
            (Value::Dict(dict), _) => {
                self.spend(dict.borrow().len())?;
                methods::look_up(dict, key).ok_or_else(|| self.key_error(key))
            }
            (
                Value::Str(_) | Value::Bytes(_) | Value::Tuple(_) | Value::List(_),
                Value::Int(at),
            ) => {
                let pick =
                    |items: &[Value<'p>]| Some(items[methods::index(*at, items.len())?].clone());
                let item = match of {
                    Value::List(items) => pick(&items.borrow()),
                    Value::Tuple(items) => pick(items),
                    _ => {
                        let items = self.items(of)?;
                        self.spend(items.len())?;
                        pick(&items)
                    }
                };
                match item {
                    Some(item) => Ok(item),
                    None => {
                        self.fail("IndexError", format!("{} index out of range", of.type_name()))
                    }
                }
            }
            (Value::Object(_), _) => {
                let get = self.attribute(of, "__getitem__")?;
                self.call(&get, vec![key.clone()], vec![])
            }
            _ => self.fail(
                "TypeError",
                format!("'{}' object cannot be indexed like this", of.type_name()),
            ),
        }
    }

    /// `of[key] = value`
    pub(super) fn set_item(
        &mut self,
        of: &Value<'p>,
        key: &Value<'p>,
        value: Value<'p>,
    ) -> Run<'p, ()> {
        match (of, key) {
            (Value::Dict(dict), _) => {
                self.spend(dict.borrow().len())?;
                methods::insert(dict, key.clone(), value);
            }
            (Value::List(list), Value::Int(at)) => {
                let at = methods::index(*at, list.borrow().len());
                let Some(at) = at else {
                    return self.fail("IndexError", "list assignment index out of range");
                };
                list.borrow_mut()[at] = value;
            }
            _ => {
                let set = self.attribute(of, "__setitem__")?;
                self.call(&set, vec![key.clone(), value], vec![])?;
            }
        }
        Ok(())
    }

    /// `of[from:to:step]`
    pub(super) fn slice(&mut self, of: &Value<'p>, [from, to, step]: [&Value<'p>; 3]) -> Run<'p> {
        let mut items = match of {
            Value::Str(_) | Value::Bytes(_) | Value::Tuple(_) | Value::List(_) => self.items(of)?,
            _ => {
                return self
                    .fail("TypeError", format!("'{}' object has no slices", of.type_name()));
            }
        };
        match step {
            Value::None | Value::Int(1) => {}
            Value::Int(-1) if matches!((from, to), (Value::None, Value::None)) => items.reverse(),
            _ => return self.fail("NotImplementedError", "this step of a slice is not simulated"),
        }
        let len = items.len() as i64;
        let bound = |value: &Value, otherwise: i64| match value {
            Value::Int(at) if *at < 0 => (at + len).max(0) as usize,
            Value::Int(at) => (*at).min(len) as usize,
            _ => otherwise as usize,
        };
        let (from, to) = (bound(from, 0), bound(to, len));
        let part = &items[from..to.max(from)];
        Ok(match of {
            Value::Str(_) => {
                let chars =
                    part.iter().map(|char| if let Value::Str(char) = char { char } else { "" });
                Value::str(chars.collect::<String>())
            }
            Value::Bytes(_) => {
                let bytes = part
                    .iter()
                    .map(|byte| if let Value::Int(byte) = byte { *byte as u8 } else { 0 });
                Value::Bytes(bytes.collect())
            }
            Value::Tuple(_) => Value::tuple(part.to_vec()),
            _ => Value::list(part.to_vec()),
        })
    }
}
