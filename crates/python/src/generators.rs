//! Functions with `yield`, and generator expressions.
//!
//! A `yield` leaves its function like an exception. On the way out, each statement around it notes how to get back
//! in: which branch it took, or what it loops over. To go on, the function runs again along this path.
//!
//! CPython closes a generator when the last reference to it goes, and so runs its `finally`. References are not
//! counted here. So a generator may wait inside `try` or `with` only if its user is sure to finish or close it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use ruff_python_ast::{Expr, ExprGenerator, Stmt};

use crate::scopes::Env;
use crate::value::Value;
use crate::{Interpreter, Run, Stop};

const LEFT_OPEN: &str = "leaving a generator that waits inside `try` or `with`";

pub(super) struct Generator<'p> {
    pub code: Code<'p>,
    pub offset: u32,
    pub env: Env<'p>,
    pub state: Cell<State>,
    /// The way back to the `yield`, from the innermost statement out; or the iterators of an expression.
    pub path: RefCell<Vec<Value<'p>>>,
}

#[derive(Clone, Copy)]
pub(super) enum Code<'p> {
    Block(&'p [Stmt]),
    Expression(&'p ExprGenerator),
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum State {
    Waiting,
    /// Waiting inside `try` or `with`.
    Guarded,
    Running,
    Done,
}

/// A `yield` on its way out of its function.
pub(super) struct Suspension<'p> {
    value: Value<'p>,
    path: Vec<Value<'p>>,
    is_guarded: bool,
}

/// The result of a block, which may have been left by a `yield`.
pub(super) trait Resumable<'p>: Sized {
    /// Notes what the statement needs to get back into the block.
    fn resume_with(self, note: &Value<'p>) -> Self;

    /// Notes that something has to be cleaned up after the block.
    fn guarded(self) -> Self;

    fn resume_at(self, part: usize) -> Self {
        self.resume_with(&Value::count(part))
    }
}

impl<'p> Resumable<'p> for Run<'p, ()> {
    fn resume_with(mut self, note: &Value<'p>) -> Self {
        if let Err(Stop::Yield(suspension)) = &mut self {
            suspension.path.push(note.clone());
        }
        self
    }

    fn guarded(mut self) -> Self {
        if let Err(Stop::Yield(suspension)) = &mut self {
            suspension.is_guarded = true;
        }
        self
    }
}

/// Whether this is a generator that the program cannot reach in any other way. The interpreter keeps it too.
pub(super) fn is_only_reference(value: &Value) -> bool {
    matches!(value, Value::Generator(generator) if Rc::strong_count(generator) == 2)
}

fn is_guarded(value: &Value) -> bool {
    matches!(value, Value::Generator(generator) if generator.state.get() == State::Guarded)
}

/// The path starts with a note for the `yield` itself, which is replaced by the exception to raise there.
fn suspend<'p>(value: Value<'p>, note: Value<'p>) -> Stop<'p> {
    Stop::Yield(Box::new(Suspension { value, path: vec![note], is_guarded: false }))
}

impl<'p> Interpreter<'p> {
    pub(super) fn generator(
        &mut self,
        code: Code<'p>,
        offset: u32,
        env: Env<'p>,
        path: Vec<Value<'p>>,
    ) -> Run<'p> {
        let (state, path) = (Cell::new(State::Waiting), RefCell::new(path));
        self.keep(16, Value::Generator(Rc::new(Generator { code, offset, env, state, path })))
    }

    /// Takes the note of [`Resumable::resume_at`], if a generator is on its way back to its `yield`.
    pub(super) fn resumed_at(&mut self) -> Option<usize> {
        self.resuming.pop()?.as_int().map(|part| part as usize)
    }

    #[inline(never)]
    pub(super) fn yield_one(&mut self, value: Option<&'p Expr>, env: &Env<'p>) -> Run<'p, ()> {
        match self.resuming.pop() {
            None => Err(suspend(self.eval_or_none(value, env)?, Value::None)),
            Some(Value::None) => Ok(()),
            Some(error) => Err(Stop::Raise(error)),
        }
    }

    /// `yield from`
    #[inline(never)]
    pub(super) fn yield_all(&mut self, values: &'p Expr, env: &Env<'p>) -> Run<'p, ()> {
        let iterator = match self.resuming.pop() {
            Some(iterator) => iterator,
            None => {
                let values = self.eval(values, env)?;
                self.iterate(&values)?
            }
        };
        self.hold(&iterator);
        self.next(&iterator)?.map_or(Ok(()), |value| Err(suspend(value, iterator)))
    }

    /// Runs a generator to its next value; None at its end. `error` is raised where it waits.
    pub(super) fn resume(
        &mut self,
        generator: &Rc<Generator<'p>>,
        error: Option<Value<'p>>,
    ) -> Run<'p, Option<Value<'p>>> {
        match (generator.state.get(), error) {
            (State::Done, None) => return Ok(None),
            (State::Waiting | State::Guarded, None) => {}
            (State::Guarded, Some(error)) => match generator.path.borrow_mut().first_mut() {
                Some(note @ Value::None) => *note = error,
                _ => return self.unsupported("an exception that is thrown into `yield from`"),
            },
            (State::Waiting | State::Done, Some(error)) => {
                generator.state.set(State::Done);
                return Err(Stop::Raise(error));
            }
            (State::Running, _) => return self.fail("ValueError", "generator already executing"),
        }
        generator.state.set(State::Running);
        let mark = self.mark();
        self.hold(&Value::Generator(Rc::clone(generator)));
        self.scopes.push(Rc::clone(&generator.env));
        let result = self.nested(|run| run.go_on(generator));
        self.reset(mark);
        if generator.state.get() == State::Running {
            generator.state.set(State::Done);
        }
        match result {
            Err(Stop::Raise(error)) if self.is_builtin_error(&error, "StopIteration") => {
                self.unsupported("a StopIteration that leaves a generator")
            }
            result => result,
        }
    }

    fn go_on(&mut self, generator: &Generator<'p>) -> Run<'p, Option<Value<'p>>> {
        let env = &generator.env;
        match generator.code {
            Code::Block(body) => {
                self.resuming = generator.path.take();
                match self.block(body, env) {
                    Ok(()) | Err(Stop::Return(Value::None)) => Ok(None),
                    Err(Stop::Return(_)) => self.unsupported("a generator that returns a value"),
                    Err(Stop::Yield(it)) => {
                        generator.state.set(if it.is_guarded {
                            State::Guarded
                        } else {
                            State::Waiting
                        });
                        generator.path.replace(it.path);
                        Ok(Some(it.value))
                    }
                    Err(stop) => Err(stop),
                }
            }
            Code::Expression(it) => self.within(env.file, it.range, |run| {
                if !run.advance(&it.generators, &generator.path, env)? {
                    return Ok(None);
                }
                let value = run.eval(&it.elt, env)?;
                generator.state.set(State::Waiting);
                Ok(Some(value))
            }),
        }
    }

    /// Takes the next item for a user who may never come back for another.
    pub(super) fn next(&mut self, iterator: &Value<'p>) -> Run<'p, Option<Value<'p>>> {
        let item = self.next_of_loop(iterator)?;
        if is_guarded(iterator) { self.unsupported(LEFT_OPEN) } else { Ok(item) }
    }

    /// Closes the generator of a `for` that was left early, as CPython does if nothing else refers to it.
    #[inline(never)]
    pub(super) fn leave_loop(
        &mut self,
        iterator: &Value<'p>,
        is_owned: bool,
        result: Run<'p, ()>,
    ) -> Run<'p, ()> {
        let (Value::Generator(generator), true) = (iterator, is_guarded(iterator)) else {
            return result;
        };
        if result.as_ref().is_err_and(|stop| !stop.runs_cleanup()) {
            return result.guarded();
        }
        if !is_owned {
            return self.unsupported(LEFT_OPEN);
        }
        let exit = self.builtin_error("GeneratorExit", vec![])?;
        match self.clean_up(&result, |run| run.resume(generator, Some(exit))) {
            Ok(None) => result,
            Err(Stop::Raise(error)) if self.is_builtin_error(&error, "GeneratorExit") => result,
            Err(stop) if !stop.runs_cleanup() => Err(stop),
            _ => self.unsupported("a generator that fails while it is closed"),
        }
    }
}
