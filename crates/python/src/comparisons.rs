//! Compares values, and sorts them.

use std::cmp::Ordering;
use std::rc::Rc;

use ruff_python_ast::CmpOp;

use crate::table::Table;
use crate::value::{Marker, Value, View};
use crate::{Interpreter, Run, numbers};

/// CPython makes each of these numbers only once.
const SHARED_INTS: std::ops::RangeInclusive<i128> = -5..=256;

/// Returns the special method of a comparison, and the comparison with its operands swapped.
fn method_of(op: CmpOp) -> (&'static str, CmpOp) {
    match op {
        CmpOp::Lt => ("__lt__", CmpOp::Gt),
        CmpOp::LtE => ("__le__", CmpOp::GtE),
        CmpOp::Gt => ("__gt__", CmpOp::Lt),
        CmpOp::GtE => ("__ge__", CmpOp::LtE),
        CmpOp::NotEq => ("__ne__", op),
        _ => ("__eq__", op),
    }
}

/// None stands for a NaN, for which no order holds.
fn satisfies(op: CmpOp, order: Option<Ordering>) -> bool {
    order.is_some_and(match op {
        CmpOp::Lt => Ordering::is_lt,
        CmpOp::LtE => Ordering::is_le,
        CmpOp::Gt => Ordering::is_gt,
        _ => Ordering::is_ge,
    })
}

/// Whether both are surely the same object.
pub(super) fn is_same<'p>(left: &Value<'p>, right: &Value<'p>) -> bool {
    match (left, right) {
        (Value::None, Value::None) => true,
        (Value::Bool(a), Value::Bool(b)) => a == b,
        (Value::Int(a), Value::Int(b)) => a == b && SHARED_INTS.contains(a),
        (Value::Str(a), Value::Str(b)) => Rc::ptr_eq(a, b),
        (Value::Bytes(a), Value::Bytes(b)) => Rc::ptr_eq(a, b),
        (Value::Tuple(a), Value::Tuple(b)) => Rc::ptr_eq(a, b),
        (Value::List(a), Value::List(b)) => Rc::ptr_eq(a, b),
        (Value::Set(a), Value::Set(b)) | (Value::Dict(a), Value::Dict(b)) => Rc::ptr_eq(a, b),
        (Value::Function(a), Value::Function(b)) => Rc::ptr_eq(a, b),
        (Value::Native(a), Value::Native(b)) => a == b,
        (Value::Class(a), Value::Class(b)) => Rc::ptr_eq(a, b),
        (Value::Object(a), Value::Object(b)) => Rc::ptr_eq(a, b),
        (Value::Module(a), Value::Module(b)) => Rc::ptr_eq(a, b),
        (Value::Cursor(a), Value::Cursor(b)) => Rc::ptr_eq(a, b),
        (Value::Generator(a), Value::Generator(b)) | (Value::Coroutine(a), Value::Coroutine(b)) => {
            Rc::ptr_eq(a, b)
        }
        (Value::Marker(a), Value::Marker(b)) => {
            a == b && matches!(a, Marker::NotImplemented | Marker::Ellipsis)
        }
        _ => false,
    }
}

/// Whether [`is_same`] can tell for two values of its type.
fn has_identity(value: &Value) -> bool {
    matches!(
        value,
        Value::Bool(_)
            | Value::List(_)
            | Value::Set(_)
            | Value::Dict(_)
            | Value::Function(_)
            | Value::Native(_)
            | Value::Class(_)
            | Value::Object(_)
            | Value::Module(_)
            | Value::Cursor(_)
            | Value::Generator(_)
            | Value::Coroutine(_)
    )
}

fn is_nan(value: &Value) -> bool {
    matches!(value, Value::Float(number) if number.is_nan())
}

impl<'p> Interpreter<'p> {
    pub(super) fn compare(&mut self, op: CmpOp, left: &Value<'p>, right: &Value<'p>) -> Run<'p> {
        let has_object = matches!(left, Value::Object(_)) || matches!(right, Value::Object(_));
        Ok(Value::Bool(match op {
            CmpOp::Is | CmpOp::IsNot => self.is(left, right)? == (op == CmpOp::Is),
            CmpOp::In | CmpOp::NotIn => self.contains(right, left)? == (op == CmpOp::In),
            _ if has_object && let Some(result) = self.compare_objects(op, left, right)? => {
                return Ok(result);
            }
            _ if has_object && left.mixed_in().or(right.mixed_in()).is_some() => {
                return self.compare(op, &left.plain(), &right.plain());
            }
            CmpOp::Eq | CmpOp::NotEq => self.equal(left, right)? == (op == CmpOp::Eq),
            _ => return self.order(op, left, right),
        }))
    }

    fn holds_for(&mut self, op: CmpOp, left: &Value<'p>, right: &Value<'p>) -> Run<'p, bool> {
        let result = self.nested(|run| run.compare(op, left, right))?;
        self.truth(&result)
    }

    fn is(&mut self, left: &Value<'p>, right: &Value<'p>) -> Run<'p, bool> {
        if is_same(left, right) {
            return Ok(true);
        }
        let differ = std::mem::discriminant(left) != std::mem::discriminant(right)
            || has_identity(left)
            || !self.same_or_equal(left, right)?;
        match differ {
            true => Ok(false),
            false => self.gap("`is` on equal values depends on where Python keeps them; use =="),
        }
    }

    /// Compares as collections compare their items.
    pub(super) fn same_or_equal(&mut self, left: &Value<'p>, right: &Value<'p>) -> Run<'p, bool> {
        if is_nan(left) && is_nan(right) {
            return self.unsupported("looking for a NaN");
        }
        self.spend(1)?;
        Ok(is_same(left, right) || self.holds_for(CmpOp::Eq, left, right)?)
    }

    /// None if neither operand has a method that knows the other.
    fn compare_objects(
        &mut self,
        op: CmpOp,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Run<'p, Option<Value<'p>>> {
        let mut sides = [(op, left, right), (method_of(op).1, right, left)];
        if let (Value::Object(a), Value::Object(b)) = (left, right)
            && b.class.is(&a.class)
            && !Rc::ptr_eq(&a.class, &b.class)
        {
            sides.reverse();
        }
        for (op, of, other) in sides {
            let other = std::slice::from_ref(other);
            let (result, is_inverted) = match self.call_special(of, method_of(op).0, other)? {
                None if op == CmpOp::NotEq => (self.call_special(of, "__eq__", other)?, true),
                result => (result, false),
            };
            match result {
                None | Some(Value::Marker(Marker::NotImplemented)) => {}
                Some(result) if is_inverted => return Ok(Some(Value::Bool(!self.truth(&result)?))),
                result => return Ok(result),
            }
        }
        Ok(None)
    }

    /// `==`, after the methods of objects have been asked.
    fn equal(&mut self, left: &Value<'p>, right: &Value<'p>) -> Run<'p, bool> {
        if let Some(order) = self.order_of_scalars(left, right)? {
            return Ok(order == Some(Ordering::Equal));
        }
        match (left, right) {
            (Value::Tuple(_), Value::Tuple(_)) | (Value::List(_), Value::List(_)) => {
                Ok(self.len(left)? == self.len(right)? && self.difference(left, right)?.is_none())
            }
            (Value::Dict(a), Value::Dict(b)) | (Value::Set(a), Value::Set(b)) => {
                Ok(a.len() == b.len() && self.is_part(a, b)?)
            }
            (Value::View(..), Value::View(..) | Value::Set(_))
            | (Value::Set(_), Value::View(..)) => {
                self.unsupported("comparing the keys, values or items of a dict")
            }
            _ if is_same(left, right) => Ok(true),
            _ if has_identity(left) || left.native_type() != right.native_type() => Ok(false),
            _ => self.unsupported(format!("== on two of type {}", left.type_name())),
        }
    }

    /// Orders two numbers, texts or bytes; None for all else.
    fn order_of_scalars(
        &mut self,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Run<'p, Option<Option<Ordering>>> {
        let (a, b) = match (left, right) {
            (Value::Str(a), Value::Str(b)) => (a.as_bytes(), b.as_bytes()),
            (Value::Bytes(a), Value::Bytes(b)) => (&**a, &**b),
            _ => return Ok(numbers::order(left, right)),
        };
        self.spend_on_text(a.len().min(b.len()))?;
        Ok(Some(Some(a.cmp(b))))
    }

    /// Finds the first items that differ in two lists or tuples.
    fn difference(
        &mut self,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Run<'p, Option<(Value<'p>, Value<'p>)>> {
        for (a, b) in self.items(left)?.into_iter().zip(self.items(right)?) {
            if !self.same_or_equal(&a, &b)? {
                return Ok(Some((a, b)));
            }
        }
        Ok(None)
    }

    /// Whether each entry of `part` is in `whole`.
    fn is_part(&mut self, part: &Table<'p>, whole: &Table<'p>) -> Run<'p, bool> {
        self.spend(part.len())?;
        for (key, value) in part.pairs() {
            match self.get(whole, &key)? {
                Some(other) if self.same_or_equal(&value, &other)? => {}
                _ => return Ok(false),
            }
        }
        Ok(true)
    }

    /// `<`, `<=`, `>` and `>=`
    fn order(&mut self, op: CmpOp, left: &Value<'p>, right: &Value<'p>) -> Run<'p> {
        let order = match (left, right) {
            _ if let Some(order) = self.order_of_scalars(left, right)? => order,
            (Value::Tuple(_), Value::Tuple(_)) | (Value::List(_), Value::List(_)) => {
                match self.difference(left, right)? {
                    Some((a, b)) => return self.nested(|run| run.compare(op, &a, &b)),
                    None => Some(self.len(left)?.cmp(&self.len(right)?)),
                }
            }
            (Value::Set(a), Value::Set(b)) => {
                let (smaller, larger) = if a.len() <= b.len() { (a, b) } else { (b, a) };
                self.is_part(smaller, larger)?.then(|| a.len().cmp(&b.len()))
            }
            _ => {
                let (op, a, b) = (op.as_str(), left.type_name(), right.type_name());
                let why = format!("'{op}' not supported between instances of '{a}' and '{b}'");
                return self.mismatch(&format!("{op} on"), &[left, right], why);
            }
        };
        Ok(Value::Bool(satisfies(op, order)))
    }

    /// `one in all`
    fn contains(&mut self, all: &Value<'p>, one: &Value<'p>) -> Run<'p, bool> {
        match (all, one) {
            (Value::Str(_), Value::Str(_)) | (Value::Bytes(_), Value::Bytes(_)) => {
                let at = self.method(all, "find", vec![one.clone()], vec![])?;
                Ok(at.as_int() != Some(-1))
            }
            (Value::Bytes(_), Value::Int(0..=255)) | (Value::Tuple(_) | Value::List(_), _) => {
                self.search(all, one)
            }
            (Value::Set(table), Value::Set(item)) if item.is_frozen => {
                Ok(self.get(table, one)?.is_some())
            }
            (Value::Bytes(_), Value::Int(_) | Value::Bool(_)) | (Value::Set(_), Value::Set(_)) => {
                self.unsupported("this use of `in`")
            }
            (Value::Str(_), _) if let Some(one) = one.mixed_in() => self.contains(all, &one),
            (Value::Str(_), _) => {
                let why = format!(
                    "'in <string>' requires string as left operand, not {}",
                    one.type_name()
                );
                self.fail("TypeError", why)
            }
            (Value::Bytes(_), _) => {
                let why = format!("a bytes-like object is required, not '{}'", one.type_name());
                self.mismatch("`in` on", &[one, all], why)
            }
            (Value::Dict(table) | Value::Set(table) | Value::View(View::Keys, table), _) => {
                Ok(self.get(table, one)?.is_some())
            }
            (Value::None | Value::Bool(_) | Value::Int(_) | Value::Float(_), _) => self.fail(
                "TypeError",
                format!("argument of type '{}' is not iterable", all.type_name()),
            ),
            _ => match self.special(all, "__contains__")? {
                Some(method) => {
                    let found = self.call(&method, vec![one.clone()], vec![])?;
                    self.truth(&found)
                }
                None if let Some(all) = all.mixed_in() => self.contains(&all, one),
                None => self.search(all, one),
            },
        }
    }

    fn search(&mut self, all: &Value<'p>, one: &Value<'p>) -> Run<'p, bool> {
        let iterator = self.iterate(all)?;
        self.hold(&iterator);
        while let Some(item) = self.next(&iterator)? {
            if self.same_or_equal(&item, one)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Sorts items by their keys. Equal ones stay in their order.
    pub(super) fn sort(
        &mut self,
        items: Vec<Value<'p>>,
        key: &Value<'p>,
        reverse: bool,
    ) -> Run<'p, Vec<Value<'p>>> {
        let mut keyed = Vec::new();
        for item in items {
            let by = match key {
                Value::None => item.clone(),
                key => self.call_unasked(key, vec![item.clone()])?,
            };
            // They have no total order, so the result depends on the algorithm.
            if is_nan(&by) || matches!(by, Value::Set(_)) {
                return self.unsupported("sorting sets or NaN");
            }
            keyed.push((by, item));
        }
        // An insertion sort: the library's may panic if the program's `__lt__` contradicts itself.
        let mut sorted: Vec<(Value<'p>, Value<'p>)> = Vec::new();
        for (by, item) in keyed {
            let (mut low, mut high) = (0, sorted.len());
            while low < high {
                let middle = low.midpoint(high);
                let (a, b) =
                    if reverse { (&sorted[middle].0, &by) } else { (&by, &sorted[middle].0) };
                if self.holds_for(CmpOp::Lt, a, b)? { high = middle } else { low = middle + 1 }
            }
            self.spend((sorted.len() - low) / 16)?;
            sorted.insert(low, (by, item));
        }
        Ok(sorted.into_iter().map(|(_, item)| item).collect())
    }
}
