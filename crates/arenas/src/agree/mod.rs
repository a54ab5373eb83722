//! Arena Agree: a ledger on several replicas, which answers as if there were one.
//!
//! Customers deposit money into alice's account. A **gateway** asks one replica after the other until it has an
//! answer. The **replicas** run the protocol, and each keeps a copy of the ledger. When a deposit is done, alice
//! hears of it, and looks at her balance on her **phone**.
//!
//! # What is not modelled
//! There is one account, and nobody takes money from it.

mod call;
pub mod event;
pub mod items;
mod laws;
pub mod one_entry;
pub(crate) mod phone;
pub(super) mod playground;
mod shared_gateway;
mod trials;
pub mod wire;
pub mod words;

pub use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use crate::actor::{Actor, Member, Message, System};
use crate::gateway::{Gateway, Submit};
use crate::ledger::{Booked, Cents, Payment, PaymentId, Settlement};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
pub use laws::LAWS;
use phone::Phone;
use shared_gateway::{SharedGateway, SubmitAt};
pub use words::DEPOSIT_AT;
pub use words::QUANTITIES;
pub use words::WORKLOAD;

/// The arena `agree`, for the [`Entry`](crate::Entry) of a replication protocol.
pub static ARENA: Arena = Arena {
    id: "agree",
    title: Text::new("Agree: one ledger, several replicas", "共识：一个账本，多个副本"),
    laws: &LAWS,
    verbs: &event::VERBS,
    payment: Text::new("Deposit {id}", "存款 #{id}"),
    account: Text::new("Alice sees", "Alice 看到"),
    bars: Text::new(
        "A bar shows whom a replica takes for the leader, and in which term, view, ballot or epoch.",
        "横条表示副本认定的领导者，以及所在的任期、视图、提案编号或纪元。",
    ),
    outcome,
    trials: &trials::TRIALS,
    sources: &["../gateway.rs", "phone.rs"],
};

/// Describes what has become of a deposit.
fn outcome(deposit: &Payment) -> Outcome {
    // A deposit that is pending on only one replica cannot have been committed, so it takes two to be "recorded".
    let known = deposit.booked(Booked::Pending).count() > 1;
    let told = deposit.settlement == Settlement::Acknowledged;
    let (text, is_bad) = match deposit.times() {
        0 if told && !known => (Text::new("lost", "丢失"), true),
        0 if known => (Text::new("recorded, not yet credited", "已记录，尚未入账"), false),
        0 => (Text::new("not credited", "未入账"), false),
        1 => (Text::new("credited", "已入账"), false),
        2 => (Text::new("credited twice", "入账两次"), true),
        _ => (Text::new("credited {times} times", "入账 {times} 次"), true),
    };
    Outcome { text, is_bad }
}

pub const AMOUNT: Cents = Cents::whole(100);

/// A link between replicas in one data centre.
pub const NEAR: Link = Link { delivery: Delivery::Unordered, latency: (Span::ms(1), Span::ms(2)) };
/// A link between replicas in different cities.
pub const FAR: Link = Link { latency: (Span::ms(50), Span::ms(60)), ..NEAR };

const PHONE: NodeId = NodeId(0);
pub const FIRST_REPLICA: u8 = 1;

/// The workload's settings: the numbers of replicas and deposits, and the retry time-out.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    pub replicas: u8,
    deposits: u8,
    pub patience: Span,
}

impl Workload {
    /// Reads the quantities of [`WORKLOAD`].
    pub fn of(settings: &Settings) -> Workload {
        Workload {
            // A protocol without the `replicas` setting has one replica.
            replicas: if settings.offers(words::REPLICAS.name) {
                settings.count_of(&words::REPLICAS) as u8
            } else {
                1
            },
            deposits: settings.count_of(&words::DEPOSITS) as u8,
            patience: settings.time_of(&words::ASK_AGAIN),
        }
    }

    /// Lists all replicas.
    pub fn replicas(self) -> impl Iterator<Item = NodeId> + Clone {
        (FIRST_REPLICA..FIRST_REPLICA + self.replicas).map(NodeId)
    }

    /// Lists all replicas but `me`.
    pub fn others(self, me: NodeId) -> impl Iterator<Item = NodeId> + Clone {
        self.replicas().filter(move |replica| *replica != me)
    }

    /// Returns the size of the smallest majority.
    pub fn majority(self) -> usize {
        usize::from(self.replicas / 2 + 1)
    }
}

/// Builds a simulation of replicas that `replica` makes. Each deposit has its own gateway, and each
/// gateway asks a different replica first. Further deposits come through the first gateway.
pub fn open<A: Actor>(
    settings: &Settings,
    between_replicas: Link,
    replica: impl Fn() -> A,
) -> Simulation {
    open_with(settings, between_replicas, |_| replica(), None, Vec::new())
}

/// Builds a simulation like [`open()`], with a `helper` server after the replicas, and commands for
/// their `administration`. `replica` gets each replica's number, from 0.
pub fn open_with<A: Actor>(
    settings: &Settings,
    between_replicas: Link,
    replica: impl Fn(u8) -> A,
    helper: Option<Member>,
    administration: Vec<(NodeId, Message)>,
) -> Simulation {
    let workload = Workload::of(settings);
    let deposits = workload.deposits.max(routes(settings).len() as u8);
    let gateway_of = |nth: u8| if nth < workload.deposits { nth } else { 0 };
    let errand = |nth: u8| {
        let mut asks: Vec<NodeId> = workload.replicas().collect();
        asks.rotate_left(first_asked(settings, nth).into());
        Gateway {
            payment: deposit(nth),
            amount: AMOUNT,
            asks,
            patience: workload.patience,
            errand: &wire::ERRAND,
            call: Some((&call::DEPOSIT, vec![AMOUNT.0])),
            tells: Some(PHONE),
        }
    };
    let gateway = |gateway: u8| {
        let name = format!("gateway-{}", letter(gateway));
        let planned = (0..deposits).filter(|nth| gateway_of(*nth) == gateway).map(errand).collect();
        match gateway {
            0 => Member::new(name, Role::Gateway, SharedGateway::new(planned, deposit(deposits))),
            _ => Member::new(name, Role::Gateway, errand(gateway)),
        }
    };
    let replica =
        |nth| Member::new(format!("replica-{}", letter(nth)), Role::Replica, replica(nth));
    let mut members = vec![Member::new("phone", Role::Gateway, Phone { workload })];
    members.extend((0..workload.replicas).map(replica));
    members.extend(helper);
    let first = members.len() as u8;
    members.extend((0..workload.deposits).map(gateway));
    let begin = |nth| {
        (NodeId(first + gateway_of(nth)), Message::new(Submit(wire::ERRAND.noun, deposit(nth))))
    };
    let commands = (0..deposits).map(begin).chain(administration).collect();
    let further = workload.replicas().map(|at| (NodeId(first), Message::new(SubmitAt(at))));
    let system = System::new(settings, &LAWS, members, commands, |from, to| {
        let is_outside = from.role == Role::Gateway || to.role == Role::Gateway;
        if is_outside {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(10), Span::ms(20)) }
        } else {
            between_replicas
        }
    });
    Simulation::new(system.taking(further.collect(), words::MOST_FURTHER_DEPOSITS))
}

/// Converts each digit of `deposit-at` to the index of a replica, counted from 0.
fn routes(settings: &Settings) -> Vec<u8> {
    if !settings.offers(words::DEPOSIT_AT.name) {
        return Vec::new();
    }
    let digits = settings.count_of(&words::DEPOSIT_AT).to_string();
    digits.bytes().map(|digit| digit.saturating_sub(b'1')).collect()
}

/// Returns the replica that a deposit goes to first. Both count from 0.
fn first_asked(settings: &Settings, nth: u8) -> u8 {
    routes(settings).get(usize::from(nth)).unwrap_or(&nth) % Workload::of(settings).replicas
}

fn deposit(nth: u8) -> PaymentId {
    PaymentId(u32::from(nth) + 1)
}

pub fn letter(nth: u8) -> char {
    char::from(b'a' + nth)
}
