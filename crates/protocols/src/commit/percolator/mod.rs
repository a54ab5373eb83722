//! Percolator: multi-row transactions on top of a store that has only single-row transactions.
//!
//! Source: D. Peng, F. Dabek, "Large-scale Incremental Processing Using Distributed Transactions and
//! Notifications", OSDI 2010, section 2.2 and figure 6. TiKV's transactions are built on it.
//!
//! - [`client`]: the transfer service, and the auditor. Clients run the protocol.
//! - [`tablet`]: a bank. It keeps its customer's row, and knows nothing of other rows.
//! - [`oracle`]: hands out timestamps.
//!
//! # The protocol
//! A transaction sees all rows as they were at its start timestamp. To write, the client first locks every
//! row (`Prewrite`). One of the locks is the *primary*, and the others say where it is. Then the client gets
//! a commit timestamp, and replaces the primary lock with a write record. That is the moment of decision. The
//! other rows follow.
//!
//! A client that dies leaves its locks. A client that later finds such a lock checks the primary's row. If the
//! transaction has committed there, it is rolled forward. If the primary is still locked, that lock is erased first, so
//! that nobody can commit any more, and the transaction is rolled back.
//!
//! A transfer happens once, because its number is written to the payer's row together with the new balance. If the
//! customer asks again, the service finds it there. If two transfers overlap, the second to lock a row detects the
//! conflict and gives up; the customer asks again.
//!
//! # The mistakes
//! - `cleanup: roll-back`. A client that finds an abandoned lock erases it without checking the primary. If the
//!   transaction had committed, half of it is lost.
//! - `reads: plain`, as published, with `payers: shared-limit`. Two transactions both read the balances of alice and
//!   bob, and each changes a different one. They write no row in common, so neither sees a conflict, and together they
//!   overdraw. That is *write skew*, which snapshot isolation allows, as section 2.2 says. The example is from H.
//!   Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995, section 4.2. The cure is TiDB's
//!   `SELECT … FOR UPDATE`: what was read is locked, too, so that it is checked for conflicts.
//! - `lock-order: payer-first`, with `payers: each-other`. Alice pays bob, and bob pays alice. Each transaction locks
//!   its payer's row, finds the other row locked, and gives up. Nobody waits for a lock, so this is not a deadlock. But
//!   if both keep retrying at the same time, it is a livelock.
//!
//! # What is not modelled
//! The paper's clients use Chubby to show that they are alive, and renew the time in their locks. Here a lock is
//! considered abandoned if it is still there after `LOCK_TIMEOUT`, which is safe, too: at worst it aborts a slow
//! transaction. The oracle writes every timestamp to disk, where the paper's reserves many at once. There are no
//! notifications, and old versions are kept. The first lock is the primary. TiKV's client waits at a lock, and removes
//! its own as soon as it fails (tikv/client-go, `2pc.go`, `cleanup`); here they stay until a reader finds them.

pub(crate) mod client;
pub(crate) mod oracle;
pub(crate) mod tablet;
mod wire;
mod words;

use std::fmt;

use faultline_arenas::actor::Member;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{ALL_LAWS, ARENA, Nodes, TRANSFER, WORKLOAD, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::{Dated, Span};

use client::Client;
use oracle::Oracle;
use tablet::Tablet;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "percolator",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &WORKLOAD },
    sources: &["percolator/client.rs", "percolator/tablet.rs", "percolator/oracle.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let client = |transfer| Client {
            is_auditor: false,
            workload,
            transfer,
            asks_primary: settings.is_at(&words::CLEANUP, "ask-primary"),
            locks_reads: settings.is_at(&words::READS, "for-update"),
            locks_payer_first: settings.is_at(&words::LOCK_ORDER, "payer-first"),
        };
        let oracle = Member::new("oracle", Role::Server, Oracle);
        let auditor =
            Member::new("auditor", Role::Gateway, Client { is_auditor: true, ..client(TRANSFER) });
        let bank = |customer| Tablet { workload, customer };
        let nodes = Nodes::new(workload, client, bank);
        Nodes { others: vec![oracle], auditor, ..nodes }.open(settings, &ALL_LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "percolator",
    Guarantee::of(
        "All rows commit or none, and no reader sees half a transfer, even after a crash.",
        "即使客户端崩溃，各行也是要么都提交、要么都不提交，读不到中间状态。",
    ),
)
.weaknesses(&[weakness(
    SpotFault::Crash(Span::s(1)),
    Machine::Worker,
    "rollback without asking the primary",
)])
.workloads(&[
    shows("lock-order payer-first", Law::EVERY_TRANSFER_IS_SETTLED)
        .with(&["payers each-other", "transfers 2"]),
    shows("reads plain", Law::A_SHARED_LIMIT_HOLDS).with(&[
        "funds 100",
        "payers shared-limit",
        "transfers 2",
    ]),
])];

/// The time after which a waiting reader considers a lock abandoned.
const LOCK_TIMEOUT: Span = Span::s(2);
/// The time after which a client gives up its transaction.
const TRANSACTION_TIMEOUT: Span = Span::s(5);

/// A logical timestamp. The oracle issues them in increasing order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Timestamp(u16);

impl Dated for Timestamp {}

impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
