//! Values: exact numbers, text, times, and stand-ins for the clock and for chance.

use std::cmp::Ordering;
use std::fmt;

use serde::{Deserialize, Serialize};

/// An exact number: `units` divided by ten to the power of `scale`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Decimal {
    pub units: i128,
    pub scale: u8,
}

impl Decimal {
    pub const fn whole(units: i128) -> Decimal {
        Decimal { units, scale: 0 }
    }

    /// Reads digits with an optional sign and point.
    pub fn parse(text: &str) -> Option<Decimal> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        let is_plain = fraction.len() <= 30 && fraction.bytes().all(|digit| digit.is_ascii_digit());
        let units = format!("{whole}{fraction}").parse().ok()?;
        is_plain.then_some(Decimal { units, scale: fraction.len() as u8 })
    }

    /// Changes the number of decimal places. Halves round away from zero, as in both servers.
    pub fn rescaled(self, scale: u8) -> Option<Decimal> {
        let factor = 10_i128.checked_pow(scale.abs_diff(self.scale).into())?;
        let units = if scale >= self.scale {
            self.units.checked_mul(factor)?
        } else {
            self.units.checked_add(self.units.signum() * (factor / 2))? / factor
        };
        Some(Decimal { units, scale })
    }

    /// Drops zeros after the point, but keeps `scale` places.
    pub(crate) fn trimmed(mut self, scale: u8) -> Decimal {
        while self.scale > scale && self.units % 10 == 0 {
            self = Decimal { units: self.units / 10, scale: self.scale - 1 };
        }
        self
    }

    /// Compares the amounts: 1.50 equals 1.5.
    fn compare(self, other: Decimal) -> Ordering {
        let scale = self.scale.max(other.scale);
        match (self.rescaled(scale), other.rescaled(scale)) {
            (Some(a), Some(b)) => a.units.cmp(&b.units),
            // The number that overflows is further from zero.
            (None, _) if self.units != 0 => self.units.cmp(&0),
            _ => 0.cmp(&other.units),
        }
    }
}

impl Ord for Decimal {
    fn cmp(&self, other: &Self) -> Ordering {
        self.compare(*other).then(self.scale.cmp(&other.scale))
    }
}

impl PartialOrd for Decimal {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scale = usize::from(self.scale);
        let mut digits = format!("{:01$}", self.units.unsigned_abs(), scale + 1);
        if scale > 0 {
            digits.insert(digits.len() - scale, '.');
        }
        write!(f, "{}{digits}", if self.units < 0 { "-" } else { "" })
    }
}

/// A value in a row or a variable. Its order is that of an index, with `Null` first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Datum {
    Null,
    Bool(bool),
    Number(Decimal),
    Text(String),
    /// A time in the form `2024-01-31 12:00:00`. With a `~` after that, it stands for a distance
    /// from the clock, and prints as one.
    Time(String),
    /// A reading of the clock. Comparing it with another is refused.
    Now,
    /// A random UUID: the session that drew it, and its number there. Ordering it is refused.
    Uuid(u32, u32),
}

impl Datum {
    /// The value of `UUID()` until the server gives it a number.
    pub const UNDRAWN: Datum = Datum::Uuid(0, 0);

    pub const fn whole(units: i128) -> Datum {
        Datum::Number(Decimal::whole(units))
    }

    /// Returns a number in hundredths, rounded.
    pub fn cents(&self) -> Option<i64> {
        let Datum::Number(number) = self else { return None };
        number.rescaled(2)?.units.try_into().ok()
    }

    /// Reads the value as a number. Truth is 1, as in MySQL.
    pub fn number(&self) -> Option<Decimal> {
        match self {
            Datum::Number(number) => Some(*number),
            Datum::Bool(truth) => Some(Decimal::whole((*truth).into())),
            _ => None,
        }
    }

    pub fn truth(&self) -> Option<bool> {
        self.number().map(|number| number.units != 0)
    }

    /// Writes the value for a place in a statement, where `-` before `-5` would begin a comment.
    pub fn literal(&self) -> String {
        match self {
            Datum::Number(number) if number.units < 0 => format!("({number})"),
            Datum::Time(_) if self.relative().is_some() => format!("({})", self.backdated()),
            _ => self.to_string(),
        }
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(time) = self.relative() {
            return time.fmt(f);
        }
        match self {
            Datum::Null => f.write_str("NULL"),
            Datum::Bool(truth) => f.write_str(if *truth { "TRUE" } else { "FALSE" }),
            Datum::Number(number) => number.fmt(f),
            Datum::Text(text) | Datum::Time(text) => write!(f, "'{}'", text.replace('\'', "''")),
            Datum::Now => f.write_str("NOW()"),
            // The setup's session is the last number, and shows as 0.
            Datum::Uuid(session, nth) => write!(f, "'uuid-{}-{nth}'", session.wrapping_add(1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn halves_round_away_from_zero() {
        let rounded = |units| Decimal { units, scale: 3 }.rescaled(2).unwrap().to_string();
        assert_eq!([1005, -1005, 1004, -5].map(rounded), ["1.01", "-1.01", "1.00", "-0.01"]);
    }

    #[test]
    fn numbers_of_any_size_compare() {
        let (huge, tiny) = (Decimal::whole(i128::MAX), Decimal { units: 1, scale: 30 });
        assert!(huge > tiny && tiny > Decimal::whole(i128::MIN));
        assert!(Decimal { units: 150, scale: 2 }.compare(Decimal { units: 15, scale: 1 }).is_eq());
    }

    #[test]
    fn values_print_as_sql() {
        assert_eq!(Datum::Text("it's".into()).to_string(), "'it''s'");
        assert_eq!(Datum::whole(-5).literal(), "(-5)");
        assert_eq!(Datum::whole(12).cents(), Some(1200));
    }
}
