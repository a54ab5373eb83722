//! Zab, the protocol of ZooKeeper: before a new leader takes deposits, a quorum has the whole past.
//!
//! Source: F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance broadcast for primary-backup systems", DSN 2011.
//! Steps have its numbers: `l` is the leader, `f` a follower, and every leader also follows itself.
//!
//! - [`history`]: what a server keeps on disk.
//! - [`server`]: what it keeps in memory, and who hears which message.
//! - [`election`]: who becomes the prospective leader.
//! - [`discovery`]: phase 1. A quorum promises to ignore older epochs, and tells what it has.
//! - [`synchronisation`]: phase 2. A quorum takes over the latest history.
//! - [`broadcast`]: phase 3. Deposits are proposed, acknowledged and committed.
//! - [`clients`]: deposits and reads.
//!
//! # The mistakes
//! - `synchronise: off`. The leader skips phase 2. A follower that missed a deposit puts the next one in its place.
//! - `reads: sync`. ZooKeeper's `sync` asks the leader, and the leader asks nobody. One that was replaced while it
//!   slept answers with what it knew (ZOOKEEPER-1675).
//! - `reads: local`. ZooKeeper does so by design: a server answers with what it knows, which can be old.
//!
//! # Where it differs from the source
//! - The paper leaves the election open. Here it is a short form of ZooKeeper's: a server that looks for a leader tells
//!   what it has, and whoever has less follows it. Of equal servers ZooKeeper prefers the highest id, and we the
//!   lowest.
//! - A new follower gets proposals as soon as it was sent NEWLEADER, as in ZooKeeper's TLA+ specification. In the paper
//!   it joins `Q` only when it has acknowledged that, and would miss those in between.
//! - A follower that has already promised this epoch goes on to synchronise, as in ZooKeeper, and is not counted again.
//! - A server sends its whole history, and ZooKeeper only what is missing.
//! - The leader answers the customers, and not the server that they have asked.
//!
//! # What is not modelled
//! Snapshots and observers.

pub(crate) mod broadcast;
pub(crate) mod clients;
pub(crate) mod discovery;
pub(crate) mod election;
pub(crate) mod history;
pub(crate) mod server;
pub(crate) mod synchronisation;
pub(crate) mod wire;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::agree::{ARENA, NEAR, QUANTITIES, Workload, open};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::{Delivery, Link, Span};

use server::{Reads, Server};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "zab",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &QUANTITIES },
    sources: &[
        "zab/server.rs",
        "zab/election.rs",
        "zab/discovery.rs",
        "zab/synchronisation.rs",
        "zab/broadcast.rs",
        "zab/clients.rs",
        "zab/history.rs",
    ],
    open: |settings| {
        let server = Server {
            workload: Workload::of(settings),
            synchronises: settings.is_at(&words::SYNCHRONISE, "on"),
            reads: match settings.choice_of(&words::READS) {
                "local" => Reads::Local,
                "sync" => Reads::Leader,
                _ => Reads::Quorum,
            },
        };
        // Zab relies on TCP to deliver the messages between two servers in order.
        open(settings, Link { delivery: Delivery::Fifo, ..NEAR }, || server)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "zab",
    Guarantee::of(
        "Replicas apply deposits in one order, across leaders. Progress needs a majority.",
        "即使更换领导者，各副本的执行顺序也一致；多数副本可用才能推进。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "stale read")])
.by_majority()
.dialect(&super::dialects::EPOCHS)];
