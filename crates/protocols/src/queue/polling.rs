//! Asking a database for jobs: again after a while if there are none, and anew if no answer comes.

use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::wording::{Timed, TimerWords, reply_timeout};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wait {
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
pub const PATIENCE: Span = Span::s(10);

/// How long it waits before it looks for the first time.
pub const POLL: Span = Span::s(1);

/// How often in a row a worker has found no job, up to the longest pause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Misses(u8);

impl Misses {
    const MOST: u8 = 4;

    /// One more, and how long to wait now: twice as long every time, up to 16 s.
    pub fn miss(self) -> (Misses, Span) {
        (Misses((self.0 + 1).min(Misses::MOST)), Span::us(POLL.as_us() << self.0))
    }
}
