//! Calls to the outside, and the loop that serves one order after the other.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::python::call::{Call, Data, Ending, Paused, Reply};
use crate::python::digest::Digest;
use crate::python::names::Names;
use crate::python::value::{Scope, Value};
use crate::python::{Interpreter, Program, Run, Stop, modules};

/// What the program calls when it has nothing to do.
const NEXT_ORDER: &str = "order";

/// Letters of a variable's value.
const LONGEST_SHOWN: usize = 40;

impl Data {
    /// Lists inside lists do not leave the program: nobody asks for them, and they could be endless.
    fn of(value: &Value) -> Data {
        match value {
            Value::Tuple(items) => Data::List(items.iter().map(Data::flat).collect()),
            Value::List(items) => Data::List(items.borrow().iter().map(Data::flat).collect()),
            value => Data::flat(value),
        }
    }

    fn flat(value: &Value) -> Data {
        match value {
            Value::None => Data::None,
            Value::Bool(yes) => Data::Bool(*yes),
            Value::Int(number) => Data::Int(*number),
            Value::Float(number) => Data::float(*number),
            Value::Str(text) => Data::Str(text.to_string()),
            Value::Bytes(bytes) => Data::Bytes(bytes.to_vec()),
            other => Data::Str(format!("<{}>", other.type_name())),
        }
    }

    fn value<'p>(&self) -> Value<'p> {
        match self {
            Data::None => Value::None,
            Data::Bool(yes) => Value::Bool(*yes),
            Data::Int(number) => Value::Int(*number),
            Data::Float(bits) => Value::Float(f64::from_bits(*bits)),
            Data::Str(text) => Value::str(text),
            Data::Bytes(bytes) => Value::Bytes(bytes.as_slice().into()),
            Data::List(items) => Value::list(items.iter().map(Data::value).collect()),
        }
    }
}

impl<'p> Interpreter<'p> {
    pub(super) fn new(program: &'p Program, replies: &'p [Reply]) -> Interpreter<'p> {
        Interpreter {
            program,
            replies,
            at: Vec::new(),
            held: Vec::new(),
            scopes: Vec::new(),
            consumers: Vec::new(),
            handling: Vec::new(),
            builtins: Scope::new(None, modules::BUILTINS, Names::default()),
            modules: BTreeMap::new(),
            closures: Vec::new(),
            kept: Vec::new(),
            printing: Vec::new(),
            steps: 0,
            steps_of_all: 0,
            turns: 0,
            unasked: 0,
            printed: String::new(),
            coverage: Default::default(),
            paused: None,
        }
    }

    /// Loads the program with its first order, and works on one order after the other.
    pub(super) fn serve(&mut self) -> Paused {
        let mut ended = None;
        let died = self.work(&mut ended).is_ok();
        let waits = self.paused.take().filter(|_| !died);
        let printed = std::mem::take(&mut self.printed);
        match waits {
            Some(paused) => Paused { ended, printed, ..paused },
            None => Paused { call: None, line: 0, state: 0, ended, variables: vec![], printed },
        }
    }

    /// Ends well only if the program cannot be loaded.
    fn work(&mut self, ended: &mut Option<Ending>) -> Run<'p, ()> {
        self.load_builtins()?;
        let mut order = self.host(NEXT_ORDER, &[])?;
        let module = Scope::of_module(&self.builtins, 0);
        module.set("__name__", Value::str("worker"));
        self.scopes.push(Rc::clone(&module));
        self.closures.push(Rc::clone(&module));
        let program = self.program;
        let loaded = match &program.body {
            Ok(body) => {
                self.coverage.has_loaded = true;
                self.block(body, &module)
            }
            Err(error) => {
                let why = format!("SyntaxError: {}", error.why);
                *ended = Some(Ending::Raised { error: why, line: error.line });
                return Ok(());
            }
        };
        if let Err(stop) = loaded {
            *ended = Some(self.ending(Err(stop))?);
            return Ok(());
        }
        loop {
            *ended = None;
            let mark = self.mark();
            let pay = module.variables.borrow().get("pay").cloned();
            let result = match pay {
                Some(pay) => self.call(&pay, vec![order], vec![]),
                None => self.fail("NameError", "define a function pay(order)"),
            };
            *ended = Some(self.ending(result)?);
            self.reset(mark);
            order = self.host(NEXT_ORDER, &[])?;
        }
    }

    /// Fails only if there is no end yet.
    fn ending(&mut self, result: Run<'p>) -> Run<'p, Ending> {
        match result {
            Ok(value) => Ok(Ending::Returned(Data::of(&value))),
            Err(Stop::Raise(error)) => {
                let line = self.line_of(&error);
                let name = error.type_name();
                let error = match self.text(&error) {
                    Ok(text) if !text.is_empty() => format!("{name}: {text}"),
                    _ => name.to_string(),
                };
                Ok(Ending::Raised { error, line })
            }
            Err(Stop::Endless { line, limit }) => Ok(Ending::Raised { error: limit.error(), line }),
            Err(Stop::Pause) => Err(Stop::Pause),
            Err(_) => {
                let error = "SyntaxError: 'return' outside function, or 'break' outside loop";
                Ok(Ending::Raised { error: error.into(), line: 0 })
            }
        }
    }

    /// Those of the innermost function of the program, and of its `self`. The program's own `__repr__` is not asked.
    fn variables(&mut self) -> Vec<(String, String)> {
        let mut scopes = self.scopes.iter().rev();
        let Some(scope) = scopes.find(|scope| scope.file == 0 && !scope.is_module()) else {
            return Vec::new();
        };
        let mut found: Vec<(String, Value<'p>)> = Vec::new();
        for (name, value) in &*scope.variables.borrow() {
            match value {
                Value::Object(object) if &**name == "self" => {
                    let attributes = object.attributes.borrow();
                    found.extend(
                        attributes.iter().map(|(name, it)| (format!("self.{name}"), it.clone())),
                    );
                }
                value if !name.starts_with("__") => found.push((name.to_string(), value.clone())),
                _ => {}
            }
        }
        found.into_iter().filter_map(|(name, value)| Some((name, self.brief(&value)?))).collect()
    }

    /// None for what is the same in every run, such as functions.
    fn brief(&mut self, value: &Value<'p>) -> Option<String> {
        let count = |count: usize| Some(format!("{} of {count}", value.type_name()));
        match value {
            Value::None
            | Value::Bool(_)
            | Value::Int(_)
            | Value::Float(_)
            | Value::Str(_)
            | Value::Bytes(_) => {
                let text = self.repr(value).ok()?;
                let long = text.chars().count() > LONGEST_SHOWN;
                let short = || text.chars().take(LONGEST_SHOWN - 1).chain(['…']).collect();
                Some(if long { short() } else { text })
            }
            Value::Tuple(items) => count(items.len()),
            Value::List(items) | Value::Set(items) => count(items.borrow().len()),
            Value::Dict(items) => count(items.borrow().len()),
            // Such as a UUID: modules of this crate have an honest `__str__`.
            Value::Object(object)
                if object.class.file != 0 && object.class.find("__str__").is_some() =>
            {
                self.text(value).ok()
            }
            _ => None,
        }
    }

    /// Calls the world. Without a reply, the run ends here.
    pub(super) fn host(&mut self, name: &str, arguments: &[Value<'p>]) -> Run<'p> {
        if self.unasked > 0 && name != "gap" {
            let why = "a method that Python calls by itself, such as __eq__, cannot wait for a reply here";
            return self.host("gap", &[Value::str(why)]);
        }
        if let Some((reply, rest)) = self.replies.split_first().filter(|_| name != "gap") {
            self.coverage = Default::default();
            self.replies = rest;
            (self.turns, self.steps) = (0, 0);
            self.printed.clear();
            return match reply {
                Reply::Value(value) => Ok(value.value()),
                Reply::Raise { module, class, text } => {
                    let class = self.class_of(module, class)?;
                    Err(self.exception(&class, text))
                }
            };
        }
        let sent = arguments.iter().map(Data::of).chain(self.coverage.lists(self.program));
        let call = Call { name: name.into(), arguments: sent.collect() };
        let mut digest = Digest::default();
        digest.text(name.as_bytes());
        arguments.iter().for_each(|value| digest.value(value));
        let state = digest.state(self);
        let (line, variables) = (self.line(), self.variables());
        let printed = String::new();
        self.paused =
            Some(Paused { call: Some(call), line, state, ended: None, variables, printed });
        Err(Stop::Pause)
    }
}
