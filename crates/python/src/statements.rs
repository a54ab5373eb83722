//! Runs statements. Those that contain others can be left by a `yield` and entered again: see [`super::generators`].

use ruff_python_ast::{
    Expr, Stmt, StmtAssert, StmtFor, StmtIf, StmtImport, StmtImportFrom, StmtWhile, StmtWith,
    WithItem,
};
use ruff_text_size::Ranged;

use crate::generators::{Resumable, is_only_reference};
use crate::modules::PROGRAM;
use crate::scopes::{Env, Kind};
use crate::value::{Marker, Value};
use crate::{Interpreter, Run, Stop};

impl<'p> Interpreter<'p> {
    pub(super) fn block(&mut self, body: &'p [Stmt], env: &Env<'p>) -> Run<'p, ()> {
        let first = self.resumed_at().unwrap_or(0);
        for (at, statement) in body.iter().enumerate().skip(first) {
            self.note_statement(statement, env);
            if env.file == PROGRAM && self.replies.is_empty() && self.resuming.is_empty() {
                self.coverage.begin(statement);
            }
            let result =
                self.within(env.file, statement.range(), |run| run.statement(statement, env));
            if result.is_err() {
                return result.resume_at(at);
            }
        }
        Ok(())
    }

    fn note_statement(&mut self, statement: &Stmt, env: &Env<'p>) {
        if env.file == PROGRAM {
            self.last_statement = statement.start().into();
        }
    }

    /// Notes a `return` of the program, unless it only passes on the answer of a function that it has called.
    fn note_return(&mut self, statement: &Stmt, value: &Value<'p>, env: &Env<'p>) {
        let answer = if let Value::Bool(answer) = value { Some(*answer) } else { None };
        let is_passed_on = answer.is_some() && self.last_return == (self.last_statement, answer);
        if env.file == PROGRAM && !is_passed_on {
            self.note_statement(statement, env);
            self.last_return = (self.last_statement, answer);
        }
    }

    fn statement(&mut self, statement: &'p Stmt, env: &Env<'p>) -> Run<'p, ()> {
        match statement {
            Stmt::Expr(it) => match &*it.value {
                Expr::Yield(it) => self.yield_one(it.value.as_deref(), env),
                Expr::YieldFrom(it) => self.yield_all(&it.value, env),
                Expr::StringLiteral(_) => Ok(()),
                value => self.eval(value, env).map(|_| ()),
            },
            Stmt::Pass(_) => Ok(()),
            Stmt::Break(_) => Err(Stop::Break),
            Stmt::Continue(_) => Err(Stop::Continue),
            Stmt::Return(it) => {
                let value = self.eval_or_none(it.value.as_deref(), env)?;
                self.note_return(statement, &value, env);
                Err(Stop::Return(value))
            }
            Stmt::Assign(it) => {
                let value = self.eval(&it.value, env)?;
                it.targets.iter().try_for_each(|target| self.assign(target, &value, env))
            }
            Stmt::AnnAssign(it) => it.value.iter().try_for_each(|value| {
                let value = self.eval(value, env)?;
                self.assign(&it.target, &value, env)
            }),
            Stmt::AugAssign(it) => self.change(it, env),
            Stmt::Delete(it) => it.targets.iter().try_for_each(|target| self.delete(target, env)),
            Stmt::If(it) => self.branch(it, env),
            Stmt::While(it) => self.repeat(it, env),
            Stmt::For(it) if !it.is_async => self.for_each(it, env),
            Stmt::For(_) => self.unsupported("`async for`"),
            Stmt::With(with) => self.with(&with.items, with, env),
            Stmt::Try(it) if !it.is_star => self.attempt(it, env),
            Stmt::Raise(it) => self.raise(it, env),
            Stmt::Assert(it) => self.assert(it, env),
            Stmt::Import(it) => self.import_modules(it, env),
            Stmt::ImportFrom(it) => self.import_names(it, env),
            // `Names` has seen to them.
            Stmt::Global(_) if !matches!(env.kind, Kind::Class) => Ok(()),
            Stmt::Nonlocal(it) if it.names.iter().all(|name| env.home(name).is_local(name)) => {
                Ok(())
            }
            Stmt::FunctionDef(it) => self.define_function(it, env),
            Stmt::ClassDef(it) => self.define_class(it, env),
            Stmt::Match(_) => self.unsupported("the statement `match`"),
            _ => self.unsupported("this statement"),
        }
    }

    pub(super) fn holds(&mut self, test: &'p Expr, env: &Env<'p>) -> Run<'p, bool> {
        let value = self.eval(test, env)?;
        self.truth(&value)
    }

    #[inline(never)]
    fn branch(&mut self, it: &'p StmtIf, env: &Env<'p>) -> Run<'p, ()> {
        let resumed = self.resumed_at();
        let others = it.elif_else_clauses.iter().map(|clause| (clause.test.as_ref(), &clause.body));
        for (at, (test, body)) in
            [(Some(&*it.test), &it.body)].into_iter().chain(others).enumerate()
        {
            let is_taken = match (resumed, test) {
                (Some(taken), _) => at == taken,
                (None, Some(test)) => self.holds(test, env)?,
                (None, None) => true,
            };
            if is_taken {
                return self.block(body, env).resume_at(at);
            }
        }
        Ok(())
    }

    #[inline(never)]
    fn repeat(&mut self, it: &'p StmtWhile, env: &Env<'p>) -> Run<'p, ()> {
        const BODY: usize = 0;
        const ELSE: usize = 1;
        let mut resumed = self.resumed_at();
        while resumed.take().map_or_else(|| self.holds(&it.test, env), |part| Ok(part == BODY))? {
            match self.block(&it.body, env).resume_at(BODY) {
                Ok(()) | Err(Stop::Continue) => {}
                Err(Stop::Break) => return Ok(()),
                Err(stop) => return Err(stop),
            }
        }
        self.block(&it.orelse, env).resume_at(ELSE)
    }

    #[inline(never)]
    fn for_each(&mut self, it: &'p StmtFor, env: &Env<'p>) -> Run<'p, ()> {
        let (iterator, is_resumed) = match self.resuming.pop() {
            Some(iterator) => (iterator, true),
            None => {
                let over = self.eval(&it.iter, env)?;
                (self.iterate(&over)?, false)
            }
        };
        // None stands for the `else`.
        if !matches!(iterator, Value::None) {
            let is_owned = is_only_reference(&iterator);
            self.hold(&iterator);
            let result = self.turns(it, &iterator, is_resumed, env);
            match self.leave_loop(&iterator, is_owned, result) {
                Ok(()) => {}
                Err(Stop::Break) => return Ok(()),
                Err(stop) => return Err(stop),
            }
        }
        self.block(&it.orelse, env).resume_with(&Value::None)
    }

    fn turns(
        &mut self,
        it: &'p StmtFor,
        iterator: &Value<'p>,
        mut is_resumed: bool,
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        loop {
            if !std::mem::take(&mut is_resumed) {
                let Some(item) = self.next_of_loop(iterator)? else { return Ok(()) };
                self.assign(&it.target, &item, env)?;
            }
            match self.block(&it.body, env).resume_with(iterator) {
                Ok(()) | Err(Stop::Continue) => {}
                Err(stop) => return Err(stop),
            }
        }
    }

    /// Enters the `items` that are left of a `with` statement, and runs its body.
    fn with(&mut self, items: &'p [WithItem], with: &'p StmtWith, env: &Env<'p>) -> Run<'p, ()> {
        let Some((item, rest)) = items.split_first() else { return self.block(&with.body, env) };
        let call = |run: &mut Self, method: &Value<'p>, arguments| {
            let result = run.call(method, arguments, vec![])?;
            if with.is_async { run.wait_for(&result) } else { Ok(result) }
        };
        let (exit, entered) = match self.resuming.pop() {
            Some(exit) => {
                self.hold(&exit);
                (exit, None)
            }
            None => {
                let (enter, exit) = self.manager(&item.context_expr, with.is_async, env)?;
                self.hold(&exit);
                (exit, Some(call(self, &enter, vec![])?))
            }
        };
        let result = match (&item.optional_vars, entered) {
            (Some(target), Some(entered)) => self.assign(target, &entered, env),
            _ => Ok(()),
        };
        let result = result.and_then(|()| self.nested(|run| run.with(rest, with, env)));
        if result.as_ref().is_err_and(|stop| !stop.runs_cleanup()) {
            return result.resume_with(&exit).guarded();
        }
        let arguments = match &result {
            Err(Stop::Raise(error)) => {
                vec![self.type_of(error)?, error.clone(), Value::Marker(Marker::Traceback)]
            }
            _ => vec![Value::None; 3],
        };
        let swallows = self.clean_up(&result, |run| call(run, &exit, arguments))?;
        match result {
            Err(Stop::Raise(_)) if self.truth(&swallows)? => Ok(()),
            result => result,
        }
    }

    /// Computes a context manager, and returns its methods to enter and to exit.
    #[inline(never)]
    fn manager(
        &mut self,
        manager: &'p Expr,
        is_async: bool,
        env: &Env<'p>,
    ) -> Run<'p, (Value<'p>, Value<'p>)> {
        let (enter, exit, kind) = match is_async {
            true => ("__aenter__", "__aexit__", "asynchronous "),
            false => ("__enter__", "__exit__", ""),
        };
        let manager = self.eval(manager, env)?;
        let methods = self.special(&manager, enter)?.zip(self.special(&manager, exit)?);
        methods.map(Ok).unwrap_or_else(|| {
            let name = manager.type_name();
            let why =
                format!("'{name}' object does not support the {kind}context manager protocol");
            self.mismatch("`with` on", &[&manager], why)
        })
    }

    #[inline(never)]
    fn assert(&mut self, it: &'p StmtAssert, env: &Env<'p>) -> Run<'p, ()> {
        if self.holds(&it.test, env)? {
            return Ok(());
        }
        let message = it.msg.as_ref().map(|message| self.eval(message, env)).transpose()?;
        self.fail_with("AssertionError", message.into_iter().collect())
    }

    #[inline(never)]
    fn import_modules(&mut self, it: &'p StmtImport, env: &Env<'p>) -> Run<'p, ()> {
        it.names.iter().try_for_each(|alias| {
            let path = alias.name.as_str();
            match (&alias.asname, path.split_once('.')) {
                (Some(name), _) => self.bind_import(env, name, |run| run.import(path, None)),
                // `import redis.exceptions` gives the program `redis`.
                (None, Some((first, _))) => {
                    self.bind_import(env, first, |run| run.import(path, None))?;
                    self.bind_import(env, first, |run| run.import(first, None))
                }
                (None, None) => self.bind_import(env, path, |run| run.import(path, None)),
            }
        })
    }

    #[inline(never)]
    fn import_names(&mut self, it: &'p StmtImportFrom, env: &Env<'p>) -> Run<'p, ()> {
        it.names.iter().try_for_each(|alias| {
            if alias.name.as_str() == "*" {
                return self.unsupported("`import *`");
            }
            self.bind_import(env, alias.asname.as_ref().unwrap_or(&alias.name), |run| {
                let (Some(path), 0) = (&it.module, it.level) else {
                    return run.gap(format!(
                        "a program is one file here; paste the definition of `{}` into it",
                        alias.name
                    ));
                };
                let module = run.import(path, Some(&alias.name))?;
                run.attribute(&module, &alias.name)
            })
        })
    }

    /// Gives a name what `import` loads. If that is not simulated, the gap waits for the first use of the name.
    ///
    /// Not so inside another statement, such as `try`: there the program may ask whether the module exists.
    fn bind_import(
        &mut self,
        env: &Env<'p>,
        name: &'p str,
        import: impl FnOnce(&mut Self) -> Run<'p>,
    ) -> Run<'p, ()> {
        let value = match import(self) {
            Err(Stop::Gap(gap)) if matches!(self.at[..], [(PROGRAM, _)]) => {
                self.refused.insert(name, gap.what);
                Value::Marker(Marker::Refused)
            }
            loaded => loaded?,
        };
        self.set(env, name, value)
    }
}
