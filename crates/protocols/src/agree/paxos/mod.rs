//! Paxos, for one value: which deposit is the ledger's only entry?
//!
//! Source: L. Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001, section 2. Phases have its names.
//!
//! Each replica is proposer, acceptor and learner.
//! 1. (a) A proposer picks a number and sends a *prepare* request to all acceptors. (b) An acceptor that has not
//!    answered a higher one promises never to accept a lower one, and tells what it has accepted.
//! 2. (a) When a majority has promised, the proposer sends an *accept* request. Its value is that of the
//!    highest-numbered proposal among the answers; only if there is none may it choose. (b) An acceptor accepts,
//!    unless it has promised a higher number.
//!
//! A value is chosen when a majority has accepted it. The proposer learns it first, and tells the others.
//!
//! # The mistakes
//! - `promise: in-memory`. An acceptor restarts, breaks its promise, and two values are chosen.
//! - `back-off: off`. Two proposers overtake each other for ever (section 2.4).
//!
//! # Where it differs from the source
//! A proposer that only wants to read asks in phase 1, and needs phase 2 only if something was accepted. A read
//! that arrives during an attempt shares that attempt's promises.

pub(crate) mod replica;
pub(crate) mod wire;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::agree::{ARENA, FAR, QUANTITIES, Workload, open};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;

use replica::Replica;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "paxos",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &QUANTITIES },
    sources: &["paxos/replica.rs", "one_entry.rs"],
    open: |settings| {
        let replica = Replica {
            workload: Workload::of(settings),
            forces_promises: settings.is_at(&words::PROMISE, "on-disk"),
            backs_off: settings.is_at(&words::BACK_OFF, "random"),
        };
        open(settings, FAR, || replica)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "paxos",
    Guarantee::of(
        "At most one value is ever chosen. Choosing it needs a majority.",
        "最多只会选定一个值；选定需要多数副本可用。",
    ),
)
.weaknesses(&[
    weakness(SpotFault::SecondRequest, Machine::Shop, "no promise phase"),
    weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "no promise phase"),
])
.by_majority()
.workloads(&[
    shows("promise in-memory", Law::REPLICAS_NEVER_DISAGREE).under(&[Fault::Crash, Fault::Cut]),
    shows("back-off off", Law::EVERY_DEPOSIT_IS_SETTLED).with(&["ask-again 100ms"]),
])];
