//! The gateway: takes what a customer wants, and asks for it until there is an answer.

use super::actor::{Actor, Cx, Message, Seen};
use super::call::Call;
use super::card::{Card, Slip, Stamp};
use super::event::Verb;
use super::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, ask_again, phrase};
use super::{Glance, Role, Row};
use crate::kernel::{Dated, NodeId, Rule, Span};
use crate::ledger::{Cents, PaymentId, Score, Settlement};
use crate::rule;
use crate::text::Text;

/// After so many requests a person has to look at it.
#[doc(hidden)]
pub const MOST_ASKS: u8 = 12;

#[derive(Clone, Debug)]
pub struct Gateway {
    pub payment: PaymentId,
    pub amount: Cents,
    /// Whom it asks, one after the other.
    pub asks: Vec<NodeId>,
    /// How long it waits for an answer.
    pub patience: Span,
    pub errand: &'static Errand,
    /// What it asks for, as a call with its values.
    pub call: Option<(&'static Call, Vec<i64>)>,
    /// Who is told of the answer, too.
    pub tells: Option<NodeId>,
}

/// What the gateways of an arena say.
#[derive(Debug)]
pub struct Errand {
    /// `order`
    pub noun: Text,
    /// That others are asked for one.
    pub asked: Text,
    /// That it was done, and the customer told.
    pub done: Text,
    pub request: fn(PaymentId) -> Message,
    /// What a message says of the payment, if it is an answer.
    pub answer: fn(&Message) -> Option<Settlement>,
    pub submits: &'static Verb,
    pub asks: &'static Verb,
    pub acknowledges: &'static Verb,
    pub gives_up: &'static Verb,
}

/// What a customer asks for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Submit(pub Text, pub PaymentId);

/// How often it has asked, while it waits.
type Asked = Option<u8>;

type Context<'a, 'w> = Cx<'a, 'w, Gateway>;

impl Dated for Submit {}

impl Submit {
    /// `order 42`
    pub fn what(&self) -> Phrase {
        // In Chinese, “存款 1” would be an amount. Nobody takes an order's number for one.
        let zh = if self.0.en == "order" { "{} {}" } else { "{} #{}" };
        Text::new("{} {}", zh).with([self.0.into(), self.1.into()])
    }
}

impl Worded for Submit {
    fn words(&self) -> MessageWords {
        format!("submit {} {}", self.0.en, self.1).into()
    }
}

impl Dated for Settlement {}

/// It is time to ask again.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AskAgain(pub(crate) PaymentId);

impl Timed for AskAgain {
    fn words(&self) -> TimerWords {
        ask_again(self.0)
    }
}

/// Tells whether a timer's name is that of a customer who has no answer yet.
#[doc(hidden)]
pub fn asks_again(timer: &str) -> bool {
    timer.starts_with(&ask_again("").name)
}

impl Actor for Gateway {
    type Memory = Asked;
    type Disk = Settlement;
    type Timer = AskAgain;

    fn new_disk(&self) -> Settlement {
        Settlement::NotSubmitted
    }

    /// Asks again, if there is no answer yet.
    fn boot(&self, cx: &mut Context) -> Asked {
        self.resume(*cx.disk(), cx)
    }

    fn on_message(
        &self,
        asked: &mut Asked,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if message.get::<Submit>().is_some() && *cx.disk() != Settlement::NotSubmitted {
            rule!(self.on_second_click(asked, cx))
        } else {
            self.receive(self, asked, message, cx)
        }
    }

    fn on_timer(&self, asked: &mut Asked, _: AskAgain, cx: &mut Context) -> Rule {
        rule!(self.on_ask_again(self, asked, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        self.glance_at(node.memory.copied().flatten(), MOST_ASKS, *node.disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.card_at(*node.disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.payment(self.payment, self.amount).settlement = *node.disk;
    }
}

impl Gateway {
    /// Describes a gateway that has asked so often, and asks at most `most` times.
    pub(crate) fn glance_at(&self, asked: Asked, most: u8, settlement: Settlement) -> Glance {
        let Errand { noun, .. } = self.errand;
        let asked = asked.map(|asked| {
            let times = Text::new("{}, at most {}", "{} 次，最多 {} 次");
            Row::new(
                self.errand.asked.with([self.payment.into()]),
                times.with([asked.into(), most.into()]),
            )
        });
        let word = match settlement {
            Settlement::NotSubmitted => None,
            Settlement::Open => Some(Text::new("open", "待支付")),
            Settlement::Acknowledged => Some(self.errand.done),
            Settlement::Declined => {
                Some(Text::new("declined, customer told", "已拒绝，已通知用户"))
            }
            Settlement::GivenUp => {
                Some(Text::new("given up, a person must look", "已放弃，需人工处理"))
            }
        };
        let disk = word.map(|word| Row::new(Submit(*noun, self.payment).what(), word));
        Glance::of(asked, disk)
    }

    pub(crate) fn card_at(&self, settlement: Settlement) -> Card {
        let (word, stamp) = match settlement {
            Settlement::NotSubmitted => return Card::default(),
            Settlement::Open => (phrase!("open", "处理中"), Stamp::Open),
            Settlement::Acknowledged => (phrase!("done", "已完成"), Stamp::Done),
            Settlement::Declined => (phrase!("declined", "已拒绝"), Stamp::Refused),
            Settlement::GivenUp => (phrase!("given up", "已放弃"), Stamp::Wrong),
        };
        Card::of(
            [],
            [Slip::new(Submit(self.errand.noun, self.payment).what(), word, stamp)
                .about(self.payment)
                .into()],
        )
    }

    /// Waits again after a start, if there is no answer yet.
    pub(super) fn resume<A: Host>(&self, settlement: Settlement, cx: &mut Cx<A>) -> Asked {
        (settlement == Settlement::Open).then(|| {
            cx.set_timer(AskAgain(self.payment), self.patience);
            0
        })
    }

    /// Chooses the rule for a message about this gateway's payment.
    pub(super) fn receive<A: Host>(
        &self,
        host: &A,
        asked: &mut Asked,
        message: &Message,
        cx: &mut Cx<A>,
    ) -> Rule {
        if message.get::<Submit>().is_some() {
            rule!(self.on_submit(host, asked, cx))
        } else if let Some(settlement) = (self.errand.answer)(message) {
            rule!(self.on_answer(host, asked, settlement, message, cx))
        } else {
            Rule("ignore")
        }
    }

    /// Writes down what the customer wants, and asks for it.
    fn on_submit<A: Host>(&self, host: &A, asked: &mut Asked, cx: &mut Cx<A>) {
        host.settle(self.payment, Settlement::Open, cx);
        cx.happens(self.errand.submits.of([self.payment.into()]));
        if let Some((call, values)) = &self.call {
            cx.happens(call.asked(self.payment, values.clone()));
        }
        self.ask(asked, 0, cx);
    }

    /// Passes a repeated request on: to the next worker, or else where the first one went. An answer that the customer
    /// already has stays as it is.
    fn on_second_click(&self, asked: &mut Asked, cx: &mut Context) {
        let has_workers = cx.nodes(Role::Worker).next().is_some();
        let times = if has_workers { asked.unwrap_or(1) } else { 0 };
        match cx.disk() {
            Settlement::Open if has_workers => self.ask(asked, times, cx),
            Settlement::GivenUp => {
                cx.save(Settlement::Open);
                self.ask(asked, times, cx);
            }
            _ => self.request(times, cx),
        }
    }

    /// Nobody has answered: asks the next one, or gives up.
    pub(super) fn on_ask_again<A: Host>(&self, host: &A, asked: &mut Asked, cx: &mut Cx<A>) {
        match *asked {
            Some(times) if times < MOST_ASKS => self.ask(asked, times, cx),
            _ => {
                *asked = None;
                host.settle(self.payment, Settlement::GivenUp, cx);
                cx.happens(self.errand.gives_up.of([self.payment.into()]));
            }
        }
    }

    /// Tells the customer, once.
    fn on_answer<A: Host>(
        &self,
        host: &A,
        asked: &mut Asked,
        settlement: Settlement,
        answer: &Message,
        cx: &mut Cx<A>,
    ) {
        if asked.take().is_some() {
            cx.cancel_timer(AskAgain(self.payment));
            host.settle(self.payment, settlement, cx);
            cx.happens(self.errand.acknowledges.of([self.payment.into()]));
            if let Some((call, _)) = &self.call {
                cx.happens(call.ended(self.payment, settlement == Settlement::Acknowledged));
            }
            if let Some(other) = self.tells {
                cx.send_message(other, answer.clone());
            }
        }
    }

    fn ask<A: Host>(&self, asked: &mut Asked, times: u8, cx: &mut Cx<A>) {
        *asked = Some(times + 1);
        self.request(times, cx);
        cx.set_timer(AskAgain(self.payment), self.patience);
    }

    /// Sends one request, after so many others.
    pub(crate) fn request<A: Actor>(&self, times: u8, cx: &mut Cx<A>) {
        let next = self.asks[usize::from(times) % self.asks.len()];
        cx.send_message(next, (self.errand.request)(self.payment));
        cx.happens(self.errand.asks.of([self.payment.into(), next.into()]));
    }
}

/// An actor that runs the rules of one [`Gateway`], or of several.
pub(super) trait Host: Actor<Timer = AskAgain> {
    /// Writes down what has become of a payment, durably.
    fn settle(&self, payment: PaymentId, settlement: Settlement, cx: &mut Cx<Self>);
}

impl Host for Gateway {
    fn settle(&self, _: PaymentId, settlement: Settlement, cx: &mut Context) {
        cx.save(settlement);
    }
}
