//! The coordinator: the transfer service.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{COLLECTING, COLLECTS_VOTES, LOG, UNANSWERED};
use faultline_arenas::commit::{Workload, event, items};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, rule};

use super::wire::Packet;
use super::{ANSWER_TIMEOUT, PeerTimeout, attempt};

#[derive(Clone, Copy, Debug)]
pub(super) struct Coordinator {
    pub(super) workload: Workload,
}

/// The coordinator's current phase, with the banks that have not answered in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    #[default]
    Idle,
    Voting(Vec<NodeId>),
    PreCommitting(Vec<NodeId>),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum LoggedState {
    #[default]
    Empty,
    Begun(Transaction),
    Decided(Transaction, Decision),
}

type Context<'a, 'w> = Cx<'a, 'w, Coordinator>;

impl Dated for LoggedState {}

impl Actor for Coordinator {
    type Memory = Phase;
    type Disk = LoggedState;
    type Timer = PeerTimeout;

    fn new_disk(&self) -> LoggedState {
        LoggedState::default()
    }

    /// Asks the banks for the outcome of an unfinished transaction, which they may have decided in the meantime.
    fn boot(&self, cx: &mut Context) -> Phase {
        // Unlike in two-phase commit, aborting here is unsafe: the banks may have committed without the coordinator.
        if let LoggedState::Begun(txn) = *cx.disk() {
            self.send_all(Packet::Inquire(txn), cx);
        }
        Phase::Idle
    }

    fn on_message(
        &self,
        phase: &mut Phase,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Request::Transfer(transfer)) = message.get() {
            return rule!(self.on_transfer(phase, *transfer, cx));
        }
        match message.get() {
            Some(Packet::Vote(txn, true)) => rule!(self.on_yes_vote(phase, from, *txn, cx)),
            Some(Packet::Vote(txn, false)) => rule!(self.on_no_vote(phase, *txn, cx)),
            Some(Packet::Acknowledge(txn)) => rule!(self.on_ack(phase, from, *txn, cx)),
            Some(Packet::Tell(txn, decision)) => {
                rule!(self.on_decision(phase, *txn, *decision, cx))
            }
            Some(Packet::Inquire(_)) => rule!(self.on_inquiry(from, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, phase: &mut Phase, _: PeerTimeout, cx: &mut Context) -> Rule {
        rule!(self.on_silence(phase, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let (badge, missing) = match node.memory {
            None | Some(Phase::Idle) => (None, None),
            Some(Phase::Voting(missing)) => (Some(COLLECTS_VOTES), Some(missing)),
            Some(Phase::PreCommitting(missing)) => {
                (Some(Text::new("pre-commits", "预提交中")), Some(missing))
            }
        };
        let record = match node.disk {
            LoggedState::Empty => None,
            LoggedState::Begun(txn) => Some(COLLECTING.with([txn.into()])),
            LoggedState::Decided(txn, decision) => Some(decision.logged(*txn)),
        };
        let missing = missing.map(|it| Row::new(UNANSWERED, it.len()));
        Glance::of(missing, record.map(|record| Row::nth(LOG, 1, record))).busy_with(badge)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let tally = |label, missing| items::answers(label, self.workload, missing);
        let memory = match node.memory {
            None | Some(Phase::Idle) => vec![],
            Some(Phase::Voting(missing)) => {
                vec![items::phase(1, "CAN-COMMIT"), tally(items::VOTES, missing)]
            }
            Some(Phase::PreCommitting(missing)) => {
                vec![items::phase(2, "PRE-COMMIT"), tally(items::ACKS, missing)]
            }
        };
        let record = match node.disk {
            LoggedState::Empty => None,
            LoggedState::Begun(txn) => Some(items::under_way(txn.transfer)),
            LoggedState::Decided(txn, decision) => Some(decision.slip(txn.transfer)),
        };
        Card::of(memory, record).role(items::COORDINATOR)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

impl Coordinator {
    /// Starts the first phase: asks every bank for its vote. If the transfer is already decided, repeats the answer.
    fn on_transfer(&self, phase: &mut Phase, transfer: PaymentId, cx: &mut Context) {
        match *cx.disk() {
            LoggedState::Decided(_, decision) => self.answer(transfer, decision, cx),
            LoggedState::Begun(_) => {}
            LoggedState::Empty => {
                let txn = attempt(transfer);
                // Forced before CAN-COMMIT, so that after a crash the coordinator asks instead of starting over.
                log(LoggedState::Begun(txn), cx);
                for bank in self.workload.banks() {
                    cx.send(bank, Packet::CanCommit(txn, self.workload.part(transfer, bank)));
                }
                *phase = Phase::Voting(self.workload.banks().collect());
                cx.set_timer(PeerTimeout, ANSWER_TIMEOUT);
            }
        }
    }

    /// Counts a YES vote. Once all banks have voted YES, starts the second phase by sending PRE-COMMIT.
    fn on_yes_vote(&self, phase: &mut Phase, from: NodeId, txn: Transaction, cx: &mut Context) {
        let Phase::Voting(missing) = phase else { return };
        missing.retain(|bank| *bank != from);
        if missing.is_empty() {
            // No commit yet: if one bank committed while another is uncertain, a backup coordinator could abort.
            self.send_all(Packet::PreCommit(txn), cx);
            *phase = Phase::PreCommitting(self.workload.banks().collect());
            cx.set_timer(PeerTimeout, ANSWER_TIMEOUT);
        }
    }

    fn on_no_vote(&self, phase: &mut Phase, txn: Transaction, cx: &mut Context) {
        if matches!(phase, Phase::Voting(_)) {
            self.decide(phase, txn, Decision::Abort, cx);
        }
    }

    /// Counts an acknowledgement of PRE-COMMIT. Once all banks have acknowledged, commits, which is the third phase.
    fn on_ack(&self, phase: &mut Phase, from: NodeId, txn: Transaction, cx: &mut Context) {
        let Phase::PreCommitting(missing) = phase else { return };
        missing.retain(|bank| *bank != from);
        if missing.is_empty() {
            self.decide(phase, txn, Decision::Commit, cx);
        }
    }

    /// Handles a time-out: commits if all banks have voted YES, and otherwise aborts. A silent bank is assumed to have
    /// crashed. If it has voted YES, it will ask for the decision when it restarts.
    fn on_silence(&self, phase: &mut Phase, cx: &mut Context) {
        let LoggedState::Begun(txn) = *cx.disk() else { return };
        let has_all_votes = matches!(phase, Phase::PreCommitting(_));
        // Committing is safe only if the silent bank has crashed. If it is only cut off, it may take over and abort.
        let decision = if has_all_votes { Decision::Commit } else { Decision::Abort };
        self.decide(phase, txn, decision, cx);
    }

    fn decide(&self, phase: &mut Phase, txn: Transaction, decision: Decision, cx: &mut Context) {
        cx.happens(decision.event(txn.transfer));
        // `end` forces the decision to the log before the customer or any bank hears it.
        self.end(phase, txn, decision, cx);
        self.send_all(Packet::Tell(txn, decision), cx);
    }

    /// Adopts the decision that a bank reports, or records that it contradicts the coordinator's own decision.
    fn on_decision(
        &self,
        phase: &mut Phase,
        txn: Transaction,
        decision: Decision,
        cx: &mut Context,
    ) {
        match *cx.disk() {
            LoggedState::Decided(_, known) if known != decision => {
                cx.happens(event::CONTRADICTS.of([txn.transfer.into()]));
            }
            LoggedState::Decided(..) => {}
            _ => self.end(phase, txn, decision, cx),
        }
    }

    fn end(&self, phase: &mut Phase, txn: Transaction, decision: Decision, cx: &mut Context) {
        *phase = Phase::Idle;
        cx.cancel_timer(PeerTimeout);
        log(LoggedState::Decided(txn, decision), cx);
        self.answer(txn.transfer, decision, cx);
    }

    fn answer(&self, transfer: PaymentId, decision: Decision, cx: &mut Context) {
        cx.send(self.workload.gateway_of(transfer), decision.answer(transfer));
    }

    /// Sends the decision, if there is one, to a bank that asks after a restart.
    fn on_inquiry(&self, from: NodeId, cx: &mut Context) {
        if let LoggedState::Decided(txn, decision) = *cx.disk() {
            cx.send(from, Packet::Tell(txn, decision));
        }
    }

    fn send_all(&self, packet: Packet, cx: &mut Context) {
        for bank in self.workload.banks() {
            cx.send(bank, packet);
        }
    }
}

fn log(record: LoggedState, cx: &mut Context) {
    cx.write(|log| *log = record);
    cx.sync();
}
