//! The orders of the endurance run, and their dates.

use std::fmt;

use crate::ledger::PaymentId;

/// Numbers at the ends of common ranges, and neighbours that agree in their first or last digits, in their low bits, or
/// as floats. The longer ones come before and after 42, whose digits they contain.
const NUMBERS: [u32; 29] = [
    142,
    421,
    4_200,
    42,
    420,
    42_000,
    1_042,
    24,
    1,
    7,
    10,
    100,
    256,
    999,
    1_000,
    65_536,
    65_578,
    1_000_001,
    1_000_002,
    16_777_216,
    16_777_217,
    123_456_789,
    1_000_000_042,
    2_000_000_042,
    2_147_483_648,
    4_294_967_294,
    4_294_967_295,
    2_026,
    2_027,
];

/// The most numbers that come from the program's own text.
const MOST_QUOTED: usize = 12;

/// The orders that come at other dates count on from here, so they leave every small remainder.
const FIRST_DATED: u32 = 73_001;

/// The order whose card is declined. It comes second, and is asked for only once.
pub(super) const DECLINED: PaymentId = PaymentId(79_999);

const FIRST_FURTHER: u32 = 80_001;

/// A year, a month, a day and an hour in UTC.
#[derive(Clone, Copy)]
pub(super) struct Date(u32, u32, u32, u32);

impl Date {
    pub(super) const FIRST: Date = Date(2027, 1, 1, 9);

    /// Returns the microseconds since 1970 at half past the hour.
    pub(super) fn unix_time(self) -> u64 {
        let Date(year, month, day, hour) = self;
        let years = (1970..year).map(|it| 337 + days_of(it, 2));
        let days: u32 = years.chain((1..month).map(|it| days_of(year, it))).sum();
        (u64::from((days + day - 1) * 24 + hour) * 3_600 + 1_800) * 1_000_000
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Date(year, month, day, hour) = self;
        write!(f, "{year}-{month:02}-{day:02} {hour:02}:30 UTC")
    }
}

/// Counts the days of a month before 2100.
fn days_of(year: u32, month: u32) -> u32 {
    match month {
        2 => 28 + u32::from(year.is_multiple_of(4)),
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

/// Lists each day of a month, with each hour among them; the end of each month; both odd days of a leap year; and a day
/// past 31 bits of seconds.
fn dates() -> impl Iterator<Item = Date> {
    let days = (2..=31).map(|day| Date(2027, 1, day, day * 7 % 24));
    let months = (2..=12).map(|month| Date(2027, month, days_of(2027, month), 12));
    days.chain(months).chain([Date(2028, 2, 29, 12), Date(2028, 12, 31, 12), Date(2038, 2, 1, 12)])
}

/// Lists the orders that every run has. One without a date follows the order before it.
pub(super) fn orders(source: &str) -> Vec<(PaymentId, Option<Date>)> {
    let mut numbers = NUMBERS.to_vec();
    let quoted = source.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    for number in quoted.filter(|it| *it > 0 && !(FIRST_DATED..2 * FIRST_DATED).contains(it)) {
        if numbers.len() < NUMBERS.len() + MOST_QUOTED && !numbers.contains(&number) {
            numbers.push(number);
        }
    }
    numbers.insert(1, DECLINED.0);
    let dated = (FIRST_DATED..).zip(dates().map(Some));
    let all = numbers.into_iter().map(|it| (it, None)).chain(dated);
    all.map(|(number, date)| (PaymentId(number), date)).collect()
}

/// Lists the orders that follow for as long as a process lasts.
pub(super) fn further() -> impl Iterator<Item = (PaymentId, Option<Date>)> {
    (FIRST_FURTHER..).map(|it| (PaymentId(it), None))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leap_day_has_the_time_that_unix_gives_it() {
        assert_eq!(Date(2028, 2, 29, 12).unix_time(), 1_835_440_200_000_000);
    }

    #[test]
    fn the_dates_go_forward_and_have_every_hour() {
        assert!(dates().map(Date::unix_time).is_sorted());
        assert!((0..24).all(|hour| dates().any(|it| it.3 == hour)));
    }

    #[test]
    fn each_number_of_the_program_is_an_order_once() {
        let all = orders("AMOUNT = 1999 + 1999 + 42 + 73001");
        let count = |number| all.iter().filter(|it| it.0 == PaymentId(number)).count();
        assert_eq!([1_999, 42, 73_001].map(count), [1, 1, 1]);
    }
}
