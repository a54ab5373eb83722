//! Arena Lock: two or more workers race to charge one order.
//!
//! A customer submits an order at the **gateway**, which asks one worker after the other until one says
//! that the order is paid. So a gateway that retries makes two workers race. A **worker** takes the
//! lock, asks the bank whether the order is paid, does its work (a fraud check, say), charges, releases
//! the lock and answers. The **bank** keeps the books. A protocol brings the [`Lock`] that workers use, and its
//! servers if it has any.
//!
//! # What is not modelled
//! There is one lock, that of the order. A worker handles one order at a time. Its job numbers survive
//! crashes, as random identifiers would.

pub mod bank;
pub mod call;
pub mod cards;
pub(crate) mod client;
pub mod event;
pub mod labels;
mod laws;
pub mod ledger;
pub(super) mod playground;
pub mod trials;
pub mod wire;
pub(crate) mod worker;
pub mod workload;

use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use crate::actor::{AnyActor, Member, Message, System};
use crate::gateway::{Gateway, Submit};
use crate::ledger::{Cents, Payment, PaymentId, Settlement};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
use bank::Bank;
pub use client::{Cx, IGNORED, Job, JobId, Lock, Progress, released};
pub use laws::{LAWS, LAWS_WITHOUT_LOCK};
use wire::ERRAND;
use worker::Worker;
pub use workload::{FENCING, KEY, LEASE, WATCHDOG, WORKLOAD, Workload, with_workload};
pub use workload::{REPLY_TIMEOUT, longest_hold, third_of};

/// The arena in which several workers race to charge one order.
pub static ARENA: Arena = Arena {
    id: "lock",
    title: Text::new("Lock: one order, several workers", "锁：一个订单，多个 worker"),
    laws: &laws::LAWS,
    verbs: event::VERBS,
    payment: Text::new("Order {id}", "订单 {id}"),
    account: Text::new("{owner}", "{owner}"),
    bars: Text::new(
        "Bars show who really has the lock, and who believes they hold it.",
        "横条：锁服务登记的持有者，以及谁认为自己持有锁。",
    ),
    outcome: charged,
    trials: &trials::TRIALS,
    sources: &["worker/mod.rs", "../gateway.rs", "bank.rs"],
};

/// Describes an order's outcome: how often it was charged, and whether the gateway gave up.
fn charged(order: &Payment) -> Outcome {
    let given_up = order.settlement == Settlement::GivenUp;
    let text = match (given_up, order.times()) {
        (false, 0) => Text::new("not charged yet", "尚未扣款"),
        (false, 1) => Text::new("charged once", "被扣款一次"),
        (false, 2) => Text::new("charged twice", "被扣款两次"),
        (false, _) => Text::new("charged {times} times", "被扣款 {times} 次"),
        (true, 0) => Text::new("given up, not charged", "已放弃，没有扣款"),
        (true, 1) => Text::new("given up, yet charged", "已放弃，却扣了款"),
        (true, _) => {
            Text::new("given up, yet charged {times} times", "已放弃，却被扣款 {times} 次")
        }
    };
    Outcome { text, is_bad: given_up || order.times() > 1 }
}

/// Returns the letter in a worker's name. Node 0 is the gateway, so node 1 is `a`.
pub fn worker_letter(worker: NodeId) -> char {
    char::from(b'a' + worker.0.saturating_sub(1) % 26)
}

/// Parses the worker from a [`JobId`] that is stored in a lock as text, such as `a1`.
pub fn worker_of(job: &[u8]) -> Option<NodeId> {
    Some(NodeId(1 + job.first()?.checked_sub(b'a')?))
}

/// The one order that is submitted.
pub const ORDER: PaymentId = PaymentId(42);
/// The price of the order.
pub const PRICE: Cents = Cents::whole(100);
/// The customer's opening balance.
pub const FUNDS: Cents = Cents::whole(500);

/// Builds a simulation of the gateway, workers that use `lock`, its `servers`, and the bank.
///
/// Call it from [`Entry::open`](crate::Entry::open). Give each server [`Role::Server`].
pub fn open(
    settings: &Settings,
    lock: impl Lock,
    servers: impl IntoIterator<Item = Member>,
) -> Simulation {
    let workload = Workload::of(settings);
    let workers = (1..=workload.workers).map(NodeId);
    let gateway = Gateway {
        payment: ORDER,
        amount: PRICE,
        asks: workers.clone().collect(),
        patience: workload.ask_again,
        errand: &ERRAND,
        call: None,
        tells: None,
    };
    let link = lock.link();
    let laws = if lock.is_absent() { &LAWS_WITHOUT_LOCK } else { &LAWS };
    let worker: Arc<dyn AnyActor> = Arc::new(Worker { lock, workload });
    let mut members = vec![Member::new("gateway", Role::Gateway, gateway)];
    members.extend(workers.map(|id| Member {
        name: format!("worker-{}", worker_letter(id)),
        role: Role::Worker,
        actor: worker.clone(),
    }));
    members.extend(servers);
    let keeps_key = settings.is_at(&KEY, "per-order");
    members.push(Member::new("bank", Role::Bank, Bank { keeps_key }));

    let commands = vec![(NodeId(0), Message::new(Submit(ERRAND.noun, ORDER)))];
    let mut system =
        System::new(settings, laws, members, commands, |from, to| match (from.role, to.role) {
            (Role::Server, _) | (_, Role::Server) | (Role::Worker, Role::Worker) => link,
            _ => Link { delivery: Delivery::Unordered, latency: (Span::ms(5), Span::ms(20)) },
        });
    if keeps_key {
        system.message_words = wire::words_with_order_key;
    }
    Simulation::new(system.repeating())
}
