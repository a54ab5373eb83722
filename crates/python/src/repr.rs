//! Values as text: `str` and `repr`.

use std::rc::Rc;

use crate::modules::BUILTINS;
use crate::value::{Marker, Value};
use crate::{Interpreter, Run, builtins};

/// Python writes `1e+16` and `1e-05`, where Rust writes `1e16` and `1e-5`.
pub(super) fn with_python_exponent(text: String) -> String {
    let Some((digits, exponent)) = text.split_once('e') else { return text };
    match exponent.strip_prefix('-') {
        Some(exponent) => format!("{digits}e-{exponent:0>2}"),
        None => format!("{digits}e+{exponent:0>2}"),
    }
}

pub(super) fn float(number: f64) -> String {
    let shortest = format!("{number:?}");
    let Some((_, rest)) = shortest.split_once('.') else {
        return with_python_exponent(shortest.to_lowercase());
    };
    // Of two shortest forms that are equally near, Rust takes the larger and Python the even one.
    let even = match rest.find('e') {
        Some(digits) => format!("{number:.digits$e}"),
        None => format!("{number:.*}", rest.len()),
    };
    with_python_exponent(if even.parse() == Ok(number) { even } else { shortest })
}

/// Writes letters in quotes. None if we cannot tell whether CPython prints one of them or escapes it.
fn quoted(letters: impl Iterator<Item = char> + Clone, is_bytes: bool) -> Option<String> {
    let has = |quote: char| letters.clone().any(|letter| letter == quote);
    let quote = if has('\'') && !has('"') { '"' } else { '\'' };
    let mut text = String::from(quote);
    for letter in letters {
        match letter {
            '\\' | '\n' | '\r' | '\t' => text.extend(letter.escape_default()),
            _ if letter == quote => text.extend(['\\', quote]),
            ' '..='~' => text.push(letter),
            _ if is_bytes || letter <= '\u{a0}' => text += &format!("\\x{:02x}", u32::from(letter)),
            _ if letter.escape_debug().len() == 1 => text.push(letter),
            _ => return None,
        }
    }
    text.push(quote);
    Some(text)
}

impl<'p> Interpreter<'p> {
    /// `str(value)`
    pub(super) fn text(&mut self, value: &Value<'p>) -> Run<'p, String> {
        match value {
            Value::Str(text) => {
                self.spend_on_text(text.len())?;
                Ok(text.to_string())
            }
            _ => self.text_from(value, "__str__", &[])?.map_or_else(|| self.repr(value), Ok),
        }
    }

    /// Calls a special method that has to return a text, if there is one.
    pub(super) fn text_from(
        &mut self,
        of: &Value<'p>,
        method: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<String>> {
        match self.call_special(of, method, arguments)?.map(|text| text.plain()) {
            None => Ok(None),
            Some(text @ Value::Str(_)) => self.text(&text).map(Some),
            Some(other) => {
                let why = format!("{method} returned non-string (type {})", other.type_name());
                self.fail("TypeError", why)
            }
        }
    }

    pub(super) fn repr(&mut self, value: &Value<'p>) -> Run<'p, String> {
        let text = match value {
            Value::None => Some("None".into()),
            Value::Bool(yes) => Some(if *yes { "True" } else { "False" }.into()),
            Value::Int(number) => Some(number.to_string()),
            Value::Long(number) => Some(number.to_string()),
            Value::Float(number) => Some(float(*number)),
            Value::Str(text) => quoted(text.chars(), false),
            Value::Bytes(bytes) => {
                quoted(bytes.iter().copied().map(char::from), true).map(|it| format!("b{it}"))
            }
            Value::Tuple(items) if items.len() == 1 => {
                Some(self.enclosed(value, Rc::as_ptr(items).cast(), "(", ",)")?)
            }
            Value::Tuple(items) => {
                Some(self.enclosed(value, Rc::as_ptr(items).cast(), "(", ")")?)
            }
            Value::List(items) => Some(self.enclosed(value, Rc::as_ptr(items).cast(), "[", "]")?),
            Value::Set(table) if table.len() == 0 => Some(format!("{}()", value.type_name())),
            Value::Set(table) if table.is_frozen => {
                Some(self.enclosed(value, Rc::as_ptr(table).cast(), "frozenset({", "})")?)
            }
            Value::Set(table) | Value::Dict(table) => {
                Some(self.enclosed(value, Rc::as_ptr(table).cast(), "{", "}")?)
            }
            Value::View(..) => {
                let items = self.items(value).and_then(|items| self.list(items))?;
                Some(format!("{}({})", value.type_name(), self.nested(|run| run.repr(&items))?))
            }
            Value::Range(it) if it.step == 1 => Some(format!("range({}, {})", it.start, it.stop)),
            Value::Range(it) => Some(format!("range({}, {}, {})", it.start, it.stop, it.step)),
            Value::Class(class) if class.file == BUILTINS => {
                Some(format!("<class '{}'>", class.name))
            }
            Value::Class(_) if let Some(text) = self.text_from(value, "__repr__", &[])? => {
                Some(text)
            }
            Value::Class(class) if class.is_at_top => {
                Some(format!("<class 'worker.{}'>", class.name))
            }
            Value::Native(name) if builtins::is_type(name) => Some(format!("<class '{name}'>")),
            Value::Marker(Marker::NotImplemented) => Some("NotImplemented".into()),
            // Without a method, CPython writes the address.
            _ => self.text_from(value, "__repr__", &[])?,
        };
        let Some(text) = text else {
            return self.unsupported(format!("the text of this {}", value.type_name()));
        };
        self.spend(2 + text.len() / 4)?;
        Ok(text)
    }

    /// Writes the items of a collection, which may contain itself, between brackets.
    fn enclosed(
        &mut self,
        of: &Value<'p>,
        address: *const (),
        open: &str,
        close: &str,
    ) -> Run<'p, String> {
        if self.printing.contains(&address) {
            return Ok(format!("{open}...{}", close.trim_start_matches(',')));
        }
        self.printing.push(address);
        let texts = self.nested(|run| match of {
            Value::Dict(table) => (table.pairs().iter())
                .map(|(key, value)| Ok(format!("{}: {}", run.repr(key)?, run.repr(value)?)))
                .collect::<Run<'p, Vec<_>>>(),
            _ => run.items(of)?.iter().map(|item| run.repr(item)).collect(),
        });
        self.printing.pop();
        Ok(format!("{open}{}{close}", texts?.join(", ")))
    }
}
