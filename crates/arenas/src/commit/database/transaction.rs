//! An attempt at a transfer, and the decision that ends it.

use std::fmt;

use faultline_kernel::text::Text;

use crate::card::{Item, Slip, Stamp};
use crate::commit::wire::Request;
use crate::commit::{event, items};
use crate::event::Event;
use crate::ledger::PaymentId;
use crate::wording::Phrase;

/// An attempt at a transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transaction {
    /// The customer's transfer, which is the same in every attempt.
    pub transfer: PaymentId,
    /// The number of times that the coordinator had started. It prevents the reuse of an id after a crash.
    pub epoch: u8,
}

impl Transaction {
    pub fn title(self) -> Phrase {
        Text::new("attempt {}", "尝试 {}").with([self.into()])
    }

    /// Creates the slip that shows this attempt's state.
    pub fn slip(self, state: Phrase, stamp: Stamp) -> Item {
        Slip::new(self.title(), state, stamp).about(self.transfer).into()
    }
}

/// Formats the transfer and the epoch, such as `7.1`.
impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.transfer, self.epoch)
    }
}

/// The outcome of a transaction, which must be the same at every bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    /// Every bank makes its change.
    Commit,
    /// No bank makes its change.
    Abort,
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Decision::Commit => "COMMIT",
            Decision::Abort => "ABORT",
        })
    }
}

impl Decision {
    /// Returns the clause that describes sending this decision.
    pub fn told(self) -> Text {
        match self {
            Decision::Commit => Text::new("tells {} to commit", "通知 {} 提交"),
            Decision::Abort => Text::new("tells {} to abort", "通知 {} 回滚"),
        }
    }

    /// Returns the text of this decision's log record.
    pub fn logged(self, txn: Transaction) -> Phrase {
        let ended = match self {
            Decision::Commit => Text::new("committed {}", "已提交 {}"),
            Decision::Abort => Text::new("aborted {}", "已回滚 {}"),
        };
        ended.with([txn.into()])
    }

    /// Returns the event that a coordinator emits when it makes this decision.
    pub fn event(self, transfer: PaymentId) -> Event {
        let verb = match self {
            Decision::Commit => &event::COMMITS,
            Decision::Abort => &event::ABORTS,
        };
        verb.of([transfer.into()])
    }

    /// Returns the answer for the customer.
    pub fn answer(self, transfer: PaymentId) -> Request {
        match self {
            Decision::Commit => Request::Done(transfer),
            Decision::Abort => Request::Declined(transfer),
        }
    }

    /// Returns the item that shows this decision on the coordinator's card.
    pub fn slip(self, transfer: PaymentId) -> Item {
        items::transfer(transfer, self, self.stamp())
    }

    pub fn stamp(self) -> Stamp {
        if self == Decision::Commit { Stamp::Done } else { Stamp::Refused }
    }
}
