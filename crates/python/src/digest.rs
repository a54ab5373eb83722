//! What decides how a paused program goes on, as one number.
//!
//! Each value is read once, however often it is shared. So a digest takes no longer than it took to make the values.

use std::collections::{HashMap, VecDeque};
use std::rc::Rc;

use xxhash_rust::xxh3::xxh3_128;

use crate::Interpreter;
use crate::classes::Class;
use crate::modules::BUILTINS;
use crate::scopes::Env;
use crate::value::{Function, Value};

/// Tuples inside each other that are told apart by what is in them. Deeper ones count as objects, so that no
/// chain of them overflows the stack.
const DEEPEST: u32 = 20;

/// Longer texts are looked up by their address.
const LONGEST_REPEATED: usize = 64;

const BYTES_OF_A_STEP: usize = 64;

#[derive(Default)]
pub(super) struct Digest<'p> {
    bytes: Vec<u8>,
    /// Objects count in the order in which they are reached, so that their addresses do not matter.
    reached: HashMap<*const (), u64>,
    /// The hashes of tuples and long texts, by their address.
    hashes: HashMap<*const (), u128>,
    /// Objects whose content is still to come.
    rest: VecDeque<Value<'p>>,
    depth: u32,
    /// Those that were replaced by their hash.
    bytes_shared: usize,
}

impl<'p> Digest<'p> {
    /// Returns the state, and about how many steps of a program take as long as finding it.
    pub(super) fn state(mut self, run: &Interpreter<'p>) -> (u128, usize) {
        self.count(run.at.len());
        for (file, range) in &run.at {
            self.place(*file, range.start().into());
            self.number(u32::from(range.end()).into());
        }
        self.values(&run.held);
        self.values(&run.handling);
        self.count(run.scopes.len());
        run.scopes.iter().chain(run.modules.values()).for_each(|env| self.env(env));
        while let Some(object) = self.rest.pop_front() {
            self.content(&object);
        }
        (xxh3_128(&self.bytes), (self.bytes.len() + self.bytes_shared) / BYTES_OF_A_STEP)
    }

    fn number(&mut self, number: u64) {
        self.bytes.extend(number.to_le_bytes());
    }

    fn count(&mut self, count: usize) {
        self.number(count as u64);
    }

    fn place(&mut self, file: u8, offset: u32) {
        self.number(u64::from(file) << 32 | u64::from(offset));
    }

    pub(super) fn text(&mut self, text: &[u8]) {
        self.count(text.len());
        self.bytes.extend(text);
    }

    pub(super) fn values(&mut self, values: &[Value<'p>]) {
        self.count(values.len());
        values.iter().for_each(|value| self.value(value));
    }

    /// Notes the hash of something that cannot change, and writes it out only the first time.
    fn shared(&mut self, address: *const (), write: impl FnOnce(&mut Self)) {
        let hash = self.hashes.get(&address).copied().unwrap_or_else(|| {
            let start = self.bytes.len();
            write(self);
            let hash = xxh3_128(&self.bytes[start..]);
            self.bytes_shared += self.bytes.len() - start;
            self.bytes.truncate(start);
            self.hashes.insert(address, hash);
            hash
        });
        self.bytes.extend(hash.to_le_bytes());
    }

    fn shared_text(&mut self, text: &[u8]) {
        if text.len() <= LONGEST_REPEATED {
            return self.text(text);
        }
        self.count(text.len());
        self.shared(text.as_ptr().cast(), |digest| digest.text(text));
    }

    /// Notes which object it is. Its content comes later, if it is reached for the first time.
    fn object<T: ?Sized>(&mut self, object: &Rc<T>, value: impl FnOnce(Rc<T>) -> Value<'p>) {
        let next = self.reached.len() as u64;
        let number = *self.reached.entry(Rc::as_ptr(object).cast()).or_insert(next);
        self.number(number);
        if number == next {
            self.rest.push_back(value(Rc::clone(object)));
        }
    }

    fn variables(&mut self, variables: &[(impl AsRef<str>, Value<'p>)]) {
        self.count(variables.len());
        for (name, value) in variables {
            self.text(name.as_ref().as_bytes());
            self.value(value);
        }
    }

    fn env(&mut self, env: &Env<'p>) {
        self.object(env, Value::Module);
    }

    fn function(&mut self, function: &Rc<Function<'p>>) {
        self.object(function, Value::Function);
    }

    fn class(&mut self, class: &Rc<Class<'p>>) {
        self.place(class.file, class.offset);
        if class.file != BUILTINS {
            self.object(class, Value::Class);
        }
    }

    /// Writes what is inside an object.
    fn content(&mut self, object: &Value<'p>) {
        match object {
            Value::Tuple(items) => self.values(items),
            Value::List(items) => self.values(&items.borrow()),
            Value::Dict(table) => {
                self.bytes.push(table.is_copy.get().into());
                self.count(table.len());
                for (key, value) in table.pairs() {
                    self.value(&key);
                    self.value(&value);
                }
            }
            Value::Function(function) => {
                self.place(function.env.file, function.offset);
                self.values(&function.defaults);
                self.variables(&function.attributes.all());
                self.env(&function.env);
            }
            Value::Class(class) => {
                self.variables(&class.attributes.all());
                self.count(class.ancestors.len());
                class.ancestors.iter().for_each(|ancestor| self.class(ancestor));
            }
            Value::Object(object) => {
                self.class(&object.class);
                self.number(object.line.get().into());
                self.variables(&object.attributes.all());
            }
            // Any scope. The builtins, which have none around them, never change.
            Value::Module(env) => {
                self.bytes.extend([env.file, env.parent.is_some().into()]);
                if let Some(parent) = &env.parent {
                    let mut variables = env.variables.all();
                    variables.sort_unstable_by(|a, b| a.0.cmp(&b.0));
                    self.variables(&variables);
                    self.env(parent);
                }
            }
            Value::Cursor(cursor) => {
                self.value(&cursor.of);
                self.number(cursor.at.get());
                self.count(cursor.len);
                self.bytes.push(cursor.is_stale().into());
            }
            Value::Generator(generator) => {
                self.place(generator.env.file, generator.offset);
                self.bytes.push(generator.state.get() as u8);
                self.values(&generator.path.borrow());
                self.env(&generator.env);
            }
            _ => {}
        }
    }

    fn value(&mut self, value: &Value<'p>) {
        self.bytes.extend(value.native_type().as_bytes());
        self.bytes.push(0);
        match value {
            Value::None => {}
            Value::Bool(yes) => self.bytes.push((*yes).into()),
            Value::Int(number) => self.bytes.extend(number.to_le_bytes()),
            Value::Long(number) => self.bytes.extend(number.to_string().bytes().chain([0])),
            Value::Float(number) => self.number(number.to_bits()),
            Value::Str(text) => self.shared_text(text.as_bytes()),
            Value::Bytes(bytes) => self.shared_text(bytes),
            Value::Tuple(items) if self.depth < DEEPEST => {
                self.depth += 1;
                self.shared(Rc::as_ptr(items).cast(), |digest| digest.values(items));
                self.depth -= 1;
            }
            Value::Tuple(items) => self.object(items, Value::Tuple),
            Value::List(items) => self.object(items, Value::List),
            Value::Set(table) | Value::Dict(table) | Value::View(_, table) => {
                self.object(table, Value::Dict);
            }
            Value::Range(range) => {
                self.values(&[range.start, range.stop, range.step].map(Value::Int))
            }
            Value::Function(it) | Value::StaticMethod(it) | Value::ClassMethod(it) => {
                self.function(it);
            }
            Value::Method(method) => {
                self.value(&method.0);
                self.function(&method.1);
            }
            Value::Native(name) => self.text(name.as_bytes()),
            Value::NativeMethod(method) => {
                self.text(method.1.as_bytes());
                self.value(&method.0);
            }
            Value::Property(getter, setter) => {
                self.function(getter);
                self.value(&setter.clone().map_or(Value::None, Value::Function));
            }
            Value::Class(class) => self.class(class),
            Value::Object(object) => self.object(object, Value::Object),
            Value::Super(of) => {
                self.class(&of.0);
                self.value(&of.1);
            }
            Value::Module(env) => self.env(env),
            Value::Cursor(cursor) => self.object(cursor, Value::Cursor),
            Value::Generator(generator) | Value::Coroutine(generator) => {
                self.object(generator, Value::Generator)
            }
            Value::Marker(marker) => self.bytes.push(*marker as u8),
        }
    }
}
