//! Finds and calls the methods of built-in types.

use std::rc::Rc;

use crate::calls::Named;
use crate::names::{self, words};
use crate::value::Value;
use crate::{Interpreter, Run};

/// Finds a method that CPython has. To call one that we lack is a gap.
pub(super) fn find(of: &Value, name: &str) -> Option<&'static str> {
    const OF_TEXTS: &[&str] = words! {
        startswith endswith join split strip lower upper replace capitalize center count expandtabs find index
        isalnum isalpha isascii isdigit islower isspace istitle isupper ljust lstrip maketrans partition
        removeprefix removesuffix rfind rindex rjust rpartition rsplit rstrip splitlines swapcase title translate zfill
    };
    const OF_SETS: &[&str] = words! {
        copy difference intersection isdisjoint issubset issuperset symmetric_difference union
    };
    let (own, shared): (&[&str], &[&str]) = match of {
        Value::Str(_) => (
            words! { encode format casefold format_map isdecimal isidentifier isnumeric isprintable },
            OF_TEXTS,
        ),
        Value::Bytes(_) => (words! { decode hex fromhex }, OF_TEXTS),
        Value::Int(_) | Value::Bool(_) => {
            (words! { as_integer_ratio bit_count bit_length conjugate from_bytes to_bytes }, &[])
        }
        Value::Float(_) => (words! { as_integer_ratio conjugate fromhex hex is_integer }, &[]),
        Value::Tuple(_) => (words! { count index }, &[]),
        Value::List(_) => {
            (words! { append clear copy count extend index insert pop remove reverse sort }, &[])
        }
        Value::Dict(_) => (
            words! { get items clear copy fromkeys keys pop popitem setdefault update values },
            &[],
        ),
        Value::Set(table) if table.is_frozen => (&[], OF_SETS),
        Value::Set(_) => (
            words! {
                add clear difference_update discard intersection_update pop remove symmetric_difference_update update
            },
            OF_SETS,
        ),
        Value::Property(..) => (words! { setter }, &[]),
        Value::Native("bytes") => (words! { fromhex }, &[]),
        Value::Native("int") => (words! { from_bytes }, &[]),
        Value::Native("dict") => (words! { fromkeys }, &[]),
        _ => return None,
    };
    names::find(own, name).or_else(|| names::find(shared, name))
}

/// Whether CPython has this attribute, which is no method.
pub(super) fn is_lacking(of: &Value, name: &str) -> bool {
    of.as_float().is_some()
        && matches!(name, "real" | "imag" | "numerator" | "denominator" | "is_integer")
}

/// Lists the parameters of a method that can be given by name.
fn parameters(name: &str) -> &'static [&'static str] {
    match name {
        "encode" | "decode" => &["encoding", "errors"],
        "split" | "rsplit" => &["sep", "maxsplit"],
        "to_bytes" => &["length", "byteorder"],
        "from_bytes" => &["bytes", "byteorder"],
        _ => &[],
    }
}

/// Puts bytes from big-endian order into the named one, or back.
fn in_order(mut bytes: Vec<u8>, order: &[Value]) -> Option<Vec<u8>> {
    match order {
        [] => {}
        [Value::Str(order)] if &**order == "big" => {}
        [Value::Str(order)] if &**order == "little" => bytes.reverse(),
        _ => return None,
    }
    Some(bytes)
}

fn from_hex(text: &str) -> Option<Vec<u8>> {
    let digit = |digit: &u8| char::from(*digit).to_digit(16);
    let byte = |pair: &[u8]| Some((digit(&pair[0])? * 16 + digit(pair.get(1)?)?) as u8);
    text.as_bytes().chunks(2).map(byte).collect()
}

impl<'p> Interpreter<'p> {
    pub(super) fn method(
        &mut self,
        of: &Value<'p>,
        name: &str,
        arguments: Vec<Value<'p>>,
        named: Named<'p>,
    ) -> Run<'p> {
        match (of, name) {
            (Value::Str(pattern), "format") => return self.braces(pattern, &arguments, &named),
            (Value::List(list), "sort") if arguments.is_empty() => {
                return self.sort_list(list, named);
            }
            (Value::Dict(table), "update") if arguments.len() <= 1 => {
                return self.update(table, arguments.first(), named);
            }
            _ => {}
        }
        let arguments = self.by_place(name, parameters(name), arguments, named)?;
        let result = match of {
            Value::Str(_) | Value::Bytes(_) => self.method_of_text(of, name, &arguments)?,
            Value::List(list) => self.method_of_list(of, list, name, &arguments)?,
            Value::Tuple(_) => self.method_of_sequence(of, name, &arguments)?,
            Value::Dict(table) => self.method_of_dict(table, name, &arguments)?,
            Value::Set(table) => self.method_of_set(table, name, &arguments)?,
            _ => self.other_method(of, name, &arguments)?,
        };
        result.map_or_else(
            || self.unsupported_call(&format!("{}.{name}", of.type_name()), &arguments),
            Ok,
        )
    }

    #[inline(never)]
    fn other_method(
        &mut self,
        of: &Value<'p>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        Ok(match (of, name, arguments) {
            (Value::Property(getter, _), "setter", [Value::Function(setter)]) => {
                Some(Value::Property(Rc::clone(getter), Some(Rc::clone(setter))))
            }
            (Value::Float(number), "is_integer", []) => Some(Value::Bool(number.fract() == 0.0)),
            (Value::Int(number), "bit_length", []) => {
                Some(Value::Int((128 - number.unsigned_abs().leading_zeros()).into()))
            }
            (Value::Int(number @ 0..), "to_bytes", [Value::Int(len @ 0..=16), order @ ..]) => {
                let all = number.to_be_bytes();
                let (dropped, bytes) = all.split_at(16 - *len as usize);
                let bytes =
                    in_order(bytes.to_vec(), order).filter(|_| dropped.iter().all(|it| *it == 0));
                bytes.map(|bytes| self.bytes(&bytes)).transpose()?
            }
            (Value::Native("int"), "from_bytes", [Value::Bytes(bytes), order @ ..])
                if bytes.len() <= 64 =>
            {
                let append =
                    |sum: i128, byte: &u8| sum.checked_mul(256)?.checked_add((*byte).into());
                in_order(bytes.to_vec(), order)
                    .and_then(|it| it.iter().try_fold(0, append))
                    .map(Value::Int)
            }
            (Value::Native("bytes"), "fromhex", [Value::Str(text)]) => {
                from_hex(text).map(|bytes| self.bytes(&bytes)).transpose()?
            }
            (Value::Native("dict"), "fromkeys", [keys, value @ ..]) if value.len() <= 1 => {
                let value = value.first().unwrap_or(&Value::None);
                let pairs = self.items(keys)?.into_iter().map(|key| (key, value.clone()));
                Some(self.dict(pairs.collect())?)
            }
            _ => None,
        })
    }
}
