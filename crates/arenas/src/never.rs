use faultline_kernel::Dated;

use crate::wording::{MessageWords, Timed, TimerWords, Worded};

/// A type without values, used as the message or timer type of a lock or actor that has no messages or timers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Never {}

impl Dated for Never {}

impl Worded for Never {
    fn words(&self) -> MessageWords {
        match *self {}
    }
}

impl Timed for Never {
    fn words(&self) -> TimerWords {
        match *self {}
    }
}
