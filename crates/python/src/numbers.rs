//! Arithmetic, and numbers that are read from text.

use std::cmp::Ordering;

use ruff_python_ast::Operator;

use crate::value::Value;
use crate::{Interpreter, Run, long};

/// No `Int` is as large as this.
const BEYOND_INTS: f64 = i128::MAX as f64;

/// Compares two numbers exactly. None if one is no number; `Some(None)` if one is NaN.
pub(super) fn order(left: &Value, right: &Value) -> Option<Option<Ordering>> {
    let mixed = |whole: i128, float: f64| {
        let rough = (whole as f64).partial_cmp(&float)?;
        Some(rough.then(if float < BEYOND_INTS {
            whole.cmp(&(float as i128))
        } else {
            Ordering::Less
        }))
    };
    Some(match (left, right) {
        (Value::Long(a), b) => long::order(a, b)?,
        (a, Value::Long(b)) => long::order(b, a)?.map(Ordering::reverse),
        (Value::Float(a), Value::Float(b)) => a.partial_cmp(b),
        (Value::Float(a), b) => mixed(b.as_int()?, *a).map(Ordering::reverse),
        (a, Value::Float(b)) => mixed(a.as_int()?, *b),
        (a, b) => Some(a.as_int()?.cmp(&b.as_int()?)),
    })
}

/// None if the result does not fit.
fn whole(op: Operator, a: i128, b: i128) -> Option<i128> {
    // Python rounds down, Rust towards zero.
    let is_off = || Some(a.checked_rem(b)? != 0 && (a < 0) != (b < 0));
    match op {
        Operator::Add => a.checked_add(b),
        Operator::Sub => a.checked_sub(b),
        Operator::Mult => a.checked_mul(b),
        Operator::FloorDiv => Some(a.checked_div(b)? - i128::from(is_off()?)),
        Operator::Mod => Some(a.checked_rem(b)? + if is_off()? { b } else { 0 }),
        Operator::Pow => a.checked_pow(b.try_into().ok()?),
        Operator::LShift => a.checked_mul(2i128.checked_pow(b.try_into().ok()?)?),
        Operator::RShift => Some(a >> b.min(127)),
        Operator::BitOr => Some(a | b),
        Operator::BitAnd => Some(a & b),
        Operator::BitXor => Some(a ^ b),
        Operator::Div | Operator::MatMult => None,
    }
}

/// Divides whole numbers and rounds only once, even if they have more digits than a float.
fn quotient(a: i128, b: i128) -> Option<f64> {
    let (top, bottom) = (a.unsigned_abs(), u128::from(u64::try_from(b.unsigned_abs()).ok()?));
    let shift = top.leading_zeros().min(127);
    let scaled = top << shift;
    // The last bit tells the rounding that something was left over.
    let size =
        ((scaled / bottom) | u128::from(scaled % bottom != 0)) as f64 / (1u128 << shift) as f64;
    Some(if (a < 0) != (b < 0) { -size } else { size })
}

/// Returns `a // b` and `a % b`. The rest has the sign of `b`.
fn divide(a: f64, b: f64) -> (f64, f64) {
    let (mut times, mut rest) = ((a - a % b) / b, a % b);
    if rest == 0.0 {
        rest = 0f64.copysign(b);
    } else if (rest < 0.0) != (b < 0.0) {
        (times, rest) = (times - 1.0, rest + b);
    }
    let nearest = times.floor() + f64::from(times - times.floor() > 0.5);
    (if times == 0.0 { 0f64.copysign(a / b) } else { nearest }, rest)
}

impl<'p> Interpreter<'p> {
    /// None if an operand is no number, or the operator is not for these numbers.
    pub(super) fn calculate(
        &mut self,
        op: Operator,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Option<Run<'p>> {
        Some(match (left, right, op) {
            (_, _, Operator::MatMult) => return None,
            (
                Value::Bool(a),
                Value::Bool(b),
                Operator::BitAnd | Operator::BitOr | Operator::BitXor,
            ) => Ok(Value::Bool(whole(op, (*a).into(), (*b).into()) == Some(1))),
            _ => match left.as_int().zip(right.as_int()) {
                Some((a, b)) if op != Operator::Pow || b >= 0 => self.calculate_whole(op, a, b),
                None if let Some(result) = self.calculate_long(op, left, right) => result,
                _ => return self.calculate_floats(op, left.as_float()?, right.as_float()?),
            },
        })
    }

    fn calculate_whole(&mut self, op: Operator, a: i128, b: i128) -> Run<'p> {
        let result = match (op, b) {
            (Operator::Div, 0) => return self.by_zero("division by zero"),
            (Operator::FloorDiv, 0) => return self.by_zero("integer division or modulo by zero"),
            (Operator::Mod, 0) => return self.by_zero("integer modulo by zero"),
            (Operator::LShift | Operator::RShift, ..0) => {
                return self.fail("ValueError", "negative shift count");
            }
            (Operator::Div, _) => quotient(a, b).map(Value::Float),
            _ => whole(op, a, b).map(Value::Int),
        };
        let long = || self.calculate_long(op, &Value::Int(a), &Value::Int(b));
        result.map(Ok).or_else(long).unwrap_or_else(|| self.too_large())
    }

    fn calculate_floats(&mut self, op: Operator, a: f64, b: f64) -> Option<Run<'p>> {
        Some(Ok(Value::Float(match op {
            Operator::Add => a + b,
            Operator::Sub => a - b,
            Operator::Mult => a * b,
            Operator::Div if b == 0.0 => return Some(self.by_zero("float division by zero")),
            Operator::FloorDiv if b == 0.0 => {
                return Some(self.by_zero("float floor division by zero"));
            }
            Operator::Mod if b == 0.0 => return Some(self.by_zero("float modulo")),
            Operator::Div => a / b,
            Operator::FloorDiv => divide(a, b).0,
            Operator::Mod => divide(a, b).1,
            Operator::Pow if a.powf(b).is_finite() && (a >= 0.0 || b.fract() == 0.0) => a.powf(b),
            Operator::Pow => {
                return Some(self.unsupported("a power that is no finite real number"));
            }
            _ => return None,
        })))
    }

    fn by_zero(&mut self, why: &str) -> Run<'p> {
        self.fail("ZeroDivisionError", why)
    }

    /// `int(of)`
    pub(super) fn int(&mut self, of: &Value<'p>) -> Run<'p> {
        match of {
            _ if let Some(number) = of.as_int() => Ok(Value::Int(number)),
            Value::Float(number) if number.is_nan() => {
                self.fail("ValueError", "cannot convert float NaN to integer")
            }
            Value::Float(number) if number.is_infinite() => {
                self.fail("OverflowError", "cannot convert float infinity to integer")
            }
            Value::Float(number) if number.abs() < BEYOND_INTS => Ok(Value::Int(*number as i128)),
            Value::Float(_) => self.too_large(),
            Value::Str(_) | Value::Bytes(_) => self.int_of_text(of, 10),
            _ => match self.call_special(of, "__int__", &[])? {
                Some(number @ Value::Int(_)) => Ok(number),
                Some(_) => self.unsupported("an __int__ that returns no int"),
                None => {
                    let kinds = "a string, a bytes-like object or a real number";
                    let why = format!("int() argument must be {kinds}, not '{}'", of.type_name());
                    self.mismatch("int() of", &[of], why)
                }
            },
        }
    }

    /// `int(of, base)`. Base 0 reads it as Python's own literals.
    pub(super) fn int_of_text(&mut self, of: &Value<'p>, base: u32) -> Run<'p> {
        let text = self.digits(of)?.to_ascii_lowercase();
        let (sign, rest) = text.split_at(usize::from(text.starts_with(['+', '-'])));
        let prefixed =
            [("0x", 16), ("0o", 8), ("0b", 2)].into_iter().find_map(|(prefix, radix)| {
                let digits = rest.strip_prefix(prefix).filter(|_| base == radix || base == 0)?;
                Some((digits.strip_prefix('_').unwrap_or(digits), radix))
            });
        let (digits, radix) = prefixed.unwrap_or((rest, if base == 0 { 10 } else { base }));
        let is_group =
            |group: &str| !group.is_empty() && group.chars().all(|it| it.is_digit(radix));
        if !digits.split('_').all(is_group) {
            let text = self.repr(of)?;
            return self
                .fail("ValueError", format!("invalid literal for int() with base {base}: {text}"));
        }
        match i128::from_str_radix(&format!("{sign}{}", digits.replace('_', "")), radix) {
            Ok(number) => Ok(Value::Int(number)),
            Err(_) => self.too_large(),
        }
    }

    /// `float(of)`
    pub(super) fn float(&mut self, of: &Value<'p>) -> Run<'p> {
        match of {
            _ if let Some(number) = of.as_float() => Ok(Value::Float(number)),
            Value::Str(_) | Value::Bytes(_) => match self.digits(of)? {
                text if text.contains('_') => self.unsupported("float() of a text with _"),
                text if let Ok(number) = text.parse() => Ok(Value::Float(number)),
                _ => {
                    let text = self.repr(of)?;
                    self.fail("ValueError", format!("could not convert string to float: {text}"))
                }
            },
            _ => match self.call_special(of, "__float__", &[])? {
                Some(number @ Value::Float(_)) => Ok(number),
                Some(_) => self.unsupported("a __float__ that returns no float"),
                None => {
                    let kinds = "a string or a real number";
                    let why = format!("float() argument must be {kinds}, not '{}'", of.type_name());
                    self.mismatch("float() of", &[of], why)
                }
            },
        }
    }

    /// Returns the text of a number without the white space around it.
    fn digits(&mut self, of: &Value<'p>) -> Run<'p, String> {
        let bytes = match of {
            Value::Str(text) if text.is_ascii() => text.as_bytes(),
            Value::Bytes(bytes) => bytes,
            _ => return self.unsupported("reading a number from text that is not ASCII"),
        };
        self.spend(bytes.len())?;
        let is_space = |letter| matches!(letter, ' ' | '\t'..='\r');
        Ok(String::from_utf8_lossy(bytes).trim_matches(is_space).into())
    }

    /// `round(number, digits)`
    pub(super) fn round(&mut self, arguments: &[Value<'p>]) -> Run<'p> {
        match arguments {
            [whole] | [whole, Value::None | Value::Int(0..)] if whole.as_int().is_some() => {
                self.int(whole)
            }
            [Value::Float(number)] | [Value::Float(number), Value::None] => {
                self.int(&Value::Float(number.round_ties_even()))
            }
            [Value::Float(number), Value::Int(digits @ 0..=300)] => {
                // Decimal digits decide: 2.675 is a little less than it looks.
                let rounded = format!("{number:.*}", *digits as usize);
                self.spend(rounded.len())?;
                Ok(Value::Float(rounded.parse().unwrap_or(*number)))
            }
            [of, rest @ ..] if let Some(rounded) = self.call_special(of, "__round__", rest)? => {
                Ok(rounded)
            }
            _ => self.unsupported_call("round", arguments),
        }
    }
}
