//! Assigns to names, attributes and items, and deletes them.

use ruff_python_ast::{Expr, StmtAugAssign};
use ruff_text_size::Ranged;

use crate::scopes::Env;
use crate::value::Value;
use crate::{Interpreter, Run};

/// Where a value can be put. What is inside has been computed, once.
enum Target<'p> {
    Name(&'p str),
    Attribute(Value<'p>, &'p str),
    Item(Value<'p>, Value<'p>),
    Several(&'p [Expr]),
}

impl<'p> Interpreter<'p> {
    fn locate(&mut self, target: &'p Expr, env: &Env<'p>) -> Run<'p, Target<'p>> {
        Ok(match target {
            Expr::Name(it) => Target::Name(&it.id),
            Expr::Attribute(it) => Target::Attribute(self.eval_and_hold(&it.value, env)?, &it.attr),
            Expr::Subscript(it) => {
                let of = self.eval_and_hold(&it.value, env)?;
                Target::Item(of, self.eval_and_hold(&it.slice, env)?)
            }
            Expr::Tuple(it) => Target::Several(&it.elts),
            Expr::List(it) => Target::Several(&it.elts),
            _ => return self.unsupported("this assignment"),
        })
    }

    pub(super) fn assign(
        &mut self,
        target: &'p Expr,
        value: &Value<'p>,
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        if let Expr::Name(it) = target {
            return self.set(env, &it.id, value.clone());
        }
        self.within(env.file, target.range(), |run| {
            run.hold(value);
            let target = run.locate(target, env)?;
            run.store(target, value.clone(), env)
        })
    }

    fn store(&mut self, target: Target<'p>, value: Value<'p>, env: &Env<'p>) -> Run<'p, ()> {
        match target {
            Target::Name(name) => self.set(env, name, value),
            Target::Attribute(of, name) => self.set_attribute(&of, name.into(), value),
            Target::Item(of, key) => self.set_item(&of, key, value),
            Target::Several(targets) => {
                let items = self.unpack(&value, targets)?;
                self.held.extend(items.iter().cloned());
                targets.iter().zip(&items).try_for_each(|(target, item)| {
                    let target = if let Expr::Starred(it) = target { &it.value } else { target };
                    self.assign(target, item, env)
                })
            }
        }
    }

    /// Returns one value for each target.
    fn unpack(&mut self, value: &Value<'p>, targets: &[Expr]) -> Run<'p, Vec<Value<'p>>> {
        let wanted = targets.len();
        if let Value::None | Value::Bool(_) | Value::Int(_) | Value::Float(_) = value {
            let why = format!("cannot unpack non-iterable {} object", value.type_name());
            return self.fail("TypeError", why);
        }
        let mut items = self.items(value)?;
        let got = items.len();
        let why = match targets.iter().position(Expr::is_starred_expr) {
            None if got == wanted => return Ok(items),
            None if got < wanted => {
                format!("not enough values to unpack (expected {wanted}, got {got})")
            }
            // CPython would have left the rest in the iterator.
            None if matches!(value, Value::Cursor(_) | Value::Generator(_) | Value::Object(_)) => {
                return self.unsupported("unpacking an iterator with too many values");
            }
            None => format!("too many values to unpack (expected {wanted})"),
            Some(_) if got + 1 < wanted => {
                format!("not enough values to unpack (expected at least {}, got {got})", wanted - 1)
            }
            Some(at) => {
                let middle = items.drain(at..at + got + 1 - wanted).collect();
                items.insert(at, self.list(middle)?);
                return Ok(items);
            }
        };
        self.fail("ValueError", why)
    }

    /// `target += value`
    #[inline(never)]
    pub(super) fn change(&mut self, it: &'p StmtAugAssign, env: &Env<'p>) -> Run<'p, ()> {
        let target = self.locate(&it.target, env)?;
        let old = match &target {
            Target::Name(name) => self.look_up(name, env)?,
            Target::Attribute(of, name) => self.attribute(of, name)?,
            Target::Item(of, key) => self.item(of, key)?,
            Target::Several(_) => return self.unsupported("this assignment"),
        };
        self.hold(&old);
        let by = self.eval(&it.value, env)?;
        let new = self.in_place(it.op, &old, &by)?;
        self.store(target, new, env)
    }

    pub(super) fn delete(&mut self, target: &'p Expr, env: &Env<'p>) -> Run<'p, ()> {
        self.within(env.file, target.range(), |run| match run.locate(target, env)? {
            Target::Name(name) if env.home(name).variables.remove(name) => Ok(()),
            Target::Name(name) if env.is_local(name) => run.unbound(name, true),
            Target::Name(name) => run.fail("NameError", format!("name '{name}' is not defined")),
            Target::Attribute(Value::Object(object), name)
                if object.class.is_fully_known()
                    && object.class.find("__frozen__").is_none()
                    && object.attributes.remove(name) =>
            {
                Ok(())
            }
            Target::Attribute(of, name) => {
                run.unsupported(format!("del {}.{name}", of.type_name()))
            }
            Target::Item(of, key) => run.delete_item(&of, &key),
            Target::Several(targets) => targets.iter().try_for_each(|it| run.delete(it, env)),
        })
    }
}
