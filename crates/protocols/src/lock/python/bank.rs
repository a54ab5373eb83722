//! The arena's bank, with idempotency keys that a program chooses.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::ledger::{Account, Booked, Booking, PaymentId, Score};
use faultline_arenas::lock::ledger::{Answer, Charge, Ledger};
use faultline_arenas::lock::{FUNDS, PRICE, cards, event};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, rule};
use litemap::LiteMap;
use xxhash_rust::xxh3::xxh3_64;

use super::wire::{Answered, Asked, BankOperation, ChargeKey, ChargeRoute, Unclear};

/// The number of charges that fail on a declined card. It exceeds a program's own retries, but lets an endless retry
/// loop finish.
const DECLINES: u8 = 12;

const DAY: Span = Span::s(86_400);

pub(super) struct Bank {
    /// Whether the bank declines the first `DECLINES` charges.
    pub declines: bool,
    /// Whether the bank forgets its idempotency keys a day after a charge.
    pub forgets: bool,
}

/// The timer that expires the idempotency keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Forget;

impl Timed for Forget {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "key-life",
            Text::new("keys expire", "幂等键过期"),
            Text::new("{it} forgets its idempotency keys", "{it}清除了幂等键"),
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct BankRecords {
    ledger: Ledger,
    /// The order and the parameter hash for each idempotency key that was charged over HTTP.
    terms: LiteMap<u64, (PaymentId, u64)>,
    /// The number of charges that the bank will still decline.
    declines: u8,
    /// The number of times that the bank has forgotten its idempotency keys.
    era: u8,
    /// The route of the charges that the bank has made or declined.
    route: Option<ChargeRoute>,
}

impl Dated for BankRecords {}

impl BankRecords {
    /// Answers a request. Returns `None` if its idempotency key belongs to another payment.
    fn answer(&mut self, ask: &BankOperation) -> Option<Answer> {
        let (order, key, terms, fence) = match *ask {
            BankOperation::Read { order, fence } => return Some(self.ledger.read(order, fence)),
            BankOperation::Charge { order, ref key, terms, fence, .. } => {
                (order, key, terms, fence)
            }
        };
        if self.declines > 0 {
            self.declines -= 1;
            return Some(Answer::Declined);
        }
        let (ChargeKey::Given(key) | ChargeKey::OfRequest(key)) = key;
        let idempotency_key = xxh3_64(key.as_bytes()) ^ u64::from(self.era);
        let terms = terms.map(|terms| (order, terms));
        if self.terms.get(&idempotency_key).zip(terms).is_some_and(|(old, new)| *old != new) {
            return None;
        }
        let answer = self.ledger.charge(Charge { order, amount: PRICE, idempotency_key, fence });
        if let (Answer::Charged, Some(terms)) = (answer, terms) {
            self.terms.insert(idempotency_key, terms);
        }
        Some(answer)
    }
}

impl Actor for Bank {
    type Memory = ();
    type Disk = BankRecords;
    type Timer = Forget;

    fn new_disk(&self) -> BankRecords {
        let declines = if self.declines { DECLINES } else { 0 };
        BankRecords {
            ledger: Ledger::new("alice", FUNDS, "shop"),
            terms: LiteMap::new(),
            declines,
            era: 0,
            route: None,
        }
    }

    fn boot(&self, cx: &mut Cx<'_, '_, Self>) {
        // The keys survive a crash, but their expiry timer does not, so it restarts with a full day.
        if self.forgets && !cx.disk().ledger.charges().is_empty() {
            cx.set_timer(Forget, DAY);
        }
    }

    fn on_message(
        &self,
        (): &mut (),
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_, '_, Self>,
    ) -> Rule {
        match message.get::<Asked>() {
            Some(asked) => rule!(self.answer(from, asked, cx)),
            None => Rule("ignore"),
        }
    }

    fn on_timer(&self, (): &mut (), _: Forget, cx: &mut Cx<'_, '_, Self>) -> Rule {
        rule!(self.forget(cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let accounts = node.disk.ledger.accounts();
        let accounts = accounts.map(|Account { owner, balance }| Row::account(owner, *balance));
        let charges = (1..).zip(node.disk.ledger.charges()).map(|(n, charge)| {
            let made = Text::new("order {}, {}", "订单 {}，{}");
            let made = made.with([charge.order.into(), charge.amount.into()]);
            Row::nth(Text::new("charge {}", "第 {} 笔扣款"), n, made)
        });
        Glance::of([], accounts.into_iter().chain(charges))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        cards::bank(&node.disk.ledger, &|_| None)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.opening = FUNDS;
        score.books.accounts.extend(node.disk.ledger.accounts().into_iter().cloned());
        for charge in node.disk.ledger.charges() {
            let booking = Booking { at: node.id, amount: charge.amount, state: Booked::Done };
            score.books.payment(charge.order, charge.amount).bookings.push(booking);
        }
    }
}

impl Bank {
    /// Forgets all idempotency keys, so that a repeated key counts as new.
    fn forget(&self, cx: &mut Cx<'_, '_, Self>) {
        cx.write(|books| books.era = books.era.wrapping_add(1));
        cx.sync();
    }

    /// Answers from the books, after the change is durable.
    fn answer(&self, from: NodeId, asked: &Asked, cx: &mut Cx<'_, '_, Self>) {
        let (BankOperation::Read { order, fence } | BankOperation::Charge { order, fence, .. }) =
            asked.ask;
        let route = if let BankOperation::Charge { route, .. } = asked.ask { route } else { None };
        if route.zip(cx.disk().route).is_some_and(|(new, old)| new != old) {
            return cx.send(from, Unclear);
        }
        let before = cx.disk().ledger.times_charged(order);
        let mut answer = None;
        cx.write(|books| {
            answer = books.answer(&asked.ask);
            if matches!(answer, Some(Answer::Charged | Answer::Declined)) {
                books.route = books.route.or(route);
            }
        });
        cx.sync();
        let after = cx.disk().ledger.times_charged(order);
        if self.forgets && after > before {
            cx.set_timer(Forget, DAY);
        }
        match (answer, fence) {
            _ if after > before => cx.happens(event::CHARGES.of([order.into(), after.into()])),
            (Some(Answer::Stale { newest }), Some(fence)) => {
                cx.happens(event::REFUSES.of([fence.into(), newest.into()]));
            }
            (Some(Answer::Declined), _) => cx.happens(event::DECLINES.of([order.into()])),
            _ => {}
        }
        cx.send(from, Answered { tag: asked.tag, answer });
    }
}
