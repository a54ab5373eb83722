//! A gateway that keeps retrying for longer than any lease, since the length of a program's lease is unknown.
//!
//! It first retries like the standard gateway. It then continues with exponential back-off while a worker has a reason
//! to wait: its program rejects the order without a failed request, uses a key that will expire, or backs off for long.

use faultline_arenas::Glance;
use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::gateway::{AskAgain, Gateway, MOST_ASKS, Submit};
use faultline_arenas::ledger::{Score, Settlement};
use faultline_kernel::{NodeId, Rule, Span, rule};

use super::wire::{Failed, Reminder, Waiting};

/// The maximum number of requests. With waits that double from 10 s, the gateway gives up after two weeks.
const LAST_ASK: u8 = MOST_ASKS + 16;

/// The maximum number of requests if a worker polls and reads the time of day, so that its wait may never end. The
/// gateway then gives up after 12 minutes.
const LAST_ASK_BY_CLOCK: u8 = MOST_ASKS + 5;

pub(super) struct WaitingGateway(pub Gateway);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Asking {
    times: u8,
    /// The number of requests after which the gateway gives up, if that is more than [`MOST_ASKS`].
    until: u8,
}

type Context<'a, 'w> = Cx<'a, 'w, WaitingGateway>;

impl Actor for WaitingGateway {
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

    fn on_message(
        &self,
        asking: &mut Asking,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if message.get::<Submit>().is_some() && *cx.disk() != Settlement::NotSubmitted {
            rule!(self.on_second_click(asking, cx))
        } else if message.get::<Submit>().is_some() {
            rule!(self.on_submit(asking, cx))
        } else if *cx.disk() != Settlement::Open {
            Rule("ignore")
        } else if (self.0.errand.answer)(message).is_some() {
            rule!(self.on_answer(asking, cx))
        } else if let Some(Failed { had_trouble: false, .. }) = message.get() {
            rule!(self.go_on_asking(asking, LAST_ASK))
        } else if let Some(Waiting { end_is_known }) = message.get() {
            rule!(
                self.go_on_asking(asking, if *end_is_known { LAST_ASK } else { LAST_ASK_BY_CLOCK })
            )
        } else {
            Rule("ignore")
        }
    }

    fn on_timer(&self, asking: &mut Asking, _: AskAgain, cx: &mut Context) -> Rule {
        rule!(self.on_ask_again(asking, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let asked = if *node.disk == Settlement::Open { node.memory } else { None };
        let most = asked.map_or(0, |it| it.until).max(MOST_ASKS);
        self.0.glance_at(asked.map(|it| it.times), most, *node.disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.0.card_at(*node.disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.payment(self.0.payment, self.0.amount).settlement = *node.disk;
    }
}

impl WaitingGateway {
    /// Records the order as open, and asks a worker to pay it.
    fn on_submit(&self, asking: &mut Asking, cx: &mut Context) {
        cx.save(Settlement::Open);
        cx.happens(self.0.errand.submits.of([self.0.payment.into()]));
        self.ask(asking, cx);
    }

    /// Passes a repeated request on to the next worker. An order that is paid stays so.
    fn on_second_click(&self, asking: &mut Asking, cx: &mut Context) {
        match cx.disk() {
            Settlement::Acknowledged => return self.0.request(1, cx),
            Settlement::GivenUp => cx.save(Settlement::Open),
            _ => {}
        }
        self.ask(asking, cx);
    }

    /// Stops retrying, and tells the customer that the order is paid.
    fn on_answer(&self, asking: &mut Asking, cx: &mut Context) {
        *asking = Asking::default();
        cx.cancel_timer(AskAgain(self.0.payment));
        cx.save(Settlement::Acknowledged);
        cx.happens(self.0.errand.acknowledges.of([self.0.payment.into()]));
    }

    /// Raises the retry limit by one request for each worker, up to `last`.
    fn go_on_asking(&self, asking: &mut Asking, last: u8) {
        let until = (asking.times + self.0.asks.len() as u8).min(last);
        if until > MOST_ASKS {
            asking.until = asking.until.max(until);
        }
    }

    /// Asks the next worker after a time-out, or gives up at the retry limit.
    fn on_ask_again(&self, asking: &mut Asking, cx: &mut Context) {
        if asking.times < asking.until.max(MOST_ASKS) {
            return self.ask(asking, cx);
        }
        *asking = Asking::default();
        cx.save(Settlement::GivenUp);
        cx.happens(self.0.errand.gives_up.of([self.0.payment.into()]));
    }

    /// Asks the next worker. From the last regular round on, sends a `Reminder`, so that a busy worker can ask for more
    /// time.
    fn ask(&self, asking: &mut Asking, cx: &mut Context) {
        let Gateway { asks, errand, payment, .. } = &self.0;
        let next = asks[usize::from(asking.times) % asks.len()];
        asking.times += 1;
        if asking.times + asks.len() as u8 > MOST_ASKS {
            cx.send(next, Reminder(*payment));
        } else {
            cx.send_message(next, (errand.request)(*payment));
        }
        self.wait(asking.times, cx);
        cx.happens(errand.asks.of([(*payment).into(), next.into()]));
    }

    fn wait(&self, times: u8, cx: &mut Context) {
        let time = Span::us(self.0.patience.as_us() << times.saturating_sub(MOST_ASKS));
        cx.set_timer(AskAgain(self.0.payment), time.min(Span::LONGEST));
    }
}
