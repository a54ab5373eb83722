//! Deadlock detection by edge chasing: probes follow who waits for whom. One that returns to its
//! initiator has found a cycle.
//!
//! This is the AND model: a queued transaction waits for all that are before it. While it waits, it
//! sends a probe (itself, itself, w) every second to each w that it waits for. A transaction that gets a
//! probe and waits itself passes it on, once a second for each initiator. One that does not wait drops
//! it. If an initiator gets its own probe back, it waits for itself, and is the victim.
//!
//! # The victim
//! With `victim: initiator` there is no further rule. Two transactions that check at about the same time both find the
//! cycle and both restart, the second needlessly. No lock is released before its transaction ends, so a cycle stays
//! until one transaction gives up. But a returning probe may report a cycle that another victim has already broken: a
//! phantom deadlock. Also, two transactions that restart together conflict again.
//!
//! With `victim: youngest` a transaction drops probes of older ones. Only the youngest one's probes get
//! all the way round, so each cycle has one victim, and a transaction that keeps its timestamp is not
//! chosen again and again.

use faultline_arenas::actor::Cx;
use faultline_arenas::lock::{IGNORED, Progress};
use faultline_kernel::{Rule, Span, rule};

use super::TwoLocks;
use super::transaction::{
    Client, Leg, LockOrder, LockWait, TransactionStep, Transactor, give_back,
};
use super::wire::{Message, Probe, Stamp, Timer, Txn};

/// How long a transaction waits before it sends probes, and between them.
pub(super) const EVERY: Span = Span::s(1);

impl TwoLocks {
    /// Sends a probe to every transaction that this one waits for.
    pub(super) fn send_probes(
        &self,
        client: &mut Client,
        (initiator, stamp): (Txn, Stamp),
        (route, leg, mut wait): (LockOrder, Leg, LockWait),
        cx: &mut Cx<impl Transactor>,
    ) {
        let probe = Probe { initiator, sender: initiator, receiver: initiator, stamp };
        wait.passed_on.clear();
        pass_on(probe, &wait, cx);
        client.step = TransactionStep::Waiting(route, leg, wait);
        cx.set_timer(Timer::Probe, EVERY);
    }

    /// Handles a probe at a waiting transaction, whose own timestamp is `stamp`.
    pub(super) fn on_probe(
        &self,
        client: &mut Client,
        stamp: Stamp,
        (route, leg, mut wait): (LockOrder, Leg, LockWait),
        probe: Probe,
        cx: &mut Cx<impl Transactor>,
    ) -> (Rule, Progress) {
        if probe.initiator == probe.receiver {
            return (rule!(be_the_victim(client, cx)), Progress::Busy);
        }
        let leaves_it_to_the_younger = self.youngest && probe.stamp < stamp;
        if leaves_it_to_the_younger || wait.passed_on.contains(&probe.initiator) {
            return IGNORED;
        }
        wait.passed_on.push(probe.initiator);
        let rule = rule!(pass_on(probe, &wait, cx));
        client.step = TransactionStep::Waiting(route, leg, wait);
        (rule, Progress::Pending)
    }
}

/// Forwards a probe to every transaction that its receiver waits for.
fn pass_on(probe: Probe, wait: &LockWait, cx: &mut Cx<impl Transactor>) {
    for receiver in &wait.behind {
        let probe = Probe { sender: probe.receiver, receiver: *receiver, ..probe };
        cx.send(receiver.node(), Message::Probe(probe));
    }
}

/// Aborts the transaction to break a deadlock: its own probe has come back, so it is part of a cycle.
fn be_the_victim(client: &mut Client, cx: &mut Cx<impl Transactor>) {
    give_back(client, cx);
}
