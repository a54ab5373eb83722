//! Runs statements.

use std::rc::Rc;

use ruff_python_ast::{
    Expr, Identifier, Operator, Stmt, StmtClassDef, StmtFor, StmtFunctionDef, StmtWhile, WithItem,
};
use ruff_text_size::Ranged;

use crate::python::generators::Consumer;
use crate::python::names::Names;
use crate::python::value::{Body, Class, Env, Scope, Value};
use crate::python::{Interpreter, Run, Stop, methods};

/// Where a value can be put. What is inside has been computed, once.
enum Target<'p> {
    Name(&'p str),
    Attribute(Value<'p>, &'p str),
    Item(Value<'p>, Value<'p>),
    Several(&'p [Expr]),
}

impl<'p> Interpreter<'p> {
    pub(super) fn block(&mut self, body: &'p [Stmt], env: &Env<'p>) -> Run<'p, ()> {
        body.iter().try_for_each(|statement| {
            let mark = self.mark();
            if env.file == 0 {
                self.coverage.begin(statement);
            }
            let result = self
                .enter_range(env.file, statement.range())
                .and_then(|()| self.statement(statement, env));
            self.reset(mark);
            result
        })
    }

    fn statement(&mut self, statement: &'p Stmt, env: &Env<'p>) -> Run<'p, ()> {
        match statement {
            Stmt::Expr(it) => self.eval(&it.value, env).map(|_| ()),
            Stmt::Pass(_) => Ok(()),
            Stmt::Break(_) => Err(Stop::Break),
            Stmt::Continue(_) => Err(Stop::Continue),
            Stmt::Return(it) => Err(Stop::Return(self.eval_or_none(it.value.as_deref(), env)?)),
            Stmt::Assign(it) => {
                let value = self.eval(&it.value, env)?;
                it.targets.iter().try_for_each(|target| self.assign(target, &value, env))
            }
            Stmt::AnnAssign(it) => match &it.value {
                Some(value) => {
                    let value = self.eval(value, env)?;
                    self.assign(&it.target, &value, env)
                }
                None => Ok(()),
            },
            Stmt::AugAssign(it) => self.change(&it.target, it.op, &it.value, env),
            Stmt::Delete(it) => it.targets.iter().try_for_each(|target| self.delete(target, env)),
            Stmt::If(it) => {
                if self.holds(&it.test, env)? {
                    return self.block(&it.body, env);
                }
                for clause in &it.elif_else_clauses {
                    if clause.test.as_ref().map_or(Ok(true), |test| self.holds(test, env))? {
                        return self.block(&clause.body, env);
                    }
                }
                Ok(())
            }
            Stmt::While(it) => self.repeat(it, env),
            Stmt::For(it) => self.for_each(it, env),
            Stmt::With(it) => self.with(&it.items, &it.body, env),
            Stmt::Try(it) => self.attempt(it, env),
            Stmt::Raise(it) => self.raise(it.exc.as_deref(), env),
            Stmt::Assert(it) => {
                if self.holds(&it.test, env)? {
                    return Ok(());
                }
                let text = match &it.msg {
                    Some(text) => {
                        let text = self.eval(text, env)?;
                        self.text(&text)?
                    }
                    None => String::new(),
                };
                self.fail("AssertionError", text)
            }
            Stmt::Import(it) => it.names.iter().try_for_each(|alias| {
                let path = alias.name.as_str();
                let module = self.import(path)?;
                let (name, module) = match (&alias.asname, path.split_once('.')) {
                    (Some(name), _) => (name.as_str(), module),
                    // `import redis.exceptions` gives the program `redis`.
                    (None, Some((first, _))) => (first, self.import(first)?),
                    (None, None) => (path, module),
                };
                self.set(env, name, module);
                Ok(())
            }),
            Stmt::ImportFrom(it) => it.names.iter().try_for_each(|alias| {
                let value = self
                    .import_from(it.module.as_ref().map_or("", Identifier::as_str), &alias.name)?;
                self.set(env, alias.asname.as_ref().unwrap_or(&alias.name), value);
                Ok(())
            }),
            // `names` has seen to them.
            Stmt::Global(_) | Stmt::Nonlocal(_) => Ok(()),
            Stmt::FunctionDef(it) => self.define_function(it, env),
            Stmt::ClassDef(it) => self.define_class(it, env),
            Stmt::Match(_) | Stmt::TypeAlias(_) | Stmt::IpyEscapeCommand(_) => {
                self.fail("NotImplementedError", "this statement is not simulated")
            }
        }
    }

    pub(super) fn holds(&mut self, test: &'p Expr, env: &Env<'p>) -> Run<'p, bool> {
        let value = self.eval(test, env)?;
        self.truth(&value)
    }

    fn repeat(&mut self, it: &'p StmtWhile, env: &Env<'p>) -> Run<'p, ()> {
        while self.holds(&it.test, env)? {
            self.step()?;
            match self.block(&it.body, env) {
                Ok(()) | Err(Stop::Continue) => {}
                Err(Stop::Break) => return Ok(()),
                Err(stop) => return Err(stop),
            }
        }
        self.block(&it.orelse, env)
    }

    fn for_each(&mut self, it: &'p StmtFor, env: &Env<'p>) -> Run<'p, ()> {
        let over = self.eval(&it.iter, env)?;
        if let Value::Generator(generator) = &over {
            let consumer =
                Consumer::For { target: &it.target, body: &it.body, env: Rc::clone(env) };
            return match self.generate(generator, consumer) {
                Ok(()) => self.block(&it.orelse, env),
                Err(Stop::Close(stop)) if matches!(*stop, Stop::Break) => Ok(()),
                Err(Stop::Close(stop)) => Err(*stop),
                Err(stop) => Err(stop),
            };
        }
        let items = self.items(&over)?;
        self.hold(&Value::list(items.clone()));
        let mark = self.mark();
        for (at, item) in items.into_iter().enumerate() {
            self.step()?;
            self.hold(&Value::Int(at as i64));
            self.assign(&it.target, &item, env)?;
            match self.block(&it.body, env) {
                Ok(()) | Err(Stop::Continue) => {}
                Err(Stop::Break) => return Ok(()),
                Err(stop) => return Err(stop),
            }
            self.reset(mark);
        }
        self.block(&it.orelse, env)
    }

    pub(super) fn with(
        &mut self,
        items: &'p [WithItem],
        body: &'p [Stmt],
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        let Some((item, rest)) = items.split_first() else { return self.block(body, env) };
        let manager = self.eval(&item.context_expr, env)?;
        let target = item.optional_vars.as_deref();
        if let Value::Generator(generator) = &manager
            && generator.function.manages
        {
            return self
                .generate(generator, Consumer::With { target, rest, body, env: Rc::clone(env) });
        }
        self.hold(&manager);
        let enter = self.attribute(&manager, "__enter__")?;
        let exit = self.attribute(&manager, "__exit__")?;
        let entered = self.call(&enter, vec![], vec![])?;
        let result = match target {
            Some(target) => self.assign(target, &entered, env),
            None => Ok(()),
        };
        let result = result.and_then(|()| self.with(rest, body, env));
        if result.as_ref().is_err_and(|stop| !stop.runs_cleanup()) {
            return result;
        }
        self.hold_result(&result);
        let (class, error) = match &result {
            Err(Stop::Raise(error)) => (self.type_of(error), error.clone()),
            _ => (Value::None, Value::None),
        };
        let swallows = self.call(&exit, vec![class, error, Value::None], vec![])?;
        if matches!(result, Err(Stop::Raise(_))) && self.truth(&swallows)? {
            Ok(())
        } else {
            result
        }
    }

    fn define_function(&mut self, it: &'p StmtFunctionDef, env: &Env<'p>) -> Run<'p, ()> {
        if it.is_async {
            return self.fail("NotImplementedError", "async functions are not simulated");
        }
        let body = Body::Block(&it.body);
        let function = self.function(&it.name, Some(&it.parameters), body, it.range(), env)?;
        let function = Value::Function(function);
        self.keep(&function);
        let value = self.decorate(function, &it.decorator_list, env)?;
        self.set(env, &it.name, value);
        Ok(())
    }

    fn define_class(&mut self, it: &'p StmtClassDef, env: &Env<'p>) -> Run<'p, ()> {
        let mut bases = Vec::new();
        for base in it.arguments.iter().flat_map(|arguments| &arguments.args) {
            match self.eval(base, env)? {
                Value::Class(base) => bases.push(base),
                // `object`, and names that are only for annotations
                Value::Native("object") | Value::None => {}
                other => {
                    return self
                        .fail("TypeError", format!("cannot inherit from a {}", other.type_name()));
                }
            }
        }
        let body = Scope::inside(env, Names::default());
        self.scopes.push(Rc::clone(&body));
        self.block(&it.body, &body)?;
        let annotated = it.body.iter().filter_map(|statement| match statement {
            Stmt::AnnAssign(it) => it.target.as_name_expr().map(|name| Value::str(&name.id)),
            _ => None,
        });
        let annotated: Vec<_> = annotated.collect();
        if !annotated.is_empty() {
            body.set("__annotations__", Value::tuple(annotated));
        }
        // Methods do not see the names of their class, so none stay there.
        let attributes = body.variables.take().into();
        let (name, offset) = (it.name.as_str().into(), it.range().start().into());
        let class =
            Value::Class(Rc::new(Class { name, bases, attributes, file: env.file, offset }));
        self.keep(&class);
        let value = self.decorate(class, &it.decorator_list, env)?;
        self.set(env, &it.name, value);
        Ok(())
    }

    pub(super) fn set(&mut self, env: &Env<'p>, name: &str, value: Value<'p>) {
        env.home(name).set(name, value);
    }

    fn locate(&mut self, target: &'p Expr, env: &Env<'p>) -> Run<'p, Target<'p>> {
        Ok(match target {
            Expr::Name(it) => Target::Name(&it.id),
            Expr::Attribute(it) => Target::Attribute(self.eval(&it.value, env)?, &it.attr),
            Expr::Subscript(it) => {
                let of = self.eval(&it.value, env)?;
                self.hold(&of);
                Target::Item(of, self.eval(&it.slice, env)?)
            }
            Expr::Tuple(it) => Target::Several(&it.elts),
            Expr::List(it) => Target::Several(&it.elts),
            _ => return self.fail("SyntaxError", "cannot assign to this"),
        })
    }

    pub(super) fn assign(
        &mut self,
        target: &'p Expr,
        value: &Value<'p>,
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        if let Expr::Name(it) = target {
            self.set(env, &it.id, value.clone());
            return Ok(());
        }
        self.hold(value);
        let target = self.locate(target, env)?;
        self.store(target, value, env)
    }

    fn store(&mut self, target: Target<'p>, value: &Value<'p>, env: &Env<'p>) -> Run<'p, ()> {
        match target {
            Target::Name(name) => self.set(env, name, value.clone()),
            Target::Attribute(of, name) => return self.set_attribute(&of, name, value.clone()),
            Target::Item(of, key) => return self.set_item(&of, &key, value.clone()),
            Target::Several(targets) => {
                let mut items = self.items(value)?;
                let starred = targets.iter().position(Expr::is_starred_expr);
                if let Some(at) = starred
                    && items.len() + 1 >= targets.len()
                {
                    let rest = items.split_off(at);
                    let after = targets.len() - at - 1;
                    let (middle, last) = rest.split_at(rest.len() - after);
                    items.push(Value::list(middle.to_vec()));
                    items.extend(last.iter().cloned());
                }
                if items.len() != targets.len() {
                    let why =
                        format!("cannot unpack {} values into {}", items.len(), targets.len());
                    return self.fail("ValueError", why);
                }
                for (target, item) in targets.iter().zip(&items) {
                    let target = if let Expr::Starred(it) = target { &it.value } else { target };
                    self.assign(target, item, env)?;
                }
            }
        }
        Ok(())
    }

    /// `target += by`
    fn change(
        &mut self,
        target: &'p Expr,
        op: Operator,
        by: &'p Expr,
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        let target = self.locate(target, env)?;
        let old = match &target {
            Target::Name(name) => self.look_up(name, env)?,
            Target::Attribute(of, name) => {
                self.hold(of);
                self.attribute(of, name)?
            }
            Target::Item(of, key) => {
                self.hold(key);
                self.item(of, key)?
            }
            Target::Several(_) => return self.fail("SyntaxError", "cannot assign to this"),
        };
        self.hold(&old);
        let by = self.eval(by, env)?;
        let new = match (&old, op) {
            // The same list grows.
            (Value::List(list), Operator::Add) => {
                let more = self.items(&by)?;
                self.room(list.borrow().len() + more.len())?;
                list.borrow_mut().extend(more);
                old
            }
            _ => self.binary(op, &old, &by)?,
        };
        self.store(target, &new, env)
    }

    fn delete(&mut self, target: &'p Expr, env: &Env<'p>) -> Run<'p, ()> {
        match self.locate(target, env)? {
            Target::Name(name) => {
                if env.home(name).variables.borrow_mut().remove(name).is_none() {
                    return self.fail("NameError", format!("name '{name}' is not defined"));
                }
            }
            Target::Attribute(Value::Object(object), name) => {
                if object.attributes.borrow_mut().remove(name).is_none() {
                    return self.fail("AttributeError", name);
                }
            }
            Target::Item(Value::Dict(dict), key) => {
                if methods::remove(&dict, &key).is_none() {
                    return Err(self.key_error(&key));
                }
            }
            Target::Several(targets) => {
                return targets.iter().try_for_each(|target| self.delete(target, env));
            }
            _ => return self.fail("NotImplementedError", "this use of del is not simulated"),
        }
        Ok(())
    }
}
