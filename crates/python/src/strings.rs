//! The methods of `str` and `bytes`. They share their code: bytes are read as the letters 0 to 255.

use std::borrow::Cow;

use crate::value::Value;
use crate::{Interpreter, Run};

/// The text that a method is called on.
struct Text<'t> {
    letters: Cow<'t, str>,
    is_bytes: bool,
}

/// An argument of a method.
enum Argument<'t> {
    /// Of the same type as the text.
    Text(&'t str),
    Number(i64),
    None,
    Other,
}

/// The result of a method.
enum Answer<'t> {
    Text(Cow<'t, str>),
    List(Vec<&'t str>),
    Three([&'t str; 3]),
    Bool(bool),
    /// -1 if it is None.
    Number(Option<usize>),
}

impl<'t> Text<'t> {
    fn of(value: &'t Value) -> Option<Text<'t>> {
        match value {
            Value::Str(text) => Some(Text { letters: Cow::Borrowed(text), is_bytes: false }),
            Value::Bytes(bytes) => Some(Text { letters: latin1(bytes).into(), is_bytes: true }),
            _ => None,
        }
    }

    fn is_space(&self, letter: char) -> bool {
        matches!(letter, ' ' | '\t'..='\r')
            || (!self.is_bytes && (letter.is_whitespace() || matches!(letter, '\x1c'..='\x1f')))
    }

    /// Answers the methods that take no arguments.
    fn describe(&self, name: &str) -> Option<Answer<'_>> {
        let text = &*self.letters;
        let all =
            |is: fn(&u8) -> bool| Answer::Bool(!text.is_empty() && text.as_bytes().iter().all(is));
        let has = |is: fn(&u8) -> bool| text.as_bytes().iter().any(is);
        Some(match name {
            "isascii" => Answer::Bool(text.is_ascii()),
            "isspace" => Answer::Bool(!text.is_empty() && text.chars().all(|it| self.is_space(it))),
            "lower" if !self.is_bytes => Answer::Text(text.to_lowercase().into()),
            "upper" if !self.is_bytes => Answer::Text(text.to_uppercase().into()),
            // The others would need Unicode's tables.
            _ if !self.is_bytes && !text.is_ascii() => return None,
            "lower" | "casefold" => Answer::Text(text.to_ascii_lowercase().into()),
            "upper" => Answer::Text(text.to_ascii_uppercase().into()),
            "capitalize" | "title" => {
                let mut starts = true;
                let change = |letter: char| {
                    let is_first = std::mem::replace(
                        &mut starts,
                        name == "title" && !letter.is_ascii_alphabetic(),
                    );
                    if is_first { letter.to_ascii_uppercase() } else { letter.to_ascii_lowercase() }
                };
                Answer::Text(text.chars().map(change).collect())
            }
            "isdigit" | "isdecimal" | "isnumeric" => all(u8::is_ascii_digit),
            "isalpha" => all(u8::is_ascii_alphabetic),
            "isalnum" => all(u8::is_ascii_alphanumeric),
            "islower" => Answer::Bool(has(u8::is_ascii_lowercase) && !has(u8::is_ascii_uppercase)),
            "isupper" => Answer::Bool(has(u8::is_ascii_uppercase) && !has(u8::is_ascii_lowercase)),
            "splitlines" if !has(|it| it.is_ascii_control() && !matches!(it, b'\n' | b'\t')) => {
                Answer::List(text.lines().collect())
            }
            _ => return None,
        })
    }

    fn answer(&'t self, name: &str, arguments: &[Argument<'t>]) -> Option<Answer<'t>> {
        use Argument::{Number, Text};
        let text = &*self.letters;
        let part = |part: &'t str| Answer::Text(part.into());
        let letters_before = |at: usize| text[..at].chars().count();
        Some(match (name, arguments) {
            ("strip" | "lstrip" | "rstrip", [] | [Argument::None]) => {
                part(strip(text, name, |it| self.is_space(it)))
            }
            ("strip" | "lstrip" | "rstrip", [Text(set)]) if set.len() <= 256 => {
                part(strip(text, name, |it| set.contains(it)))
            }
            ("split" | "rsplit", [] | [Argument::None]) => Answer::List(
                text.split(|it| self.is_space(it)).filter(|it| !it.is_empty()).collect(),
            ),
            ("split" | "rsplit" | "partition" | "rpartition", [Text(""), ..]) => return None,
            ("split" | "rsplit", [Text(by)]) => split(text, name, by, -1),
            ("split" | "rsplit", [Text(by), Number(most)]) => split(text, name, by, *most),
            ("partition", [Text(by)]) => {
                Answer::Three(text.split_once(by).map_or([text, "", ""], |(a, b)| [a, by, b]))
            }
            ("rpartition", [Text(by)]) => {
                Answer::Three(text.rsplit_once(by).map_or(["", "", text], |(a, b)| [a, by, b]))
            }
            ("replace", [Text(from), Text(to)]) => Answer::Text(text.replace(from, to).into()),
            ("replace", [Text(from), Text(to), Number(most)]) => Answer::Text(
                text.replacen(from, to, usize::try_from(*most).unwrap_or(usize::MAX)).into(),
            ),
            ("removeprefix", [Text(start)]) => part(text.strip_prefix(start).unwrap_or(text)),
            ("removesuffix", [Text(end)]) => part(text.strip_suffix(end).unwrap_or(text)),
            ("startswith", [Text(start)]) => Answer::Bool(text.starts_with(start)),
            ("endswith", [Text(end)]) => Answer::Bool(text.ends_with(end)),
            ("count", [Text(part)]) => Answer::Number(Some(text.matches(part).count())),
            ("find" | "index", [Text(part)]) => Answer::Number(text.find(part).map(letters_before)),
            ("rfind" | "rindex", [Text(part)]) => {
                Answer::Number(text.rfind(part).map(letters_before))
            }
            ("find" | "index", [Text(part), Number(from @ 0..)]) => {
                let mut starts = text.char_indices().map(|(at, _)| at).chain([text.len()]);
                let start = usize::try_from(*from).ok().and_then(|from| starts.nth(from));
                Answer::Number(
                    start.and_then(|start| Some(letters_before(start + text[start..].find(part)?))),
                )
            }
            ("zfill" | "ljust" | "rjust", [Number(width @ ..=1000), fill @ ..]) => {
                let fill = match (name, fill) {
                    ("zfill", []) => "0",
                    (_, []) => " ",
                    ("ljust" | "rjust", [Text(fill)]) if fill.chars().count() == 1 => fill,
                    _ => return None,
                };
                let (before, after) = text.split_at(match name {
                    "ljust" => text.len(),
                    _ => usize::from(name == "zfill" && text.starts_with(['+', '-'])),
                });
                let missing = (*width.max(&0) as usize).saturating_sub(text.chars().count());
                Answer::Text([before, &fill.repeat(missing), after].concat().into())
            }
            (_, []) => return self.describe(name),
            _ => return None,
        })
    }
}

fn latin1(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

fn strip<'t>(text: &'t str, name: &str, is_dropped: impl Fn(char) -> bool) -> &'t str {
    match name {
        "lstrip" => text.trim_start_matches(is_dropped),
        "rstrip" => text.trim_end_matches(is_dropped),
        _ => text.trim_matches(is_dropped),
    }
}

/// Splits at most so many times, or everywhere if that is negative.
fn split<'t>(text: &'t str, name: &str, by: &str, most: i64) -> Answer<'t> {
    let parts = usize::try_from(most).unwrap_or(usize::MAX).saturating_add(1);
    if name == "split" {
        return Answer::List(text.splitn(parts, by).collect());
    }
    let mut parts: Vec<&str> = text.rsplitn(parts, by).collect();
    parts.reverse();
    Answer::List(parts)
}

enum Encoding {
    Utf8,
    Ascii,
    Latin1,
}

/// Reads the arguments of `encode` and `decode`: the encoding, and what to do about errors.
fn encoding<'v>(arguments: &'v [Value]) -> Option<(Encoding, &'v str)> {
    let (name, errors) = match arguments {
        [] => return Some((Encoding::Utf8, "strict")),
        [Value::Str(name)] => (name, "strict"),
        [Value::Str(name), Value::Str(errors)] => (name, &**errors),
        _ => return None,
    };
    let encoding = match &*name.get(..name.len().min(16))?.to_ascii_lowercase() {
        "utf-8" | "utf8" | "utf_8" => Encoding::Utf8,
        "ascii" => Encoding::Ascii,
        "latin-1" | "latin1" | "iso-8859-1" => Encoding::Latin1,
        _ => return None,
    };
    Some((encoding, errors))
}

impl<'p> Interpreter<'p> {
    /// None if there is no case for these arguments.
    #[inline(never)]
    pub(super) fn method_of_text(
        &mut self,
        of: &Value<'p>,
        name: &str,
        arguments: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        match (of, name, arguments) {
            (Value::Str(text), "encode", _) => self.encode(text, arguments),
            (Value::Bytes(bytes), "decode", _) => self.decode(bytes, arguments),
            (Value::Bytes(bytes), "hex", []) => {
                self.spend(bytes.len())?;
                self.str(bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>())
                    .map(Some)
            }
            (_, "join", [parts]) => self.join(of, parts).map(Some),
            (_, "startswith" | "endswith", [Value::Tuple(all)]) => {
                for one in all.iter() {
                    match self.shared_method(of, name, std::slice::from_ref(one))? {
                        Some(Value::Bool(false)) => {}
                        result => return Ok(result),
                    }
                }
                Ok(Some(Value::Bool(false)))
            }
            _ => self.shared_method(of, name, arguments),
        }
    }

    fn read_text<'v>(&mut self, value: &'v Value<'p>) -> Run<'p, Option<Text<'v>>> {
        let text = Text::of(value);
        self.spend(1 + text.as_ref().map_or(0, |text| text.letters.len() / 8))?;
        Ok(text)
    }

    fn shared_method(
        &mut self,
        of: &Value<'p>,
        name: &str,
        values: &[Value<'p>],
    ) -> Run<'p, Option<Value<'p>>> {
        let Some(text) = self.read_text(of)? else { return Ok(None) };
        let values: Vec<_> = values.iter().map(Value::plain).collect();
        let texts =
            values.iter().map(|value| self.read_text(value)).collect::<Run<'p, Vec<_>>>()?;
        let arguments: Vec<_> = (values.iter().zip(&texts))
            .map(|pair| match pair {
                (_, Some(other)) if other.is_bytes == text.is_bytes => {
                    Argument::Text(&other.letters)
                }
                (Value::Int(number), _) => {
                    i64::try_from(*number).map_or(Argument::Other, Argument::Number)
                }
                (Value::None, _) => Argument::None,
                _ => Argument::Other,
            })
            .collect();
        match (name, &arguments[..]) {
            ("replace", [Argument::Text(from), Argument::Text(to), ..]) => {
                self.room(text.letters.matches(from).count().saturating_mul(to.len()))?;
            }
            // The usual mistake with what Redis returns: a str where bytes belong, or the reverse.
            (
                "startswith" | "endswith" | "split" | "strip" | "replace" | "find",
                [Argument::Other, ..],
            ) if texts[0].is_some() => {
                let why = format!("must be {}, not {}", of.type_name(), values[0].type_name());
                return self.fail("TypeError", why);
            }
            _ => {}
        }
        let Some(answer) = text.answer(name, &arguments) else { return Ok(None) };
        let mut all =
            |parts: &[&str]| parts.iter().map(|part| self.like(of, part)).collect::<Run<'p, _>>();
        Ok(Some(match answer {
            Answer::Text(part) => self.like(of, &part)?,
            Answer::List(parts) => all(&parts).and_then(|parts| self.list(parts))?,
            Answer::Three(parts) => all(&parts).and_then(|parts| self.tuple(parts))?,
            Answer::Bool(yes) => Value::Bool(yes),
            Answer::Number(None) if name.ends_with("index") => {
                return self.fail("ValueError", "substring not found");
            }
            Answer::Number(number) => number.map_or(Value::Int(-1), Value::count),
        }))
    }

    /// Makes a `str` or `bytes`, whichever `model` is.
    fn like(&mut self, model: &Value<'p>, letters: &str) -> Run<'p> {
        match model {
            Value::Bytes(_) => self.bytes(&letters.chars().map(|it| it as u8).collect::<Vec<_>>()),
            _ => self.str(letters),
        }
    }

    fn join(&mut self, between: &Value<'p>, parts: &Value<'p>) -> Run<'p> {
        let mut joined = String::new();
        for (at, part) in self.items(parts)?.iter().enumerate() {
            let (wanted, found) = (between.type_name(), part.type_name());
            match (self.read_text(between)?, self.read_text(&part.plain())?) {
                (Some(between), Some(part)) if between.is_bytes == part.is_bytes => {
                    joined += if at > 0 { &between.letters } else { "" };
                    joined += &part.letters;
                }
                _ => {
                    let why =
                        format!("sequence item {at}: expected {wanted} instance, {found} found");
                    return self.fail("TypeError", why);
                }
            }
        }
        self.like(between, &joined)
    }

    fn encode(&mut self, text: &str, arguments: &[Value<'p>]) -> Run<'p, Option<Value<'p>>> {
        self.spend_on_text(text.len())?;
        match encoding(arguments) {
            Some((Encoding::Utf8, _)) => self.bytes(text.as_bytes()).map(Some),
            Some(_) if text.is_ascii() => self.bytes(text.as_bytes()).map(Some),
            Some((Encoding::Latin1, _)) if text.chars().all(|it| it <= '\u{ff}') => {
                self.like(&Value::Bytes([].into()), text).map(Some)
            }
            Some((_, "strict")) => self.fail("UnicodeEncodeError", "can't encode character"),
            _ => Ok(None),
        }
    }

    fn decode(&mut self, bytes: &[u8], arguments: &[Value<'p>]) -> Run<'p, Option<Value<'p>>> {
        self.spend_on_text(bytes.len())?;
        let text = match (encoding(arguments), str::from_utf8(bytes)) {
            (Some((Encoding::Latin1, _)), _) => latin1(bytes).into(),
            (Some((Encoding::Utf8, _)), Ok(text)) => Cow::Borrowed(text),
            (Some((Encoding::Ascii, _)), Ok(text)) if text.is_ascii() => text.into(),
            (Some((Encoding::Utf8, "replace")), _) => String::from_utf8_lossy(bytes),
            (Some((Encoding::Utf8, "ignore")), _) => {
                bytes.utf8_chunks().map(|it| it.valid()).collect()
            }
            (Some((_, "strict")), _) => {
                return self.fail("UnicodeDecodeError", "can't decode bytes");
            }
            _ => return Ok(None),
        };
        self.str(text).map(Some)
    }
}
