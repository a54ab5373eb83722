//! A subordinate: a bank.

use faultline_arenas::Glance;
use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::commit::database::{
    Bank, Database, Decision, InDoubtFor, Transaction, end, on_audit,
};
use faultline_arenas::commit::{back_off, event};
use faultline_arenas::ledger::{Account, Cents, Score};
use faultline_kernel::{NodeId, Rule, rule};

use super::lock_free_audit::on_query;
use super::wire::Packet;
use super::{DOUBT_TIMEOUT, InDoubt, Presume, Variant};

#[derive(Clone, Debug)]
pub(super) struct Subordinate {
    pub(super) variant: Variant,
    pub(super) customer: Account,
}

type Context<'a, 'w> = Cx<'a, 'w, Subordinate>;

impl Actor for Subordinate {
    type Memory = Bank;
    type Disk = Database;
    type Timer = InDoubtFor;

    fn new_disk(&self) -> Database {
        Database::new(&self.customer)
    }

    fn boot(&self, cx: &mut Context) -> Bank {
        Bank::recover(DOUBT_TIMEOUT, cx)
    }

    fn on_message(
        &self,
        bank: &mut Bank,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Packet::Prepare(..)) if !bank.account.is_free() => {
                bank.account.wait_for_lock(from, message)
            }
            Some(Packet::Prepare(txn, amount)) => {
                rule!(self.on_prepare(bank, from, *txn, *amount, cx))
            }
            Some(Packet::Tell(txn, decision)) => {
                rule!(self.on_decision(bank, *txn, *decision, cx))
            }
            Some(Packet::Inquire(txn)) => rule!(self.on_inquiry(bank, from, *txn, cx)),
            _ if let Some(query) = message.get() => rule!(on_query(from, *query, cx)),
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
        node.disk.report(node.id, self.variant.workload, &self.customer, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        node.disk.card(node.memory.map(|bank| &bank.account), self.variant.workload, &self.customer)
    }
}

impl Subordinate {
    /// Prepares and votes YES if the bank can do its part. Otherwise aborts and votes NO.
    fn on_prepare(
        &self,
        bank: &mut Bank,
        from: NodeId,
        txn: Transaction,
        amount: Cents,
        cx: &mut Context,
    ) {
        // Mistake: with `prepare-log: lazy`, the YES goes out before the record is on disk. After a crash the bank has
        // nothing to commit, while the others commit.
        let can = bank.account.promise(txn, amount, self.variant.forces_prepare, cx);
        if can {
            cx.set_timer(InDoubtFor, DOUBT_TIMEOUT);
        } else {
            end(txn, Decision::Abort, self.variant.presume != Presume::Abort, cx);
            cx.happens(event::REFUSES.of([txn.transfer.into()]));
        }
        cx.send(from, Packet::Vote(txn, can));
    }

    /// Applies the decision, and acknowledges it if the variant requires that.
    fn on_decision(&self, bank: &mut Bank, txn: Transaction, decision: Decision, cx: &mut Context) {
        let is_it =
            |message: &Message| matches!(message.get(), Some(Packet::Prepare(it, _)) if *it == txn);
        bank.account.retain_waiting(|_, message| !is_it(message));
        if bank.account.in_doubt() == Some(txn) {
            // An acknowledged outcome is forced first, because the coordinator then forgets it. The presumed outcome
            // need not be: a bank that loses it asks again, and gets the same answer.
            let forced = match decision {
                Decision::Commit => self.variant.presume != Presume::Commit,
                Decision::Abort => self.variant.presume != Presume::Abort,
            };
            bank.finish(self, (txn, decision), forced, cx);
        } else if cx.disk().outcome_of(txn).is_some_and(|known| known != decision) {
            cx.happens(event::CONTRADICTS.of([txn.transfer.into()]));
        }
        if self.variant.is_acknowledged(decision) {
            cx.send(self.variant.workload.service_of(txn.transfer), Packet::Acknowledge(txn));
        }
    }

    /// Handles an overdue decision. Depending on the setting `in-doubt`, asks the coordinator, also asks the other
    /// banks, or aborts alone.
    fn on_doubt_timeout(&self, bank: &mut Bank, cx: &mut Context) {
        let Some(txn) = bank.account.in_doubt() else { return };
        if self.variant.in_doubt == InDoubt::DecideAlone {
            // Mistake: the bank has voted YES, so the coordinator may have committed. Aborting can split the transfer.
            cx.happens(event::DECIDES_ALONE.of([txn.transfer.into()]));
            return bank.finish(self, (txn, Decision::Abort), true, cx);
        }
        cx.send(self.variant.workload.service_of(txn.transfer), Packet::Inquire(txn));
        if self.variant.in_doubt == InDoubt::AskOthers {
            let me = cx.me();
            for other in self.variant.workload.banks().filter(|bank| *bank != me) {
                cx.send(other, Packet::Inquire(txn));
            }
        }
        cx.set_timer(InDoubtFor, back_off(DOUBT_TIMEOUT, &mut bank.inquiries));
    }

    /// Answers another bank's inquiry, unless this bank is in doubt too. If this bank has not voted yet, it aborts, so
    /// no node can commit.
    fn on_inquiry(&self, bank: &mut Bank, from: NodeId, txn: Transaction, cx: &mut Context) {
        if bank.account.in_doubt() == Some(txn) {
            return;
        }
        let decision = cx.disk().outcome_of(txn).unwrap_or_else(|| {
            // Forced before the answer, so that this bank votes NO on a late PREPARE, even after a crash.
            end(txn, Decision::Abort, true, cx);
            Decision::Abort
        });
        cx.send(from, Packet::Tell(txn, decision));
    }
}
