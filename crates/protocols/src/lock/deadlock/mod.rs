//! Two accounts, two locks: what to do when transactions wait for each other.
//!
//! To move money between two accounts, a transaction locks both. Each account has its own lock manager,
//! so no single place knows who waits for whom. Orders are paid from the customer's account to the
//! shop's. Some workers lock the customer's account first, others the shop's: T1 holds x and wants y,
//! while T2 holds y and wants x.
//!
//! Sources: D. J. Rosenkrantz, R. E. Stearns, P. M. Lewis II, "System Level Concurrency Control for
//! Distributed Database Systems", ACM TODS 3(2), 1978 (wait-die, wound-wait, and why a restart keeps its
//! timestamp); K. M. Chandy, J. Misra, L. M. Haas, "Distributed Deadlock Detection", ACM TOCS 1(2), 1983
//! (probes in the AND model); M. K. Sinha, N. Natarajan, "A Priority Based Distributed Deadlock
//! Detection Algorithm", IEEE TSE 11(1), 1985 (age decides whose probes are forwarded).
//!
//! - [`manager`]: an account's lock, its queue, and the rules of wait-die and wound-wait.
//! - [`transaction`]: how a worker gets both locks.
//! - [`probe`]: how a transaction finds out that it waits for itself.
//! - [`auditor`]: another client that locks both accounts, again and again.
//!
//! # The policies
//! - `wait-die`: an older transaction waits for a younger one. A younger one does not wait; it *dies*:
//!   it releases its locks and restarts.
//! - `wound-wait`: a younger transaction waits for an older one. An older one does not wait; it *wounds*
//!   the younger, which releases its locks and restarts, unless it has begun to commit. Here a
//!   transaction commits with the charge. Until then it may be rolled back, even if it has both locks.
//! - `time-out`: a transaction that has waited for too long restarts, deadlock or not.
//! - `detection`: a transaction that waits for long sends probes, and restarts if its own comes back.
//!   `victim` says which one of a cycle that is; see [`probe`].
//! - `none`, the mistake: two transactions that wait for each other wait for ever.
//!
//! # The other mistake
//! `begin-anew: new-timestamp`. A transaction that restarts with its old timestamp becomes the oldest
//! sooner or later, and then gets its locks. With a new timestamp it is always the youngest. Under
//! wait-die it then dies every time, as long as others keep coming.
//!
//! Time-outs ignore age. Two transactions that time out together, and wait equally long before they
//! restart, would do so for ever. Only the randomness of their waits prevents it.
//!
//! # What is not modelled
//! Locks are exclusive and have no lease. If a worker crashes, its locks stay until it restarts and
//! begins a transaction. Its last charge may arrive when another worker has the locks, since there is no
//! fencing. Timestamps are numbers from the first lock manager; the paper uses the clock and the number
//! of the site where a transaction begins. Lock managers keep their whole state on disk. A connection
//! loses no message in the middle. If you drop one that asks for a lock or releases it, the client
//! notices and repeats it; if you drop one that grants a lock, it does not.

pub(crate) mod auditor;
pub(crate) mod manager;
pub(crate) mod probe;
pub(crate) mod transaction;
pub(crate) mod wire;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::card::{Item, Machine};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::lock::{self, ARENA, Cx, IGNORED, Job, Lock, Progress, open, released};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role, Row};
use faultline_kernel::{NodeId, Rule, Span};

use auditor::Auditor;
use manager::Vault;
use transaction::{Client, LockOrder, give_back};
use wire::{Account, Timer};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "deadlock",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &[
        "deadlock/transaction.rs",
        "deadlock/manager.rs",
        "deadlock/probe.rs",
        "deadlock/auditor.rs",
    ],
    open: begin,
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "deadlock",
    Guarantee::of(
        "Wait-die prevents deadlocks, but a dead worker keeps its locks.",
        "wait-die 不会死锁；但崩溃的 worker 会一直占着锁。",
    ),
)
.weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Worker, "orphaned lock")])];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Policy {
    /// A younger transaction restarts instead of waiting for an older one.
    WaitDie,
    /// An older transaction makes a younger one restart instead of waiting for it.
    WoundWait,
    /// A transaction that has waited for too long restarts.
    TimeOut,
    /// A transaction restarts when its probes find that it is part of a cycle.
    Detection,
    None,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TwoLocks {
    policy: Policy,
    /// Whether a transaction that restarts keeps its timestamp.
    keeps_timestamp: bool,
    /// Whether the youngest in a cycle is the victim.
    youngest: bool,
    /// How long a transaction works on the first account before it locks the second.
    visit: Span,
    wait_timeout: Span,
}

impl TwoLocks {
    pub(crate) fn of(settings: &Settings) -> TwoLocks {
        let policies = [
            ("wait-die", Policy::WaitDie),
            ("wound-wait", Policy::WoundWait),
            ("time-out", Policy::TimeOut),
            ("detection", Policy::Detection),
        ];
        let set = policies.into_iter().find(|(name, _)| settings.is_at(&words::POLICY, name));
        TwoLocks {
            policy: set.map_or(Policy::None, |(_, policy)| policy),
            keeps_timestamp: settings.is_at(&words::BEGIN_ANEW, "same-timestamp"),
            youngest: settings.is_at(&words::VICTIM, "youngest"),
            visit: settings.time_of(&words::VISIT),
            wait_timeout: settings.time_of(&words::WAIT_TIMEOUT),
        }
    }
}

fn begin(settings: &Settings) -> Simulation {
    let locks = TwoLocks::of(settings);
    let audits = settings.count_of(&words::AUDITS) as u32;
    let vault = |account| {
        let vault = Vault { account, policy: locks.policy };
        Member::new(format!("vault-{account}"), Role::Server, vault)
    };
    let auditor = Auditor { locks, audits };
    let auditor = (audits > 0).then(|| Member::new("auditor", Role::Server, auditor));
    open(settings, locks, Account::ALL.map(vault).into_iter().chain(auditor))
}

/// Returns the order in which `worker` locks the accounts. Odd nodes lock the customer's first, even ones the shop's.
fn route(worker: NodeId) -> LockOrder {
    let [alice, shop] = Account::ALL;
    if worker.0 % 2 == 1 { [alice, shop] } else { [shop, alice] }
}

impl Lock for TwoLocks {
    type Client = Client;
    type Disk = ();
    type Timer = Timer;

    fn acquire(&self, client: &mut Client, job: Job, cx: &mut Cx<Self>) -> (Rule, Progress) {
        (self.start(client, job, route(job.id.worker), cx), Progress::Pending)
    }

    fn release(&self, client: &mut Client, _: Job, cx: &mut Cx<Self>) {
        give_back(client, cx);
    }

    fn on_message(
        &self,
        client: &mut Client,
        job: Option<Job>,
        message: &Message,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        let Some(message) = message.get() else { return IGNORED };
        if let wire::Message::Unlocked(_, txn) = message {
            released(txn.job.number, true, cx);
        }
        let order = job.map_or(lock::ORDER, |job| job.order);
        self.on_packet(client, order, message, cx)
    }

    fn on_timer(
        &self,
        client: &mut Client,
        _: Option<Job>,
        timer: Timer,
        cx: &mut Cx<Self>,
    ) -> (Rule, Progress) {
        self.on_client_timer(client, timer, cx)
    }

    fn glance(&self, client: &Client) -> Vec<Row> {
        client.glance()
    }

    fn items(&self, client: &Client, _: &[NodeId]) -> Vec<Item> {
        client.items()
    }
}
