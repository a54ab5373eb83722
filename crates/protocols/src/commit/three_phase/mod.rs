//! Three-phase commit.
//!
//! Sources: D. Skeen, "Nonblocking Commit Protocols", SIGMOD 1981. D. Skeen, M. Stonebraker, "A Formal Model
//! of Crash Recovery in a Distributed System", IEEE TSE 9(3), 1983. P. Bernstein, V. Hadzilacos, N. Goodman,
//! "Concurrency Control and Recovery in Database Systems", 1987, ch. 7.5: the rules follow it.
//!
//! - [`coordinator`]: the transfer service.
//! - [`participant`]: a bank, which may become the backup coordinator.
//!
//! # The protocol
//! The coordinator asks every bank CAN-COMMIT. A bank that can do its part locks the account, votes YES, and *waits*.
//! When all have voted YES, the coordinator does not commit yet: it sends PRE-COMMIT, and commits when the banks have
//! acknowledged that. So no bank commits until every running bank knows that all have voted YES. Two-phase commit lacks
//! that step.
//!
//! # Termination
//! If the coordinator is silent, the next bank in line takes over and asks the others for their states:
//!
//! | a bank | so |
//! | --- | --- |
//! | has committed or aborted | all do the same |
//! | is pre-committed | the rest pre-commit, then all commit |
//! | none of these: all wait | all abort |
//!
//! A bank that was down has missed what the others did, so it takes no part in this. It asks what was decided.
//!
//! # What no switch cures
//! Silence counts as a crash. That is true only if no message and no process is ever late. When the network is
//! partitioned after some banks have pre-committed, those commit, and the ones that wait abort. The cure is to
//! decide by majority, as Paxos Commit does, or to wait, as two-phase commit does.
//!
//! # What is not modelled
//! If all banks and the coordinator have been down, somebody has to find out who failed last. Here the banks
//! stay in doubt. A transfer is attempted once. The customer may ask the banks, too, since the transfer service
//! may be gone. Messages carry no number of their election, so a bank also obeys a coordinator that has been replaced.

pub(crate) mod coordinator;
pub(crate) mod participant;
mod wire;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::database::Transaction;
use faultline_arenas::commit::{self, ARENA, ISOLATED, Nodes, WORKLOAD, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Law, PaymentId};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

use coordinator::Coordinator;
use participant::Participant;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "three-phase",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &[], quantities: &WORKLOAD },
    sources: &[
        "three_phase/coordinator.rs",
        "three_phase/participant.rs",
        "database/account_lock.rs",
        "database/bank.rs",
    ],
    open: |settings| {
        let workload = Workload::of(settings);
        let bank = |customer| Participant { workload, customer };
        let mut nodes = Nodes::new(workload, |_| Coordinator { workload }, bank);
        nodes.asks.iter_mut().for_each(|asks| asks.extend(workload.banks()));
        nodes.open(settings, &ISOLATED)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "three-phase",
    Guarantee::of(
        "A dead coordinator alone blocks nobody, but a partition can split the transfer.",
        "仅协调者宕机不会阻塞；但网络分区可能让转账只做一半。",
    ),
)
.dialect(&commit::dialect::VOTING)
.weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Coordinator, "blocking")])
.workloads(&[shows("", Law::A_TRANSFER_IS_ATOMIC).under(&[Fault::Cut, Fault::Cut])])];

/// How long a coordinator waits for the banks.
const ANSWER_TIMEOUT: Span = Span::s(3);
/// The time that a bank waits for a coordinator. It is longer than the time that a coordinator waits for the banks.
const COORDINATOR_TIMEOUT: Span = Span::s(5);

/// The timer that fires when another node has been silent for too long.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct PeerTimeout;

impl Timed for PeerTimeout {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "silence",
            Text::new("no answer", "等待超时"),
            Text::new("{it} has waited too long for an answer", "{it}等待响应超时"),
        )
    }
}

/// Returns the transfer's transaction id. A transfer is attempted only once.
fn attempt(transfer: PaymentId) -> Transaction {
    Transaction { transfer, epoch: 1 }
}
