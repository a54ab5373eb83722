//! `async def` and `await`, for coroutines that run in turn.
//!
//! With one task, nothing else can run while a coroutine waits. So `await` is a call that was put off, and no coroutine
//! is ever suspended. Whatever would start a second task, such as `asyncio.gather`, is a gap.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use ruff_python_ast::Stmt;

use crate::generators::{Code, Generator, State};
use crate::names::Names;
use crate::scopes::Env;
use crate::value::{Body, Value};
use crate::{Interpreter, Run, Stop};

impl<'p> Interpreter<'p> {
    /// Makes the result of calling an `async def`, whose arguments are in `env`.
    pub(super) fn coroutine(&mut self, body: &'p [Stmt], offset: u32, env: Env<'p>) -> Run<'p> {
        let (code, state, path) =
            (Code::Block(body), Cell::new(State::Waiting), RefCell::default());
        self.keep(16, Value::Coroutine(Rc::new(Generator { code, offset, env, state, path })))
    }

    /// Runs a coroutine to its end.
    #[inline(never)]
    pub(super) fn wait_for(&mut self, value: &Value<'p>) -> Run<'p> {
        let Value::Coroutine(coroutine) = value else {
            // Only classes of our modules have it, and there it is an `async def`.
            if let Some(coroutine) = self.call_special(value, "__await__", &[])? {
                return self.wait_for(&coroutine);
            }
            let why = format!("object {} can't be used in 'await' expression", value.type_name());
            return self.mismatch("`await` on", &[value], why);
        };
        let body = match (coroutine.state.get(), coroutine.code) {
            (State::Waiting, Code::Block(body)) => body,
            (State::Done, _) => {
                return self.fail("RuntimeError", "cannot reuse already awaited coroutine");
            }
            _ => return self.unsupported("a coroutine that awaits itself"),
        };
        coroutine.state.set(State::Running);
        let mark = self.mark();
        self.hold(value);
        self.scopes.push(Rc::clone(&coroutine.env));
        let result = self.nested(|run| run.block(body, &coroutine.env));
        self.reset(mark);
        coroutine.state.set(State::Done);
        match result {
            Ok(()) => Ok(Value::None),
            Err(Stop::Return(value)) => Ok(value),
            Err(Stop::Raise(error)) if self.is_builtin_error(&error, "StopIteration") => {
                self.unsupported("a StopIteration that leaves a coroutine")
            }
            Err(stop) => Err(stop),
        }
    }

    /// Awaits the result of `pay` or `transfer` if it is a coroutine, as the worker's event loop does.
    pub(super) fn awaited_if_async(&mut self, result: Value<'p>) -> Run<'p> {
        if matches!(result, Value::Coroutine(_)) { self.wait_for(&result) } else { Ok(result) }
    }

    /// Runs a coroutine for `asyncio.run`, which fails inside another one.
    pub(super) fn run_event_loop(&mut self, main: &Value<'p>) -> Run<'p> {
        if self.held.iter().any(is_running) {
            let why = "asyncio.run() cannot be called from a running event loop";
            return self.fail("RuntimeError", why);
        }
        self.wait_for(main)
    }

    /// Identifies the running event loop: by the coroutine of its `asyncio.run`, or as `True` if it is the worker's.
    pub(super) fn event_loop(&self) -> Value<'p> {
        match self.held.iter().find(|held| is_running(held)) {
            Some(main) if self.is_under("asyncio") => main.clone(),
            _ => Value::Bool(true),
        }
    }
}

fn is_running(value: &Value) -> bool {
    matches!(value, Value::Coroutine(coroutine) if coroutine.state.get() == State::Running)
}

/// Tells whether a function or a method that was defined with `async def` yields. Returns `None` for any other value.
pub(super) fn async_def_yields(value: &Value) -> Option<bool> {
    let function = match value {
        Value::Function(function) => function,
        Value::Method(method) => &method.1,
        _ => return None,
    };
    matches!(function.body, Body::Async(_)).then(|| Names::of(function).yields)
}
