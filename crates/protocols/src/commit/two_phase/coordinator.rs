//! The coordinator: the transfer service.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{COLLECTING, COLLECTS_VOTES, LOG, UNANSWERED, banks_late};
use faultline_arenas::commit::{back_off, items};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, rule};

use super::wire::Packet;
use super::{Presume, VOTE_TIMEOUT, Variant};

#[derive(Clone, Copy, Debug)]
pub(super) struct Coordinator {
    pub(super) variant: Variant,
}

/// The transaction that the coordinator is running.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ActiveTransaction {
    txn: Transaction,
    phase: Phase,
    /// The banks that have not voted, or not acknowledged.
    missing: Vec<NodeId>,
    reminders: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Preparing,
    Telling(Decision),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct DecisionLog {
    epoch: u8,
    records: Vec<DecisionRecord>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum DecisionRecord {
    /// The coordinator is collecting votes. Only presumed commit logs this record.
    Collecting(Transaction),
    Decided(Transaction, Decision),
    /// All banks have acknowledged the decision.
    End(Transaction),
}

/// The timer that fires when votes or acknowledgements are late.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct SubordinateTimeout;

type Context<'a, 'w> = Cx<'a, 'w, Coordinator>;

impl Dated for DecisionLog {}

impl Timed for SubordinateTimeout {
    fn words(&self) -> TimerWords {
        banks_late()
    }
}

impl Actor for Coordinator {
    type Memory = Option<ActiveTransaction>;
    type Disk = DecisionLog;
    type Timer = SubordinateTimeout;

    fn new_disk(&self) -> DecisionLog {
        DecisionLog::default()
    }

    fn boot(&self, cx: &mut Context) -> Option<ActiveTransaction> {
        // A new epoch gives new transaction ids, so a vote from before the crash cannot count for a new attempt.
        cx.write(|log| log.epoch = log.epoch.wrapping_add(1));
        cx.sync();
        self.recover(cx)
    }

    fn on_message(
        &self,
        running: &mut Option<ActiveTransaction>,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Request::Transfer(transfer)) = message.get() {
            return rule!(self.on_transfer(running, *transfer, cx));
        }
        match message.get() {
            Some(Packet::Vote(txn, true)) => rule!(self.on_yes_vote(running, from, *txn, cx)),
            Some(Packet::Vote(txn, false)) => rule!(self.on_no_vote(running, from, *txn, cx)),
            Some(Packet::Acknowledge(txn)) => rule!(self.on_ack(running, from, *txn, cx)),
            Some(Packet::Inquire(txn)) => rule!(self.on_inquiry(running, from, *txn, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(
        &self,
        running: &mut Option<ActiveTransaction>,
        _: SubordinateTimeout,
        cx: &mut Context,
    ) -> Rule {
        match running {
            Some(ActiveTransaction { txn, phase: Phase::Preparing, .. }) => {
                let txn = *txn;
                // A vote is late. Aborting is safe, because no bank commits before the coordinator has decided.
                rule!(self.decide(running, txn, Decision::Abort, None, cx))
            }
            _ => rule!(self.remind(running, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let running = node.memory.and_then(Option::as_ref);
        let badge = running.map(|running| match running.phase {
            Phase::Preparing => COLLECTS_VOTES,
            Phase::Telling(Decision::Commit) => Text::new("commits", "提交中"),
            Phase::Telling(Decision::Abort) => Text::new("aborts", "回滚中"),
        });
        let memory = running.into_iter().flat_map(|running| {
            let transaction = Row::new(Text::new("transaction", "事务"), running.txn);
            [transaction, Row::new(UNANSWERED, running.missing.len())]
        });
        let record = |(n, record): (usize, &DecisionRecord)| {
            let content = match record {
                DecisionRecord::Collecting(txn) => COLLECTING.with([txn.into()]),
                DecisionRecord::Decided(txn, decision) => decision.logged(*txn),
                DecisionRecord::End(txn) => {
                    Text::new("all acknowledged {}", "全部确认 {}").with([txn.into()])
                }
            };
            Row::nth(LOG, n, content)
        };
        Glance::of(memory, (1..).zip(&node.disk.records).map(record)).busy_with(badge)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let tally = |label, missing| items::answers(label, self.variant.workload, missing);
        let running = node.memory.and_then(Option::as_ref);
        let memory =
            running.map_or_else(Vec::new, |ActiveTransaction { phase, missing, .. }| match phase {
                Phase::Preparing => vec![items::phase(1, "PREPARE"), tally(items::VOTES, missing)],
                Phase::Telling(decision) => {
                    vec![items::phase(2, decision), tally(items::ACKS, missing)]
                }
            });
        let record = node.disk.records.iter().rev().find_map(|record| match record {
            DecisionRecord::Collecting(txn) => Some(items::under_way(txn.transfer)),
            DecisionRecord::Decided(txn, decision) => Some(decision.slip(txn.transfer)),
            DecisionRecord::End(_) => None,
        });
        Card::of(memory, record).role(items::COORDINATOR)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

impl Coordinator {
    /// Starts a transaction for the transfer, unless one is running. If it is already decided, repeats the answer.
    fn on_transfer(
        &self,
        running: &mut Option<ActiveTransaction>,
        transfer: PaymentId,
        cx: &mut Context,
    ) {
        if let Some(decision) = cx.disk().decision_on(transfer) {
            self.answer(transfer, decision, cx);
        } else if running.is_none() {
            self.prepare(running, transfer, cx);
        }
    }

    fn answer(&self, transfer: PaymentId, decision: Decision, cx: &mut Context) {
        cx.send(self.variant.workload.gateway_of(transfer), decision.answer(transfer));
    }

    /// Starts the first phase: asks every bank for its vote.
    fn prepare(
        &self,
        running: &mut Option<ActiveTransaction>,
        transfer: PaymentId,
        cx: &mut Context,
    ) {
        let txn = Transaction { transfer, epoch: cx.disk().epoch };
        let workload = self.variant.workload;
        if self.variant.presume == Presume::Commit {
            // Forced before PREPARE: after a crash, an undecided transaction would otherwise be presumed committed.
            log(DecisionRecord::Collecting(txn), true, cx);
        }
        for bank in workload.banks() {
            cx.send(bank, Packet::Prepare(txn, workload.part(transfer, bank)));
        }
        let missing = workload.banks().collect();
        *running = Some(ActiveTransaction { txn, phase: Phase::Preparing, missing, reminders: 0 });
        cx.set_timer(SubordinateTimeout, VOTE_TIMEOUT);
    }

    fn on_yes_vote(
        &self,
        running: &mut Option<ActiveTransaction>,
        from: NodeId,
        txn: Transaction,
        cx: &mut Context,
    ) {
        let Some(it) = running.as_mut().filter(|it| it.txn == txn && it.phase == Phase::Preparing)
        else {
            return;
        };
        it.missing.retain(|bank| *bank != from);
        if it.missing.is_empty() {
            // Committing is safe, because every bank has voted YES and so may not abort by itself.
            self.decide(running, txn, Decision::Commit, None, cx);
        }
    }

    fn on_no_vote(
        &self,
        running: &mut Option<ActiveTransaction>,
        from: NodeId,
        txn: Transaction,
        cx: &mut Context,
    ) {
        if running.as_ref().is_some_and(|it| it.txn == txn && it.phase == Phase::Preparing) {
            self.decide(running, txn, Decision::Abort, Some(from), cx);
        }
    }

    /// Starts the second phase: logs the decision and announces it. The decision is final once it is on disk.
    fn decide(
        &self,
        running: &mut Option<ActiveTransaction>,
        txn: Transaction,
        decision: Decision,
        refuser: Option<NodeId>,
        cx: &mut Context,
    ) {
        let Variant { presume, forces_decision, forces_refusal, .. } = self.variant;
        // Mistake: with `refusal-log: lazy` and presumed abort, a crash can forget that the customer was declined. The
        // customer's retry can then move the money.
        let forced = decision == Decision::Commit || presume != Presume::Abort || forces_refusal;
        // The decision is forced before anybody hears it, so that recovery cannot decide differently.
        // Mistake: with `decision-log: lazy`, a crash can lose a commit that one bank has already applied.
        log(DecisionRecord::Decided(txn, decision), forced && forces_decision, cx);
        cx.happens(decision.event(txn.transfer));
        self.answer(txn.transfer, decision, cx);
        *running = self.tell(txn, decision, refuser, cx);
    }

    /// Sends the decision to every bank except `refuser`, which voted NO and has already aborted. Returns the state to
    /// keep until all have acknowledged, or `None` if this decision needs no acknowledgement.
    fn tell(
        &self,
        txn: Transaction,
        decision: Decision,
        refuser: Option<NodeId>,
        cx: &mut Context,
    ) -> Option<ActiveTransaction> {
        let banks = self.variant.workload.banks().filter(|bank| Some(*bank) != refuser);
        for bank in banks.clone() {
            cx.send(bank, Packet::Tell(txn, decision));
        }
        if !self.variant.is_acknowledged(decision) {
            cx.cancel_timer(SubordinateTimeout);
            return None;
        }
        cx.set_timer(SubordinateTimeout, VOTE_TIMEOUT);
        let missing = banks.collect();
        Some(ActiveTransaction { txn, phase: Phase::Telling(decision), missing, reminders: 0 })
    }

    fn on_ack(
        &self,
        running: &mut Option<ActiveTransaction>,
        from: NodeId,
        txn: Transaction,
        cx: &mut Context,
    ) {
        let Some(it) = running.as_mut().filter(|it| it.txn == txn && it.phase != Phase::Preparing)
        else {
            return;
        };
        it.missing.retain(|bank| *bank != from);
        if it.missing.is_empty() {
            *running = None;
            cx.cancel_timer(SubordinateTimeout);
            // Not forced: if a crash loses this record, recovery only sends the decision again.
            log(DecisionRecord::End(txn), false, cx);
        }
    }

    /// Resends the decision to the banks that have not acknowledged it.
    fn remind(&self, running: &mut Option<ActiveTransaction>, cx: &mut Context) {
        let Some(ActiveTransaction { txn, phase: Phase::Telling(decision), missing, reminders }) =
            running
        else {
            return;
        };
        for bank in missing {
            cx.send(*bank, Packet::Tell(*txn, *decision));
        }
        cx.set_timer(SubordinateTimeout, back_off(VOTE_TIMEOUT, reminders));
    }

    /// Answers a bank in doubt. For a transaction that is not in memory, answers with the presumed outcome.
    fn on_inquiry(
        &self,
        running: &mut Option<ActiveTransaction>,
        from: NodeId,
        txn: Transaction,
        cx: &mut Context,
    ) {
        let decision = match running {
            Some(it) if it.txn == txn => match it.phase {
                // The outcome is still open, so the presumption must not answer for it.
                Phase::Preparing => return,
                Phase::Telling(decision) => decision,
            },
            // Presuming is safe, because any other decision stays in memory until every bank has acknowledged it.
            _ if self.variant.presume == Presume::Commit => Decision::Commit,
            _ => Decision::Abort,
        };
        cx.send(from, Packet::Tell(txn, decision));
    }

    /// Finishes the last logged transaction after a crash. Aborts it if the log has no decision.
    fn recover(&self, cx: &mut Context) -> Option<ActiveTransaction> {
        let records = &cx.disk().records;
        match *records.last()? {
            DecisionRecord::Collecting(txn) => {
                log(DecisionRecord::Decided(txn, Decision::Abort), true, cx);
                self.tell(txn, Decision::Abort, None, cx)
            }
            DecisionRecord::Decided(txn, decision) if self.variant.is_acknowledged(decision) => {
                self.tell(txn, decision, None, cx)
            }
            _ => None,
        }
    }
}

impl DecisionLog {
    fn decision_on(&self, transfer: PaymentId) -> Option<Decision> {
        self.records.iter().find_map(|record| match record {
            DecisionRecord::Decided(txn, decision) if txn.transfer == transfer => Some(*decision),
            _ => None,
        })
    }
}

fn log(record: DecisionRecord, forced: bool, cx: &mut Context) {
    cx.write(|log| log.records.push(record));
    if forced {
        cx.sync();
    }
}
