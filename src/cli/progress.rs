//! The progress line of long-running commands.

use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_millis(200);

/// One line on a terminal, overwritten each time.
pub(super) struct ProgressLine {
    start: Instant,
    last: Instant,
    terminal: bool,
    shown: bool,
}

impl ProgressLine {
    pub(super) fn new(start: Instant) -> ProgressLine {
        ProgressLine { start, last: start, terminal: io::stderr().is_terminal(), shown: false }
    }

    /// Redraws the line, at most once per `INTERVAL`. `say` gets the seconds since the start.
    pub(super) fn show(&mut self, say: impl FnOnce(f64) -> String) {
        if !self.terminal || self.last.elapsed() < INTERVAL {
            return;
        }
        self.last = Instant::now();
        self.shown = true;
        let _ = write!(io::stderr(), "\r\x1b[K{}", say(self.start.elapsed().as_secs_f64()));
    }

    pub(super) fn end(&self) {
        if self.shown {
            let _ = write!(io::stderr(), "\r\x1b[K");
        }
    }
}
