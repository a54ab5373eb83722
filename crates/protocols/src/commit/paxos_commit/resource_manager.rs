//! A resource manager: a bank.

use faultline_arenas::Glance;
use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::commit::database::{
    Bank, Database, Decision, InDoubtFor, Transaction, end, on_audit,
};
use faultline_arenas::commit::{FIRST_BANK, event};
use faultline_arenas::ledger::{Account, Cents, Score};
use faultline_kernel::{NodeId, Rule, Span, rule, sorted};

use super::acceptor::{Value, Votes};
use super::wire::{About, Packet};
use super::{Cluster, attempt};

#[derive(Clone, Debug)]
pub(super) struct ResourceManager {
    pub(super) cluster: Cluster,
    pub(super) customer: Account,
}

type Context<'a, 'w> = Cx<'a, 'w, ResourceManager>;

impl Actor for ResourceManager {
    type Memory = Bank;
    type Disk = Database;
    type Timer = InDoubtFor;

    fn new_disk(&self) -> Database {
        Database::new(&self.customer)
    }

    fn boot(&self, cx: &mut Context) -> Bank {
        Bank::recover(inquiry_delay(cx.me()), cx)
    }

    fn on_message(
        &self,
        bank: &mut Bank,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(About(_, Packet::Prepare(_))) if !bank.account.is_free() => {
                bank.account.wait_for_lock(from, message)
            }
            Some(About(transfer, Packet::Prepare(amount))) => {
                rule!(self.on_prepare(bank, from, attempt(*transfer), *amount, cx))
            }
            Some(About(transfer, Packet::Tell(decision))) => {
                rule!(self.on_decision(bank, attempt(*transfer), *decision, cx))
            }
            _ => on_audit(self, bank, from, message, cx),
        }
    }

    fn on_timer(&self, bank: &mut Bank, _: InDoubtFor, cx: &mut Context) -> Rule {
        rule!(self.on_doubt_timeout(bank, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        node.disk.glance(node.memory.map(|bank| &bank.account), &self.customer)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, self.cluster.workload, &self.customer, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut account = node.memory.map(|bank| bank.account.clone());
        // Do not show another coordinator's message about the prepared transfer as waiting for the account.
        if let (Some(account), Some(txn)) = (&mut account, node.disk.in_doubt()) {
            account.retain_waiting(|_, message| !matches!(message.get(), Some(About(transfer, _)) if *transfer == txn.transfer));
        }
        node.disk.card(account.as_ref(), self.cluster.workload, &self.customer)
    }
}

impl ResourceManager {
    /// Prepares if possible, or else aborts, and proposes the result in ballot 0 of this bank's instance. If the
    /// transaction has already ended, replies with its outcome instead.
    fn on_prepare(
        &self,
        bank: &mut Bank,
        from: NodeId,
        txn: Transaction,
        amount: Cents,
        cx: &mut Context,
    ) {
        if let Some(decision) = cx.disk().outcome_of(txn) {
            return cx.send(from, About(txn.transfer, Packet::Ended(decision)));
        }
        let value = if bank.account.promise(txn, amount, true, cx) {
            cx.set_timer(InDoubtFor, inquiry_delay(cx.me()));
            Value::Prepared
        } else {
            end(txn, Decision::Abort, true, cx);
            cx.happens(event::REFUSES.of([txn.transfer.into()]));
            Value::Aborted
        };
        let votes = Votes { ballot: 0, values: sorted::map([(cx.me(), value)]) };
        for acceptor in self.cluster.coordinators() {
            cx.send(acceptor, About(txn.transfer, Packet::Phase2a(votes.clone())));
        }
    }

    fn on_decision(&self, bank: &mut Bank, txn: Transaction, decision: Decision, cx: &mut Context) {
        if cx.disk().outcome_of(txn).is_some() {
            return;
        }
        if bank.account.in_doubt() != Some(txn) {
            // The bank has not prepared. Log the outcome, so that a late request cannot make it prepare.
            return end(txn, decision, true, cx);
        }
        bank.finish(self, (txn, decision), true, cx);
    }

    /// Asks the next coordinator for the overdue decision. That coordinator finds it out from the acceptors.
    fn on_doubt_timeout(&self, bank: &mut Bank, cx: &mut Context) {
        let Some(Transaction { transfer, .. }) = bank.account.in_doubt() else { return };
        bank.inquiries = (bank.inquiries + 1) % self.cluster.acceptors as u8;
        let next = self.cluster.leader_of(transfer, bank.inquiries.into());
        cx.send(next, About(transfer, Packet::Inquire));
        cx.set_timer(InDoubtFor, inquiry_delay(cx.me()));
    }
}

/// Returns how long a bank in doubt waits before each inquiry. Each bank waits longer than the previous bank, so that
/// usually only one asks, and no two coordinators compete.
fn inquiry_delay(bank: NodeId) -> Span {
    Span::s(5 + u64::from(bank.0 - FIRST_BANK))
}
