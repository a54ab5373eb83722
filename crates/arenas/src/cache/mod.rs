//! Arena Cache: balances are read through a cache while they change.
//!
//! Alice has money at the shop's **database**, and a **cache** in front of it has a copy of her balance. The
//! **application servers** show it to readers, and take payments of 80.00 from it. Her family asks for several at the
//! same time. A protocol says how they use the cache: [`Caching`].
//!
//! # What is not modelled
//! Only alice pays, and nobody pays money into her account. An application server has a time-out for the cache, but
//! none for the database, as is usual with its drivers.

pub mod app;
mod bank;
mod caching;
pub mod event;
mod laws;
pub mod memcached;
pub(super) mod playground;
mod trials;
pub mod wire;
pub mod words;

pub use words::EXPTIME;

use std::sync::Arc;

use faultline_kernel::services::memcached::Key;
use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use crate::actor::{Member, Message, System};
use crate::assumption::Assumption;
use crate::gateway::{Gateway, Submit};
use crate::ledger::{Booked, Cents, Law, Payment, PaymentId, Settlement};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
use app::{App, Job, Show};
use bank::Bank;
use caching::Habits;
pub use caching::{Caching, Found};
pub use laws::LAWS;
use wire::Change;
pub use words::ON_RETRY;
pub use words::{ORDER, WORKLOAD};

pub const PAYMENT_IS_RETRIED: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes that a payment is retried until its key is deleted. One lost delete leaves the old balance: send deletes from an outbox or the database’s log, and expire keys.",
        "前提：付款请求会一直重试，直到缓存被删除。删除只要丢一次，旧余额就会留下：应通过本地消息表或数据库日志发出删除，并设置过期时间。",
    ),
};

/// The arena `cache`, for the [`Entry`](crate::Entry) of a caching strategy.
pub static ARENA: Arena = Arena {
    id: "cache",
    title: Text::new(
        "Cache: balances in a cache while they change",
        "缓存：余额一边变化，一边从缓存读取",
    ),
    laws: &LAWS,
    verbs: &event::VERBS,
    payment: Text::new("Payment {id}", "付款 #{id}"),
    account: Text::new("{owner}", "{owner}"),
    bars: Text::new(
        "A bar shows the balance in the database, and its copy in the cache. An old copy is marked.",
        "横条表示数据库中的余额，以及缓存中的副本。过时的副本会标出。",
    ),
    outcome,
    trials: &trials::TRIALS,
    sources: &["../gateway.rs", "app.rs", "memcached.rs", "bank.rs"],
};

/// Returns the outcome of a payment.
fn outcome(payment: &Payment) -> Outcome {
    let kept = payment.booked(Booked::Pending).next().is_some();
    let (text, is_bad) = match (payment.times(), payment.settlement) {
        (0, Settlement::Acknowledged) if !kept => (Text::new("lost", "丢失"), true),
        (0, Settlement::Declined) => (Text::new("declined", "已拒绝"), false),
        (0, Settlement::Open) => (Text::new("under way", "进行中"), false),
        (0, _) => (Text::new("not done", "未执行"), false),
        (_, Settlement::Declined) => (Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED.breach, true),
        _ => (Text::new("done", "已完成"), false),
    };
    Outcome { text, is_bad }
}

pub const PRICE: Cents = Cents::whole(80);

const APPS: u8 = 2;

/// The number of cache nodes in a protocol that has several. The last one joins later, and may leave again.
pub const CACHES: u8 = 3;

pub const ALICE: &str = "alice";

/// The owners of the accounts. A run uses as many as `accounts` says.
const OWNERS: [&str; 9] =
    [ALICE, "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan"];

/// The settings that size a run. The node ids follow from them.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    balance: Cents,
    payments: u8,
    readers: u8,
    accounts: u8,
    caches: u8,
    pub patience: Span,
}

impl Workload {
    pub fn of(settings: &Settings) -> Workload {
        Workload {
            balance: Cents::whole(settings.count_of(&words::BALANCE) as i64),
            payments: settings.count_of(&words::PAYMENTS) as u8,
            readers: settings.count_of(&words::READERS) as u8,
            accounts: settings.count_of(&words::ACCOUNTS) as u8,
            caches: if settings.offers(words::PLACE.name) { CACHES } else { 1 },
            patience: settings.time_of(&words::ASK_AGAIN),
        }
    }

    /// Returns the id of an application server. Ids go to the gateways, these servers, the caches and then the
    /// database.
    fn app(self, nth: u8) -> NodeId {
        NodeId(self.payments + nth % APPS)
    }

    fn cache(self, nth: u8) -> NodeId {
        NodeId(self.payments + APPS + nth)
    }

    pub fn bank(self) -> NodeId {
        self.cache(self.caches)
    }

    fn gateway(payment: PaymentId) -> NodeId {
        NodeId(payment.0 as u8 - 1)
    }

    fn owners(self) -> &'static [&'static str] {
        &OWNERS[..usize::from(self.accounts)]
    }

    /// Returns the owner of the balance that a job uses. Readers are spread over the accounts round-robin.
    fn owner(self, job: Job) -> &'static str {
        match job {
            Job::Show(reader) => self.owners()[usize::from((reader - 1) % self.accounts)],
            Job::Pay(_) => ALICE,
        }
    }

    fn key(self, job: Job) -> Key {
        memcached::key(self.owner(job))
    }
}

/// Builds a simulation of application servers that use memcached as `caching` says.
pub fn open(settings: &Settings, caching: impl Caching + 'static) -> Simulation {
    let workload = Workload::of(settings);
    let memcached = |nth| {
        let name = if workload.caches == 1 { "memcached".into() } else { cache_name(nth) };
        Member::new(name, Role::Server, memcached::Server { workload })
    };
    run(settings, (0..workload.caches).map(memcached).collect(), Some(Arc::new(caching)))
}

/// Builds the simulation, with one gateway per payment. The first payment goes to one application server, and the first
/// reader to the other. Without `caching`, the servers send their SQL to the cache instead of the database.
pub fn run(
    settings: &Settings,
    caches: Vec<Member>,
    caching: Option<Arc<dyn Caching>>,
) -> Simulation {
    let workload = Workload::of(settings);
    let payment = |nth: u8| PaymentId(u32::from(nth) + 1);
    let gateway = |nth: u8| {
        let gateway = Gateway {
            payment: payment(nth),
            amount: PRICE,
            asks: (nth..nth + APPS).map(|nth| workload.app(nth)).collect(),
            patience: workload.patience,
            errand: &wire::ERRAND,
            call: None,
            tells: None,
        };
        Member::new(format!("gateway-{}", letter(nth)), Role::Gateway, gateway)
    };
    let app = Arc::new(App { workload, caching, habits: Habits::of(settings) });
    let app = |nth| Member {
        name: format!("app-{}", letter(nth)),
        role: Role::Worker,
        actor: app.clone(),
    };
    let mut members: Vec<Member> = (0..workload.payments).map(gateway).collect();
    members.extend((0..APPS).map(app));
    members.extend(caches);
    members.push(Member::new("database", Role::Bank, Bank { workload }));
    let pay = |nth| (NodeId(nth), Message::new(Submit(wire::ERRAND.noun, payment(nth))));
    let show = |nth| (workload.app(nth), Message::new(Show(nth)));
    let commands = (0..workload.payments).map(pay).chain((1..=workload.readers).map(show));
    let changes: &[Change] = match settings.choice_of(&words::THIRD_NODE) {
        _ if !settings.offers(words::THIRD_NODE.name) => &[],
        "leaves-again" => &[Change::Joins, Change::Leaves],
        _ => &[Change::Joins],
    };
    let third = workload.cache(CACHES - 1);
    let changes = changes.iter().map(|change| (third, Message::new(*change)));
    let commands = commands.chain(changes).collect();
    Simulation::new(System::new(settings, &LAWS, members, commands, |from, to| {
        if from.role == Role::Gateway || to.role == Role::Gateway {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(10), Span::ms(10)) }
        } else {
            Link { delivery: Delivery::Fifo, latency: (Span::ms(1), Span::ms(2)) }
        }
    }))
}

/// Returns the name of a cache node in a protocol that has several.
pub fn cache_name(nth: u8) -> String {
    format!("memcached-{}", letter(nth))
}

fn letter(nth: u8) -> char {
    char::from(b'a' + nth)
}
