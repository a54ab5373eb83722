//! The entries of dicts and sets.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use xxhash_rust::xxh3::xxh3_64;

use crate::value::Value;
use crate::{Interpreter, Run};

/// Hashes that are compared in one step.
const HASHES_OF_A_STEP: usize = 32;

/// Keys and values in the order of insertion. They are few: to look through their hashes is fast enough.
#[derive(Default)]
pub(super) struct Table<'p> {
    entries: RefCell<Vec<Entry<'p>>>,
    /// How often a key has come or gone.
    version: Cell<u64>,
    /// Whether it stands in for `__dict__`, so that a change would be lost.
    pub is_copy: Cell<bool>,
    /// Whether it is a `frozenset`, which has no methods that change it.
    pub is_frozen: bool,
}

struct Entry<'p> {
    hash: i64,
    key: Value<'p>,
    value: Value<'p>,
}

pub(super) type Pair<'p> = (Value<'p>, Value<'p>);

impl<'p> Table<'p> {
    pub(super) fn len(&self) -> usize {
        self.entries.borrow().len()
    }

    pub(super) fn version(&self) -> u64 {
        self.version.get()
    }

    pub(super) fn pair(&self, at: usize) -> Option<Pair<'p>> {
        self.entries.borrow().get(at).map(|entry| (entry.key.clone(), entry.value.clone()))
    }

    pub(super) fn pairs(&self) -> Vec<Pair<'p>> {
        (0..self.len()).filter_map(|at| self.pair(at)).collect()
    }

    pub(super) fn clear(&self) {
        self.version.update(|version| version + 1);
        self.entries.take();
    }
}

impl<'p> Interpreter<'p> {
    pub(super) fn dict(&mut self, pairs: Vec<Pair<'p>>) -> Run<'p> {
        let table = Rc::new(Table::default());
        let dict = self.keep(0, Value::Dict(Rc::clone(&table)))?;
        pairs.into_iter().try_for_each(|(key, value)| self.insert(&table, key, value))?;
        Ok(dict)
    }

    pub(super) fn set_of(&mut self, items: Vec<Value<'p>>) -> Run<'p> {
        self.new_set(items, false)
    }

    pub(super) fn new_set(&mut self, items: Vec<Value<'p>>, is_frozen: bool) -> Run<'p> {
        let table = Rc::new(Table { is_frozen, ..Table::default() });
        let set = self.keep(0, Value::Set(Rc::clone(&table)))?;
        items.into_iter().try_for_each(|item| self.insert(&table, item, Value::None))?;
        Ok(set)
    }

    pub(super) fn get(&mut self, table: &Table<'p>, key: &Value<'p>) -> Run<'p, Option<Value<'p>>> {
        let (_, at) = self.position(table, key)?;
        Ok(at.and_then(|at| table.pair(at)).map(|(_, value)| value))
    }

    pub(super) fn insert(
        &mut self,
        table: &Table<'p>,
        key: Value<'p>,
        value: Value<'p>,
    ) -> Run<'p, ()> {
        self.check_change(table)?;
        match self.position(table, &key)? {
            (_, Some(at)) => table.entries.borrow_mut()[at].value = value,
            (hash, None) => {
                table.version.update(|version| version + 1);
                table.entries.borrow_mut().push(Entry { hash, key, value });
            }
        }
        self.spend(2)
    }

    pub(super) fn remove(
        &mut self,
        table: &Table<'p>,
        key: &Value<'p>,
    ) -> Run<'p, Option<Value<'p>>> {
        self.check_change(table)?;
        let (_, Some(at)) = self.position(table, key)? else { return Ok(None) };
        self.spend((table.len() - at) / 8)?;
        table.version.update(|version| version + 1);
        Ok(Some(table.entries.borrow_mut().remove(at).value))
    }

    pub(super) fn check_change(&self, table: &Table<'p>) -> Run<'p, ()> {
        if table.is_copy.get() { self.unsupported("changing __dict__") } else { Ok(()) }
    }

    /// Returns the hash of a key, and where the key is.
    fn position(&mut self, table: &Table<'p>, key: &Value<'p>) -> Run<'p, (i64, Option<usize>)> {
        let hash = self.hash(key)?;
        self.spend(1 + table.len() / HASHES_OF_A_STEP)?;
        let (version, mut from) = (table.version(), 0);
        loop {
            let next = table.entries.borrow()[from..].iter().position(|entry| entry.hash == hash);
            let Some(at) = next.map(|next| from + next) else { return Ok((hash, None)) };
            let known = table.entries.borrow()[at].key.clone();
            let is_equal = self.same_or_equal(&known, key)?;
            if table.version() != version {
                return self.unsupported("an __eq__ that changes the dict or set");
            }
            if is_equal {
                return Ok((hash, Some(at)));
            }
            from = at + 1;
        }
    }

    /// Computes a number that equal values share. It is not CPython's, and the program must not see it.
    pub(super) fn hash(&mut self, value: &Value<'p>) -> Run<'p, i64> {
        let of_text = |run: &mut Self, text: &[u8]| {
            run.spend_on_text(text.len())?;
            Ok(xxh3_64(text) as i64)
        };
        match value {
            Value::Bool(yes) => Ok((*yes).into()),
            Value::Int(number) => Ok(*number as i64),
            Value::Float(number) => Ok(*number as i128 as i64),
            Value::Str(text) => of_text(self, text.as_bytes()),
            Value::Bytes(bytes) => of_text(self, bytes),
            Value::Tuple(items) => items.iter().try_fold(0i64, |hash, item| {
                Ok(hash.wrapping_mul(1_000_003).wrapping_add(self.nested(|run| run.hash(item))?))
            }),
            Value::Set(table) if table.is_frozen => {
                self.spend(table.len() / HASHES_OF_A_STEP)?;
                Ok(table.entries.borrow().iter().fold(0, |hash, entry| hash ^ entry.hash))
            }
            Value::Object(object) => match object.class.find("__hash__") {
                None => value.mixed_in().map_or(Ok(0), |plain| self.hash(&plain)),
                Some(Value::None) => self.unhashable(value),
                Some(_) => {
                    self.hashing += 1;
                    let hash = self.call_special(value, "__hash__", &[]);
                    self.hashing -= 1;
                    match hash?.and_then(|hash| hash.plain().as_int()) {
                        Some(hash) => Ok(hash as i64),
                        None => self.fail("TypeError", "__hash__ method should return an integer"),
                    }
                }
            },
            Value::None | Value::Class(_) | Value::Function(_) | Value::Native(_) => Ok(0),
            Value::Generator(_) => Ok(0),
            _ => self.unhashable(value),
        }
    }

    fn unhashable(&mut self, value: &Value<'p>) -> Run<'p, i64> {
        let why = format!("unhashable type: '{}'", value.type_name());
        self.mismatch("a key of type", &[value], why)
    }
}
