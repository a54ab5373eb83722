//! The person on call, who repairs a failed saga: they get a new account from the customer, and enter it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine, Slip, Stamp};
use faultline_arenas::commit::Workload;
use faultline_arenas::commit::event::saga as event;
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_arenas::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, says};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, Undated, phrase, rule};

/// The time that the operator needs to reach the customer. A real one needs hours, but a search tries its faults
/// only in the first seconds, and must cover the repair.
const REPAIR_TIME: Span = Span::s(5);
const TICKET: Text = Text::new("ticket {}", "工单 #{}");

#[derive(Clone, Copy, Debug)]
pub(super) struct Operator {
    pub(super) workload: Workload,
}

/// A message between an orchestrator and the operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Escalation {
    /// The alert for a failed saga, with what it owes.
    Alert(PaymentId, Cents),
    /// The order to pay the refund into the customer's new account.
    Repair(PaymentId),
}

/// The record of an alert. An account closes after its first debit, so a run has at most one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Ticket {
    transfer: PaymentId,
    is_repaired: bool,
}

/// The timer that fires when the customer has answered the operator.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct RepairTimer;

type Context<'a, 'w> = Cx<'a, 'w, Operator>;

impl Dated for Escalation {}
impl Undated for Ticket {}

impl Worded for Escalation {
    fn words(&self) -> MessageWords {
        match self {
            Escalation::Alert(id, owed) => says!(
                "ALERT saga={id} owes={owed}",
                "tells {} that the saga has failed",
                "向 {} 告警：Saga 失败"
            ),
            Escalation::Repair(id) => says!(
                "POST /sagas/{id}/repair",
                "tells {} to refund to the new account",
                "让 {} 把钱退到新账户"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Escalation::Alert(..) => phrase!("alert", "告警"),
            Escalation::Repair(_) => phrase!("new account", "新账户"),
        }
    }
}

impl Timed for RepairTimer {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "repair",
            Text::new("asks Alice", "联系 Alice"),
            Text::new("{it} has reached Alice", "{it}联系上了 Alice"),
        )
    }
}

impl Actor for Operator {
    type Memory = ();
    type Disk = Option<Ticket>;
    type Timer = RepairTimer;

    fn new_disk(&self) -> Option<Ticket> {
        None
    }

    /// Takes an open ticket up again.
    fn boot(&self, cx: &mut Context) {
        if cx.disk().is_some_and(|ticket| !ticket.is_repaired) {
            cx.set_timer(RepairTimer, REPAIR_TIME);
        }
    }

    fn on_message(&self, (): &mut (), _: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(&Escalation::Alert(transfer, _)) => rule!(self.on_page(transfer, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, (): &mut (), _: RepairTimer, cx: &mut Context) -> Rule {
        rule!(self.repair(cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], node.disk.map(|ticket| Row::nth(TICKET, ticket.transfer, ticket.status().0)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let slip = |ticket: Ticket| {
            let (status, stamp) = ticket.status();
            Slip::new(TICKET.with([ticket.transfer.into()]), status, stamp).into()
        };
        Card::of([], node.disk.map(slip)).role(phrase!("on call", "值班人员"))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl Operator {
    /// Opens a ticket for the first alert. An alert after the repair means that the repair was lost, so repeats it.
    fn on_page(&self, transfer: PaymentId, cx: &mut Context) {
        match *cx.disk() {
            None => {
                cx.save(Some(Ticket { transfer, is_repaired: false }));
                cx.happens(event::OPENS_TICKET.of([transfer.into()]));
                cx.set_timer(RepairTimer, REPAIR_TIME);
            }
            Some(Ticket { is_repaired: true, .. }) => self.repair(cx),
            Some(_) => {}
        }
    }

    /// Gives the orchestrator the customer's new account. The operator moves no money by hand.
    fn repair(&self, cx: &mut Context) {
        let Some(Ticket { transfer, .. }) = *cx.disk() else { return };
        cx.save(Some(Ticket { transfer, is_repaired: true }));
        cx.happens(event::REPAIRS.of([transfer.into()]));
        cx.send(self.workload.service_of(transfer), Escalation::Repair(transfer));
    }
}

impl Ticket {
    fn status(self) -> (Text, Stamp) {
        match self.is_repaired {
            true => (Text::new("repaired", "已处理"), Stamp::Done),
            false => (Text::new("open", "处理中"), Stamp::Open),
        }
    }
}
