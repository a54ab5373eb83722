//! The methods of lists, tuples, dicts and sets. Each returns None if it has no case for its arguments.

use std::rc::Rc;

use ruff_python_ast::{CmpOp, Operator};

use crate::calls::Named;
use crate::subscripts::index;
use crate::table::Table;
use crate::value::{List, Value, View};
use crate::{Interpreter, Run};

/// Items that are moved aside in one step.
const MOVES_OF_A_STEP: usize = 32;

impl<'p> Interpreter<'p> {
    #[inline(never)]
    pub(super) fn method_of_list(
        &mut self,
        of: &Value<'p>,
        list: &List<'p>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        let len = list.borrow().len();
        if !matches!((name, arguments), ("append" | "extend", _) | ("pop", [])) {
            self.spend(len / MOVES_OF_A_STEP)?;
        }
        match (name, arguments) {
            ("append", [one]) => list.borrow_mut().push(one.clone()),
            ("extend", [more @ (Value::Cursor(_) | Value::Generator(_))]) => {
                // One by one: they may depend on the list.
                while let Some(item) = self.next_of_loop(more)? {
                    list.borrow_mut().push(item);
                }
            }
            ("extend", [more]) => {
                let more = self.items(more)?;
                list.borrow_mut().extend(more);
            }
            ("insert", [Value::Int(at), one]) if i64::try_from(*at).is_ok() => {
                let at = if *at < 0 { at + len as i128 } else { *at };
                list.borrow_mut().insert(at.clamp(0, len as i128) as usize, one.clone());
            }
            ("pop", []) if len == 0 => return self.fail("IndexError", "pop from empty list"),
            ("pop", []) => return Ok(list.borrow_mut().pop()),
            ("pop", [Value::Int(at)]) if i64::try_from(*at).is_ok() => {
                let Some(at) = index(*at, len) else {
                    return self.fail("IndexError", "pop index out of range");
                };
                return Ok(Some(list.borrow_mut().remove(at)));
            }
            ("remove", [one]) => match self.positions(of, one, 1)?.first() {
                Some(at) if list.borrow().len() == len => _ = list.borrow_mut().remove(*at),
                Some(_) => return Ok(None),
                None => return self.fail("ValueError", "list.remove(x): x not in list"),
            },
            ("clear", []) => list.borrow_mut().clear(),
            ("reverse", []) => list.borrow_mut().reverse(),
            ("copy", []) => return self.items(of).and_then(|items| self.list(items)).map(Some),
            _ => return self.method_of_sequence(of, name, arguments),
        }
        Ok(Some(Value::None))
    }

    pub(super) fn method_of_sequence(
        &mut self,
        of: &Value<'p>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        Ok(match (name, arguments) {
            ("count", [one]) => Some(Value::count(self.positions(of, one, usize::MAX)?.len())),
            ("index", [one]) => match self.positions(of, one, 1)?.first() {
                Some(at) => Some(Value::count(*at)),
                None => return self.fail("ValueError", format!("x is not in {}", of.type_name())),
            },
            _ => None,
        })
    }

    /// Finds the first places where an item is.
    fn positions(&mut self, all: &Value<'p>, one: &Value<'p>, most: usize) -> Run<'p, Vec<usize>> {
        let mut found = Vec::new();
        for (at, item) in self.items(all)?.iter().enumerate() {
            if found.len() < most && self.same_or_equal(item, one)? {
                found.push(at);
            }
        }
        Ok(found)
    }

    #[inline(never)]
    pub(super) fn sort_list(&mut self, list: &List<'p>, named: Named<'p>) -> Run<'p> {
        let (mut key, mut reverse) = (Value::None, false);
        for (name, value) in named {
            match (&*name, value) {
                ("key", value) => key = value,
                ("reverse", Value::Bool(yes)) => reverse = yes,
                _ => return self.unsupported(format!("sorting with this argument {name}")),
            }
        }
        let items = self.items(&Value::List(Rc::clone(list)))?;
        list.replace(self.sort(items, &key, reverse)?);
        Ok(Value::None)
    }

    #[inline(never)]
    pub(super) fn method_of_dict(
        &mut self,
        table: &Rc<Table<'p>>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        let otherwise = arguments.get(1).cloned();
        Ok(Some(match (name, arguments) {
            ("get", [key] | [key, _]) => self.get(table, key)?.or(otherwise).unwrap_or(Value::None),
            ("pop", [key] | [key, _]) => {
                // An empty dict does not ask for the key's hash.
                let removed = if table.len() == 0 { None } else { self.remove(table, key)? };
                match removed.or(otherwise) {
                    Some(value) => value,
                    None => return self.fail_with("KeyError", vec![key.clone()]),
                }
            }
            ("setdefault", [key] | [key, _]) => {
                let value = self.get(table, key)?.or(otherwise).unwrap_or(Value::None);
                self.insert(table, key.clone(), value.clone())?;
                value
            }
            ("keys", []) => Value::View(View::Keys, Rc::clone(table)),
            ("values", []) => Value::View(View::Values, Rc::clone(table)),
            ("items", []) => Value::View(View::Items, Rc::clone(table)),
            ("copy", []) => self.dict(table.pairs())?,
            ("clear", []) => {
                self.check_change(table)?;
                table.clear();
                Value::None
            }
            _ => return Ok(None),
        }))
    }

    /// `dict.update(more, **named)`
    pub(super) fn update(
        &mut self,
        table: &Table<'p>,
        more: Option<&Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        match more {
            None => {}
            Some(Value::Dict(more)) => {
                more.pairs()
                    .into_iter()
                    .try_for_each(|(key, value)| self.insert(table, key, value))?;
            }
            Some(more @ Value::Object(_)) => {
                return self.unsupported(format!("a dict from a {}", more.type_name()));
            }
            Some(pairs) => {
                for pair in self.items(pairs)? {
                    let is_plain = matches!(pair, Value::Tuple(_) | Value::List(_));
                    let parts = if is_plain { self.items(&pair)? } else { Vec::new() };
                    let Ok([key, value]) = <[Value; 2]>::try_from(parts) else {
                        return self.unsupported("a dict from items that are no pairs");
                    };
                    self.insert(table, key, value)?;
                }
            }
        }
        named
            .into_iter()
            .try_for_each(|(name, value)| self.insert(table, Value::Str(name), value))?;
        Ok(Value::None)
    }

    #[inline(never)]
    pub(super) fn method_of_set(
        &mut self,
        table: &Rc<Table<'p>>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        match (name, arguments) {
            ("add", [one]) => self.insert(table, one.clone(), Value::None)?,
            ("discard" | "remove", [Value::Set(item)]) if !item.is_frozen => return Ok(None),
            ("discard" | "remove", [one]) => {
                if self.remove(table, one)?.is_none() && name == "remove" {
                    return self.fail_with("KeyError", vec![one.clone()]);
                }
            }
            ("update", [more]) => {
                let more = self.items_in_any_order(more)?;
                more.into_iter().try_for_each(|one| self.insert(table, one, Value::None))?;
            }
            ("clear", []) => table.clear(),
            ("copy", []) if table.is_frozen => return Ok(Some(Value::Set(Rc::clone(table)))),
            ("copy", []) => {
                return self.combine_sets(Operator::BitOr, table, &Table::default()).map(Some);
            }
            ("union" | "intersection" | "difference" | "issubset" | "issuperset", [other]) => {
                let this = Value::Set(Rc::clone(table));
                let other = self.items_in_any_order(other).and_then(|items| self.set_of(items))?;
                let result = match name {
                    "union" => self.binary(Operator::BitOr, &this, &other),
                    "intersection" => self.binary(Operator::BitAnd, &this, &other),
                    "difference" => self.binary(Operator::Sub, &this, &other),
                    "issuperset" => self.compare(CmpOp::GtE, &this, &other),
                    _ => self.compare(CmpOp::LtE, &this, &other),
                };
                return result.map(Some);
            }
            _ => return Ok(None),
        }
        Ok(Some(Value::None))
    }

    /// `|`, `&`, `-` and `^`
    pub(super) fn combine_sets(
        &mut self,
        op: Operator,
        left: &Table<'p>,
        right: &Table<'p>,
    ) -> Run<'p> {
        let (mut items, is_frozen) = (Vec::new(), left.is_frozen);
        // Of two equal items, such as 1 and 1.0, CPython's `&` keeps that of the smaller set.
        let (left, right) = if op == Operator::BitAnd && right.len() <= left.len() {
            (right, left)
        } else {
            (left, right)
        };
        for (item, _) in left.pairs() {
            let is_shared = self.get(right, &item)?.is_some();
            if op == Operator::BitOr || is_shared == (op == Operator::BitAnd) {
                items.push(item);
            }
        }
        if matches!(op, Operator::BitOr | Operator::BitXor) {
            for (item, _) in right.pairs() {
                if self.get(left, &item)?.is_none() {
                    items.push(item);
                }
            }
        }
        self.new_set(items, is_frozen)
    }
}
