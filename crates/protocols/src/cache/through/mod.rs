//! Write-through and write-behind: the cache sits in front of the database, and writes to it.
//!
//! Application servers use the cache as if it were the database. On a miss, the cache reads the database
//! (read-through). It writes a payment to the database before it answers (write-through), or it answers at once and
//! writes payments later, in a batch (write-behind). Source: Oracle Coherence's manual, "Caching Data Sources".
//!
//! The famous mistake is `write: behind`: the cache crashes, and loses payments that it has already confirmed. The cure
//! is to write them through, or to a log on disk first.
//!
//! # What is not modelled
//! Nobody else writes to the database. Coherence needs no log: a second node has a copy of what the database
//! does not have yet. Each payment restarts the one write-behind timer; Coherence times each entry by itself.

mod server;
mod words;

use faultline_arenas::actor::Member;
use faultline_arenas::cache::{ARENA, WORKLOAD, Workload, run};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::Span;

use server::{Server, Write};
use words::{THROUGH, WRITE};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "write-through",
    gloss: THROUGH,
    knobs: Knobs { switches: &[WRITE], quantities: &QUANTITIES },
    sources: &["through/server.rs"],
    open: |settings| run(settings, vec![cache(settings)], None),
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "write-through",
    Guarantee::of(
        "With write-through, a confirmed payment survives a crash of the cache.",
        "使用直写时，即使缓存崩溃，已确认的付款也不会丢。",
    ),
)
.weaknesses(&[weakness(
    SpotFault::Crash(Span::s(1)),
    Machine::Cache,
    "write-behind without a log",
)])];

/// The workload without `exptime`, as nothing expires in this cache.
const QUANTITIES: [faultline_arenas::settings::Quantity; 4] = {
    let [_, balance, payments, readers, ask_again] = WORKLOAD;
    [balance, payments, readers, ask_again]
};

fn cache(settings: &Settings) -> Member {
    let write = match settings.choice_of(&WRITE) {
        "through" => Write::Through,
        choice => Write::Behind { logged: choice == "behind-with-log" },
    };
    Member::new("cache", Role::Server, Server { workload: Workload::of(settings), write })
}
