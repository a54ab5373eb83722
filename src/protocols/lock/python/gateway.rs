//! A gateway that outlasts any lease, since nobody knows how long that of a program is.
//!
//! It begins like every other. After that it goes on, with ever longer waits, while workers turn the order down of their
//! own accord. If they say nothing, it waits for them. If their requests go unanswered, it gives up.

use super::wire::{Busy, Failed};
use crate::kernel::{NodeId, Rule, Span};
use crate::ledger::{Score, Settlement};
use crate::protocols::Glance;
use crate::protocols::actor::{Actor, Cx, Message, Seen};
use crate::protocols::card::Card;
use crate::protocols::gateway::{AskAgain, Gateway, MOST_ASKS, Submit};
use crate::rule;

/// With waits that double from 10 s on, the last request comes after a week.
const LAST_ASK: u8 = MOST_ASKS + 16;

pub(super) struct Patient(pub Gateway);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Asking {
    times: u8,
    /// The latest failure, until every worker has been asked again.
    failure: Option<Failure>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Failure {
    had_trouble: bool,
    asked_since: u8,
}

type Context<'a, 'w> = Cx<'a, 'w, Patient>;

impl Actor for Patient {
    type Memory = Asking;
    type Disk = Settlement;
    type Timer = AskAgain;

    fn new_disk(&self) -> Settlement {
        Settlement::NotSubmitted
    }

    fn boot(&self, cx: &mut Context) -> Asking {
        if *cx.disk() == Settlement::Open {
            self.wait(0, cx);
        }
        Asking::default()
    }

    fn on_message(&self, asking: &mut Asking, _: NodeId, message: &Message, cx: &mut Context) -> Rule {
        if message.get::<Submit>().is_some() {
            rule!(self.on_submit(asking, cx))
        } else if *cx.disk() != Settlement::Open {
            Rule("ignore")
        } else if (self.0.errand.answer)(message).is_some() {
            rule!(self.on_answer(asking, cx))
        } else if let Some(Failed { had_trouble, .. }) = message.get() {
            rule!(self.on_failure(asking, *had_trouble, cx))
        } else if message.get::<Busy>().is_some() && asking.times == 1 {
            rule!(self.ask(asking, cx))
        } else {
            Rule("ignore")
        }
    }

    fn on_timer(&self, asking: &mut Asking, _: AskAgain, cx: &mut Context) -> Rule {
        rule!(self.on_ask_again(asking, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let asked = node.memory.filter(|_| *node.disk == Settlement::Open).map(|it| it.times);
        self.0.glance_at(asked, LAST_ASK, *node.disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.0.card_at(*node.disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.payment(self.0.payment, self.0.amount).settlement = *node.disk;
    }
}

impl Patient {
    /// Writes down what the customer wants, and asks for it.
    fn on_submit(&self, asking: &mut Asking, cx: &mut Context) {
        cx.save(Settlement::Open);
        cx.happens(self.0.errand.submits.of([self.0.payment.into()]));
        self.ask(asking, cx);
    }

    /// Tells the customer.
    fn on_answer(&self, asking: &mut Asking, cx: &mut Context) {
        *asking = Asking::default();
        cx.cancel_timer(AskAgain(self.0.payment));
        cx.save(Settlement::Acknowledged);
        cx.happens(self.0.errand.acknowledges.of([self.0.payment.into()]));
    }

    /// Notes why the order is not paid. Only the last failures decide whether it goes on.
    fn on_failure(&self, asking: &mut Asking, had_trouble: bool, cx: &mut Context) {
        asking.failure = Some(Failure { had_trouble, asked_since: 0 });
        if !cx.is_set(AskAgain(self.0.payment)) {
            self.wait(asking.times, cx);
        }
    }

    /// Asks the next worker, gives up, or waits for those that are at work.
    fn on_ask_again(&self, asking: &mut Asking, cx: &mut Context) {
        match (asking.times, asking.failure) {
            (..MOST_ASKS, _) | (..LAST_ASK, Some(Failure { had_trouble: false, .. })) => self.ask(asking, cx),
            (_, None) => {}
            (_, Some(_)) => {
                *asking = Asking::default();
                cx.save(Settlement::GivenUp);
                cx.happens(self.0.errand.gives_up.of([self.0.payment.into()]));
            }
        }
    }

    /// Asks the next worker.
    fn ask(&self, asking: &mut Asking, cx: &mut Context) {
        let Gateway { asks, errand, payment, .. } = &self.0;
        let next = asks[usize::from(asking.times) % asks.len()];
        asking.times += 1;
        let older = asking.failure.map(|it| Failure { asked_since: it.asked_since + 1, ..it });
        asking.failure = older.filter(|it| usize::from(it.asked_since) <= asks.len());
        cx.send_message(next, (errand.request)(*payment));
        self.wait(asking.times, cx);
        cx.happens(errand.asks.of([(*payment).into(), next.into()]));
    }

    fn wait(&self, times: u8, cx: &mut Context) {
        let time = Span::us(self.0.patience.as_us() << times.saturating_sub(MOST_ASKS));
        cx.set_timer(AskAgain(self.0.payment), time.min(Span::LONGEST));
    }
}
