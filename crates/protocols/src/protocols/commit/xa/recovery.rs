//! The recovery job, which runs inside the coordinator.
//!
//! It reads in this order: a bank's prepared transactions, the running ones, the records, and the prepared ones again.
//! One that is in the first list and no longer running has had its last chance of a record. A record whose branch is
//! not in the second list has done its work.

use super::coordinator::{Context, ManagerMemory, ManagerTimer};
use super::wire::XaMessage;
use crate::kernel::{NodeId, Span};
use crate::protocols::commit::Workload;
use crate::protocols::commit::database::{Decision, Transaction};

#[derive(Clone, Copy)]
pub(super) struct RecoveryJob {
    pub(super) workload: Workload,
    pub(super) every: Span,
    pub(super) skips_running: bool,
}

/// The job's knowledge of one bank before its second list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Findings {
    /// The transaction of the first list, if the job may end it.
    pub(super) prepared: Option<Transaction>,
    record: Option<Transaction>,
}

impl RecoveryJob {
    /// Returns the time from a start to the first round. However rare rounds are, one may meet a running transfer.
    pub(super) fn first_wait(self) -> Span {
        self.every.min(Span::s(5))
    }

    /// Asks every bank. One that has not answered in the last round was skipped.
    pub(super) fn begin_round(self, memory: &mut ManagerMemory, cx: &mut Context) {
        memory.found.clear();
        for bank in self.workload.banks() {
            cx.send(bank, XaMessage::List(None));
        }
        cx.set_timer(ManagerTimer::Recovery, self.every);
    }

    /// Reads the running transactions, then the records. Another coordinator's transactions have other names.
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

    /// Ends what is left over, and deletes a record that is done. A branch that is only in this list waits for a round.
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
