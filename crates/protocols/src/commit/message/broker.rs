//! The broker: it holds half messages, checks back on them, and delivers messages until they are consumed.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::event::message::{
    CHECKS_BACK, DROPS_HALF, QUEUES, REFUSES_COMMIT, STORES_HALF,
};
use faultline_arenas::commit::{AMOUNT, Workload, back_off, event, under_way};
use faultline_arenas::ledger::{PaymentId, Score, Settlement};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::wire::{BrokerPacket, EndTransaction};

/// The age before which a half message is not checked: `transactionTimeOut`.
const FIRST_CHECK: Span = Span::s(6);
/// The time between two checks: `transactionCheckInterval`.
const CHECK_INTERVAL: Span = Span::s(30);
/// The time until a consumer takes a new message.
const DISPATCH: Span = Span::ms(100);
/// How long the broker waits for a consumer before it first delivers again.
const ANSWER_TIMEOUT: Span = Span::s(2);

const MESSAGE: Text = Text::new("message {}", "消息 {}");

#[derive(Clone, Copy, Debug)]
pub(super) struct MessageBroker {
    pub(super) workload: Workload,
    /// The number of checks after which the broker gives up: `transactionCheckMax`.
    pub(super) most_checks: u8,
    /// Whether messages have the property `CHECK_IMMUNITY_TIME_IN_SECONDS`, set to [`FIRST_CHECK`].
    pub(super) refuses_late_commit: bool,
}

/// The broker's disk: what it has of each transfer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct MessageStore(LiteMap<PaymentId, StoredMessage>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct StoredMessage {
    /// The half message, unless it was committed or the message never had one.
    half: Option<HalfMessage>,
    /// The consumers that have yet to confirm the queued message.
    unconfirmed: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum HalfMessage {
    Waiting { checks: u8 },
    RolledBack,
    GivenUp,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum BrokerTimer {
    Deliver,
    Check(PaymentId),
}

type Context<'a, 'w> = Cx<'a, 'w, MessageBroker>;

impl Dated for MessageStore {}

impl Timed for BrokerTimer {
    fn words(&self) -> TimerWords {
        match self {
            BrokerTimer::Deliver => TimerWords::new(
                "deliver",
                Text::new("delivery", "投递"),
                Text::new("{it} has a message to deliver", "{it}有消息待投递"),
            ),
            BrokerTimer::Check(id) => TimerWords::new(
                "check-back-",
                Text::new("check-back", "回查"),
                Text::new("{it} still holds a half message", "{it}的半消息仍没有结果"),
            )
            .of(id),
        }
    }
}

impl Actor for MessageBroker {
    /// The number of deliveries since the last new message.
    type Memory = u8;
    type Disk = MessageStore;
    type Timer = BrokerTimer;

    fn new_disk(&self) -> MessageStore {
        MessageStore::default()
    }

    fn boot(&self, cx: &mut Context) -> u8 {
        for (id, stored) in cx.disk().0.clone() {
            if let Some(HalfMessage::Waiting { checks }) = stored.half {
                let wait = if checks == 0 { FIRST_CHECK } else { CHECK_INTERVAL };
                cx.set_timer(BrokerTimer::Check(id), wait);
            }
            if !stored.unconfirmed.is_empty() {
                cx.set_timer(BrokerTimer::Deliver, DISPATCH);
            }
        }
        0
    }

    fn on_message(
        &self,
        tries: &mut u8,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(BrokerPacket::Send(id)) => rule!(self.on_send(tries, from, *id, cx)),
            Some(BrokerPacket::SendHalf(id)) => rule!(self.on_half(from, *id, cx)),
            Some(BrokerPacket::End(end)) => rule!(self.on_end(tries, *end, cx)),
            Some(BrokerPacket::Consumed(id)) => rule!(self.on_consumed(tries, from, *id, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, tries: &mut u8, timer: BrokerTimer, cx: &mut Context) -> Rule {
        match timer {
            BrokerTimer::Deliver => rule!(self.deliver(tries, cx)),
            BrokerTimer::Check(id) => rule!(self.check_back(id, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let mut rows = Vec::new();
        for (id, stored) in &node.disk.0 {
            rows.push(Row::nth(MESSAGE, *id, stored.state().0));
            rows.extend(stored.checks().map(|checks| Row::new(CHECKS, checks)));
        }
        Glance::of([], rows)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for (id, stored) in &node.disk.0 {
            let is_kept = stored.half.is_some_and(|half| half != HalfMessage::RolledBack);
            if is_kept || !stored.unconfirmed.is_empty() {
                under_way(*id, node.id, score);
            }
            // A message that was given up is not lost, but only a person can settle its transfer.
            let settlement = &mut score.books.payment(*id, AMOUNT).settlement;
            if stored.half == Some(HalfMessage::GivenUp) && *settlement != Settlement::Declined {
                *settlement = Settlement::GivenUp;
            }
        }
    }

    /// Counts a message or a commit in flight as money in transit, even if its sender has crashed.
    fn report_arriving(&self, node: &Seen<'_, Self>, message: &Message, score: &mut Score) {
        if let Some(
            BrokerPacket::Send(id)
            | BrokerPacket::End(EndTransaction { transfer: id, commits: true, .. }),
        ) = message.get()
        {
            under_way(*id, node.id, score);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut card = Card::default();
        for (id, stored) in &node.disk.0 {
            let ((word, stamp), label) = (stored.state(), MESSAGE.with([(*id).into()]));
            card.disk.push(Slip::new(label.clone(), word, stamp).about(*id).into());
            let of_most = |checks: u8| phrase!("{} of {}", "{}/{}", checks, self.most_checks);
            card.disk.extend(stored.checks().map(|checks| Item::fact(CHECKS, of_most(checks))));
            if stamp != Stamp::Done && card.bars.is_empty() {
                card = card.bar(stamp, phrase!("{}: {}", "{}：{}", label, word), word.into());
            }
        }
        card
    }
}

const CHECKS: Text = Text::new("checks", "回查次数");

impl StoredMessage {
    fn state(&self) -> (Text, Stamp) {
        match self.half {
            _ if !self.unconfirmed.is_empty() => (Text::new("queued", "待消费"), Stamp::Open),
            Some(HalfMessage::Waiting { .. }) => (Text::new("half", "半消息"), Stamp::Tentative),
            Some(HalfMessage::RolledBack) => (Text::new("dropped", "已丢弃"), Stamp::Refused),
            Some(HalfMessage::GivenUp) => (Text::new("given up", "已放弃"), Stamp::Wrong),
            None => (Text::new("consumed", "已消费"), Stamp::Done),
        }
    }

    /// Returns how often a waiting half message was checked, if at all.
    fn checks(&self) -> Option<u8> {
        if let Some(HalfMessage::Waiting { checks: checks @ 1.. }) = self.half {
            Some(checks)
        } else {
            None
        }
    }
}

impl MessageBroker {
    fn on_send(&self, tries: &mut u8, producer: NodeId, id: PaymentId, cx: &mut Context) {
        self.queue(tries, id, cx);
        cx.send(producer, BrokerPacket::SendOk);
    }

    /// Stores a half message, which no consumer can see.
    fn on_half(&self, producer: NodeId, id: PaymentId, cx: &mut Context) {
        store(id, cx, |stored| stored.half = Some(HalfMessage::Waiting { checks: 0 }));
        cx.happens(STORES_HALF.of([id.into()]));
        cx.set_timer(BrokerTimer::Check(id), FIRST_CHECK);
        cx.send(producer, BrokerPacket::SendOk);
    }

    /// Commits or rolls back a half message. RocketMQ finds it by its offset in the log, so a commit works even after
    /// a rollback. Only the immunity time makes it refuse one, and it never refuses the answer to a check.
    fn on_end(&self, tries: &mut u8, end: EndTransaction, cx: &mut Context) {
        let id = end.transfer;
        let Some(half) = half_of(id, cx) else { return };
        let is_late = half != HalfMessage::Waiting { checks: 0 } && !end.is_from_check;
        if is_late && self.refuses_late_commit {
            if end.commits {
                cx.happens(REFUSES_COMMIT.of([id.into()]));
            }
        } else if end.commits {
            cx.cancel_timer(BrokerTimer::Check(id));
            self.queue(tries, id, cx);
        } else if half != HalfMessage::RolledBack {
            cx.cancel_timer(BrokerTimer::Check(id));
            store(id, cx, |stored| stored.half = Some(HalfMessage::RolledBack));
            cx.happens(DROPS_HALF.of([id.into()]));
        }
    }

    /// Asks the producer about a half message, or gives up if the last check had no answer.
    fn check_back(&self, id: PaymentId, cx: &mut Context) {
        let Some(HalfMessage::Waiting { checks }) = half_of(id, cx) else { return };
        if checks == self.most_checks {
            store(id, cx, |stored| stored.half = Some(HalfMessage::GivenUp));
            return cx.happens(event::GIVES_UP.of([id.into()]));
        }
        store(id, cx, |stored| stored.half = Some(HalfMessage::Waiting { checks: checks + 1 }));
        cx.happens(CHECKS_BACK.of([id.into()]));
        cx.send(self.workload.service_of(id), BrokerPacket::Check(id));
        cx.set_timer(BrokerTimer::Check(id), CHECK_INTERVAL);
    }

    /// Makes the message visible to every payee's consumer.
    fn queue(&self, tries: &mut u8, id: PaymentId, cx: &mut Context) {
        let unconfirmed = self.workload.banks().skip(1).collect();
        store(id, cx, |stored| *stored = StoredMessage { half: None, unconfirmed });
        cx.happens(QUEUES.of([id.into()]));
        *tries = 0;
        cx.set_timer(BrokerTimer::Deliver, DISPATCH);
    }

    /// Delivers every message that its consumer has not confirmed.
    fn deliver(&self, tries: &mut u8, cx: &mut Context) {
        for (id, stored) in cx.disk().0.clone() {
            for consumer in stored.unconfirmed {
                cx.send(consumer, BrokerPacket::Deliver(id));
            }
        }
        cx.set_timer(BrokerTimer::Deliver, back_off(ANSWER_TIMEOUT, tries));
    }

    fn on_consumed(&self, tries: &mut u8, consumer: NodeId, id: PaymentId, cx: &mut Context) {
        store(id, cx, |stored| stored.unconfirmed.retain(|other| *other != consumer));
        if cx.disk().0.values().all(|stored| stored.unconfirmed.is_empty()) {
            *tries = 0;
            cx.cancel_timer(BrokerTimer::Deliver);
        }
    }
}

fn half_of(id: PaymentId, cx: &Context) -> Option<HalfMessage> {
    cx.disk().0.get(&id)?.half
}

/// Changes a transfer's message on disk, and syncs.
fn store(id: PaymentId, cx: &mut Context, change: impl FnOnce(&mut StoredMessage)) {
    cx.write(|store| change(store.0.entry(id).or_default()));
    cx.sync();
}
