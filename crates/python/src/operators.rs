//! Unary and binary operators, truth and length.

use std::rc::Rc;

use ruff_python_ast::{Operator, UnaryOp};

use crate::value::{Marker, Value};
use crate::{Interpreter, Run};

const OPERATORS: [Operator; 13] = {
    use Operator::*;
    [Add, Sub, Mult, MatMult, Div, Mod, Pow, LShift, RShift, BitOr, BitXor, BitAnd, FloorDiv]
};

/// Recognises names like `__add__`, `__radd__` and `__iadd__`.
pub(super) fn is_method(name: &str) -> bool {
    let names = |op: &Operator| [op.dunder(), op.reflected_dunder(), op.in_place_dunder()];
    OPERATORS.iter().flat_map(names).any(|known| known == name)
}

fn is_sequence(value: &Value) -> bool {
    matches!(value, Value::Str(_) | Value::Bytes(_) | Value::Tuple(_) | Value::List(_))
}

fn if_implemented(result: Option<Value>) -> Option<Value> {
    result.filter(|result| !matches!(result, Value::Marker(Marker::NotImplemented)))
}

impl<'p> Interpreter<'p> {
    #[inline(never)]
    pub(super) fn unary(&mut self, op: UnaryOp, value: &Value<'p>) -> Run<'p> {
        let method = match (op, value, value.as_int()) {
            (UnaryOp::Not, ..) => return Ok(Value::Bool(!self.truth(value)?)),
            (UnaryOp::USub, _, Some(_)) => {
                return self.binary(Operator::Sub, &Value::Int(0), value);
            }
            (UnaryOp::UAdd, _, Some(number)) => return Ok(Value::Int(number)),
            (UnaryOp::Invert, _, Some(number)) => return Ok(Value::Int(!number)),
            (UnaryOp::USub, Value::Float(number), _) => return Ok(Value::Float(-number)),
            (UnaryOp::UAdd, Value::Float(_), _) => return Ok(value.clone()),
            (UnaryOp::USub, ..) => "__neg__",
            (UnaryOp::UAdd, ..) => "__pos__",
            (UnaryOp::Invert, ..) => "__invert__",
        };
        self.call_special(value, method, &[])?.map(Ok).unwrap_or_else(|| {
            let why = format!("bad operand type for unary {op}: '{}'", value.type_name());
            self.mismatch(&format!("{op} before"), &[value], why)
        })
    }

    /// `left += right`, which changes a list, dict or set itself.
    pub(super) fn in_place(
        &mut self,
        op: Operator,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Run<'p> {
        let method = match (op, left, right) {
            (_, Value::Set(table), _) if table.is_frozen => return self.binary(op, left, right),
            (Operator::Add, Value::List(_), _) => "extend",
            (Operator::BitOr, Value::Dict(_), _)
            | (Operator::BitOr, Value::Set(_), Value::Set(_)) => "update",
            (_, Value::List(_) | Value::Set(_), _) => {
                return self.unsupported(format!("{op}= on a {}", left.type_name()));
            }
            _ => {
                let result =
                    self.call_special(left, op.in_place_dunder(), std::slice::from_ref(right))?;
                return if_implemented(result).map_or_else(|| self.binary(op, left, right), Ok);
            }
        };
        self.method(left, method, vec![right.clone()], vec![])?;
        Ok(left.clone())
    }

    pub(super) fn binary(&mut self, op: Operator, left: &Value<'p>, right: &Value<'p>) -> Run<'p> {
        if let Some(result) = self.calculate(op, left, right) {
            return result;
        }
        match (op, left, right) {
            (Operator::Add, Value::Str(a), Value::Str(b)) => self.str([&**a, &**b].concat()),
            (Operator::Add, Value::Bytes(a), Value::Bytes(b)) => self.bytes(&[&**a, &**b].concat()),
            (Operator::Add, Value::Tuple(a), Value::Tuple(b)) => self.tuple([&**a, &**b].concat()),
            (Operator::Add, Value::List(a), Value::List(b)) => {
                let items = [&a.borrow()[..], &b.borrow()[..]].concat();
                self.list(items)
            }
            (Operator::Mult, items, times) | (Operator::Mult, times, items)
                if is_sequence(items)
                    && let Some(times) = times.as_int() =>
            {
                self.repeated(items, times)
            }
            (Operator::Mod, Value::Str(pattern), _) => self.percent(pattern, right),
            (Operator::Mod, Value::Bytes(_), _) => self.unsupported("% on bytes"),
            (Operator::BitOr, Value::Dict(a), Value::Dict(b)) => {
                self.dict([a.pairs(), b.pairs()].concat())
            }
            (
                Operator::BitOr | Operator::BitAnd | Operator::Sub | Operator::BitXor,
                Value::Set(a),
                Value::Set(b),
            ) => self.combine_sets(op, a, b),
            (Operator::BitOr, Value::Marker(Marker::Annotation), _) => Ok(left.clone()),
            _ => self.binary_of_objects(op, left, right),
        }
    }

    fn binary_of_objects(&mut self, op: Operator, left: &Value<'p>, right: &Value<'p>) -> Run<'p> {
        let reflected = op.reflected_dunder();
        let mut sides = vec![(left, op.dunder(), right), (right, reflected, left)];
        if let (Value::Object(a), Value::Object(b)) = (left, right) {
            let mut below = b.class.lineage().take_while(|class| !a.class.is(class));
            if Rc::ptr_eq(&a.class, &b.class) {
                sides.pop();
            } else if b.class.is(&a.class) && below.any(|class| class.attributes.has(reflected)) {
                sides.reverse();
            }
        }
        for (of, method, other) in sides {
            let result = self.call_special(of, method, std::slice::from_ref(other))?;
            if let Some(result) = if_implemented(result) {
                return Ok(result);
            }
        }
        match (left.mixed_in(), right.mixed_in()) {
            (Some(left), _) => return self.binary(op, &left, right),
            (_, Some(right)) => return self.binary(op, left, &right),
            _ => {}
        }
        let (a, b) = (left.type_name(), right.type_name());
        let why = match (op, left) {
            (Operator::Add, Value::Bytes(_)) => format!("can't concat {b} to bytes"),
            (Operator::Add, _) if is_sequence(left) => {
                format!("can only concatenate {a} (not \"{b}\") to {a}")
            }
            _ => format!("unsupported operand type(s) for {op}: '{a}' and '{b}'"),
        };
        self.mismatch(&format!("{op} on"), &[left, right], why)
    }

    /// `of * times`
    fn repeated(&mut self, of: &Value<'p>, times: i128) -> Run<'p> {
        if i64::try_from(times).is_err() {
            return self.too_large();
        }
        let times = usize::try_from(times.max(0)).unwrap_or(usize::MAX);
        let len = if let Value::Str(text) = of { text.len() } else { self.len(of)? };
        self.room(len.saturating_mul(times))?;
        match of {
            Value::Str(text) => self.str(text.repeat(times)),
            Value::Bytes(bytes) => self.bytes(&bytes.repeat(times)),
            _ => {
                let items = self.items(of)?.into_iter().cycle().take(len * times).collect();
                if let Value::Tuple(_) = of { self.tuple(items) } else { self.list(items) }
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
            Value::Range(range) => range.len() > 0,
            Value::Bytes(_) | Value::Tuple(_) | Value::List(_) => self.len(value)? > 0,
            Value::Set(_) | Value::Dict(_) | Value::View(..) => self.len(value)? > 0,
            Value::Object(object) => match self.call_special(value, "__bool__", &[])? {
                Some(Value::Bool(yes)) => yes,
                Some(other) => {
                    let why =
                        format!("__bool__ should return bool, returned {}", other.type_name());
                    return self.fail("TypeError", why);
                }
                None => object.class.find("__len__").is_none() || self.len(value)? > 0,
            },
            _ => true,
        })
    }

    pub(super) fn len(&mut self, of: &Value<'p>) -> Run<'p, usize> {
        let len = match of {
            Value::Str(text) => {
                self.spend_on_text(text.len() / 8)?;
                return Ok(text.chars().count());
            }
            Value::Bytes(bytes) => return Ok(bytes.len()),
            Value::Tuple(items) => return Ok(items.len()),
            Value::List(items) => return Ok(items.borrow().len()),
            Value::Set(table) | Value::Dict(table) | Value::View(_, table) => {
                return Ok(table.len());
            }
            Value::Range(range) => Some(range.len()),
            _ => match self.call_special(of, "__len__", &[])? {
                Some(len) => len.as_int(),
                None => {
                    let why = format!("object of type '{}' has no len()", of.type_name());
                    return self.mismatch("len() of", &[of], why);
                }
            },
        };
        match len.and_then(|len| u32::try_from(len).ok()) {
            Some(len) => Ok(len as usize),
            None => self.unsupported("this length"),
        }
    }
}
