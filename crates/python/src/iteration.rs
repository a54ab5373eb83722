//! Goes through collections, ranges and comprehensions.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use ruff_python_ast::{Comprehension, Expr};

use crate::scopes::{Env, Kind, Scope};
use crate::value::{List, Value, View};
use crate::{Interpreter, Run, Stop};

/// The result of `range()`. Its numbers fit 63 bits.
pub(super) struct Range {
    pub start: i128,
    pub stop: i128,
    pub step: i128,
}

impl Range {
    pub(super) fn len(&self) -> i128 {
        ((self.stop - self.start + self.step - self.step.signum()) / self.step).max(0)
    }

    pub(super) fn get(&self, at: i128) -> Option<i128> {
        (0..self.len()).contains(&at).then(|| self.start + at * self.step)
    }
}

/// An iterator over a collection, which sees what is changed meanwhile.
pub(super) struct Cursor<'p> {
    pub of: Value<'p>,
    /// In a text, this counts bytes.
    pub at: Cell<u64>,
    /// Those of a dict or set at the start.
    pub len: usize,
    version: u64,
}

/// Where a [`Cursor`] stays once it has ended, even if its list grows.
const ENDED: u64 = u64::MAX;

impl Cursor<'_> {
    /// Whether keys have come or gone since the start.
    pub(super) fn is_stale(&self) -> bool {
        matches!(&self.of, Value::View(_, table) if table.version() != self.version)
    }
}

impl<'p> Interpreter<'p> {
    /// `iter(of)`
    pub(super) fn iterate(&mut self, of: &Value<'p>) -> Run<'p> {
        let (len, version) = match of {
            Value::Cursor(_) | Value::Generator(_) => return Ok(of.clone()),
            Value::Set(table) if table.len() > 1 => {
                return self.gap(match table.pair(0) {
                    Some((Value::Class(_), _)) => {
                        "the order of a set differs between processes; write these classes as a tuple"
                    }
                    _ => "the order of a set differs between processes; use sorted()",
                });
            }
            Value::Set(table) | Value::Dict(table) => {
                return self.iterate(&Value::View(View::Keys, Rc::clone(table)));
            }
            Value::View(_, table) => (table.len(), table.version()),
            Value::Str(_) | Value::Bytes(_) | Value::Tuple(_) | Value::List(_) => (0, 0),
            Value::Range(_) => (0, 0),
            _ => return self.iterate_object(of),
        };
        let cursor = Cursor { of: of.clone(), at: Cell::new(0), len, version };
        self.keep(0, Value::Cursor(Rc::new(cursor)))
    }

    fn iterate_object(&mut self, of: &Value<'p>) -> Run<'p> {
        let Some(method) = self.special(of, "__iter__")? else {
            if self.special(of, "__getitem__")?.is_some() {
                return self.unsupported("a loop over an object without __iter__");
            }
            let why = format!("'{}' object is not iterable", of.type_name());
            return self.mismatch("a loop over", &[of], why);
        };
        let iterator = self.call(&method, vec![], vec![])?;
        match &iterator {
            Value::Cursor(_) | Value::Generator(_) => Ok(iterator),
            Value::Object(object) if object.class.find("__next__").is_some() => Ok(iterator),
            _ => self.unsupported("an __iter__ that returns no iterator"),
        }
    }

    /// Takes the next item for a user who goes on to the end, or else calls [`Interpreter::leave_loop`].
    pub(super) fn next_of_loop(&mut self, iterator: &Value<'p>) -> Run<'p, Option<Value<'p>>> {
        self.spend(1)?;
        match iterator {
            Value::Cursor(cursor) => self.next_of_cursor(cursor),
            Value::Generator(generator) => self.resume(generator, None),
            _ => {
                let Some(method) = self.special(iterator, "__next__")? else {
                    let why = format!("'{}' object is not an iterator", iterator.type_name());
                    return self.mismatch("next() of", &[iterator], why);
                };
                match self.call(&method, vec![], vec![]) {
                    Err(Stop::Raise(it)) if self.is_builtin_error(&it, "StopIteration") => Ok(None),
                    item => item.map(Some),
                }
            }
        }
    }

    fn next_of_cursor(&mut self, cursor: &Cursor<'p>) -> Run<'p, Option<Value<'p>>> {
        let at = cursor.at.replace(ENDED);
        let (index, mut width) = (at as usize, 1);
        let item = match &cursor.of {
            _ if at == ENDED => None,
            Value::Str(text) => text[index..].chars().next().map(|letter| {
                width = letter.len_utf8();
                Value::str(&text[index..index + width])
            }),
            Value::Bytes(bytes) => bytes.get(index).map(|byte| Value::Int((*byte).into())),
            Value::Tuple(items) => items.get(index).cloned(),
            Value::List(items) => items.borrow().get(index).cloned(),
            Value::Range(range) => range.get(at.into()).map(Value::Int),
            Value::View(_, table) if table.len() != cursor.len => {
                return self.fail("RuntimeError", "dictionary changed size during iteration");
            }
            _ if cursor.is_stale() => return self.unsupported("replacing keys during a loop"),
            Value::View(view, table) => match (view, table.pair(index)) {
                (_, None) => None,
                (View::Keys, Some((key, _))) => Some(key),
                (View::Values, Some((_, value))) => Some(value),
                (View::Items, Some((key, value))) => Some(self.tuple(vec![key, value])?),
            },
            _ => None,
        };
        if item.is_some() {
            cursor.at.set(at + width as u64);
        }
        Ok(item)
    }

    /// Collects all that a loop would go through.
    pub(super) fn items(&mut self, of: &Value<'p>) -> Run<'p, Vec<Value<'p>>> {
        let items = match of {
            Value::List(items) => items.borrow().clone(),
            Value::Tuple(items) => items.to_vec(),
            _ => {
                let (mark, found) = (self.mark(), List::default());
                let iterator = self.iterate(of)?;
                self.hold(&iterator);
                self.hold(&Value::List(Rc::clone(&found)));
                while let Some(item) = self.next_of_loop(&iterator)? {
                    found.borrow_mut().push(item);
                    self.spend(1)?;
                }
                self.reset(mark);
                found.take()
            }
        };
        self.spend(items.len())?;
        Ok(items)
    }

    /// Collects the items for a use in which their order does not show, so that they may be those of a set.
    pub(super) fn items_in_any_order(&mut self, of: &Value<'p>) -> Run<'p, Vec<Value<'p>>> {
        match of {
            Value::Set(table) => self.items(&Value::Dict(Rc::clone(table))),
            _ => self.items(of),
        }
    }

    /// Returns the scope of a comprehension and its first iterator, which is computed outside of it.
    pub(super) fn start_comprehension(
        &mut self,
        clauses: &'p [Comprehension],
        env: &Env<'p>,
    ) -> Run<'p, (Env<'p>, Vec<Value<'p>>)> {
        let Some(first) = clauses.first().filter(|_| clauses.iter().all(|it| !it.is_async)) else {
            return self.unsupported("`async for`");
        };
        let over = self.eval(&first.iter, env)?;
        Ok((Scope::inside(env, Kind::Comprehension), vec![self.iterate(&over)?]))
    }

    /// Moves the variables of `for … in … if …` to their next values, with one iterator for each `for` under way.
    /// Returns false at the end.
    pub(super) fn advance(
        &mut self,
        clauses: &'p [Comprehension],
        iterators: &RefCell<Vec<Value<'p>>>,
        env: &Env<'p>,
    ) -> Run<'p, bool> {
        'turn: loop {
            let Some(iterator) = iterators.borrow().last().cloned() else { return Ok(false) };
            let depth = iterators.borrow().len();
            let Some(item) = self.next(&iterator)? else {
                iterators.borrow_mut().pop();
                continue;
            };
            let clause = &clauses[depth - 1];
            self.assign(&clause.target, &item, env)?;
            for test in &clause.ifs {
                if !self.holds(test, env)? {
                    continue 'turn;
                }
            }
            let Some(inner) = clauses.get(depth) else { return Ok(true) };
            let over = self.eval(&inner.iter, env)?;
            let iterator = self.iterate(&over)?;
            iterators.borrow_mut().push(iterator);
        }
    }

    /// Runs a comprehension, and returns the values of its parts, turn after turn.
    pub(super) fn comprehend(
        &mut self,
        clauses: &'p [Comprehension],
        parts: &[&'p Expr],
        env: &Env<'p>,
    ) -> Run<'p, Vec<Value<'p>>> {
        let (scope, iterators) = self.start_comprehension(clauses, env)?;
        let (iterators, found) = (Rc::new(RefCell::new(iterators)), List::default());
        self.hold(&Value::List(Rc::clone(&iterators)));
        self.hold(&Value::List(Rc::clone(&found)));
        self.scopes.push(Rc::clone(&scope));
        while self.advance(clauses, &iterators, &scope)? {
            for part in parts {
                let value = self.eval(part, &scope)?;
                found.borrow_mut().push(value);
            }
        }
        Ok(found.take())
    }
}
