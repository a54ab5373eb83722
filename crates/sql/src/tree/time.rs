//! Times without a clock: a literal, or a distance from `NOW()` or `CURRENT_DATE`.
//!
//! Two times have an order only if it is the same at every moment of [`YEARS`]. A distance is kept as
//! the time that it gives in the middle of those years, with a mark after it. So wherever two times
//! have an order, their texts have it too, and an index needs no special case.

use std::cmp::Ordering;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::Datum;

/// The first and the last year in which the calls are taken to run.
pub const YEARS: [i64; 2] = [2026, 2029];
pub const DAY: i64 = 86_400;
/// The seconds from the first day of [`YEARS`] to the middle one, and from that to the last.
const REACH: i64 = (days(YEARS[1], 12, 31) - days(YEARS[0], 1, 1)) / 2 * DAY;
const MIDDLE: i64 = days(YEARS[0], 1, 1) * DAY + REACH;
/// The most seconds by which real months differ from average ones.
const MONTH_ERROR: i64 = 4 * DAY;

/// The dealings of some statements with time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timing {
    pub compares: bool,
    /// Whether they ask what is earlier than the clock. The setup's readings then differ from theirs.
    pub orders_readings: bool,
    /// The seconds of their sleeps and lock timeouts.
    pub pauses: u32,
    /// Whether a dump has its times in another zone than UTC.
    pub is_local: bool,
}

impl Timing {
    /// Returns the most seconds between two readings of the clock.
    pub fn span(self) -> i64 {
        2 + i64::from(self.pauses)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Base {
    Literal,
    Today,
    /// `NOW()` in the setup, which is before the calls.
    Setup,
    Now,
    /// `NOW()` at a distance that the model cannot work out. It can be stored, but has no order.
    Vague,
}

#[derive(Clone, Copy, PartialEq)]
pub struct Time<'d> {
    base: Base,
    /// Seconds since March of the year 0, if it is noon in the middle of [`YEARS`].
    at: i64,
    /// The months in the distance from the clock. `at` counts them with their average length.
    months: i64,
    /// A literal's digits from the point on.
    fraction: &'d str,
}

/// Counts the days since March of the year 0. Months beyond 1 to 12 lie in other years.
const fn days(year: i64, month: i64, day: i64) -> i64 {
    let months = year * 12 + month - 3;
    let (year, month) = (months / 12, months % 12);
    year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 1
}

/// Returns the year, month and day of a time.
fn date(at: i64) -> (i64, i64, i64) {
    let mut months = at / DAY * 4800 / 146_097 + 3;
    while days(0, months + 1, 1) > at / DAY {
        months -= 1;
    }
    (months / 12, months % 12 + 1, at / DAY - days(0, months + 1, 0))
}

fn average_length(months: i64) -> i64 {
    months * 146_097 / 4800 * DAY
}

impl<'d> Time<'d> {
    pub const TODAY: Self = Time { base: Base::Today, at: MIDDLE, months: 0, fraction: "" };
    pub const NOW: Self = Time { base: Base::Now, at: MIDDLE + DAY / 2, ..Time::TODAY };
    pub const VAGUE: Self = Time { base: Base::Vague, ..Time::NOW };

    pub fn of(value: &'d Datum) -> Option<Self> {
        let Datum::Time(text) = value else { return (*value == Datum::Now).then_some(Time::NOW) };
        let number = |from, to| text.get(from..to)?.parse::<i64>().ok();
        let at = days(number(0, 4)?, number(5, 7)?, number(8, 10)?) * DAY
            + (number(11, 13)? * 60 + number(14, 16)?) * 60
            + number(17, 19)?;
        let base = match text.get(19..21) {
            Some("~1") => Base::Today,
            Some("~2") => Base::Setup,
            Some("~3") => Base::Now,
            Some("~4") => Base::Vague,
            _ => return Some(Time { base: Base::Literal, at, months: 0, fraction: &text[19..] }),
        };
        Some(Time { base, at, months: number(21, text.len())?, fraction: "" })
    }

    pub fn datum(self) -> Datum {
        if self == Time::NOW { Datum::Now } else { self.key() }
    }

    /// Returns the value as an index has it.
    pub fn key(self) -> Datum {
        let ((year, month, day), at) = (date(self.at), self.at);
        let mut text = format!("{year:04}-{month:02}-{day:02} ");
        text +=
            &format!("{:02}:{:02}:{:02}{}", at / 3600 % 24, at / 60 % 60, at % 60, self.fraction);
        if !self.is_literal() {
            text += &format!("~{}{:+}", self.base as u8, self.months);
        }
        Datum::Time(text)
    }

    pub fn is_literal(self) -> bool {
        self.base == Base::Literal
    }

    /// Adds an interval. `None` beyond the years 1 to 9999, or if months are taken back: that can change the day.
    pub fn shifted(mut self, months: i32, seconds: i64) -> Option<Self> {
        let (months, years) = (i64::from(months), days(1, 1, 1) * DAY..days(10_000, 1, 1) * DAY);
        if !years.contains(&self.at) || months * self.months < 0 {
            return None;
        } else if self.is_literal() {
            let (year, month, day) = date(self.at);
            let last = days(year, month + months + 1, 0);
            self.at = days(year, month + months, day).min(last) * DAY + self.at % DAY;
        } else {
            self.at += average_length(self.months + months) - average_length(self.months);
            self.months += months;
        }
        self.at = self.at.checked_add(seconds)?;
        years.contains(&self.at).then_some(self)
    }

    /// Drops the time of day. A date that depends on it is vague.
    pub fn midnight(self) -> Self {
        let (base, at) = (self.base.min(Base::Today), self.at - self.at % DAY);
        if base == self.base || self.base != Base::Vague && self.at - at == DAY / 2 {
            Time { base, at, fraction: "", ..self }
        } else {
            Time { base: Base::Vague, ..self }
        }
    }

    /// Orders two times, of which one at least comes from the clock. `None` if the clock decides.
    pub fn order(self, other: Time, timing: Timing) -> Option<Ordering> {
        if self.base > other.base {
            return other.order(self, timing).map(Ordering::reverse);
        }
        let least_gap = match (self.base, other.base) {
            (_, Base::Vague) => return None,
            (Base::Literal, Base::Today) => REACH + 1,
            (Base::Literal, _) => REACH + DAY / 2,
            (Base::Today, Base::Today) => 0,
            (Base::Today, _) => DAY / 2,
            (Base::Setup, Base::Now) if self.at <= other.at => 0,
            _ => timing.span() + 1,
        };
        let error = MONTH_ERROR * (i64::from(self.months != 0) + i64::from(other.months != 0));
        ((self.at - other.at).abs() >= least_gap + error)
            .then(|| (self.at, self.base).cmp(&(other.at, other.base)))
    }
}

/// Writes a distance from the clock as both engines read it.
impl fmt::Display for Time<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, start) = match self.base {
            Base::Today => ("CURRENT_DATE", Time::TODAY),
            _ if *self == Time::VAGUE => ("NOW() + INTERVAL …", Time::NOW),
            _ => ("NOW()", Time::NOW),
        };
        let seconds = self.at - start.at - average_length(self.months);
        let mut units = [(DAY, "DAY"), (3600, "HOUR"), (60, "MINUTE")].into_iter();
        let (length, unit) =
            units.find(|(length, _)| seconds % length == 0).unwrap_or((1, "SECOND"));
        f.write_str(name)?;
        for (count, unit) in [(self.months, "MONTH"), (seconds / length, unit)] {
            if count != 0 {
                write!(
                    f,
                    " {} INTERVAL '{}' {unit}",
                    if count < 0 { '-' } else { '+' },
                    count.abs()
                )?;
            }
        }
        Ok(())
    }
}

impl Datum {
    /// Returns a time that comes from `NOW()` or `CURRENT_DATE`.
    pub fn relative(&self) -> Option<Time<'_>> {
        Time::of(self).filter(|time| !time.is_literal())
    }

    /// Tells whether the value comes from `NOW()`, so that two equal ones may differ on a real server.
    pub fn is_reading(&self) -> bool {
        Time::of(self).is_some_and(|time| time.base >= Base::Setup)
    }

    /// Marks a reading of the clock as the setup's. Other values stay.
    pub(crate) fn aged(&self) -> Datum {
        match Time::of(self) {
            Some(time @ Time { base: Base::Now, .. }) => Time { base: Base::Setup, ..time }.datum(),
            _ => self.clone(),
        }
    }

    /// Gives a reading of the setup a distance, so that it is still the earlier one when it is typed in.
    pub(crate) fn backdated(&self) -> Datum {
        let of_setup = Time::of(self).filter(|time| time.base == Base::Setup);
        of_setup.and_then(|time| time.shifted(0, -1)).map_or_else(|| self.clone(), Time::datum)
    }
}
