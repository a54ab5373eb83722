//! What customers, application servers and the database say to each other. The cache speaks memcached's protocol.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

use super::app::Job;
use super::{ALICE, PRICE, event};
use crate::actor::Message;
use crate::gateway::Errand;
use crate::ledger::{Cents, PaymentId, Settlement};
use crate::wording::{MessageWords, Phrase, Worded, says};

/// The payment request that gateways send to application servers.
pub(super) static ERRAND: Errand = Errand {
    noun: Text::new("payment", "付款"),
    asked: Text::new("asked for payment {}", "请求付款 #{}"),
    done: Text::new("paid, customer told", "已付款，已通知用户"),
    request: |payment| Message::new(Customer::Pay(payment)),
    answer: |message| match message.get() {
        Some(Customer::Paid(_)) => Some(Settlement::Acknowledged),
        Some(Customer::Declined(_)) => Some(Settlement::Declined),
        _ => None,
    },
    submits: &event::SUBMITS,
    asks: &event::ASKS,
    acknowledges: &event::ACKNOWLEDGES,
    gives_up: &event::GIVES_UP,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Customer {
    Pay(PaymentId),
    Paid(PaymentId),
    Declined(PaymentId),
}

/// A request to the cache or to the database, or its reply. On a real connection the replies come in the order of the
/// requests; here they name what they are for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct For<T>(pub Job, pub T);

/// A transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Query {
    /// A read of this owner's balance.
    Balance(&'static str),
    /// A debit. The payment's id is a unique key, so no payment is debited twice.
    Debit {
        payment: PaymentId,
        /// Whether the UPDATE requires the balance to cover the payment.
        checks: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Balance(Cents),
    /// A committed debit, with the new balance.
    Debited(Cents),
    /// A duplicate of an earlier debit, with the current balance.
    Known(Cents),
    /// A refusal because the balance is too low.
    NotCovered,
}

/// A change of membership: the last cache node joins or leaves. That node gets it as a command, and forwards it to the
/// application servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Change {
    Joins,
    Leaves,
}

impl Dated for Customer {}
impl Dated for Change {}
impl<T> Dated for For<T> {}

impl Worded for Customer {
    fn words(&self) -> MessageWords {
        match self {
            Customer::Pay(payment) => {
                says!("POST /payments/{payment} {PRICE}", "asks {} for the payment", "请求 {} 付款")
            }
            Customer::Paid(payment) => {
                says!(
                    "201 paid payment={payment}",
                    "tells {} that the payment is done",
                    "告诉 {} 付款成功"
                )
            }
            Customer::Declined(payment) => says!(
                "402 declined payment={payment}",
                "tells {} that the payment is declined",
                "告诉 {} 付款被拒绝"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Customer::Pay(payment) => phrase!("payment {}", "付款 #{}", payment),
            Customer::Paid(_) => phrase!("paid", "已付款"),
            Customer::Declined(_) => phrase!("declined", "已拒绝"),
        }
    }
}

impl Worded for Change {
    fn words(&self) -> MessageWords {
        match self {
            Change::Joins => {
                says!("join the cache", "tells {} that it has joined", "告诉 {} 自己已加入")
            }
            Change::Leaves => {
                says!("leave the cache", "tells {} that it leaves", "告诉 {} 自己要退出")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Change::Joins => phrase!("I join", "我加入"),
            Change::Leaves => phrase!("I leave", "我退出"),
        }
    }
}

impl<T: Worded> Worded for For<T> {
    fn words(&self) -> MessageWords {
        self.1.words()
    }

    fn short(&self) -> Phrase {
        self.1.short()
    }
}

impl Worded for Query {
    fn words(&self) -> MessageWords {
        match self {
            Query::Balance(owner) => says!(
                "SELECT balance FROM accounts WHERE owner = '{owner}'",
                "asks {} for the balance",
                "向 {} 查询余额"
            ),
            Query::Debit { payment, checks } => {
                let check =
                    if *checks { format!("balance >= {PRICE} AND ") } else { String::new() };
                says!(
                    "BEGIN; INSERT INTO payments VALUES ({payment}); UPDATE accounts SET balance = balance - {PRICE} \
                     WHERE {check}owner = '{ALICE}'",
                    "asks {} to do the payment",
                    "请 {} 执行付款"
                )
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Query::Balance(_) => phrase!("balance?", "余额？"),
            Query::Debit { .. } => phrase!("debit {}", "扣款 {}", PRICE),
        }
    }
}

impl Worded for Answer {
    fn words(&self) -> MessageWords {
        match self {
            Answer::Balance(balance) => {
                says!("balance {balance}", "tells {} the balance", "把余额告诉 {}")
            }
            Answer::Debited(balance) => {
                says!(
                    "COMMIT, balance {balance}",
                    "tells {} that the payment is done",
                    "告诉 {} 付款成功"
                )
            }
            Answer::Known(balance) => says!(
                "ROLLBACK, duplicate key, balance {balance}",
                "tells {} that the payment was done before",
                "告诉 {} 这笔付款已执行过"
            ),
            Answer::NotCovered => says!(
                "ROLLBACK, UPDATE 0",
                "tells {} that the balance does not cover it",
                "告诉 {} 余额不足"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Answer::Balance(balance) => balance.into(),
            Answer::Debited(balance) => phrase!("{} left", "剩 {}", balance),
            Answer::Known(_) => phrase!("done before", "已执行过"),
            Answer::NotCovered => phrase!("too little", "余额不足"),
        }
    }
}
