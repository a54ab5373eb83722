//! Arena Queue: a batch of top-ups, worked off by a pool.
//!
//! Customers have paid by card, and their accounts are to be topped up with 100.00 each. The **gateway** puts the
//! whole batch into a queue. The **workers** take one task after the other, check it for a while, and ask the
//! **bank** to credit the account. A protocol brings the queue, and how workers take tasks from it.
//!
//! # What is not modelled
//! All top-ups come at once and are worth the same. No top-up is ever refused.

pub mod bank;
mod batch;
pub mod event;
mod laws;
pub(super) mod playground;
pub mod short;
mod trials;
pub(crate) mod wire;
mod words;
pub mod worker;

use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use crate::actor::{Member, Message, System};
use crate::ledger::{Booked, Cents, Payment, PaymentId, Settlement};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
use bank::Bank;
use batch::{Batch, Submit};
pub use batch::{Errand, in_hand};
pub use laws::LAWS;
pub use words::{KEYED, WORKLOAD};
use worker::{Feed, Worker};

/// The arena `queue`, for the [`Entry`](crate::Entry) of a queue protocol.
pub static ARENA: Arena = Arena {
    id: "queue",
    title: Text::new("Queue: a batch of top-ups, a pool of workers", "队列：一批充值，一组 worker"),
    laws: &LAWS,
    verbs: &event::VERBS,
    payment: Text::new("Top-up {id}", "充值 #{id}"),
    account: Text::new("{owner}", "{owner}"),
    bars: Text::new(
        "A bar shows that a worker works on a top-up. Two bars for the same one are marked.",
        "横条表示 worker 正在处理一笔充值。两个 worker 同时处理同一笔时会标出。",
    ),
    outcome,
    trials: &trials::TRIALS,
    sources: &["worker.rs", "keepalive.rs", "batch.rs", "bank.rs"],
};

/// Describes what has become of a top-up.
fn outcome(top_up: &Payment) -> Outcome {
    let is_somewhere = top_up.booked(Booked::Pending).next().is_some();
    let (text, is_bad) = match (top_up.times(), top_up.settlement) {
        (0, Settlement::GivenUp) => (Text::new("given up", "已放弃"), true),
        (0, Settlement::Open) if !is_somewhere => (Text::new("lost", "已丢失"), true),
        (0, _) => (Text::new("not credited", "未入账"), false),
        (1, _) => (Text::new("credited", "已入账"), false),
        (2, _) => (Text::new("credited twice", "入账了两次"), true),
        _ => (Text::new("credited {times} times", "入账了 {times} 次"), true),
    };
    Outcome { text, is_bad }
}

pub const AMOUNT: Cents = Cents::whole(100);

const GATEWAY: NodeId = NodeId(0);
/// The node on which [`Nodes::queue`] runs.
pub const QUEUE: NodeId = NodeId(1);
pub const FIRST_WORKER: u8 = 2;

/// The workload's settings.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    top_ups: u32,
    workers: u8,
    work: Span,
    /// The factor by which the first worker is slower than the others.
    slower: u64,
}

impl Workload {
    /// Reads the workload from settings that include [`WORKLOAD`].
    pub fn of(settings: &Settings) -> Workload {
        Workload {
            top_ups: settings.count_of(&words::TOP_UPS) as u32,
            workers: settings.count_of(&words::WORKERS) as u8,
            work: settings.time_of(&words::WORK),
            slower: settings.count_of(&words::SLOWER),
        }
    }

    pub fn top_ups(self) -> impl Iterator<Item = PaymentId> + Clone {
        (1..=self.top_ups).map(PaymentId)
    }

    /// Lists the workers' nodes. The first is the one that may be slower.
    pub fn workers(self) -> impl Iterator<Item = NodeId> + Clone {
        (FIRST_WORKER..FIRST_WORKER + self.workers).map(NodeId)
    }

    fn bank(self) -> NodeId {
        NodeId(FIRST_WORKER + self.workers)
    }

    /// Returns how long `worker` takes for one task.
    fn work(self, worker: NodeId) -> Span {
        let times = if worker.0 == FIRST_WORKER { self.slower } else { 1 };
        Span::us(self.work.as_us() * times)
    }
}

/// The parts of a queue protocol: its server, and the workers' feed from it.
pub struct Nodes<F> {
    /// The queue's server. Its id is [`QUEUE`].
    pub queue: Member,
    /// The [`Feed`] that every worker uses.
    pub feed: F,
    /// The messages with which the gateway fills the queue.
    pub errand: Errand,
    /// Whether workers send the bank an idempotency key. `None` if there is no separate bank, because the accounts are
    /// in the queue's database.
    pub bank: Option<bool>,
    /// Further nodes of the queue, such as a reaper.
    pub others: Vec<Member>,
}

impl<F: Feed> Nodes<F> {
    /// Builds a simulation of the gateway, the queue, the workers and the bank.
    pub fn open(self, settings: &Settings) -> Simulation {
        let workload = Workload::of(settings);
        let gateway = Batch { workload, errand: self.errand };
        let worker = Worker { feed: self.feed, workload, keyed: self.bank == Some(true) };
        let worker = Arc::new(worker);
        let workers = ('a'..).zip(workload.workers()).map(|(letter, _)| Member {
            name: format!("worker-{letter}"),
            role: Role::Worker,
            actor: worker.clone(),
        });
        let mut members = vec![Member::new("gateway", Role::Gateway, gateway), self.queue];
        members.extend(workers);
        let bank = self.bank.map(|_| Member::new("bank", Role::Bank, Bank { workload }));
        members.extend(bank);
        members.extend(self.others);
        let commands = vec![(GATEWAY, Message::new(Submit))];
        let latency = (Span::ms(1), Span::ms(4));
        Simulation::new(System::new(settings, &LAWS, members, commands, |from, to| {
            // Each request to the bank has a connection of its own.
            let is_request = from.role == Role::Bank || to.role == Role::Bank;
            let delivery = if is_request { Delivery::Unordered } else { Delivery::Fifo };
            Link { delivery, latency }
        }))
    }
}
