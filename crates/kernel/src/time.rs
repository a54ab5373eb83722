//! Time as remaining duration.
//!
//! A world does not know what time it is, only how long each thing still takes. So two worlds that
//! behave alike from here on are equal, whenever they occur. The time since the start of a run belongs
//! to the run's history.

use std::fmt;
use std::str::FromStr;

use crate::text::Text;

/// A length of simulated time in whole microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span(u64);

impl Span {
    /// No time at all.
    pub const ZERO: Span = Span(0);

    /// The longest span in a script or a link: 1,000 hours. Sums of two stay far from overflow, even
    /// after scaling by a clock's rate.
    pub const LONGEST: Span = Span::s(3_600_000);

    /// Makes a span from microseconds.
    pub const fn us(us: u64) -> Span {
        Span(us)
    }

    /// Makes a span from milliseconds.
    pub const fn ms(ms: u64) -> Span {
        Span(ms * 1_000)
    }

    /// Makes a span from seconds.
    pub const fn s(s: u64) -> Span {
        Span(s * 1_000_000)
    }

    /// Returns the span in microseconds, exactly.
    pub const fn as_us(self) -> u64 {
        self.0
    }

    /// Returns the span in milliseconds, rounded up, so that a lease with 0.2 ms left does not appear expired.
    pub const fn as_ms(self) -> u64 {
        self.0.div_ceil(1_000)
    }

    /// Returns the span in seconds, with their fraction.
    pub fn as_s(self) -> f64 {
        self.0 as f64 / 1e6
    }

    /// Tells whether the span is [`Span::ZERO`].
    pub const fn is_zero(self) -> bool {
        self.0 == 0
    }

    /// Subtracts `other`, saturating at zero.
    pub const fn minus(self, other: Span) -> Span {
        Span(self.0.saturating_sub(other.0))
    }
}

impl std::ops::Add for Span {
    type Output = Span;

    fn add(self, other: Span) -> Span {
        Span(self.0.saturating_add(other.0))
    }
}

/// Prints the shortest exact form: `40s`, `1500ms`, `250us`.
impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            us if us % 1_000_000 == 0 => write!(f, "{}s", us / 1_000_000),
            us if us % 1_000 == 0 => write!(f, "{}ms", us / 1_000),
            us => write!(f, "{us}us"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanError {
    /// The number or the unit is missing, or the number is malformed or too precise.
    Shape,
    /// The unit is none of `us`, `ms`, `s`, `m`, `h`.
    Unit,
    Negative,
    TooLong,
}

impl SpanError {
    /// Returns the error message in both languages.
    pub const fn text(self) -> Text {
        match self {
            SpanError::Shape => Text::new(
                "a time is a number and a unit, such as 40s, 250ms or 1.5s",
                "时间要写成数字加单位，例如 40s、250ms 或 1.5s。",
            ),
            SpanError::Unit => Text::new(
                "the units of time are us, ms, s, m and h",
                "时间的单位只有 us、ms、s、m 和 h。",
            ),
            SpanError::Negative => Text::new(
                "a time cannot be negative: leave out the '-'",
                "时间不能是负数，请去掉“-”。",
            ),
            SpanError::TooLong => Text::new(
                "a time can be at most 1000 hours (3600000s)",
                "时间最长为 1000 小时（3600000s）。",
            ),
        }
    }
}

impl fmt::Display for SpanError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text().en)
    }
}

impl std::error::Error for SpanError {}

/// Parses a span such as `40s`, `1.5s`, `250ms`, `10us`, `2m` or `24h`.
impl FromStr for Span {
    type Err = SpanError;

    fn from_str(text: &str) -> Result<Span, SpanError> {
        if text.starts_with('-') {
            return Err(SpanError::Negative);
        }
        let unit_at =
            text.find(|c: char| !c.is_ascii_digit() && c != '.').ok_or(SpanError::Shape)?;
        let (number, unit) = text.split_at(unit_at);
        let scale: u64 = match unit {
            "us" => 1,
            "ms" => 1_000,
            "s" => 1_000_000,
            "m" => 60_000_000,
            "h" => 3_600_000_000,
            _ => return Err(SpanError::Unit),
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
        if whole.is_empty() || fraction.is_empty() || fraction.contains('.') || fraction.len() > 6 {
            return Err(SpanError::Shape);
        }
        let whole: u64 = whole.parse().map_err(|_| SpanError::TooLong)?;
        let digits = 10u64.pow(fraction.len() as u32);
        let fraction: u64 = fraction.parse().map_err(|_| SpanError::Shape)?;
        if !(fraction * scale).is_multiple_of(digits) {
            return Err(SpanError::Shape);
        }
        whole
            .checked_mul(scale)
            .map(|us| Span(us.saturating_add(fraction * scale / digits)))
            .filter(|span| *span <= Span::LONGEST)
            .ok_or(SpanError::TooLong)
    }
}

/// The speed of a node's clock, in thousandths of true time: 2000 is twice as fast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rate(u16);

impl Rate {
    /// The rate of a clock that is neither fast nor slow.
    pub const TRUE: Rate = Rate(1000);

    /// Creates a rate. Returns `None` unless `permille` is from 100 (ten times too slow) to 10,000 (ten times too
    /// fast).
    pub const fn permille(permille: u16) -> Option<Rate> {
        match permille {
            100..=10_000 => Some(Rate(permille)),
            _ => None,
        }
    }

    /// Returns the rate in thousandths of true time.
    pub const fn as_permille(self) -> u16 {
        self.0
    }
}

/// The remaining time of a timer, measured by the clock of the node that set it.
///
/// It is stored in nanoseconds, so that the product of true microseconds and a [`Rate`] is exact. The timer therefore
/// fires at the same moment, no matter how the wait is divided into steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Countdown(u64);

impl Countdown {
    /// Starts a countdown of `span`, measured by the node's own clock.
    pub const fn of(span: Span) -> Countdown {
        Countdown(span.0 * 1_000)
    }

    /// Returns the remaining time in nanoseconds of the node's clock.
    pub const fn as_ns(self) -> u64 {
        self.0
    }

    /// Returns the remaining time by the node's own clock, rounded up to microseconds.
    pub const fn local(self) -> Span {
        Span(self.0.div_ceil(1_000))
    }

    /// Returns the remaining true time, assuming that the clock keeps running at `rate`.
    pub const fn due_in(self, rate: Rate) -> Span {
        Span(self.0.div_ceil(rate.0 as u64))
    }

    /// Returns the countdown after the true time `by` has passed. The arithmetic saturates, because repeated delays can
    /// make a message take longer than any countdown.
    pub const fn elapse(self, by: Span, rate: Rate) -> Countdown {
        Countdown(self.0.saturating_sub(by.0.saturating_mul(rate.0 as u64)))
    }

    /// Returns the countdown after a clock jump. A forward jump shortens it, and a backward jump lengthens it.
    pub const fn jump(self, jump: Jump) -> Countdown {
        match jump {
            Jump::Forward(by) => Countdown(self.0.saturating_sub(by.0 * 1_000)),
            Jump::Back(by) => Countdown(self.0.saturating_add(by.0 * 1_000)),
        }
    }
}

/// A change of a node's time of day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Jump {
    /// The clock is set ahead by this much, so dates come sooner.
    Forward(Span),
    /// The clock is set back by this much, so dates come later.
    Back(Span),
}

/// The amount by which a node's time of day is ahead of true time, in nanoseconds. A node that sends timestamps to
/// others keeps its offset on disk. The offset changes when the clock is set, and while the clock runs fast or slow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Offset(i64);

impl Offset {
    /// Returns the time until a correct clock reaches the deadline that this clock computes as now plus `span`.
    pub const fn until(self, span: Span) -> Span {
        Span(span.0.saturating_add_signed(self.0 / 1_000))
    }

    fn behind(self) -> Span {
        Span((self.0 / 1_000).min(0).unsigned_abs())
    }
}

/// A time of day that one node writes down, and that others compare with their own clocks.
///
/// The deadline counts down in true time until it has expired by the slowest clock that has seen it. From then on it
/// counts as expired by every clock, so that the world stops changing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Deadline {
    /// The remaining time by the slowest clock that has seen the deadline.
    pub left: Countdown,
    /// The amount by which the slowest clock is behind true time.
    behind: Span,
}

impl Deadline {
    pub fn after(span: Span, clock: Offset) -> Deadline {
        let behind = clock.behind();
        Deadline { left: Countdown::of(clock.until(span + behind)), behind }
    }

    /// Returns the remaining time by `clock`. If that clock is the slowest so far, a countdown that is still running is
    /// extended to match it.
    pub fn read(&mut self, clock: Offset) -> Span {
        if !self.left.local().is_zero() && clock.behind() > self.behind {
            self.left = self.left.jump(Jump::Back(clock.behind().minus(self.behind)));
            self.behind = clock.behind();
        }
        self.left.local().minus(clock.until(self.behind))
    }
}

/// Data that may contain dates: the content of a disk, or a message.
///
/// A world has no absolute time, so each date is stored as the time that remains until it. The world counts a date on a
/// disk down by its node's clock, even while the node is down, and a date in a message by true time.
pub trait Dated {
    /// Tells whether the data contains dates. If it does not, the world need not copy it to count them down.
    fn is_dated(&self) -> bool {
        false
    }

    /// Calls the function on every date in the data. If you implement this, implement [`Dated::is_dated`] too.
    fn each_date(&mut self, _change: &mut dyn FnMut(&mut Countdown)) {}

    /// Shifts the dates on a disk when its node's time of day is set.
    fn set_clock(&mut self, jump: Jump) {
        self.each_date(&mut |left| *left = left.jump(jump));
    }

    /// Counts down the dates on a disk while the true time `by` passes and the node's clock runs at `rate`.
    fn pass_time(&mut self, by: Span, rate: Rate) {
        self.each_date(&mut |left| *left = left.elapse(by, rate));
    }

    /// Tells whether the data changes while the node's clock runs fast or slow, even if it contains no dates.
    fn drifts(&self) -> bool {
        false
    }
}

impl Dated for Offset {
    fn set_clock(&mut self, jump: Jump) {
        self.0 = match jump {
            Jump::Forward(by) => self.0.saturating_add_unsigned(by.0.saturating_mul(1_000)),
            Jump::Back(by) => self.0.saturating_sub_unsigned(by.0.saturating_mul(1_000)),
        };
    }

    fn pass_time(&mut self, by: Span, rate: Rate) {
        let by = i64::try_from(by.0).unwrap_or(i64::MAX);
        self.0 = self.0.saturating_add(by.saturating_mul(i64::from(rate.0) - 1_000));
    }

    fn drifts(&self) -> bool {
        true
    }
}

impl Dated for () {}

impl Dated for u8 {}

impl Dated for u32 {}

/// A value without dates that a disk holds in an `Option` or a map. Other crates cannot implement [`Dated`] for those.
pub trait Undated {}

impl<T: Undated> Dated for Option<T> {}

impl<K, V: Undated> Dated for litemap::LiteMap<K, V> {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_span_reads_what_it_prints() {
        for span in [Span::ZERO, Span::us(7), Span::ms(1500), Span::s(40), Span::LONGEST] {
            assert_eq!(span.to_string().parse(), Ok(span));
        }
        assert_eq!("1.5s".parse(), Ok(Span::ms(1500)));
        assert_eq!("2m".parse(), Ok(Span::s(120)));
    }

    #[test]
    fn a_bad_span_says_why() {
        for (text, why) in [
            ("", SpanError::Shape),
            ("12", SpanError::Shape),
            ("s", SpanError::Shape),
            ("1.5us", SpanError::Shape),
            ("1..5s", SpanError::Shape),
            ("3d", SpanError::Unit),
            ("1001h", SpanError::TooLong),
            ("-3s", SpanError::Negative),
            ("99999999999999999999s", SpanError::TooLong),
            ("3600001s", SpanError::TooLong),
        ] {
            assert_eq!(text.parse::<Span>(), Err(why), "{text}");
        }
    }

    #[test]
    fn a_wait_in_pieces_is_the_same_wait() {
        let rate = Rate::permille(1_337).unwrap();
        let whole = Countdown::of(Span::s(1)).elapse(Span::us(1_001), rate);
        let pieces = (0..1_001).fold(Countdown::of(Span::s(1)), |c, _| c.elapse(Span::us(1), rate));
        assert_eq!(whole, pieces);
    }

    #[test]
    fn a_deadline_by_a_clock_that_is_ahead_comes_later() {
        let mut clock = Offset::default();
        clock.set_clock(Jump::Forward(Span::s(3)));
        assert_eq!(clock.until(Span::s(10)), Span::s(13));
        clock.set_clock(Jump::Back(Span::s(5)));
        assert_eq!([10, 1].map(|s| clock.until(Span::s(s))), [Span::s(8), Span::ZERO]);
    }

    #[test]
    fn a_fast_clock_gets_ahead() {
        let mut clock = Offset::default();
        clock.pass_time(Span::s(30), Rate::permille(2_000).unwrap());
        assert_eq!(clock.until(Span::ZERO), Span::s(30));
    }

    #[test]
    fn an_error_that_two_clocks_share_cancels() {
        let clock = |s: i64| Offset(s * 1_000_000_000);
        let left = |writer, reader| Deadline::after(Span::s(30), clock(writer)).read(clock(reader));
        assert_eq!([-60, 0, 60].map(|both| left(both, both)), [Span::s(30); 3]);
        assert_eq!([left(-60, 0), left(0, 60)], [Span::ZERO; 2]);
        assert_eq!([left(0, -60), left(60, 0), left(-60, -120)], [Span::s(90); 3]);
    }

    #[test]
    fn a_fast_clock_is_due_early() {
        let double = Rate::permille(2_000).unwrap();
        assert_eq!(Countdown::of(Span::s(10)).due_in(double), Span::s(5));
    }
}
