//! What customers and replicas say to each other, whatever the protocol.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

use super::{event, items};
use crate::actor::Message;
use crate::gateway::Errand;
use crate::ledger::{Cents, PaymentId, Settlement};
use crate::wording::{MessageWords, Phrase, Worded, says};

/// The request that gateways send to the replicas, with its answers and events.
pub(super) static ERRAND: Errand = Errand {
    noun: Text::new("deposit", "存款"),
    asked: Text::new("asked for deposit {}", "请求存款 #{}"),
    done: Text::new("done, customer told", "已完成，已通知用户"),
    request: |deposit| Message::new(Request::Deposit(deposit)),
    answer: |message| match message.get() {
        Some(Answer::Credited { .. }) => Some(Settlement::Acknowledged),
        Some(Answer::Declined { .. }) => Some(Settlement::Declined),
        _ => None,
    },
    submits: &event::SUBMITS,
    asks: &event::ASKS,
    acknowledges: &event::ACKNOWLEDGES,
    gives_up: &event::GIVES_UP,
};

/// A customer's request to a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    /// A deposit to credit. A retry has the same id.
    Deposit(PaymentId),
    /// A read of the balance, with a number by which the phone matches the answer.
    Balance(u8),
}

/// A replica's answer to a [`Request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// A confirmation: the deposit is in the ledger.
    Credited { deposit: PaymentId, balance: Cents },
    /// A refusal: the ledger holds only one entry, and another deposit has taken it.
    Declined { deposit: PaymentId },
    /// The result of a read. `read` repeats the number in the request.
    Balance { read: u8, balance: Cents },
}

impl Dated for Request {}
impl Dated for Answer {}

impl Worded for Request {
    fn words(&self) -> MessageWords {
        match self {
            Request::Deposit(deposit) => {
                says!("POST /deposits/{deposit}", "asks {} for the deposit", "请求 {} 存款")
            }
            Request::Balance(read) => {
                says!("GET /balance read={read}", "asks {} for the balance", "向 {} 查询余额")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Request::Deposit(_) => items::entry(Some(*self)),
            Request::Balance(_) => phrase!("balance?", "余额？"),
        }
    }
}

impl Worded for Answer {
    fn words(&self) -> MessageWords {
        match self {
            Answer::Credited { deposit, balance } => says!(
                "200 credited deposit={deposit} balance={balance}",
                "tells {} that the deposit is done",
                "告诉 {} 存款成功"
            ),
            Answer::Declined { deposit } => says!(
                "409 declined deposit={deposit}",
                "tells {} that the deposit is declined",
                "告诉 {} 存款被拒绝"
            ),
            Answer::Balance { read, balance } => {
                says!("200 balance={balance} read={read}", "tells {} the balance", "把余额告诉 {}")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Answer::Credited { .. } => phrase!("credited", "已入账"),
            Answer::Declined { .. } => phrase!("declined", "已拒绝"),
            Answer::Balance { balance, .. } => balance.into(),
        }
    }
}
