//! The choreographed saga: banks pass the transfer on through events, and no node coordinates them.
//!
//! A bank stores an event in the same write as the step that the event reports: a *transactional outbox*. It keeps
//! publishing the event until the subscriber acknowledges it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine, Stamp};
use faultline_arenas::commit::call::spending;
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::PUBLISHES;
use faultline_arenas::commit::{AMOUNT, Workload, back_off, items};
use faultline_arenas::ledger::{Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, says};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::words::{IN_OUTBOX, SAGA, TO_PUBLISH};
use crate::commit::local::{Key, Ledger, LocalBank, on_audit};

/// How long a bank's transaction takes to commit, before its event can be published.
const COMMIT: Span = Span::ms(1);

/// The time that a bank waits for an acknowledgement before its first retry.
const ACK_TIMEOUT: Span = Span::s(2);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum SagaEvent {
    /// A customer has requested the transfer. This event needs no acknowledgement, because the customer retries.
    Requested,
    /// A bank has done its step, so the next bank must do its own.
    Booked,
    /// A bank has refused or undone its step, so the previous bank must undo its own.
    Cancelled,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Packet {
    Publish(PaymentId, SagaEvent),
    Acknowledge(PaymentId, SagaEvent),
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Publish(transfer, SagaEvent::Requested) => says!(
                "EVENT requested transfer={transfer}",
                "tells {} that the transfer is wanted",
                "告诉 {}：有一笔转账请求"
            ),
            Packet::Publish(transfer, SagaEvent::Booked) => says!(
                "EVENT booked transfer={transfer}",
                "tells {} that it has booked",
                "告诉 {}：已记账"
            ),
            Packet::Publish(transfer, SagaEvent::Cancelled) => says!(
                "EVENT cancelled transfer={transfer}",
                "tells {} that the transfer is cancelled",
                "告诉 {}：转账已取消"
            ),
            Packet::Acknowledge(transfer, event) => {
                let event = event.what().en;
                says!(
                    "ACK {event} transfer={transfer}",
                    "confirms the event to {}",
                    "向 {} 确认收到事件"
                )
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Publish(_, event) => event.what().into(),
            Packet::Acknowledge(..) => phrase!("got it", "收到"),
        }
    }
}

impl SagaEvent {
    fn what(self) -> Text {
        match self {
            SagaEvent::Requested => Text::new("requested", "已请求"),
            SagaEvent::Booked => Text::new("booked", "已记账"),
            SagaEvent::Cancelled => Text::new("cancelled", "已取消"),
        }
    }
}

/// The transfer service, which starts the saga and receives its final event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Service {
    pub(super) workload: Workload,
    pub(super) transfer: PaymentId,
    /// The bank with the first step.
    pub(super) first: NodeId,
}

/// The saga's final event, once the service has received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct End(Option<SagaEvent>);

impl Dated for End {}

impl Actor for Service {
    type Memory = ();
    type Disk = End;
    type Timer = Never;

    fn new_disk(&self) -> End {
        End(None)
    }

    fn boot(&self, _: &mut Cx<Self>) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Cx<Self>) -> Rule {
        match (message.get::<Request>(), message.get::<Packet>()) {
            (Some(Request::Transfer(_)), _) => rule!(self.on_transfer(cx)),
            (_, Some(Packet::Publish(_, event))) => rule!(self.on_end(*event, from, cx)),
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let end = node.disk.0.map(|event| Row::new(SAGA, event.what()));
        Glance::of([], end)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let end = node.disk.0.map(|event| {
            let stamp = if event == SagaEvent::Booked { Stamp::Done } else { Stamp::Refused };
            items::transfer(self.transfer, event.what(), stamp)
        });
        Card::of([], end)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Worker)
    }
}

impl Service {
    fn on_transfer(&self, cx: &mut Cx<Self>) {
        match cx.disk().0 {
            Some(event) => self.answer(event, cx),
            None => cx.send(self.first, Packet::Publish(self.transfer, SagaEvent::Requested)),
        }
    }

    fn on_end(&self, event: SagaEvent, from: NodeId, cx: &mut Cx<Self>) {
        // Forced before the acknowledgement, after which the bank stops publishing the event.
        cx.write(|end| end.0 = Some(event));
        cx.sync();
        cx.send(from, Packet::Acknowledge(self.transfer, event));
        self.answer(event, cx);
    }

    fn answer(&self, event: SagaEvent, cx: &mut Cx<Self>) {
        let answer = match event {
            SagaEvent::Booked => Request::Done(self.transfer),
            _ => Request::Declined(self.transfer),
        };
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }
}

#[derive(Clone, Debug)]
pub(super) struct Bank {
    pub(super) local: LocalBank,
    pub(super) workload: Workload,
    /// The banks in the order of the steps.
    pub(super) steps: Vec<NodeId>,
    pub(super) has_outbox: bool,
}

/// The events that are not acknowledged yet, by transfer.
type PendingEvents = LiteMap<PaymentId, SagaEvent>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Database {
    ledger: Ledger,
    outbox: PendingEvents,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Publisher {
    events: PendingEvents,
    tries: u8,
}

/// The timer for publishing events, for the first time or as a retry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Publish;

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Dated for Database {}

impl Timed for Publish {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "publish",
            Text::new("publishes", "发送事件"),
            Text::new("{it} has an event to publish", "{it}有事件待发送"),
        )
    }
}

impl Actor for Bank {
    type Memory = Publisher;
    type Disk = Database;
    type Timer = Publish;

    fn new_disk(&self) -> Database {
        Database { ledger: Ledger::new(&self.local.customer), outbox: PendingEvents::new() }
    }

    fn boot(&self, cx: &mut Context) -> Publisher {
        let mut publisher = Publisher { events: cx.disk().outbox.clone(), tries: 0 };
        self.publish(&mut publisher, cx);
        publisher
    }

    fn on_message(
        &self,
        publisher: &mut Publisher,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Packet::Publish(transfer, event)) => {
                rule!(self.on_event(publisher, *transfer, *event, from, cx))
            }
            Some(Packet::Acknowledge(transfer, event)) => {
                rule!(self.on_ack(publisher, *transfer, *event, cx))
            }
            _ => {
                let balance = cx.disk().ledger.balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn on_timer(&self, publisher: &mut Publisher, _: Publish, cx: &mut Context) -> Rule {
        rule!(self.publish(publisher, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let events = node.memory.map(|publisher| &publisher.events).filter(|it| !it.is_empty());
        let rows = |label: Text, events: &PendingEvents| {
            let row = |(transfer, event): (&PaymentId, &SagaEvent)| {
                Row::nth(label, transfer, event.what())
            };
            events.iter().map(row).collect::<Vec<_>>()
        };
        let mut disk = node.disk.ledger.rows(&self.local.customer);
        disk.extend(rows(IN_OUTBOX, &node.disk.outbox));
        let memory = events.map_or(vec![], |events| rows(TO_PUBLISH, events));
        Glance::of(memory, disk).busy_with(events.map(|_| PUBLISHES))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.ledger.report(node.id, &self.local.customer, score);
        let events = node.memory.map_or(&node.disk.outbox, |publisher| &publisher.events);
        for transfer in events.keys() {
            let rest = Booking { at: node.id, amount: Cents(0), state: Booked::Pending };
            score.books.payment(*transfer, AMOUNT).bookings.push(rest);
        }
    }

    /// Counts an event in flight as money in transit, even if its sender has forgotten it.
    fn report_arriving(&self, node: &Seen<'_, Self>, message: &Message, score: &mut Score) {
        if let Some(Packet::Publish(transfer, event)) = message.get()
            && !node.disk.ledger.knows(key_of(*transfer, *event))
        {
            let rest = Booking { at: node.id, amount: Cents(0), state: Booked::Pending };
            score.books.payment(*transfer, AMOUNT).bookings.push(rest);
        }
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        spending(step)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let event = |transfer: &PaymentId| items::event(*transfer, self.has_outbox);
        let mut disk = node.disk.ledger.items(&self.local.customer);
        disk.extend(node.disk.outbox.keys().map(event));
        let publisher = if self.has_outbox { None } else { node.memory };
        Card::of(publisher.into_iter().flat_map(|it| it.events.keys()).map(event), disk)
    }
}

/// Returns the key of the booking that an event asks for.
fn key_of(transfer: PaymentId, event: SagaEvent) -> Key {
    Key { transfer, attempt: 1, undo: event == SagaEvent::Cancelled }
}

impl Bank {
    fn on_event(
        &self,
        publisher: &mut Publisher,
        transfer: PaymentId,
        event: SagaEvent,
        from: NodeId,
        cx: &mut Context,
    ) {
        let key = key_of(transfer, event);
        // Events arrive at least once. The booking's key keeps a repeat from being booked again.
        if !cx.disk().ledger.knows(key) {
            self.step(publisher, key, cx);
        }
        // Acknowledge only after the step is on disk, so that a crash before then gets the event again.
        if event != SagaEvent::Requested {
            cx.send(from, Packet::Acknowledge(transfer, event));
        }
    }

    /// Does or undoes this bank's step. With an outbox, stores the resulting event in the same transaction.
    fn step(&self, publisher: &mut Publisher, key: Key, cx: &mut Context) {
        let part = self.workload.part(key.transfer, cx.me());
        let amount = if key.undo { Cents(-part.0) } else { part };
        let mut database = cx.disk().clone();
        let is_booked = self.local.book(&mut database.ledger, key, amount, cx);
        let event = if is_booked && !key.undo { SagaEvent::Booked } else { SagaEvent::Cancelled };
        // Mistake: with `outbox: off` the event is only in memory. A crash can lose it, and the saga stops halfway.
        if self.has_outbox {
            database.outbox.insert(key.transfer, event);
        }
        // With an outbox, this one write holds the booking and its event, so a crash keeps both or neither.
        cx.save(database);
        publisher.events.insert(key.transfer, event);
        publisher.tries = 0;
        cx.set_timer(Publish, COMMIT);
    }

    fn publish(&self, publisher: &mut Publisher, cx: &mut Context) {
        for (transfer, event) in &publisher.events {
            let to = self.subscriber(cx.me(), *transfer, *event);
            cx.send(to, Packet::Publish(*transfer, *event));
        }
        if !publisher.events.is_empty() {
            cx.set_timer(Publish, back_off(ACK_TIMEOUT, &mut publisher.tries));
        }
    }

    fn on_ack(
        &self,
        publisher: &mut Publisher,
        transfer: PaymentId,
        event: SagaEvent,
        cx: &mut Context,
    ) {
        // A late acknowledgement of `Booked` must not remove the `Cancelled` event that has replaced it.
        if publisher.events.get(&transfer) != Some(&event) {
            return;
        }
        publisher.events.remove(&transfer);
        if publisher.events.is_empty() {
            cx.cancel_timer(Publish);
        }
        cx.write(|database| {
            database.outbox.remove(&transfer);
        });
        cx.sync();
    }

    /// Returns the event's recipient: the next bank, or the previous bank if the transfer is cancelled. At either end
    /// of the chain, returns the service.
    fn subscriber(&self, me: NodeId, transfer: PaymentId, event: SagaEvent) -> NodeId {
        let steps = self.steps.iter().copied();
        let bank = match event {
            SagaEvent::Cancelled => steps.take_while(|bank| *bank != me).last(),
            _ => steps.skip_while(|bank| *bank != me).nth(1),
        };
        bank.unwrap_or(self.workload.service_of(transfer))
    }
}
