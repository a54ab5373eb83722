//! Constants: the kind of a number, and quoted text as a value of the kind that its place gives it.

use faultline_kernel::text::Short;
use serde::de::IgnoredAny;

use super::super::{Read, refuse};
use super::{Kind, Typing};
use faultline_sql::tree::{Cause, Datum, Decimal, Engine, Refusal, Time, canonical_uuid};

/// The digits that MySQL keeps of a quoted number, which it may read as a `DOUBLE`.
const EXACT_DIGITS: u32 = 15;

/// Returns the kind of a number that is written without quotes.
pub(crate) fn number_kind(number: Decimal, engine: Engine) -> Kind {
    match engine {
        Engine::MySql if number.scale > 0 => Kind::Decimal(number.scale),
        Engine::Postgres if number.scale > 0 => Kind::Decimal(0),
        Engine::Postgres if i32::try_from(number.units).is_ok() => Kind::Int,
        _ if i64::try_from(number.units).is_ok() => Kind::BigInt,
        Engine::MySql if u64::try_from(number.units).is_ok() => Kind::Unsigned,
        _ => Kind::Decimal(0),
    }
}

/// Completes a date, or a date with a time of day, to the form of [`Datum::Time`].
pub(crate) fn time(text: &str) -> Option<String> {
    const FORM: &str = "0000-00-00 00:00:00";
    // Both servers take `2024-1-5 9:30`.
    let padded = |part: &str| {
        if part.bytes().filter(u8::is_ascii_digit).count() == 1 {
            format!("0{part}")
        } else {
            part.to_owned()
        }
    };
    let text: String = text.split_inclusive(['-', ' ', 'T', ':']).map(padded).collect();
    let rest = FORM.get(text.len()..).filter(|_| matches!(text.len(), 10 | 16 | 19))?;
    let time = text.replacen('T', " ", 1) + rest;
    let fits = |(own, form): (u8, u8)| own == form || form == b'0' && own.is_ascii_digit();
    if !time.bytes().zip(FORM.bytes()).all(fits) {
        return None;
    }
    // February 30 comes back as a day in March.
    let written = Datum::Time(time.clone());
    (Time::of(&written)?.shifted(0, 0)?.datum() == written).then_some(time)
}

/// Splits the zone off a time, as seconds east of UTC. MySQL takes only the form `+01:00`.
fn zoned(text: &str, engine: Engine) -> Option<(&str, Option<i64>)> {
    let clock = text.find(':').unwrap_or(text.len());
    let Some(length) = text[clock..].find(['+', '-', 'Z', 'U']) else { return Some((text, None)) };
    let (local, zone) = text.split_at(clock + length);
    let is_postgres = engine == Engine::Postgres;
    let digits = match zone.as_bytes() {
        b"Z" | b"UTC" if is_postgres => return Some((local.trim_end(), Some(0))),
        [_, h, hh] if is_postgres => [*h, *hh, b'0', b'0'],
        [_, h, hh, m, mm] if is_postgres => [*h, *hh, *m, *mm],
        [_, h, hh, b':', m, mm] if is_postgres || local.len() == 19 => [*h, *hh, *m, *mm],
        _ => return None,
    };
    let number: i64 = str::from_utf8(&digits).ok()?.parse::<u16>().ok()?.into();
    let seconds = (number / 100 * 60 + number % 100) * 60;
    let offset = match zone.as_bytes()[0] {
        b'+' if number <= 1400 => seconds,
        b'-' if number < 1400 && (number > 0 || is_postgres) => -seconds,
        _ => return None,
    };
    (number % 100 < 60).then_some((local.trim_end(), Some(offset)))
}

impl Typing<'_> {
    /// Reads quoted text as a value of `kind`. Unless it `meets_column`, MySQL may round a number, and drop an offset.
    pub(super) fn quoted(&self, text: &str, kind: Kind, meets_column: bool) -> Read<Datum> {
        let value = match kind {
            _ if kind.is_number() => {
                self.quoted_number(text, kind, meets_column).map(Datum::Number)
            }
            _ if kind.is_time() => self.quoted_time(text, kind, meets_column)?,
            Kind::Bool => match text.trim().to_ascii_lowercase().as_str() {
                "t" | "true" | "y" | "yes" | "on" | "1" => Some(Datum::Bool(true)),
                "f" | "false" | "n" | "no" | "off" | "0" => Some(Datum::Bool(false)),
                _ => None,
            },
            Kind::Uuid => canonical_uuid(text).map(Datum::Text),
            Kind::Char => Some(Datum::Text(text.trim_end_matches(' ').to_owned())),
            Kind::Enum(nth) => return self.label(text, &self.enums[nth].1),
            // A constant for a column is checked against the type as it was declared, which need not be JSON.
            Kind::Opaque if !meets_column => serde_json::from_str::<IgnoredAny>(text)
                .ok()
                .map(|_| Datum::Text(text.trim().to_owned())),
            _ => Some(Datum::Text(text.to_owned())),
        };
        value.ok_or_else(|| {
            Refusal::new(
                "'{0}' is read as {1} here, and is no such value that the model knows. Write it in that type’s usual form.",
                "'{0}' 在这里按 {1} 解析，但它不是模型能识别的 {1} 值。请改用该类型的标准写法。",
                &[&Short(text).to_string(), kind.name()],
            )
        })
    }

    fn quoted_number(&self, text: &str, kind: Kind, meets_column: bool) -> Option<Decimal> {
        let number = Decimal::parse(text.trim_matches(' '))?;
        let fits = match (self.engine, kind) {
            (Engine::MySql, _) if kind.is_integer() && !meets_column => !text.contains('.'),
            (Engine::MySql, _) => {
                meets_column || number.units.unsigned_abs() < 10_u128.pow(EXACT_DIGITS)
            }
            (_, Kind::Decimal(_)) => true,
            _ if text.contains('.') => false,
            (_, Kind::SmallInt) => i16::try_from(number.units).is_ok(),
            (_, Kind::Int) => i32::try_from(number.units).is_ok(),
            _ => i64::try_from(number.units).is_ok(),
        };
        fits.then_some(number)
    }

    /// Reads a time. PostgreSQL drops the zone of any but a `TIMESTAMPTZ`, and the time of day of a `DATE`.
    fn quoted_time(&self, text: &str, kind: Kind, meets_column: bool) -> Read<Option<Datum>> {
        let Some((local, offset)) = zoned(text, self.engine) else { return Ok(None) };
        let whole = match local.split_once('.') {
            Some((whole, "0" | "000" | "000000")) if whole.len() == 19 => whole,
            Some((whole, _)) if time(whole).is_some() => {
                return refuse(
                    "'{}' has a fraction of a second, which is not modelled. Write it in whole seconds.",
                    "'{}' 带有小数秒，模型不支持。请写成整秒。",
                    &[&Short(text).to_string()],
                );
            }
            _ => local,
        };
        let Some(local) = time(whole).map(Datum::Time) else { return Ok(None) };
        let offset = offset.filter(|_| kind == Kind::TimestampTz || self.engine == Engine::MySql);
        if offset.is_some() && self.engine == Engine::MySql && (!meets_column || kind == Kind::Date)
        {
            return refuse(
                "MySQL 8.4 heeds the offset of '{}' where it stores a time, and may drop it here. Write it in UTC, without the offset.",
                "MySQL 8.4 在写入时间时会处理 '{}' 的偏移量，在这里却可能丢掉它。请改写成不带偏移量的 UTC 时间。",
                &[text],
            );
        } else if offset.is_some() && self.timing.is_local {
            return refuse(
                "'{}' has a zone, but the dump’s times are in the server’s own zone, which the model does not know. Write this time in the server’s zone, without an offset.",
                "'{}' 带有时区，而导出文件里的时间用的是服务器自己的时区，模型不知道这个时区。请按服务器的时区写这个时间，并去掉偏移量。",
                &[text],
            );
        }
        let time = Time::of(&local).and_then(|time| time.shifted(0, -offset.unwrap_or(0)));
        Ok(time.map(|time| if kind == Kind::Date { time.midnight() } else { time }.datum()))
    }

    fn label(&self, text: &str, labels: &[String]) -> Read<Datum> {
        let is_meant = |label: &&String| self.collation.key(label) == self.collation.key(text);
        match labels.iter().find(is_meant) {
            Some(label) => Ok(Datum::Text(label.clone())),
            None => refuse(
                "'{}' is not a label of its enum. Write one of these: {}.",
                "'{}' 不是这个枚举的值。请改用以下值之一：{}。",
                &[&Short(text).to_string(), &labels.join(", ")],
            )
            .map_err(|refusal| refusal.because(Cause::Rejected)),
        }
    }
}
