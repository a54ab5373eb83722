//! The gateway, which accepts a customer's request and retries it until there is an answer.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, rule};

use crate::actor::{Actor, Cx, Message, Seen};
use crate::call::Call;
use crate::card::{Card, Slip, Stamp};
use crate::event::Verb;
use crate::ledger::{Cents, PaymentId, Score, Settlement};
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, ask_again, phrase};
use crate::{Glance, Role, Row};

/// The number of attempts after which the gateway gives up, and leaves the payment to a person.
pub const MOST_ASKS: u8 = 12;

#[derive(Clone, Debug)]
pub struct Gateway {
    pub payment: PaymentId,
    pub amount: Cents,
    /// The nodes that the gateway sends the request to, in turn.
    pub asks: Vec<NodeId>,
    /// The time to wait for an answer before retrying.
    pub patience: Span,
    pub errand: &'static Errand,
    /// The call and its arguments that represent the request in the history of calls.
    pub call: Option<(&'static Call, Vec<i64>)>,
    /// A node to which the gateway forwards the answer.
    pub tells: Option<NodeId>,
}

/// The messages, events and texts of an arena's gateways.
#[derive(Debug)]
pub struct Errand {
    /// The noun for a request, such as `order`.
    pub noun: Text,
    /// The label for the count of attempts, such as `asked for transfer {}`.
    pub asked: Text,
    /// The status of an acknowledged payment, such as `done, customer told`.
    pub done: Text,
    pub request: fn(PaymentId) -> Message,
    /// Returns the payment's result if the message is an answer.
    pub answer: fn(&Message) -> Option<Settlement>,
    pub submits: &'static Verb,
    pub asks: &'static Verb,
    pub acknowledges: &'static Verb,
    pub gives_up: &'static Verb,
}

/// A customer's command to submit a payment: the noun for the request, and its id.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Submit(pub Text, pub PaymentId);

/// The number of attempts so far, or `None` if the gateway is not waiting for an answer.
type AttemptCount = Option<u8>;

type Context<'a, 'w> = Cx<'a, 'w, Gateway>;

impl Dated for Submit {}

impl Submit {
    /// Returns the request's name, such as `order 42`.
    pub fn what(&self) -> Phrase {
        // In Chinese, “存款 1” would read as an amount, so the id needs a `#`. An order's id is clear without it.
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

/// The gateway's retry timer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AskAgain(pub PaymentId);

impl Timed for AskAgain {
    fn words(&self) -> TimerWords {
        ask_again(self.0)
    }
}

/// Tells whether `timer` is the name of a retry timer for a customer's request.
pub fn asks_again(timer: &str) -> bool {
    timer.starts_with(&ask_again("").name)
}

impl Actor for Gateway {
    type Memory = AttemptCount;
    type Disk = Settlement;
    type Timer = AskAgain;

    fn new_disk(&self) -> Settlement {
        Settlement::NotSubmitted
    }

    /// Restarts the retry timer if the payment has no answer yet.
    fn boot(&self, cx: &mut Context) -> AttemptCount {
        self.resume(*cx.disk(), cx)
    }

    fn on_message(
        &self,
        asked: &mut AttemptCount,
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

    fn on_timer(&self, asked: &mut AttemptCount, _: AskAgain, cx: &mut Context) -> Rule {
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
    /// Describes a gateway that has made `asked` of at most `most` attempts.
    pub fn glance_at(&self, asked: AttemptCount, most: u8, settlement: Settlement) -> Glance {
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
            Settlement::Failed => Some(Text::new("failed, customer told", "失败，已通知用户")),
        };
        let disk = word.map(|word| Row::new(Submit(*noun, self.payment).what(), word));
        Glance::of(asked, disk)
    }

    pub fn card_at(&self, settlement: Settlement) -> Card {
        let (word, stamp) = match settlement {
            Settlement::NotSubmitted => return Card::default(),
            Settlement::Open => (phrase!("open", "处理中"), Stamp::Open),
            Settlement::Acknowledged => (phrase!("done", "已完成"), Stamp::Done),
            Settlement::Declined => (phrase!("declined", "已拒绝"), Stamp::Refused),
            Settlement::GivenUp => (phrase!("given up", "已放弃"), Stamp::Wrong),
            Settlement::Failed => (phrase!("failed", "失败"), Stamp::Refused),
        };
        Card::of(
            [],
            [Slip::new(Submit(self.errand.noun, self.payment).what(), word, stamp)
                .about(self.payment)
                .into()],
        )
    }

    /// Restarts the retry timer after a boot, if the payment has no answer yet.
    pub(super) fn resume<A: Host>(&self, settlement: Settlement, cx: &mut Cx<A>) -> AttemptCount {
        (settlement == Settlement::Open).then(|| {
            cx.set_timer(AskAgain(self.payment), self.patience);
            0
        })
    }

    /// Chooses the rule for a message about this gateway's payment.
    pub(super) fn receive<A: Host>(
        &self,
        host: &A,
        asked: &mut AttemptCount,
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

    /// Stores the customer's payment as open, and sends the first request.
    fn on_submit<A: Host>(&self, host: &A, asked: &mut AttemptCount, cx: &mut Cx<A>) {
        host.settle(self.payment, Settlement::Open, cx);
        cx.happens(self.errand.submits.of([self.payment.into()]));
        if let Some((call, values)) = &self.call {
            cx.happens(call.asked(self.payment, values.clone()));
        }
        self.ask(asked, 0, cx);
    }

    /// Forwards a request that the customer has repeated. It goes to the next worker or, if there are no workers, to
    /// the same node as the first request. An answer that the customer already has does not change.
    fn on_second_click(&self, asked: &mut AttemptCount, cx: &mut Context) {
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

    /// Handles a time-out: retries with the next node, or gives up after too many attempts.
    pub(super) fn on_ask_again<A: Host>(&self, host: &A, asked: &mut AttemptCount, cx: &mut Cx<A>) {
        match *asked {
            Some(times) if times < MOST_ASKS => self.ask(asked, times, cx),
            _ => {
                *asked = None;
                host.settle(self.payment, Settlement::GivenUp, cx);
                cx.happens(self.errand.gives_up.of([self.payment.into()]));
            }
        }
    }

    /// Stores the first answer and tells the customer. Ignores later answers.
    fn on_answer<A: Host>(
        &self,
        host: &A,
        asked: &mut AttemptCount,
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

    fn ask<A: Host>(&self, asked: &mut AttemptCount, times: u8, cx: &mut Cx<A>) {
        *asked = Some(times + 1);
        self.request(times, cx);
        cx.set_timer(AskAgain(self.payment), self.patience);
    }

    /// Sends the request to the node whose turn it is after `times` earlier attempts.
    pub fn request<A: Actor>(&self, times: u8, cx: &mut Cx<A>) {
        let next = self.asks[usize::from(times) % self.asks.len()];
        cx.send_message(next, (self.errand.request)(self.payment));
        cx.happens(self.errand.asks.of([self.payment.into(), next.into()]));
    }
}

/// An actor that runs the rules of one [`Gateway`], or of several.
pub(super) trait Host: Actor<Timer = AskAgain> {
    /// Stores a payment's status durably.
    fn settle(&self, payment: PaymentId, settlement: Settlement, cx: &mut Cx<Self>);
}

impl Host for Gateway {
    fn settle(&self, _: PaymentId, settlement: Settlement, cx: &mut Context) {
        cx.save(settlement);
    }
}
