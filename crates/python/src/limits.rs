//! What a program may use up. It may come from a stranger, and must neither hang nor crash who opens it.
//!
//! Time and memory have one unit, the step: a statement, an expression, an item of a collection or 16 bytes of a
//! text that are made or looked at.
//!
//! A limit on steps, memory or nesting is a gap. So it ends the program, and never the page.

use std::cell::RefCell;
use std::rc::Rc;

use ruff_text_size::TextRange;

use crate::scopes::Env;
use crate::value::Value;
use crate::{Interpreter, Run};

/// In one run, from the program's start.
const MOST_STEPS: usize = 3_000_000;

/// In all the runs that led to a call: each call before it took a run of its own.
const MOST_REPLAYED: usize = 25_000_000;

/// While replies repeat, one run serves many calls: see [`super::foresight`]. They count as only this many, because a
/// search also tries other replies, and each of those takes a run.
const CALLS_SHARING_A_RUN: usize = 3;

/// In steps. More may have made large values, whose digest each call needs for itself.
const MOST_SHARED_PER_CALL: usize = 1_000;

/// Bytes of a text, or items of a list.
const LONGEST: usize = 1_000_000;

const BYTES_OF_A_STEP: usize = 16;

/// For a value that contains others, besides its items.
const STEPS_OF_AN_OBJECT: usize = 4;

/// Statements, expressions and values inside each other, through all functions under way. A browser's worker may
/// have as little as 500 KB of stack. V8 gives a function room for all that is inlined into it, so the cases of the
/// functions that recurse are `#[inline(never)]`.
const DEEPEST: usize = 250;

/// In bytes: what is left of the stack when it grows, and by how much. In a browser it does not grow.
const LEAST_STACK: usize = 256 * 1024;
const MORE_STACK: usize = 4 * 1024 * 1024;

/// What a program has used up. It depends on the replies alone, and is no part of the state.
#[derive(Clone, Copy, Default)]
pub(super) struct Used {
    steps: usize,
    replayed: usize,
    calls: usize,
    depth: usize,
    /// Functions in Python that were called.
    entered: usize,
}

impl Used {
    pub(super) fn steps(self) -> usize {
        self.steps
    }

    pub(super) fn entered(self) -> usize {
        self.entered
    }
}

impl<'p> Interpreter<'p> {
    #[inline(always)]
    pub(super) fn spend(&mut self, steps: usize) -> Run<'p, ()> {
        self.used.steps = self.used.steps.saturating_add(steps);
        if self.used.steps > MOST_STEPS { self.exhausted() } else { Ok(()) }
    }

    #[cold]
    fn exhausted(&self) -> Run<'p, ()> {
        self.gap(format!(
            "the program has used up its {MOST_STEPS} steps here; look for a loop that never ends, or very large values"
        ))
    }

    pub(super) fn spend_on_text(&mut self, bytes: usize) -> Run<'p, ()> {
        self.spend(bytes / BYTES_OF_A_STEP)
    }

    /// Counts a call of a function in Python.
    pub(super) fn spend_on_entering(&mut self, steps: usize) -> Run<'p, ()> {
        self.used.entered += 1;
        self.spend(steps)
    }

    /// Counts a call to the world.
    pub(super) fn spend_on_call(&mut self) -> Run<'p, ()> {
        let Used { steps, calls, .. } = self.used;
        let shared = self.guesses.period().map_or(0, |_| steps.min(calls * MOST_SHARED_PER_CALL));
        self.used.replayed += steps - shared + shared / CALLS_SHARING_A_RUN;
        self.used.calls += 1;
        if self.used.replayed <= MOST_REPLAYED {
            return Ok(());
        }
        self.gap(format!(
            "the program has made {} calls and never comes back to the same state; if this loop counts its \
             tries, let it give up sooner",
            self.used.calls
        ))
    }

    /// Checks the length of a text or a list before it is made.
    pub(super) fn room(&self, len: usize) -> Run<'p, ()> {
        if len > LONGEST {
            return self.gap(format!("a text or list may be {LONGEST} long; use smaller values"));
        }
        Ok(())
    }

    /// Does something that may lead to itself again.
    pub(super) fn nested<T>(&mut self, work: impl FnOnce(&mut Self) -> Run<'p, T>) -> Run<'p, T> {
        self.spend(1)?;
        if self.used.depth >= DEEPEST {
            return self
                .gap("calls or values are nested too deeply for the built-in interpreter; unless this recursion is endless, --python runs it");
        }
        self.used.depth += 1;
        let result = match self.used.depth % 4 {
            1 => stacker::maybe_grow(LEAST_STACK, MORE_STACK, || work(self)),
            _ => work(self),
        };
        self.used.depth -= 1;
        result
    }

    /// Runs a statement or an expression, and lets go of what it has held.
    pub(super) fn within<T>(
        &mut self,
        file: u8,
        range: TextRange,
        work: impl FnOnce(&mut Self) -> Run<'p, T>,
    ) -> Run<'p, T> {
        let mark = self.mark();
        self.at.push((file, range));
        let result = self.nested(work);
        self.reset(mark);
        result
    }

    pub(super) fn str(&mut self, text: impl AsRef<str>) -> Run<'p> {
        let text = text.as_ref();
        self.room(text.len())?;
        self.spend(1 + text.len() / BYTES_OF_A_STEP)?;
        Ok(Value::Str(text.into()))
    }

    pub(super) fn bytes(&mut self, bytes: &[u8]) -> Run<'p> {
        self.room(bytes.len())?;
        self.spend(1 + bytes.len() / BYTES_OF_A_STEP)?;
        Ok(Value::Bytes(bytes.into()))
    }

    pub(super) fn tuple(&mut self, items: Vec<Value<'p>>) -> Run<'p> {
        self.keep(items.len(), Value::Tuple(items.into()))
    }

    pub(super) fn list(&mut self, items: Vec<Value<'p>>) -> Run<'p> {
        self.keep(items.len(), Value::List(Rc::new(RefCell::new(items))))
    }

    /// Counts a new value that contains others.
    ///
    /// Values can contain each other in a ring, or in a chain so long that to free its end overflows the stack. So
    /// all are kept until [`Interpreter::forget`] takes them apart one by one.
    pub(super) fn keep(&mut self, items: usize, value: Value<'p>) -> Run<'p> {
        self.kept.push(value.clone());
        self.spend(STEPS_OF_AN_OBJECT + items)?;
        Ok(value)
    }

    pub(super) fn forget(&mut self) {
        let empty = |env: &Env<'p>| env.outwards().for_each(|scope| _ = scope.variables.take());
        self.modules.values().chain([&self.builtins]).for_each(empty);
        for value in &self.kept {
            match value {
                Value::List(items) => _ = items.take(),
                Value::Set(table) | Value::Dict(table) => table.clear(),
                Value::Object(object) => _ = object.attributes.take(),
                Value::Class(class) => _ = class.attributes.take(),
                Value::Function(function) => {
                    function.attributes.take();
                    empty(&function.env);
                }
                Value::Generator(generator) | Value::Coroutine(generator) => {
                    generator.path.take();
                    empty(&generator.env);
                }
                _ => {}
            }
        }
        // What cannot change contains only what was there before it.
        while self.kept.pop().is_some() {}
    }
}
