//! The messages between the gateway, the workers and the bank.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

use super::{JobId, PRICE, event, labels};
use crate::actor::Message;
use crate::gateway::Errand;
use crate::ledger::{PaymentId, Settlement};
use crate::lock::ledger::{Answer, Fence};
use crate::wording::{MessageWords, Phrase, Worded};

/// The gateway's request to pay an order, with its answer, events and texts.
pub static ERRAND: Errand = Errand {
    noun: Text::new("order", "订单"),
    asked: Text::new("workers asked to pay order {}", "为订单 {} 派单"),
    done: Text::new("paid, customer told", "已付款，已通知用户"),
    request: |order| Message::new(Request::Pay(order)),
    answer: |message| match message.get() {
        Some(Request::Paid(_)) => Some(Settlement::Acknowledged),
        _ => None,
    },
    submits: &event::SUBMITS,
    asks: &event::ASKS,
    acknowledges: &event::ACKNOWLEDGES,
    gives_up: &event::GIVES_UP,
};

/// A request over HTTP.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// The gateway asks a worker to pay the order.
    Pay(PaymentId),
    /// A worker tells the gateway that the order is paid.
    Paid(PaymentId),
    /// A worker asks the bank whether the order is paid.
    Read { order: PaymentId, job: JobId, fence: Option<Fence> },
    /// A worker asks the bank to charge the order.
    Charge { order: PaymentId, job: JobId, fence: Option<Fence> },
}

/// The bank's answer to a worker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    pub job: JobId,
    pub answer: Answer,
}

impl Dated for Request {}
impl Dated for Reply {}

/// Returns the text of a message when all charges of an order use its number as their idempotency key.
pub(super) fn words_with_order_key(message: &Message) -> MessageWords {
    let mut words = message.words();
    if let Some(Request::Charge { order, job, .. }) = message.get() {
        words.wire = words.wire.replace(&format!("key={job}"), &format!("key={order}"));
    }
    words
}

impl Worded for Request {
    fn words(&self) -> MessageWords {
        match self {
            Request::Pay(order) => MessageWords::new(
                format!("POST /pay order={order}"),
                Text::new("asks {} to pay order {}", "让 {} 去支付订单 {}").with([order.into()]),
            ),
            Request::Paid(order) => MessageWords::new(
                format!("200 paid order={order}"),
                Text::new("tells {} that order {} is paid", "告诉 {}：订单 {} 已付款")
                    .with([order.into()]),
            ),
            Request::Read { order, fence, .. } => fenced(
                format!("GET /orders/{order}"),
                Text::new("asks {} whether order {} is paid", "向 {} 查询订单 {} 是否已付"),
                Text::new(
                    "asks {} whether order {} is paid, with token {}",
                    "出示令牌 {2}，向 {0} 查询订单 {1} 是否已付",
                ),
                (*order, *fence),
            ),
            Request::Charge { order, job, fence } => fenced(
                format!("POST /charges order={order} {PRICE} key={job}"),
                Text::new("asks {} to charge order {}", "请 {} 对订单 {} 扣款"),
                Text::new(
                    "asks {} to charge order {}, with token {}",
                    "出示令牌 {2}，请 {0} 对订单 {1} 扣款",
                ),
                (*order, *fence),
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Request::Pay(order) => phrase!("pay {}", "支付 {}", order),
            Request::Paid(_) => labels::PAID.into(),
            Request::Read { .. } => labels::IS_PAID.into(),
            Request::Charge { fence, .. } => labels::charge(*fence),
        }
    }
}

/// Describes a request to the bank, using the text `with` if it carries a fencing token, and `without` otherwise.
fn fenced(
    wire: String,
    without: Text,
    with: Text,
    (order, fence): (PaymentId, Option<Fence>),
) -> MessageWords {
    match fence {
        None => MessageWords::new(wire, without.with([order.into()])),
        Some(Fence(token)) => {
            let means = with.with([order.into(), token.into()]);
            MessageWords::new(format!("{wire} fence={token}"), means)
        }
    }
}

impl Worded for Reply {
    fn words(&self) -> MessageWords {
        match self.answer {
            Answer::Paid(true) => "200 paid".into(),
            Answer::Paid(false) => "200 unpaid".into(),
            Answer::Charged => "201 charged".into(),
            Answer::Stale { newest } => format!("409 stale token, newest is {}", newest.0).into(),
            Answer::Declined => "402 declined".into(),
        }
    }

    fn short(&self) -> Phrase {
        labels::answer(self.answer)
    }
}
