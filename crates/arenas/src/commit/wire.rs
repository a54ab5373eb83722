//! The messages of the gateway and the auditor, which the commit protocols share.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

use super::event;
use crate::actor::Message;
use crate::gateway::Errand;
use crate::ledger::{Cents, PaymentId, Settlement};
use crate::wording::{MessageWords, Phrase, Worded, says};

/// The messages, events and texts with which the gateway requests a transfer.
pub(super) static ERRAND: Errand = Errand {
    noun: Text::new("transfer", "转账"),
    asked: Text::new("asked for transfer {}", "请求转账 #{}"),
    done: Text::new("done, customer told", "已完成，已通知用户"),
    request: |transfer| Message::new(Request::Transfer(transfer)),
    answer: |message| match message.get() {
        Some(Request::Done(_)) => Some(Settlement::Acknowledged),
        Some(Request::Declined(_)) => Some(Settlement::Declined),
        Some(Request::Failed(_)) => Some(Settlement::Failed),
        _ => None,
    },
    submits: &event::SUBMITS,
    asks: &event::ASKS,
    acknowledges: &event::ACKNOWLEDGES,
    gives_up: &event::GIVES_UP,
};

/// A message between the gateway and the transfer service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// The gateway's request to make the transfer. A retry has the same id.
    Transfer(PaymentId),
    /// The service's answer that the transfer succeeded.
    Done(PaymentId),
    /// The service's answer that the transfer failed, and will not be made.
    Declined(PaymentId),
    /// The service's answer that the transfer failed, and that a person must undo what it has booked.
    Failed(PaymentId),
}

/// A message between the auditor and a bank. A bank that guarantees isolation keeps its balance unchanged until the
/// auditor is done.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Audit {
    Read,
    Balance(Cents),
    Done,
    /// The reply to `Done`: whether the bank has kept the read lock, which a crash loses.
    Kept(bool),
}

impl Dated for Request {}
impl Dated for Audit {}

impl Worded for Request {
    fn words(&self) -> MessageWords {
        match self {
            Request::Transfer(id) => {
                says!("POST /transfers/{id}", "asks {} for the transfer", "请求 {} 执行转账")
            }
            Request::Done(id) => says!(
                "200 done transfer={id}",
                "tells {} that the transfer is done",
                "告诉 {} 转账成功"
            ),
            Request::Declined(id) => says!(
                "409 declined transfer={id}",
                "tells {} that the transfer is declined",
                "告诉 {} 转账被拒绝"
            ),
            Request::Failed(id) => says!(
                "500 failed transfer={id}",
                "tells {} that the transfer has failed, and is not undone yet",
                "告诉 {} 转账失败，且尚未撤销"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Request::Transfer(id) => phrase!("transfer {}", "转账 #{}", id),
            Request::Done(_) => phrase!("done", "已完成"),
            Request::Declined(_) => phrase!("declined", "已拒绝"),
            Request::Failed(_) => phrase!("failed", "失败"),
        }
    }
}

impl Worded for Audit {
    fn words(&self) -> MessageWords {
        match self {
            Audit::Read => says!("AUDIT", "asks {} for its balance", "查询 {} 的余额"),
            Audit::Balance(balance) => {
                says!("BALANCE {balance}", "tells {} its balance", "把余额告诉 {}")
            }
            Audit::Done => says!("AUDITED", "tells {} that the audit is over", "告诉 {} 审计结束"),
            Audit::Kept(true) => {
                says!("KEPT", "tells {} that the balance still holds", "告诉 {} 余额仍然有效")
            }
            Audit::Kept(false) => {
                says!("LOST", "tells {} that it lost the read lock", "告诉 {} 读锁已丢失")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Audit::Read => phrase!("balance?", "余额？"),
            Audit::Balance(balance) => balance.into(),
            Audit::Done => phrase!("audit over", "审计结束"),
            Audit::Kept(true) => phrase!("still holds", "仍然有效"),
            Audit::Kept(false) => phrase!("lock lost", "读锁已丢失"),
        }
    }
}
