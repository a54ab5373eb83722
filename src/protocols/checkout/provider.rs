//! The payment provider. It is no one product, but has the rules of two.
//!
//! From Stripe's documentation, "Receive Stripe events in your webhook endpoint" and "How PaymentIntents work":
//! - A notification has an id, can come more than once, and comes in no promised order.
//! - Only a 2xx ends its attempts.
//! - A payment may be `processing` before it succeeds, and each state has its notification.
//!
//! From WeChat Pay's documentation, 支付回调和查单实现指引, 支付成功回调通知 and 关闭订单:
//! - The waits between attempts, [`WAITS`], after which it gives up. Stripe tries for three days, at times that it does not name.
//! - The shop can ask for a payment by its own order number, close an unpaid one, and fetch a day's statement the next day.
//!
//! In both, a request to create or to refund a payment is safe to repeat. Unlike both, this provider takes a 2xx however late
//! it comes, and sends no notification of a refund.

use super::order::Trade;
use super::wire::{Api, Http, Response};
use super::{CUSTOMER, ORDER, PRICE, SHOPS, event};
use crate::kernel::{Dated, NodeId, Rule, Span};
use crate::ledger::{Account, Booked, Booking, Cents, Score};
use crate::protocols::actor::{Actor, Cx, Message, Seen};
use crate::protocols::card::{Card, Item, Slip, Stamp};
use crate::protocols::connection::{self, Ticket};
use crate::protocols::wording::{Phrase, Timed, TimerWords, phrase};
use crate::protocols::{Glance, Row};
use crate::rule;
use crate::text::Text;

/// The seconds after each attempt: 24 hours and 4 minutes until the last, which has 5 s to be answered.
const WAITS: [u16; 16] =
    [15, 15, 30, 180, 600, 1200, 1800, 1800, 1800, 3600, 10800, 10800, 10800, 21600, 21600, 5];

/// The time for which a payment is processing.
const PROCESSING: Span = Span::s(2);

const FUNDS: Cents = Cents::whole(500);

pub(super) struct Provider {
    /// Whether a payment is processing before it is paid.
    pub(super) takes_two_steps: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Records {
    trade: Trade,
    /// The state that each notification tells of, and what has become of it.
    notifications: Vec<(Trade, Delivery)>,
}

impl Dated for Records {}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Delivery {
    Attempts(u8),
    Taken,
    GivenUp,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Processed,
    NotifyAgain(Trade),
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Processed => TimerWords::new(
                "processed",
                Text::new("money arrives", "款项到账"),
                Text::new("The money arrives at {it}", "款项到达 {it}"),
            ),
            Timer::NotifyAgain(trade) => TimerWords::new(
                "notify-again-",
                Text::new("next attempt", "再次通知"),
                Text::new("{it} has had no 200 for its notification", "{it}的回调还没有收到 200"),
            )
            .of(trade.word().en),
        }
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Provider>;

impl Actor for Provider {
    type Memory = ();
    type Disk = Records;
    type Timer = Timer;

    fn new_disk(&self) -> Records {
        Records::default()
    }

    fn boot(&self, cx: &mut Context) {
        if cx.disk().trade == Trade::Processing {
            cx.set_timer(Timer::Processed, PROCESSING);
        }
        for (trade, delivery) in cx.disk().notifications.clone() {
            if let Delivery::Attempts(made) = delivery {
                wait(trade, made, cx);
            }
        }
    }

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match (message.get(), connection::read(message)) {
            (Some(Http::Pay), _) => rule!(self.on_pay(cx)),
            (Some(Http::Answer(trade, true)), _) => rule!(stop_notifying(*trade, cx)),
            (_, Some((ticket, api))) => rule!(serve(from, ticket, *api, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, (): &mut (), timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Processed => rule!(take_money(cx)),
            Timer::NotifyAgain(trade) => rule!(notify(trade, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], node.disk.slips().map(|it| Row::new(it.label, it.value)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of([], node.disk.slips().map(Item::Slip))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let (taken, state) = match node.disk.trade {
            Trade::Paid => (PRICE, Some(Booked::Done)),
            Trade::Refunded => (Cents(0), Some(Booked::Refused)),
            _ => (Cents(0), None),
        };
        score.under_way |=
            node.disk.notifications.iter().any(|it| matches!(it.1, Delivery::Attempts(_)));
        score.books.opening = FUNDS;
        score.books.accounts.push(Account { owner: "alice", balance: Cents(FUNDS.0 - taken.0) });
        score.books.accounts.push(Account { owner: "shop", balance: taken });
        let booking = state.map(|state| Booking { at: node.id, amount: PRICE, state });
        score.books.payment(ORDER, PRICE).bookings.extend(booking);
    }
}

impl Records {
    fn delivery(&self, trade: Trade) -> Option<Delivery> {
        self.notifications.iter().find(|it| it.0 == trade).map(|it| it.1)
    }

    fn slips(&self) -> impl Iterator<Item = Slip> {
        let payment = Slip::new(super::database::ORDER_42, self.trade.word(), self.trade.stamp());
        let notification = |(trade, delivery): &(Trade, Delivery)| {
            let (value, stamp) = match delivery {
                Delivery::Attempts(made) => (phrase!("attempt {}", "第 {} 次", made), Stamp::Open),
                Delivery::Taken => (200.into(), Stamp::Done),
                Delivery::GivenUp => (phrase!("given up", "已放弃"), Stamp::Wrong),
            };
            Slip::new(phrase!("“{}”", "通知“{}”", Phrase::from(trade.word())), value, stamp)
        };
        let payment = (self.trade != Trade::Unknown).then_some(payment);
        payment.into_iter().chain(self.notifications.iter().map(notification))
    }
}

impl Provider {
    /// Lets the customer pay, once, unless the payment is closed.
    fn on_pay(&self, cx: &mut Context) {
        match cx.disk().trade {
            Trade::Unpaid if self.takes_two_steps => {
                enter(Trade::Processing, cx);
                cx.set_timer(Timer::Processed, PROCESSING);
                notify(Trade::Processing, cx);
            }
            Trade::Unpaid => take_money(cx),
            Trade::Processing => {}
            Trade::Paid | Trade::Refunded => cx.send(CUSTOMER, Http::Receipt(true)),
            Trade::Unknown | Trade::Closed => {
                cx.happens(event::DECLINES.of([]));
                cx.send(CUSTOMER, Http::Receipt(false));
            }
        }
    }
}

/// Books the payment, and tells the customer and the shop.
fn take_money(cx: &mut Context) {
    enter(Trade::Paid, cx);
    cx.happens(event::CHARGES.of([]));
    notify(Trade::Paid, cx);
    cx.send(CUSTOMER, Http::Receipt(true));
}

/// Saves a new state, together with the duty to notify of it.
fn enter(trade: Trade, cx: &mut Context) {
    let mut notifications = cx.disk().notifications.clone();
    if matches!(trade, Trade::Processing | Trade::Paid) {
        notifications.push((trade, Delivery::Attempts(0)));
    }
    cx.save(Records { trade, notifications });
}

/// Makes the next attempt, or gives up. The shop's load balancer gives the attempts to its servers in turn.
fn notify(trade: Trade, cx: &mut Context) {
    let Some(Delivery::Attempts(made)) = cx.disk().delivery(trade) else { return };
    if usize::from(made) == WAITS.len() {
        note(trade, Delivery::GivenUp, cx);
        return cx.happens(event::GIVES_UP.of([]));
    }
    let made = made + 1;
    note(trade, Delivery::Attempts(made), cx);
    cx.happens(event::NOTIFIES.of([made.into()]));
    cx.send(SHOPS[usize::from(made) % SHOPS.len()], Http::Notify(trade));
    wait(trade, made, cx);
}

fn wait(trade: Trade, made: u8, cx: &mut Context) {
    let seconds = WAITS[usize::from(made.max(1)) - 1];
    cx.set_timer(Timer::NotifyAgain(trade), Span::s(seconds.into()));
}

/// Takes a 200 as the end of a notification, whatever the shop has done with it.
fn stop_notifying(trade: Trade, cx: &mut Context) {
    cx.cancel_timer(Timer::NotifyAgain(trade));
    note(trade, Delivery::Taken, cx);
}

fn note(trade: Trade, delivery: Delivery, cx: &mut Context) {
    let mut records = cx.disk().clone();
    records.notifications.iter_mut().filter(|it| it.0 == trade).for_each(|it| it.1 = delivery);
    cx.save(records);
}

/// Serves a request of the shop, and answers with the payment's state. Only an unpaid payment can be closed.
fn serve(shop: NodeId, ticket: Option<Ticket>, api: Api, cx: &mut Context) {
    match (api, cx.disk().trade) {
        (Api::Create, Trade::Unknown) => enter(Trade::Unpaid, cx),
        (Api::Close, Trade::Unpaid) => {
            enter(Trade::Closed, cx);
            cx.happens(event::CLOSES.of([]));
        }
        (Api::Refund, Trade::Paid) => {
            enter(Trade::Refunded, cx);
            cx.happens(event::REFUNDS.of([]));
        }
        _ => {}
    }
    connection::send(shop, ticket, Response::Payment(cx.disk().trade), cx);
}
