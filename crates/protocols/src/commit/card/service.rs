//! The merchant's payment service: it charges the card, and publishes that the order is paid.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Slip, Stamp};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{OUTBOX, PUBLISHES, TO_PUBLISH};
use faultline_arenas::commit::{FIRST_BANK, Workload, back_off, items, under_way};
use faultline_arenas::ledger::{Cents, PaymentId, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};

use super::{CardKey, Packet};

/// How long the service waits for an answer before it first tries again.
const ANSWER_TIMEOUT: Span = Span::s(2);
/// How often the relay looks for new events.
const POLL: Span = Span::ms(100);

#[derive(Clone, Copy, Debug)]
pub(super) struct Service {
    pub(super) workload: Workload,
    pub(super) transfer: PaymentId,
    /// Whether all attempts at an order have the same key.
    pub(super) keeps_key: bool,
    pub(super) has_outbox: bool,
    /// Whether the service sends the events before it commits the order.
    pub(super) publishes_first: bool,
    /// Whether the service retries an unanswered charge. Otherwise it declines the order.
    pub(super) retries: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Database {
    order: Option<OrderStatus>,
    /// The attempt number in the latest key. A real service generates random keys.
    attempt: u8,
    outbox: UnconfirmedBanks,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum OrderStatus {
    /// The service does not know yet whether the card was charged.
    Charging,
    Paid,
    Declined,
}

/// The banks that have not confirmed their event.
type UnconfirmedBanks = Vec<NodeId>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    unpublished: UnconfirmedBanks,
    tries: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    ChargeLate,
    Relay,
}

type Context<'a, 'w> = Cx<'a, 'w, Service>;

impl Dated for Database {}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::ChargeLate => TimerWords::new(
                "charge-late",
                Text::new("charge time-out", "扣款超时"),
                Text::new(
                    "{it} does not know whether the card was charged",
                    "{it}不知道扣款是否成功",
                ),
            ),
            Timer::Relay => TimerWords::new(
                "relay",
                Text::new("relay", "发送事件"),
                Text::new("{it} has events to publish", "{it}有事件待发送"),
            ),
        }
    }
}

impl Actor for Service {
    type Memory = Memory;
    type Disk = Database;
    type Timer = Timer;

    fn new_disk(&self) -> Database {
        Database::default()
    }

    /// Resumes the unfinished order and the unpublished events that the database records.
    fn boot(&self, cx: &mut Context) -> Memory {
        let mut memory = Memory { unpublished: cx.disk().outbox.clone(), tries: 0 };
        match cx.disk().order {
            Some(OrderStatus::Charging) if self.retries => self.charge(&mut memory, cx),
            Some(OrderStatus::Charging) => self.decline(cx),
            _ => {}
        }
        if !memory.unpublished.is_empty() {
            cx.set_timer(Timer::Relay, POLL);
        }
        memory
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get::<Request>(), message.get::<Packet>()) {
            (Some(Request::Transfer(_)), _) => rule!(self.on_order(memory, cx)),
            (_, Some(Packet::Charged(_, charged))) => rule!(self.on_charged(memory, *charged, cx)),
            (_, Some(Packet::Consumed(_))) => rule!(self.on_consumed(memory, from, cx)),
            // A conflict needs no handling, because the charge's timer is still running.
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::ChargeLate if self.retries => rule!(self.charge(memory, cx)),
            Timer::ChargeLate => rule!(self.decline(cx)),
            Timer::Relay => rule!(self.publish(memory, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let events = |label: Text, events: &UnconfirmedBanks| {
            (!events.is_empty()).then(|| Row::new(label, events.len()))
        };
        let order = node.disk.order.map(|order| {
            let word = match order {
                OrderStatus::Charging => Text::new("charging the card", "扣款中"),
                OrderStatus::Paid => Text::new("paid", "已支付"),
                OrderStatus::Declined => Text::new("declined", "已拒绝"),
            };
            Row::nth(Text::new("transfer {}", "转账 #{}"), self.transfer, word)
        });
        let unpublished = node.memory.and_then(|it| events(TO_PUBLISH, &it.unpublished));
        let charges = node.memory.is_some() && node.disk.order == Some(OrderStatus::Charging);
        let charges = charges.then(|| Text::new("charges the card", "扣款中"));
        let badge = charges.or(unpublished.as_ref().map(|_| PUBLISHES));
        let disk = order.into_iter().chain(events(OUTBOX, &node.disk.outbox));
        Glance::of(unpublished, disk).busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let unpublished = node.memory.map_or(&node.disk.outbox, |memory| &memory.unpublished);
        if node.disk.order == Some(OrderStatus::Charging) || !unpublished.is_empty() {
            under_way(self.transfer, node.id, score);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut disk = Vec::new();
        if let Some(order) = node.disk.order {
            let (word, stamp) = match order {
                OrderStatus::Charging => (phrase!("charging", "扣款中"), Stamp::Open),
                OrderStatus::Paid => (phrase!("paid", "已支付"), Stamp::Done),
                OrderStatus::Declined => (phrase!("declined", "已拒绝"), Stamp::Refused),
            };
            let key = CardKey { order: self.transfer, attempt: node.disk.attempt };
            disk.push(Slip::new(phrase!("order {}", "订单 {}", self.transfer), word, stamp).into());
            disk.push(Item::fact(phrase!("idempotency key", "幂等键"), key));
        }
        let event = || items::event(self.transfer, self.has_outbox);
        disk.extend((!node.disk.outbox.is_empty()).then(event));
        let is_in_memory =
            !self.has_outbox && node.memory.is_some_and(|it| !it.unpublished.is_empty());
        Card::of(is_in_memory.then(event), disk)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Worker)
    }
}

impl Service {
    /// Stores a new order and charges the card. For a finished order, repeats the stored answer.
    fn on_order(&self, memory: &mut Memory, cx: &mut Context) {
        match cx.disk().order {
            None => {
                cx.write(|database| database.order = Some(OrderStatus::Charging));
                cx.sync();
                self.charge(memory, cx);
            }
            Some(OrderStatus::Charging) => {}
            Some(OrderStatus::Paid) => self.answer(Request::Done(self.transfer), cx),
            Some(OrderStatus::Declined) => self.answer(Request::Declined(self.transfer), cx),
        }
    }

    fn answer(&self, answer: Request, cx: &mut Context) {
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }

    /// Sends the charge request. A retry with the same key gets the first result, but a new key charges again.
    fn charge(&self, memory: &mut Memory, cx: &mut Context) {
        if !self.keeps_key {
            cx.write(|database| database.attempt = database.attempt.wrapping_add(1));
            cx.sync();
        }
        let card = NodeId(FIRST_BANK);
        let amount = Cents(-self.workload.part(self.transfer, card).0);
        let key = CardKey { order: self.transfer, attempt: cx.disk().attempt };
        cx.send(card, Packet::Charge(key, amount));
        cx.set_timer(Timer::ChargeLate, back_off(ANSWER_TIMEOUT, &mut memory.tries));
    }

    /// Handles the charge's result. On success, marks the order as paid and fills the outbox, if there is one, in one
    /// local transaction.
    fn on_charged(&self, memory: &mut Memory, charged: bool, cx: &mut Context) {
        if cx.disk().order != Some(OrderStatus::Charging) {
            return;
        }
        cx.cancel_timer(Timer::ChargeLate);
        if !charged {
            return self.decline(cx);
        }
        let payees: UnconfirmedBanks = self.workload.banks().skip(1).collect();
        *memory = Memory { unpublished: payees.clone(), tries: 0 };
        if self.publishes_first {
            self.publish(memory, cx);
        }
        cx.write(|database| {
            database.order = Some(OrderStatus::Paid);
            if self.has_outbox {
                database.outbox = payees;
            }
        });
        cx.sync();
        if !self.publishes_first {
            cx.set_timer(Timer::Relay, POLL);
        }
        self.answer(Request::Done(self.transfer), cx);
    }

    /// Stores that the order has failed, and tells the customer.
    fn decline(&self, cx: &mut Context) {
        cx.write(|database| database.order = Some(OrderStatus::Declined));
        cx.sync();
        self.answer(Request::Declined(self.transfer), cx);
    }

    /// Runs the relay: sends every event that its bank has not confirmed.
    fn publish(&self, memory: &mut Memory, cx: &mut Context) {
        let id = CardKey { order: self.transfer, attempt: 0 };
        for bank in &memory.unpublished {
            cx.send(*bank, Packet::Paid(id, self.workload.part(self.transfer, *bank)));
        }
        cx.set_timer(Timer::Relay, back_off(ANSWER_TIMEOUT, &mut memory.tries));
    }

    /// Removes a confirmed event. The write is not synced: if a crash loses it, the event is just published again.
    fn on_consumed(&self, memory: &mut Memory, from: NodeId, cx: &mut Context) {
        memory.unpublished.retain(|bank| *bank != from);
        cx.write(|database| database.outbox.retain(|bank| *bank != from));
        if memory.unpublished.is_empty() {
            cx.cancel_timer(Timer::Relay);
        }
    }
}
