//! What a program may use up. It may come from a stranger, and must neither hang nor crash who opens it.

use std::rc::Rc;

use ruff_text_size::TextRange;

use crate::python::operators::LONGEST;
use crate::python::value::Value;
use crate::python::{Interpreter, Run, Stop, methods};

/// Work between two replies: turns of loops, calls, and 16 items or letters that are looked at.
const MOST_STEPS: usize = 100_000;

/// The same, since the program started.
const MOST_STEPS_OF_ALL: usize = 20 * MOST_STEPS;

/// Statements and expressions inside each other, through all functions under way. Each takes up to 2 KB of the
/// stack, and a browser's tab has 1 MB.
const DEEPEST: usize = 400;

/// The limit that ended a program.
#[derive(Clone, Copy)]
pub(super) enum Limit {
    /// [`MOST_STEPS`], used up mainly by turns of loops and calls.
    Turns,
    /// [`MOST_STEPS`], used up mainly by going through large values.
    Items,
    /// [`MOST_STEPS_OF_ALL`].
    Total,
}

impl Limit {
    /// Words the error that the program's author reads.
    pub(super) fn error(self) -> String {
        match self {
            Limit::Turns => format!(
                "EndlessLoop: this loop runs without calling anything, so no time passes; the limit is {MOST_STEPS} steps"
            ),
            Limit::Items => format!(
                "TooMuchWork: a program may look at {} items between two calls to Redis or the bank, and each use of a \
                 dict or set looks at all its items; use smaller values",
                16 * MOST_STEPS
            ),
            Limit::Total => {
                format!(
                    "TooMuchWork: a program may take {MOST_STEPS_OF_ALL} steps in all; do less between its calls"
                )
            }
        }
    }
}

impl<'p> Interpreter<'p> {
    /// To be called for each turn of a loop, and for each call.
    pub(super) fn step(&mut self) -> Run<'p, ()> {
        self.turns += 1;
        self.spend(16)
    }

    /// To be called for so many items or letters that are looked at.
    pub(super) fn spend(&mut self, items: usize) -> Run<'p, ()> {
        self.steps += items;
        self.steps_of_all += items;
        let limit = match self.steps > 16 * MOST_STEPS {
            // A turn of an endless loop may well copy some texts.
            true if self.turns > MOST_STEPS / 20 => Limit::Turns,
            true => Limit::Items,
            false if self.steps_of_all > 16 * MOST_STEPS_OF_ALL => Limit::Total,
            false => return Ok(()),
        };
        (self.turns, self.steps, self.steps_of_all) = (0, 0, 0);
        Err(Stop::Endless { line: self.line(), limit })
    }

    /// To be called before a text or a list of this length is made.
    pub(super) fn room(&mut self, len: usize) -> Run<'p, ()> {
        if len > LONGEST {
            let why = format!("texts and lists longer than {LONGEST} are not simulated");
            return self.fail("MemoryError", why);
        }
        self.spend(len)
    }

    pub(super) fn enter_range(&mut self, file: u8, range: TextRange) -> Run<'p, ()> {
        if self.at.len() >= DEEPEST {
            return self.fail("RecursionError", "maximum recursion depth exceeded");
        }
        self.at.push((file, range));
        Ok(())
    }

    /// A set. Each item is compared with all before it.
    pub(super) fn unique(&mut self, items: Vec<Value<'p>>) -> Run<'p> {
        self.spend(items.len().saturating_mul(items.len()) / 2)?;
        Ok(methods::set(items))
    }

    /// Values can contain each other in a ring, or in a chain so long that to free its end overflows the stack. So
    /// all are kept until [`Interpreter::forget`] takes them apart one by one.
    pub(super) fn keep(&mut self, value: &Value<'p>) {
        if !matches!(
            value,
            Value::None
                | Value::Bool(_)
                | Value::Int(_)
                | Value::Float(_)
                | Value::Str(_)
                | Value::Bytes(_)
        ) {
            self.kept.push(value.clone());
        }
    }

    pub(super) fn forget(&mut self) {
        let modules = std::mem::take(&mut self.modules).into_values();
        for scope in self.closures.drain(..).chain(modules).chain([Rc::clone(&self.builtins)]) {
            scope.variables.take();
        }
        for value in &self.kept {
            match value {
                Value::List(items) | Value::Set(items) => _ = items.take(),
                Value::Dict(items) => _ = items.take(),
                Value::Object(object) => _ = object.attributes.take(),
                Value::Generator(generator) => _ = generator.env.variables.take(),
                _ => {}
            }
        }
        // What cannot change contains only what was there before it.
        while self.kept.pop().is_some() {}
    }
}
