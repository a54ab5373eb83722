//! Fits a value to the type of a column, a variable or a `CAST`.

use std::ops::Range;

use super::answer::Fault;
use super::arithmetic::too_large;
use super::evaluate::plain_text;
use super::run::{Attempt, Stop, fail};
use crate::tree::{Datum, Decimal, Engine, Refusal, Schema, Type, canonical_uuid};

const MYSQL_TIMESTAMPS: Range<&str> = "1970-01-01 00:00:01".."2038-01-19 03:14:08";

impl Schema {
    /// Converts a value for the column `name`, as PostgreSQL and MySQL's strict mode do.
    pub(super) fn converted(&self, target: &Type, value: &Datum, name: &str) -> Attempt<Datum> {
        let number = || value.number().ok_or_else(too_large);
        let within = |number: Option<Decimal>, min: i128, max: i128| match number {
            Some(number) if (min..=max).contains(&number.units) => Ok(Datum::Number(number)),
            _ => fail(Fault::OutOfRange, name),
        };
        match (target, value) {
            (Type::Date, _) if let Some(time) = value.relative() => Ok(time.midnight().datum()),
            (_, Datum::Null | Datum::Now | Datum::Uuid(..)) => Ok(value.clone()),
            _ if value.has_stand_in() => Ok(value.clone()),
            // MySQL looks at the sign before it rounds.
            (Type::Integer { min: 0, .. } | Type::Decimal { is_unsigned: true, .. }, _)
                if number()?.units < 0 =>
            {
                fail(Fault::OutOfRange, name)
            }
            (Type::Timestamp { has_zone: true }, Datum::Time(time))
                if self.engine == Engine::MySql && !MYSQL_TIMESTAMPS.contains(&time.as_str()) =>
            {
                Err(Stop::Refuse(Refusal::new(
                    "MySQL’s TIMESTAMP holds only times from 1970 to January 2038, and not {}. Use a time in between, or DATETIME.",
                    "MySQL 的 TIMESTAMP 只能存 1970 年到 2038 年 1 月的时间，存不下 {}。请改用这个范围内的时间，或改用 DATETIME。",
                    &[&value.to_string()],
                )))
            }
            (Type::Integer { min, max }, _) => within(number()?.rescaled(0), *min, *max),
            (Type::Decimal { digits, is_unsigned }, _) => {
                let (precision, scale) = digits.unwrap_or((u8::MAX, number()?.scale));
                let max = 10_i128.saturating_pow(precision.into()) - 1;
                let scaled = number()?.rescaled(scale).ok_or_else(too_large)?;
                within(Some(scaled), if *is_unsigned { 0 } else { -max }, max)
            }
            (Type::Text { max_chars }, _) => cut_to(&plain_text(value)?, *max_chars, name),
            (Type::Char { length }, _) => {
                cut_to(plain_text(value)?.trim_end_matches(' '), Some(*length), name)
            }
            (Type::Uuid, _) => match canonical_uuid(&plain_text(value)?) {
                Some(uuid) => Ok(Datum::Text(uuid)),
                None => fail(Fault::NotUuid, name),
            },
            (Type::Enum(labels), _) => {
                let mut labels = labels.iter().map(|label| Datum::Text(label.clone()));
                let label = labels.find(|label| self.collated(label) == self.collated(value));
                let text = plain_text(value)?;
                // MySQL drops trailing spaces, and takes a number for a label's place.
                let is_lenient = text.ends_with(' ') || text.parse::<u16>().is_ok();
                match label {
                    None if is_lenient && self.engine == Engine::MySql => {
                        Err(Refusal::unmodelled(&format!("{name} = {value}")).into())
                    }
                    _ => label.map_or_else(|| fail(Fault::NotInEnum, name), Ok),
                }
            }
            (Type::Date, Datum::Time(time)) => {
                Ok(Datum::Time(format!("{} 00:00:00", time.get(..10).unwrap_or(time))))
            }
            _ => Ok(value.clone()),
        }
    }
}

/// Fits a text into a column. Both engines cut off trailing spaces without an error.
fn cut_to(text: &str, max_chars: Option<usize>, name: &str) -> Attempt<Datum> {
    let end = max_chars.and_then(|max| text.char_indices().nth(max));
    let (kept, excess) = text.split_at(end.map_or(text.len(), |(place, _)| place));
    if excess.bytes().any(|letter| letter != b' ') {
        return fail(Fault::TooLong, name);
    }
    Ok(Datum::Text(kept.to_owned()))
}
