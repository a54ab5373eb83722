//! Polling a database for jobs: the back-off while there are none, and the time-out for a reply.

use faultline_arenas::wording::{Timed, TimerWords, reply_timeout};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Wait {
    Poll,
    Answer,
}

impl Timed for Wait {
    fn words(&self) -> TimerWords {
        match self {
            Wait::Poll => TimerWords::new(
                "poll",
                Text::new("looks for jobs", "查找任务"),
                Text::new("{it} looks for jobs again", "{it}再次查找任务"),
            ),
            Wait::Answer => reply_timeout(),
        }
    }
}

/// How long a worker waits for an answer.
pub(crate) const PATIENCE: Span = Span::s(10);

/// The wait before a worker's first poll, and the shortest back-off.
pub(crate) const POLL: Span = Span::s(1);

/// The number of polls in a row that found no job. It stops growing at the longest back-off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Misses(u8);

impl Misses {
    const MOST: u8 = 4;

    /// Counts one more miss. Returns the new count and the back-off, which doubles each time up to 16 s.
    pub(crate) fn miss(self) -> (Misses, Span) {
        (Misses((self.0 + 1).min(Misses::MOST)), Span::us(POLL.as_us() << self.0))
    }
}
