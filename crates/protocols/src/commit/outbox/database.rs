//! The database of the payer's bank: her account, the outbox, and the relay that reads it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::words::{PUBLISHES, idle_transaction};
use faultline_arenas::commit::{AMOUNT, FIRST_BANK, Workload, back_off, event, items};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule, sorted};
use litemap::LiteMap;

use super::{EventNumber, Statement};
use crate::commit::local::{Key, Request, on_audit};

/// The payer's bank.
pub(super) const NODE: NodeId = NodeId(FIRST_BANK);
/// How often the relay looks for new events.
const POLL: Span = Span::ms(100);
/// How long the relay waits for a bank before it first publishes the event again.
const ANSWER_TIMEOUT: Span = Span::s(2);
/// The idle time after which a transaction is rolled back, like `idle_in_transaction_session_timeout`.
const IDLE_TIMEOUT: Span = Span::s(5);

#[derive(Clone, Debug)]
pub(super) struct Database {
    pub(super) workload: Workload,
    pub(super) payer: Account,
    pub(super) relay: Relay,
}

/// The way in which the relay finds events to publish.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relay {
    /// Reads the events that are not marked as sent.
    Unsent,
    /// Reads the events with a higher number than the last published one.
    ByPosition,
    /// Reads like `ByPosition`, but waits while an open transaction has an event with a lower number.
    UpToOpen,
}

/// The database's committed state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tables {
    balance: Cents,
    /// The events, sorted by number.
    outbox: Vec<OutboxRow>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct OutboxRow {
    number: EventNumber,
    transfer: PaymentId,
    payee: NodeId,
    is_sent: bool,
}

/// The state that a crash destroys, including the open transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    open: Vec<OpenTransaction>,
    /// How often the relay has published the same event.
    tries: u8,
}

/// An open transaction. It has inserted one event for each payee, numbered from `first`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct OpenTransaction {
    transfer: PaymentId,
    first: EventNumber,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Relay,
    Idle(PaymentId),
}

type Context<'a, 'w> = Cx<'a, 'w, Database>;

impl Dated for Tables {}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Relay => TimerWords::new(
                "relay",
                Text::new("relay", "发送事件"),
                Text::new("{it} has an event to publish", "{it}有事件待发送"),
            ),
            Timer::Idle(transfer) => idle_transaction(*transfer),
        }
    }
}

impl Actor for Database {
    type Memory = Memory;
    type Disk = Tables;
    type Timer = Timer;

    fn new_disk(&self) -> Tables {
        Tables { balance: self.payer.balance, outbox: Vec::new() }
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        let memory = Memory::default();
        self.poll(&memory, cx);
        memory
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get::<Statement>(), message.get::<Request>()) {
            (Some(Statement::Insert(transfer)), _) => {
                rule!(self.insert(memory, from, *transfer, cx))
            }
            (Some(Statement::Debit(transfer)), _) => {
                rule!(self.debit(memory, from, *transfer, cx))
            }
            (_, Some(Request::Booked(key, _))) => {
                rule!(self.on_consumed(memory, from, key.transfer, cx))
            }
            _ => {
                let balance = cx.disk().balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Relay => rule!(self.publish(memory, cx)),
            Timer::Idle(transfer) => rule!(self.roll_back(memory, transfer, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let open = node.memory.into_iter().flat_map(|memory| &memory.open).map(|it| {
            let event = Text::new("event {}, not committed", "事件 {}（未提交）");
            Row::nth(event, it.first, OF_TRANSFER.with([it.transfer.into()]))
        });
        let events = node.disk.outbox.iter().map(|event| {
            let label = if event.is_sent {
                Text::new("event {}, sent", "事件 {}（已发送）")
            } else {
                Text::new("event {}", "事件 {}")
            };
            Row::nth(label, event.number, OF_TRANSFER.with([event.transfer.into()]))
        });
        let balance = Row::account(self.payer.owner, node.disk.balance);
        let position = (self.relay != Relay::Unsent).then(|| {
            Row::new(Text::new("relay’s position", "转发程序读到的编号"), node.disk.position())
        });
        let publishes = node.memory.and_then(|memory| self.next(memory, node.disk));
        Glance::of(open, std::iter::once(balance).chain(events).chain(position))
            .busy_with(publishes.map(|_| PUBLISHES))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.accounts.push(Account { balance: node.disk.balance, ..self.payer });
        score.books.opening.0 += self.payer.balance.0;
        for transfer in self.workload.transfers().filter(|it| node.disk.has(*it)) {
            let amount = self.workload.part(transfer, node.id);
            let paid = Booking { at: node.id, amount, state: Booked::Done };
            let mut to_publish = self.to_read(node.disk).filter(|it| it.transfer == transfer);
            let rest = to_publish.next().map(|_| Booking {
                amount: Cents(0),
                state: Booked::Pending,
                ..paid
            });
            score.books.payment(transfer, AMOUNT).bookings.extend([paid].into_iter().chain(rest));
        }
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        let published = step.events.iter().find(|emitted| *emitted.verb == event::PUBLISHES)?;
        let (_, number) = published.numbers.first()?;
        Some(Remark::passing(phrase!("relay", "转发"), phrase!("event {}", "事件 {}", number)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let position = (self.relay != Relay::Unsent).then(|| node.disk.position());
        let mut rows = LiteMap::<EventNumber, Item>::new();
        let mut add = |number: EventNumber, transfer, (word, stamp): (Phrase, Stamp)| {
            let slip = Slip::new(phrase!("event {}", "事件 {}", number), word, stamp);
            rows.insert(number, slip.by(self.workload.service_of(transfer)).into());
        };
        for event in &node.disk.outbox {
            let state = match position {
                _ if event.is_sent => (phrase!("sent", "已发送"), Stamp::Done),
                Some(at) if event.number < at => (phrase!("skipped", "被跳过"), Stamp::Wrong),
                _ => (items::IN_OUTBOX.into(), Stamp::Open),
            };
            add(event.number, event.transfer, state);
        }
        for open in node.memory.into_iter().flat_map(|memory| &memory.open) {
            for number in open.first..open.first + self.workload.banks - 1 {
                add(number, open.transfer, (phrase!("uncommitted", "未提交"), Stamp::Tentative));
            }
        }
        let mut disk = vec![Item::amount(self.payer.owner, node.disk.balance)];
        disk.extend(rows.values().cloned());
        if let Some(position) = position {
            let passed = rows.keys().filter(|number| **number <= position).count();
            disk.insert(1 + passed, Item::Position(phrase!("relay is here", "转发程序读到这里")));
        }
        let card = Card::of([], disk).role(phrase!("outbox and relay", "消息表与转发程序"));
        let Some(position) = position else { return card };
        let open = node.memory.and_then(|memory| memory.open.first());
        let skipped =
            node.disk.outbox.iter().find(|event| !event.is_sent && event.number < position);
        let relay = phrase!("relay at {}", "已转发到 {}", position);
        let (stamp, row) = match (skipped, open) {
            (Some(event), _) => {
                (Stamp::Wrong, phrase!("event {} skipped", "事件 {} 被跳过", event.number))
            }
            (None, Some(open)) => {
                (Stamp::Tentative, phrase!("event {} uncommitted", "事件 {} 未提交", open.first))
            }
            (None, None) => return card.bar(Stamp::Open, relay.clone(), relay),
        };
        let both = phrase!("{}; {}", "{}；{}", relay.clone(), row.clone());
        card.bar(stamp, both, if skipped.is_some() { row } else { relay })
    }
}

const OF_TRANSFER: Text = Text::new("of transfer {}", "转账 #{}");

impl Tables {
    /// Tells whether the transfer has committed.
    fn has(&self, transfer: PaymentId) -> bool {
        self.outbox.iter().any(|event| event.transfer == transfer)
    }

    /// Returns the highest number of an event that is marked as sent, or 0 if there is none.
    fn position(&self) -> EventNumber {
        self.outbox.iter().rfind(|event| event.is_sent).map_or(0, |event| event.number)
    }
}

impl Database {
    /// Begins a transaction and assigns the events' numbers.
    ///
    /// First rolls back any transaction that the same server left open, because a server has only one connection. A
    /// transfer's events are unique, so a repeated request finds the committed events and reports success.
    fn insert(&self, memory: &mut Memory, client: NodeId, transfer: PaymentId, cx: &mut Context) {
        self.roll_back(memory, transfer, cx);
        if cx.disk().has(transfer) {
            return cx.send(client, Statement::Ended(true));
        }
        let payees = self.workload.banks - 1;
        let open = memory.open.iter().map(|it| it.first + payees);
        let committed = cx.disk().outbox.iter().map(|event| event.number + 1);
        let first = open.chain(committed).max().unwrap_or(1);
        memory.open.push(OpenTransaction { transfer, first });
        cx.set_timer(Timer::Idle(transfer), IDLE_TIMEOUT);
        cx.happens(event::INSERTS.of([first.into(), transfer.into()]));
        cx.send(client, Statement::Inserted(first));
    }

    /// Debits the payer and commits, if the balance is sufficient. The commit makes the events visible.
    fn debit(&self, memory: &mut Memory, client: NodeId, transfer: PaymentId, cx: &mut Context) {
        let open = memory.open.iter().find(|it| it.transfer == transfer);
        let Some(&OpenTransaction { first, .. }) = open else { return };
        let amount = self.workload.part(transfer, cx.me());
        let can = cx.disk().balance.0 + amount.0 >= 0;
        if can {
            let events = (first..).zip(self.workload.banks().skip(1));
            let events = events
                .map(|(number, payee)| OutboxRow { number, transfer, payee, is_sent: false })
                .collect::<Vec<_>>();
            cx.write(|tables| {
                tables.balance.0 += amount.0;
                tables.outbox.extend(events);
                sorted::sort_by_key(&mut tables.outbox, |event| event.number);
            });
            cx.sync();
        }
        let verb = if can { &event::APPLIES } else { &event::REFUSES };
        cx.happens(verb.of([transfer.into()]));
        cx.send(client, Statement::Ended(can));
        self.roll_back(memory, transfer, cx);
    }

    /// Ends the transfer's open transaction, if there is one. Committed changes are kept.
    fn roll_back(&self, memory: &mut Memory, transfer: PaymentId, cx: &mut Context) {
        memory.open.retain(|it| it.transfer != transfer);
        cx.cancel_timer(Timer::Idle(transfer));
        self.poll(memory, cx);
    }

    /// Lists the events that the relay will publish, now or later.
    fn to_read<'a>(&self, tables: &'a Tables) -> impl Iterator<Item = &'a OutboxRow> + use<'a> {
        let (marks, position) = (self.relay == Relay::Unsent, tables.position());
        let is_new = move |it: &&OutboxRow| if marks { !it.is_sent } else { it.number > position };
        tables.outbox.iter().filter(is_new)
    }

    /// Returns the next event that the relay may publish now.
    fn next(&self, memory: &Memory, tables: &Tables) -> Option<OutboxRow> {
        let event = *self.to_read(tables).next()?;
        let is_after = |open: &OpenTransaction| open.first < event.number;
        let waits = self.relay == Relay::UpToOpen && memory.open.iter().any(is_after);
        (!waits).then_some(event)
    }

    /// Schedules the relay's next poll if an event is ready to publish.
    fn poll(&self, memory: &Memory, cx: &mut Context) {
        if self.next(memory, cx.disk()).is_some() && !cx.is_set(Timer::Relay) {
            cx.set_timer(Timer::Relay, POLL);
        }
    }

    /// Publishes the next event. Events are sent one at a time, and each is retried until its bank confirms it.
    fn publish(&self, memory: &mut Memory, cx: &mut Context) {
        if let Some(OutboxRow { number, transfer, payee, .. }) = self.next(memory, cx.disk()) {
            let id = Key { transfer, attempt: 0, undo: false };
            cx.happens(event::PUBLISHES.of([number.into(), transfer.into()]));
            cx.send(payee, Request::Book(id, self.workload.part(transfer, payee)));
            cx.set_timer(Timer::Relay, back_off(ANSWER_TIMEOUT, &mut memory.tries));
        }
    }

    fn on_consumed(
        &self,
        memory: &mut Memory,
        payee: NodeId,
        transfer: PaymentId,
        cx: &mut Context,
    ) {
        cx.write(|tables| {
            let mut events = tables.outbox.iter_mut();
            let event = events.find(|it| (it.transfer, it.payee) == (transfer, payee));
            event.into_iter().for_each(|it| it.is_sent = true);
        });
        cx.sync();
        memory.tries = 0;
        cx.cancel_timer(Timer::Relay);
        self.publish(memory, cx);
    }
}
