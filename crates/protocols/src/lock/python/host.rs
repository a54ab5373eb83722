//! The things that differ from worker to worker and from call to call: random values, process numbers and clocks.

use faultline_arenas::connection::Starts;
use faultline_kernel::{Countdown, Dated, Span};
use xxhash_rust::xxh3::xxh3_128;

use super::worker::{Context, Worker};

/// The value of `time.time()` when a run begins: 5 s before 2027 in UTC, so that hour, day and year soon change.
pub(super) const BEGINNING: f64 = 1_798_761_595.0;

/// The seconds by which each worker's clock is ahead of the one before it.
const AHEAD: f64 = 0.013_7;

/// A clock offset in seconds that changes every part of a date, including the weekday: 400 days, 13 hours, 31 minutes
/// and 17 seconds.
pub(super) const FAR_AHEAD: f64 = 34_608_677.0;

/// The interval within 0 to 1 from which `random.random()` draws.
#[derive(Clone, Copy)]
pub(super) struct RandomRange {
    pub from: f64,
    pub width: f64,
    /// The number of random values after which the sequence repeats.
    pub draws: u32,
}

/// The seconds between two readings of a clock with no wait between them.
pub(super) const TICK: f64 = 1e-6;

/// The state of a worker's machine, which survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct HostState {
    pub starts: Starts,
    drawn: u32,
    /// A countdown that measures elapsed time. It starts with the run if the program may read the time of day, or else
    /// at the first read of the monotonic clock. Other programs get no clock, because a clock keeps the search from
    /// merging worlds that differ only in timing.
    clock: Option<Countdown>,
    pub knows_time_of_day: bool,
}

impl HostState {
    pub(super) fn new(knows_time_of_day: bool) -> HostState {
        HostState {
            clock: knows_time_of_day.then_some(STARTED),
            knows_time_of_day,
            ..HostState::default()
        }
    }
}

impl Dated for HostState {
    fn is_dated(&self) -> bool {
        self.clock.is_some()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.clock.iter_mut().for_each(change);
    }
}

const STARTED: Countdown = Countdown::of(Span::LONGEST);

fn elapsed_seconds(cx: &mut Context) -> f64 {
    if cx.disk().clock.is_none() {
        cx.save(HostState { clock: Some(STARTED), ..cx.disk().clone() });
    }
    cx.disk().clock.map_or(0.0, |left| Span::LONGEST.minus(left.local()).as_s())
}

pub(super) fn time_of_day(cx: &mut Context) -> Option<f64> {
    cx.disk()
        .knows_time_of_day
        .then(|| BEGINNING + AHEAD * f64::from(cx.me().0) + elapsed_seconds(cx))
}

/// Returns the seconds since the machine booted. Each machine booted on a different day.
pub(super) fn monotonic(cx: &mut Context) -> f64 {
    100_000.0 * f64::from(cx.me().0) + elapsed_seconds(cx)
}

pub(super) fn process_number(cx: &Context) -> i64 {
    1_000 * i64::from(cx.me().0) + i64::from(cx.disk().starts.0)
}

impl Worker {
    fn draw(&self, cx: &mut Context) -> u128 {
        if cx.disk().drawn == self.chance.draws {
            self.program.note_repeated_draw();
        }
        let drawn = cx.disk().drawn % self.chance.draws + 1;
        cx.save(HostState { drawn, ..cx.disk().clone() });
        // The first 255 values hash only two bytes, so that stored recordings stay valid.
        let [low, middle, high, _] = drawn.to_le_bytes();
        xxh3_128(&[cx.me().0, low, middle, high][..if drawn < 256 { 2 } else { 4 }])
    }

    /// Draws 32 hexadecimal digits.
    pub(super) fn unique(&self, cx: &mut Context) -> String {
        format!("{:032x}", self.draw(cx))
    }

    pub(super) fn random(&self, cx: &mut Context) -> f64 {
        // With 40 bits the sum stays below 1.
        let share = (self.draw(cx) >> 88) as u64 as f64 / (1u64 << 40) as f64;
        self.chance.from + self.chance.width * share
    }
}
