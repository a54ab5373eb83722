//! What programs compute with.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use num_bigint::BigInt;
use num_traits::ToPrimitive;
use ruff_python_ast::{Expr, Parameters, Stmt};

use crate::builtins;
use crate::classes::Class;
use crate::generators::Generator;
use crate::iteration::{Cursor, Range};
use crate::modules::PROGRAM;
use crate::names::Names;
use crate::scopes::{Env, Variables};
use crate::table::Table;

pub(super) type List<'p> = Rc<RefCell<Vec<Value<'p>>>>;

/// A value. Those that contain others are made by the interpreter, which counts them: see [`super::limits`].
#[derive(Clone)]
pub(super) enum Value<'p> {
    None,
    Bool(bool),
    Int(i128),
    /// A whole number that does not fit an `Int`.
    Long(Rc<BigInt>),
    Float(f64),
    Str(Rc<str>),
    Bytes(Rc<[u8]>),
    Tuple(Rc<[Value<'p>]>),
    List(List<'p>),
    /// A `set` or a `frozenset`.
    Set(Rc<Table<'p>>),
    Dict(Rc<Table<'p>>),
    View(View, Rc<Table<'p>>),
    Range(Rc<Range>),
    Function(Rc<Function<'p>>),
    /// A function of a class, after what it is called on.
    Method(Rc<(Value<'p>, Rc<Function<'p>>)>),
    /// A function or type that Rust brings, by its name.
    Native(&'static str),
    /// A method of a string, a list and the like, after what it is called on.
    NativeMethod(Rc<(Value<'p>, &'static str)>),
    /// A getter and its setter.
    Property(Rc<Function<'p>>, Option<Rc<Function<'p>>>),
    StaticMethod(Rc<Function<'p>>),
    ClassMethod(Rc<Function<'p>>),
    Class(Rc<Class<'p>>),
    Object(Rc<Object<'p>>),
    /// The result of `super()`: the class after which to look, and the object.
    Super(Rc<(Rc<Class<'p>>, Value<'p>)>),
    Module(Env<'p>),
    Cursor(Rc<Cursor<'p>>),
    Generator(Rc<Generator<'p>>),
    /// The result of calling an `async def`. Like a generator, it is code with its variables.
    Coroutine(Rc<Generator<'p>>),
    Marker(Marker),
}

/// The part of a dict that `keys()`, `values()` or `items()` shows.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum View {
    Keys,
    Values,
    Items,
}

/// A value that can be passed around, and little else.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Marker {
    NotImplemented,
    Ellipsis,
    Traceback,
    /// The module `typing`.
    Typing,
    /// Any of its names.
    Annotation,
    /// The value of an imported name that is not simulated. No expression yields it: looking the name up is a gap.
    Refused,
}

#[derive(Clone, Copy)]
pub(super) enum Body<'p> {
    Block(&'p [Stmt]),
    Lambda(&'p Expr),
    /// The body of an `async def`.
    Async(&'p [Stmt]),
}

pub(super) struct Function<'p> {
    pub name: &'p str,
    pub parameters: Option<&'p Parameters>,
    pub defaults: Vec<Value<'p>>,
    pub body: Body<'p>,
    /// Most functions are never called, and need none.
    pub names: OnceCell<Rc<Names<'p>>>,
    pub attributes: Variables<'p>,
    /// Where it was defined.
    pub env: Env<'p>,
    pub offset: u32,
}

pub(super) struct Object<'p> {
    pub class: Rc<Class<'p>>,
    pub attributes: Variables<'p>,
    /// Where an exception was first raised; else 0.
    pub line: Cell<u32>,
}

impl<'p> Value<'p> {
    /// Makes a text that is known to be short. Others are made by [`super::Interpreter::str`].
    pub(super) fn str(text: &str) -> Value<'p> {
        Value::Str(text.into())
    }

    pub(super) fn count(count: usize) -> Value<'p> {
        Value::Int(count as i128)
    }

    /// Reads an `int`, which may be a `bool`.
    pub(super) fn as_int(&self) -> Option<i128> {
        match self {
            Value::Bool(yes) => Some((*yes).into()),
            Value::Int(number) => Some(*number),
            _ => None,
        }
    }

    /// Reads any number.
    pub(super) fn as_float(&self) -> Option<f64> {
        match self {
            Value::Float(number) => Some(*number),
            Value::Long(number) => number.to_f64(),
            _ => self.as_int().map(|number| number as f64),
        }
    }

    /// Whether we know all that CPython can do with it, so that what we cannot do is the program's mistake.
    pub(super) fn is_fully_known(&self) -> bool {
        match self {
            Value::None | Value::Bool(_) | Value::Int(_) | Value::Float(_) => true,
            Value::Str(_) | Value::Bytes(_) => true,
            Value::Tuple(_) | Value::List(_) | Value::Set(_) | Value::Dict(_) => true,
            Value::Function(function) => function.env.file == PROGRAM,
            Value::Generator(generator) => generator.env.file == PROGRAM,
            Value::Object(object) => object.class.is_fully_known(),
            _ => false,
        }
    }

    pub(super) fn type_name(&self) -> &'p str {
        match self {
            Value::Object(object) => object.class.name,
            _ => self.native_type(),
        }
    }

    /// Names the type of anything but an object of a class.
    pub(super) fn native_type(&self) -> &'static str {
        match self {
            Value::None => "NoneType",
            Value::Bool(_) => "bool",
            Value::Int(_) | Value::Long(_) => "int",
            Value::Float(_) => "float",
            Value::Str(_) => "str",
            Value::Bytes(_) => "bytes",
            Value::Tuple(_) => "tuple",
            Value::List(_) => "list",
            Value::Set(table) if table.is_frozen => "frozenset",
            Value::Set(_) => "set",
            Value::Dict(_) => "dict",
            Value::View(View::Keys, _) => "dict_keys",
            Value::View(View::Values, _) => "dict_values",
            Value::View(View::Items, _) => "dict_items",
            Value::Range(_) => "range",
            Value::Function(_) => "function",
            Value::Method(_) => "method",
            Value::Native(name) if builtins::is_type(name) => "type",
            Value::Native(_) | Value::NativeMethod(_) => "builtin_function_or_method",
            Value::Property(..) => "property",
            Value::StaticMethod(_) => "staticmethod",
            Value::ClassMethod(_) => "classmethod",
            Value::Class(_) => "type",
            Value::Object(_) => "object",
            Value::Super(_) => "super",
            Value::Module(_) | Value::Marker(Marker::Typing | Marker::Refused) => "module",
            Value::Cursor(_) => "iterator",
            Value::Generator(_) => "generator",
            Value::Coroutine(_) => "coroutine",
            Value::Marker(Marker::NotImplemented) => "NotImplementedType",
            Value::Marker(Marker::Ellipsis) => "ellipsis",
            Value::Marker(Marker::Traceback) => "traceback",
            Value::Marker(Marker::Annotation) => "typing",
        }
    }
}
