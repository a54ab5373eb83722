//! The messages and timers of a program's transfer.

use std::hash::{Hash, Hasher};

use faultline_kernel::text::{Short, Text};
use faultline_kernel::{Dated, phrase};

use super::keys::KeyState;
use crate::commit::TRANSFER;
use crate::connection::Ticket;
use crate::ledger::PaymentId;
use crate::program::transfer::Operation;
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, bank_timeout, says};

/// The transfer that a call serves. The laws need it to tell whose booking a key holds; the program's calls do not name it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ServedTransfer(pub PaymentId);

/// Hashes only the second transfer, so that released fingerprints stay valid.
impl Hash for ServedTransfer {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.0 != TRANSFER {
            self.0.hash(hasher);
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum TransferMessage {
    Call {
        ticket: Ticket,
        operation: Operation,
        key: Option<String>,
        transfer: ServedTransfer,
    },
    /// A bank's reply: the state that the key now has, or `None` for a refusal.
    Reply(Ticket, Option<KeyState>),
    /// An uncaught exception. The gateway ignores it, and asks again at its usual time.
    Raised {
        line: u32,
        error: String,
    },
    NotSimulated {
        line: u32,
        what: String,
    },
}

impl Dated for TransferMessage {}

impl Worded for TransferMessage {
    fn words(&self) -> MessageWords {
        match self {
            Self::Call { operation, key, .. } => {
                let key = key.as_ref().map(|key| format!("key={}", Short(key))).unwrap_or_default();
                let call = format!("{}({key})", operation.name());
                MessageWords::new(&call, phrase!("asks {} for {}", "向 {} 请求 {}", &call))
            }
            Self::Reply(_, Some(state)) => MessageWords::new(
                format!("200 {}", state.word().en),
                phrase!("answers {}: “{}”", "回复 {}：“{}”", state.word()),
            ),
            Self::Reply(_, None) => says!("409 refused", "says no to {}", "回复 {}：不行"),
            Self::Raised { line, error } => MessageWords::new(
                format!("500 line {line}: {error}"),
                phrase!(
                    "tells {} that line {} raised “{}”",
                    "告诉 {}：第 {} 行抛出了“{}”",
                    line,
                    error
                ),
            ),
            Self::NotSimulated { line, what } => MessageWords::new(
                format!("501 line {line}: {what}"),
                phrase!(
                    "tells {} that line {} is not simulated",
                    "告诉 {}：第 {} 行无法模拟",
                    line
                ),
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Self::Call { operation, .. } => operation.name().into(),
            Self::Reply(_, Some(state)) => state.word().into(),
            Self::Reply(_, None) => phrase!("refused", "已拒绝"),
            Self::Raised { .. } => phrase!("failed", "失败"),
            Self::NotSimulated { .. } => phrase!("not simulated", "无法模拟"),
        }
    }
}

/// The timer that ends the call at which the program waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum CallTimer {
    BankTimeout,
    Written,
    Slept,
}

impl Timed for CallTimer {
    fn words(&self) -> TimerWords {
        match self {
            CallTimer::BankTimeout => bank_timeout(),
            CallTimer::Written => TimerWords::new(
                "written",
                Text::new("writes log", "写日志"),
                Text::new("{it} has written its log", "{it}写完了日志"),
            ),
            CallTimer::Slept => TimerWords::new(
                "sleep",
                Text::new("sleeps", "休眠"),
                Text::new("{it} has slept", "{it}休眠结束"),
            ),
        }
    }
}
