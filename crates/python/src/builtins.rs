//! The functions that Python has without an import. More are in `modules/builtins.py`.

use std::rc::Rc;

use ruff_python_ast::Operator;
use sha2::Digest;

use crate::calls::Named;
use crate::iteration::Range;
use crate::names::{find, is_special, words};
use crate::value::Value;
use crate::{Interpreter, Run, coroutines};

const TYPES: &[&str] = words! {
    str int bytes float bool list dict tuple set frozenset type super range property classmethod staticmethod
};

const FUNCTIONS: &[&str] = words! {
    isinstance len _host getattr hasattr setattr abs callable chr divmod format hash issubclass iter next ord pow
    print repr round _blank_object _digest _event_loop _in_any_order _is_async _is_async_generator _is_under
    _math _note_unset _resume _run_event_loop
};

/// The other names that CPython has built in, besides those like `__file__`.
const LACKING: &[&str] = words! {
    aiter anext ascii breakpoint bytearray compile complex copyright credits delattr dir eval exec exit
    globals help id input license locals memoryview open quit slice Ellipsis BaseExceptionGroup ExceptionGroup
    BufferError ChildProcessError FloatingPointError IndentationError IsADirectoryError NotADirectoryError
    ProcessLookupError ReferenceError StopAsyncIteration SystemError TabError UnicodeTranslateError BytesWarning
    EncodingWarning FutureWarning ImportWarning PendingDeprecationWarning ResourceWarning SyntaxWarning UnicodeWarning
};

pub(super) fn native(name: &str) -> Option<&'static str> {
    find(TYPES, name).or_else(|| find(FUNCTIONS, name))
}

/// Whether a [`Value::Native`] is a type. Some have no name in a program, such as `type(None)`.
pub(super) fn is_type(name: &str) -> bool {
    find(TYPES, name).is_some() || find(FUNCTIONS, name).is_none()
}

pub(super) fn is_lacking(name: &str) -> bool {
    LACKING.contains(&name) || is_special(name)
}

/// Lists the parameters of a function that can be given by name; "" is one that cannot.
fn parameters(name: &str) -> &'static [&'static str] {
    match name {
        "int" => &["", "base"],
        "round" => &["number", "ndigits"],
        "str" | "bytes" => &["", "encoding", "errors"],
        _ => &[],
    }
}

fn digest(name: &str, data: &[u8]) -> Option<Vec<u8>> {
    Some(match name {
        "md5" => md5::compute(data).to_vec(),
        "sha1" => sha1_smol::Sha1::from(data).digest().bytes().to_vec(),
        "sha256" => sha2::Sha256::digest(data).to_vec(),
        "sha512" => sha2::Sha512::digest(data).to_vec(),
        _ => return None,
    })
}

fn math(name: &str, of: f64) -> Option<f64> {
    Some(match name {
        "sqrt" => of.sqrt(),
        "exp" => of.exp(),
        "log" => of.ln(),
        "log2" => of.log2(),
        "log10" => of.log10(),
        "floor" => of.floor(),
        "ceil" => of.ceil(),
        _ => return None,
    })
}

fn range(arguments: &[Value]) -> Option<Range> {
    let fit = |it: &Value| it.as_int().filter(|number| i64::try_from(*number).is_ok());
    match arguments.iter().map(fit).collect::<Option<Vec<_>>>()?[..] {
        [stop] => Some(Range { start: 0, stop, step: 1 }),
        [start, stop] => Some(Range { start, stop, step: 1 }),
        [start, stop, step] if step != 0 => Some(Range { start, stop, step }),
        _ => None,
    }
}

impl<'p> Interpreter<'p> {
    /// Moves arguments that are given by name to their places. Any that is left over is a gap, so none is ignored.
    pub(super) fn by_place(
        &self,
        function: &str,
        parameters: &[&str],
        mut arguments: Vec<Value<'p>>,
        mut named: Named<'p>,
    ) -> Run<'p, Vec<Value<'p>>> {
        while let Some((first, _)) = named.first() {
            let next = parameters.get(arguments.len()).filter(|name| !name.is_empty());
            match named.iter().position(|(name, _)| Some(&&**name) == next) {
                Some(at) => arguments.push(named.remove(at).1),
                None => return self.unsupported(format!("{function}() with the argument {first}")),
            }
        }
        Ok(arguments)
    }

    pub(super) fn native(
        &mut self,
        name: &'static str,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        match name {
            "print" => return self.print(&arguments, named),
            "dict" => {
                let dict = self.dict(vec![])?;
                self.hold(&dict);
                return self.method(&dict, "update", arguments, named).map(|_| dict);
            }
            _ => {}
        }
        let arguments = self.by_place(name, parameters(name), arguments, named)?;
        let result = match find(TYPES, name).is_some() {
            true => self.construct(name, &arguments)?,
            false => self.apply(name, &arguments)?,
        };
        if result.is_none() && arguments.iter().any(|argument| argument.mixed_in().is_some()) {
            return self.native(name, arguments.iter().map(Value::plain).collect(), vec![]);
        }
        result.map_or_else(|| self.unsupported_call(name, &arguments), Ok)
    }

    /// Calls a type. None if there is no case for these arguments.
    #[inline(never)]
    fn construct(&mut self, name: &str, arguments: &[Value<'p>]) -> Run<'p, Option<Value<'p>>> {
        Ok(Some(match (name, arguments) {
            ("str", []) => Value::str(""),
            ("str", [text @ Value::Str(_)]) => text.clone(),
            ("str", [one]) => self.text(one).and_then(|text| self.str(text))?,
            ("str", [bytes @ Value::Bytes(_), how @ ..]) => {
                self.method(bytes, "decode", how.to_vec(), vec![])?
            }
            ("str", [Value::Str(_), Value::Str(_)]) => {
                return self.fail("TypeError", "decoding str is not supported");
            }
            ("str", [Value::None, Value::Str(_)]) => {
                return self.fail(
                    "TypeError",
                    "decoding to str: need a bytes-like object, NoneType found",
                );
            }
            ("bytes", []) => self.bytes(&[])?,
            ("bytes", [bytes @ Value::Bytes(_)]) => bytes.clone(),
            ("bytes", [Value::Str(_)]) => {
                return self.fail("TypeError", "string argument without an encoding");
            }
            ("bytes", [text @ Value::Str(_), how @ ..]) => {
                self.method(text, "encode", how.to_vec(), vec![])?
            }
            ("bytes", [Value::Int(len @ 0..)]) => {
                self.binary(Operator::Mult, &Value::Bytes([0].into()), &Value::Int(*len))?
            }
            ("bytes", [numbers @ (Value::List(_) | Value::Tuple(_) | Value::Generator(_))]) => {
                let byte = |it: &Value| u8::try_from(it.as_int()?).ok();
                let bytes: Option<Vec<u8>> = self.items(numbers)?.iter().map(byte).collect();
                return bytes.map(|bytes| self.bytes(&bytes)).transpose();
            }
            ("int", []) => Value::Int(0),
            ("int", [one]) => self.int(one)?,
            ("int", [text @ (Value::Str(_) | Value::Bytes(_)), Value::Int(base @ 2..=36)]) => {
                self.int_of_text(text, *base as u32)?
            }
            ("float", []) => Value::Float(0.0),
            ("float", [one]) => self.float(one)?,
            ("bool", []) => Value::Bool(false),
            ("bool", [one]) => Value::Bool(self.truth(one)?),
            ("list", []) => self.list(vec![])?,
            ("list", [all]) => self.items(all).and_then(|items| self.list(items))?,
            ("tuple", []) => self.tuple(vec![])?,
            ("tuple", [all]) => self.items(all).and_then(|items| self.tuple(items))?,
            ("set", []) => self.set_of(vec![])?,
            ("set", [all]) => self.items_in_any_order(all).and_then(|items| self.set_of(items))?,
            ("frozenset", []) => self.new_set(vec![], true)?,
            ("frozenset", [set @ Value::Set(table)]) if table.is_frozen => set.clone(),
            ("frozenset", [all]) => {
                self.items_in_any_order(all).and_then(|items| self.new_set(items, true))?
            }
            ("range", _) => return Ok(range(arguments).map(|range| Value::Range(Rc::new(range)))),
            ("type", [one]) => self.type_of(one)?,
            ("super", [class, of]) => self.explicit_super(class, of)?,
            ("property", [Value::Function(getter)]) => Value::Property(Rc::clone(getter), None),
            ("property", [Value::Function(getter), Value::Function(setter)]) => {
                Value::Property(Rc::clone(getter), Some(Rc::clone(setter)))
            }
            ("classmethod", [Value::Function(it)]) => Value::ClassMethod(Rc::clone(it)),
            ("staticmethod", [Value::Function(it)]) => Value::StaticMethod(Rc::clone(it)),
            _ => return Ok(None),
        }))
    }

    /// Calls a function. None if there is no case for these arguments.
    #[inline(never)]
    fn apply(&mut self, name: &str, arguments: &[Value<'p>]) -> Run<'p, Option<Value<'p>>> {
        Ok(Some(match (name, arguments) {
            ("isinstance", [one, class]) => Value::Bool(self.is_instance(one, class)?),
            ("issubclass", [class, of]) if class.native_type() == "type" => {
                Value::Bool(self.is_subclass(class, of)?)
            }
            ("len", [one]) => Value::count(self.len(one)?),
            ("getattr", [of, Value::Str(name)]) => self.attribute(of, name)?,
            ("getattr", [of, Value::Str(name), otherwise]) => {
                self.optional_attribute(of, name)?.unwrap_or_else(|| otherwise.clone())
            }
            ("hasattr", [of, Value::Str(name)]) => {
                Value::Bool(self.optional_attribute(of, name)?.is_some())
            }
            ("setattr", [of, Value::Str(name), value]) => {
                self.spend(name.len())?;
                self.set_attribute(of, name.to_string().into(), value.clone())?;
                Value::None
            }
            ("callable", [Value::Object(object)]) => {
                Value::Bool(object.class.find("__call__").is_some())
            }
            ("callable", [Value::Function(_) | Value::Method(_) | Value::Class(_)])
            | ("callable", [Value::Native(_) | Value::NativeMethod(_) | Value::StaticMethod(_)]) => {
                Value::Bool(true)
            }
            ("callable", [one]) if !matches!(one, Value::Marker(_)) => Value::Bool(false),
            ("repr", [one]) => self.repr(one).and_then(|text| self.str(text))?,
            ("format", [one]) => self.field(one, None, "").and_then(|text| self.str(text))?,
            ("format", [one, Value::Str(spec)]) => {
                self.field(one, None, spec).and_then(|text| self.str(text))?
            }
            ("iter", [all]) => self.iterate(all)?,
            ("next", [iterator]) => match self.next(iterator)? {
                Some(item) => item,
                None => return self.fail_with("StopIteration", vec![]),
            },
            ("next", [iterator, otherwise]) => {
                self.next(iterator)?.unwrap_or_else(|| otherwise.clone())
            }
            ("hash", [one]) if self.hashing > 0 => Value::Int(self.hash(one)?.into()),
            ("hash", [number @ Value::Int(0..0x1fff_ffff_ffff_ffff)]) => number.clone(),
            ("hash", [Value::Str(_) | Value::Bytes(_)]) => {
                return self.gap("hash() of a text differs between processes; use hashlib");
            }
            ("_event_loop", []) => self.event_loop(),
            ("_is_async", [one]) => Value::Bool(coroutines::async_def_yields(one) == Some(false)),
            _ if name.starts_with('_') => return self.serve_module(name, arguments),
            _ => return self.apply_to_numbers(name, arguments),
        }))
    }

    #[inline(never)]
    fn apply_to_numbers(
        &mut self,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        Ok(match (name, arguments) {
            ("abs", [Value::Float(number)]) => Some(Value::Float(number.abs())),
            ("abs", [one]) if let Some(number) = one.as_int() => {
                number.checked_abs().map(Value::Int)
            }
            ("abs", [one]) => self.call_special(one, "__abs__", &[])?,
            ("round", _) => Some(self.round(arguments)?),
            ("pow", [a, b]) => Some(self.binary(Operator::Pow, a, b)?),
            ("divmod", [a, b]) if a.as_float().and(b.as_float()).is_some() => {
                let both =
                    vec![self.binary(Operator::FloorDiv, a, b)?, self.binary(Operator::Mod, a, b)?];
                Some(self.tuple(both)?)
            }
            ("chr", [Value::Int(number)]) => {
                let letter = u32::try_from(*number).ok().and_then(char::from_u32);
                letter.map(|letter| Value::str(letter.encode_utf8(&mut [0; 4])))
            }
            ("ord", [Value::Str(text)]) => {
                text.parse().ok().map(|it: char| Value::Int(u32::from(it).into()))
            }
            ("ord", [Value::Bytes(bytes)]) if bytes.len() == 1 => Some(Value::Int(bytes[0].into())),
            _ => None,
        })
    }

    /// Calls a function that only our modules know.
    #[inline(never)]
    fn serve_module(&mut self, name: &str, arguments: &[Value<'p>]) -> Run<'p, Option<Value<'p>>> {
        match (name, arguments) {
            ("_host", [Value::Str(name), arguments @ ..]) => self.host(name, arguments).map(Some),
            ("_blank_object", [Value::Class(class)]) => self.object(class, &[]).map(Some),
            ("_note_unset", [Value::Str(name)]) => {
                if self.replies.is_empty() {
                    self.coverage.unset.insert(name.to_string());
                }
                Ok(Some(Value::None))
            }
            ("_digest", [Value::Str(name), Value::Bytes(data)]) => {
                self.spend(16 + data.len() / 4)?;
                digest(name, data).map(|digest| self.bytes(&digest)).transpose()
            }
            ("_math", [Value::Str(name), of]) => {
                Ok(of.as_float().and_then(|of| math(name, of)).map(Value::Float))
            }
            ("_in_any_order", [set @ Value::Set(_)]) => {
                self.items_in_any_order(set).and_then(|items| self.list(items)).map(Some)
            }
            ("_in_any_order", [other]) => Ok(Some(other.clone())),
            ("_is_async_generator", [one]) => {
                Ok(Some(Value::Bool(coroutines::async_def_yields(one) == Some(true))))
            }
            ("_is_under", [Value::Str(module)]) => Ok(Some(Value::Bool(self.is_under(module)))),
            ("_run_event_loop", [main]) => self.run_event_loop(main).map(Some),
            // Gives a tuple with the next value, or an empty one.
            ("_resume", [Value::Generator(generator), error @ ..]) => {
                let value = self.resume(generator, error.first().cloned())?;
                self.tuple(value.into_iter().collect()).map(Some)
            }
            _ => Ok(None),
        }
    }

    #[inline(never)]
    fn print(&mut self, arguments: &[Value<'p>], named: Named<'p>) -> Run<'p> {
        let (mut between, mut end) = (Rc::from(" "), Rc::from("\n"));
        for (name, value) in named {
            match (&*name, value) {
                ("sep", Value::Str(text)) => between = text,
                ("end", Value::Str(text)) => end = text,
                ("sep" | "end", Value::None) | ("flush", Value::Bool(_)) => {}
                _ => return self.unsupported(format!("print() with the argument {name}")),
            }
        }
        for (at, value) in arguments.iter().enumerate() {
            self.printed += if at > 0 { &between } else { "" };
            let text = self.text(value)?;
            self.spend_on_text(between.len())?;
            self.printed += &text;
        }
        self.spend_on_text(end.len())?;
        self.printed += &end;
        Ok(Value::None)
    }
}
