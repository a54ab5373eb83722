//! Multi-Paxos: a leader gives each command a slot, and each slot is decided by Paxos.
//!
//! Sources: L. Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001, section 3; "vRA" is R. van Renesse,
//! D. Altinbuken, "Paxos Made Moderately Complex", ACM Computing Surveys 47(3), 2015. Names are those of vRA.
//!
//! - [`state`]: ballots, slots, and what a replica keeps.
//! - [`leader`]: phase 1 for all slots at once, then phase 2 for each.
//! - [`replica`]: acceptor and learner. Commands are performed in the order of their slots.
//!
//! # The mistake
//! `holes: skipped`. A new leader knows the decision of slot 2, but not of slot 1. It asks only about the slots after
//! the last one that it knows, and takes slot 1 for empty. Lamport's leader, who knows commands 1–134, 138 and 139,
//! runs phase 1 for 135–137 and from 140 on. It proposes again what it finds, and a no-op where it finds nothing.
//!
//! # Where it differs from the sources
//! - Each replica is also acceptor and leader (vRA 4.4). One that promises a higher ballot leads no more.
//! - Ballots are numbers that the replicas have in turn: of three, the first has 1, 4, 7. In vRA they are pairs of a
//!   number and a leader.
//! - A replica begins a higher ballot when the leader is silent (vRA 3). The time-out is random, not adaptive.
//! - A replica that misses a decision hears of it by a heartbeat, and asks for it.
//! - A balance read is a command like any other, so it needs no lease (vRA 4.5).
//!
//! # What is not modelled
//! - Garbage collection (vRA 4.2), and changes of the replicas.
//! - Nothing protects a good leader, as Raft's pre-vote does. Two replicas that reach the third, but not each other,
//!   take the lead from each other again and again. That costs time, and breaks no law.

pub(crate) mod leader;
pub(crate) mod replica;
pub(crate) mod state;
pub(crate) mod wire;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::agree::{ARENA, NEAR, QUANTITIES, Workload, open};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;

use replica::Replica;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "multi-paxos",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &QUANTITIES },
    sources: &["multi_paxos/leader.rs", "multi_paxos/replica.rs", "multi_paxos/state.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let replica = Replica { workload, fills_holes: settings.is_at(&words::HOLES, "filled") };
        open(settings, NEAR, || replica)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "multi-paxos",
    Guarantee::of(
        "Replicas agree on every slot of the log. Progress needs a majority.",
        "各副本对日志的每个槽位达成一致；多数副本可用才能推进。",
    ),
)
.weaknesses(&[
    weakness(SpotFault::SecondRequest, Machine::Shop, "no promise phase"),
    weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "no promise phase"),
])
.by_majority()
.dialect(&super::dialects::BALLOTS)];
