//! The recovery job, which runs inside the coordinator.
//!
//! It reads in this order: a bank's prepared transactions, the running transactions, the commit records, and the
//! prepared transactions again. A transaction that is in the first list and no longer running cannot get a record
//! later. A record whose branch is not in the second list is no longer needed.

use faultline_arenas::commit::Workload;
use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_kernel::{NodeId, Span};

use super::coordinator::{Context, ManagerMemory, ManagerTimer};
use super::wire::XaMessage;

#[derive(Clone, Copy)]
pub(super) struct RecoveryJob {
    pub(super) workload: Workload,
    pub(super) every: Span,
    pub(super) skips_running: bool,
}

/// The facts that the job has read about one bank before it asks for the second list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Findings {
    /// The transaction of the first list, if the job may end it.
    pub(super) prepared: Option<Transaction>,
    record: Option<Transaction>,
}

impl RecoveryJob {
    /// Returns the delay from startup to the first round. It is capped, so that a round can overlap a running transfer
    /// even if rounds are rare.
    pub(super) fn first_wait(self) -> Span {
        self.every.min(Span::s(5))
    }

    /// Asks every bank for its prepared transactions. Stops waiting for second lists from the previous round.
    pub(super) fn begin_round(self, memory: &mut ManagerMemory, cx: &mut Context) {
        memory.found.clear();
        for bank in self.workload.banks() {
            cx.send(bank, XaMessage::List(None));
        }
        cx.set_timer(ManagerTimer::Recovery, self.every);
    }

    /// Reads the running transactions, then the records, and asks for a second list if needed. Recognises another
    /// coordinator's transactions by name, and ignores them.
    pub(super) fn on_first_list(
        self,
        memory: &mut ManagerMemory,
        bank: NodeId,
        prepared: Option<Transaction>,
        cx: &mut Context,
    ) {
        let own = prepared.filter(|txn| self.workload.service_of(txn.transfer) == cx.me());
        let prepared = own.filter(|txn| !(self.skips_running && memory.running == Some(*txn)));
        let record = cx.disk().records.iter().find(|(at, _)| *at == bank).map(|(_, txn)| *txn);
        if prepared.or(record).is_some() && memory.found.iter().all(|(at, _)| *at != bank) {
            let findings = Findings { prepared, record };
            memory
                .found
                .insert(memory.found.partition_point(|(at, _)| *at < bank), (bank, findings));
            cx.send(bank, XaMessage::List(Some(findings)));
        }
    }

    /// Commits or rolls back a leftover branch, and deletes the record of a finished one. A branch that appears only in
    /// the second list waits for the next round.
    pub(super) fn on_second_list(
        self,
        memory: &mut ManagerMemory,
        (bank, Findings { prepared, record }): (NodeId, Findings),
        still: Option<Transaction>,
        cx: &mut Context,
    ) {
        memory.found.retain(|(at, _)| *at != bank);
        if let Some(txn) = prepared
            && prepared == still
        {
            cx.send(
                bank,
                XaMessage::End(
                    txn,
                    if record == prepared { Decision::Commit } else { Decision::Abort },
                ),
            );
        }
        if record.is_some() && record != still {
            cx.write(|tables| tables.records.retain(|(at, _)| *at != bank));
            cx.sync();
        }
    }
}
