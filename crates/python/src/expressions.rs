//! Computes expressions.

use ruff_python_ast::{
    BoolOp, ConversionFlag, Expr, ExprBoolOp, ExprCall, ExprCompare, ExprDict, ExprFString,
    ExprSubscript, FStringPartRef, InterpolatedStringElement, InterpolatedStringElements, Keyword,
    Number,
};
use ruff_text_size::Ranged;

use crate::calls::Named;
use crate::generators::Code;
use crate::scopes::{Env, Kind};
use crate::value::{Body, Marker, Value};
use crate::{Interpreter, Run};

impl<'p> Interpreter<'p> {
    pub(super) fn eval(&mut self, expression: &'p Expr, env: &Env<'p>) -> Run<'p> {
        self.spend(1)?;
        match expression {
            Expr::Name(it) => self.look_up(&it.id, env),
            Expr::NoneLiteral(_) => Ok(Value::None),
            Expr::BooleanLiteral(it) => Ok(Value::Bool(it.value)),
            Expr::StringLiteral(it) => self.str(it.value.to_str()),
            Expr::NumberLiteral(it) => self.number(&it.value),
            _ => self.within(env.file, expression.range(), |run| run.compute(expression, env)),
        }
    }

    pub(super) fn eval_or_none(&mut self, expression: Option<&'p Expr>, env: &Env<'p>) -> Run<'p> {
        expression.map_or(Ok(Value::None), |expression| self.eval(expression, env))
    }

    pub(super) fn eval_and_hold(&mut self, expression: &'p Expr, env: &Env<'p>) -> Run<'p> {
        let value = self.eval(expression, env)?;
        self.hold(&value);
        Ok(value)
    }

    /// Holds each of them, too.
    pub(super) fn eval_all(&mut self, all: &'p [Expr], env: &Env<'p>) -> Run<'p, Vec<Value<'p>>> {
        // With room for the `self` of a method.
        let mut values = Vec::with_capacity(all.len() + 1);
        for one in all {
            if let Expr::Starred(it) = one {
                let more = self.eval(&it.value, env)?;
                let more = self.within(env.file, it.range, |run| run.items(&more))?;
                self.held.extend(more.iter().cloned());
                values.extend(more);
            } else {
                values.push(self.eval_and_hold(one, env)?);
            }
        }
        Ok(values)
    }

    fn number(&mut self, number: &Number) -> Run<'p> {
        match number {
            Number::Int(number) => match number.as_u64() {
                Some(number) => Ok(Value::Int(number.into())),
                None => self.int_of_text(&Value::str(&number.to_string()), 0),
            },
            Number::Float(number) => Ok(Value::Float(*number)),
            Number::Complex { .. } => self.unsupported("a complex number"),
        }
    }

    fn compute(&mut self, expression: &'p Expr, env: &Env<'p>) -> Run<'p> {
        match expression {
            Expr::Call(it) => self.eval_call(it, env),
            Expr::Attribute(it) => {
                let of = self.eval(&it.value, env)?;
                self.attribute(&of, &it.attr)
            }
            Expr::Subscript(it) => self.eval_subscript(it, env),
            Expr::Await(awaited) => {
                self.eval(&awaited.value, env).and_then(|value| self.wait_for(&value))
            }
            Expr::Compare(it) => self.eval_comparison(it, env),
            Expr::BoolOp(it) => self.eval_logic(it, env),
            Expr::BinOp(it) => {
                let left = self.eval_and_hold(&it.left, env)?;
                let right = self.eval(&it.right, env)?;
                self.binary(it.op, &left, &right)
            }
            Expr::UnaryOp(it) => {
                let value = self.eval(&it.operand, env)?;
                self.unary(it.op, &value)
            }
            Expr::If(it) => {
                let branch = if self.holds(&it.test, env)? { &it.body } else { &it.orelse };
                self.eval(branch, env)
            }
            Expr::Named(it) if !matches!(env.kind, Kind::Comprehension) => {
                let value = self.eval(&it.value, env)?;
                self.assign(&it.target, &value, env)?;
                Ok(value)
            }
            _ => self.build(expression, env),
        }
    }

    /// Computes an expression that makes a new value.
    #[inline(never)]
    fn build(&mut self, expression: &'p Expr, env: &Env<'p>) -> Run<'p> {
        match expression {
            Expr::EllipsisLiteral(_) => Ok(Value::Marker(Marker::Ellipsis)),
            Expr::BytesLiteral(it) => self.bytes(&it.value.bytes().collect::<Vec<_>>()),
            Expr::FString(it) => self.eval_f_string(it, env),
            Expr::List(it) => self.eval_all(&it.elts, env).and_then(|items| self.list(items)),
            Expr::Tuple(it) => self.eval_all(&it.elts, env).and_then(|items| self.tuple(items)),
            Expr::Set(it) => self.eval_all(&it.elts, env).and_then(|items| self.set_of(items)),
            Expr::Dict(it) => self.eval_dict(it, env),
            Expr::ListComp(it) => {
                self.comprehend(&it.generators, &[&it.elt], env).and_then(|items| self.list(items))
            }
            Expr::SetComp(it) => {
                let items = self.comprehend(&it.generators, &[&it.elt], env)?;
                self.set_of(items)
            }
            Expr::DictComp(it) if let Some(key) = &it.key => {
                let parts = self.comprehend(&it.generators, &[key, &it.value], env)?;
                self.dict(parts.chunks(2).map(|pair| (pair[0].clone(), pair[1].clone())).collect())
            }
            Expr::Generator(it) => {
                let (scope, iterators) = self.start_comprehension(&it.generators, env)?;
                self.generator(Code::Expression(it), it.start().into(), scope, iterators)
            }
            Expr::Lambda(it) => {
                let (parameters, body) = (it.parameters.as_deref(), Body::Lambda(&it.body));
                self.function("<lambda>", parameters, body, it.start().into(), env)
            }
            Expr::Yield(_) | Expr::YieldFrom(_) => self.unsupported("using the value of `yield`"),
            Expr::Slice(_) => self.unsupported("this use of a slice"),
            _ => self.unsupported("this expression"),
        }
    }

    #[inline(never)]
    fn eval_logic(&mut self, it: &'p ExprBoolOp, env: &Env<'p>) -> Run<'p> {
        let Some((last, others)) = it.values.split_last() else { return Ok(Value::None) };
        for part in others {
            let value = self.eval(part, env)?;
            if self.truth(&value)? != (it.op == BoolOp::And) {
                return Ok(value);
            }
        }
        self.eval(last, env)
    }

    #[inline(never)]
    fn eval_comparison(&mut self, it: &'p ExprCompare, env: &Env<'p>) -> Run<'p> {
        let mut left = self.eval_and_hold(it.first_operand(), env)?;
        let mut result = Value::Bool(true);
        for (op, right) in it.ops.iter().zip(it.comparators()) {
            if !self.truth(&result)? {
                break;
            }
            let right = self.eval_and_hold(right, env)?;
            result = self.compare(*op, &left, &right)?;
            left = right;
        }
        Ok(result)
    }

    #[inline(never)]
    fn eval_subscript(&mut self, it: &'p ExprSubscript, env: &Env<'p>) -> Run<'p> {
        let of = self.eval_and_hold(&it.value, env)?;
        let Expr::Slice(slice) = &*it.slice else {
            let key = self.eval(&it.slice, env)?;
            return self.item(&of, &key);
        };
        let mut bounds = [None; 3];
        for (bound, part) in bounds.iter_mut().zip([&slice.lower, &slice.upper, &slice.step]) {
            let value = self.eval_or_none(part.as_deref(), env)?;
            self.hold(&value);
            *bound = value.as_int();
            if bound.is_none() && !matches!(value, Value::None) {
                return self.unsupported(format!("a slice with a {}", value.type_name()));
            }
        }
        self.slice(&of, bounds)
    }

    #[inline(never)]
    fn eval_dict(&mut self, it: &'p ExprDict, env: &Env<'p>) -> Run<'p> {
        let mut pairs = Vec::new();
        for item in &it.items {
            match &item.key {
                Some(key) => {
                    pairs.push((
                        self.eval_and_hold(key, env)?,
                        self.eval_and_hold(&item.value, env)?,
                    ));
                }
                None => pairs.extend(self.eval_pairs(&item.value, env)?),
            }
        }
        self.dict(pairs)
    }

    /// Computes and holds what `**` takes apart.
    fn eval_pairs(&mut self, of: &'p Expr, env: &Env<'p>) -> Run<'p, Vec<(Value<'p>, Value<'p>)>> {
        let of = self.eval(of, env)?;
        let Value::Dict(table) = &of else {
            return self.unsupported(format!("** before a {}", of.type_name()));
        };
        self.spend(2 * table.len())?;
        let pairs = table.pairs();
        self.held.extend(pairs.iter().flat_map(|(key, value)| [key.clone(), value.clone()]));
        Ok(pairs)
    }

    fn eval_call(&mut self, it: &'p ExprCall, env: &Env<'p>) -> Run<'p> {
        let function = self.eval_and_hold(&it.func, env)?;
        if matches!(function, Value::Native("super")) && it.arguments.is_empty() {
            return self.implicit_super(env);
        }
        let arguments = match (&function, &it.arguments.args[..]) {
            (Value::Native("isinstance" | "issubclass"), [one, classes @ Expr::Call(_)])
                if !one.is_starred_expr() =>
            {
                let all = vec![self.eval_and_hold(one, env)?, self.eval_classes(classes, env)?];
                self.hold(&all[1]);
                all
            }
            (_, all) => self.eval_all(all, env)?,
        };
        let named = self.eval_named(&it.arguments.keywords, env)?;
        self.call(&function, arguments, named)
    }

    /// Evaluates the classes of `isinstance` or `except`. Their order does not matter, so `tuple(…)` may take a set.
    #[inline(never)]
    pub(super) fn eval_classes(&mut self, classes: &'p Expr, env: &Env<'p>) -> Run<'p> {
        if let Expr::Call(ExprCall { func, arguments, .. }) = classes
            && matches!(&**func, Expr::Name(name) if name.id == "tuple")
            && let ([all], []) = (&arguments.args[..], &arguments.keywords[..])
            && !all.is_starred_expr()
        {
            let (function, all) = (self.eval_and_hold(func, env)?, self.eval_and_hold(all, env)?);
            let all = match (&function, all) {
                (Value::Native("tuple"), Value::Set(table)) => Value::Dict(table),
                (_, all) => all,
            };
            return self.call(&function, vec![all], Named::new());
        }
        self.eval(classes, env)
    }

    #[inline(never)]
    fn eval_named(&mut self, keywords: &'p [Keyword], env: &Env<'p>) -> Run<'p, Named<'p>> {
        let mut named = Named::new();
        for keyword in keywords {
            let more = match &keyword.arg {
                Some(name) => vec![(Value::str(name), self.eval_and_hold(&keyword.value, env)?)],
                None => self.eval_pairs(&keyword.value, env)?,
            };
            for (name, value) in more {
                let Value::Str(name) = name.plain() else {
                    return self.fail("TypeError", "keywords must be strings");
                };
                self.spend(1 + named.len() / 4)?;
                if named.iter().any(|(known, _)| *known == name) {
                    let why = format!("got multiple values for keyword argument '{name}'");
                    return self.fail("TypeError", why);
                }
                named.push((name, value));
            }
        }
        Ok(named)
    }

    #[inline(never)]
    fn eval_f_string(&mut self, it: &'p ExprFString, env: &Env<'p>) -> Run<'p> {
        let mut text = String::new();
        for part in it.value.iter() {
            match part {
                FStringPartRef::Literal(literal) => text += literal.as_str(),
                FStringPartRef::FString(it) => text += &self.interpolate(&it.elements, env)?,
            }
        }
        self.str(text)
    }

    /// Holds the text of each field.
    fn interpolate(
        &mut self,
        elements: &'p InterpolatedStringElements,
        env: &Env<'p>,
    ) -> Run<'p, String> {
        let mut text = String::new();
        for element in elements.iter() {
            let it = match element {
                InterpolatedStringElement::Interpolation(it) => it,
                InterpolatedStringElement::Literal(literal) => {
                    text += &literal.value;
                    continue;
                }
            };
            let value = self.eval_and_hold(&it.expression, env)?;
            let spec = it.format_spec.as_ref().map(|spec| self.interpolate(&spec.elements, env));
            let spec = spec.transpose()?;
            // `{name=}`
            text += it.debug_text.as_ref().map_or("", |debug| debug.as_str());
            let conversion = match it.conversion {
                ConversionFlag::None if it.debug_text.is_some() && spec.is_none() => Some('r'),
                conversion => conversion.to_char(),
            };
            let field = self.field(&value, conversion, &spec.unwrap_or_default())?;
            text += &field;
            let field = self.str(field)?;
            self.hold(&field);
        }
        Ok(text)
    }
}
