//! Arena Checkout: a customer pays at a provider, and the shop must learn of it.
//!
//! The customer, on a **phone**, orders at one of two **shop servers**, and pays at the **provider**. The provider
//! notifies the shop. The shop keeps the order in its **database**, and ships by adding a row to the table of parcels.
//! A **job** cancels the order if it stays unpaid. `handler` has the shop's code with all its mistakes, and `provider`
//! the sources of the provider's rules.
//!
//! # What is not modelled
//! Signatures, amounts, a payment that fails after it has begun, a third payment, and a second order for one purchase.
//! The job's times count from its own start. It asks the provider once, and reconciles only the day of the order, where
//! a real one would repeat both.

mod customer;
mod database;
mod event;
mod handler;
mod laws;
mod notification;
mod order;
pub(super) mod playground;
mod provider;
mod redis;
mod server;
mod shops;
mod trials;
mod wire;
mod words;

use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use crate::actor::{Member, Message, System};
use crate::entry::protocols;
use crate::gateway::Submit;
use crate::ledger::{Booked, Cents, Payment, PaymentId};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
use customer::Customer;
use database::ShopDatabase;
use handler::{Attempts, Shop, Task};
pub use laws::LAWS;
use provider::Provider;
use server::Server;

protocols! {
    shops = ("webhooks", "Payment webhooks", "支付回调"),
        ("ask-and-reconcile", "Notifications, queries and reconciliation", "回调、查单与对账");
}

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
    names: NAMES,
    protocols: PROTOCOLS,
    notes: NOTES,
};

const ORDER: PaymentId = PaymentId(42);
const PRICE: Cents = Cents::whole(100);

const CUSTOMER: NodeId = NodeId(0);
const PROVIDER: NodeId = NodeId(1);
const SHOPS: [NodeId; 2] = [NodeId(2), NodeId(3)];
const DATABASE: NodeId = NodeId(4);
/// The id of Redis, in a shop that uses it. The job is node 5.
const REDIS: NodeId = NodeId(6);

/// The delay after which the job asks the provider about an order that is still open.
const ASK_AFTER: Span = Span::s(60);
/// The delay after which the job reads the statement: the next morning, after the last notification.
const RECONCILE_AFTER: Span = Span::s(25 * 3600);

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

/// Builds a simulation of a shop. With `returns`, the customer comes back to the shop after paying.
fn open(settings: &Settings, shop: Shop, returns: bool) -> Simulation {
    let rounds = [
        shop.asks.then_some((Task::Ask, ASK_AFTER)),
        Some((Task::Expire, settings.time_of(&words::EXPIRY))),
        shop.reconciles.then_some((Task::Reconcile, RECONCILE_AFTER)),
    ];
    let server = |rounds| Server { shop, rounds };
    let customer = Customer {
        pays_after: settings.time_of(&words::PAYS_AFTER),
        returns,
        abandons: settings.is_at(&words::TWO_PAGES, "pays-the-later"),
    };
    let provider = Provider {
        takes_two_steps: settings.is_at(&words::PAYMENT, "in-two-steps"),
        makes_two_events: settings.is_at(&words::EVENTS, "two"),
        expires: shop.attempts != Attempts::OnePayment,
    };
    let mut members = vec![
        Member::new("phone", Role::Gateway, customer),
        Member::new("provider", Role::Bank, provider),
        Member::new("shop-a", Role::Worker, server(Vec::new())),
        Member::new("shop-b", Role::Worker, server(Vec::new())),
        Member::new("database", Role::Bank, ShopDatabase { has_inbox: shop.has_inbox }),
        Member::new("job", Role::Server, server(rounds.into_iter().flatten().collect())),
    ];
    members.extend(shop.uses_redis.then(|| Member::new("redis", Role::Server, redis::Redis)));
    let commands = vec![(CUSTOMER, Message::new(Submit(Text::new("order", "订单"), ORDER)))];
    let system = System::new(settings, &LAWS, members, commands, |from, to| {
        if [from, to].iter().any(|end| end.name == "database" || end.name == "redis") {
            Link { delivery: Delivery::Fifo, latency: (Span::ms(1), Span::ms(2)) }
        } else {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(20), Span::ms(40)) }
        }
    });
    Simulation::new(system.repeating())
}
