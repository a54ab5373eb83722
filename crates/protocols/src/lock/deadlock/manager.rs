//! A lock manager: an account's lock, the queue for it, and the policy's rules on who may wait for whom.
//!
//! A queued transaction waits for all transactions ahead of it, not only for the holder. So wait-die and
//! wound-wait compare its age with all of them. Then all waits in the system go from older to younger, or
//! all from younger to older, and there can be no cycle, whoever gets the lock next.

use faultline_arenas::actor::{self, Actor, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::ledger::Score;
use faultline_arenas::lock::cards;
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, rule};
use litemap::LiteMap;

use super::Policy;
use super::wire::{Account, Message, Stamp, Txn};
use crate::lock::record;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct LockRequest {
    txn: Txn,
    stamp: Stamp,
}

/// The node that runs an account's lock manager.
pub(crate) struct Vault {
    pub account: Account,
    pub policy: Policy,
}

type Cx<'a, 'w> = actor::Cx<'a, 'w, Vault>;

impl Actor for Vault {
    type Memory = ();
    type Disk = Manager;
    type Timer = Never;

    fn new_disk(&self) -> Manager {
        let (latest, line, over) = (Stamp(0), Vec::new(), LiteMap::new());
        Manager { account: self.account, latest, line, over }
    }

    fn boot(&self, _: &mut Cx) {}

    fn on_message(&self, (): &mut (), _: NodeId, message: &actor::Message, cx: &mut Cx) -> Rule {
        let mut manager = cx.disk().clone();
        let rule = match message.get() {
            Some(Message::Begin(txn)) => rule!(manager.on_begin(*txn, cx)),
            Some(&Message::Lock(_, txn, stamp)) => {
                manager.on_lock(self.policy, LockRequest { txn, stamp }, cx)
            }
            Some(Message::Unlock(_, txn)) => rule!(manager.unlock(*txn, cx)),
            _ => Rule("ignore"),
        };
        cx.save(manager);
        rule
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |(place, claim): (usize, &LockRequest)| {
            let place = match place {
                0 => Text::new("locked by", "锁的持有者").into(),
                _ => Text::new("number {} in the queue", "排在第 {} 位").with([place.into()]),
            };
            let claimed = Text::new("{}, timestamp {}", "{}，时间戳 {}");
            Row { label: place, value: claimed.with([claim.txn.job.into(), claim.stamp.into()]) }
        };
        Glance::of([], node.disk.line.iter().enumerate().map(row))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut line = node.disk.line.iter().map(|claim| claim.txn.node());
        Card::of([], [cards::named_lock(self.account.into(), line.next(), line.collect())])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let holder = node.memory.and_then(|()| node.disk.line.first());
        record::report(node.id, holder.map(|claim| claim.txn.node()), score);
    }
}

/// A lock manager's state, all of which is on disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Manager {
    account: Account,
    /// The latest timestamp that this manager has issued.
    latest: Stamp,
    /// The lock's queue. The first entry holds the lock, and the others wait in order.
    line: Vec<LockRequest>,
    /// The latest finished transaction of each node.
    over: LiteMap<NodeId, Txn>,
}

impl Dated for Manager {}

impl Manager {
    /// Handles the start of a transaction. A node runs one at a time, so its earlier ones are removed
    /// from the queue. The first lock manager also replies with a timestamp.
    fn on_begin(&mut self, txn: Txn, cx: &mut Cx) {
        self.leave(|other| other.node() == txn.node() && other < txn, cx);
        if self.account == Account::Alice {
            self.latest.0 += 1;
            self.send(txn.node(), Message::Begun(txn, self.latest), cx);
        }
    }

    /// Handles a request for the lock, after removing the same node's earlier transactions from the queue.
    fn on_lock(&mut self, policy: Policy, claim: LockRequest, cx: &mut Cx) -> Rule {
        if self.over.get(&claim.txn.node()).is_some_and(|over| claim.txn <= *over) {
            return Rule("ignore");
        }
        self.leave(|other| other.node() == claim.txn.node(), cx);
        match policy {
            _ if self.line.is_empty() => rule!(self.grant(claim, cx)),
            Policy::WaitDie if self.is_younger_than_any(claim) => rule!(self.let_die(claim, cx)),
            Policy::WoundWait if self.is_older_than_any(claim) => rule!(self.wound(claim, cx)),
            _ => rule!(self.queue(claim, cx)),
        }
    }

    fn is_younger_than_any(&self, claim: LockRequest) -> bool {
        self.line.iter().any(|before| before.stamp < claim.stamp)
    }

    fn is_older_than_any(&self, claim: LockRequest) -> bool {
        self.line.iter().any(|before| claim.stamp < before.stamp)
    }

    /// Grants the lock, which is free.
    fn grant(&mut self, claim: LockRequest, cx: &mut Cx) {
        self.line.push(claim);
        self.tell_holder(cx);
    }

    /// Queues the transaction, because the lock is taken, and tells it whom it waits for.
    fn queue(&mut self, claim: LockRequest, cx: &mut Cx) {
        let before = self.line.iter().map(|before| before.txn).collect();
        self.line.push(claim);
        self.send(claim.txn.node(), Message::Queued(self.account, claim.txn, before), cx);
    }

    /// Tells the transaction to restart: under wait-die, it may not wait for an older one in the queue.
    fn let_die(&mut self, claim: LockRequest, cx: &mut Cx) {
        self.send(claim.txn.node(), Message::Die(self.account, claim.txn), cx);
    }

    /// Queues the transaction, and tells all younger ones in the queue to restart (wound-wait). One that
    /// has begun to commit may continue, since it will finish soon.
    fn wound(&mut self, claim: LockRequest, cx: &mut Cx) {
        for younger in self.line.iter().filter(|before| claim.stamp < before.stamp) {
            self.send(younger.txn.node(), Message::Wound(self.account, younger.txn), cx);
        }
        self.queue(claim, cx);
    }

    /// Releases the transaction's lock, or removes it from the queue.
    fn unlock(&mut self, txn: Txn, cx: &mut Cx) {
        self.leave(|other| other == txn, cx);
        let over = self.over.entry(txn.node()).or_insert(txn);
        *over = txn.max(*over);
        self.send(txn.node(), Message::Unlocked(self.account, txn), cx);
    }

    /// Removes transactions from the queue. If the holder is among them, the next gets the lock.
    fn leave(&mut self, gone: impl Fn(Txn) -> bool, cx: &mut Cx) {
        let Some(holder) = self.line.first().map(|claim| claim.txn) else { return };
        self.line.retain(|claim| !gone(claim.txn));
        if gone(holder) {
            record::deletes(holder.node(), cx);
            self.tell_holder(cx);
        }
    }

    fn tell_holder(&self, cx: &mut Cx) {
        if let Some(holder) = self.line.first() {
            self.send(holder.txn.node(), Message::Granted(self.account, holder.txn), cx);
            record::grants(holder.txn.node(), cx);
        }
    }

    /// Saves the queue before a message tells of it, so that a crash takes no grant back.
    fn send(&self, to: NodeId, message: Message, cx: &mut Cx) {
        cx.save(self.clone());
        cx.send(to, message);
    }
}
