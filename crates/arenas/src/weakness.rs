//! A protocol's classic failures. The Weak spots view shows these first.

use std::fmt;

use faultline_kernel::Span;

use crate::Entry;
use crate::card::Machine;

/// A fault that can be tried at every step of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpotFault {
    Pause(Span),
    /// A crash with a restart after this time.
    Crash(Span),
    CrashForGood,
    LostMessage,
    /// A slow link. The value is both the delay added to each message and the duration of the fault.
    SlowWire(Span),
    SecondRequest,
    /// One message that arrives this much later.
    DelayedMessage(Span),
    DuplicatedMessage,
    /// A machine whose wires are all cut for this time. A replica keeps its wires to its customers.
    CutOff(Span),
    CutOffForGood,
    PauseForGood,
    /// The run's own fault on its own victim, if it is of no other kind: a clock's jump, or a cut of some wires.
    Mine,
}

impl SpotFault {
    /// The duration of a fault, unless a protocol specifies another. It is longer than the usual lease.
    pub const USUAL_LENGTH: Span = Span::s(40);

    /// Lists the faults that are offered for every run.
    pub fn all(length: Span) -> [SpotFault; 8] {
        use SpotFault::*;
        [
            Pause(length),
            Crash(length),
            CrashForGood,
            LostMessage,
            SlowWire(length),
            SecondRequest,
            DelayedMessage(length),
            CutOff(length),
        ]
    }

    pub fn length(self) -> Option<Span> {
        match self {
            Self::Pause(length)
            | Self::Crash(length)
            | Self::SlowWire(length)
            | Self::DelayedMessage(length)
            | Self::CutOff(length) => Some(length),
            _ => None,
        }
    }

    /// Returns the same kind of fault with `length`, where `None` means permanent.
    /// Returns `None` if the kind does not support that length.
    pub fn lasting(self, length: Option<Span>) -> Option<SpotFault> {
        let positive = length.filter(|length| !length.is_zero());
        match self {
            Self::Pause(_) | Self::PauseForGood => {
                Some(length.map_or(Self::PauseForGood, Self::Pause))
            }
            Self::Crash(_) | Self::CrashForGood => {
                Some(length.map_or(Self::CrashForGood, Self::Crash))
            }
            Self::CutOff(_) | Self::CutOffForGood => {
                Some(length.map_or(Self::CutOffForGood, Self::CutOff))
            }
            Self::SlowWire(_) => positive.map(Self::SlowWire),
            Self::DelayedMessage(_) => length.map(Self::DelayedMessage),
            Self::LostMessage | Self::DuplicatedMessage | Self::SecondRequest | Self::Mine => None,
        }
    }

    pub fn is_for_good(self) -> bool {
        self.lasting(None) == Some(self)
    }

    /// Returns the name of the fault's kind, which does not depend on its length.
    pub fn kind(self) -> &'static str {
        match self {
            Self::Pause(_) | Self::PauseForGood => "pause",
            Self::CutOff(_) | Self::CutOffForGood => "cut-off",
            Self::DelayedMessage(_) => "delayed-message",
            Self::DuplicatedMessage => "duplicated-message",
            Self::Mine => "mine",
            Self::Crash(_) | Self::CrashForGood => "crash",
            Self::LostMessage => "lost-message",
            Self::SlowWire(_) => "slow-wire",
            Self::SecondRequest => "second-request",
        }
    }

    /// Tells whether the fault is tried on each message, rather than after each step.
    pub fn hits_messages(self) -> bool {
        matches!(
            self,
            Self::LostMessage
                | Self::SlowWire(_)
                | Self::DelayedMessage(_)
                | Self::DuplicatedMessage
        )
    }

    /// Parses a fault such as `pause-40s`. Also accepts spaces, capitals, and the names that scripts use. If the text
    /// has no duration, uses `usual`.
    pub fn parse(text: &str, usual: Span) -> Option<SpotFault> {
        let is_separator = |sign| " -_=:+".contains(sign);
        // In `pause--5s` and `pause=-5s`, the length is negative.
        let before_length = text.split(|sign: char| sign.is_ascii_digit()).next()?;
        if before_length.strip_suffix('-').is_some_and(|kind| kind.ends_with(is_separator)) {
            return None;
        }
        let mut text = text.to_ascii_lowercase();
        text.retain(|sign| !is_separator(sign));
        let (kind, length) =
            text.split_at(text.find(|sign: char| sign.is_ascii_digit()).unwrap_or(text.len()));
        let lasts = if length.is_empty() { usual } else { length.parse().ok()? };
        match (kind, length) {
            ("pause", _) => Some(Self::Pause(lasts)),
            ("crash", _) => Some(Self::Crash(lasts)),
            ("slowwire" | "slow", _) if !lasts.is_zero() => Some(Self::SlowWire(lasts)),
            ("delayedmessage" | "delay", _) => Some(Self::DelayedMessage(lasts)),
            ("cutoff" | "cut", _) => Some(Self::CutOff(lasts)),
            ("cutoffforgood" | "cutforgood", "") => Some(Self::CutOffForGood),
            ("pauseforgood", "") => Some(Self::PauseForGood),
            ("duplicatedmessage" | "duplicate", "") => Some(Self::DuplicatedMessage),
            ("mine", "") => Some(Self::Mine),
            ("crashforgood", "") => Some(Self::CrashForGood),
            ("lostmessage" | "drop", "") => Some(Self::LostMessage),
            ("secondrequest", "") => Some(Self::SecondRequest),
            _ => None,
        }
    }
}

impl fmt::Display for SpotFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind())?;
        match self.length() {
            Some(length) => write!(f, "-{length}"),
            None if self.is_for_good() => f.write_str("-for-good"),
            None => Ok(()),
        }
    }
}

/// A well-known weakness of a protocol: a fault on a kind of machine, and the mistake that it exposes.
pub struct Weakness {
    pub fault: SpotFault,
    pub role: Machine,
    /// The English name in a `.mistakes` file, which has the fixes. Empty for a user's program.
    pub mistake: &'static str,
}

impl Weakness {
    /// Lists a protocol's weaknesses, starting with its classic failure.
    pub fn of(entry: &'static Entry) -> impl Iterator<Item = &'static Weakness> {
        entry.descriptor().weaknesses.iter()
    }
}

pub const fn weakness(fault: SpotFault, role: Machine, mistake: &'static str) -> Weakness {
    Weakness { fault, role, mistake }
}
