use super::wording::{MessageWords, Timed, TimerWords, Worded};
use crate::kernel::Dated;

/// The message of a lock that sends none, and the timer of one that sets none: a type without values.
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
