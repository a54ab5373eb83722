//! The payment provider. It combines the rules of two products, Stripe and WeChat Pay.
//!
//! From Stripe's documentation, "Receive Stripe events in your webhook endpoint" and "How PaymentIntents work":
//! - A notification has an id, can come more than once, and comes in no promised order.
//! - One change can make two notifications with different ids. Only their object and type are the same.
//! - Only a 2xx ends its attempts.
//! - A payment may be `processing` before it succeeds, and each state has its notification.
//! - A Checkout Session that nobody pays stays payable for [`PAYABLE`]. Then it expires, with a notification.
//!
//! From WeChat Pay's documentation, 支付回调和查单实现指引, 支付成功回调通知 and 关闭订单:
//! - The waits between attempts, [`WAITS`], after which it gives up. Stripe tries for three days, at times that it does
//!   not name.
//! - An attempt has failed if its answer takes [`DEADLINE`] or longer.
//! - The shop can ask for a payment by its own order number, close an unpaid one, and fetch a day's statement the next
//!   day.
//!
//! In both, a request to create or to refund a payment is safe to repeat only with the same key: Stripe's idempotency
//! key, or WeChat Pay's `out_trade_no` and `out_refund_no`. These shops always send the same. With a new one, a partial
//! refund would be paid again, and a second full refund refused. Unlike both, this provider refunds at once, and sends
//! no notification of it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::checkout::notification::{Attempt, Notification};
use faultline_arenas::checkout::order::{Trade, TradeNo};
use faultline_arenas::checkout::wire::{Api, Http, Response};
use faultline_arenas::checkout::{CUSTOMER, ORDER, PRICE, SHOPS, event};
use faultline_arenas::connection::{self, Ticket};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rare, Rule, Span, phrase, rule};

/// The wait after each attempt, in seconds. The last attempt comes 24 hours and 4 minutes after the first, and has 5 s
/// to be answered.
const WAITS: [u16; 16] =
    [15, 15, 30, 180, 600, 1200, 1800, 1800, 1800, 3600, 10800, 10800, 10800, 21600, 21600, 5];

/// The time for which an attempt waits for its answer.
const DEADLINE: Span = Span::s(5);

/// The time for which a payment is processing.
const PROCESSING: Span = Span::s(2);

/// The time for which an unpaid payment can be paid.
const PAYABLE: Span = Span::s(24 * 3600);

const FUNDS: Cents = Cents::whole(500);

pub(super) struct Provider {
    /// Whether a payment is processing before it is paid.
    pub(super) takes_two_steps: bool,
    /// Whether “paid” comes as two notifications with different ids.
    pub(super) makes_two_events: bool,
    /// Whether an unpaid payment expires. That matters only if an order can have two payments.
    pub(super) expires: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Records {
    trade: Trade,
    /// The notifications, each with the state of its delivery.
    notifications: Vec<(Notification, Delivery)>,
    /// The state of the order's second payment.
    second: Rare<Trade>,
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
    Processed(TradeNo),
    NotifyAgain(Notification),
    Expiry(TradeNo),
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Expiry(no) => TimerWords::new(
                &format!("expiry{}", no.suffix()),
                Text::new("payment expires", "交易过期"),
                Text::new(
                    "A payment at {it} has been unpaid for a day",
                    "{it}的一笔交易一整天都没有支付",
                ),
            ),
            Timer::Processed(no) => TimerWords::new(
                &format!("processed{}", no.suffix()),
                Text::new("money arrives", "款项到账"),
                Text::new("The money arrives at {it}", "款项到达 {it}"),
            ),
            Timer::NotifyAgain(notification) => TimerWords::new(
                "notify-again-",
                Text::new("next attempt", "再次通知"),
                Text::new(
                    "{it} has had no 200 in time for its notification",
                    "{it}的回调没有按时收到 200",
                ),
            )
            .of(notification.name()),
        }
    }
}

/// The notifications whose latest attempt has lost its connection in a crash.
type Interrupted = Vec<Notification>;

type Context<'a, 'w> = Cx<'a, 'w, Provider>;

impl Actor for Provider {
    type Memory = Interrupted;
    type Disk = Records;
    type Timer = Timer;

    fn new_disk(&self) -> Records {
        Records::default()
    }

    fn boot(&self, cx: &mut Context) -> Interrupted {
        for no in TradeNo::ALL {
            if cx.disk().trade(no) == Trade::Processing {
                cx.set_timer(Timer::Processed(no), PROCESSING);
            }
            self.update_expiry_timer(no, cx);
        }
        let mut interrupted = Vec::new();
        for (of, delivery) in cx.disk().notifications.clone() {
            if let Delivery::Attempts(made) = delivery {
                cx.set_timer(Timer::NotifyAgain(of), wait_after(made));
                interrupted.push(of);
            }
        }
        interrupted
    }

    fn on_message(
        &self,
        interrupted: &mut Interrupted,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get(), connection::read(message)) {
            (Some(Http::Pay(no)), _) => rule!(self.on_pay(*no, cx)),
            (Some(Http::Answer(attempt, true)), _) => rule!(on_answer(interrupted, *attempt, cx)),
            (_, Some((ticket, api))) => rule!(self.serve(from, ticket, *api, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, interrupted: &mut Interrupted, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Processed(no) => rule!(self.take_money(no, cx)),
            Timer::Expiry(no) => rule!(self.expire(no, cx)),
            Timer::NotifyAgain(of) => {
                interrupted.retain(|other| *other != of);
                rule!(notify(of, cx))
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], node.disk.slips().map(|it| Row::new(it.label, it.value)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let left = Item::amount("alice", Cents(FUNDS.0 - PRICE.0 * node.disk.times_paid() as i64));
        Card::of([], [left].into_iter().chain(node.disk.slips().map(Item::Slip)))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let taken = Cents(PRICE.0 * node.disk.times_paid() as i64);
        let states = TradeNo::ALL.into_iter().filter_map(|no| match node.disk.trade(no) {
            Trade::Paid => Some(Booked::Done),
            Trade::Refunded => Some(Booked::Refused),
            _ => None,
        });
        score.under_way |=
            node.disk.notifications.iter().any(|it| matches!(it.1, Delivery::Attempts(_)));
        score.books.opening = FUNDS;
        score.books.accounts.push(Account { owner: "alice", balance: Cents(FUNDS.0 - taken.0) });
        score.books.accounts.push(Account { owner: "shop", balance: taken });
        let bookings = states.map(|state| Booking { at: node.id, amount: PRICE, state });
        score.books.payment(ORDER, PRICE).bookings.extend(bookings);
    }
}

impl Records {
    fn trade(&self, no: TradeNo) -> Trade {
        if no == TradeNo::First { self.trade } else { self.second.0 }
    }

    fn with(&self, no: TradeNo, trade: Trade) -> Records {
        match no {
            TradeNo::First => Records { trade, ..self.clone() },
            TradeNo::Second => Records { second: Rare(trade), ..self.clone() },
        }
    }

    fn times_paid(&self) -> usize {
        TradeNo::ALL.into_iter().filter(|no| self.trade(*no) == Trade::Paid).count()
    }

    fn delivery(&self, of: Notification) -> Option<Delivery> {
        self.notifications.iter().find(|it| it.0 == of).map(|it| it.1)
    }

    fn slips(&self) -> impl Iterator<Item = Slip> {
        let payment = |no: TradeNo| {
            let trade = Some(self.trade(no)).filter(|trade| *trade != Trade::Unknown)?;
            let (label, is_surplus) = match no {
                TradeNo::First => (super::database::ORDER_42, false),
                TradeNo::Second => (Text::new("order 42-2", "订单 42-2"), self.times_paid() > 1),
            };
            let stamp = if is_surplus { Stamp::Wrong } else { trade.stamp() };
            Some(Slip::new(label, trade.word(), stamp).about(ORDER))
        };
        let notification = |(of, delivery): &(Notification, Delivery)| {
            let (value, stamp) = match delivery {
                Delivery::Attempts(made) => (phrase!("attempt {}", "第 {} 次", made), Stamp::Open),
                Delivery::Taken => (phrase!("answered", "已应答"), Stamp::Done),
                Delivery::GivenUp => (phrase!("given up", "已放弃"), Stamp::Wrong),
            };
            Slip::new(of.label(), value, stamp)
        };
        let payments = TradeNo::ALL.into_iter().filter_map(payment);
        payments.chain(self.notifications.iter().map(notification))
    }
}

impl Provider {
    /// Handles the customer's “Pay”. Only an unpaid payment is charged, so a repeat costs nothing.
    fn on_pay(&self, no: TradeNo, cx: &mut Context) {
        match cx.disk().trade(no) {
            Trade::Unpaid if self.takes_two_steps => {
                let due = self.save_with_notifications(no, Trade::Processing, cx);
                cx.set_timer(Timer::Processed(no), PROCESSING);
                due.into_iter().for_each(|of| notify(of, cx));
            }
            Trade::Unpaid => self.take_money(no, cx),
            Trade::Processing => {}
            Trade::Paid | Trade::Refunded => cx.send(CUSTOMER, Http::Receipt(true, no)),
            Trade::Unknown | Trade::Closed | Trade::Expired => {
                cx.happens(event::DECLINES.of([]));
                cx.send(CUSTOMER, Http::Receipt(false, no));
            }
        }
    }

    /// Books the payment, and tells the customer and the shop.
    fn take_money(&self, no: TradeNo, cx: &mut Context) {
        let due = self.save_with_notifications(no, Trade::Paid, cx);
        let is_surplus = cx.disk().times_paid() > 1;
        cx.happens(if is_surplus { &event::CHARGES_AGAIN } else { &event::CHARGES }.of([]));
        due.into_iter().for_each(|of| notify(of, cx));
        cx.send(CUSTOMER, Http::Receipt(true, no));
    }

    /// Ends a payment that nobody has paid, and tells the shop.
    fn expire(&self, no: TradeNo, cx: &mut Context) {
        let due = self.save_with_notifications(no, Trade::Expired, cx);
        cx.happens(event::EXPIRES.of([]));
        due.into_iter().for_each(|of| notify(of, cx));
    }

    /// Saves a payment's new state and its pending notifications. Returns those notifications.
    fn save_with_notifications(
        &self,
        no: TradeNo,
        trade: Trade,
        cx: &mut Context,
    ) -> Vec<Notification> {
        let mut due = vec![Notification { trade, is_second: false, no }];
        if self.makes_two_events && trade == Trade::Paid {
            due.push(Notification { trade, is_second: true, no });
        }
        let mut records = cx.disk().with(no, trade);
        records.notifications.extend(due.iter().map(|of| (*of, Delivery::Attempts(0))));
        // State and notifications are one durable write, so a crash cannot keep the payment and lose its notification.
        cx.save(records);
        self.update_expiry_timer(no, cx);
        due
    }

    /// Saves a payment's new state without notifying the shop.
    fn save_state(&self, no: TradeNo, trade: Trade, cx: &mut Context) {
        cx.save(cx.disk().with(no, trade));
        self.update_expiry_timer(no, cx);
    }

    /// Starts the expiry timer of an unpaid payment, and cancels it for any other state.
    fn update_expiry_timer(&self, no: TradeNo, cx: &mut Context) {
        match cx.disk().trade(no) {
            _ if !self.expires => {}
            Trade::Unpaid => cx.set_timer(Timer::Expiry(no), PAYABLE),
            _ => cx.cancel_timer(Timer::Expiry(no)),
        }
    }

    /// Serves a request of the shop, and answers with the payment's state. Only an unpaid payment can be closed.
    fn serve(&self, shop: NodeId, ticket: Option<Ticket>, api: Api, cx: &mut Context) {
        let no = match api {
            Api::Create(no) | Api::Query(no) | Api::Close(no) | Api::Refund(no) => no,
            Api::Statement => TradeNo::First,
        };
        match (api, cx.disk().trade(no)) {
            (Api::Create(_), Trade::Unknown) => self.save_state(no, Trade::Unpaid, cx),
            (Api::Close(_), Trade::Unpaid) => {
                self.save_state(no, Trade::Closed, cx);
                cx.happens(event::CLOSES.of([]));
            }
            (Api::Refund(_), Trade::Paid) => {
                self.save_state(no, Trade::Refunded, cx);
                cx.happens(event::REFUNDS.of([]));
            }
            // A repeated refund has the same key, so it pays nothing more.
            (Api::Refund(_), Trade::Refunded) => cx.happens(event::REPEATS.of([])),
            _ => {}
        }
        connection::send(shop, ticket, Response::Payment(cx.disk().trade(no), no), cx);
    }
}

/// Makes the next attempt, or gives up. The shop's load balancer gives the attempts to its servers in turn.
fn notify(of: Notification, cx: &mut Context) {
    let Some(Delivery::Attempts(made)) = cx.disk().delivery(of) else { return };
    if usize::from(made) == WAITS.len() {
        save_delivery(of, Delivery::GivenUp, cx);
        return cx.happens(event::GIVES_UP.of([]));
    }
    let number = made + 1;
    save_delivery(of, Delivery::Attempts(number), cx);
    cx.happens(event::NOTIFIES.of([number.into()]));
    let turn = usize::from(number) + usize::from(of.is_second);
    cx.send(SHOPS[turn % SHOPS.len()], Http::Notify(Attempt { of, number }));
    cx.set_timer(Timer::NotifyAgain(of), wait_after(number));
}

fn wait_after(attempts: u8) -> Span {
    Span::s(WAITS[usize::from(attempts.max(1)) - 1].into())
}

/// Ends a notification's retries if the 200 came in time, whether or not the shop has done the work.
fn on_answer(interrupted: &[Notification], Attempt { of, number }: Attempt, cx: &mut Context) {
    // The timer began with the attempt, so it tells how long the answer took.
    let is_in_time = |left: Span| wait_after(number).minus(left) < DEADLINE;
    match cx.disk().delivery(of) {
        Some(Delivery::Attempts(made))
            if made == number
                && !interrupted.contains(&of)
                && cx.remaining(Timer::NotifyAgain(of)).is_some_and(is_in_time) =>
        {
            cx.cancel_timer(Timer::NotifyAgain(of));
            save_delivery(of, Delivery::Taken, cx);
        }
        Some(Delivery::Taken) => {}
        _ => cx.happens(event::IGNORES.of([number.into()])),
    }
}

fn save_delivery(of: Notification, delivery: Delivery, cx: &mut Context) {
    let mut records = cx.disk().clone();
    records.notifications.iter_mut().filter(|it| it.0 == of).for_each(|it| it.1 = delivery);
    cx.save(records);
}
