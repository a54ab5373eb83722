//! A bank's database. It only answers: it has no timer, and sends nothing by itself.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Stamp};
use faultline_arenas::commit::database::{
    AccountLock, Bank, Database, Decision, Transaction, end, let_in, on_audit,
};
use faultline_arenas::commit::{Workload, event};
use faultline_arenas::ledger::{Account, Cents, Score};
use faultline_arenas::{Glance, Never};
use faultline_kernel::{NodeId, Rule, phrase, rule};

use super::wire::XaMessage;

pub(super) struct ResourceManager {
    pub(super) workload: Workload,
    pub(super) customer: Account,
}

type Context<'a, 'w> = Cx<'a, 'w, ResourceManager>;

impl Actor for ResourceManager {
    type Memory = Bank;
    type Disk = Database;
    type Timer = Never;

    fn new_disk(&self) -> Database {
        Database::new(&self.customer)
    }

    fn boot(&self, cx: &mut Context) -> Bank {
        Bank { account: AccountLock::recover(cx.disk()), ..Bank::default() }
    }

    fn on_message(
        &self,
        bank: &mut Bank,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get().copied() {
            Some(XaMessage::Prepare(..)) if !bank.account.is_free() => {
                bank.account.wait_for_lock(from, message)
            }
            Some(XaMessage::Prepare(txn, amount)) => {
                rule!(prepare_transaction(bank, from, (txn, amount), cx))
            }
            Some(XaMessage::End(txn, decision)) => {
                rule!(self.end_prepared(bank, from, (txn, decision), cx))
            }
            Some(XaMessage::List(findings)) => rule!(list_prepared(from, findings, cx)),
            _ => on_audit(self, bank, from, message, cx),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        node.disk.glance(node.memory.map(|bank| &bank.account), &self.customer)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, self.workload, &self.customer, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let account = node.memory.map(|bank| &bank.account);
        let mut card = node.disk.card(account, self.workload, &self.customer);
        // A database knows each attempt by its name, but not that they belong to one transfer.
        card.disk = vec![Item::amount(self.customer.owner, node.disk.balance)];
        card.disk.extend(node.disk.attempts());
        let Some(holder) = node.disk.in_doubt() else { return card };
        for message in account.into_iter().flat_map(AccountLock::waiting) {
            if let Some(XaMessage::Prepare(txn, _)) = message.get() {
                card.memory.push(txn.slip(phrase!("waits", "等锁"), Stamp::Open));
            }
        }
        card.bar(
            Stamp::Tentative,
            phrase!("account locked by attempt {}", "账户被尝试 {} 锁住", holder),
            holder.into(),
        )
    }
}

/// Puts the change and its lock on disk, unless the balance would be negative.
fn prepare_transaction(
    bank: &mut Bank,
    from: NodeId,
    (txn, amount): (Transaction, Cents),
    cx: &mut Context,
) {
    let is_prepared = bank.account.promise(txn, amount, true, cx);
    if !is_prepared {
        end(txn, Decision::Abort, true, cx);
        cx.happens(event::REFUSES.of([txn.transfer.into()]));
    }
    cx.send(from, XaMessage::Prepared(txn, is_prepared));
}

/// Lists the prepared transactions for any session that asks. With one account, there is at most one.
fn list_prepared(from: NodeId, findings: Option<super::recovery::Findings>, cx: &mut Context) {
    cx.send(from, XaMessage::Listed(findings, cx.disk().in_doubt()));
}

impl ResourceManager {
    /// Commits or rolls back a prepared transaction by name. Replies with an error if it has already ended, either way.
    fn end_prepared(
        &self,
        bank: &mut Bank,
        from: NodeId,
        (txn, decision): (Transaction, Decision),
        cx: &mut Context,
    ) {
        // Dropping a waiting branch models its `lock_timeout`. PostgreSQL's ROLLBACK PREPARED would leave it waiting.
        bank.account.retain_waiting(|_, message| !matches!(message.get(), Some(XaMessage::Prepare(waiting, _)) if *waiting == txn));
        let exists = bank.account.in_doubt() == Some(txn);
        let waiting =
            if exists { bank.account.finish(txn, decision, true, cx) } else { Vec::new() };
        cx.send(from, XaMessage::Ended(txn, exists));
        let_in(self, bank, waiting, cx);
    }
}
