//! Checkpoint and write-ahead log: one server keeps the ledger, and finds its place again after a crash.
//!
//! Source: C. Mohan, D. Haderle, B. Lindsay, H. Pirahesh, P. Schwarz, "ARIES: A Transaction Recovery Method Supporting
//! Fine-Granularity Locking and Partial Rollbacks Using Write-Ahead Logging", 1992, whose names are used. The checksum
//! is not in it: PostgreSQL's manual, "Reliability".
//!
//! - [`disk`]: the log, the pages and the checkpoint.
//! - [`server`]: normal processing (section 5) and restart (section 6).
//!
//! A deposit changes two pages, the balance and the statement, and no disk writes both at once. A log record takes two
//! writes as well, so a crash can tear it: `crash replica-a keeping 1`.
//!
//! # The mistakes
//! - `write: page-first`. The balance is on disk, and nothing says why. The customer asks again, and is credited twice.
//! - `checksum: off`. Half a record is replayed: the deposit counts as done, without its money.
//! - `redo: blind`. The server crashes when the pages are on disk and the checkpoint is not. The next restart credits again
//!   what the pages have already.
//! - `pages: cached`. The checkpoint is on disk before the pages that it speaks of, as with PostgreSQL's `fsync = off`, or
//!   a drive whose cache forgets when the power fails. The next restart does not redo what is lost.
//!
//! # Where it differs from the source
//! One record is a whole transaction, and pages change once it is on disk. So no crash leaves anything to undo: there
//! is no undo pass, no transaction table and no compensation record. Every record changes both pages, so the checkpoint
//! is one number instead of a table of dirty pages. Pages are written before it, as in PostgreSQL.
//!
//! # What is not modelled
//! The log is never shortened. A page is written whole or not at all; PostgreSQL has `full_page_writes` for the others.

pub(crate) mod disk;
pub(crate) mod server;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::agree::{ARENA, NEAR, QUANTITIES, open};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::settings::{Knobs, Quantity};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;

use server::Server;

/// The workload without the number of replicas, since there is only one server.
const ALONE: [Quantity; 3] = {
    let [_, deposits, deposit_at, ask_again] = QUANTITIES;
    [deposits, deposit_at, ask_again]
};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "write-ahead-log",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &ALONE },
    sources: &["wal/server.rs", "wal/disk.rs"],
    open: |settings| {
        let server = Server {
            writes_log_first: settings.is_at(&words::WRITE, "log-first"),
            checks_sums: settings.is_at(&words::CHECKSUM, "on"),
            compares_lsns: settings.is_at(&words::REDO, "by-page-lsn"),
            forces_pages: settings.is_at(&words::PAGES, "forced"),
        };
        open(settings, NEAR, || server)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "write-ahead-log",
    Guarantee::of(
        "A confirmed deposit survives a crash, but nothing works until the restart.",
        "崩溃不会丢失已确认的存款；但重启之前无法服务。",
    ),
)
.weaknesses(&[weakness(
    SpotFault::Crash(Span::s(1)),
    Machine::Database,
    "checkpoint without fsync",
)])];
