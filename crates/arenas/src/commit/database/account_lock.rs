//! The lock on a bank's account. A prepared transaction holds it until the decision arrives.

use faultline_kernel::{NodeId, Rule};

use super::{BankLogRecord, Database, Decision, Transaction, end};
use crate::actor::{Actor, Cx, Message};
use crate::commit::event;
use crate::commit::wire::Audit;
use crate::ledger::Cents;

/// The account's lock, kept in memory: its holder, and the requests that wait for it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AccountLock {
    pub(super) holder: Option<Holder>,
    pub(super) waiting: Vec<(NodeId, Message)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Holder {
    Auditor,
    /// A transaction that is prepared and waits for the decision.
    Prepared(Transaction),
}

impl AccountLock {
    /// Restores the lock of the transaction that is in doubt after a crash.
    pub fn recover(database: &Database) -> AccountLock {
        AccountLock { holder: database.in_doubt().map(Holder::Prepared), waiting: Vec::new() }
    }

    /// Tells whether neither a prepared transaction nor the auditor holds the lock.
    pub fn is_free(&self) -> bool {
        self.holder.is_none()
    }

    /// Returns the prepared transaction that holds the lock, if any.
    pub fn in_doubt(&self) -> Option<Transaction> {
        match self.holder {
            Some(Holder::Prepared(txn)) => Some(txn),
            _ => None,
        }
    }

    /// Puts a request at the end of the lock's queue, and returns the rule for the handler to report.
    pub fn wait_for_lock(&mut self, from: NodeId, message: &Message) -> Rule {
        self.waiting.push((from, message.clone()));
        Rule("wait_for_lock")
    }

    pub fn waiting(&self) -> impl Iterator<Item = &Message> {
        self.waiting.iter().map(|(_, message)| message)
    }

    /// Drops the waiting requests that `keep` rejects, without an answer.
    pub fn retain_waiting(&mut self, keep: impl Fn(NodeId, &Message) -> bool) {
        self.waiting.retain(|(from, message)| keep(*from, message));
    }

    /// Commits or aborts the prepared transaction and releases the lock. Returns the requests that waited for the lock.
    #[must_use]
    pub fn finish<A: Actor<Disk = Database>>(
        &mut self,
        txn: Transaction,
        decision: Decision,
        forced: bool,
        cx: &mut Cx<'_, '_, A>,
    ) -> Vec<(NodeId, Message)> {
        end(txn, decision, forced, cx);
        cx.happens(match decision {
            Decision::Commit => event::APPLIES.of([txn.transfer.into()]),
            Decision::Abort => event::DROPS.of([txn.transfer.into()]),
        });
        self.free()
    }

    /// Releases the lock, and returns the requests that waited for it.
    #[must_use]
    pub fn free(&mut self) -> Vec<(NodeId, Message)> {
        self.holder = None;
        std::mem::take(&mut self.waiting)
    }

    /// Prepares the transaction and locks the account. Returns `false` if the balance is too low or the transaction has
    /// already ended.
    ///
    /// If `forced` is true, syncs the log record. The record must be on disk before the bank votes, or a crash could
    /// break the promise.
    pub fn promise<A: Actor<Disk = Database>>(
        &mut self,
        txn: Transaction,
        amount: Cents,
        forced: bool,
        cx: &mut Cx<'_, '_, A>,
    ) -> bool {
        // A bank that has aborted may have told others so, and must not vote YES on a late request.
        let can = cx.disk().balance.0 + amount.0 >= 0 && cx.disk().outcome_of(txn).is_none();
        if can {
            // Mistake: if `forced` is false (`prepare-log: lazy`), a crash can erase this record after the YES vote.
            cx.write(|disk| disk.records.push(BankLogRecord::Prepared(txn, amount)));
            if forced {
                cx.sync();
            }
            // The lock keeps the checked balance unchanged until the decision, so the commit cannot fail.
            self.holder = Some(Holder::Prepared(txn));
            cx.happens(event::PROMISES.of([txn.transfer.into()]));
        }
        can
    }

    /// Locks the account for the auditor and sends the balance, which cannot change until the audit ends.
    pub fn on_read<A: Actor<Disk = Database>>(&mut self, from: NodeId, cx: &mut Cx<'_, '_, A>) {
        self.holder = Some(Holder::Auditor);
        let balance = cx.disk().balance;
        cx.send(from, Audit::Balance(balance));
    }

    /// Ends the audit, even if its read still waits for the lock. Returns whether the auditor holds the lock, which the
    /// caller must then release.
    pub fn on_audited<A: Actor>(&mut self, from: NodeId, cx: &mut Cx<'_, '_, A>) -> bool {
        self.waiting.retain(|(who, _)| *who != from);
        let kept = self.holder == Some(Holder::Auditor);
        cx.send(from, Audit::Kept(kept));
        kept
    }
}
