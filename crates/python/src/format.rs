//! Formats values: the fields of f-strings, `str.format` and `%`.

use crate::calls::Named;
use crate::repr::{float, with_python_exponent};
use crate::value::Value;
use crate::{Interpreter, Run};

/// The largest width and precision.
const WIDEST: usize = 1000;

/// `[[fill]align][sign][#][0][width][,][.precision][type]`
#[derive(Default)]
struct Spec {
    fill: Option<char>,
    align: Option<char>,
    sign: Option<char>,
    has_prefix: bool,
    has_zeros: bool,
    width: usize,
    grouping: Option<char>,
    precision: Option<usize>,
    kind: Option<char>,
}

/// Takes the next letter if it is one of these.
fn take(rest: &mut &str, any_of: &str) -> Option<char> {
    let letter = rest.chars().next().filter(|letter| any_of.contains(*letter))?;
    *rest = &rest[letter.len_utf8()..];
    Some(letter)
}

/// Takes a width or precision, which is 0 if there are no digits. None if it is too large.
fn take_number(rest: &mut &str) -> Option<usize> {
    let mut digits = std::iter::from_fn(|| take(rest, "0123456789")?.to_digit(10));
    digits
        .try_fold(0, |number, digit| Some(number * 10 + digit as usize).filter(|it| *it <= WIDEST))
}

impl Spec {
    fn read(mut rest: &str) -> Option<Spec> {
        let mut spec = Spec::default();
        let mut letters = rest.chars();
        if let (Some(fill), true) =
            (letters.next(), letters.as_str().starts_with(['<', '>', '^', '=']))
        {
            (spec.fill, rest) = (Some(fill), letters.as_str());
        }
        spec.align = take(&mut rest, "<>^=");
        spec.sign = take(&mut rest, "+- ");
        spec.has_prefix = take(&mut rest, "#").is_some();
        spec.has_zeros = take(&mut rest, "0").is_some();
        spec.width = take_number(&mut rest)?;
        spec.grouping = take(&mut rest, ",_");
        if take(&mut rest, ".").is_some() {
            rest.chars().next().filter(char::is_ascii_digit)?;
            spec.precision = Some(take_number(&mut rest)?);
        }
        spec.kind = take(&mut rest, "sdxXobfeg%");
        rest.is_empty().then_some(spec)
    }

    /// Reads what follows a `%`, up to its type.
    fn read_percent(rest: &mut &str) -> Option<Spec> {
        let flags: String = std::iter::from_fn(|| take(rest, "-+ 0")).collect();
        let width = take_number(rest)?;
        let precision = if take(rest, ".").is_some() { Some(take_number(rest)?) } else { None };
        let kind = take(rest, "srdixXofeg")?;
        let is_number = !matches!(kind, 's' | 'r');
        let has_zeros = is_number && flags.contains('0') && !flags.contains('-');
        let align = if flags.contains('-') { Some('<') } else { (!has_zeros).then_some('>') };
        let sign = ['+', ' '].into_iter().find(|sign| is_number && flags.contains(*sign));
        Some(Spec { align, sign, has_zeros, width, precision, kind: Some(kind), ..Spec::default() })
    }

    /// None if there is no case for it.
    fn apply(&self, value: &Value) -> Option<String> {
        match (value, self.kind) {
            (Value::Str(text), None | Some('s')) => {
                let is_for_numbers =
                    self.sign.is_some() || self.has_prefix || self.grouping.is_some();
                let text: String =
                    text.chars().take(self.precision.unwrap_or(usize::MAX)).collect();
                (!is_for_numbers && self.align != Some('=')).then(|| self.pad("", &text, '<'))
            }
            (Value::Float(_), _) | (_, Some('f' | 'e' | 'g' | '%')) => {
                self.float(value.as_float()?)
            }
            _ => self.whole(value.as_int()?),
        }
    }

    fn whole(&self, number: i128) -> Option<String> {
        let size = number.unsigned_abs();
        let (prefix, digits) = match (self.kind, self.grouping, self.precision) {
            (None | Some('d'), _, None) => ("", size.to_string()),
            (Some('x'), None, None) => ("0x", format!("{size:x}")),
            (Some('X'), None, None) => ("0X", format!("{size:X}")),
            (Some('o'), None, None) => ("0o", format!("{size:o}")),
            (Some('b'), None, None) => ("0b", format!("{size:b}")),
            _ => return None,
        };
        self.number(number < 0, if self.has_prefix { prefix } else { "" }, &digits)
    }

    fn float(&self, number: f64) -> Option<String> {
        let (size, digits) = (number.abs(), self.precision.unwrap_or(6));
        let text = match self.kind {
            _ if self.has_prefix || !(size * 100.0).is_finite() => return None,
            None if self.precision.is_none() => float(size),
            Some('f') => format!("{size:.digits$}"),
            Some('%') => format!("{:.digits$}%", size * 100.0),
            Some('e') => with_python_exponent(format!("{size:.digits$e}")),
            Some('g') => general(size, digits.max(1))?,
            _ => return None,
        };
        self.number(number.is_sign_negative(), "", &text)
    }

    fn number(&self, is_negative: bool, prefix: &str, text: &str) -> Option<String> {
        let sign = if is_negative { Some('-') } else { self.sign.filter(|sign| *sign != '-') };
        let lead = String::from_iter(sign) + prefix;
        let align = if self.has_zeros { '=' } else { '>' };
        let Some(separator) = self.grouping else { return Some(self.pad(&lead, text, align)) };
        let whole = text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len());
        let mut grouped = text.to_string();
        (1..whole)
            .rev()
            .filter(|at| (whole - at) % 3 == 0)
            .for_each(|at| grouped.insert(at, separator));
        // CPython would group the zeros too.
        (!self.has_zeros && self.fill != Some('0')).then(|| self.pad(&lead, &grouped, align))
    }

    /// `lead` is the sign and prefix of a number.
    fn pad(&self, lead: &str, text: &str, usual_align: char) -> String {
        let missing = self.width.saturating_sub(lead.len() + text.chars().count());
        let fill = self.fill.unwrap_or(if self.has_zeros { '0' } else { ' ' }).to_string();
        let (before, inside) = match self.align.unwrap_or(usual_align) {
            '<' => (0, 0),
            '^' => (missing / 2, 0),
            '=' => (0, missing),
            _ => (missing, 0),
        };
        let after = missing - before - inside;
        [&fill.repeat(before), lead, &fill.repeat(inside), text, &fill.repeat(after)].concat()
    }
}

/// Writes so many significant digits, as the type `g` does.
fn general(size: f64, digits: usize) -> Option<String> {
    let trim = |text: &str| match text.contains('.') {
        true => text.trim_end_matches('0').trim_end_matches('.').to_string(),
        false => text.to_string(),
    };
    let scientific = format!("{size:.*e}", digits - 1);
    let (front, exponent) = scientific.split_once('e')?;
    let (exponent, digits) = (exponent.parse::<isize>().ok()?, digits as isize);
    Some(match (-4..digits).contains(&exponent) {
        true => trim(&format!("{size:.*}", (digits - 1 - exponent) as usize)),
        false => with_python_exponent(format!("{}e{exponent}", trim(front))),
    })
}

impl<'p> Interpreter<'p> {
    /// Formats `{value!conversion:spec}`.
    pub(super) fn field(
        &mut self,
        value: &Value<'p>,
        conversion: Option<char>,
        spec: &str,
    ) -> Run<'p, String> {
        if let Some(conversion) = conversion {
            let text = self.converted(value, conversion)?;
            return self.field(&text, None, spec);
        }
        if let Value::Object(_) = value
            && let spec = self.str(spec)?
            && let Some(text) = self.text_from(value, "__format__", &[spec])?
        {
            return Ok(text);
        }
        if spec.is_empty() {
            return self.text(value);
        }
        let kind = value.type_name();
        if value.as_float().is_none() && !matches!(value, Value::Str(_)) {
            let why = format!("unsupported format string passed to {kind}.__format__");
            return self.mismatch("a format for", &[value], why);
        }
        self.spend(spec.len())?;
        match (Spec::read(spec), value) {
            (Some(Spec { kind: Some(code @ ('d' | 'f')), .. }), Value::Str(_))
            | (Some(Spec { kind: Some(code @ 'd'), .. }), Value::Float(_)) => self.fail(
                "ValueError",
                format!("Unknown format code '{code}' for object of type '{kind}'"),
            ),
            (read, _) => self.formatted(read.and_then(|it| it.apply(value)), spec),
        }
    }

    fn converted(&mut self, value: &Value<'p>, conversion: char) -> Run<'p> {
        let text = match conversion {
            's' => self.text(value)?,
            'r' => self.repr(value)?,
            _ => return self.unsupported(format!("the conversion !{conversion}")),
        };
        self.str(text)
    }

    fn formatted(&mut self, text: Option<String>, format: &str) -> Run<'p, String> {
        let Some(text) = text else {
            return self.unsupported(format!("the format '{format:.40}' for this value"));
        };
        self.spend(4 + text.len())?;
        Ok(text)
    }

    /// `pattern % given`
    #[inline(never)]
    pub(super) fn percent(&mut self, pattern: &str, given: &Value<'p>) -> Run<'p> {
        let values =
            if let Value::Tuple(values) = given { values } else { std::slice::from_ref(given) };
        self.spend(pattern.len() / 4)?;
        let (mut text, mut rest, mut values) = (String::new(), pattern, values.iter());
        while let Some((before, after)) = rest.split_once('%') {
            text += before;
            rest = after;
            if take(&mut rest, "%").is_some() {
                text.push('%');
                continue;
            }
            let mut value = values.next().cloned();
            let key = rest.strip_prefix('(').and_then(|rest| rest.split_once(')'));
            if let (Some((key, after)), Value::Dict(_)) =
                (key.filter(|it| !it.0.contains('(')), given)
            {
                let key = self.str(key)?;
                (value, rest) = (Some(self.item(given, &key)?), after);
            }
            let Some(spec) = Spec::read_percent(&mut rest) else {
                return self.unsupported(format!("the format '{pattern:.40}'"));
            };
            let Some(value) = value else {
                return self.fail("TypeError", "not enough arguments for format string");
            };
            let field = self.percent_field(spec, &value)?;
            text += &self.formatted(field, pattern)?;
        }
        // What has items by key may stay unused.
        match (values.next(), given) {
            (None, _) | (_, Value::Dict(_) | Value::List(_) | Value::Bytes(_)) => {
                self.str(text + rest)
            }
            (_, Value::Object(_)) => self.unsupported("% without a field"),
            _ => self.mismatch(
                "% on",
                &[given],
                "not all arguments converted during string formatting".into(),
            ),
        }
    }

    fn percent_field(&mut self, mut spec: Spec, value: &Value<'p>) -> Run<'p, Option<String>> {
        let value = match (spec.kind, value) {
            (Some(conversion @ ('s' | 'r')), _) => self.converted(value, conversion)?,
            (Some('d' | 'i'), Value::Float(_)) => self.int(value)?,
            (_, Value::Bool(_) | Value::Int(_) | Value::Float(_)) => value.clone(),
            _ if let Some(number @ Value::Int(_)) = value.mixed_in() => number,
            (_, Value::Object(_)) => return Ok(None),
            _ => {
                let why =
                    format!("%d format: a real number is required, not {}", value.type_name());
                return self.mismatch("% on", &[value], why);
            }
        };
        spec.kind = spec.kind.filter(|kind| !matches!(kind, 'r' | 'i'));
        Ok(spec.apply(&value))
    }

    /// `pattern.format(*values, **named)`
    #[inline(never)]
    pub(super) fn braces(
        &mut self,
        pattern: &str,
        values: &[Value<'p>],
        named: &Named<'p>,
    ) -> Run<'p> {
        let (mut text, mut rest) = (String::new(), pattern);
        self.spend(pattern.len() / 4)?;
        let (mut counted, mut has_numbers) = (0, false);
        while let Some(at) = rest.find(['{', '}']) {
            text += &rest[..at];
            rest = &rest[at..];
            if rest.starts_with("{{") || rest.starts_with("}}") {
                text += &rest[..1];
                rest = &rest[2..];
                continue;
            }
            let field = rest.strip_prefix('{').and_then(|rest| rest.split_once('}'));
            let Some((field, after)) = field.filter(|(field, _)| !field.contains(['{', '[']))
            else {
                return self.unsupported(format!("the format '{pattern:.40}'"));
            };
            rest = after;
            self.spend(2 + field.len() + named.len())?;
            let (name, spec) = field.split_once(':').unwrap_or((field, ""));
            let (name, conversion) =
                name.split_once('!').map_or((name, None), |(name, it)| (name, Some(it)));
            let conversion = conversion.map(|it| it.parse().unwrap_or('?'));
            let place = match name.parse::<u16>() {
                _ if name.is_empty() && !has_numbers => {
                    counted += 1;
                    Some(counted - 1)
                }
                Ok(place) if counted == 0 && !name.starts_with('+') => {
                    has_numbers = true;
                    Some(usize::from(place))
                }
                _ if name.starts_with(|it: char| it.is_alphabetic() || it == '_')
                    && !name.contains('.') =>
                {
                    None
                }
                _ => return self.unsupported(format!("the field {{{field:.40}}}")),
            };
            let value = match place {
                Some(place) if let Some(value) = values.get(place) => value,
                Some(place) => {
                    let why =
                        format!("Replacement index {place} out of range for positional args tuple");
                    return self.fail("IndexError", why);
                }
                None if let Some((_, value)) = named.iter().find(|it| &*it.0 == name) => value,
                None => return self.fail_with("KeyError", vec![Value::str(name)]),
            };
            text += &self.field(value, conversion, spec)?;
        }
        self.str(text + rest)
    }
}
