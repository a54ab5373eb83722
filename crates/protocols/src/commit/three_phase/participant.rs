//! A participant: a bank. If the coordinator is silent, it becomes the backup coordinator.

use faultline_arenas::Glance;
use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item};
use faultline_arenas::commit::database::{
    AccountLock, Database, Decision, Transaction, end, let_in, on_audit,
};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::TAKES_OVER;
use faultline_arenas::commit::{SERVICE, Workload, back_off, event};
use faultline_arenas::ledger::{Account, Cents, Score};
use faultline_arenas::wording::Phrase;
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, phrase, rule};

use super::wire::{Packet, ParticipantState};
use super::{ANSWER_TIMEOUT, COORDINATOR_TIMEOUT, PeerTimeout, attempt};

#[derive(Clone, Debug)]
pub(super) struct Participant {
    pub(super) workload: Workload,
    pub(super) customer: Account,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Bank {
    account: AccountLock,
    duty: InDoubtActivity,
    /// Whether the bank knows that all banks have voted YES.
    is_pre_committed: bool,
}

/// A bank's activity while it is in doubt.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum InDoubtActivity {
    /// The bank waits for a message from this coordinator.
    Follow(NodeId),
    /// As the backup coordinator, the bank collects the states of the other banks.
    CollectStates { missing: Vec<NodeId>, waiting: Vec<NodeId>, furthest: ParticipantState },
    /// As the backup coordinator, the bank waits for the `missing` banks to acknowledge PRE-COMMIT.
    PreCommit { missing: Vec<NodeId> },
    /// The bank has restarted after a crash, and asks for the decision.
    Recover { inquiries: u8 },
}

impl AsMut<AccountLock> for Bank {
    fn as_mut(&mut self) -> &mut AccountLock {
        &mut self.account
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Participant>;

impl Actor for Participant {
    type Memory = Bank;
    type Disk = Database;
    type Timer = PeerTimeout;

    fn new_disk(&self) -> Database {
        Database::new(&self.customer)
    }

    fn boot(&self, cx: &mut Context) -> Bank {
        let account = AccountLock::recover(cx.disk());
        let mut bank =
            Bank { account, duty: InDoubtActivity::Follow(SERVICE), is_pre_committed: false };
        if let Some(txn) = bank.account.in_doubt() {
            // PRE-COMMIT is not logged, and the others may have decided since the crash. So this bank may only ask.
            self.inquire(&mut bank, txn, 0, cx);
        }
        bank
    }

    fn on_message(
        &self,
        bank: &mut Bank,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Request::Transfer(transfer)) = message.get() {
            return rule!(self.on_customer(bank, attempt(*transfer), cx));
        }
        match message.get() {
            Some(Packet::CanCommit(..)) if !bank.account.is_free() => {
                bank.account.wait_for_lock(from, message)
            }
            Some(Packet::CanCommit(txn, amount)) => {
                rule!(self.on_can_commit(bank, *txn, *amount, cx))
            }
            Some(Packet::PreCommit(txn)) => rule!(self.on_pre_commit(bank, from, *txn, cx)),
            Some(Packet::Acknowledge(txn)) => rule!(self.on_ack(bank, from, *txn, cx)),
            Some(Packet::Tell(txn, decision)) => {
                rule!(self.on_decision(bank, *txn, *decision, cx))
            }
            Some(Packet::StateRequest(txn)) => {
                rule!(self.on_state_request(bank, from, *txn, cx))
            }
            Some(Packet::State(txn, state)) => {
                rule!(self.on_state(bank, from, *txn, *state, cx))
            }
            Some(Packet::Inquire(txn)) => rule!(self.on_inquiry(bank, from, *txn, cx)),
            _ => on_audit(self, bank, from, message, cx),
        }
    }

    fn on_timer(&self, bank: &mut Bank, _: PeerTimeout, cx: &mut Context) -> Rule {
        rule!(self.on_silence(bank, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let account = node.memory.map(|bank| &bank.account);
        let badge = node.memory.and_then(|bank| match bank.duty {
            InDoubtActivity::CollectStates { .. } | InDoubtActivity::PreCommit { .. } => {
                Some(TAKES_OVER)
            }
            _ if bank.is_pre_committed => Some(Text::new("pre-committed", "已预提交")),
            _ => bank.account.badge(),
        });
        Glance { badge: badge.map(Phrase::from), ..node.disk.glance(account, &self.customer) }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, self.workload, &self.customer, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let account = node.memory.map(|bank| &bank.account);
        let mut card = node.disk.card(account, self.workload, &self.customer);
        if node.memory.is_some_and(|bank| bank.is_pre_committed) {
            card.memory.push(Item::fact(phrase!("all voted", "各方都投了"), "YES"));
        }
        card
    }
}

impl Participant {
    /// Prepares and votes YES if the bank can do its part. Otherwise aborts and votes NO.
    fn on_can_commit(&self, bank: &mut Bank, txn: Transaction, amount: Cents, cx: &mut Context) {
        // The prepared record is forced before the YES, so the bank can still commit after a crash.
        if bank.account.promise(txn, amount, true, cx) {
            let coordinator = self.workload.service_of(txn.transfer);
            self.follow(bank, coordinator, cx);
            cx.send(coordinator, Packet::Vote(txn, true));
        } else if self.outcome_or_abort(bank, txn, cx) == Some(Decision::Abort) {
            cx.happens(event::REFUSES.of([txn.transfer.into()]));
            cx.send(self.workload.service_of(txn.transfer), Packet::Vote(txn, false));
        }
    }

    /// Records that all banks have voted YES, and acknowledges PRE-COMMIT.
    fn on_pre_commit(&self, bank: &mut Bank, from: NodeId, txn: Transaction, cx: &mut Context) {
        if bank.takes_part_in(txn) {
            bank.is_pre_committed = true;
            cx.happens(event::PRE_COMMITS.of([txn.transfer.into()]));
            self.follow(bank, from, cx);
            cx.send(from, Packet::Acknowledge(txn));
        }
    }

    fn on_decision(&self, bank: &mut Bank, txn: Transaction, decision: Decision, cx: &mut Context) {
        match self.outcome_or_abort(bank, txn, cx) {
            None => {
                let waiting = bank.finish(txn, decision, cx);
                let_in(self, bank, waiting, cx);
            }
            Some(known) if known != decision => {
                cx.happens(event::CONTRADICTS.of([txn.transfer.into()]));
            }
            Some(_) => {}
        }
    }

    /// Handles a time-out: assumes that the silent node has crashed, and continues without it. A bank that is
    /// recovering from a crash only asks again.
    fn on_silence(&self, bank: &mut Bank, cx: &mut Context) {
        let Some(txn) = bank.account.in_doubt() else { return };
        match &bank.duty {
            InDoubtActivity::Follow(dead) => match self.next(*dead) {
                next if next == cx.me() => self.take_over(bank, txn, cx),
                next => self.follow(bank, next, cx),
            },
            InDoubtActivity::CollectStates { .. } => self.terminate(bank, txn, cx),
            InDoubtActivity::PreCommit { .. } => self.decide(bank, txn, Decision::Commit, cx),
            InDoubtActivity::Recover { inquiries } => self.inquire(bank, txn, *inquiries, cx),
        }
    }

    /// Becomes the backup coordinator, and asks the other banks for their states.
    fn take_over(&self, bank: &mut Bank, txn: Transaction, cx: &mut Context) {
        cx.happens(event::TAKES_OVER.of([txn.transfer.into()]));
        let missing: Vec<NodeId> = self.others(cx).collect();
        for other in &missing {
            cx.send(*other, Packet::StateRequest(txn));
        }
        bank.duty =
            InDoubtActivity::CollectStates { missing, waiting: vec![], furthest: bank.state() };
        cx.set_timer(PeerTimeout, ANSWER_TIMEOUT);
    }

    /// Reports this bank's state to a backup coordinator, and follows that coordinator if still in doubt.
    fn on_state_request(&self, bank: &mut Bank, from: NodeId, txn: Transaction, cx: &mut Context) {
        if let Some(decision) = self.outcome_or_abort(bank, txn, cx) {
            cx.send(from, Packet::State(txn, ParticipantState::Decided(decision)));
        } else if bank.takes_part_in(txn) {
            cx.send(from, Packet::State(txn, bank.state()));
            self.follow(bank, from, cx);
        }
    }

    fn on_state(
        &self,
        bank: &mut Bank,
        from: NodeId,
        txn: Transaction,
        state: ParticipantState,
        cx: &mut Context,
    ) {
        if !bank.takes_part_in(txn) {
            return;
        }
        let InDoubtActivity::CollectStates { missing, waiting, furthest } = &mut bank.duty else {
            return;
        };
        missing.retain(|other| *other != from);
        if state == ParticipantState::Uncertain {
            waiting.push(from);
        }
        *furthest = state.max(*furthest);
        if missing.is_empty() {
            self.terminate(bank, txn, cx);
        }
    }

    /// Applies the termination rules. Adopts a known decision, aborts if no bank has pre-committed, and otherwise
    /// commits once the waiting banks have pre-committed too.
    fn terminate(&self, bank: &mut Bank, txn: Transaction, cx: &mut Context) {
        let InDoubtActivity::CollectStates { waiting, furthest, .. } = &bank.duty else { return };
        match furthest {
            ParticipantState::Decided(decision) => self.decide(bank, txn, *decision, cx),
            // No bank commits while a running bank is uncertain, so none has committed. That holds only if every silent
            // node has crashed: across a partition, the other side may commit.
            ParticipantState::Uncertain => self.decide(bank, txn, Decision::Abort, cx),
            ParticipantState::PreCommitted if waiting.is_empty() => {
                self.decide(bank, txn, Decision::Commit, cx);
            }
            ParticipantState::PreCommitted => {
                // Pre-commit the uncertain banks first. Otherwise they could abort if this bank commits and crashes.
                for other in waiting {
                    cx.send(*other, Packet::PreCommit(txn));
                }
                bank.duty = InDoubtActivity::PreCommit { missing: waiting.clone() };
                bank.is_pre_committed = true;
                cx.set_timer(PeerTimeout, ANSWER_TIMEOUT);
            }
        }
    }

    fn on_ack(&self, bank: &mut Bank, from: NodeId, txn: Transaction, cx: &mut Context) {
        if !bank.takes_part_in(txn) {
            return;
        }
        let InDoubtActivity::PreCommit { missing } = &mut bank.duty else { return };
        missing.retain(|other| *other != from);
        if missing.is_empty() {
            self.decide(bank, txn, Decision::Commit, cx);
        }
    }

    /// Decides as the backup coordinator, and tells the other banks and the transfer service.
    fn decide(&self, bank: &mut Bank, txn: Transaction, decision: Decision, cx: &mut Context) {
        cx.happens(decision.event(txn.transfer));
        // Forced before anybody is told, so that this bank still knows its own decision after a crash.
        let waiting = bank.finish(txn, decision, cx);
        for other in self.others(cx).chain([self.workload.service_of(txn.transfer)]) {
            cx.send(other, Packet::Tell(txn, decision));
        }
        let_in(self, bank, waiting, cx);
    }

    /// Asks the other banks and the transfer service for the decision, after a crash.
    fn inquire(&self, bank: &mut Bank, txn: Transaction, mut inquiries: u8, cx: &mut Context) {
        for other in self.others(cx).chain([self.workload.service_of(txn.transfer)]) {
            cx.send(other, Packet::Inquire(txn));
        }
        cx.set_timer(PeerTimeout, back_off(COORDINATOR_TIMEOUT, &mut inquiries));
        bank.duty = InDoubtActivity::Recover { inquiries };
    }

    /// Sends the outcome to a node that asks after a restart, unless this bank is in doubt.
    fn on_inquiry(&self, bank: &mut Bank, from: NodeId, txn: Transaction, cx: &mut Context) {
        if let Some(decision) = self.outcome_or_abort(bank, txn, cx) {
            cx.send(from, Packet::Tell(txn, decision));
        }
    }

    /// Sends the outcome to a customer who got no answer from the transfer service, unless this bank is in doubt.
    fn on_customer(&self, bank: &mut Bank, txn: Transaction, cx: &mut Context) {
        if let Some(decision) = self.outcome_or_abort(bank, txn, cx) {
            cx.send(self.workload.gateway_of(txn.transfer), decision.answer(txn.transfer));
        }
    }

    /// Returns the outcome, or `None` if the bank is in doubt. A bank that has not voted aborts, so no node can commit.
    fn outcome_or_abort(
        &self,
        bank: &Bank,
        txn: Transaction,
        cx: &mut Context,
    ) -> Option<Decision> {
        if bank.account.in_doubt() == Some(txn) {
            return None;
        }
        let known = cx.disk().outcome_of(txn);
        known.or_else(|| {
            // Forced before any answer, so that this bank votes NO on a late CAN-COMMIT, even after a crash.
            end(txn, Decision::Abort, true, cx);
            Some(Decision::Abort)
        })
    }

    fn follow(&self, bank: &mut Bank, coordinator: NodeId, cx: &mut Context) {
        bank.duty = InDoubtActivity::Follow(coordinator);
        cx.set_timer(PeerTimeout, COORDINATOR_TIMEOUT);
    }

    /// Returns the bank that takes over from the coordinator `dead`.
    fn next(&self, dead: NodeId) -> NodeId {
        let mut banks = self.workload.banks();
        banks.clone().find(|bank| *bank > dead).or_else(|| banks.next()).unwrap_or(SERVICE)
    }

    fn others(&self, cx: &Context) -> impl Iterator<Item = NodeId> + use<> {
        let me = cx.me();
        self.workload.banks().filter(move |bank| *bank != me)
    }
}

impl Bank {
    /// Forces the decision to the log, and unlocks the account. Returns the requests that waited for the lock.
    fn finish(
        &mut self,
        txn: Transaction,
        decision: Decision,
        cx: &mut Context,
    ) -> Vec<(NodeId, Message)> {
        cx.cancel_timer(PeerTimeout);
        self.duty = InDoubtActivity::Follow(SERVICE);
        self.is_pre_committed = false;
        self.account.finish(txn, decision, true, cx)
    }

    fn state(&self) -> ParticipantState {
        if self.is_pre_committed {
            ParticipantState::PreCommitted
        } else {
            ParticipantState::Uncertain
        }
    }

    /// Tells whether the bank is in doubt about `txn`, and has not crashed since it voted.
    fn takes_part_in(&self, txn: Transaction) -> bool {
        self.account.in_doubt() == Some(txn)
            && !matches!(self.duty, InDoubtActivity::Recover { .. })
    }
}
