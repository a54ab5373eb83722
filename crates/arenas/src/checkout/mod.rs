//! Arena Checkout: a customer pays at a provider, and the shop must learn of it.
//!
//! The customer, on a **phone**, orders at one of two **shop servers**, and pays at the **provider**. The provider
//! notifies the shop. The shop keeps the order in its **database**, and ships by adding a row to the table of parcels.
//! A **job** cancels the order if it stays unpaid. The nodes belong to the protocols.
//!
//! # What is not modelled
//! Signatures, amounts, a payment that fails after it has begun, a third payment, and a second order for one purchase.
//! The job's times count from its own start. It asks the provider once, and reconciles only the day of the order, where
//! a real one would repeat both.

pub mod event;
pub mod laws;
pub mod notification;
pub mod order;
pub(super) mod playground;
mod trials;
pub mod wire;

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use crate::ledger::{Booked, Cents, Payment, PaymentId};
use crate::{Arena, Outcome};
pub use laws::LAWS;

pub static ARENA: Arena = Arena {
    id: "checkout",
    title: Text::new("Checkout: the provider’s notification of a payment", "收银台：支付回调"),
    laws: &LAWS,
    verbs: &event::VERBS,
    payment: Text::new("Order {id}", "订单 {id}"),
    account: Text::new("{owner}", "{owner}"),
    bars: Text::new(
        "A bar shows that the provider has taken the money, or that the database has a parcel for the order.",
        "横条表示支付平台已经收款，或者数据库里已有这个订单的包裹。",
    ),
    outcome,
    trials: &trials::TRIALS,
    sources: &["customer.rs", "provider.rs", "database.rs", "redis.rs"],
};

pub const ORDER: PaymentId = PaymentId(42);
pub const PRICE: Cents = Cents::whole(100);

pub const CUSTOMER: NodeId = NodeId(0);
pub const PROVIDER: NodeId = NodeId(1);
pub const SHOPS: [NodeId; 2] = [NodeId(2), NodeId(3)];
pub const DATABASE: NodeId = NodeId(4);
/// The id of Redis, in a shop that uses it. The job is node 5.
pub const REDIS: NodeId = NodeId(6);

/// Returns the outcome of the order.
fn outcome(order: &Payment) -> Outcome {
    let has_ended_at = |place| order.booked(Booked::Refused).any(|it| it.at == place);
    let (text, is_bad) = match (laws::is_paid(order), laws::parcels(order)) {
        _ if laws::times_paid(order) > 1 => (Text::new("paid twice", "支付了两次"), true),
        (_, 2) => (Text::new("shipped twice", "发货两次"), true),
        (_, 3..) => (Text::new("shipped {times} times", "发货 {times} 次"), true),
        (true, 1) => (Text::new("paid and shipped", "已支付，已发货"), false),
        (false, 1) => (Text::new("shipped, but not paid", "未支付却发了货"), true),
        (true, 0) if has_ended_at(DATABASE) => {
            (Text::new("paid and cancelled", "已支付，已取消"), true)
        }
        (true, 0) => (Text::new("paid, not shipped", "已支付，未发货"), false),
        (false, 0) if has_ended_at(PROVIDER) => (Text::new("refunded", "已退款"), false),
        (false, 0) if has_ended_at(DATABASE) => (Text::new("cancelled", "已取消"), false),
        (false, 0) => (Text::new("not paid", "未支付"), false),
    };
    Outcome { text, is_bad }
}
