//! The transaction manager: the transfer service.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine, Stamp};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{UNANSWERED, banks_late};
use faultline_arenas::commit::{Workload, back_off, event, items};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, Undated, rule};

use super::Packet;

/// How long the manager waits at first for the answers to Confirm or Cancel.
const TIMEOUT: Span = Span::s(3);

#[derive(Clone, Copy, Debug)]
pub(super) struct TccManager {
    pub(super) workload: Workload,
    pub(super) transfer: PaymentId,
    pub(super) try_timeout: Span,
}

/// The transfer's phase. The manager stores it on disk before acting on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Trying,
    Confirming,
    Confirmed,
    Cancelling,
    Cancelled,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Calls {
    /// The banks that have not answered in this phase.
    missing: Vec<NodeId>,
    retries: u8,
}

/// The timer that fires when a bank has not answered in time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct PhaseTimeout;

type Context<'a, 'w> = Cx<'a, 'w, TccManager>;

impl Undated for Phase {}

impl Phase {
    fn what(self) -> Text {
        match self {
            Phase::Trying => Text::new("trying", "Try 阶段"),
            Phase::Confirming => Text::new("confirming", "Confirm 阶段"),
            Phase::Confirmed => Text::new("confirmed", "已 Confirm"),
            Phase::Cancelling => Text::new("cancelling", "Cancel 阶段"),
            Phase::Cancelled => Text::new("cancelled", "已 Cancel"),
        }
    }
}

impl Timed for PhaseTimeout {
    fn words(&self) -> TimerWords {
        banks_late()
    }
}

impl Actor for TccManager {
    type Memory = Calls;
    type Disk = Option<Phase>;
    type Timer = PhaseTimeout;

    fn new_disk(&self) -> Option<Phase> {
        None
    }

    /// Resumes from the log. Cancels a transfer in the Try phase, because the crash has lost the banks' answers.
    fn boot(&self, cx: &mut Context) -> Calls {
        let mut calls = Calls::default();
        match cx.disk() {
            Some(Phase::Trying) => self.decide(&mut calls, Phase::Cancelling, cx),
            Some(Phase::Confirming | Phase::Cancelling) => self.call_all(&mut calls, cx),
            _ => {}
        }
        calls
    }

    fn on_message(
        &self,
        calls: &mut Calls,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if message.get::<Request>().is_some() {
            return rule!(self.on_transfer(calls, cx));
        }
        match (message.get(), cx.disk()) {
            (Some(Packet::Tried(_, true)), Some(Phase::Trying)) => {
                rule!(self.on_tried(calls, from, cx))
            }
            (Some(Packet::Tried(_, false)), Some(Phase::Trying)) => {
                rule!(self.decide(calls, Phase::Cancelling, cx))
            }
            (Some(Packet::Confirmed(_)), Some(Phase::Confirming)) => {
                rule!(self.on_ended(calls, from, Phase::Confirmed, cx))
            }
            (Some(Packet::Cancelled(_)), Some(Phase::Cancelling)) => {
                rule!(self.on_ended(calls, from, Phase::Cancelled, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, calls: &mut Calls, _: PhaseTimeout, cx: &mut Context) -> Rule {
        match cx.disk() {
            Some(Phase::Trying) => rule!(self.decide(calls, Phase::Cancelling, cx)),
            _ => rule!(self.retry(calls, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let missing = node.memory.map_or(0, |calls| calls.missing.len());
        let busy = missing > 0;
        let phase = node.disk.map(Phase::what);
        let transaction = phase.map(|phase| Row::new(Text::new("transaction", "事务"), phase));
        Glance::of(busy.then(|| Row::new(UNANSWERED, missing)), transaction).busy_with(if busy {
            phase
        } else {
            None
        })
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let (label, stamp) = match node.disk {
            Some(Phase::Confirming | Phase::Confirmed) => (items::ACKS, Stamp::Done),
            Some(Phase::Cancelling | Phase::Cancelled) => (items::ACKS, Stamp::Refused),
            Some(Phase::Trying) | None => (Text::new("holds", "冻结"), Stamp::Open),
        };
        let calls = node.memory.filter(|calls| !calls.missing.is_empty());
        let answers = calls.map(|calls| items::answers(label, self.workload, &calls.missing));
        let record = node.disk.map(|phase| items::transfer(self.transfer, phase.what(), stamp));
        Card::of(answers, record).role(items::COORDINATOR)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

impl TccManager {
    /// Starts the Try phase for a new transfer. If the transfer is already decided, repeats the answer.
    fn on_transfer(&self, calls: &mut Calls, cx: &mut Context) {
        if cx.disk().is_some() {
            return self.answer(cx);
        }
        log(Phase::Trying, cx);
        self.call_all(calls, cx);
    }

    fn on_tried(&self, calls: &mut Calls, from: NodeId, cx: &mut Context) {
        calls.missing.retain(|bank| *bank != from);
        if calls.missing.is_empty() {
            self.decide(calls, Phase::Confirming, cx);
        }
    }

    /// Confirms if every Try has succeeded. Cancels if a bank has refused, or is late.
    fn decide(&self, calls: &mut Calls, phase: Phase, cx: &mut Context) {
        log(phase, cx);
        let verb = if phase == Phase::Confirming { &event::COMMITS } else { &event::ABORTS };
        cx.happens(verb.of([self.transfer.into()]));
        self.answer(cx);
        self.call_all(calls, cx);
    }

    /// Records a bank's reply to Confirm or Cancel. After the last reply, logs that the transfer has ended.
    fn on_ended(&self, calls: &mut Calls, from: NodeId, end: Phase, cx: &mut Context) {
        calls.missing.retain(|bank| *bank != from);
        if calls.missing.is_empty() {
            cx.cancel_timer(PhaseTimeout);
            log(end, cx);
        }
    }

    fn retry(&self, calls: &mut Calls, cx: &mut Context) {
        self.call(calls, cx);
    }

    fn call_all(&self, calls: &mut Calls, cx: &mut Context) {
        *calls = Calls { missing: self.workload.banks().collect(), retries: 0 };
        self.call(calls, cx);
    }

    /// Answers the customer if the transfer is decided.
    fn answer(&self, cx: &mut Context) {
        let answer = match cx.disk() {
            None | Some(Phase::Trying) => return,
            Some(Phase::Confirming | Phase::Confirmed) => Request::Done(self.transfer),
            Some(Phase::Cancelling | Phase::Cancelled) => Request::Declined(self.transfer),
        };
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }

    /// Sends the current phase's request to the banks that have not answered.
    fn call(&self, calls: &mut Calls, cx: &mut Context) {
        let phase = *cx.disk();
        for bank in &calls.missing {
            let part = self.workload.part(self.transfer, *bank);
            cx.send(
                *bank,
                match phase {
                    Some(Phase::Trying) => Packet::Try(self.transfer, part),
                    Some(Phase::Confirming) => Packet::Confirm(self.transfer, part),
                    _ => Packet::Cancel(self.transfer),
                },
            );
        }
        let timeout = if phase == Some(Phase::Trying) { self.try_timeout } else { TIMEOUT };
        cx.set_timer(PhaseTimeout, back_off(timeout, &mut calls.retries));
    }
}

fn log(phase: Phase, cx: &mut Context) {
    cx.save(Some(phase));
}
