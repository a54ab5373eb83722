//! Raises and handles exceptions.

use ruff_python_ast::{ExceptHandler, Expr, StmtRaise, StmtTry};

use crate::generators::Resumable;
use crate::modules::{self, BUILTINS};
use crate::scopes::Env;
use crate::value::Value;
use crate::{Interpreter, Run, Stop};

/// The parts of a `try` where a generator may wait. The handlers follow.
const BODY: usize = 0;
const ELSE: usize = 1;
const HANDLERS: usize = 2;

impl<'p> Interpreter<'p> {
    /// Raises an exception that Python has built in.
    #[cold]
    pub(super) fn fail<T>(&mut self, class: &str, text: impl AsRef<str>) -> Run<'p, T> {
        // A module of ours has met a value that it does not expect. The real one might take it.
        let is_misfit = matches!(class, "TypeError" | "AttributeError" | "NameError");
        if is_misfit && self.file() > BUILTINS {
            let module = modules::name_of(self.file());
            return self.unsupported(format!("this use of {module} ({})", text.as_ref()));
        }
        let text = self.str(text)?;
        self.fail_with(class, vec![text])
    }

    pub(super) fn fail_with<T>(&mut self, class: &str, arguments: Vec<Value<'p>>) -> Run<'p, T> {
        let error = self.builtin_error(class, arguments)?;
        Err(self.raised(error))
    }

    /// Raises an exception of one of our modules, as the world has asked.
    #[inline(never)]
    pub(super) fn fail_from(&mut self, module: &str, class: &str, text: &str) -> Run<'p> {
        let found = match self.module(module)? {
            Some(Value::Module(env)) => env.variables.get(class),
            _ if module == "builtins" => self.builtins.variables.get(class),
            _ => None,
        };
        let Some(class) = found.filter(|it| matches!(it, Value::Class(it) if it.is_exception()))
        else {
            return self.unsupported(format!("the exception {module}.{class}"));
        };
        let text = self.str(text)?;
        let error = self.call(&class, vec![text], vec![])?;
        Err(self.raised(error))
    }

    pub(super) fn builtin_error(&mut self, class: &str, arguments: Vec<Value<'p>>) -> Run<'p> {
        match self.builtins.variables.get(class) {
            Some(Value::Class(class)) => self.object(&class, &arguments),
            _ => self.unsupported(class),
        }
    }

    pub(super) fn is_builtin_error(&self, error: &Value<'p>, class: &str) -> bool {
        matches!(error, Value::Object(object) if object.class.is_builtin(class))
    }

    /// Notes the line, unless the exception was raised before.
    fn raised(&self, error: Value<'p>) -> Stop<'p> {
        if let Value::Object(object) = &error
            && object.line.get() == 0
        {
            object.line.set(self.line());
        }
        Stop::Raise(error)
    }

    #[inline(never)]
    pub(super) fn raise(&mut self, it: &'p StmtRaise, env: &Env<'p>) -> Run<'p, ()> {
        let Some(error) = &it.exc else {
            return match self.handling.last() {
                Some(error) => Err(Stop::Raise(error.clone())),
                None => self.fail("RuntimeError", "No active exception to reraise"),
            };
        };
        let error = self.eval_and_hold(error, env)?;
        let cause = it.cause.as_ref().map(|cause| self.eval_and_hold(cause, env)).transpose()?;
        let error = self.exception(error)?;
        if let (Some(cause), Value::Object(object)) = (cause, &error) {
            self.hold(&error);
            let cause = if let Value::None = cause { cause } else { self.exception(cause)? };
            object.attributes.set("__cause__", cause);
        }
        Err(self.raised(error))
    }

    /// Takes an exception, or makes one from its class.
    fn exception(&mut self, value: Value<'p>) -> Run<'p> {
        match &value {
            Value::Class(class) if class.is_exception() => self.call(&value, vec![], vec![]),
            Value::Object(object) if object.class.is_exception() => Ok(value),
            _ => self.fail("TypeError", "exceptions must derive from BaseException"),
        }
    }

    #[inline(never)]
    pub(super) fn attempt(&mut self, it: &'p StmtTry, env: &Env<'p>) -> Run<'p, ()> {
        let result = self.before_finally(it, env).guarded();
        if it.finalbody.is_empty() || result.as_ref().is_err_and(|stop| !stop.runs_cleanup()) {
            return result;
        }
        match self.clean_up(&result, |run| run.block(&it.finalbody, env)) {
            Ok(()) => result,
            Err(Stop::Yield(_)) => self.unsupported("`yield` inside `finally`"),
            Err(stop) => Err(stop),
        }
    }

    /// Runs a `finally` or an `__exit__`, and holds meanwhile how the block before it has ended.
    pub(super) fn clean_up<T>(
        &mut self,
        result: &Run<'p, ()>,
        work: impl FnOnce(&mut Self) -> Run<'p, T>,
    ) -> Run<'p, T> {
        let (how, with) = match result {
            Err(Stop::Raise(error)) => (1, error.clone()),
            Err(Stop::Return(value)) => (2, value.clone()),
            Err(Stop::Break) => (3, Value::None),
            Err(Stop::Continue) => (4, Value::None),
            _ => (0, Value::None),
        };
        self.held.extend([Value::Int(how), with]);
        let handled = self.handling.len();
        if let Err(Stop::Raise(error)) = result {
            self.handling.push(error.clone());
        }
        let done = work(self);
        self.handling.truncate(handled);
        done
    }

    fn before_finally(&mut self, it: &'p StmtTry, env: &Env<'p>) -> Run<'p, ()> {
        let resumed = self.resumed_at().unwrap_or(BODY);
        if resumed >= HANDLERS {
            let error = self.resuming.pop().unwrap_or(Value::None);
            return self.handle(&it.handlers[resumed - HANDLERS], error, env).resume_at(resumed);
        }
        let result = if resumed == BODY { self.block(&it.body, env) } else { Ok(()) };
        let error = match result.resume_at(BODY) {
            Ok(()) => return self.block(&it.orelse, env).resume_at(ELSE),
            Err(Stop::Raise(error)) => error,
            Err(stop) => return Err(stop),
        };
        self.hold(&error);
        for (at, handler) in it.handlers.iter().enumerate() {
            let ExceptHandler::ExceptHandler(clause) = handler;
            if self.catches(clause.type_.as_deref(), &error, env)? {
                clause.name.iter().try_for_each(|name| self.set(env, name, error.clone()))?;
                return self.handle(handler, error, env).resume_at(HANDLERS + at);
            }
        }
        Err(Stop::Raise(error))
    }

    fn handle(
        &mut self,
        handler: &'p ExceptHandler,
        error: Value<'p>,
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        let ExceptHandler::ExceptHandler(handler) = handler;
        self.handling.push(error.clone());
        let result = self.block(&handler.body, env).resume_with(&error);
        self.handling.pop();
        if let (Some(name), false) = (&handler.name, matches!(result, Err(Stop::Yield(_)))) {
            env.home(name).variables.remove(name);
        }
        result
    }

    fn catches(
        &mut self,
        classes: Option<&'p Expr>,
        error: &Value<'p>,
        env: &Env<'p>,
    ) -> Run<'p, bool> {
        let Some(classes) = classes else { return Ok(true) };
        let classes = self.eval_classes(classes, env)?;
        let all =
            if let Value::Tuple(all) = &classes { all } else { std::slice::from_ref(&classes) };
        self.spend(all.len())?;
        if !all.iter().all(|it| matches!(it, Value::Class(class) if class.is_exception())) {
            let why = "catching classes that do not inherit from BaseException is not allowed";
            return self.fail("TypeError", why);
        }
        self.is_instance(error, &classes)
    }
}
