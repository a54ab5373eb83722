//! Calls to the outside, and the loop that serves one order after the other.

use std::rc::Rc;

use crate::coverage::Coverage;
use crate::digest::Digest;
use crate::gaps::Gap;
use crate::modules::PROGRAM;
use crate::scopes::Env;
use crate::value::Value;
use crate::{Call, Data, Ending, Paused, Reply};
use crate::{Interpreter, Run, Stop, transfer};

/// What the program calls when it has nothing to do.
const NEXT_ORDER: &str = "order";

/// The call that is never answered.
const GAP: &str = "gap";

/// Letters of a variable's value.
const LONGEST_SHOWN: usize = 40;

impl<'p> Interpreter<'p> {
    /// Loads the program with its first order, and works on one order after the other.
    pub(super) fn serve(&mut self) -> Paused {
        let paused = match self.work() {
            Err(Stop::Pause(paused)) => *paused,
            Err(Stop::Gap(gap)) if self.is_transfer => at_gap(transfer::without_remedy(*gap)),
            Err(Stop::Gap(gap)) => at_gap(*gap),
            _ => Paused::dead(""),
        };
        self.complete(paused)
    }

    /// Adds what has happened since the last reply.
    fn complete(&mut self, mut paused: Paused) -> Paused {
        if let Some(call) = &mut paused.call {
            call.arguments.extend(self.coverage.lists(self.program));
        }
        Paused { ended: self.ended.clone(), printed: std::mem::take(&mut self.printed), ..paused }
    }

    /// Ends well only if the program cannot be loaded.
    fn work(&mut self) -> Run<'p, ()> {
        self.load_builtins()?;
        let mut order = self.host(NEXT_ORDER, &[])?;
        self.is_transfer = matches!(order, Value::List(_));
        let program = self.program;
        let body = match &program.body {
            Ok(body) => body,
            Err(error) => {
                let (what, line) = (error.why.clone(), program.line_at(error.offset));
                if error.is_gap {
                    return Err(Stop::Gap(Box::new(Gap { line, what })));
                }
                self.ended = Some(Ending::Raised { error: format!("SyntaxError: {what}"), line });
                return Ok(());
            }
        };
        let module = self.new_module(PROGRAM);
        self.coverage.has_loaded = self.replies.is_empty();
        self.hold(&order);
        let loaded = if self.is_transfer {
            self.load_transfer(body, &module)
        } else {
            self.block(body, &module)
        };
        if let Err(stop) = loaded {
            self.ended = Some(self.ending(Err(stop))?);
            return Ok(());
        }
        loop {
            self.ended = None;
            self.held.clear();
            let ended = if self.is_transfer {
                self.transfer(&order, &module)
            } else {
                self.pay(order, &module)
            };
            self.ended = Some(ended?);
            self.held.clear();
            order = self.host(NEXT_ORDER, &[])?;
        }
    }

    fn pay(&mut self, order: Value<'p>, module: &Env<'p>) -> Run<'p, Ending> {
        let result = if module.variables.has("pay") {
            let called =
                self.look_up("pay", module).and_then(|pay| self.call(&pay, vec![order], vec![]));
            called.and_then(|result| self.awaited_if_async(result))
        } else {
            self.fail("NameError", "define a function pay(order)")
        };
        self.ending(result)
    }

    /// Fails only if there is no end yet.
    pub(super) fn ending(&mut self, result: Run<'p>) -> Run<'p, Ending> {
        match result {
            Ok(value) => {
                self.spend_on_export(&value)?;
                Ok(Ending::Returned(self.export(&value)?))
            }
            Err(Stop::Raise(error)) => {
                let line = if let Value::Object(it) = &error { it.line.get() } else { 0 };
                let name = error.type_name();
                let error = match self.text(&error) {
                    Ok(text) if !text.is_empty() => format!("{name}: {text}"),
                    _ => name.to_string(),
                };
                // A gap in `__str__` may have stopped a generator on its way.
                self.resuming.clear();
                Ok(Ending::Raised { error, line })
            }
            Err(stop) => Err(stop),
        }
    }

    /// Calls the world. Without a reply, the run ends here.
    pub(super) fn host(&mut self, name: &str, arguments: &[Value<'p>]) -> Run<'p> {
        if let (GAP, [Value::Str(what)]) = (name, arguments) {
            return self.gap(&**what);
        }
        if self.unasked > 0 {
            let what =
                "using a server, a clock or chance inside a method such as __eq__ or __str__";
            return self.unsupported(what);
        }
        arguments.iter().try_for_each(|value| self.spend_on_export(value))?;
        self.spend_on_call()?;
        let reply = match self.replies.split_off_first() {
            Some(reply) => reply,
            None => self.pause_or_guess(name, arguments)?,
        };
        self.guesses.hear(reply);
        self.printed.clear();
        match reply {
            Reply::Value(value) => self.import_data(value),
            Reply::Raise { module, class, text } => self.fail_from(module, class, text),
        }
    }

    /// Ends the run, or notes how it would end and guesses the reply: see [`super::foresight`].
    #[inline(never)]
    fn pause_or_guess(&mut self, name: &str, arguments: &[Value<'p>]) -> Run<'p, &'p Reply> {
        let used = self.used;
        let sent = arguments.iter().map(|value| self.export(value)).collect::<Run<'p, _>>()?;
        let (state, steps_to_digest) = self.digest(name, arguments);
        let paused = Paused {
            call: Some(Call { name: name.into(), arguments: sent }),
            line: self.line(),
            state,
            ended: None,
            variables: self.variables(),
            printed: String::new(),
        };
        let steps_to_note = steps_to_digest + self.used.steps().saturating_sub(used.steps());
        // To show a variable can run a `__str__`. A replay does not, so it must have left no trace.
        let has_run_code = self.used.entered() != used.entered();
        let guess = self.guesses.next(used.steps(), steps_to_note).filter(|_| {
            !has_run_code || self.resuming.is_empty() && self.digest(name, arguments).0 == state
        });
        let Some(guess) = guess else { return Err(Stop::Pause(Box::new(paused))) };
        let note = self.complete(paused);
        self.guesses.notes.push(note);
        (self.used, self.coverage) = (used, Coverage::default());
        Ok(guess)
    }

    /// Returns the state at a call, and the steps that it took to find.
    fn digest(&self, name: &str, arguments: &[Value<'p>]) -> (u128, usize) {
        let mut digest = Digest::default();
        digest.text(name.as_bytes());
        digest.values(arguments);
        digest.state(self)
    }

    /// Counts a value that leaves the program, also in a replay: the world has kept a copy.
    fn spend_on_export(&mut self, value: &Value<'p>) -> Run<'p, ()> {
        let size = |value: &Value| match value {
            Value::Str(text) => text.len(),
            Value::Bytes(bytes) => bytes.len(),
            _ => 0,
        };
        let total =
            |items: &[Value]| items.iter().map(size).fold(items.len(), usize::saturating_add);
        self.spend_on_text(match value {
            Value::Tuple(items) => total(items),
            Value::List(items) => total(&items.borrow()),
            _ => size(value),
        })
    }

    /// Lists inside lists do not leave the program: nobody asks for them, and they could be endless.
    fn export(&mut self, value: &Value<'p>) -> Run<'p, Data> {
        if !matches!(value, Value::Tuple(_) | Value::List(_)) {
            return self.export_flat(value);
        }
        let items = self.items(value)?;
        Ok(Data::List(items.iter().map(|item| self.export_flat(item)).collect::<Run<'p, _>>()?))
    }

    fn export_flat(&mut self, value: &Value<'p>) -> Run<'p, Data> {
        Ok(match value {
            Value::None => Data::None,
            Value::Bool(yes) => Data::Bool(*yes),
            Value::Int(number) => match i64::try_from(*number) {
                Ok(number) => Data::Int(number),
                Err(_) => return self.unsupported("sending a whole number beyond 63 bits"),
            },
            Value::Long(_) => return self.too_large(),
            Value::Float(number) => Data::float(*number),
            Value::Str(text) => Data::Str(text.to_string()),
            Value::Bytes(bytes) => Data::Bytes(bytes.to_vec()),
            _ if let Some(plain) = value.mixed_in() => self.export_flat(&plain)?,
            other => Data::Str(format!("<{}>", other.type_name())),
        })
    }

    fn import_data(&mut self, data: &Data) -> Run<'p> {
        match data {
            Data::None => Ok(Value::None),
            Data::Bool(yes) => Ok(Value::Bool(*yes)),
            Data::Int(number) => Ok(Value::Int((*number).into())),
            Data::Float(bits) => Ok(Value::Float(f64::from_bits(*bits))),
            Data::Str(text) => self.str(text),
            Data::Bytes(bytes) => self.bytes(bytes),
            Data::List(items) => {
                let items = items.iter().map(|item| self.nested(|run| run.import_data(item)));
                let items = items.collect::<Run<'p, _>>()?;
                self.list(items)
            }
        }
    }

    /// Shows the variables of the innermost function of the program, and those of its `self`.
    fn variables(&mut self) -> Vec<(String, String)> {
        let mut scopes = self.scopes.iter().rev();
        let Some(scope) = scopes.find(|scope| scope.file == PROGRAM).map(Rc::clone) else {
            return Vec::new();
        };
        let mut found = Vec::new();
        for (name, value) in scope.variables.all() {
            match &value {
                Value::Object(object) if name == "self" => {
                    let attributes = object.attributes.all().into_iter();
                    found.extend(attributes.map(|(name, it)| (format!("self.{name}"), it)));
                }
                _ if name.starts_with("__") => {}
                _ => found.push((name.to_string(), value)),
            }
        }
        found.sort_by(|a, b| a.0.cmp(&b.0));
        found.into_iter().filter_map(|(name, value)| Some((name, self.brief(&value)?))).collect()
    }

    /// None for what is the same in every run, such as functions. The program's own `__repr__` is not asked.
    fn brief(&mut self, value: &Value<'p>) -> Option<String> {
        let text = match value {
            Value::None | Value::Bool(_) | Value::Int(_) | Value::Float(_) => self.repr(value),
            Value::Str(text) => {
                self.repr(&Value::str(&String::from_iter(text.chars().take(LONGEST_SHOWN))))
            }
            Value::Bytes(bytes) => {
                self.repr(&Value::Bytes(bytes.iter().copied().take(LONGEST_SHOWN).collect()))
            }
            Value::Tuple(_) | Value::List(_) | Value::Set(_) | Value::Dict(_) => {
                return Some(format!("{} of {}", value.type_name(), self.len(value).ok()?));
            }
            Value::Object(object)
                if object.class.metaclass().is_some()
                    && let Some(Value::Str(member)) = object.attributes.get("_name_") =>
            {
                Ok(format!("{}.{member}", object.class.name))
            }
            // Such as a UUID.
            Value::Object(object) if object.class.file != PROGRAM => self.text(value),
            _ => return None,
        };
        let text = text.ok()?;
        let is_long = text.chars().nth(LONGEST_SHOWN).is_some();
        Some(if is_long {
            text.chars().take(LONGEST_SHOWN - 1).chain(['…']).collect()
        } else {
            text
        })
    }
}

/// Programs that stop at the same gap go on alike: not at all.
fn at_gap(Gap { line, what }: Gap) -> Paused {
    let state = xxhash_rust::xxh3::xxh3_128(format!("{GAP} {line} {what}").as_bytes());
    let call = Some(Call { name: GAP.into(), arguments: vec![Data::Str(what)] });
    Paused { call, line, state, ended: None, variables: Vec::new(), printed: String::new() }
}
