//! Paxos Commit: two-phase commit whose coordinator may die.
//!
//! Source: J. Gray, L. Lamport, "Consensus on Transaction Commit", ACM TODS 31(1), 2006, section 4, and the TLA+
//! module PaxosCommit in its appendix: the rules have the names of its actions.
//!
//! - [`resource_manager`]: a bank.
//! - [`coordinator`]: the transfer service, on 2F + 1 nodes. Each is an acceptor, and can become the leader.
//! - [`acceptor`]: what a coordinator keeps on disk.
//!
//! # The protocol
//! Whether a bank is *prepared* or *aborted* is decided by an instance of Paxos of its own. The transfer is
//! committed when the instances of all banks have chosen *prepared*, and aborted when one has chosen *aborted*.
//!
//! Ballot 0 belongs to the bank itself, so it needs no phase 1: the bank sends its value to all acceptors. The leader
//! hears from them, and learns what a majority has accepted. If the leader is silent, a bank in doubt asks the next
//! coordinator, which becomes the leader with a higher ballot, asks a majority what they have accepted, and finishes
//! the transaction. It proposes *aborted* for any bank that has no accepted value.
//!
//! No decision is written anywhere: it follows from what the acceptors have on disk.
//!
//! # The mistake
//! `acceptors: 1`. That is two-phase commit: when the coordinator is gone, banks in doubt wait for it.
//!
//! # Where it differs from the source
//! An acceptor has one ballot for the instances of all banks, and a new leader proposes for all of them at once.
//! A bank that is asked to prepare after it has finished answers with the outcome.
//!
//! # What is not modelled
//! The banks do not learn the outcome from the acceptors directly ("Faster Paxos Commit"). A transfer is
//! attempted once.

pub(crate) mod acceptor;
pub(crate) mod coordinator;
pub(crate) mod resource_manager;
mod wire;
mod words;

use faultline_arenas::actor::Member;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::database::Transaction;
use faultline_arenas::commit::{
    self, ARENA, ISOLATED, Nodes, SERVICE, TRANSFER, WORKLOAD, Workload,
};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::NodeId;

use acceptor::Ballot;
use coordinator::Coordinator;
use resource_manager::ResourceManager;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "paxos-commit",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &WORKLOAD },
    sources: &[
        "paxos_commit/coordinator.rs",
        "paxos_commit/acceptor.rs",
        "paxos_commit/resource_manager.rs",
        "database/account_lock.rs",
        "database/bank.rs",
    ],
    open: |settings| {
        let cluster = Cluster::of(settings);
        let bank = |customer| ResourceManager { cluster, customer };
        let member = |name| Member::new(name, Role::Acceptor, Coordinator { cluster });
        let asks = |transfer| (0..).map(move |ballot| cluster.leader_of(transfer, ballot));
        let nodes = Nodes {
            services: vec![member("transfers")],
            others: OTHERS.into_iter().take(cluster.acceptors - 1).map(member).collect(),
            asks: cluster
                .workload
                .transfers()
                .map(|it| asks(it).take(cluster.acceptors).collect())
                .collect(),
            ..Nodes::new(cluster.workload, |_| Coordinator { cluster }, bank)
        };
        nodes.open(settings, &ISOLATED)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "paxos-commit",
    Guarantee::of(
        "All banks commit or none, and a majority of coordinators is enough to decide.",
        "各银行要么都提交，要么都不提交；多数协调者可用就能作出决定。",
    ),
)
.dialect(&commit::dialect::VOTING)
.weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Coordinator, "blocking")])
.workloads(&[shows("acceptors 1", Law::EVERY_TRANSFER_IS_SETTLED)
    .under(&[Fault::Crash])
    .of(&["transfers"])])];

const OTHERS: [&str; 4] = ["transfers-b", "transfers-c", "transfers-d", "transfers-e"];

/// Returns the transfer's transaction id. A transfer is attempted only once.
fn attempt(transfer: PaymentId) -> Transaction {
    Transaction { transfer, epoch: 1 }
}

/// The configuration of the nodes: the workload, and the number of acceptors.
#[derive(Clone, Copy, Debug)]
struct Cluster {
    workload: Workload,
    acceptors: usize,
}

impl Cluster {
    fn of(settings: &Settings) -> Cluster {
        let acceptors = settings.choice_of(&words::ACCEPTORS).parse().unwrap_or(3);
        let workload = Workload { services: 1, ..Workload::of(settings) };
        Cluster { workload, acceptors }
    }

    fn coordinators(self) -> impl Iterator<Item = NodeId> {
        let others = (self.workload.first_other().0..).map(NodeId);
        std::iter::once(SERVICE).chain(others).take(self.acceptors)
    }

    fn majority(self) -> usize {
        self.acceptors / 2 + 1
    }

    /// Returns the coordinator that leads `ballot`. Coordinators take turns, so no two use the same ballot. Each
    /// transfer starts with a different coordinator.
    fn leader_of(self, transfer: PaymentId, ballot: Ballot) -> NodeId {
        let turn = usize::from(ballot) + usize::from(transfer != TRANSFER);
        self.coordinators().nth(turn % self.acceptors).unwrap_or(SERVICE)
    }
}
