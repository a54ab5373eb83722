//! Exact numbers: sums, products and each engine's quotients, and the ranges of integers.

use super::answer::Fault;
use super::run::{Attempt, Stop, fail};
use crate::tree::{Decimal, Engine, Op, Refusal, Width};

const MAX_SCALE: u8 = 36;

pub(super) fn too_large() -> Stop {
    Stop::Refuse(Refusal::new(
        "A value is too large. The model has numbers of 38 digits, and texts of 4,096 bytes.",
        "值超出了模型的范围：数字最多 38 位，文本最多 4096 字节。",
        &[],
    ))
}

/// Checks that a result fits the type in which the server computes it.
pub(super) fn fitted(number: Decimal, width: Width) -> Attempt<Decimal> {
    let fits = match width {
        Width::SmallInt => i16::try_from(number.units).is_ok(),
        Width::Int => i32::try_from(number.units).is_ok(),
        Width::BigInt => i64::try_from(number.units).is_ok(),
        Width::Unsigned => u64::try_from(number.units).is_ok(),
        Width::Double => number.units.unsigned_abs() <= 1 << f64::MANTISSA_DIGITS,
    };
    match width {
        _ if fits => Ok(number),
        Width::Unsigned => fail(Fault::UnsignedOverflow, ""),
        Width::Double => Err(Refusal::unmodelled(&format!("{number}::DOUBLE PRECISION")).into()),
        Width::SmallInt => fail(Fault::Overflow, "smallint"),
        Width::Int => fail(Fault::Overflow, "integer"),
        Width::BigInt => fail(Fault::Overflow, "bigint"),
    }
}

pub(super) fn calculated(engine: Engine, op: &Op, a: Decimal, b: Decimal) -> Attempt<Decimal> {
    if b.units == 0 && matches!(op, Op::Div | Op::IntDiv | Op::Rem) {
        return Err(Stop::Refuse(Refusal::new(
            "This divides {} by zero, which is not modelled. Test the divisor first.",
            "这里把 {} 除以零，模型不支持。请先判断除数。",
            &[&a.to_string()],
        )));
    }
    let scale = if *op == Op::Mul { a.scale + b.scale } else { a.scale.max(b.scale) };
    let aligned = |combine: fn(i128, i128) -> Option<i128>| {
        combine(a.rescaled(scale)?.units, b.rescaled(scale)?.units)
    };
    let units = match op {
        Op::Div => return quotient(engine, a, b).ok_or_else(too_large),
        Op::Mul => a.units.checked_mul(b.units),
        Op::IntDiv => a.units.checked_div(b.units),
        Op::Rem => aligned(i128::checked_rem),
        Op::Sub => aligned(i128::checked_sub),
        _ => aligned(i128::checked_add),
    };
    match units {
        Some(units) if scale <= MAX_SCALE => Ok(Decimal { units, scale }),
        _ => Err(too_large()),
    }
}

/// Divides as an engine does. PostgreSQL rounds at the 16th significant digit or later. MySQL cuts off after a multiple
/// of nine places, and shows fewer.
fn quotient(engine: Engine, a: Decimal, b: Decimal) -> Option<Decimal> {
    if engine == Engine::MySql {
        let whole_words = a.scale.next_multiple_of(9) + b.scale.next_multiple_of(9);
        return truncated(a, b, whole_words.max((a.scale + b.scale + 4).next_multiple_of(9)));
    }
    let ((a_weight, a_first), (b_weight, b_first)) = (leading_word(a), leading_word(b));
    let weight = a_weight - b_weight - i32::from(a_first <= b_first);
    let scale = u8::try_from((16 - 4 * weight).max(0)).ok()?.max(a.scale).max(b.scale);
    truncated(a, b, scale.checked_add(1)?)?.rescaled(scale)
}

/// Returns the place and the value of a number's first digit in base 10,000, in which PostgreSQL computes.
fn leading_word(number: Decimal) -> (i32, u128) {
    let units = number.units.unsigned_abs();
    let Some(magnitude) = units.checked_ilog10() else { return (0, 0) };
    let weight = (magnitude as i32 - i32::from(number.scale)).div_euclid(4);
    let shift = 4 * weight + i32::from(number.scale);
    let factor = 10_u128.pow(shift.unsigned_abs());
    (weight, if shift < 0 { units * factor } else { units / factor })
}

/// Divides digit by digit, so that only the result has to fit.
fn truncated(a: Decimal, b: Decimal, scale: u8) -> Option<Decimal> {
    let (mut units, mut rest) = (a.units.checked_div(b.units)?, a.units.checked_rem(b.units)?);
    for _ in a.scale..scale.checked_add(b.scale)? {
        rest = rest.checked_mul(10)?;
        units = units.checked_mul(10)?.checked_add(rest / b.units)?;
        rest %= b.units;
    }
    (scale <= MAX_SCALE).then_some(Decimal { units, scale })
}
