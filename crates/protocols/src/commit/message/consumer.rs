//! A payee's bank, which consumes the messages.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Stamp};
use faultline_arenas::commit::Workload;
use faultline_arenas::commit::event::message::DROPS_JOB;
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::{Glance, Never};
use faultline_kernel::{NodeId, Rule, phrase, rule};

use super::DATABASE;
use super::wire::{BrokerPacket, TransferRow, TransferSql};
use crate::commit::local::{Key, Ledger, LocalBank, on_audit};

#[derive(Clone, Debug)]
pub(super) struct PayeeConsumer {
    pub(super) workload: Workload,
    pub(super) bank: LocalBank,
    /// Whether the consumer first reads the transfer's row, as a job does that is given only an id.
    pub(super) looks_for_row: bool,
}

type Context<'a, 'w> = Cx<'a, 'w, PayeeConsumer>;

impl Actor for PayeeConsumer {
    type Memory = ();
    type Disk = Ledger;
    type Timer = Never;

    fn new_disk(&self) -> Ledger {
        Ledger::new(&self.bank.customer)
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match (message.get(), message.get()) {
            (Some(BrokerPacket::Deliver(id)), _) if self.looks_for_row => {
                rule!(self.look_for_row(*id, cx))
            }
            (Some(BrokerPacket::Deliver(id)), _)
            | (_, Some(TransferSql::Found(id, Some(TransferRow::Done)))) => {
                rule!(self.credit(*id, cx))
            }
            (_, Some(TransferSql::Found(id, _))) => rule!(self.drop_job(*id, cx)),
            _ => {
                let balance = cx.disk().balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], node.disk.rows(&self.bank.customer))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, &self.bank.customer, score);
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        let (cause, effect) = (phrase!("no row", "没有记录"), phrase!("job dropped", "任务被放弃"));
        (step.rule == Some("drop_job")).then(|| Remark::lasting(cause, effect, Stamp::Refused))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of([], node.disk.items(&self.bank.customer)).role(phrase!("consumer", "消费者"))
    }
}

impl PayeeConsumer {
    fn look_for_row(&self, id: PaymentId, cx: &mut Context) {
        cx.send(DATABASE, TransferSql::Select(id));
    }

    /// Credits the payee, unless the transfer's id is known. The id and the credit are stored in one write.
    fn credit(&self, id: PaymentId, cx: &mut Context) {
        let (mut ledger, key) = (cx.disk().clone(), Key { transfer: id, attempt: 0, undo: false });
        self.bank.book(&mut ledger, key, self.workload.part(id, cx.me()), cx);
        cx.save(ledger);
        self.confirm(id, cx);
    }

    /// Confirms a message without a row. Its transaction may have rolled back, or may be about to commit.
    fn drop_job(&self, id: PaymentId, cx: &mut Context) {
        cx.happens(DROPS_JOB.of([id.into()]));
        self.confirm(id, cx);
    }

    fn confirm(&self, id: PaymentId, cx: &mut Context) {
        cx.send(self.workload.first_other(), BrokerPacket::Consumed(id));
    }
}
