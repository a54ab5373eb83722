//! Whole numbers beyond 127 bits, such as `2 ** attempt` late in a long outage.
//!
//! They can be added, multiplied, raised, divided by `/`, compared and printed. Anything else is a gap.

use std::cmp::Ordering;
use std::rc::Rc;

use num_bigint::BigInt;
use num_traits::{FromPrimitive, Signed, ToPrimitive, Zero};
use ruff_python_ast::Operator;

use crate::value::Value;
use crate::{Interpreter, Run};

/// The size of the largest number. Each can still become a float.
const MOST_BITS: u64 = 1_023;

fn widened(value: &Value) -> Option<BigInt> {
    match value {
        Value::Long(number) => Some(BigInt::clone(number)),
        _ => value.as_int().map(BigInt::from),
    }
}

/// Compares a long number with any number, as [`super::numbers::order`] does.
pub(super) fn order(long: &BigInt, other: &Value) -> Option<Option<Ordering>> {
    Some(match other {
        // Cutting off a fraction changes no order, as a float near a long number has none.
        Value::Float(float) => BigInt::from_f64(*float)
            .map_or_else(|| 0.0.partial_cmp(float), |whole| Some(long.cmp(&whole))),
        _ => Some(long.cmp(&widened(other)?)),
    })
}

/// Divides a number by a smaller one, and rounds only once.
fn quotient(a: &BigInt, b: &BigInt) -> Option<f64> {
    let shift = 64_u64.saturating_sub(a.bits().checked_sub(b.bits())?);
    let (top, bottom) = (a.magnitude() << shift, b.magnitude());
    let mut scaled = &top / bottom;
    // The last bit tells the rounding that something was left over.
    if !(top % bottom).is_zero() {
        scaled.set_bit(0, true);
    }
    let size = scaled.to_f64()? / (1_u128 << shift) as f64;
    Some(if a.is_negative() == b.is_negative() { size } else { -size })
}

fn calculate<'p>(op: Operator, a: &BigInt, b: &BigInt) -> Option<Value<'p>> {
    let exponent = || b.to_u32().filter(|exponent| u64::from(*exponent) <= MOST_BITS);
    let result = match op {
        Operator::Add => a + b,
        Operator::Sub => a - b,
        Operator::Mult => a * b,
        Operator::Pow => {
            a.pow(exponent().filter(|times| a.bits() * u64::from(*times) <= 2 * MOST_BITS)?)
        }
        Operator::LShift => a << exponent()?,
        Operator::Div if !b.is_zero() => return quotient(a, b).map(Value::Float),
        _ => return None,
    };
    match result.to_i128() {
        Some(number) => Some(Value::Int(number)),
        None => (result.bits() <= MOST_BITS).then(|| Value::Long(Rc::new(result))),
    }
}

impl<'p> Interpreter<'p> {
    /// Calculates with whole numbers of any size. None if an operand is something else.
    #[inline(never)]
    pub(super) fn calculate_long(
        &self,
        op: Operator,
        left: &Value<'p>,
        right: &Value<'p>,
    ) -> Option<Run<'p>> {
        Some(calculate(op, &widened(left)?, &widened(right)?).map_or_else(|| self.too_large(), Ok))
    }
}
