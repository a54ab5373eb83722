//! What workers and the bank say to each other, whatever the queue.

use faultline_kernel::Dated;

use super::{AMOUNT, short};
use crate::ledger::PaymentId;
use crate::wording::{MessageWords, Phrase, Worded, says};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Credit {
    /// A request to add a top-up to its customer's account.
    Post {
        top_up: PaymentId,
        /// Whether the request has an idempotency key, which is the top-up's number.
        keyed: bool,
    },
    /// The bank's confirmation that the top-up is credited.
    Done(PaymentId),
}

impl Dated for Credit {}

impl Worded for Credit {
    fn words(&self) -> MessageWords {
        match self {
            Credit::Post { top_up, keyed } => {
                let key = if *keyed { format!(" key={top_up}") } else { String::new() };
                says!(
                    "POST /credits {AMOUNT} top-up={top_up}{key}",
                    "asks {} to credit the top-up",
                    "请 {} 为这笔充值入账"
                )
            }
            Credit::Done(top_up) => {
                says!(
                    "201 credited top-up={top_up}",
                    "tells {} that it is credited",
                    "告诉 {} 已经入账"
                )
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Credit::Post { top_up, .. } => short::credit(*top_up),
            Credit::Done(_) => short::CREDITED.into(),
        }
    }
}
