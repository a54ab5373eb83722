//! Defines and calls functions.

use std::cell::OnceCell;
use std::rc::Rc;

use ruff_python_ast::{Decorator, Parameters, Stmt, StmtFunctionDef};
use ruff_text_size::{Ranged, TextRange};

use crate::generators::Code;
use crate::modules::{self, PROGRAM};
use crate::names::Names;
use crate::scopes::{Env, Kind, MOST_NAMES, Scope, Variables};
use crate::value::{Body, Function, Marker, Value};
use crate::{Interpreter, Run, Stop};

pub(super) type Named<'p> = Vec<(Rc<str>, Value<'p>)>;

/// For a call, besides its parameters.
const STEPS_OF_A_CALL: usize = 3;

impl<'p> Interpreter<'p> {
    #[inline(never)]
    pub(super) fn define_function(
        &mut self,
        it: &'p StmtFunctionDef,
        env: &Env<'p>,
    ) -> Run<'p, ()> {
        let decorators = self.decorators(&it.decorator_list, env)?;
        let body = if it.is_async { Body::Async(&it.body) } else { Body::Block(&it.body) };
        let function =
            self.function(&it.name, Some(&it.parameters), body, it.start().into(), env)?;
        let function = self.decorate(function, decorators)?;
        self.set(env, &it.name, function)
    }

    pub(super) fn function(
        &mut self,
        name: &'p str,
        parameters: Option<&'p Parameters>,
        body: Body<'p>,
        offset: u32,
        env: &Env<'p>,
    ) -> Run<'p> {
        let mut defaults = Vec::new();
        let all = parameters.iter().flat_map(|all| all.iter_non_variadic_params());
        for default in all.filter_map(|parameter| parameter.default.as_deref()) {
            defaults.push(self.eval_and_hold(default, env)?);
        }
        let (names, attributes, env) = (OnceCell::new(), Variables::default(), Rc::clone(env));
        let function =
            Function { name, parameters, defaults, body, names, attributes, env, offset };
        self.keep(8 + parameters.map_or(0, Parameters::len), Value::Function(Rc::new(function)))
    }

    pub(super) fn decorators(
        &mut self,
        decorators: &'p [Decorator],
        env: &Env<'p>,
    ) -> Run<'p, Vec<Value<'p>>> {
        decorators.iter().map(|it| self.eval_and_hold(&it.expression, env)).collect()
    }

    pub(super) fn decorate(&mut self, value: Value<'p>, decorators: Vec<Value<'p>>) -> Run<'p> {
        decorators.iter().rev().try_fold(value, |value, decorator| {
            self.hold(&value);
            self.call(decorator, vec![value], vec![])
        })
    }

    pub(super) fn call(
        &mut self,
        function: &Value<'p>,
        mut arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        match function {
            Value::Function(function) | Value::StaticMethod(function) => {
                self.enter(function, arguments, named)
            }
            Value::Method(method) => {
                arguments.insert(0, method.0.clone());
                self.enter(&method.1, arguments, named)
            }
            Value::Class(class) => self.nested(|run| run.make(class, arguments, named)),
            Value::Native(name) => self.nested(|run| run.native(name, arguments, named)),
            Value::NativeMethod(method) => self.method(&method.0, method.1, arguments, named),
            Value::Marker(Marker::Annotation) => self.unsupported(
                "calling a name that is only for type annotations here, such as NamedTuple(…) or @overload,",
            ),
            _ => match self.special(function, "__call__")? {
                Some(method) => self.nested(|run| run.call(&method, arguments, named)),
                None => {
                    let why = format!("'{}' object is not callable", function.type_name());
                    self.mismatch("calling", &[function], why)
                }
            },
        }
    }

    /// Calls a method that Python calls by itself, such as `__eq__`. What it is called for has nothing held, so
    /// it may not call the world.
    pub(super) fn call_unasked(
        &mut self,
        method: &Value<'p>,
        arguments: Vec<Value<'p>>,
    ) -> Run<'p> {
        self.unasked += 1;
        let result = self.nested(|run| run.call(method, arguments, vec![]));
        self.unasked -= 1;
        result
    }

    pub(super) fn enter(
        &mut self,
        function: &Rc<Function<'p>>,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        let names = function.names.get_or_init(|| {
            let known = self.names.entry((function.env.file, function.offset));
            Rc::clone(known.or_insert_with(|| Rc::new(Names::of(function))))
        });
        if names.local.len() + names.global.len() + names.nonlocal.len() > MOST_NAMES {
            return self.unsupported(format!("a function with over {MOST_NAMES} names"));
        }
        self.spend_on_entering(STEPS_OF_A_CALL + names.local.len())?;
        let env = Scope::inside(&function.env, Kind::Function(Rc::clone(names)));
        self.bind(function, arguments, named, &env.variables)?;
        let mark = self.mark();
        self.scopes.push(Rc::clone(&env));
        let result = match function.body {
            Body::Block(body) if names.yields => {
                self.generator(Code::Block(body), function.offset, env, vec![])
            }
            Body::Block(body) => match self.nested(|run| run.block(body, &env)) {
                Ok(()) => Ok(Value::None),
                Err(Stop::Return(value)) => Ok(value),
                Err(stop) => Err(stop),
            },
            Body::Lambda(body) => self.eval(body, &env),
            Body::Async(body) if names.yields => self.async_generator(function, body, env),
            Body::Async(body) => self.coroutine(body, function.offset, env),
        };
        self.reset(mark);
        result
    }

    /// Makes a plain generator for `asynccontextmanager`, which hides it from the program. Any other call is a gap.
    fn async_generator(
        &mut self,
        function: &Function<'p>,
        body: &'p [Stmt],
        env: Env<'p>,
    ) -> Run<'p> {
        if modules::name_of(self.file()) == "contextlib.asynccontextmanager" {
            return self.generator(Code::Block(body), function.offset, env, vec![]);
        }
        // If it is `pay`, no line of the program is under way.
        if self.at.is_empty() {
            self.at.push((function.env.file, TextRange::empty(function.offset.into())));
        }
        self.unsupported(format!("the async generator {}()", function.name))
    }

    #[inline(never)]
    fn bind(
        &mut self,
        function: &Function<'p>,
        arguments: Vec<Value<'p>>,
        mut named: Named<'p>,
        variables: &Variables<'p>,
    ) -> Run<'p, ()> {
        let mut given = arguments.into_iter();
        if let Some(parameters) = function.parameters {
            let mut defaults = function.defaults.iter();
            let only_by_place = parameters.posonlyargs.len();
            let by_place = only_by_place + parameters.args.len();
            for (at, parameter) in parameters.iter_non_variadic_params().enumerate() {
                let name = parameter.name().as_str();
                let default = parameter.default.as_ref().and_then(|_| defaults.next());
                let by_name = named.iter().position(|it| at >= only_by_place && &*it.0 == name);
                let value =
                    match (if at < by_place { given.next() } else { None }, by_name, default) {
                        (Some(value), None, _) => value,
                        (None, Some(at), _) => named.remove(at).1,
                        (None, None, Some(default)) => default.clone(),
                        (Some(_), Some(_), _) => {
                            let why = format!("got multiple values for argument '{name}'");
                            return self.misfit(function, &why, &format!("{name} given twice"));
                        }
                        (None, None, None) => {
                            let why = format!("missing 1 required positional argument: '{name}'");
                            return self.misfit(function, &why, &format!("no {name}"));
                        }
                    };
                variables.set(name, value);
            }
            if let Some(rest) = &parameters.vararg {
                variables.set(rest.name.as_str(), self.tuple(given.by_ref().collect())?);
            }
            if let Some(rest) = &parameters.kwarg {
                let pairs = named.drain(..).map(|(name, value)| (Value::Str(name), value));
                variables.set(rest.name.as_str(), self.dict(pairs.collect())?);
            }
        }
        if let Some((name, _)) = named.first() {
            let why = format!("got an unexpected keyword argument '{name}'");
            return self.misfit(function, &why, &format!("the argument {name}"));
        }
        if given.next().is_some() {
            return self.misfit(function, "got too many positional arguments", "so many arguments");
        }
        Ok(())
    }

    /// Fails for arguments that do not fit. A function of our modules may take fewer than the real one.
    #[inline(never)]
    fn misfit(&mut self, function: &Function<'p>, why: &str, with: &str) -> Run<'p, ()> {
        let name = function.name;
        if function.env.file == PROGRAM {
            return self.fail("TypeError", format!("{name}() {why}"));
        }
        if crate::modules::name_of(function.env.file) == crate::transfer::BANKS {
            // A `TypeError` could hide in an `except Exception`.
            return self.gap(format!("{name}() {why}"));
        }
        let owner = match function.env.variables.get("__class__") {
            Some(Value::Class(class)) => class.name,
            _ => modules::name_of(function.env.file),
        };
        match name {
            "__init__" => self.unsupported(format!("{owner}() with {with}")),
            _ => self.unsupported(format!("{owner}.{name}() with {with}")),
        }
    }
}
