//! Primary and backup, and chain replication: the replicas stand in a row, and each copies what the one before it has.
//!
//! Sources: P. Alsberg, J. Day, "A Principle for Resilient Sharing of Distributed Resources", 1976; R. van Renesse,
//! F. Schneider, "Chain Replication for Supporting High Throughput and Availability", 2004, whose names are used. Chain
//! replication is a form of primary and backup. They differ in who speaks to the customers:
//! - with primary and backup, the primary, as soon as the backup has the deposit;
//! - in chain replication, the tail, and the head only takes deposits in.
//!
//! [`master`] decides who is in the chain; with primary and backup it is called the witness. [`server`] has the rules of
//! the replicas.
//!
//! # The mistakes
//! - `replicate: after-answer`. The primary answers and dies, and the backup goes on without the deposit.
//! - `failover: by-time-out`. The link is cut, each takes the other for dead, and there are two primaries.
//! - `lease: off`. The witness has made the backup the primary, and the old one, which was cut off, goes on answering.
//! - `reads: any-node`. A replica that has not heard of a deposit yet answers with an old balance.
//! - `tail-lease: off`. A tail that was only cut off goes on answering.
//!
//! # Where it differs from the sources
//! Chain replication assumes that the master knows for certain which servers have crashed. Here a silent server may be
//! alive, and its lease must expire first: C. Gray, D. Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for
//! Distributed File Cache Consistency", 1989. A server also tells the master if its successor is silent. It sends its
//! whole history instead of single updates, so it need not keep a list of those that it has sent. Customers may ask any
//! server, which passes the request on. The head itself confirms a repeated deposit that the tail has acknowledged.
//!
//! # What is not modelled
//! A server that was left out stays out. The master is one node, not a replicated service.

pub(crate) mod master;
pub(crate) mod server;
pub(crate) mod wire;
mod words;

use faultline_arenas::actor::Member;
use faultline_arenas::agree::{ARENA, FIRST_REPLICA, NEAR, QUANTITIES, Workload, open_with};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Formation, Guarantee};
use faultline_arenas::settings::{Knobs, Quantity, Range, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::{NodeId, Span};

use master::Master;
use server::Server;

const SOURCES: &[&str] = &["chain/server.rs", "chain/master.rs"];

/// The workload of primary and backup, which has two replicas by default.
const PAIR: [Quantity; 4] = {
    let [replicas, deposits, deposit_at, ask_again] = QUANTITIES;
    [
        Quantity { range: Range::Count { default: 2, least: 2, most: 5 }, ..replicas },
        deposits,
        deposit_at,
        ask_again,
    ]
};

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "primary-backup",
        gloss: words::PRIMARY_BACKUP,
        knobs: Knobs { switches: &words::OF_PRIMARY, quantities: &PAIR },
        sources: SOURCES,
        open: |settings| {
            let asks_master = settings.is_at(&words::FAILOVER, "by-witness");
            let options = Options {
                asks_master,
                needs_lease: asks_master && settings.is_at(&words::LEASE, "on"),
                waits_for_backup: settings.is_at(&words::REPLICATE, "before-answer"),
                anybody_reads: false,
                tail_speaks: false,
            };
            start(settings, "witness", options)
        },
    },
    Entry {
        arena: &ARENA,
        id: "chain-replication",
        gloss: words::CHAIN,
        knobs: Knobs { switches: &words::OF_CHAIN, quantities: &QUANTITIES },
        sources: SOURCES,
        open: |settings| {
            let options = Options {
                asks_master: true,
                needs_lease: settings.is_at(&words::TAIL_LEASE, "on"),
                waits_for_backup: true,
                anybody_reads: settings.is_at(&words::READS, "any-node"),
                tail_speaks: true,
            };
            start(settings, "master", options)
        },
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "primary-backup",
        Guarantee::of(
            "A failover loses no confirmed deposit. Reads are current if clocks keep pace.",
            "主备切换不丢已确认的存款；时钟速率正常时，读到的是最新值。",
        ),
    )
    .weaknesses(&[
        weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "split brain"),
        weakness(SpotFault::CrashForGood, Machine::Replica, "asynchronous replication"),
    ])
    .dialect(&super::dialects::VIEWS)
    .formation(Formation::Chain),
    Descriptor::of(
        "chain-replication",
        Guarantee::of(
            "The whole chain has each confirmed deposit. Reads are current if clocks keep pace.",
            "已确认的存款在链上每个副本都有；时钟速率正常时，读到的是最新值。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "stale read")])
    .dialect(&super::dialects::CHAIN)
    .formation(Formation::Chain),
];

#[derive(Clone, Copy, Debug)]
struct Options {
    /// Whether the master decides who is in the chain. If not, each server decides for itself who is dead.
    asks_master: bool,
    /// Whether a server needs a lease to answer a read.
    needs_lease: bool,
    /// Whether a deposit is credited only after the last server has it on disk.
    waits_for_backup: bool,
    /// Whether every server answers reads from its own copy.
    anybody_reads: bool,
    /// Whether the tail answers the customers, as in chain replication. If not, the head does, as the primary.
    tail_speaks: bool,
}

fn start(settings: &Settings, name: &str, options: Options) -> Simulation {
    let workload = Workload::of(settings);
    let chain: Vec<NodeId> = workload.replicas().collect();
    let master = Master { servers: chain.clone(), is_asked: options.asks_master };
    let server = Server { chain, master: NodeId(FIRST_REPLICA + workload.replicas), options };
    let master = Member::new(name, Role::Server, master);
    open_with(settings, NEAR, |_| server.clone(), Some(master), Vec::new())
}
